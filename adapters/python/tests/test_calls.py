"""What carries gRPC's calls, and what the kit says about a slow server or about itself."""

from .test_server import ADAPTER, in_main
from .test_threads import ThreadCase

CALL = """
    from kit.server import running
    calls = running.program().calls
    calls.servers[8000 + me] = lambda body: calls.respond(body, {"code": "OK"})
    if me == 0:
        calls.request(("localhost", 8001), {"grpc": "/Raft/Vote"}, None, lambda r: print(r["code"]))
"""


class KeepAlives(ThreadCase):
    def pass_ticks(self, count: int) -> None:
        for _ in range(count):
            self.call("tick", 1, nodes=[1], count=1)
            super().pass_ticks(1)

    def hold_response(self) -> object:
        self.start_both(CALL)
        self.call("step", 1, body=self.sent.pop()["body"])
        return self.sent.pop()["body"]

    def test_none_overtakes_a_response(self) -> None:
        response = self.hold_response()
        self.pass_ticks(35)
        self.call("step", 0, body=response)
        self.assertEqual(self.printed, ["OK"])

    def test_none_overtakes_a_request(self) -> None:
        self.start(CALL, 1)
        self.call("tick", 1, nodes=[1], count=3)
        self.start(CALL, 0)
        request = self.sent.pop()
        self.pass_ticks(35)
        self.sent.append(request)
        self.deliver()
        self.assertEqual(self.printed, ["OK"])

    def test_one_notices_a_lost_response(self) -> None:
        self.call("lost", 1, body=self.hold_response())
        self.pass_ticks(10)
        self.assertEqual(self.printed, ["UNAVAILABLE"])

    def test_one_notices_a_restart(self) -> None:
        self.hold_response()
        self.pass_ticks(2)
        self.start(CALL, 1)
        self.pass_ticks(8)
        self.assertEqual(self.printed, ["UNAVAILABLE"])

    def test_a_response_after_the_end_of_its_call_is_noted(self) -> None:
        response = self.hold_response()
        self.pass_ticks(100)
        self.call("step", 0, body=response)
        ignored = "network: the call Vote has ended, so its response is ignored"
        self.assertEqual(self.printed, ["UNAVAILABLE", ignored])


class Reports(ThreadCase):
    def warnings_of(self, source: str) -> list[str]:
        self.answers = []
        self.start("", 1)
        self.output_of(source, 20)
        return [one["slow"] for one in self.answers if "slow" in one]

    def test_a_short_polling_timer_is_named_once(self) -> None:
        send = "socket.socket(type=socket.SOCK_DGRAM).sendto(b'x', ('localhost', 8001))"
        for loop in (
            f"def poll():\n for _ in range(900): time.sleep(SECONDS)\n {send}\ngo(poll)",
            in_main(f"for _ in range(900): await asyncio.sleep(SECONDS)\n{send}"),
        ):
            (warning,) = self.warnings_of(loop.replace("SECONDS", "0.001"))
            self.assertRegex(warning, r"^p\d+\.py:4 polls .*`delays=\{0.001: 0.1\}`")
            self.assertEqual(self.warnings_of(loop.replace("SECONDS", "0.05")), [])

    def test_an_accident_in_the_kit_is_the_kits(self) -> None:
        self.start("")
        answer = self.call("step", 0, body={"grpc": "/Raft/Vote"})
        self.assertTrue(answer["inKit"])
        self.assertRegex(answer["adapterError"], r"^KeyError: 'call' at calls.py:\d+")


class SlowWrites(ThreadCase):
    adapter = ADAPTER.replace('"reports": []', '"reads": "log"')

    def test_a_long_sleep_in_each_write_is_named(self) -> None:
        view = 'view = lambda: {"role": "leader", "term": 1, "vote": None, "log": [], "commit": 0}'
        for sleep, count in (("time.sleep(6)", 1), ("time.sleep(1)", 0)):
            self.answers = []
            source = f"{view}\nget = entry = len\ndef put(key, value): {sleep}"
            self.start(source)
            for request in "abc":
                self.call("request", 0, request=request, op="put", key="k", value=request)
                self.pass_ticks(62)
            warnings = [one["slow"] for one in self.answers if "slow" in one]
            self.assertEqual((len(warnings), self.printed), (count, []))
            for warning in warnings:
                self.assertRegex(warning, r"at p\d+\.py:5, which adds 60 ticks.*\{6: 0.1\}")
