"""Completes the status that an adapter reports.

Many servers do not track the leader. If a status leaves it out, a leader's messages carry its term,
and a follower's leader is the node from which it has such a message of its own term.
"""

from collections.abc import Iterable
from enum import Enum
from typing import Any

ROLES = ("follower", "pre-candidate", "candidate", "leader")


class Statuses:
    def __init__(self, node: int) -> None:
        self.node = node
        self.leader, self.leader_term = -1, -1

    def note_message(self, body: Any) -> None:
        if body.get("leads", -1) > self.leader_term:
            self.leader, self.leader_term = body["from"], body["leads"]

    def complete(self, status: Any, parts: Iterable[Any]) -> Any:
        """`parts` have the messages of the call that ends with this status."""
        role, term, leader = role_of(status.get("role")), status.get("term"), status.get("leader")
        if "leader" not in status:
            if role == "leader":
                leader = self.node
                for part in parts:
                    for message in part.get("messages", []):
                        message["body"]["leads"] = term
            elif role == "follower" and term == self.leader_term:
                leader = self.leader
        return {**status, "role": role, "leader": -1 if leader is None else leader}


def role_of(role: object) -> object:
    if not isinstance(role, Enum):
        return role
    return role.value if role.value in ROLES else role.name.lower().replace("_", "-")
