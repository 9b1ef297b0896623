"""A small Raft for asyncio, which stands in for your library. It knows nothing of Whitewater.

Numbers such as (5.2) are sections of the Raft paper (https://raft.github.io/raft.pdf).
"""

import asyncio
import random
from collections.abc import Awaitable, Callable
from typing import Any, Protocol

Json = dict[str, Any]


class Surroundings(Protocol):
    async def save_state(self, term: int, vote: int) -> None: ...

    async def save_entries(self, entries: list[Json]) -> None:
        """The entries overwrite the log, starting at their first index."""

    async def call(self, peer: int, request: Json) -> Json | None:
        """Returns None if there is no response."""

    def apply(self, entry: Json) -> None: ...


class Raft:
    def __init__(
        self, id: int, members: list[int], stored: Json, seconds: Json, outside: Surroundings
    ) -> None:
        self.id, self.members, self.seconds, self.outside = id, members, seconds, outside
        self.peers = [member for member in members if member != id]
        self.term: int = stored["term"]
        self.vote: int = stored["vote"]
        # Entry 0 is a sentinel, so that every real entry has a predecessor.
        self.log: list[Json] = [{"index": 0, "term": 0}, *stored["entries"]]
        self.role, self.leader, self.commit_index = "follower", -1, 0
        self.next: dict[int, int] = {}
        self.match: dict[int, int] = {}
        # Updates are serialized, so that nothing builds on state that is not durable yet.
        self.lock = asyncio.Lock()
        self.timer: asyncio.TimerHandle | None = None
        self.restart_election_timer()
        self.heartbeats = asyncio.create_task(self.beat())

    async def propose(self, command: str) -> bool:
        """Returns whether this server is the leader, and has stored the command."""
        async with self.lock:
            if self.role != "leader":
                return False
            await self.append(data=command)
            return True

    async def handle(self, request: Json) -> Json:
        async with self.lock:
            await self.see(request["term"])
            act = self.grant if request["type"] == "vote" else self.follow
            success = request["term"] == self.term and await act(request)
            return {"term": self.term, "success": success, "commit": self.commit_index}

    async def save_state(self) -> None:
        await self.outside.save_state(self.term, self.vote)

    async def save_entries(self, entries: list[Json]) -> None:
        self.log[entries[0]["index"] :] = entries
        await self.outside.save_entries(entries)

    async def see(self, term: int) -> None:
        """A server enters a newer term as a follower that has not voted (5.1)."""
        if term > self.term:
            if self.role == "leader":
                self.restart_election_timer()
            self.term, self.role, self.vote, self.leader = term, "follower", -1, -1
            await self.save_state()

    def ask(
        self, peer: int, index: int, take: Callable[[Json], Awaitable[None]], **content: Any
    ) -> None:
        """Sends a request about a log position. Ignores the response if the term has changed."""
        position = {"index": index, "log_term": self.log[index]["term"]}
        request = {"term": self.term, "sender": self.id, **position, **content}

        async def exchange() -> None:
            if response := await self.outside.call(peer, request):
                async with self.lock:
                    await self.see(response["term"])
                    if self.term == request["term"]:
                        await take(response)

        asyncio.create_task(exchange())

    # Elections (5.2)

    def restart_election_timer(self) -> None:
        async def expire() -> None:
            async with self.lock:
                if self.timer is timer and self.role != "leader":
                    await self.campaign()

        if self.timer:
            self.timer.cancel()
        delay = random.uniform(self.seconds["shortest"], self.seconds["longest"])
        timer = asyncio.get_running_loop().call_later(delay, lambda: asyncio.create_task(expire()))
        self.timer = timer

    async def campaign(self) -> None:
        self.term, self.role, self.vote, self.leader = self.term + 1, "candidate", self.id, -1
        await self.save_state()
        self.restart_election_timer()
        votes: list[bool] = []

        async def count(response: Json) -> None:
            votes.append(response["success"])
            if self.role == "candidate" and 2 * sum(votes) > len(self.members):
                self.role, self.leader = "leader", self.id
                self.next = dict.fromkeys(self.members, len(self.log))
                self.match = dict.fromkeys(self.members, 0)
                # The no-op commits entries of older terms without waiting for a client (8).
                await self.append(kind="no-op")

        for peer in self.peers:
            self.ask(peer, len(self.log) - 1, count, type="vote")
        await count({"success": True})

    async def grant(self, request: Json) -> bool:
        """One vote per term, for a log that is at least as up to date (5.4.1)."""
        last = self.log[-1]
        is_behind = (request["log_term"], request["index"]) < (last["term"], last["index"])
        if is_behind or self.vote not in (-1, request["sender"]):
            return False
        self.vote = request["sender"]
        await self.save_state()
        self.restart_election_timer()
        return True

    # Replication (5.3)

    async def beat(self) -> None:
        while True:
            await asyncio.sleep(self.seconds["heartbeat"])
            for peer in self.peers:
                self.replicate(peer)

    async def append(self, **content: str) -> None:
        await self.save_entries([{"index": len(self.log), "term": self.term, **content}])
        self.matched(self.id, len(self.log) - 1)
        for peer in self.peers:
            self.replicate(peer)

    def replicate(self, peer: int) -> None:
        if self.role != "leader":
            return
        index = self.next[peer] - 1
        entries = self.log[index + 1 : index + 65]

        async def take(response: Json) -> None:
            if response["success"]:
                self.matched(peer, index + len(entries))
            elif response["commit"] + 1 < self.next[peer]:
                # What the follower has committed is in every leader's log.
                self.next[peer] = response["commit"] + 1
                self.replicate(peer)

        self.ask(peer, index, take, type="append", entries=entries, commit=self.commit_index)

    def matched(self, member: int, index: int) -> None:
        """Commits the highest index that a majority stores, if it has this term (5.4.2)."""
        self.match[member] = max(self.match[member], index)
        self.next[member] = self.match[member] + 1
        stored = sorted(self.match.values(), reverse=True)[len(self.members) // 2]
        if self.log[stored]["term"] == self.term:
            self.commit(stored)

    async def follow(self, request: Json) -> bool:
        self.role, self.leader = "follower", request["sender"]
        fits = self.has(request["index"], request["log_term"])
        if fits:
            # Only a conflict removes entries: the log may have grown since the request was sent.
            entries = request["entries"]
            if new := [entry for entry in entries if not self.has(entry["index"], entry["term"])]:
                await self.save_entries(new)
            self.commit(min(request["commit"], request["index"] + len(entries)))
        self.restart_election_timer()
        return fits

    def has(self, index: int, term: int) -> bool:
        return index < len(self.log) and self.log[index]["term"] == term

    def commit(self, index: int) -> None:
        while self.commit_index < index:
            self.commit_index += 1
            self.outside.apply(self.log[self.commit_index])
