"""Connects server.py, unedited. For your server, follow docs/connecting.md in Whitewater."""

import os
import sys
from types import SimpleNamespace
from typing import Any

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from kit.server import Host, Refusal, connect, instance_of, run


def address(node: int) -> str:
    return f"localhost:{8000 + node}"


async def start(host: Host, call: Any) -> Any:
    # Like `python server.py ID ADDRESS…`. The result is this node's copy of the module.
    server = await run("server.py", host.id, *map(address, call["members"]["voters"]))
    raft, reported = instance_of(server.Raft), 0

    async def propose(call: Any) -> None:
        if raft.role != "leader":  # Refuse only a command that can never take effect.
            raise Refusal("not the leader")
        await raft.handle({"type": "set", "key": "k", "value": call["data"]})

    async def read(call: Any) -> None:
        response = await raft.handle({"type": "get", "key": "k"})
        if "error" in response:
            raise Refusal(response["error"])
        host.confirm_read(call["request"])

    def report(out: Any) -> None:
        nonlocal reported
        while reported < raft.last_applied:
            reported += 1
            if command := raft.log[reported]["command"]:
                host.apply(command["value"])
        out["status"] = {"role": raft.role, "term": raft.term, "leader": raft.leader}

    return SimpleNamespace(propose=propose, read=read, report=report)


# `noOp`: whether a new leader appends an empty entry. The election timeout is the shortest one.
about = {"name": "example", "can": ["reads"], "fixed": {"noOp": True}}
connect(about, start, address=address, election_seconds=0.3, heartbeat_seconds=0.1)
