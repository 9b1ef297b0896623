"""Threads and blocking sockets in `kit.server`. The table of behaviours compares them with real ones."""

import textwrap
from typing import Any

from .test_server import Case

HEAD = (
    "import queue, select, threading, time; from concurrent import futures; "
    "go = lambda f, *values: threading.Thread(target=f, args=values).start(); "
    "began = time.monotonic(); now = lambda: round(time.monotonic() - began, 3)\n"
)
REAL_THREADS = """
    from kit.server import carriers
    print(len(sys._current_frames()) - len(carriers.spare))
"""


class ThreadCase(Case):
    def start(self, source: str, node: int = 0, **fields: Any) -> Any:
        return super().start(HEAD + textwrap.dedent(source), node, **fields)

    def pass_ticks(self, count: int) -> None:
        for _ in range(count):
            self.tick()
            self.deliver()

    def output_of(self, source: str, ticks: int = 10, **fields: Any) -> list[str]:
        self.printed = []
        self.start(source, **fields)
        self.pass_ticks(ticks)
        return self.printed


class Threads(ThreadCase):
    def test_each_wait_takes_its_time(self) -> None:
        source = """
            lock = threading.Lock(); lock.acquire()
            def empty(box):
                try: box.get(timeout=0.1)
                except queue.Empty: return False
            def waits():
                for wait in (lambda: time.sleep(0.1), lambda: threading.Event().wait(0.1),
                             lambda: lock.acquire(timeout=0.1), lambda: empty(queue.Queue()),
                             lambda: empty(queue.SimpleQueue()), lambda: time.sleep(77),
                             lambda: threading.Semaphore(0).acquire(timeout=0.1)):
                    assert not wait()
                    print(now())
            threading.Timer(0.05, waits).start()
        """
        self.assertEqual(" ".join(self.output_of(source)), "0.15 0.25 0.35 0.45 0.55 0.55 0.65")

    def test_the_seed_decides_the_order(self) -> None:
        source = """
            order, lock = [], threading.Lock()
            def add(n):
                with lock: order.append((n, threading.current_thread().name, threading.get_ident()))
                return n
            with futures.ThreadPoolExecutor() as pool:
                done, _ = futures.wait([pool.submit(add, n) for n in range(20)])
            print(len(order), order, [one.result() for one in done])
        """
        first, other, again = (self.output_of(source, 0, seed=seed) for seed in (1, 2, 1))
        self.assertRegex(first[0], "^20 ")
        self.assertEqual(first, again)
        self.assertNotEqual(first, other)

    def test_another_thread_can_come_between_two_locked_blocks(self) -> None:
        source = """
            votes, lock = [], threading.Lock()
            def vote(n):
                with lock: is_free = not votes
                with lock: is_free and votes.append(n)
            with futures.ThreadPoolExecutor() as pool: pool.map(vote, "ab")
            print(len(votes))
        """
        self.assertEqual({self.output_of(source, 0, seed=n)[0] for n in range(30)}, {"1", "2"})

    def test_a_busy_loop_sees_time_pass_and_other_threads_run(self) -> None:
        for loop in (
            "while not flag: pass",
            "while now() < 0.25: pass",
            "while not flag: time.sleep(0)",
            "while not flag: rounds += 1",
            "for _ in iter(lambda: len(flag), 1): pass",
        ):
            source = f"""
                flag, rounds = [], 0
                threading.Timer(0.25, flag.append, [1]).start()
                {loop}
                print(now()); input()
            """
            self.assertEqual(self.output_of(source), ["0.25"], loop)

    def test_a_long_computation_takes_no_time(self) -> None:
        source = """
            class Raft:
                def apply(self):
                    self.applied, self.inbox = 0, queue.Queue()
                    while self.applied < 5000: self.applied += 1; self.inbox.put(1)
                    while not self.inbox.empty(): self.inbox.get()
                    print(now())
            go(Raft().apply)
        """
        self.assertEqual(self.output_of(source), ["0.0"])

    def test_a_crash_ends_every_thread(self) -> None:
        (self.folder / "site-packages").mkdir(exist_ok=True)
        (self.folder / "site-packages/stubborn.py").write_text(
            "import time\ndef run():\n while True:\n  try: time.sleep(1)\n  except: pass"
        )
        before = self.output_of(REAL_THREADS, 0)
        source = """
            sys.path.append("site-packages"); import stubborn
            def nested():
                for _ in range(10**9):
                    try:
                        try: time.sleep(1)
                        except: pass
                    except BaseException: pass
            def returns():
                def once():
                    try: queue.Queue().get()
                    finally: open("late", "w").close()
                while True: once()
            def spins():
                while True: pass
            pool = futures.ThreadPoolExecutor()
            for one in (nested, returns, spins, stubborn.run, input): go(one); pool.submit(one)
        """
        self.assertEqual(self.output_of(source), [])
        self.assertEqual((self.output_of(REAL_THREADS, 0), self.states), (before, []))

    def test_a_thread_inherits_nothing_from_an_earlier_one(self) -> None:
        source = """
            import contextvars
            local, variable = threading.local(), contextvars.ContextVar("v", default=0)
            def use():
                print(vars(local), variable.get())
                local.x = 1; variable.set(1)
            for delay in (0.1, 0.2): threading.Timer(delay, use).start()
        """
        self.assertEqual(self.output_of(source), ["{} 0"] * 2)

    def test_what_ends_a_thread_and_what_ends_the_process(self) -> None:
        for line, output in {
            "go(lambda: 1 / 0)": r"^thread: unhandled ZeroDivisionError.* p\d+.py:3$",
            "f = lambda: (time.sleep(1e-5), f()); go(f)": "^thread: unhandled RecursionError",
            "go(sys.exit, 1)": "^$",
            "go(input); time.sleep(0.01)": "^$",
            "go(print); time.sleep(0.01)": "has reached the end of its main file",
            "threading.Timer(0.01, os._exit, [3]).start()": r"exits with SystemExit\(3\)",
        }.items():
            self.assertRegex("".join(self.output_of(line, 1)), output)

    def test_a_deadlock_names_its_line(self) -> None:
        [line] = self.output_of("lock = threading.Lock()\nwith lock, lock: pass", 40)
        self.assertRegex(line, r"for a lock at p\d+.py:4$")

    def test_a_real_thread_of_a_shared_package_stays_outside(self) -> None:
        (self.folder / "site-packages").mkdir(exist_ok=True)
        (self.folder / "site-packages/monitor.py").write_text(
            "import _thread, threading, time\n"
            "go, done = _thread.allocate_lock(), _thread.allocate_lock(); go.acquire(); done.acquire()\n"
            "def run(): go.acquire(); time.sleep(1e-3); threading.Event().wait(1e-3); done.release()\n"
            "threading.Thread(target=run).start()"
        )
        source = """
            sys.path.append("site-packages"); import monitor
            go(lambda: print(monitor.go.release() or monitor.done.acquire(), now()))
        """
        self.assertEqual(self.output_of(source), ["True 0.0"])

    def test_a_command_that_xml_cannot_hold_is_no_failure_of_the_raft(self) -> None:
        self.start("""
            from xmlrpc.client import ServerProxy
            def propose(call): ServerProxy("http://n1:8001").append(call["data"])
        """)
        self.start("server = socket.create_server(('', 8001))", 1)
        self.call("propose", 0, data="1.1 \x01write")
        self.pass_ticks(2)
        self.assertIn("quote", "".join(one.get("adapterError", "") for one in self.answers))

    def test_a_module_may_block_as_it_loads(self) -> None:
        (self.folder / "blocks.py").write_text("import queue; print('in'); queue.Queue().get()")
        self.start_both("import blocks")
        self.assertEqual(self.printed, ["in", "in"])

    def test_plain_proposals_block_side_by_side(self) -> None:
        self.start("def propose(call): threading.Event().wait(0.15); print(call['data'], now())")
        for data in "ab":
            self.call("propose", 0, data=data)
        self.pass_ticks(2)
        self.assertCountEqual(self.printed, ["a 0.15", "b 0.15"])

    def test_without_threads_a_sleep_takes_time_except_at_the_start(self) -> None:
        self.start("time.sleep(5)\nasync def propose(_): time.sleep(0.05); print(now())")
        self.call("propose", 0, data="")
        self.tick()
        self.assertEqual(self.printed, ["0.05"])

    def test_threads_and_event_loops_mix(self) -> None:
        source = """
            async def after(seconds):
                await asyncio.sleep(seconds)
                return now()
            async def of_thread(loop):
                print(await after(0.1), asyncio.run_coroutine_threadsafe(after(0.1), loop).result())
                await asyncio.to_thread(time.sleep, 0.1)
            async def main():
                go(asyncio.run, of_thread(asyncio.get_running_loop()))
                await asyncio.to_thread(time.sleep, 0.3)
                asyncio.get_running_loop().call_later(0.1, lambda: print("held up", now()))
                time.sleep(0.2)
                await asyncio.Future()
            asyncio.run(main())
        """
        self.assertEqual(self.output_of(source), ["0.1 0.2", "held up 0.5"])

    def test_the_pool_of_multiprocessing_has_threads(self) -> None:
        source = """
            from multiprocessing.pool import ThreadPool
            with ThreadPool(2) as pool: pool.map(time.sleep, [0.1] * 4); print(now())
            input()
        """
        self.assertEqual(self.output_of(source), ["0.2"])

    def test_xmlrpc_works_and_each_request_is_one_message(self) -> None:
        self.start_both("""
            import xmlrpc.client, xmlrpc.server
            server = xmlrpc.server.SimpleXMLRPCServer(("", 8000 + me), logRequests=False)
            server.register_function(pow)
            me or go(lambda: print(xmlrpc.client.ServerProxy("http://n1:8001").pow(2, 5)))
            server.serve_forever()
        """)
        self.assertEqual(len(self.sent), 1)
        self.deliver()
        self.assertEqual(self.printed, ["32"])

    def test_a_limit_names_its_line(self) -> None:
        for what, line in {
            "TLS": "import urllib.request as r; go(lambda: r.urlopen('https://n1:8001'))",
            "`select` on a file or a pipe": "select.select([os.pipe()[0]], [], [])",
            "`os.read` of a pipe": "os.read(os.pipe()[0], 1)",
            "a read of standard input": "asyncio.get_event_loop().call_soon(lambda: input())",
            "one more thread": "[futures.ThreadPoolExecutor().submit(input) for _ in range(2001)]",
            "a wait outside the node's threads": "report = lambda out: threading.Event().wait()",
        }.items():
            answer = self.start(line)
            self.assertRegex(answer["adapterError"], rf"^{what}.* is not simulated, at p\d+.py:3: ")
