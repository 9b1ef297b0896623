"""A server whose adapter gives a view of the node, and calls the server's own handlers for clients."""

import asyncio
import contextlib
import hashlib
from collections.abc import Callable
from typing import Any

from .. import tasks
from ..errors import Misuse, Refusal, described, file_of, foreign_frames_of
from ..messages import Output, StartCall
from ..plain import Json
from ..turns import Turns
from . import protobuf_fields, running, scheduler
from .content import MORE
from .declarations import FUNCTIONS
from .host import Host
from .node import ServerNode
from .program import Program
from .view import news_in, read_view, text_of

# The fields of the call `request` that each function of the adapter gets.
ARGUMENTS = {
    "put": ("key", "value"),
    "get": ("key",),
    "delete": ("key",),
    "snapshot": (),
    "save": ("term", "log"),
    "change": ("id", "adds", "voters"),
    "transfer": ("id",),
}
WRITES = ("put", "delete")
MISTAKES = (AttributeError, ImportError, NameError, TypeError)


class ViewedNode(ServerNode):
    # Whether the server may have changed since the last view.
    has_run = True

    def __init__(self, start: Callable[[Host, StartCall], Any], program: Program) -> None:
        self.declared = program.settings.server
        program.disk.before_write = self.note_write
        program.disk.on_kill_state = self.note_kill_state
        program.calls.describe = protobuf_fields.describe
        super().__init__(start, program)

    def check_functions(self, library: Any) -> None:
        listed = self.declared["functions"]
        for name in ("view", "entry", "put", "get", *listed):
            if not hasattr(library, name):
                hint = ", or remove it from `can`" if name in listed else ""
                raise Misuse(f"`start` returns no function `{name}`: write it{hint}")
        for name in FUNCTIONS:
            if hasattr(library, name) and name not in listed:
                raise Misuse(f'`start` returns a function `{name}`: add "{name}" to `can`')

    def note_kill_state(self, state: str, after: str) -> None:
        out: Any = self.host.out
        killed = {"state": state, "digest": digest_of(state), "after": after}
        out.setdefault("killStates", []).append(killed)

    def note_write(self, write: Any) -> None:
        write["digest"] = digest_of(write["state"])
        # No thread may run or wait while the view is read.
        strand, scheduler.active = scheduler.active, None
        out: Any = self.host.out
        with contextlib.suppress(Misuse):  # The server may be amid an update.
            if self.library:
                out["raft"] = read_view(self.library)
        scheduler.active = strand

    def tick(self, call: Any) -> None:
        super().tick(call)
        self.has_run = self.program.loop.threads.turns > 0

    def output(self) -> Output:
        self.end_call()
        out: Any = self.host.out
        if not self.program.interleaving.waiting:
            if self.has_run:
                out["raft"] = read_view(self.library)
        # A thread that waits for the disk is amid an update, which counts only if others act on it.
        elif "messages" in out or "answers" in out:
            with contextlib.suppress(Misuse):
                out["raft"] = read_view(self.library)
        self.has_run = True
        return self.host.take()

    def fail_storage(self, call: Any) -> None:
        self.host.failing.add(call["access"])

    def request(self, call: Any) -> None:
        self.run(self.answer(call))

    async def answer(self, call: Any) -> None:
        name, answer = call["op"], {"request": call["request"]}
        fields: tuple[str, ...] = ARGUMENTS[name]
        if name in WRITES and self.declared.get("sessions"):
            fields += ("client", "sequence")
        function, values = getattr(self.library, name), [call[one] for one in fields]
        began = self.program.loop.now
        try:
            result = await tasks.result_of(await self.program.loop.threads.call(function, *values))
        except (Exception, asyncio.CancelledError) as error:  # noqa: BLE001
            answer["error"] = reason_for(error, f"{name}({', '.join(fields)})")
        else:
            if name in WRITES and result is not None:
                raise Misuse(
                    f"`{name}` returns {result!r:.100}: "
                    "return nothing if the server confirms the write, and otherwise raise `Refusal`"
                )
            if name in WRITES:
                self.program.loop.slowness.note_write(began, self.program.loop.now)
            if name == "get" and result is not None:
                answer["value"] = text_of(result)
        out: Any = self.host.out
        out.setdefault("answers", []).append(answer)


def digest_of(state: str) -> str:
    """A twin finds only the durable files."""
    return hashlib.sha256(state.rpartition(MORE)[0].encode()).hexdigest()[:32]


def reason_for(error: BaseException, signature: str) -> str:
    """Raises `Misuse` if the error is not the server's answer, but a mistake in the adapter."""
    frames = foreign_frames_of(error)
    if isinstance(error, Misuse):
        raise error
    if isinstance(error, Refusal):
        return str(error) or "rejected"
    if isinstance(error, MISTAKES) and (not frames or file_of(frames[-1]) in running.adapter_files):
        raise Misuse(f"`{signature}` raises {described(error, frames)}") from None
    return described(error, [one for one in frames if "-packages" not in file_of(one)] or frames)


class ViewedTurns(Turns):
    """Parts of a call are held and merged, so a view becomes a difference only as it leaves."""

    request = Turns.take

    def __init__(self, node: ViewedNode) -> None:
        super().__init__(node.host, node)
        self.last: Json = {}

    def last_words(self) -> Json:
        """What Whitewater must know of a call in which the server has ended."""
        parts = [*self.outbox.held, self.outbox.out]
        raised = [one for part in parts for one in part.get("raised", [])]
        return {"raised": raised} if raised else {}

    def output(self) -> Any:
        out: Any = super().output()
        view = out.pop("raft", None)
        if view and view != self.last:
            out["raft"], self.last = news_in(view, self.last), view
        return out
