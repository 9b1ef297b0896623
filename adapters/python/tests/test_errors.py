"""Whose exception it is. This file is the adapter, and library.py the library."""

import json
import os
import re
import unittest
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from kit import blocking, plain, surroundings, tasks

from . import library


def slip() -> None:
    dict[str, int]().pop("of the adapter")


def object_to() -> None:
    raise LookupError("the library asks for a compacted entry")


class Node:
    def __init__(self, act: Callable[[], object]) -> None:
        self.propose = lambda _: act()


class Errors(unittest.TestCase):
    def answer(self, act: Callable[[], object], call: str = "propose", **changed: Any) -> str:
        about: Any = {"protocol": 5, "reports": [], **changed}
        start: Any = lambda *_: Node(act)
        adapter = plain.Adapter(about, blocking.starter(about, start), adapter_files=[__file__])
        self.addCleanup(setattr, surroundings, "current", None)
        answer = adapter.answer({"call": "start", "node": 1, "id": 0, "seed": 1})
        answer = answer or adapter.answer({"call": call, "node": 1, "data": "x"})
        return "; ".join(f"{field} {text}" for field, text in answer.items())

    def test_a_mistake_in_the_adapter_is_its_own_with_its_place(self) -> None:
        place = f"test_errors.py:{slip.__code__.co_firstlineno + 1}"
        for act in (slip, lambda: library.call_back(slip), lambda: library.wrap(slip)):
            self.assertEqual(
                self.answer(act), f"adapterError KeyError: 'of the adapter' at {place}"
            )

    def test_a_wrong_call_of_the_standard_library_is_the_adapters(self) -> None:
        self.assertRegex(self.answer(lambda: json.loads("{")), "^adapterError .* test_errors.py")

    def test_an_exception_of_the_library_is_never_hidden(self) -> None:
        def wrap() -> None:
            try:
                library.crash()
            except KeyError as error:
                raise RuntimeError("it crashed") from error

        def slip_in_handler() -> None:
            try:
                library.crash()
            except KeyError:
                slip()

        for act in (library.crash, wrap, slip_in_handler, lambda: library.crash_in_handler(slip)):
            self.assertRegex(self.answer(act), "^panic ")

    def test_a_callback_that_raises_on_purpose_speaks_for_the_library(self) -> None:
        self.assertRegex(self.answer(lambda: library.call_back(object_to)), "^panic LookupError")
        self.assertRegex(self.answer(object_to), "^adapterError LookupError")

    def test_an_error_of_native_code_may_be_the_librarys(self) -> None:
        self.assertRegex(self.answer(lambda: os.close(-1)), "^panic OSError")

    def test_a_missing_method_is_named(self) -> None:
        self.assertRegex(self.answer(slip, "stepDown"), "^adapterError .* no method `step_down`")
        self.assertRegex(self.answer(slip, reports=["status"]), "^adapterError .* `status`")

    def test_a_wrong_signature_is_named_with_the_right_one(self) -> None:
        about: Any = {"protocol": 5, "reports": []}
        self.addCleanup(setattr, surroundings, "current", None)
        for kit, functions, expected, given in (
            (blocking, {"propose": lambda: None}, "propose(call)", "propose()"),
            (blocking, {"own": lambda self: {}}, "own()", "own(self)"),
            (tasks, {"propose": lambda key, value: None}, "propose(call)", "propose(key, value)"),
            (tasks, {"report": lambda: None}, "report(out)", "report()"),
        ):
            start: Any = lambda *_, functions=functions: SimpleNamespace(**functions)
            adapter = plain.Adapter(about, kit.starter(about, start), adapter_files=[__file__])
            answer = adapter.answer({"call": "start", "node": 1, "id": 0, "seed": 1})
            answer = answer or adapter.answer({"call": "propose", "node": 1, "data": "x"})
            adapter.answer({"call": "stop", "node": 1})
            self.assertNotIn("inKit", answer)
            self.assertIn(
                f"the kit calls `{expected}`, but the adapter has `{given}` at test_errors.py:",
                answer["adapterError"],
            )

    def test_a_panic_has_the_frames_of_the_library(self) -> None:
        answer = self.answer(lambda: library.wrap(library.crash))
        self.assertEqual(
            re.findall(r"'function': 'tests.library.(\w+)'", answer), ["crash", "wrap"]
        )
        self.assertEqual(answer.count("'function'"), 2)

    def test_a_call_of_the_host_has_its_stack_if_that_is_wanted(self) -> None:
        def start(host: blocking.Host, _: Any) -> Any:
            library.call_back(lambda: host.send({"to": 1, "body": 0}))
            host.apply("by the adapter")
            return Node(slip)

        about: Any = {"protocol": 5, "reports": []}
        adapter = plain.Adapter(about, blocking.starter(about, start), adapter_files=[__file__])
        self.addCleanup(setattr, surroundings, "current", None)
        call = {"call": "start", "node": 1, "id": 0, "seed": 1}
        self.assertNotIn("stacks", adapter.answer(call))
        [stack] = adapter.answer({**call, "stacks": True})["stacks"]
        frame = {"function": "tests.library.call_back", "file": library.__file__, "line": 11}
        self.assertEqual((stack["at"], stack["frames"][0]), ("send", frame))
