"""Connects server.py, unedited. For your server, follow docs/connecting.md in Whitewater."""

from typing import Any

from kit.server import Host, Refusal, connect, instance_of, run


def address(node: int) -> str:
    return f"localhost:{8000 + node}"


async def start(host: Host, call: Any) -> Any:
    server = await run("server.py", host.id, *map(address, host.voters))  # `python server.py …`
    raft = instance_of(server.Raft)

    def view() -> Any:
        return {
            "role": raft.role,
            "term": raft.term,
            "vote": raft.vote,
            "log": raft.log,
            "commit": raft.commit_index,
            "snapshotIndex": raft.snapshot["index"],
            "snapshotTerm": raft.snapshot["term"],
            "store": raft.values,
            "members": [host.id, *raft.peers],  # The voters that the node uses now.
        }

    async def ask(path: str, **request: str) -> Any:
        response = await raft.handle(path, request)
        if "error" in response:  # Raise unless the server confirms.
            raise Refusal(response["error"])
        return response["value"] if path == "/get" else None

    def save(term: int, log: Any) -> None:  # For tests that begin with given logs.
        raft.term, raft.log = term, log
        raft.save()

    return {
        "view": view,
        "entry": lambda one: {"term": one["term"], "value": one, "deletes": one.get("deletes")},
        "put": lambda key, value: ask("/put", key=key, value=value),
        "get": lambda key: ask("/get", key=key),
        "delete": lambda key: ask("/delete", key=key),
        "snapshot": raft.take_snapshot,
        "save": save,
        "transfer": raft.transfer,
    }


rpcs = {"vote": "/vote", "append": "/append", "snapshot": "/snapshot", "timeoutNow": "/timeout-now"}
about = {
    "name": "example",
    "reads": "log",  # Or "quorum", "lease" or "local".
    "can": ["delete", "snapshot", "save", "transfer", "reported-configuration"],
    "fixed": {"noOp": True},  # Whether a new leader appends an empty entry.
    "rpcs": rpcs,
}
# The election timeout is the shortest one.
connect(about, start, address=address, election_seconds=0.3, heartbeat_seconds=0.1)
