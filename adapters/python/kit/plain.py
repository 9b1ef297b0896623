"""The kit for a library that leaves time, messages and storage to its host."""

import copy
import json
import os
import sys
from collections.abc import Callable, Collection
from typing import Any, NoReturn, Protocol

from . import stacks, surroundings
from .errors import Misuse, Refusal, StorageError, answer_to, call_adapter, file_that_defines
from .messages import About, Output, StartCall
from .own import OwnValues
from .printed import printer
from .stacks import violation

__all__ = ["Adapter", "Json", "Node", "Refusal", "StorageError", "method_of", "serve", "violation"]

Json = dict[str, Any]

NAMES = {"stepDown": "step_down", "forgetLeader": "forget_leader", "failStorage": "fail_storage"}
REQUIRED = ("tick", "step", "written", "receive", "serve", "propose", "output")


class Node(Protocol):
    """One node. It also has a method for each call, such as `step_down(call)` for `stepDown`.

    If it has `own()`, that returns a dict of values for conditions. An operation ends with
    `operate(call)`, unless the node sets `reports_returns`, and adds to `returned` itself.
    """

    def output(self) -> Output:
        """Returns the library's output. The kit calls this after every call."""


def serve(
    about: About,
    start: Callable[[StartCall], Node],
    *,
    tick_seconds: float = surroundings.TICK_SECONDS,
    adapter_files: Collection[str] | None = None,
) -> None:
    """Answers calls until the input ends.

    A tick moves the clock of a node by `tick_seconds`. `adapter_files` has the `__file__` of each
    module whose exceptions are not the library's. The default is the module that defines `start`.
    """
    if "PYTHONHASHSEED" not in os.environ:
        restart_with_fixed_hashes()
    answers = os.fdopen(os.dup(1), "w", newline="\n")
    os.dup2(2, 1)
    printer.install()
    adapter = Adapter(about, start, tick_seconds, adapter_files)
    decode, encode = json.JSONDecoder().raw_decode, json.JSONEncoder(separators=(",", ":")).encode
    rest = b""
    while arrived := os.read(0, 1 << 16):
        *lines, rest = (rest + arrived).split(b"\n")
        for line in lines:
            answer = adapter.answer(decode(line.decode().lstrip())[0])
            answers.write("{}\n" if answer == {} else encode(answer) + "\n")
        answers.flush()
    if rest.strip():
        print(json.dumps(adapter.answer(json.loads(rest))), file=answers, flush=True)
    for node in list(adapter.nodes):
        adapter.answer({"call": "stop", "node": node})


def restart_with_fixed_hashes() -> NoReturn:
    """Gives a set of strings the same order as under Whitewater, which sets the variable itself."""
    words = [sys.executable, *sys.orig_argv[1:]]
    variables = {**os.environ, "PYTHONHASHSEED": "0"}
    if sys.platform == "win32":
        # There, `execve` splits words at their spaces, and does not wait for the new process.
        import subprocess

        sys.exit(subprocess.call(words, env=variables, stdin=0, stdout=1, stderr=2))
    os.execve(sys.executable, words, variables)


class Adapter:
    """Runs the nodes of a cluster."""

    def __init__(
        self,
        about: About,
        start: Callable[[StartCall], Node],
        tick_seconds: float = surroundings.TICK_SECONDS,
        adapter_files: Collection[str] | None = None,
    ) -> None:
        self.about = about
        self.start = start
        self.tick_seconds = tick_seconds
        self.files = file_that_defines(start) if adapter_files is None else adapter_files
        stacks.adapter_files = self.files
        self.nodes: dict[int, Running] = {}

    def answer(self, call: Any) -> Any:
        name = call["call"]
        if name == "hello":
            return self.about
        if name == "tick":
            return self.tick(call)
        if name == "stop":
            if call["node"] in self.nodes:
                self.nodes.pop(call["node"]).stop()
            return {}
        if name == "start":
            self.nodes[call["node"]] = Running(self, call["seed"], call.get("verbose", False))
        return self.nodes[call["node"]].answer(call)

    def tick(self, call: Json) -> Json:
        """Time stops as soon as a node wants something done."""
        ticks = 0
        outputs: list[Json] = []
        while ticks < call["count"] and not outputs:
            ticks += 1
            for number in call["nodes"]:
                node = self.nodes[number]
                node.surroundings.ticks += 1
                if answer := node.answer(call):
                    outputs.append({"node": number, **answer})
        return {"ticks": ticks, "outputs": outputs}


class Running:
    """A node, with its clock, its random numbers and what it has reported last."""

    node: Node

    def __init__(self, adapter: Adapter, seed: int, is_verbose: bool) -> None:
        self.adapter = adapter
        self.is_verbose = is_verbose
        self.own: OwnValues | None = None
        self.surroundings = surroundings.Surroundings(seed, adapter.tick_seconds)
        self.reported: Json = {}

    def answer(self, call: Any) -> Json:
        if not self.is_verbose:
            return self.run(call)
        printer.is_listening = True
        return printer.add_to(self.run(call))

    def run(self, call: Any) -> Json:
        surroundings.current = self.surroundings
        try:
            if call["call"] == "start":
                self.node = call_adapter(self.adapter.start, "start", call=call)
                if callable(own := getattr(self.node, "own", None)):
                    self.own = OwnValues(own)
            else:
                call_method(self.node, call["call"], call=call)
            answer = self.news(call_method(self.node, "output"))
            if call["call"] == "operate" and not getattr(self.node, "reports_returns", False):
                answer["returned"] = [{"request": call["request"]}]
            return self.own.add_to(answer) if self.own else answer
        except Refusal as refusal:
            return {"refused": str(refusal)}
        except Exception as error:  # noqa: BLE001
            printer.is_listening = False  # The traceback is not for the log.
            last_words = getattr(getattr(self, "node", None), "last_words", dict)
            return {**answer_to(error, self.adapter.files), **last_words()}

    def stop(self) -> None:
        surroundings.current = self.surroundings
        if hasattr(self, "node") and hasattr(self.node, "release"):
            self.node.release()

    def news(self, output: Any) -> Json:
        """Leaves out empty lists, and the status, progress and view if they have not changed."""
        reported = self.reported
        if len(output) == 1 and output.get("status", ()) == reported.get("status"):
            return {}  # As after most ticks.
        # `restored: []` is news: the snapshot holds no command.
        news = {name: part for name, part in output.items() if part != [] or name == "restored"}
        if "status" in news:
            if news["status"] == reported.get("status"):
                del news["status"]
            else:
                # A new leader may begin with the numbers of its last term.
                reported.pop("progress", None)
                reported["status"] = dict(news["status"])
                if members := news["status"].get("members"):  # Its lists may be the library's.
                    reported["status"]["members"] = {k: copy.copy(v) for k, v in members.items()}
        for name in ("progress", "view"):
            if name in news:
                text = repr(news[name])
                if reported.get(name) == text:
                    del news[name]
                reported[name] = text
        if "statusAfterWrite" in news:  # Which of the two counts now depends on the disk.
            reported.pop("status", None)
        elif "status" in news and getattr(self.node, "is_writing", False):
            # A commit index counts only as far as the log goes, which the rest of the call changes.
            del reported["status"]
        return news


def call_method(node: object, name: str, /, **arguments: Any) -> Any:
    return call_adapter(method_of(node, name), NAMES.get(name, name), **arguments)


def method_of(node: object, call: str) -> Any:
    name = NAMES.get(call, call)
    method = getattr(node, name, None)
    if method is None:
        hint = "" if name in REQUIRED else ", or list less in `can` or `reports`"
        raise Misuse(f"the adapter has no method `{name}`: write it{hint}")
    return method
