"""Blocking storage, what each kind of adapter reports, and the clock."""

import time
import unittest
from typing import Any

from kit import blocking, plain, surroundings, tasks

ALL = ["status", "messages", "writes"]
ENTRY: Any = {"index": 1, "term": 1, "data": "a"}
MESSAGE: Any = {"kind": "vote-request", "to": 1, "term": 1, "body": "ping"}
SENT = {**MESSAGE, "body": [0, "ping"]}
STATUS = {"role": "follower", "term": 0, "vote": -1, "leader": -1, "commit": 0}


class Library:
    """A proposal's data is a function, which it runs."""

    def __init__(self, host: Any, _: Any) -> None:
        self.host = host
        self.state = dict(STATUS)

    def tick(self) -> None:
        self.host.log(f"tick at {time.monotonic() - surroundings.UPTIME}")

    def receive(self, body: Any, sender: int) -> None:
        self.host.log(f"{body} from {sender}")

    def propose(self, call: Any) -> None:
        call["data"](self)

    def status(self) -> Any:
        return self.state

    def report(self, out: Any) -> None:
        out["status"] = self.state


def write(library: Library) -> None:
    library.host.store({"state": "s"})


def refuse(_: Library) -> None:
    raise blocking.Refusal("no")


class Blocking(unittest.TestCase):
    def begin(self, reports: list[str], kit: Any = blocking, start: Any = Library) -> Any:
        about: Any = {"protocol": 5, "reports": reports}
        self.adapter = plain.Adapter(about, kit.starter(about, start), tick_seconds=0.5)
        self.addCleanup(setattr, surroundings, "current", None)
        self.addCleanup(self.call, "stop")
        return self.call("start", id=0, seed=1, term=0, vote=-1, verbose=True)

    def call(self, call: str, **rest: Any) -> Any:
        return self.adapter.answer({"call": call, "node": 1, **rest})

    def test_what_follows_a_write_waits_for_it(self) -> None:
        def act(library: Library) -> None:
            library.host.send(MESSAGE)
            library.host.store({"term": 1, "vote": 0})
            library.host.store({"entries": [ENTRY]})
            library.host.send(MESSAGE)
            library.host.apply(ENTRY)

        self.begin(ALL)
        self.assertEqual(
            [self.call("propose", data=act), *(self.call("written") for _ in range(3))],
            [
                {"messages": [SENT], "write": {"term": 1, "vote": 0}},
                {"write": {"term": 1, "vote": 0, "entries": [ENTRY]}},
                {"messages": [SENT], "committed": [ENTRY]},
                {},
            ],
        )

    def test_the_status_is_that_after_the_call_and_its_commit_waits(self) -> None:
        def act(library: Library) -> None:
            library.state.update(term=9)
            write(library)
            library.state.update(term=2, commit=1)

        self.begin(ALL)
        self.assertEqual(
            self.call("propose", data=act),
            {"status": {**STATUS, "term": 2}, "write": {"term": 0, "vote": -1, "state": "s"}},
        )
        self.assertEqual(self.call("written"), {"status": {**STATUS, "term": 2, "commit": 1}})

    def test_a_status_that_went_with_a_write_is_repeated_after_it(self) -> None:
        def act(library: Library) -> None:
            library.state.update(term=2)
            write(library)

        self.begin(ALL)
        self.call("propose", data=act)
        self.assertEqual(self.call("written"), {"status": {**STATUS, "term": 2}})
        self.assertEqual(self.call("written"), {})

    def test_calls_and_ticks_wait_in_order_while_the_clock_goes_on(self) -> None:
        self.begin([])
        self.call("propose", data=write)
        self.assertEqual(self.call("tick", nodes=[1], count=2), {"ticks": 2, "outputs": []})
        self.assertEqual(self.call("propose", data=write), {})
        self.assertEqual(self.call("step", body=[2, "ping"]), {})
        self.assertEqual(
            self.call("written"), {"log": ["tick at 1.0"] * 2, "write": {"state": "s"}}
        )
        self.assertEqual(self.call("written"), {"log": ["ping from 2"]})

    def test_only_a_call_that_runs_at_once_is_refused(self) -> None:
        self.begin([])
        self.assertEqual(self.call("propose", data=refuse), {"refused": "no"})
        self.call("propose", data=write)
        self.call("propose", data=refuse, request="1.1")
        failed = [{"call": "propose", "request": "1.1", "why": "no"}]
        self.assertEqual(self.call("written"), {"failed": failed})

    def test_a_write_at_the_start_blocks_too(self) -> None:
        def start(host: Any, call: Any) -> Library:
            host.store({"state": "s"})
            host.apply("a")
            return Library(host, call)

        self.assertEqual(self.begin([], start=start), {"write": {"state": "s"}})
        self.assertEqual(self.call("written"), {"applied": ["a"]})

    def test_the_library_may_change_what_it_has_handed_over(self) -> None:
        def act(library: Library) -> None:
            body = ["first"]
            write(library)
            library.host.send({**MESSAGE, "body": body})
            body.clear()

        self.begin(ALL)
        self.call("propose", data=act)
        self.assertEqual(self.call("written")["messages"][0]["body"], [0, ["first"]])

    def test_an_adapter_reports_no_more_than_it_declares(self) -> None:
        def act(library: Library) -> None:
            library.host.send(MESSAGE)
            library.host.apply(ENTRY)
            library.host.apply({"index": 2, "term": 1, "kind": "no-op"})
            library.state.update(term=1, vote=0, commit=2)

        answer = {"messages": [{**SENT, "kind": "other", "term": 0}], "applied": ["a"]}
        self.assertEqual(self.begin([]), {})
        self.assertEqual(self.call("propose", data=act), answer)
        self.begin(["status"])
        status = {**STATUS, "term": 1}
        self.assertEqual(self.call("propose", data=act), {**answer, "status": status})

    def test_a_snapshot_replaces_what_earlier_calls_applied_in_the_same_answer(self) -> None:
        self.begin([])
        self.call("propose", data=write)
        self.call("propose", data=lambda library: library.host.apply("a"))
        self.call("propose", data=lambda library: library.host.restore([]))
        self.call("propose", data=lambda library: library.host.apply("b"))
        self.assertEqual(self.call("written"), {"restored": [], "applied": ["b"]})

    def test_storage_can_block_an_event_loop(self) -> None:
        def act(library: Library) -> None:
            library.host.store_sync({"state": "s"})
            library.host.apply("a")

        self.begin(["status"], tasks)
        self.assertEqual(self.call("propose", data=act), {"write": {"state": "s"}})
        self.assertEqual(self.call("propose", data=refuse, request="1.1"), {})
        failed = [{"call": "propose", "request": "1.1", "why": "no"}]
        self.assertEqual(self.call("written"), {"applied": ["a"], "failed": failed})

    @unittest.skipUnless(hasattr(time, "clock_gettime"), "this system lacks it")
    def test_all_clocks_follow_the_ticks(self) -> None:
        def act(library: Library) -> None:
            library.host.log(time.clock_gettime(time.CLOCK_MONOTONIC))
            library.host.log(time.clock_gettime_ns(time.CLOCK_MONOTONIC) / 1e9)
            library.host.log(time.process_time())
            library.host.log(time.clock_gettime(time.CLOCK_REALTIME) - surroundings.START)
            library.host.log(time.time() - surroundings.START)

        self.begin([])
        self.call("tick", nodes=[1], count=1)
        self.assertEqual(self.call("propose", data=act), {"log": [1000.5] * 3 + [0.5] * 2})
