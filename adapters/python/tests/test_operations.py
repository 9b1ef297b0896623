"""Operations and rules of an adapter, in each of the three kits."""

import asyncio
import os
import unittest
from typing import Any

from kit import blocking, plain, surroundings, tasks

from . import library

ABOUT: Any = {"protocol": 5, "reports": []}


class Operator:
    """The name of an operation is a function, which it runs."""

    def __init__(self, host: Any = None, _: Any = None) -> None:
        self.host = host

    def operate(self, call: Any) -> Any:
        return call["name"](self.host)

    def output(self) -> Any:
        return {}


class Operations(unittest.TestCase):
    def begin(self, start: Any) -> None:
        self.adapter = plain.Adapter(ABOUT, start)
        self.addCleanup(setattr, surroundings, "current", None)
        self.addCleanup(self.call, "stop")
        self.call("start", id=0, seed=1)

    def call(self, call: str, **rest: Any) -> Any:
        return self.adapter.answer({"call": call, "node": 1, **rest})

    def test_a_plain_operation_ends_with_its_call(self) -> None:
        self.begin(Operator)
        answer = self.call("operate", name=id, request="1")
        self.assertEqual(answer, {"returned": [{"request": "1"}]})

    def test_a_blocking_operation_returns_after_its_writes(self) -> None:
        def store(host: blocking.Host) -> None:
            host.store({"state": "s"})
            raise blocking.Refusal("too late")

        self.begin(blocking.starter(ABOUT, Operator))  # type: ignore[arg-type]
        self.assertEqual(self.call("operate", name=store, request="1"), {"write": {"state": "s"}})
        self.assertEqual(self.call("operate", name=id, request="2"), {})
        returned = [{"request": "1", "error": "too late"}, {"request": "2"}]
        self.assertEqual(self.call("written"), {"returned": returned})

    def test_an_async_operation_returns_when_its_task_does(self) -> None:
        self.begin(tasks.starter(ABOUT, Operator))
        self.assertEqual(self.call("operate", name=lambda _: asyncio.sleep(0.25), request="1"), {})
        outputs = [{"node": 1, "returned": [{"request": "1"}]}]
        self.assertEqual(self.call("tick", nodes=[1], count=9), {"ticks": 3, "outputs": outputs})

    def test_a_violation_has_the_frames_of_the_adapter_and_the_library(self) -> None:
        def check(host: tasks.Host) -> None:
            library.call_back(lambda: host.violate("in-order", "got 3"))

        self.begin(tasks.starter(ABOUT, Operator))
        [violation] = self.call("operate", name=check, request="1")["violations"]
        self.assertEqual((violation["rule"], violation["message"]), ("in-order", "got 3"))
        files = [os.path.basename(frame["file"]) for frame in violation["frames"][:2]]
        self.assertEqual(files, ["test_operations.py", "library.py"])
