"""Connects server.py, unedited. For your server, follow docs/connecting.md in Whitewater."""

from typing import Any

from kit.server import Host, Refusal, connect, instance_of, run


def address(node: int) -> str:
    return f"localhost:{8000 + node}"


async def start(host: Host, call: Any) -> Any:
    # Like `python server.py ID ADDRESS…`. The result is this node's copy of the module.
    server = await run("server.py", host.id, *map(address, host.voters))
    raft = instance_of(server.Raft)

    async def propose(call: Any) -> None:
        if raft.role != "leader":  # Refuse only a command that can never take effect.
            raise Refusal("not the leader")
        if "error" not in await raft.handle({"type": "set", "key": "k", "value": call["data"]}):
            host.confirm_write(call["data"])

    async def read(call: Any) -> None:
        response = await raft.handle({"type": "get", "key": "k"})
        if "error" in response:
            raise Refusal(response["error"])
        host.confirm_read(call["request"])

    def report(out: Any) -> None:
        host.apply_up_to(
            raft.last_applied,
            lambda index: raft.log[index],  # The first index is 1.
            lambda entry: entry["command"] and entry["command"]["value"],
        )
        out["status"] = {"role": raft.role, "term": raft.term, "leader": raft.leader}

    return propose, read, report


# `noOp`: whether a new leader appends an empty entry. The election timeout is the shortest one.
about = {"name": "example", "can": ["reads"], "fixed": {"noOp": True}}
connect(about, start, address=address, election_seconds=0.3, heartbeat_seconds=0.1)
