"""What `kit.server` reports for an adapter with a view."""

import json
import textwrap
from typing import Any

from .test_server import ADAPTER, Case, in_main

FUNCTIONS = """
state = {"role": "follower", "term": 0, "vote": None, "log": [], "commit": 0}
def view(): return state
def entry(item): return dict(item)
def put(key, value): pass
def get(key): return eval(key)
"""
BLOCKING = """
    import http.client, http.server, threading
    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/VERSION"
        def log_message(*values): pass
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"]))
            self.send_response(200)
            if VERSION > 1: self.send_header("Content-Length", len(body))
            self.end_headers()
            self.wfile.write(body)
    client = http.client.HTTPConnection("localhost", 8001)
    def get(key):
        client.request("POST", key, '{"term": 3}')
        return client.getresponse().read()
    http.server.HTTPServer(("", 8000 + me), Handler).serve_forever()
"""
CHUNKED = r"""
    async def serve(reader, writer):
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b'HTTP/1.1 409 No\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{"\r\n')
        await asyncio.sleep(0)
        writer.write(b'5\r\na":1}\r\n0\r\n\r\n')
        writer.close()
    global get
    async def get(key):
        reader, writer = await asyncio.open_connection("localhost", 8001)
        writer.write(b"GET /api/Vote?term=3 HTTP/1.1\r\n\r\n")
        return len(await reader.read())
    await asyncio.start_server(serve, "", 8000 + me)
"""


class View(Case):
    adapter = ADAPTER.replace('"reports": []', '"reads": "log", "rpcs": {"vote": "/vote"}')

    def start(self, source: str, node: int = 0, **fields: Any) -> Any:
        return super().start(FUNCTIONS + textwrap.dedent(source), node, **fields)

    def get(self, key: str) -> Any:
        return self.call("request", 0, request="r", op="get", key=key)

    def all_of(self, name: str) -> list[Any]:
        return [one for answer in self.answers for one in answer.get(name, [])]

    def test_a_view_has_only_what_has_changed(self) -> None:
        self.start("state.update(log=[{'term': 1}, {'term': 1}], store={'k': b'v'})")
        self.assertEqual(self.answers[-1]["raft"]["store"], {"k": "v"})
        self.assertNotIn("raft", self.get("None"))
        news = self.get("state['log'][1].update(value=['set', 'v'], adds=0)")["raft"]
        self.assertEqual(news["kept"], 1)
        self.assertEqual(news["log"], [{"term": 1, "value": '["set", "v"]', "adds": "0"}])
        self.assertNotIn("store", news)

    def test_a_write_has_the_view_of_its_moment_and_holds_back_the_answer(self) -> None:
        self.start("")
        self.get("[state.update(term=1), open('a', 'w'), state.update(term=2)][0]")
        during, after = self.answers[-2:]
        self.assertEqual((during["raft"]["term"], after["raft"]["term"]), (1, 2))
        self.assertNotIn("answers", during)
        self.assertEqual(after["answers"], [{"request": "r"}])

    def test_an_exception_of_the_server_is_its_answer(self) -> None:
        self.start("def get(key): None.value")
        self.assertRegex(self.get("k")["answers"][0]["error"], r"^AttributeError.* p\d+.py:8$")

    def test_a_mistake_is_an_adapter_error(self) -> None:
        for source, message in {
            "def view(): return state['none']": r"^`view` raises KeyError.* at p\d+.py:8$",
            "del state['vote']": r"must return a dict with .*\(got one with role, term, log, c",
            "state['term'] = '1'": "`term` of the view must be an int",
            "state['log'] = [{'term': 1, 'data': 2}]": "^`entry` must return a dict",
            "del put": "no function `put`",
            "def delete(key): pass": 'add "delete" to `can`',
        }.items():
            self.assertRegex(self.start(source)["adapterError"], message)
        for source, message in {
            "def put(call): pass": r"^`put\(key, value\)` raises TypeError",
            "def put(key, value): return False": "^`put` returns False",
        }.items():
            self.start(source)
            answer = self.call("request", 0, request="r", op="put", key="k", value="v")
            self.assertRegex(answer["adapterError"], message)

    def test_a_named_request_and_its_response_are_one_message_each(self) -> None:
        for version in ("1.0", "1.1"):
            self.setUp()
            self.start_both(BLOCKING.replace("VERSION", version))
            for _ in range(2):
                self.get("/vote")
                self.sent *= 2
                self.deliver()
            rpcs = [one["rpc"] for one in self.all_of("messages")]
            self.assertEqual([one["fields"] for one in rpcs], ['{"term": 3}'] * 4)
            self.assertEqual(rpcs[1], {**rpcs[0], "response": True})
            self.assertEqual([one["value"] for one in self.all_of("answers")], ['{"term": 3}'] * 2)

    def test_an_unnamed_request_is_carried_on_the_same_connection(self) -> None:
        self.start_both(BLOCKING.replace("VERSION", "1.1").replace(".HTTPS", ".ThreadingHTTPS"))
        for path in ("/vote", "/other", "/vote", "/other"):
            self.get(path)
            self.assertEqual(self.sent[0]["rpc"]["name"], path)
            self.deliver()
        self.assertEqual([one["value"] for one in self.all_of("answers")], ['{"term": 3}'] * 4)

    def test_fields_come_from_a_query_and_from_chunks(self) -> None:
        self.start_both(in_main(CHUNKED))
        self.get("k")
        self.deliver()
        request, response = (one["rpc"] for one in self.all_of("messages"))
        self.assertEqual(json.loads(request["fields"]), {"term": "3"})
        self.assertEqual((response["fields"], response["failed"]), ('{"a":1}', True))
        self.assertEqual(self.all_of("answers")[0]["value"], "69")

    def test_a_request_ends_if_it_is_refused_lost_or_never_answered(self) -> None:
        self.start(in_main(CHUNKED))
        for _ in range(3):
            self.get("k")
        self.call("lost", 0, body=self.sent[0]["body"], refused=True)
        self.call("lost", 0, body=self.sent[1]["body"])
        self.tick(100)
        errors = [one["error"].split(":")[0] for one in self.all_of("answers")]
        self.assertEqual(errors, ["ConnectionRefusedError", "ConnectionResetError", "TimeoutError"])
