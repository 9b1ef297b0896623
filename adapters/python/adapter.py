#!/usr/bin/env python3
"""Connects the Raft in raft.py to Whitewater. To connect your library, change this file."""

import json

# The kit comes first, because it replaces `random` and `time`.
from kit.blocking import Host, Refusal, serve
from kit.messages import About, ProposeCall, StartCall

# isort: split
from raft import Json, Server

ABOUT: About = {
    "protocol": 5,
    "name": "raft.py",
    "version": "1",
    # A black box. README.md adds "status", "messages" and "writes", one at a time.
    "reports": [],
    "can": [],
    "options": ["electionTimeoutTicksMax"],
}


class Node:
    def __init__(self, host: Host, call: StartCall) -> None:
        """Starts a node from its persisted state."""
        term, vote, entries = json.loads(call.get("state", "[0, -1, []]"))
        voters, options = call["members"]["voters"], dict(call["options"])
        self.server = Server(host.id, voters, options, call["seed"], term, vote, entries)
        self.host = host
        self.stored = (term, vote)
        self.last_applied = 0

    # What the kit calls.

    def tick(self) -> None:
        self.server.tick()
        self.carry_out()

    def receive(self, body: Json, sender: int) -> None:
        self.server.receive(**body)
        self.carry_out()

    def propose(self, call: ProposeCall) -> None:
        if self.server.role != "leader":
            raise Refusal("only the leader takes commands")
        self.server.append(data=call["data"])
        self.carry_out()

    # The library's output. If your library has callbacks for it, call the host from those.

    def carry_out(self) -> None:
        server = self.server
        self.store()
        while server.messages:
            receiver, message = server.messages.pop(0)
            if receiver == server.id:
                server.receive(**message)
                self.store()
            else:
                self.send(receiver, message)
        while self.last_applied < server.commit_index:
            self.last_applied += 1
            self.apply(server.log[self.last_applied])

    def store(self) -> None:
        server = self.server
        term, vote = server.current_term, server.voted_for
        if server.unsaved or self.stored != (term, vote):
            self.host.store({"state": json.dumps([term, vote, server.log[1:]])})
            self.stored, server.unsaved = (term, vote), []

    def send(self, receiver: int, message: Json) -> None:
        self.host.send({"to": receiver, "body": message})

    def apply(self, entry: Json) -> None:
        if "data" in entry:
            self.host.apply(entry["data"])


if __name__ == "__main__":
    serve(ABOUT, Node)
