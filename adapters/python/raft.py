"""A small, complete Raft, which stands in for your library. It knows nothing of Whitewater.

It follows Figure 2 of the Raft paper (https://raft.github.io/raft.pdf) and uses its names. Numbers
such as (5.2) are sections of the paper.

A server has no clock, network or disk. Its host tells it what happens, and then stores, sends and
applies what the server asks for. In production, the host is your program. Here, it is an adapter.
"""

import random
from typing import Any

NOBODY = -1

Json = dict[str, Any]  # Entries, messages and answers are JSON objects.


class Server:
    def __init__(
        self,
        id: int,
        members: list[int],
        options: Json,
        seed: int,
        term: int,
        vote: int,
        entries: list[Json],
    ) -> None:
        self.id = id
        self.members = members
        self.peers = [member for member in members if member != id]
        self.options = options
        self.random = random.Random(seed)  # Its own, so that a run can be repeated.

        # Persistent state. Entry 0 is a sentinel, so that every real entry has a predecessor.
        self.current_term = term
        self.voted_for = vote
        self.log = [{"index": 0, "term": 0}, *entries]

        # Volatile state. After a restart, the next leader says what is committed.
        self.role = "follower"
        self.leader = NOBODY
        self.commit_index = 0
        self.votes: set[int] = set()  # On a candidate: the servers that voted for it.
        self.next_index: dict[int, int] = {}  # On a leader: the next entry to send to each server.
        self.match_index: dict[int, int] = {}  # On a leader: what each server is known to store.
        self.elapsed = 0  # Ticks since the timer was restarted.
        self.restart_election_timer()

        # What the host must do: store the entries, which replace the log from the first one's index
        # on, and then send the messages.
        self.unsaved: list[Json] = []
        self.messages: list[tuple[int, Json]] = []

    def send(self, receiver: int, kind: str, **arguments: Any) -> None:
        message = {"kind": kind, "sender": self.id, "term": self.current_term, **arguments}
        self.messages.append((receiver, message))

    def receive(self, kind: str, sender: int, term: int, **arguments: Any) -> None:
        """Handles a message, which may be delayed, duplicated or reordered."""
        if term > self.current_term:
            self.start_term(term)
        handle = getattr(self, "on_" + kind.replace("-", "_"))
        handle(sender, term, **arguments)

    # Elections (5.2)

    def tick(self) -> None:
        """One tick passes. A leader sends heartbeats, and others campaign after a timeout."""
        self.elapsed += 1
        if self.role == "leader":
            if self.elapsed >= self.options["heartbeatTicks"]:
                self.replicate()
        elif self.elapsed >= self.election_timeout:
            self.campaign()

    def restart_election_timer(self) -> None:
        """Timeouts are random, so that one server usually campaigns before the others."""
        shortest = self.options["electionTimeoutTicksMin"]
        longest = self.options["electionTimeoutTicksMax"]
        self.election_timeout = self.random.randint(shortest, longest)
        self.elapsed = 0

    def start_term(self, term: int) -> None:
        """A server enters a new term as a follower that has not voted (5.1)."""
        self.current_term = term
        self.voted_for = NOBODY
        self.role = "follower"
        self.leader = NOBODY

    def campaign(self) -> None:
        """Votes for itself in a new term, and asks the others for their votes."""
        self.start_term(self.current_term + 1)
        self.restart_election_timer()
        self.role = "candidate"
        self.voted_for = self.id
        self.votes = set()
        index, term = self.log[-1]["index"], self.log[-1]["term"]
        for peer in self.peers:
            self.send(peer, "vote-request", last_log_index=index, last_log_term=term)
        # Messages wait until the state is stored, so its own vote does not count before that.
        self.send(self.id, "vote-response", granted=True)

    def on_vote_request(
        self, candidate: int, term: int, last_log_index: int, last_log_term: int
    ) -> None:
        """Votes for one candidate per term, whose log must be at least as up to date (5.4.1).

        A majority stores each committed entry, and any two majorities share a server. So a
        candidate that lacks a committed entry cannot win.
        """
        last = self.log[-1]
        granted = (
            term == self.current_term
            and self.voted_for in (NOBODY, candidate)
            and (last_log_term, last_log_index) >= (last["term"], last["index"])
        )
        if granted:
            self.voted_for = candidate
            self.elapsed = 0
        self.send(candidate, "vote-response", granted=granted)

    def on_vote_response(self, voter: int, term: int, granted: bool) -> None:
        if self.role != "candidate" or term != self.current_term or not granted:
            return
        self.votes.add(voter)
        if len(self.votes) > len(self.members) / 2:
            self.role = "leader"
            self.leader = self.id
            self.next_index = {member: len(self.log) for member in self.members}
            self.match_index = {member: 0 for member in self.members}
            # The no-op commits entries of older terms without waiting for a client (8).
            self.append(kind="no-op")

    # Replication (5.3)

    def append(self, **content: Any) -> None:
        """Appends an entry to the leader's log, and sends it to the followers."""
        index = len(self.log)
        self.store([{"index": index, "term": self.current_term, **content}])
        self.replicate()
        self.send(self.id, "append-response", success=True, index=index)

    def store(self, entries: list[Json]) -> None:
        """Overwrites the log, starting at the index of the first entry."""
        del self.log[entries[0]["index"] :]
        self.log += entries
        self.unsaved += entries

    def replicate(self) -> None:
        """Sends each follower the entries that it may lack, or an empty heartbeat."""
        self.elapsed = 0
        for peer in self.peers:
            self.send_entries(peer)

    def send_entries(self, peer: int) -> None:
        index = self.next_index[peer]
        self.send(
            peer,
            "append-request",
            prev_log_index=index - 1,
            prev_log_term=self.log[index - 1]["term"],
            # Entries are resent until they are acknowledged, so a batch has a limit.
            entries=self.log[index : index + 64],
            leader_commit=self.commit_index,
        )

    def on_append_request(
        self,
        leader: int,
        term: int,
        prev_log_index: int,
        prev_log_term: int,
        entries: list[Json],
        leader_commit: int,
    ) -> None:
        """Handles AppendEntries: makes the log match the leader's up to the last entry sent."""
        if term == self.current_term:
            self.role = "follower"  # A candidate learns here that it has lost.
            self.leader = leader
            self.elapsed = 0
        if term < self.current_term or not self.has(prev_log_index, prev_log_term):
            # The leader can retry from our commit index, because it has every committed entry.
            known = self.commit_index
            self.send(leader, "append-response", success=False, index=prev_log_index, known=known)
            return
        # Two logs that have an entry with the same index and term are equal up to there. So the new
        # entries begin at the first difference. If there is none, nothing may be removed, because
        # the log may have grown since this message was sent.
        new = [entry for entry in entries if not self.has(entry["index"], entry["term"])]
        if new:
            self.store(new)
        index = prev_log_index + len(entries)
        self.commit_index = max(self.commit_index, min(leader_commit, index))
        self.send(leader, "append-response", success=True, index=index)

    def has(self, index: int, term: int) -> bool:
        return index < len(self.log) and self.log[index]["term"] == term

    def on_append_response(
        self, follower: int, term: int, success: bool, index: int, known: int = 0
    ) -> None:
        if self.role != "leader" or term != self.current_term:
            return
        if success:
            self.match_index[follower] = max(self.match_index[follower], index)
            self.next_index[follower] = self.match_index[follower] + 1
            self.advance_commit_index()
        elif known + 1 < self.next_index[follower]:
            self.next_index[follower] = known + 1
            self.send_entries(follower)

    def advance_commit_index(self) -> None:
        """Commits the highest index that a majority stores, if it has this term.

        An older entry could still be replaced, even if a majority has it (5.4.2, Figure 8).
        """
        index = sorted(self.match_index.values())[(len(self.members) - 1) // 2]
        if index > self.commit_index and self.log[index]["term"] == self.current_term:
            self.commit_index = index
