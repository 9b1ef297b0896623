"""Connects PySyncObj to Whitewater. The library is unchanged: it gets files and a transport."""

from collections.abc import Callable
from typing import Any

# The kit comes first, because it replaces `random` and `time`.
from kit.blocking import Host, Refusal, StorageError, serve
from kit.messages import (
    About,
    ChangeCall,
    CompactCall,
    ProposeCall,
    Role,
    ShutdownCall,
    SnapshotCall,
    StartCall,
    Status,
    TransferCall,
)

# isort: split
from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated, syncobj
from pysyncobj.node import Node
from pysyncobj.version import VERSION

import dump_file
import entries
import network
import storage

FAULTS: list[Any] = ["write-errors", "snapshot-errors", "start-errors", "shutdown"]
ABOUT: About = {
    "protocol": 5,
    "name": "PySyncObj",
    "version": VERSION,
    "failOn": "convention",
    "can": ["changes", "transfer", "snapshots", "reported-configuration", *FAULTS],
    "added": [{"name": name, "edition": "0.9"} for name in FAULTS],
    "options": ["electionTimeoutTicksMax"],
    "contract": {"configuration": "append", "snapshots": "library"},
    # Its only transport is TCP, and it never sends a message again by itself.
    "model": {"excludes": ["reordering", "duplication"]},
    "waivers": [
        {
            "rule": "non-member-campaigns",
            "reason": "A node always counts itself as a voter, even before it is added. Peers "
            "accept its connections only once their logs contain its addition, and then its own "
            "log is too short to win their votes. The quorum rules still apply.",
        },
    ],
}

# Ten ticks are then close to the library's default for the shortest election timeout, 0.4 seconds.
TICK_SECONDS = 1 / 32
NEVER = 10**9
ROLES: tuple[Role, ...] = ("follower", "candidate", "leader")
REASONS = {number: name for name, number in vars(FAIL_REASON).items() if name.isupper()}
# After the other reasons, the outcome is unknown.
REFUSALS = ("QUEUE_FULL", "MISSING_LEADER", "DISCARDED", "REQUEST_DENIED")


class Machine(SyncObj):
    """Whitewater is the state machine. Its state is in `snapshot` when the library dumps it."""

    def __init__(self, host: Host, disk: storage.Disk, *values: Any, **named: Any) -> None:
        # The library leaves attributes out of its dumps if they exist before it starts.
        self.host, self.disk = host, disk
        syncobj.createJournal = lambda _: disk.journal
        syncobj.Serializer = lambda *_: disk.dumps
        super().__init__(*values, **named)

    @replicated
    def put(self, data: str) -> None:
        pass

    def _SyncObj__doApplyCommand(self, command: bytes) -> Any:
        """The library has no callback for its own entries, or with an entry's index and term."""
        journal = self.disk.journal
        position = self.raftLastApplied + 1 - journal[0][1]
        _, index, term = journal[position]
        # Whitewater starts from the dump, even if the library could not load it.
        if index > self.disk.unloaded_index:
            self.host.apply(self.disk.entry_of((command, index, term)))
        return super()._SyncObj__doApplyCommand(command)


class Server:
    """As in the library's own loop, `doTick` follows whatever arrives."""

    def __init__(self, host: Host, call: StartCall) -> None:
        self.host = host
        self.role = ROLES[0]
        self.is_destroyed = False
        self.open_requests = 0
        options = call["options"]
        # A deadline is noticed in the first tick after it.
        conf = SyncObjConf(
            autoTick=False,
            raftMinTimeout=(options["electionTimeoutTicksMin"] - 0.99) * TICK_SECONDS,
            raftMaxTimeout=(options["electionTimeoutTicksMax"] - 0.01) * TICK_SECONDS,
            appendEntriesPeriod=(options["heartbeatTicks"] - 0.5) * TICK_SECONDS,
            connectionTimeout=NEVER,
            logCompactionMinTime=NEVER,
            logCompactionMinEntries=NEVER,
            commandsWaitLeader=False,
            dynamicMembershipChange=True,
            onStateChanged=lambda _, state: setattr(self, "role", ROLES[state]),
            # It only asks whether this file exists, and then reads the serializer's dump.
            fullDumpFile=__file__ if "snapshot" in call else None,
        )
        if conf.raftMinTimeout <= 3 * conf.appendEntriesPeriod:
            raise Refusal("it needs an election timeout of at least three heartbeats")
        self.disk = storage.Disk(host, call)
        self.network = network.Network(host, call, self.disk)
        nodes = [Node(str(voter)) for voter in call["members"]["voters"]]
        self.raft = Machine(
            host, self.disk, Node(str(host.id)), nodes, conf, nodeClass=Node, transport=self.network
        )
        for peer in self.raft.otherNodes:
            self.network.addNode(peer)
        self.tick()

    def status(self) -> Status:
        leader = self.raft._getLeader()
        # The library keeps only the other nodes. Whether this one is a member is only in its log.
        own = self.disk.voters_at(NEVER) & {self.host.id}
        voters = sorted(own | {int(node.id) for node in self.raft.otherNodes})
        return {
            "role": self.role,
            "term": self.raft.raftCurrentTerm,
            "vote": int(self.disk.journal.getVotedForNodeId() or -1),
            "leader": -1 if leader is None else int(leader.id),
            "commit": self.raft.raftCommitIndex - 1,
            "members": {"voters": voters},
        }

    def tick(self) -> None:
        while not self.is_destroyed and not self.attempt(self.raft.doTick):
            pass

    def attempt(self, work: Callable[[], None]) -> bool:
        """Like the library's own loop, this logs an error of the disk and goes on."""
        try:
            work()
        except StorageError as error:
            self.host.log(f"failed _onTick: {error}")
            return False
        return True

    def receive(self, body: str, sender: int) -> None:
        if not self.is_destroyed:
            self.attempt(lambda: self.network.receive(body, sender))
        self.tick()

    def propose(self, call: ProposeCall) -> None:
        self.need_leader()
        self.raft.put(call["data"], callback=self.callback_for(call))
        self.tick()

    def change(self, call: ChangeCall) -> None:
        self.need_leader()
        present, wanted = self.disk.voters_at(NEVER), set(call["members"]["voters"])
        if len(present ^ wanted) != 1:
            raise Refusal("it adds or removes one node at a time")
        ask = self.raft.addNodeToCluster if wanted > present else self.raft.removeNodeFromCluster
        ask(Node(str(min(present ^ wanted))), self.callback_for(call))
        self.tick()

    def transfer(self, call: TransferCall) -> None:
        self.need_alive()
        reasons: list[int] = []
        self.raft.transferLeadership(Node(str(call["to"])), lambda _, why: reasons.append(why))
        if reasons != [FAIL_REASON.SUCCESS]:
            raise Refusal(REASONS[reasons[0]])

    def snapshot(self, call: SnapshotCall) -> None:
        # After this tick, the next one applies nothing more.
        self.tick()
        if call["snapshot"]["index"] == self.raft.raftLastApplied - 1:
            self.raft.snapshot = call["snapshot"]
            self.raft.forceLogCompaction()
            self.tick()
            # Between a dump and the next tick, a leader that needs the dump for a follower loops
            # until its clock moves. The simulated clock stands still during a call.
            self.tick()

    def compact(self, _: CompactCall) -> None:
        """The library compacts by itself, in its next tick after a dump."""

    def shutdown(self, _: ShutdownCall) -> None:
        self.raft.destroy()
        self.is_destroyed = True
        self.host.out["shutDown"] = {"open": self.open_requests}

    def need_alive(self) -> None:
        if self.is_destroyed:
            raise Refusal("it has shut down")

    def need_leader(self) -> None:
        """A follower would forward the request, but clients look for the leader themselves."""
        self.need_alive()
        if not self.raft._isLeader():
            raise Refusal("it is not the leader")

    def callback_for(self, call: ProposeCall | ChangeCall) -> Callable[[Any, int], None]:
        def callback(_: Any, reason: int) -> None:
            self.open_requests -= 1
            if REASONS[reason] in REFUSALS:
                self.host.fail(call, REASONS[reason])

        self.open_requests += 1
        return callback


if __name__ == "__main__":
    files = [__file__, dump_file.__file__, entries.__file__, network.__file__, storage.__file__]
    serve(ABOUT, Server, tick_seconds=TICK_SECONDS, adapter_files=files)
