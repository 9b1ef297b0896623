"""A small key-value server on Raft, with real sockets and files. It knows nothing of Whitewater.

To run it by itself, start `python3 server.py 0`, `1` and `2`. Then send the leader a line of JSON,
as with `nc localhost 8000`:

    {"type": "set", "key": "x", "value": 1}
    {"type": "get", "key": "x"}

Numbers such as (5.2) are sections of the Raft paper (https://raft.github.io/raft.pdf).
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import os
import random
import sys
from typing import Any

ELECTION_SECONDS = 0.3
HEARTBEAT_SECONDS = 0.1
NOBODY = -1

Json = dict[str, Any]


class Raft:
    def __init__(self, me: int, cluster: list[str]) -> None:
        self.me = me
        self.cluster = cluster
        self.peers = [other for other in range(len(cluster)) if other != me]
        self.file = f"raft-{me}.json"
        self.term, self.vote = 0, NOBODY
        # Entry 0 is a sentinel, so that every real entry has a predecessor.
        self.log: list[Json] = [{"term": 0}]
        if os.path.exists(self.file):
            with open(self.file) as file:
                self.term, self.vote, self.log = json.load(file)
        self.role, self.leader = "follower", NOBODY
        self.votes = self.last_applied = 0
        self.next_index: list[int] = []
        self.match_index: list[int] = []
        self.values: Json = {}
        # For each index that a client waits for: whether it was applied while this server led.
        self.waiting: dict[int, asyncio.Future[bool]] = {}
        self.tasks: set[asyncio.Task[None]] = set()
        self.timer: asyncio.TimerHandle | None = None
        self.restart_timer()

    def save(self) -> None:
        with open(self.file + ".new", "w") as file:
            file.write(json.dumps([self.term, self.vote, self.log]))
            file.flush()
            os.fsync(file)
        os.replace(self.file + ".new", self.file)

    def see(self, term: int) -> None:
        """A server enters a newer term as a follower that has not voted (5.1)."""
        if term > self.term:
            if self.role == "leader":
                self.restart_timer()
            self.term, self.role, self.vote, self.leader = term, "follower", NOBODY, NOBODY
            self.save()
            while self.waiting:
                self.waiting.popitem()[1].set_result(False)

    def ask(self, peer: int, **fields: Any) -> None:
        task = asyncio.create_task(
            self.exchange(peer, {"term": self.term, "from": self.me, **fields})
        )
        self.tasks.add(task)
        task.add_done_callback(self.tasks.remove)

    async def exchange(self, peer: int, request: Json) -> None:
        try:
            response = await call(self.cluster[peer], request)
        except (OSError, EOFError, asyncio.TimeoutError):
            return
        self.see(response["term"])
        if self.term != request["term"]:
            return
        if request["type"] == "vote":
            self.count(response["success"])
        elif response["success"]:
            self.matched(peer, request["index"] + len(request["entries"]))
        elif response["commit"] + 1 < self.next_index[peer]:
            # What the follower has committed is in every leader's log.
            self.next_index[peer] = response["commit"] + 1
            self.replicate([peer])

    # Elections (5.2)

    def restart_timer(self) -> None:
        if self.timer:
            self.timer.cancel()
        seconds = ELECTION_SECONDS * random.uniform(1, 2)
        self.timer = asyncio.get_running_loop().call_later(seconds, self.campaign)

    def campaign(self) -> None:
        self.restart_timer()
        self.term, self.role, self.vote, self.leader = self.term + 1, "candidate", self.me, NOBODY
        self.save()
        for peer in self.peers:
            self.ask(peer, type="vote", index=len(self.log) - 1, log_term=self.log[-1]["term"])
        self.votes = 0
        self.count(True)

    def count(self, is_granted: bool) -> None:
        self.votes += is_granted
        if self.role == "candidate" and 2 * self.votes > len(self.cluster):
            self.role, self.leader = "leader", self.me
            if self.timer:
                self.timer.cancel()
            self.next_index = [len(self.log)] * len(self.cluster)
            self.match_index = [0] * len(self.cluster)
            # The no-op commits entries of older terms without waiting for a client (8).
            self.append(None)

    def grant(self, request: Json) -> bool:
        """One vote per term, for a log that is at least as up to date (5.4.1)."""
        last = self.log[-1]["term"], len(self.log) - 1
        is_behind = (request["log_term"], request["index"]) < last
        if is_behind or self.vote not in (NOBODY, request["from"]):
            return False
        self.vote = request["from"]
        self.save()
        self.restart_timer()
        return True

    # Replication (5.3)

    def append(self, command: Json | None) -> asyncio.Future[bool]:
        applied = self.waiting[len(self.log)] = asyncio.get_running_loop().create_future()
        self.log.append({"term": self.term, "command": command})
        self.save()
        self.matched(self.me, len(self.log) - 1)
        self.replicate(self.peers)
        return applied

    def replicate(self, peers: list[int]) -> None:
        for peer in peers:
            index = self.next_index[peer] - 1
            previous = {"index": index, "log_term": self.log[index]["term"]}
            entries = self.log[index + 1 : index + 65]
            self.ask(peer, type="append", entries=entries, commit=self.last_applied, **previous)

    def matched(self, server: int, index: int) -> None:
        """Commits the highest index that a majority stores, if it has this term (5.4.2)."""
        self.match_index[server] = max(self.match_index[server], index)
        self.next_index[server] = self.match_index[server] + 1
        quorum_index = sorted(self.match_index, reverse=True)[len(self.cluster) // 2]
        if self.log[quorum_index]["term"] == self.term:
            self.apply_up_to(quorum_index)

    def follow(self, request: Json) -> bool:
        self.role, self.leader = "follower", request["from"]
        self.restart_timer()
        index, entries = request["index"], request["entries"]
        if index >= len(self.log) or self.log[index]["term"] != request["log_term"]:
            return False
        # Only a conflict removes entries, because the log may have grown since the request was sent.
        if self.log[index + 1 : index + 1 + len(entries)] != entries:
            self.log[index + 1 :] = entries
            self.save()
        self.apply_up_to(min(request["commit"], index + len(entries)))
        return True

    def apply_up_to(self, index: int) -> None:
        while self.last_applied < index:
            self.last_applied += 1
            if command := self.log[self.last_applied]["command"]:
                self.values[command["key"]] = command["value"]
            if applied := self.waiting.pop(self.last_applied, None):
                applied.set_result(True)

    async def handle(self, request: Json) -> Json:
        if request["type"] in ("vote", "append"):
            self.see(request["term"])
            take = self.grant if request["type"] == "vote" else self.follow
            success = request["term"] == self.term and take(request)
            return {"term": self.term, "success": success, "commit": self.last_applied}
        if self.role != "leader":
            return {"error": "not the leader", "leader": self.leader}
        key = str(request["key"])
        command = {"key": key, "value": request["value"]} if request["type"] == "set" else None
        # A read commits a no-op, because this server may have been deposed without knowing it (8).
        if not await self.append(command):
            return {"error": "deposed"}
        return {"value": self.values.get(key)}


# TCP

LINE_BYTES_MAX = 1 << 24
# For each address, the connections that no call is using.
idle: dict[str, list[tuple[asyncio.StreamReader, asyncio.StreamWriter]]] = {}


async def call(address: str, request: Json) -> Any:
    return await asyncio.wait_for(send(address, request), 5 * ELECTION_SECONDS)


async def send(address: str, request: Json) -> Any:
    host, port = address.split(":")
    pool = idle.setdefault(address, [])
    reader, writer = pool.pop() if pool else await asyncio.open_connection(host, port)
    try:
        writer.write(json.dumps(request).encode() + b"\n")
        line = await reader.readuntil()
    except BaseException:
        # The peer may have restarted, which has broken the other connections too.
        writer.close()
        while pool:
            pool.pop()[1].close()
        raise
    pool.append((reader, writer))
    return json.loads(line)


async def listen(raft: Raft) -> None:
    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError):
            async for line in reader:
                writer.write(json.dumps(await raft.handle(json.loads(line))).encode() + b"\n")

    host, port = raft.cluster[raft.me].split(":")
    await asyncio.start_server(serve, host, port, limit=LINE_BYTES_MAX)


async def main() -> None:
    raft = Raft(int(sys.argv[1]), sys.argv[2:] or [f"localhost:{8000 + one}" for one in range(3)])
    await listen(raft)
    while True:
        await asyncio.sleep(HEARTBEAT_SECONDS)
        if raft.role == "leader":
            raft.replicate(raft.peers)


if __name__ == "__main__":
    asyncio.run(main())
