"""The kit, with libraries that do one thing each. Run `python3 -m unittest tests.test_kit`."""

import asyncio
import random
import time
import unittest
from typing import Any

from kit import plain, surroundings, tasks

ABOUT: Any = {}
MESSAGE: Any = {"kind": "other", "to": 1, "term": 0, "body": "ping"}


class Library:
    """Runs a function for each proposal, which can log."""

    def __init__(self, host: tasks.Host, act: Any) -> None:
        self.propose = lambda call: act(host)
        self.serve = lambda body, sender: {**MESSAGE, "body": f"{body} from {sender}"}

    def report(self, out: Any) -> None:
        out["view"] = "the same"


class Kit(unittest.TestCase):
    def begin(self, act: Any) -> None:
        """Starts the nodes 0 and 2 with the same seed, and 1 with another."""
        self.adapter = plain.Adapter(
            ABOUT,
            lambda call: tasks.Node(lambda host, _: Library(host, act), call),
            adapter_files=(),
        )
        self.addCleanup(setattr, surroundings, "current", None)
        for node in range(3):
            started = self.call("start", node, id=node, seed=node % 2, verbose=True)
            self.assertEqual(started, {"view": "the same"})
            self.addCleanup(self.call, "stop", node)

    def call(self, call: str, node: int = 0, **rest: Any) -> Any:
        return self.adapter.answer({"call": call, "node": node, "data": "x", **rest})

    def tick(self) -> Any:
        answer = self.call("tick", nodes=[0], count=50)
        return answer["ticks"], answer["outputs"]

    def test_time_passes_only_in_ticks(self) -> None:
        async def act(host: tasks.Host) -> None:
            began = time.monotonic()
            await asyncio.sleep(0.3)
            host.log(f"{time.monotonic() - began:.3f} {time.gmtime(time.time()).tm_year}")

        self.begin(act)
        self.assertEqual(self.call("propose"), {})
        self.assertEqual(self.tick(), (3, [{"node": 0, "log": ["0.300 2030"]}]))

    def test_each_node_draws_from_its_seed(self) -> None:
        self.begin(lambda host: host.log(str(random.random())))
        first, other, same = (self.call("propose", node) for node in range(3))
        self.assertEqual(first, same)
        self.assertNotEqual(first, other)

    def test_writes_take_turns_and_block(self) -> None:
        async def act(host: tasks.Host) -> None:
            await host.store(lambda: {"state": "s"})
            host.log("durable")

        self.begin(act)
        answers = [self.call(call) for call in ["propose"] * 2 + ["written"] * 3]
        write, log = {"write": {"state": "s"}}, {"log": ["durable"]}
        self.assertEqual(answers, [write, {}, {**log, **write}, log, {}])

    def test_a_request_is_served_once_or_is_lost_or_times_out(self) -> None:
        async def act(host: tasks.Host) -> None:
            try:
                host.log(await host.request(MESSAGE, 0.5))
            except tasks.NoResponse as error:
                host.log(str(error))

        self.begin(act)
        first, second, _ = (self.call("propose")["messages"][0]["body"] for _ in range(3))
        response = self.call("step", 1, body=first)["messages"][0]["body"]
        self.assertEqual(self.call("step", 1, body=first), {})
        self.assertEqual(self.call("step", body=response), {"log": ["ping from 0"]})
        self.assertEqual(self.call("lost", body=second), {"log": ["the connection was lost"]})
        self.assertEqual(self.tick(), (5, [{"node": 0, "log": ["the request timed out"]}]))

    def test_a_late_refusal_names_its_call(self) -> None:
        async def act(_: tasks.Host) -> None:
            await asyncio.sleep(0.1)
            raise tasks.Refusal("no")

        self.begin(act)
        self.call("propose")
        failed = [{"call": "propose", "request": "x", "why": "no"}]
        self.assertEqual(self.tick(), (1, [{"node": 0, "failed": failed}]))

    def test_an_error_in_any_task_or_timer_is_a_panic(self) -> None:
        async def fail() -> None:
            raise KeyError("broken")

        def in_a_task(_: tasks.Host) -> None:
            asyncio.create_task(fail())

        def in_a_timer(_: tasks.Host) -> None:
            asyncio.get_running_loop().call_soon(dict[str, int]().pop, "broken")

        for act in (in_a_task, in_a_timer):
            self.begin(act)
            self.assertRegex(self.call("propose")["panic"], "^KeyError: 'broken' at ")
            self.doCleanups()

    def test_an_error_that_the_storage_caused_is_a_stop(self) -> None:
        def act(_: tasks.Host) -> None:
            raise RuntimeError("cannot save") from tasks.StorageError()

        self.begin(act)
        self.assertRegex(self.call("propose")["stopped"], "^RuntimeError: cannot save")

    def test_a_task_that_never_waits_is_a_panic(self) -> None:
        async def act(_: tasks.Host) -> None:
            while True:
                await asyncio.sleep(0)

        self.begin(act)
        self.assertIn("its tasks never all wait", self.call("propose")["panic"])
