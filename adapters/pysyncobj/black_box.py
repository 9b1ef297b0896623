"""PySyncObj as a black box. It keeps real files, and takes snapshots by itself."""

import base64
import os
import pickle
import tempfile
from pathlib import Path
from typing import Any

from kit.blocking import Host, Refusal, serve
from kit.messages import About, ProposeCall, StartCall

# isort: split
from pysyncobj import SyncObj, SyncObjConf, SyncObjConsumer, replicated
from pysyncobj.node import Node
from pysyncobj.transport import Transport

TICK = 1 / 32


def pack(value: object) -> str:
    return base64.b64encode(pickle.dumps(value)).decode()


class Commands(SyncObjConsumer):
    def __init__(self, server: Server) -> None:
        super().__init__()
        self.server, self.applied = server, list[str]()

    @replicated
    def put(self, command: str) -> None:
        self.applied.append(command)
        self.server.saved().apply(command)

    def _serialize(self) -> list[str]:
        return self.applied

    def _deserialize(self, applied: list[str]) -> None:
        self.applied = applied
        self.server.saved().restore(applied)


class Server(Transport):
    def __init__(self, host: Host, call: StartCall) -> None:
        super().__init__(None, None, None)
        self.host, self.folder, options = host, tempfile.TemporaryDirectory(), call["options"]
        self.files = pickle.loads(base64.b64decode(call.get("state", pack({}))))
        for name, content in self.files.items():
            Path(self.folder.name, name).write_bytes(content)
        conf = SyncObjConf(autoTick=False, useFork=False, connectionTimeout=1e9)
        conf.journalFile, conf.fullDumpFile = f"{self.folder.name}/log", f"{self.folder.name}/dump"
        conf.raftMinTimeout = options["electionTimeoutTicksMin"] * TICK
        conf.raftMaxTimeout = 2 * conf.raftMinTimeout
        conf.appendEntriesPeriod = (options["heartbeatTicks"] - 0.5) * TICK
        conf.logCompactionMinEntries = 10  # By default, no run would be long enough for a snapshot.
        if conf.raftMinTimeout <= 3 * conf.appendEntriesPeriod:
            raise Refusal("it needs an election timeout of at least three heartbeats")
        self.commands, nodes = Commands(self), [Node(id) for id in call["members"]["voters"]]
        self.raft = SyncObj(Node(host.id), nodes, conf, [self.commands], Node, self)
        for peer in self.raft.otherNodes:
            self._onNodeConnected(peer)
        self.tick()

    def saved(self) -> Host:
        """Stores the files if they have changed, so that what the library does next waits."""
        names = sorted(name for name in os.listdir(self.folder.name) if not name.endswith(".tmp"))
        files = {name: Path(self.folder.name, name).read_bytes() for name in names}
        if files != self.files:
            self.files = files
            self.host.store({"state": pack(files)})
        return self.host

    def send(self, node: Node, message: Any) -> None:
        self.saved().send({"to": node.id, "body": pack(message)})

    def tick(self) -> None:
        self.raft.doTick()
        self.raft.doTick()  # It ends a dump, for which a leader would wait in a loop on the clock.
        self.saved()

    def receive(self, body: str, sender: int) -> None:
        self._onMessageReceived(Node(sender), pickle.loads(base64.b64decode(body)))
        self.tick()

    def propose(self, call: ProposeCall) -> None:
        if not self.raft._isLeader():
            raise Refusal("it is not the leader")
        self.commands.put(call["data"])
        self.tick()

    def release(self) -> None:
        self.raft.destroy()
        self.folder.cleanup()


ABOUT: About = {"protocol": 5, "name": "PySyncObj", "version": "0.3.17", "can": [], "options": []}
ABOUT["reports"], ABOUT["failOn"] = [], "convention"
ABOUT["model"] = {"excludes": ["reordering", "duplication"]}
serve(ABOUT, Server, tick_seconds=TICK)
