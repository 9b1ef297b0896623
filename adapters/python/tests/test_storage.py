"""The plain storage functions. Run `python3 -m unittest tests.test_storage`."""

import unittest
from typing import Any

from kit import plain, surroundings, tasks

MEMBERS = {"voters": [0]}
EMPTY = {"term": 0, "vote": -1, "entries": [], "members": MEMBERS}
ENTRIES: Any = [{"index": index, "term": 1, "data": "x"} for index in (1, 2, 3)]
SNAPSHOT = {"index": 2, "term": 1, "data": "xx"}
STORED_SNAPSHOT = {**SNAPSHOT, "members": MEMBERS}


class Library:
    def __init__(self, host: tasks.Host, act: Any) -> None:
        self.propose = lambda call: act(host)

    def report(self, out: Any) -> None:
        pass


class Storage(unittest.TestCase):
    def answers(self, act: Any, reports: Any = ("writes",), **disk: Any) -> list[Any]:
        """The answer to a proposal that runs `act`, and those to the ends of its writes."""
        about: Any = {"protocol": 5}
        adapter = plain.Adapter(
            about,
            lambda call: tasks.Node(lambda host, _: Library(host, act), call, reports),
            adapter_files=[],
        )
        self.addCleanup(setattr, surroundings, "current", None)
        adapter.answer({"call": "start", "node": 0, "id": 0, "seed": 0, **EMPTY, **disk})
        self.addCleanup(adapter.answer, {"call": "stop", "node": 0})
        answers = [adapter.answer({"call": "propose", "node": 0, "data": "x"})]
        while "write" in answers[-1]:
            answers.append(adapter.answer({"call": "written", "node": 0}))
        return answers

    def test_memory_changes_at_once_and_each_write_keeps_the_term_of_its_time(self) -> None:
        def act(host: tasks.Host) -> None:
            host.save_state(1, 0)
            host.append(ENTRIES)
            host.save_state(2, -1)
            host.truncate(3)

        memory = [{"entries": ENTRIES}, {"truncate": 3}]
        self.assertEqual(
            self.answers(act),
            [
                {"write": {"term": 1, "vote": 0}, "memory": memory},
                {"write": {"term": 1, "vote": 0, "entries": ENTRIES, "diskOnly": True}},
                {"write": {"term": 2, "vote": -1}},
                {"write": {"term": 2, "vote": -1, "truncate": 3, "diskOnly": True}},
                {},
            ],
        )

    def test_a_message_waits_only_for_the_write_that_the_raft_awaits(self) -> None:
        async def act(host: tasks.Host) -> None:
            first, second = host.save_state(1, 0), host.append(ENTRIES)
            host.append(ENTRIES).cancel()
            host.send({"to": 1, "body": "at once"})
            await first
            host.send({"to": 1, "body": "first"})
            await second
            host.send({"to": 1, "body": "second"})

        sent = [[one["body"]["body"] for one in it.get("messages", [])] for it in self.answers(act)]
        self.assertEqual(sent, [["at once"], ["first"], ["second"], []])

    def test_only_a_snapshot_that_is_ahead_or_old_is_loaded(self) -> None:
        def act(host: tasks.Host) -> None:
            host.apply(ENTRIES[1])
            host.save_snapshot(SNAPSHOT)
            host.save_snapshot({**SNAPSHOT, "index": 5}, keeps_log=False)
            host.save_snapshot(SNAPSHOT)

        first = self.answers(act)[0]
        self.assertEqual(
            first["write"], {"term": 0, "vote": -1, "taken": STORED_SNAPSHOT, "compact": 2}
        )
        self.assertEqual(
            first["memory"],
            [
                {"snapshot": {**STORED_SNAPSHOT, "index": 5}},
                {"snapshot": STORED_SNAPSHOT, "keepsLog": True, "compact": 2},
            ],
        )

    def test_a_black_box_loads_what_each_write_has_stored(self) -> None:
        def act(host: tasks.Host) -> None:
            host.append(ENTRIES)
            host.save_state(1, 0)
            host.save_snapshot(SNAPSHOT)
            host.truncate(3)

        loaded: list[Any] = []
        for answer in self.answers(act, ())[:-1]:
            self.answers(lambda host: loaded.append(host.load()), (), **answer["write"])
        self.assertEqual(
            loaded,
            [
                (0, -1, ENTRIES, None),
                (1, 0, ENTRIES, None),
                (1, 0, ENTRIES[2:], STORED_SNAPSHOT),
                (1, 0, [], STORED_SNAPSHOT),
            ],
        )

    def test_a_wrong_value_is_an_error_of_the_adapter(self) -> None:
        [answer] = self.answers(lambda host: host.save_state(1, None))
        self.assertEqual(
            answer, {"adapterError": "`save_state` takes a term, and a vote or -1, but got None"}
        )
