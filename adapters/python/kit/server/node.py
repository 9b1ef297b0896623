"""Carries the calls of Whitewater to one server."""

import asyncio
import io
import os
import sys
import traceback
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from .. import surroundings, tasks
from ..errors import Misuse, Refusal, check_signature
from ..messages import Output, StartCall
from ..plain import NAMES, method_of
from ..printed import printer
from . import garbage, running, threads
from .declarations import NEEDS_READS
from .host import Host
from .program import Program
from .status import Statuses

# After so many new objects, garbage is collected between runs, or even within one.
OBJECTS_BETWEEN_RUNS, OBJECTS_MAX = 50_000, 3_000_000
# What `socket`, asyncio, futures, urllib, requests and grpcio raise if a call has no answer.
NO_ANSWER = ("timeout", "Timeout", "TimeoutError", "ConnectionError", "URLError", "RpcError")

alive: set[Program] = set()
# They are kept until a collection, so that no `finally` of theirs runs as part of another node.
crashed: list[Program] = []


class ServerNode(tasks.Node):
    def __init__(self, start: Callable[[Host, StartCall], Any], program: Program) -> None:
        self.program = program
        host, loop = program.host, program.loop
        self.statuses = Statuses(host.id)
        garbage.set_aside()
        alive.add(program)
        running.switch_to(program)

        async def begin(_: object, call: StartCall) -> Any:
            # Servers seed their generators from the clock, so no two start in the same instant.
            # The skew is less than a tick, so that the clock has advanced after any downtime.
            skew = call["seed"] % 9973 * 1e-6 % host.tick_seconds
            offset = skew + call.get("clock", 0) * host.tick_seconds
            assert surroundings.current
            surroundings.current.clock = lambda: loop.now + offset
            library = await self.call_in_thread(start, "start", host=host, call=call)
            loop.threads.is_starting = False
            if isinstance(library, tuple) and not hasattr(library, "propose"):
                library = {function.__name__: function for function in library}
            if type(library) is dict:
                library = SimpleNamespace(**library)
            self.check_functions(library)
            return library

        try:
            super().__init__(begin, host.start, host.reports, host, loop)
        except Exception as error:
            if isinstance(error, (Misuse, Refusal)) or host.start.get("state"):
                raise
            raise Misuse(load_failure(error)) from None
        program.network.is_starting = False

    def check_functions(self, library: Any) -> None:
        if hasattr(library, "view") and not hasattr(library, "propose"):
            raise Misuse(f"`start` returns a view: {NEEDS_READS}")

    def why_start_waits(self) -> str:
        if place := self.program.loop.threads.start_waits_at:
            advice = (
                "call that in a `threading.Thread`, or start the main file with `await run(FILE)`"
            )
            return f"`start` blocks at {place}: {advice}"
        return super().why_start_waits()

    def run(self, work: Any) -> None:
        running.switch_to(self.program)
        super().run(self.watch(work))

    async def watch(self, work: Any) -> None:
        """An exception in the adapter's task ends the node, unlike one in a task of the server."""
        try:
            await work
        except Exception as error:  # noqa: BLE001
            self.program.loop.fail(error)

    async def do(self, call: Any) -> None:
        if call["call"] == "propose":
            self.program.host.note_proposal(call["data"])
        try:
            await super().do(call)
        except Exception as error:
            if not any(kind.__name__ in NO_ANSWER for kind in type(error).__mro__):
                raise
            self.host.log(f"the outcome of `{call['call']}` is unknown: {error!r}")

    async def invoke(self, call: Any) -> None:
        name = call["call"]
        await self.call_in_thread(method_of(self.library, name), NAMES.get(name, name), call=call)

    async def call_in_thread(self, function: Any, name: str, /, **arguments: Any) -> Any:
        """A plain function of the adapter gets a thread, like the handler of a request."""
        try:
            result = await self.program.loop.threads.call(function, *arguments.values())
        except TypeError:
            check_signature(function, name, *arguments)
            raise
        return await tasks.result_of(result)

    def end_call(self) -> None:
        running.switch_to(self.program)
        self.program.interleaving.ended_at = -1
        self.program.disk.flush()
        self.program.network.end_call()
        out: Any = self.host.out
        warnings = self.program.loop.slowness.unsent
        # It waits for other output, so that it adds no answer to the run.
        if warnings and ("messages" in out or "answers" in out):
            out["slow"] = warnings.pop(0)

    def output(self) -> Output:
        self.end_call()
        out = super().output()
        if "status" in out:
            out["status"] = self.statuses.complete(out["status"], (*self.host.held, out))
        return out

    def tick(self, call: Any) -> None:
        running.switch_to(self.program)
        self.program.network.tick()
        if self.program.calls.pending:
            self.program.calls.tick()
        super().tick(call)

    def step(self, call: Any) -> None:
        running.switch_to(self.program)
        self.program.host.unreplicated.clear()
        self.statuses.note_message(call["body"])
        if "grpc" in call["body"]:
            self.program.calls.receive(call["body"])
        else:
            self.program.network.deliver(call["body"])
        self.loop.run()

    def lost(self, call: Any) -> None:
        running.switch_to(self.program)
        carrier = self.program.calls if "grpc" in call["body"] else self.program.network
        carrier.lose(call["body"], call.get("refused", False))
        self.loop.run()

    def release(self) -> None:
        """What the server still does as it is unwound has no effect, and is not shown."""
        running.switch_to(self.program)
        alive.discard(self.program)
        before = printer.stream, printer.is_listening
        printer.stream, printer.is_listening = io.StringIO(), False
        threads.kill(self.program)
        if garbage.new_objects() > (OBJECTS_MAX if alive else OBJECTS_BETWEEN_RUNS):
            # Without a loop to wait in, a bare `except` around a `sleep` would spin for ever.
            asyncio._set_running_loop(self.loop)
            hook, sys.unraisablehook = sys.unraisablehook, running.ignore
            crashed.clear()
            garbage.collect()
            sys.unraisablehook = hook
            asyncio._set_running_loop(None)
        crashed.append(self.program)
        printer.stream, printer.is_listening = before


def load_failure(error: BaseException) -> str:
    if isinstance(error, SyntaxError) and error.filename:
        place = f"{os.path.basename(error.filename)}:{error.lineno}"
    else:
        place = running.place_of(reversed(list(traceback.walk_tb(error.__traceback__))))
    return f"{place} throws as it loads: {type(error).__name__}: {error}"
