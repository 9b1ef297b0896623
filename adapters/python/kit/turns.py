"""Makes a node wait for its blocking writes.

The library runs each call to its end at once. What it did then leaves in parts, one write at a
time, and other calls wait until the last part has left.
"""

from collections import deque
from typing import Any

from .errors import Refusal
from .messages import Output
from .outbox import Outbox
from .plain import Node, call_method


class Turns:
    reports_returns = True

    def __init__(self, outbox: Outbox, node: Node) -> None:
        self.outbox = outbox
        self.node = node
        self.own = getattr(node, "own", None)
        # The rest of the last call. Each part but the last ends with a blocking write.
        self.parts: deque[Output] = deque()
        self.waiting: deque[Any] = deque()
        self.is_writing = False
        self.commit = 0
        self.collect()

    def take(self, call: Any) -> None:
        if self.is_writing:
            self.waiting.append(call)
        else:
            self.run(call, has_waited=False)

    tick = step = lost = delivered = propose = read = change = transfer = campaign = take
    step_down = forget_leader = configure = timeout = snapshot = compact = take
    unreachable = apply = fail_storage = shutdown = operate = take

    def written(self, call: Any) -> None:
        if self.is_writing:
            self.is_writing = False
        else:
            self.run(call, has_waited=False)

    def output(self) -> Output:
        """Everything up to and including the next write."""
        if self.is_writing:
            return {}
        answer = self.parts.popleft()
        while self.waiting and not self.parts:
            self.run(self.waiting.popleft(), has_waited=True)
            extend(answer, self.parts.popleft())
        self.is_writing = bool(self.parts)
        return answer

    def release(self) -> None:
        if hasattr(self.node, "release"):
            self.node.release()

    def run(self, call: Any, has_waited: bool) -> None:
        outbox = self.outbox
        try:
            call_method(self.node, call["call"], call=call)
        except Refusal as refusal:
            # `refused` says that the call changed nothing.
            if not (has_waited or outbox.held or outbox.out.keys() - {"log", "stacks"}):
                raise
            outbox.fail(call, str(refusal))
        if "refused" in outbox.out and (has_waited or outbox.held):
            outbox.fail(call, outbox.out.pop("refused"))
        self.collect()

    def collect(self) -> None:
        """Queues the parts of a call that has returned. Only now does its status mean something."""
        last = self.node.output()
        status, held = last.get("status"), self.outbox.held
        for part in held:
            if "committed" in part:
                self.commit = max(self.commit, part["committed"][-1]["index"])
            if status is not None:
                # The new commit index may count on writes that are not durable yet.
                part["status"] = {**status, "commit": self.commit}
            self.parts.append(part)
        held.clear()
        self.parts.append(last)
        if status is not None:
            self.commit = status.get("commit", 0)


def extend(answer: Any, later: Any) -> None:
    if "restored" in later:
        answer.pop("applied", None)
    for name, part in later.items():
        is_added = isinstance(part, list) and name not in ("restored", "progress")
        answer[name] = answer.get(name, []) + part if is_added else part
