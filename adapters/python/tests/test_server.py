"""`kit.server`, with small programs. It changes Python for good, so it runs in a process."""

import contextlib
import json
import os
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path
from typing import Any

ADAPTER = """
import sys
from kit.server import connect, run

async def start(host, call):
    return await run(call["file"], host.id)

connect({"name": "test", "reports": []}, start, address=lambda id: f"localhost:{8000 + id}",
        election_seconds=1, heartbeat_seconds=0.1, delays={77: 0}, power_cuts="cuts" in sys.argv)
"""
needs_lazy_imports = unittest.skipIf(sys.version_info < (3, 15), "3.14 has no lazy imports")
CHOICES = {"interleavesIo": False, "splitsStreams": False}
HEAD = "import asyncio, os, socket, sys; me = int(sys.argv[1])\n"
STREAM = """
    async def serve(reader, writer):
        print(await reader.read())
        writer.write(b"done")
        writer.close()
    await asyncio.start_server(serve, "0.0.0.0", 8000 + me)
    if me == 0:
        reader, writer = await asyncio.open_connection("127.0.0.1", 8001)
        writer.writelines([b"a", b"\\xff"])
        await asyncio.sleep(0.1)
        writer.write(b"b")
        writer.write_eof()
        try:
            print(await reader.read())
        except ConnectionError:
            print("broken")
"""


def in_main(body: str) -> str:
    lines = textwrap.indent(textwrap.dedent(body), " ")
    return f"async def main():\n{lines}\n await asyncio.Future()\nasyncio.run(main())"


class Case(unittest.TestCase):
    adapter = ADAPTER
    arguments: tuple[str, ...] = ()
    folder: Path
    process: subprocess.Popen[str]

    @classmethod
    def setUpClass(cls) -> None:
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        (cls.folder / "adapter.py").write_text(cls.adapter)
        cls.process = subprocess.Popen(
            [sys.executable, "adapter.py", *cls.arguments],
            cwd=cls.folder,
            env={**os.environ, "PYTHONHASHSEED": "0", "PYTHONPATH": str(Path(__file__).parents[1])},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
        )
        cls.addClassCleanup(cls.process.communicate)

    def setUp(self) -> None:
        self.printed: list[str] = []
        self.answers: list[Any] = []
        self.sent: list[Any] = []
        self.states: list[str] = []

    @property
    def files(self) -> list[str]:
        """The durable files of each state, without their times and their unsynced changes."""
        return [state.partition("\n\0")[0] for state in self.states]

    def call(self, call: str, node: int, **fields: Any) -> Any:
        assert self.process.stdin and self.process.stdout
        line = json.dumps({"call": call, "node": node, **fields})
        print(line, file=self.process.stdin, flush=True)
        answer = json.loads(self.process.stdout.readline())
        answer = (answer.get("outputs") or [answer])[0]
        self.answers.append(answer)
        self.printed += answer.get("log", [])
        self.printed += [answer[name] for name in ("panic", "adapterError") if name in answer]
        self.printed += answer.get("applied", [])
        self.printed += [one["rule"] for one in answer.get("violations", [])]
        self.sent += answer.get("messages", [])
        if "write" in answer:
            self.states.append(answer["write"]["state"])
            return self.call("written", node)
        return answer

    def start(self, source: str, node: int = 0, **fields: Any) -> Any:
        file = f"p{len(os.listdir(self.folder))}.py"
        (self.folder / file).write_text(HEAD + textwrap.dedent(source))
        self.call("stop", node)
        fields = {"id": node, "seed": node, "file": file, "verbose": True, **fields}
        options, members = {"electionTimeoutTicksMin": 10}, {"voters": [0, 1]}
        return self.call("start", node, options=options, members=members, choices=CHOICES, **fields)

    def start_both(self, source: str) -> None:
        self.start(source, 0)
        self.start(source, 1)

    def tick(self, count: int = 1) -> None:
        self.call("tick", 0, nodes=[0], count=count)

    def deliver(self) -> None:
        while self.sent:
            message = self.sent.pop(0)
            self.call("step", message["to"], body=message["body"])


class Server(Case):
    def test_bytes_arrive_once_and_in_order(self) -> None:
        self.start_both(in_main(STREAM))
        self.tick()
        first, second = self.sent
        self.sent = [second, second, first, first]
        self.deliver()
        self.assertEqual(self.printed, [r"b'a\xffb'", "b'done'"])

    def test_a_lost_message_breaks_its_connection(self) -> None:
        self.start_both(in_main(STREAM))
        self.tick()
        self.call("lost", 0, body=self.sent[0]["body"])
        self.assertEqual(self.printed, ["broken"])

    def test_a_call_ends_if_the_peer_has_forgotten_it(self) -> None:
        self.start_both(in_main(STREAM))
        self.tick()
        self.sent = []
        self.tick(10)
        self.deliver()
        self.assertEqual(self.printed, ["broken"])

    def test_a_call_to_a_silent_peer_times_out(self) -> None:
        self.start(in_main(STREAM.replace("ConnectionError", "TimeoutError")))
        for _ in range(100):
            self.tick()
        self.assertEqual(self.printed, ["broken"])

    def test_bad_addresses_give_the_errors_of_a_real_network(self) -> None:
        body = """
            for host in ("nowhere.invalid", "localhost", "n1")[3 * me :]:
                try:
                    reader, writer = await asyncio.open_connection(host, 9)
                    await reader.read()
                except OSError as error:
                    print(type(error).__name__)
        """
        self.start_both(in_main(body))
        self.deliver()
        errors = [line for line in self.printed if not line.startswith("network:")]
        self.assertEqual(errors, ["gaierror", *["ConnectionRefusedError"] * 2])

    def test_a_datagram_can_be_answered(self) -> None:
        self.start_both("""
            class Echo(asyncio.DatagramProtocol):
                def datagram_received(self, data, source):
                    udp.sendto(data * 2, source) if me else print(data, source)
            loop = asyncio.get_event_loop()
            where = {"local_addr" if me else "remote_addr": ("localhost", 8001)}
            udp, _ = loop.run_until_complete(loop.create_datagram_endpoint(Echo, **where))
            me or udp.sendto(b"a")
            try:
                loop.run_forever()
            finally:
                print("ended")
        """)
        self.deliver()
        self.assertEqual(self.printed, ["b'aa' ('127.0.0.1', 8001)"])

    def test_every_way_to_make_a_loop_gives_that_of_the_node(self) -> None:
        ways = [
            "asyncio.SelectorEventLoop().run_until_complete(main())",
            "asyncio.EventLoop().run_until_complete(main())",
            "with asyncio.Runner(loop_factory=asyncio.SelectorEventLoop) as r: r.run(main())",
        ]
        for way in ways:
            self.start_both(in_main(STREAM).replace("asyncio.run(main())", way))
            self.tick()
            self.deliver()
            self.assertEqual(self.printed.pop(), "b'done'")

    def test_nodes_share_no_variables(self) -> None:
        (self.folder / "raft").mkdir()
        (self.folder / "raft/state.py").write_text("class State: seen = []")
        self.start_both("""
            import logging
            from raft import state
            logging.basicConfig(filename="raft.log", format=f"n{me} %(message)s")
            state.State.seen.append(os.environ.setdefault("ID", str(me)))
            logging.warning(state.State.seen)
        """)
        self.assertEqual((self.printed, self.states), (["n0 ['0']", "n1 ['1']"], []))

    @needs_lazy_imports
    def test_nodes_share_no_module_that_they_import_lazily(self) -> None:
        (self.folder / "later.py").write_text("seen = []")
        self.start_both("lazy from later import seen\nseen.append(me); print(seen)")
        self.assertEqual(self.printed, ["[0]", "[1]"])

    def test_the_same_seed_gives_the_same_run(self) -> None:
        body = """
            import datetime, random, secrets, uuid
            await asyncio.sleep(77)
            asyncio.create_task(asyncio.to_thread(input))
            random.seed()
            done, _ = await asyncio.wait([asyncio.create_task(asyncio.sleep(0, n)) for n in range(20)])
            order = [await one for one in asyncio.as_completed([asyncio.sleep(0, n) for n in range(20)])]
            print(datetime.datetime.now(), [one.result() for one in done], order, uuid.uuid4(),
                  uuid.uuid7(), random.random(), random.Random().random(), secrets.token_hex())
        """
        self.start(in_main(body))
        self.start(in_main(body))
        self.assertRegex(self.printed[0], "^2030-01-01 00:00")
        self.assertEqual(self.printed[0], self.printed[1])

    def test_files_survive_a_crash_and_never_reach_the_real_disk(self) -> None:
        self.start("""
            import pathlib, pickle, shelve, shutil, tempfile
            class Entry: pass
            pathlib.Path("data/old").mkdir(parents=True)
            with tempfile.NamedTemporaryFile(dir="data", delete=False) as file:
                pickle.dump(Entry(), file)
            os.replace(file.name, "data/old/a")
            shutil.copy2("data/old/a", "data/a")
            shutil.rmtree("data/old")
            with shelve.open("shelf") as shelf:
                shelf["term"] = 3
            pathlib.Path("adapter.py").resolve().write_text("flushed")
            file = open("adapter.py", "a")
            file.write(" buffered")
        """)
        self.assertEqual(self.printed, [])
        source = """
            import pathlib, pickle, shelve
            class Entry: pass
            [path] = pathlib.Path("data").glob("*")
            print(type(pickle.loads(path.read_bytes())) is Entry, shelve.open("shelf")["term"])
            print(open("adapter.py").read())
        """
        self.start(source, state=self.states[-1])
        self.start("print(os.path.exists('data'))", 1)
        self.assertEqual(self.printed, ["True 3", "flushed", "False"])
        self.assertEqual((self.folder / "adapter.py").read_text(), ADAPTER)

    def test_a_line_ends_alike_on_every_system(self) -> None:
        self.start("with open('a', 'w') as file: print('x', file=file)")
        self.assertEqual(self.files[-1], '{"a": 2}\nx\n')

    def test_a_crash_can_come_between_emptying_a_file_and_writing_it(self) -> None:
        self.start("with open('a', 'w') as file: file.write('new')", state='{"a": 3}\nold')
        self.assertEqual(self.files, ['{"a": 0}\n', '{"a": 3}\nnew'])

    def test_a_crash_can_leave_the_first_temporary_file_behind(self) -> None:
        self.start("""
            for text in "xy":
                with open("t", "w") as file: file.write(text)
                os.replace("t", "a")
        """)
        self.assertEqual(self.files, ['{"t": 0}\n', '{"t": 1}\nx', '{"a": 1}\nx', '{"a": 1}\ny'])

    def test_a_temporary_file_can_be_read_and_removes_itself(self) -> None:
        self.start("""
            import tempfile
            with tempfile.NamedTemporaryFile(dir=".", buffering=0, delete_on_close=False) as file:
                file.write(b"abc"), file.seek(0)
                print(os.readinto(file.fileno(), buffer := bytearray(4)), buffer[:3].decode())
            print(os.path.exists(file.name))
        """)
        self.assertEqual(self.printed, ["3 abc", "False"])

    def test_a_limit_is_an_adapter_error_even_if_it_is_caught(self) -> None:
        for what, line in {
            "a Unix, raw or inherited socket": "socket.socket(type=socket.SOCK_RAW)",
            "`subprocess.Popen`": "import subprocess; subprocess.run([sys.executable, '-V'])",
            "a write that bypasses `open`": "import io; io.FileIO('raw', 'w')",
            "a subinterpreter": "from concurrent import interpreters; interpreters.create()",
        }.items():
            answer = self.start(f"try: {line}\nexcept Exception: pass")
            self.assertRegex(answer["adapterError"], rf"^{what} is not simulated, at p\d+.py:2: ")

    def test_a_failed_start_is_a_panic_only_at_a_restart(self) -> None:
        for line in ("1 / 0", "sys.exit(2)", "import missing", "def"):
            self.assertRegex(self.start(line)["adapterError"], r"^p\d+.py:2 throws as it loads")
        answer = self.start("1 / 0", state="{}\n")
        self.assertRegex(answer["panic"], r"^ZeroDivision.* p\d+.py:2$")

    def test_an_exception_ends_only_its_task(self) -> None:
        answer = self.start(in_main("async def f(): 1 / 0\nasyncio.create_task(f())"))
        self.assertEqual(list(answer), ["log"])
        self.assertRegex(self.printed[0], r"unhandled ZeroDivisionError.* p\d+.py:3$")

    def test_a_proposal_that_times_out_is_neither_refused_nor_a_panic(self) -> None:
        self.start("def propose(call): raise asyncio.TimeoutError")
        self.assertEqual(list(self.call("propose", 0, data="x")), ["log"])

    def test_a_lost_entry_is_the_failure_of_the_server(self) -> None:
        self.start_both("""
            from kit.server import current_host
            host, log = current_host(), [{"data": "a"}, {"data": None}, {"data": "b"}]
            if me: host.restore(["a"], 2)
            for last in (1, 3) if me else (2, 3, 5, 6):
                host.apply_up_to(last, lambda index: log[index - 1], lambda entry: entry["data"])
        """)
        self.assertEqual(self.printed, ["a", "b", "applied-entry-lost", "b"])

    def test_success_needs_a_message_from_a_peer_unless_it_is_a_retry(self) -> None:
        self.start("""
            from kit.server import current_host
            async def propose(call):
                if call["data"] == "waits": await asyncio.sleep(0.05)
                current_host().confirm_write(call["data"])
                current_host().apply(call["data"])
        """)
        for data in ("early", "early", "waits"):
            self.call("propose", 0, data=data)
        self.call("step", 0, body={"connection": "old", "dialer": True, "error": "reset"})
        self.tick()
        self.assertEqual(self.printed, ["early", "success-before-commit", "early", "waits"])

    def test_a_status_may_have_an_enum_and_no_leader(self) -> None:
        source = """
            import enum
            status = {"role": enum.Enum("Role", "LEADER FOLLOWER")(me + 1), "term": 2}
            def report(out): out["status"] = status
            def propose(call): status.update(call["more"])
        """
        source = textwrap.dedent(source) + in_main(STREAM)
        answers = [self.start(source, 0), self.start(source, 1)]
        answers.append(self.call("step", 1, body=self.sent[0]["body"]))
        for more in ({"term": 3}, {"term": 2, "leader": None}):
            answers.append(self.call("propose", 1, data="", more=more))
        self.assertEqual([one["status"]["leader"] for one in answers], [0, -1, 0, -1, -1])
        self.assertEqual(answers[0]["status"]["role"], "leader")

    def test_a_message_is_named_after_its_content(self) -> None:
        body = """
            for data in (b'..{"type": "vote"}', b"POST /log?a HTTP/1.1", b"..AppendEntries.", b"?"):
                _, writer = await asyncio.open_connection("n1", 8001)
                writer.write(data[:2])
                writer.write(data[2:])
        """
        self.start(in_main(body))
        names = [message["name"] for message in self.sent]
        self.assertEqual(names, ["vote", "POST /log", "AppendEntries", "TCP data"])


class RealData(Case):
    def setUp(self) -> None:
        super().setUp()
        if (self.folder / "data").exists():
            self.setUpClass()  # What happens outside a node lasts as long as the process.
        (self.folder / "data").mkdir()
        (self.folder / "data/log").write_text("real")
        (self.folder / "site-packages").mkdir()

    def tearDown(self) -> None:
        self.assertEqual(os.listdir(self.folder / "data"), ["log"])
        self.assertEqual((self.folder / "data/log").read_text(), "real")

    def start_with_package(self, source: str, use: str = "") -> Any:
        """The package is shared, so it loads outside the node."""
        folder = os.path.join("site-packages", f"p{len(os.listdir(self.folder))}")
        name = f"of_{os.path.basename(folder)}"
        (self.folder / folder).mkdir()
        head = "import io, os, pathlib, shutil, subprocess, sys, tempfile\n"
        (self.folder / folder / f"{name}.py").write_text(head + textwrap.dedent(source))
        return self.start(f"sys.path.append({folder!r}); import {name} as package\n{use}")

    def test_a_configuration_is_read_by_its_relative_path_and_named(self) -> None:
        self.start("""
            import io, pathlib, tokenize
            path = pathlib.Path("data/log")
            print(open("data/log").name, path.resolve().read_text(), io.FileIO(path).read())
            print(open(path, "r+").read(), tokenize.open(path).read(), os.path.getsize(path))
            try: open("none")
            except OSError as error: print(error.filename)
        """)
        remark = "(reads data/log from the real disk)"
        self.assertEqual(self.printed, [remark, "data/log real b'real'", "real real 4", "none"])

    def test_the_state_of_an_earlier_run_is_refused(self) -> None:
        for line in (
            "open('data/log').read(); open('data/log', 'w')",
            "open('data/log').read(); os.remove('data/log')",
            "open('data/log').read(); open('new', 'w'); os.replace('new', 'data/log')",
            "file = open('data/log', 'r+b', 0); file.read(); file.write(b'x')",
            "os.rename('data/log', 'old'); open('old').read()",
        ):
            self.assertRegex(self.start(line)["adapterError"], r"^p\d+.py:2 .*data/log.*: move")
        answer = self.start_with_package("open('data/log').read()", "open('data/log', 'w')")
        self.assertIn("changes data/log", answer["adapterError"])

    def test_an_old_log_may_grow_until_it_is_read(self) -> None:
        self.start("open('data/log', 'ab', 0).write(b'x')")
        self.assertEqual(self.printed, [])
        answer = self.start("open('data/log').read()", state=self.states[-1])
        self.assertIn("the content of the real data/log", answer["adapterError"])

    def test_a_package_cannot_remove_real_files(self) -> None:
        for line in ("shutil.rmtree('data')", "pathlib.Path('data/log').rename('old')"):
            answer = self.start_with_package(f"try: {line}\nexcept Exception: pass")
            self.assertRegex(answer["adapterError"], r"^a change of the real data.* at p\d+.py:2")

    def test_what_a_package_writes_goes_to_the_scratch_folder(self) -> None:
        self.start_with_package("""
            os.makedirs("data/cache")
            with tempfile.NamedTemporaryFile(dir="data/cache", delete=False) as file:
                file.write(b"new")
            os.replace(file.name, os.path.abspath("data/new"))
            shutil.rmtree("data/cache")
            print(open("data/new").read())
            unseen = "import os; os.makedirs('data', exist_ok=True); open('data/log', 'w')"
            subprocess.run([sys.executable, "-c", unseen], check=True, stdin=subprocess.DEVNULL)
        """)
        self.assertEqual(self.printed, ["new"])

    def test_nodes_cannot_share_the_threads_of_a_package(self) -> None:
        source = "import threading; sys.shared = threading.Event()"
        self.start_with_package(source, "package.threading.Thread(target=sys.shared.wait).start()")
        self.assertIn("fresh_packages", self.start("sys.shared.set()", 1)["adapterError"])

    def test_a_server_that_the_adapter_imports_is_guarded_too(self) -> None:
        (self.folder / "early.py").write_text("import kit.server; open('own', 'w'); import node")
        (self.folder / "lmdb.py").touch()
        for line in ("os.remove('data/log')", "import lmdb"):
            (self.folder / "node.py").write_text(
                f"import os, shelve; shelve.open('data/a').close()\n{line}"
            )
            done = subprocess.run(
                [sys.executable, "early.py"],
                cwd=self.folder,
                env={**os.environ, "PYTHONPATH": str(Path(__file__).parents[1])},
                capture_output=True,
                text=True,
                check=False,
            )
            self.assertIn("is not simulated, at node.py:2", done.stderr)
        self.assertTrue((self.folder / "own").exists())

    def test_sqlite_has_only_memory(self) -> None:
        try:
            import sqlite3
        except ImportError:
            self.skipTest("this Python has no SQLite")
        head = "import sqlite3; db = sqlite3.connect(':memory:'); at = os.path.abspath('data/db'); "
        self.start(head + "db.execute('VACUUM'); print(*db.execute('SELECT 1'))")
        self.assertEqual(self.printed, ["(1,)"])
        for line in (
            "sqlite3.connect(at)",
            "db.execute('ATTACH ? AS old', [at])",
            "db.execute(f'VACUUM INTO {at!r}')",
        ):
            self.assertRegex(self.start(head + line)["adapterError"], r"SQLite.* at p\d+.py:2")
        with contextlib.closing(sqlite3.connect(self.folder / "raft.db")) as real:
            real.executescript("CREATE TABLE log (i); INSERT INTO log VALUES (7)")
            use = "[_] = package.db.execute('SELECT i FROM log'); package.db.execute('DELETE FROM log')"
            self.start_with_package("import sqlite3; db = sqlite3.connect('raft.db')", use)
            self.assertRegex(self.printed[-1], r"^a write to the SQLite file.* at p\d+.py:3")
            self.assertEqual(list(real.execute("SELECT i FROM log")), [(7,)])


class PowerCuts(Case):
    arguments = ("cuts",)

    @unittest.skipIf(sys.platform == "win32", "Windows has no fcntl")
    def test_the_full_sync_of_macos_is_a_sync(self) -> None:
        self.start(
            """
            import fcntl
            file = open("a", "wb", 0)
            file.write(b"1")
            fcntl.fcntl(file, vars(fcntl).setdefault("F_FULLFSYNC", 51))
        """,
            state='{"a": 0}\n',
        )
        self.assertEqual(self.files[-1], '{"a": 1}\n1')

    def test_a_twin_has_only_what_is_synced_and_a_restart_settles_the_rest(self) -> None:
        self.start("open('a', 'ab', 0).write(b'2')", state='{"a": 1}\n1')
        self.assertEqual(self.printed.pop(), "(a is not durable until it is synced)")
        state, source, seen = self.states[-1], "print(open('a').read())", set()
        for seed in range(8):
            self.start(source, state=state, seed=seed, twin=True)
            self.start(source, state=state, seed=seed)
            self.start(source, state=self.states[-1], seed=seed + 1)
            seen.add(tuple(self.printed))
            self.printed.clear()
        remark = "(in a power cut, a has lost content that was not synced)"
        self.assertEqual(seen, {("1", remark, "1", "1"), ("1", "12", "12")})

    def test_only_synced_content_survives(self) -> None:
        self.start(
            "file = open('a', 'wb', 0); file.write(b'1'); os.fsync(file); file.write(b'2')",
            state='{"a": 0}\n',
        )
        self.assertEqual(self.files[-1], '{"a": 1}\n1')


@needs_lazy_imports
class LazyAdapter(Case):
    adapter = "lazy import shared" + ADAPTER

    def test_a_lazy_import_of_the_server_is_refused(self) -> None:
        (self.folder / "shared.py").touch()
        self.assertIn("would share the variables of `shared`", self.start("")["adapterError"])
