"""Storage errors and shutdowns, in the kits that have a host."""

import unittest
from typing import Any

from kit import blocking, plain, surroundings, tasks

ABOUT: Any = {"protocol": 5, "reports": []}


class Library:
    """A proposal's data is the kind of access that it makes."""

    def __init__(self, host: Any, _: Any) -> None:
        self.host = host

    def propose(self, call: Any) -> None:
        try:
            self.host.access(call["data"])
        except blocking.StorageError:
            self.host.apply("error")

    def shutdown(self, _: Any) -> None:
        self.host.out["shutDown"] = {"open": 1}


class Faults(unittest.TestCase):
    def answers(self, kit: Any, *calls: Any) -> list[Any]:
        adapter = plain.Adapter(ABOUT, kit.starter(ABOUT, Library))
        self.addCleanup(setattr, surroundings, "current", None)
        start = {"call": "start", "id": 0, "seed": 1, "failing": [{"access": "load"}]}
        return [adapter.answer({"node": 1, **one}) for one in (start, *calls, {"call": "stop"})][
            1:-1
        ]

    def test_an_error_fails_one_access_of_its_kind(self) -> None:
        fail = {"call": "failStorage", "access": "write"}
        load, write = ({"call": "propose", "data": access} for access in ("load", "write"))
        failed = [{"raised": [{"access": one}], "applied": ["error"]} for one in ("load", "write")]
        for kit in (blocking, tasks):
            answers = self.answers(kit, write, fail, load, write, load, write)
            self.assertEqual(answers, [{}, {}, *failed, {}, {}])

    def test_a_shutdown_reaches_the_library(self) -> None:
        for kit in (blocking, tasks):
            self.assertEqual(self.answers(kit, {"call": "shutdown"}), [{"shutDown": {"open": 1}}])
