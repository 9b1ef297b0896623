"""The protocol's calls and answers. Generated from its schema: do not edit."""

from typing import Any, Literal, NotRequired, TypedDict


class HelloCall(TypedDict):
    call: Literal["hello"]
    # The version of the protocol.
    protocol: int


class Options(TypedDict):
    # The minimum election timeout.
    electionTimeoutTicksMin: int
    # The maximum election timeout.
    electionTimeoutTicksMax: int
    # The heartbeat interval.
    heartbeatTicks: int
    # Use pre-vote.
    preVote: bool
    # Use check-quorum and leader stickiness.
    checkQuorum: bool
    # The most bytes of entries in one message.
    batchSizeMax: int
    # The most unacknowledged appends per peer.
    inflightMax: int
    # A new leader appends a no-op.
    noOp: NotRequired[bool]
    # Use joint consensus instead of single-server changes.
    jointConsensus: NotRequired[bool]
    # The most entries in one message.
    batchEntriesMax: NotRequired[int]
    # The most bytes of a snapshot in one message.
    snapshotChunkSize: NotRequired[int]
    # Serve reads under a leader lease.
    leaseReads: NotRequired[bool]
    # How much slower a leader’s clock may run than a follower’s.
    leaseDriftPercent: NotRequired[int]


class Members(TypedDict):
    # The voters; C-new in a joint configuration.
    voters: list[int]
    # C-old in a joint configuration.
    outgoing: NotRequired[list[int]]
    # The learners, including voters that a joint configuration is demoting.
    learners: NotRequired[list[int]]
    # The configuration stays joint until a `change` has `joint: "leave"`.
    staysJoint: NotRequired[bool]


class Snapshot(TypedDict):
    # The last entry that it covers.
    index: int
    # The term of that entry.
    term: int
    # A configuration.
    members: Members
    # The state machine, exactly as Whitewater gave it.
    data: str
    # Anything else that the library stores with it.
    extra: NotRequired[str]


class Entry(TypedDict):
    # Its position in the log, from 1.
    index: int
    # The term in which it was created.
    term: int
    # Omitted for a command.
    kind: NotRequired[Literal["no-op", "configuration"]]
    # A command exactly as proposed, or else anything that the library needs back.
    data: NotRequired[str]
    # A configuration.
    members: NotRequired[Members]


class Applied(TypedDict):
    # The last entry that it has applied. It is in `entries`.
    index: int
    # A configuration.
    members: Members


class SettingValue(TypedDict):
    # As in `hello`.
    name: str
    # Within its range.
    value: int


class Pauses(TypedDict):
    # One of `places` in `hello`.
    place: str
    # Which of them wait there. With `none`, those that wait go on.
    goroutines: Literal["next", "all", "none"]


class Choices(TypedDict):
    # The node handles other events during asynchronous file I/O.
    interleavesIo: bool
    # The node reads a stream’s bytes in pieces, which `seed` determines.
    splitsStreams: bool


class Failing(TypedDict):
    access: Literal["write", "read", "save", "load"]
    # Delays the error of a `write`: report a write, and give the library the error at its
    # `written`. With `late`, report an empty write, so nothing is stored. With `stored`, report the
    # library’s write, so it is stored despite the error.
    when: NotRequired[Literal["late", "stored"]]


class StartCall(TypedDict):
    call: Literal["start"]
    # The handle by which later calls name this node. Always new.
    node: int
    # Its id in configurations, votes and messages.
    id: int
    # The seed of all its random choices. Below 2^31.
    seed: int
    # The settings of the test. Times are in ticks. Ignore those that `hello` did not list.
    options: Options
    # A configuration.
    members: Members
    # The stored term; 0 at first.
    term: int
    # The stored vote, or -1.
    vote: int
    # The commit index stored with the last write.
    commit: int
    entries: list[Entry]
    # A snapshot, which replaces the start of the log.
    snapshot: NotRequired[Snapshot]
    # The last durable `write.state`.
    state: NotRequired[str]
    # The position of a durable state machine that is ahead of the snapshot. Report only later
    # entries as committed.
    applied: NotRequired[Applied]
    # A value for each setting in `hello`.
    settings: NotRequired[list[SettingValue]]
    # The calls `pause` that are in effect.
    pauses: NotRequired[list[Pauses]]
    # What its clock shows, in ticks, with downtime. Needs `choices`, or `wantsClock`.
    clock: NotRequired[int]
    # How the node’s runtime behaves. Needs `wantsChoices`.
    choices: NotRequired[Choices]
    # The node is not an initial member, so it must not bootstrap.
    joins: NotRequired[bool]
    # `log` and `view` will be shown. It must change nothing else.
    verbose: NotRequired[bool]
    # `stacks` will be shown. It must change nothing else.
    stacks: NotRequired[bool]
    # The calls `failStorage` that are in effect before the library first uses its storage.
    failing: NotRequired[list[Failing]]


class StopCall(TypedDict):
    call: Literal["stop"]
    # The handle of the node, from `start`.
    node: int


class TickCall(TypedDict):
    call: Literal["tick"]
    nodes: list[int]
    # How many ticks, at least 1.
    count: int


class StepCall(TypedDict):
    call: Literal["step"]
    # The handle of the node, from `start`.
    node: int
    # The `body` of a message to this node.
    body: Any


class WrittenCall(TypedDict):
    call: Literal["written"]
    # The handle of the node, from `start`.
    node: int


class ProposeCall(TypedDict):
    call: Literal["propose"]
    # The handle of the node, from `start`.
    node: int
    # A command.
    data: str


class ReadCall(TypedDict):
    call: Literal["read"]
    # The handle of the node, from `start`.
    node: int
    # The id of the read, for `reads`.
    request: str
    # A leader with a lease may confirm it at once.
    lease: NotRequired[bool]


class ChangeCall(TypedDict):
    call: Literal["change"]
    # The handle of the node, from `start`.
    node: int
    # A configuration.
    members: Members
    # The id of the change, for `failed`.
    request: NotRequired[str]
    # `stay`: enter a joint configuration, even for one member, and stay in it. `leave`: end it, and
    # ignore `members`.
    joint: NotRequired[Literal["stay", "leave"]]


class TransferCall(TypedDict):
    call: Literal["transfer"]
    # The handle of the node, from `start`.
    node: int
    # The next leader.
    to: int


class CampaignCall(TypedDict):
    call: Literal["campaign"]
    # The handle of the node, from `start`.
    node: int
    # Skip pre-vote and leader stickiness, as after a TimeoutNow.
    force: NotRequired[bool]


class StepDownCall(TypedDict):
    call: Literal["stepDown"]
    # The handle of the node, from `start`.
    node: int


class ForgetLeaderCall(TypedDict):
    call: Literal["forgetLeader"]
    # The handle of the node, from `start`.
    node: int


class ConfigureCall(TypedDict):
    call: Literal["configure"]
    # The handle of the node, from `start`.
    node: int
    # The settings of the test. Times are in ticks. Ignore those that `hello` did not list.
    options: Options


class TimeoutCall(TypedDict):
    call: Literal["timeout"]
    # The handle of the node, from `start`.
    node: int
    # The length of the current election timeout. 0: expired.
    ticks: int


class SnapshotCall(TypedDict):
    call: Literal["snapshot"]
    # The handle of the node, from `start`.
    node: int
    # A snapshot, which replaces the start of the log.
    snapshot: Snapshot


class CompactCall(TypedDict):
    call: Literal["compact"]
    # The handle of the node, from `start`.
    node: int
    # The last entry to remove. The snapshot covers it.
    index: int


class DeliveredCall(TypedDict):
    call: Literal["delivered"]
    # The handle of the node, from `start`.
    node: int
    # The receiver of the snapshot.
    to: int
    # Whether the snapshot-request reached it.
    arrived: bool


class LostCall(TypedDict):
    call: Literal["lost"]
    # The handle of the node, from `start`.
    node: int
    # The `body` of a message from this node.
    body: Any
    # The receiver is down, and its machine refused the connection. Needs `choices` in `start`, but
    # not `lost-messages`.
    refused: NotRequired[bool]


class UnreachableCall(TypedDict):
    call: Literal["unreachable"]
    # The handle of the node, from `start`.
    node: int
    # The peer.
    to: int


class ApplyCall(TypedDict):
    call: Literal["apply"]
    # The handle of the node, from `start`.
    node: int
    # The last index that may be applied, or -1 for no limit.
    limit: int


class FailStorageCall(TypedDict):
    call: Literal["failStorage"]
    # The handle of the node, from `start`.
    node: int
    access: Literal["write", "read", "save", "load"]
    # Delays the error of a `write`: report a write, and give the library the error at its
    # `written`. With `late`, report an empty write, so nothing is stored. With `stored`, report the
    # library’s write, so it is stored despite the error.
    when: NotRequired[Literal["late", "stored"]]


class PauseCall(TypedDict):
    call: Literal["pause"]
    # The handle of the node, from `start`.
    node: int
    # One of `places` in `hello`.
    place: str
    # Which of them wait there. With `none`, those that wait go on.
    goroutines: Literal["next", "all", "none"]


class ShutdownCall(TypedDict):
    call: Literal["shutdown"]
    # The handle of the node, from `start`.
    node: int


class OperateCall(TypedDict):
    call: Literal["operate"]
    # The handle of the node, from `start`.
    node: int
    # One of `operations` in `hello`.
    name: str
    # Within its range, or 0 if it takes no number.
    value: int
    # The id of the call, for `returned`.
    request: str


Report = Literal[
    "status",
    "messages",
    "writes",
]


class Waiver(TypedDict):
    # The code of a rule whose evidence is not `outcome`.
    rule: str
    # Why the library is safe although it breaks the rule.
    reason: str


class Bound(TypedDict):
    # The code of a timing rule: `leads-without-quorum` or `shutdown-hangs`.
    rule: str
    # The time that the library needs, in minimum election timeouts.
    timeouts: int
    # Why it needs that time, and why that is safe.
    reason: str


class Places(TypedDict):
    # Its function and its ordinal there, such as `Start/2`.
    name: str
    # Such as `raft.go:76`.
    where: str


ExcludableFault = Literal[
    "reordering",
    "duplication",
    "mixed-options",
    "disk-faults",
    "timing-faults",
    "crashes",
    "clients",
]


class Model(TypedDict, total=False):
    # Faults that the library’s manual rules out.
    excludes: list[ExcludableFault]
    # The allowed numbers of initial voters. Default: all.
    clusterSizes: list[int]
    # The shortest election timeout with which it works if a message takes one tick. Above 10, each
    # tick of a test is several ticks of the adapter.
    electionTimeoutTicksMin: int


Capability = Literal[
    "campaign",
    "timeouts",
    "changes",
    "joint-consensus",
    "learners",
    "transfer",
    "reads",
    "snapshots",
    "concurrent-writes",
    "progress",
    "forced-campaigns",
    "step-down",
    "forget-leader",
    "lease-reads",
    "changing-options",
    "exact-leader",
    "exact-snapshots",
    "stalled-disks",
    "probing-heartbeats",
    "prompt-answers",
    "steady-quorum-checks",
    "lost-messages",
    "explicit-joint",
    "slow-apply",
    "durable-state-machine",
    "write-errors",
    "read-errors",
    "unreachable-peers",
    "aborted-transfers",
    "late-write-errors",
    "snapshot-errors",
    "shutdown",
    "start-errors",
    "reported-configuration",
]


Setting = Literal[
    "electionTimeoutTicksMax",
    "preVote",
    "checkQuorum",
    "batchSizeMax",
    "inflightMax",
    "noOp",
    "jointConsensus",
    "batchEntriesMax",
    "snapshotChunkSize",
    "leaseReads",
    "leaseDriftPercent",
]


class SettingRange(TypedDict):
    # Letters and digits, such as `asyncWrites`.
    name: str
    # The lowest value. A switch goes from 0 to 1.
    min: int
    # The highest value.
    max: int
    # The default value.
    usual: int
    # All nodes must have the same value, for the life of the cluster.
    shared: NotRequired[bool]
    # Only scenarios change it. Random runs keep the default.
    scripted: NotRequired[bool]


class Fixed(TypedDict, total=False):
    # Default: off.
    preVote: bool
    # Default: off.
    checkQuorum: bool
    # Whether a new leader appends a no-op. Default: on. If declared `true`, each term of a test’s
    # initial logs also begins with a no-op.
    noOp: bool
    # Whether even a change of one voter is joint. Default: off.
    jointConsensus: bool


class Contract(TypedDict, total=False):
    # When a configuration takes effect. Default `apply`.
    configuration: Literal["append", "apply"]
    # Whether a node may apply entries that it is still writing. Default `after-write`.
    applies: Literal["after-write", "during-write"]
    # What a leader does once its removal is committed. If it keeps leading, Whitewater stops it.
    # Default `steps-down`.
    removedLeader: Literal["steps-down", "steps-down-later", "keeps-leading"]
    # Whether a leader replicates to a removed node until the node learns of its removal.
    # `stopped-by-host`: it does not, and the library’s manual tells the host to stop that node.
    # Default `not-told`.
    removedNodes: Literal["not-told", "told", "stopped-by-host"]
    # Whether a removed node can be added again. Default `reusable`.
    ids: Literal["reusable", "never-reused"]
    # Whether a voter can become a learner. Default `possible`.
    demotions: Literal["possible", "impossible"]
    # With `half`, 2 of 4 voters commit, while an election needs 3. Default `majority`.
    commitQuorum: Literal["majority", "half"]
    # Whether a joining node starts with the initial configuration. Default `first-members`, or
    # `empty` with a `firstEntry`.
    joiners: Literal["first-members", "empty"]
    # With `members`, each initial node bootstraps by writing a `configuration` entry at index 1, in
    # its first answer to `start`. Default `none`.
    firstEntry: Literal["none", "members"]
    # With `founder`, the initial voter with the lowest id leads term 1 without votes when it starts
    # with an empty disk. No other node may win that term. Default `elected`.
    firstLeader: Literal["elected", "founder"]
    # Who decides when to take a snapshot and to compact. Default `host`.
    snapshots: Literal["host", "library"]
    # With `mapped`, a term of the library can have several leaders, and the adapter reports a
    # separate term for each. Default `plain`.
    terms: Literal["plain", "mapped"]
    # If a node sends a peer one request at a time: its longest wait for a response, with back-off,
    # in minimum election timeouts, rounded up.
    rpcTimeout: int
    # If the library ignores `heartbeatTicks`: the fewest heartbeats per minimum election timeout.
    heartbeatsPerTimeout: int


class Operation(TypedDict):
    # Letters and digits, such as `reloadConfig`.
    name: str
    # The lowest value of its number. Default 0.
    min: NotRequired[int]
    # The highest value. Without it, the operation takes no number.
    max: NotRequired[int]
    # Only scenarios call it, and random runs do not.
    scripted: NotRequired[bool]


class Addition(TypedDict):
    # What the adapter has gained: the name of a setting, the capability `shutdown`, or a capability
    # that ends in `-errors`.
    name: str
    # The first edition whose random runs draw it, such as `0.9`.
    edition: str


class About(TypedDict):
    # The version of the protocol, which is 5. Older adapters name a lower one.
    protocol: Literal[1, 2, 3, 4, 5]
    # The name of the library, such as `etcd raft`.
    name: str
    # Its exact version.
    version: str
    # Its capabilities. Tests that need others are skipped.
    can: list[Capability]
    # The options that it supports, besides `electionTimeoutTicksMin` and `heartbeatTicks`.
    options: list[Setting]
    # What the adapter reports beyond a black box. Default: all three.
    reports: NotRequired[list[Report]]
    # The weakest evidence that fails a test, unless `--fail-on` is given. Default `act`.
    failOn: NotRequired[Literal["outcome", "act", "convention"]]
    # Rules that the library breaks safely, each with the reason.
    waivers: NotRequired[list[Waiver]]
    # Timing rules for which the library needs longer. They fail after that.
    bounds: NotRequired[list[Bound]]
    # Where `pause` can pause goroutines. The kits for `lab` and for Go servers list them.
    places: NotRequired[list[Places]]
    # The library reads the time of day, so `start` should have `clock`.
    wantsClock: NotRequired[bool]
    # The adapter simulates a server’s sockets and files, so `start` should have `choices`.
    wantsChoices: NotRequired[bool]
    # The library’s fault model. It limits the faults of random runs, and never the rules.
    model: NotRequired[Model]
    # The library’s own settings. Tests choose them, and random runs vary them.
    settings: NotRequired[list[SettingRange]]
    # The order in which a host may store the parts of one write. Default `atomic`.
    writeOrder: NotRequired[Literal["atomic", "entries-first", "state-first", "any"]]
    # The values of options that cannot be changed.
    fixed: NotRequired[Fixed]
    # Design choices that Raft leaves open, which the checks follow.
    contract: NotRequired[Contract]
    # What makes syncs that the adapter cannot see, such as `RocksDB`. Durability is then not
    # checked.
    unseenSyncs: NotRequired[str]
    # The library’s own calls, which tests make with `operate`.
    operations: NotRequired[list[Operation]]
    # What random runs of earlier editions leave out.
    added: NotRequired[list[Addition]]
    # The library requires that all nodes’ snapshots at one index have the same `data`.
    identicalSnapshots: NotRequired[bool]


Role = Literal[
    "follower",
    "pre-candidate",
    "candidate",
    "leader",
]


class Status(TypedDict):
    role: Role
    # The current term.
    term: int
    # Its vote in this term, or -1.
    vote: int
    # The leader that it knows, or -1. It may be from an earlier term.
    leader: int
    # Its commit index.
    commit: int
    # A configuration.
    members: NotRequired[Members]


class Write(TypedDict, total=False):
    # They replace the log from their first index on.
    entries: list[Entry]
    # A snapshot, which replaces the start of the log.
    snapshot: Snapshot
    # The received `snapshot` does not replace the log.
    keepsLog: bool
    # An offered snapshot that the library now stores.
    taken: Snapshot
    # Removes the entries from this index on.
    truncate: int
    # Removes the entries up to this index. A snapshot must cover them.
    compact: int
    # The stored term. Default: that of the latest status.
    term: int
    # The stored vote, or -1. Default: that of the latest status.
    vote: int
    # Anything else to store. It replaces the previous `state`.
    state: str
    # If `reports` lacks `writes`: `state` as it is when only a part of this write is on disk. The
    # node restarts with it after a crash that comes while this is the oldest pending write.
    partialState: str
    # It leaves the log and the state machine in memory as they are.
    diskOnly: bool


MessageKind = Literal[
    "pre-vote-request",
    "pre-vote-response",
    "vote-request",
    "vote-response",
    "append-request",
    "append-response",
    "snapshot-request",
    "snapshot-response",
    "timeout-now",
    "read-request",
    "read-response",
    "other",
]


class Message(TypedDict):
    # A heartbeat is an append-request, and a message that Raft does not have is `other`.
    kind: MessageKind
    # The receiver.
    to: int
    # The term it carries.
    term: int
    # The message itself, such as JSON or base64. The receiver gets it unchanged.
    body: Any
    # vote-request: lastLogIndex. append-request: prevLogIndex. append-response: the last matching
    # index, or the rejected index. snapshot-request: lastIncludedIndex.
    index: NotRequired[int]
    # The term of the entry at `index`.
    logTerm: NotRequired[int]
    # append-request: the number of entries.
    entries: NotRequired[int]
    # append-request: leaderCommit.
    commit: NotRequired[int]
    # Whether a response is a rejection.
    refused: NotRequired[bool]
    # vote-request: whether a leadership transfer caused it.
    forced: NotRequired[bool]
    # append-response: `index` and `logTerm` only name the last entry, which is an acknowledgement
    # if the leader has that entry.
    logEnd: NotRequired[bool]
    # other: the library’s name for it.
    name: NotRequired[str]


class Read(TypedDict):
    # The `request` of the call.
    request: str
    # The read may be answered once this entry is applied. Ignored if `reports` lacks `writes`.
    index: int


class Failed(TypedDict):
    call: Literal["propose", "read", "change"]
    # The `data` of the call `propose`, or the `request` of the other two.
    request: str
    # The library’s reason.
    why: str


class Progress(TypedDict):
    # The peer.
    id: int
    # Its matchIndex.
    match: int
    # Its nextIndex.
    next: int


class Frame(TypedDict):
    # Its name, which must be the same in every run and build.
    function: str
    # The path of its source.
    file: str
    # From 1, or 0 if it is unknown.
    line: int


class Stack(TypedDict):
    at: Literal["send", "store", "apply", "panic"]
    # Innermost first, without those of the runtime, the kit and the adapter.
    frames: list[Frame]


class Paused(TypedDict):
    # As in `pause`.
    place: str
    # Its line and function, and their callers.
    where: str
    # False if it goes on.
    waits: bool


class Diagnosis(TypedDict):
    # Such as `deadlock`.
    kind: str
    # What is wrong, without the kind.
    message: str
    # Such as `raft.go:12`.
    place: NotRequired[str]


class MemoryChange(TypedDict, total=False):
    # They replace the log from their first index on.
    entries: list[Entry]
    # A snapshot, which replaces the start of the log.
    snapshot: Snapshot
    # The received `snapshot` does not replace the log.
    keepsLog: bool
    # Removes the entries from this index on.
    truncate: int
    # Removes the entries up to this index. A snapshot must cover them.
    compact: int


class StoredMembers(TypedDict):
    # The index of its entry.
    index: int
    # A configuration.
    members: Members


class ShutDown(TypedDict):
    # How many of the calls `propose`, `read` and `change` still wait for it.
    open: int


class Raised(TypedDict):
    access: Literal["write", "read", "save", "load"]


class OwnValue(TypedDict):
    # A letter, and then up to 39 letters, digits or underscores.
    name: str
    # Empty for none. Conditions compare a text such as `12` as a number.
    value: str


class Returned(TypedDict):
    # The `request` of the call `operate`.
    request: str
    # The library’s error, if the operation has failed.
    error: NotRequired[str]


class Violation(TypedDict):
    # Up to 60 small letters, digits and hyphens, such as `applies-in-order`.
    rule: str
    # What is wrong.
    message: str
    # Where it was noticed, innermost first, with the adapter’s frames.
    frames: NotRequired[list[Frame]]


class Output(TypedDict, total=False):
    # A node’s Raft state. Report it in the answer to `start`, and after each change. With
    # `reported-configuration`, `members` is the configuration that the node uses.
    status: Status
    # Replaces `status` if its commit index and `committed` hold only once all pending writes are
    # durable.
    statusAfterWrite: Status
    # A disk write, which Whitewater confirms with `written`. A new commit index needs no write: it
    # is stored with the next one.
    write: Write
    # Messages to send now.
    messages: list[Message]
    # Messages to send once all pending writes are durable, including any in this answer.
    messagesAfterWrite: list[Message]
    # Entries to apply now, in order, each once.
    committed: list[Entry]
    # If `reports` lacks `writes`: the commands that the library applies now, in order.
    applied: list[str]
    # If `reports` lacks `writes`: all commands in a snapshot that the library has loaded. `applied`
    # follows them.
    restored: list[str]
    # The `data` of each `propose` that the library now reports to its client as committed.
    confirmed: list[str]
    # Confirmed reads, each with its ReadIndex.
    reads: list[Read]
    # Earlier calls that the library now rejects, and that never take effect. Omit those whose
    # outcome is unknown.
    failed: list[Failed]
    # A leader’s matchIndex and nextIndex for each peer. Report all whenever one changes.
    progress: list[Progress]
    # The library asks for a snapshot. The call `snapshot` follows.
    wantsSnapshot: bool
    # The leader has aborted a transfer, and still leads.
    transferAborted: bool
    # Why the library shuts the node down: after an error from `failStorage`, or after its removal.
    stopped: str
    # Lines that the node has logged or printed. Whitewater reads them even if the answer has
    # `panic`.
    log: list[str]
    # The library’s own description of its state, if it has changed.
    view: str
    # Why the library rejected the call, without changing anything. If it rejects `start`, the test
    # is skipped, or fails if a member cannot restart.
    refused: str
    # The message of the library’s panic or exception. Whitewater stops the node.
    panic: str
    # The message, file and line of a failure in the adapter’s own code.
    adapterError: str
    # The library’s stack at a `panic`, and others if `start` had `stacks`.
    stacks: list[Stack]
    # Goroutines that begin to wait at a place, or go on.
    paused: list[Paused]
    # The parts of a `panic` that the adapter itself has detected.
    diagnosis: Diagnosis
    # Changes that leave the disk as it is, in order, and before `write`.
    memory: list[MemoryChange]
    # A committed configuration that the node uses before it applies its entry again.
    storedMembers: StoredMembers
    # The library’s shutdown has returned. Report it again whenever `open` changes.
    shutDown: ShutDown
    # The errors from `failStorage` that have reached the library. Whitewater reads them even if the
    # answer has `stopped`.
    raised: list[Raised]
    # Values that conditions read as `NODE.own.NAME`. Each holds until its name is reported again.
    own: list[OwnValue]
    # Operations that have ended. One that is `refused` has ended too.
    returned: list[Returned]
    # The adapter’s own rules that the node has broken. Reports put `adapter-` before each name.
    violations: list[Violation]


class NodeOutput(TypedDict):
    # Which node.
    node: int
    # A node’s Raft state. Report it in the answer to `start`, and after each change. With
    # `reported-configuration`, `members` is the configuration that the node uses.
    status: NotRequired[Status]
    # Replaces `status` if its commit index and `committed` hold only once all pending writes are
    # durable.
    statusAfterWrite: NotRequired[Status]
    # A disk write, which Whitewater confirms with `written`. A new commit index needs no write: it
    # is stored with the next one.
    write: NotRequired[Write]
    # Messages to send now.
    messages: NotRequired[list[Message]]
    # Messages to send once all pending writes are durable, including any in this answer.
    messagesAfterWrite: NotRequired[list[Message]]
    # Entries to apply now, in order, each once.
    committed: NotRequired[list[Entry]]
    # If `reports` lacks `writes`: the commands that the library applies now, in order.
    applied: NotRequired[list[str]]
    # If `reports` lacks `writes`: all commands in a snapshot that the library has loaded. `applied`
    # follows them.
    restored: NotRequired[list[str]]
    # The `data` of each `propose` that the library now reports to its client as committed.
    confirmed: NotRequired[list[str]]
    # Confirmed reads, each with its ReadIndex.
    reads: NotRequired[list[Read]]
    # Earlier calls that the library now rejects, and that never take effect. Omit those whose
    # outcome is unknown.
    failed: NotRequired[list[Failed]]
    # A leader’s matchIndex and nextIndex for each peer. Report all whenever one changes.
    progress: NotRequired[list[Progress]]
    # The library asks for a snapshot. The call `snapshot` follows.
    wantsSnapshot: NotRequired[bool]
    # The leader has aborted a transfer, and still leads.
    transferAborted: NotRequired[bool]
    # Why the library shuts the node down: after an error from `failStorage`, or after its removal.
    stopped: NotRequired[str]
    # Lines that the node has logged or printed. Whitewater reads them even if the answer has
    # `panic`.
    log: NotRequired[list[str]]
    # The library’s own description of its state, if it has changed.
    view: NotRequired[str]
    # Why the library rejected the call, without changing anything. If it rejects `start`, the test
    # is skipped, or fails if a member cannot restart.
    refused: NotRequired[str]
    # The message of the library’s panic or exception. Whitewater stops the node.
    panic: NotRequired[str]
    # The message, file and line of a failure in the adapter’s own code.
    adapterError: NotRequired[str]
    # The library’s stack at a `panic`, and others if `start` had `stacks`.
    stacks: NotRequired[list[Stack]]
    # Goroutines that begin to wait at a place, or go on.
    paused: NotRequired[list[Paused]]
    # The parts of a `panic` that the adapter itself has detected.
    diagnosis: NotRequired[Diagnosis]
    # Changes that leave the disk as it is, in order, and before `write`.
    memory: NotRequired[list[MemoryChange]]
    # A committed configuration that the node uses before it applies its entry again.
    storedMembers: NotRequired[StoredMembers]
    # The library’s shutdown has returned. Report it again whenever `open` changes.
    shutDown: NotRequired[ShutDown]
    # The errors from `failStorage` that have reached the library. Whitewater reads them even if the
    # answer has `stopped`.
    raised: NotRequired[list[Raised]]
    # Values that conditions read as `NODE.own.NAME`. Each holds until its name is reported again.
    own: NotRequired[list[OwnValue]]
    # Operations that have ended. One that is `refused` has ended too.
    returned: NotRequired[list[Returned]]
    # The adapter’s own rules that the node has broken. Reports put `adapter-` before each name.
    violations: NotRequired[list[Violation]]


class TickAnswer(TypedDict):
    # How many ticks passed.
    ticks: int
    # The output of each node that has any, after the last tick.
    outputs: NotRequired[list[NodeOutput]]
