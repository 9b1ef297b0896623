#!/usr/bin/env python3
"""Connects the Raft in raft.py as a library with asynchronous writes."""

from typing import Any

# The kit comes first, because it replaces `random` and `time`.
from kit.messages import (
    About,
    CampaignCall,
    ProposeCall,
    StepCall,
    TickCall,
    TimeoutCall,
    WrittenCall,
)
from kit.plain import Refusal, serve

# isort: split
from raft import Json, Server


class Host:
    """Connects a server to Whitewater. Its methods are the calls that the server supports."""

    def __init__(self, call: Any) -> None:
        term, vote, voters = call["term"], call["vote"], call["members"]["voters"]
        self.server = Server(
            call["id"], voters, call["options"], call["seed"], term, vote, call["entries"]
        )
        self.stored = (term, vote)
        # For each write in progress: the messages that the server has sent to itself.
        self.own_messages: list[list[Json]] = []
        self.last_applied = 0

    def tick(self, _: TickCall) -> None:
        self.server.tick()

    def step(self, call: StepCall) -> None:
        self.server.receive(**call["body"])

    def written(self, _: WrittenCall) -> None:
        for message in self.own_messages.pop(0) if self.own_messages else []:
            self.server.receive(**message)

    def propose(self, call: ProposeCall) -> None:
        if self.server.role != "leader":
            raise Refusal("only the leader takes commands")
        self.server.append(data=call["data"])

    def campaign(self, _: CampaignCall) -> None:
        if self.server.role != "leader":
            self.server.campaign()

    def timeout(self, call: TimeoutCall) -> None:
        self.server.election_timeout = call["ticks"]

    def output(self) -> Any:
        """Returns the server's output. The kit leaves out a status that has not changed."""
        server = self.server
        status = {
            "role": server.role,
            "term": server.current_term,
            "vote": server.voted_for,
            "leader": server.leader,
            "commit": server.commit_index,
            "members": {"voters": server.members},
        }
        output: Json = {"status": status}
        if server.unsaved or self.stored != (server.current_term, server.voted_for):
            self.stored = (server.current_term, server.voted_for)
            self.own_messages.append([])
            output["write"] = {"entries": server.unsaved}
            server.unsaved = []
        for receiver, message in server.messages:
            if receiver == server.id:
                self.own_messages[-1].append(message)
                continue
            # A leader may send entries while it stores them. Everything else must wait.
            queue = "messages" if message["kind"] == "append-request" else "messagesAfterWrite"
            output.setdefault(queue, []).append(describe(receiver, message))
        server.messages = []
        if server.commit_index > self.last_applied:
            output["committed"] = server.log[self.last_applied + 1 : server.commit_index + 1]
            self.last_applied = server.commit_index
        return output


def describe(receiver: int, message: Json) -> Json:
    """Adds what the checks and diagrams need to know. Only `body` is delivered."""
    kind = message["kind"]
    about = {"kind": kind, "to": receiver, "term": message["term"], "body": message}
    if kind == "vote-request":
        about.update(index=message["last_log_index"], logTerm=message["last_log_term"])
    elif kind == "vote-response":
        about.update(refused=not message["granted"])
    elif kind == "append-request":
        about.update(index=message["prev_log_index"], logTerm=message["prev_log_term"])
        about.update(entries=len(message["entries"]), commit=message["leader_commit"])
    elif kind == "append-response":
        about.update(index=message["index"], refused=not message["success"])
    return about


ABOUT: About = {
    "protocol": 5,
    "name": "raft.py",
    "version": "1",
    "failOn": "convention",
    "can": ["campaign", "timeouts", "reported-configuration"],
    "options": ["electionTimeoutTicksMax"],
    "contract": {"applies": "during-write"},
}

if __name__ == "__main__":
    serve(ABOUT, Host)
