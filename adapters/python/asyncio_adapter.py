#!/usr/bin/env python3
"""Connects the Raft in asyncio_raft.py to Whitewater. To connect your library, change this file."""

from typing import Any, cast

# The kit comes first, because it replaces `random` and `time`.
from kit.messages import About, Message, Output, ProposeCall, Role, StartCall
from kit.tasks import Host, NoResponse, Refusal, serve

# isort: split
from asyncio_raft import Json, Raft

# The library's name, version, capabilities and options.
ABOUT: About = {
    "protocol": 5,
    "name": "asyncio_raft.py",
    "version": "1",
    "failOn": "convention",
    "can": ["reported-configuration"],
    "options": ["electionTimeoutTicksMax"],
}


class Node:
    def __init__(self, host: Host, call: StartCall) -> None:
        """Starts a node from its persisted state."""
        options, tick = call["options"], host.tick_seconds
        self.host = host
        self.seconds = {
            "heartbeat": options["heartbeatTicks"] * tick,
            # A timer shows at the end of its tick, so this needs the tick before the minimum.
            "shortest": (options["electionTimeoutTicksMin"] - 0.99) * tick,
            "longest": options["electionTimeoutTicksMax"] * tick,
        }
        term, vote, entries, _snapshot = host.load()
        stored = {"term": term, "vote": vote, "entries": entries}
        self.raft = Raft(call["id"], call["members"]["voters"], stored, self.seconds, self)

    # What the library calls. Only `body` is delivered: the other fields are for the checks.

    async def save_state(self, term: int, vote: int) -> None:
        await self.host.save_state(term, vote)

    async def save_entries(self, entries: Any) -> None:
        await self.host.append(entries)

    async def call(self, peer: int, request: Json) -> Json | None:
        message = Message(kind="vote-request", to=peer, term=request["term"], body=request)
        message["index"], message["logTerm"] = request["index"], request["log_term"]
        if request["type"] == "append":
            message["kind"] = "append-request"
            message["entries"], message["commit"] = len(request["entries"]), request["commit"]
        try:
            return dict(await self.host.request(message, 10 * self.seconds["shortest"]))
        except NoResponse:
            return None

    def apply(self, entry: Any) -> None:
        self.host.apply(entry)

    # What the kit calls.

    async def propose(self, call: ProposeCall) -> None:
        if not await self.raft.propose(call["data"]):
            raise Refusal("only the leader takes commands")

    async def serve(self, request: Json, sender: int) -> Message:
        response = await self.raft.handle(request)
        message = Message(kind="vote-response", to=sender, term=response["term"], body=response)
        message["refused"] = not response["success"]
        if request["type"] == "append":
            taken = len(request["entries"]) if response["success"] else 0
            message["kind"], message["index"] = "append-response", request["index"] + taken
        return message

    def report(self, out: Output) -> None:
        raft = self.raft
        out["status"] = {
            "role": cast(Role, raft.role),
            "term": raft.term,
            "vote": raft.vote,
            "leader": raft.leader,
            "commit": raft.commit_index,
            "members": {"voters": raft.members},
        }


if __name__ == "__main__":
    serve(ABOUT, Node)
