"""The protocol's calls and answers. Generated from its schema: do not edit."""

from typing import Any, Literal, TypedDict


class HelloCall(TypedDict):
    call: Literal["hello"]
    # The newest version of the protocol that Whitewater speaks.
    protocol: int


class _Options(TypedDict):
    # The shortest time without a leader before an election.
    electionTimeoutTicksMin: int
    # The longest.
    electionTimeoutTicksMax: int
    # The longest silence of a leader.
    heartbeatTicks: int
    # Ask whether it could win before raising the term.
    preVote: bool
    # A leader without a quorum steps down, and its followers ignore candidates.
    checkQuorum: bool
    # The most bytes of entries in one message.
    batchSizeMax: int
    # The most unanswered messages with entries per peer.
    inflightMax: int


class Options(_Options, total=False):
    # A new leader appends an empty entry.
    noOp: bool
    # Voters change by joint consensus. If off, one at a time.
    jointConsensus: bool
    # The most entries in one message.
    batchEntriesMax: int
    # The most bytes of a snapshot in one message.
    snapshotChunkSize: int
    # A leader keeps a lease for reads.
    leaseReads: bool
    # How much slower its clock may run than a follower’s.
    leaseDriftPercent: int


class _Members(TypedDict):
    # The voters. During a joint change, those of the new configuration.
    voters: list[int]


class Members(_Members, total=False):
    # During a joint change, the voters of the old configuration.
    outgoing: list[int]
    # Members that receive the log but do not vote. During a joint change, also voters that are
    # becoming learners.
    learners: list[int]
    # These joint members stay until a `change` has `joint: "leave"`.
    staysJoint: bool


class _Snapshot(TypedDict):
    # The last entry that it covers.
    index: int
    # The term of that entry.
    term: int
    # The members of the cluster, by their numbers.
    members: Members
    # The state of the state machine, exactly as Whitewater gave it.
    data: str


class Snapshot(_Snapshot, total=False):
    # Anything else that the library stores with it. It comes back in `start`.
    extra: str


class _Entry(TypedDict):
    # Its position in the log, from 1.
    index: int
    # The term of the leader that made it.
    term: int


class Entry(_Entry, total=False):
    # Left out if it holds a command.
    kind: Literal["no-op", "configuration"]
    # For a command, exactly the text that was proposed. Otherwise anything the implementation needs
    # to get back, such as base64.
    data: str
    # The members of the cluster, by their numbers.
    members: Members


class Applied(TypedDict):
    # The last entry that it has applied. It is in `entries`.
    index: int
    # The members of the cluster, by their numbers.
    members: Members


class SettingValue(TypedDict):
    # As in `hello`.
    name: str
    # Within its range.
    value: int


class _StartCall(TypedDict):
    call: Literal["start"]
    # The number by which later calls name this node. Always a new one.
    node: int
    # Its number in the cluster, by which members and messages name it.
    id: int
    # All random choices of this node must follow from it. Below 2^31.
    seed: int
    # The settings of the test. Times are in ticks. Ignore those that `hello` did not list.
    options: Options
    # The members of the cluster, by their numbers.
    members: Members
    # The term on its disk; 0 at first.
    term: int
    # The vote on its disk, or -1.
    vote: int
    # The commit index that was stored with the last write.
    commit: int
    entries: list[Entry]


class StartCall(_StartCall, total=False):
    # A snapshot, which replaces the start of the log.
    snapshot: Snapshot
    # The last `write.state` that became durable.
    state: str
    # The state machine is durable and ahead of the snapshot. Hand out only later entries.
    applied: Applied
    # A value for each of the `settings` in `hello`.
    settings: list[SettingValue]
    # It is not one of the nodes that the cluster began with, so it must not bootstrap.
    joins: bool
    # The run is traced, so `log` and `view` will be shown. It must change nothing else.
    verbose: bool


class StopCall(TypedDict):
    call: Literal["stop"]
    # The node, by the number that `start` gave it.
    node: int


class TickCall(TypedDict):
    call: Literal["tick"]
    nodes: list[int]
    # How many ticks, at least 1.
    count: int


class StepCall(TypedDict):
    call: Literal["step"]
    # The node, by the number that `start` gave it.
    node: int
    # The `body` of a message to this node.
    body: Any


class WrittenCall(TypedDict):
    call: Literal["written"]
    # The node, by the number that `start` gave it.
    node: int


class ProposeCall(TypedDict):
    call: Literal["propose"]
    # The node, by the number that `start` gave it.
    node: int
    # A command.
    data: str


class _ReadCall(TypedDict):
    call: Literal["read"]
    # The node, by the number that `start` gave it.
    node: int
    # Names the read, and comes back in `reads`. The call may be repeated until the read is
    # confirmed.
    request: str


class ReadCall(_ReadCall, total=False):
    # A leader with a lease may confirm it at once.
    lease: bool


class _ChangeCall(TypedDict):
    call: Literal["change"]
    # The node, by the number that `start` gave it.
    node: int
    # The members of the cluster, by their numbers.
    members: Members


class ChangeCall(_ChangeCall, total=False):
    # Names the change, for `failed`.
    request: str
    # `stay`: enter a joint configuration, even for one member, and stay in it. `leave`: end it, and
    # ignore `members`.
    joint: Literal["stay", "leave"]


class TransferCall(TypedDict):
    call: Literal["transfer"]
    # The node, by the number that `start` gave it.
    node: int
    # The next leader.
    to: int


class _CampaignCall(TypedDict):
    call: Literal["campaign"]
    # The node, by the number that `start` gave it.
    node: int


class CampaignCall(_CampaignCall, total=False):
    # Without a pre-vote, and as after a transfer: voters that follow a leader answer, too.
    force: bool


class StepDownCall(TypedDict):
    call: Literal["stepDown"]
    # The node, by the number that `start` gave it.
    node: int


class ForgetLeaderCall(TypedDict):
    call: Literal["forgetLeader"]
    # The node, by the number that `start` gave it.
    node: int


class ConfigureCall(TypedDict):
    call: Literal["configure"]
    # The node, by the number that `start` gave it.
    node: int
    # The settings of the test. Times are in ticks. Ignore those that `hello` did not list.
    options: Options


class TimeoutCall(TypedDict):
    call: Literal["timeout"]
    # The node, by the number that `start` gave it.
    node: int
    # The length of the present election timeout. 0: expired.
    ticks: int


class SnapshotCall(TypedDict):
    call: Literal["snapshot"]
    # The node, by the number that `start` gave it.
    node: int
    # A snapshot, which replaces the start of the log.
    snapshot: Snapshot


class CompactCall(TypedDict):
    call: Literal["compact"]
    # The node, by the number that `start` gave it.
    node: int
    # The last entry to remove. The snapshot covers it.
    index: int


class DeliveredCall(TypedDict):
    call: Literal["delivered"]
    # The node, by the number that `start` gave it.
    node: int
    # The receiver of the snapshot.
    to: int
    # Whether the snapshot-request reached it.
    arrived: bool


class LostCall(TypedDict):
    call: Literal["lost"]
    # The node, by the number that `start` gave it.
    node: int
    # The `body` of a message from this node.
    body: Any


class UnreachableCall(TypedDict):
    call: Literal["unreachable"]
    # The node, by the number that `start` gave it.
    node: int
    # The peer.
    to: int


class ApplyCall(TypedDict):
    call: Literal["apply"]
    # The node, by the number that `start` gave it.
    node: int
    # The last index that may be applied, or -1 for no limit.
    limit: int


class FailStorageCall(TypedDict):
    call: Literal["failStorage"]
    # The node, by the number that `start` gave it.
    node: int
    access: Literal["write", "read"]


Report = Literal[
    "status",
    "messages",
    "writes",
]


class Waiver(TypedDict):
    # The code of a rule that is no outcome.
    rule: str
    # Why the library is safe although it breaks the rule.
    reason: str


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
    # The numbers of voters with which a cluster may start. Default: all.
    clusterSizes: list[int]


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


class _SettingRange(TypedDict):
    # Letters and digits, such as `asyncWrites`.
    name: str
    # The lowest value. A switch goes from 0 to 1.
    min: int
    # The highest value.
    max: int
    # The value unless a test chooses one.
    usual: int


class SettingRange(_SettingRange, total=False):
    # All nodes must have the same value, for the life of the cluster.
    shared: bool
    # Only scenarios choose it. Random runs keep the usual value.
    scripted: bool


class Fixed(TypedDict, total=False):
    # Default: off.
    preVote: bool
    # Default: off.
    checkQuorum: bool
    # Whether a new leader appends an empty entry. Default: on. If you declare `true`, the terms of
    # made-up logs begin with one too.
    noOp: bool
    # Whether even a change of one voter is joint. Default: off.
    jointConsensus: bool


class Contract(TypedDict, total=False):
    # When new members count: as soon as their entry is in the log, or once it is applied. Default
    # `apply`.
    configuration: Literal["append", "apply"]
    # Whether entries may be handed out in `committed` while this node is still writing them.
    # Default `after-write`.
    applies: Literal["after-write", "during-write"]
    # What a leader does once its own removal is committed. If it keeps leading, Whitewater stops
    # it, as its host would. Default `steps-down`.
    removedLeader: Literal["steps-down", "steps-down-later", "keeps-leading"]
    # Whether a leader goes on replicating to a removed node until that knows of its removal.
    # Default `not-told`.
    removedNodes: Literal["not-told", "told"]
    # Whether a removed node can be added again. Default `reusable`.
    ids: Literal["reusable", "never-reused"]
    # Whether a voter can become a learner. Default `possible`.
    demotions: Literal["possible", "impossible"]
    # With `half`, 2 of 4 voters commit, while an election needs 3. Default `majority`.
    commitQuorum: Literal["majority", "half"]
    # Whether a node that joins starts with the first members, or with none. Default
    # `first-members`, or `empty` with a `firstEntry`.
    joiners: Literal["first-members", "empty"]
    # With `members`, each of the first nodes writes a `configuration` entry with index 1 in its
    # first answer to `start`. Default `none`.
    firstEntry: Literal["none", "members"]
    # With `library`, the calls `snapshot` and `compact` are offers, and only `write.taken` and
    # `write.compact` change the disk. Default `host`.
    snapshots: Literal["host", "library"]
    # With `mapped`, a term of the library can have several leaders, and each gets a term of its own
    # here. Default `plain`.
    terms: Literal["plain", "mapped"]
    # Only if a node waits for a response before it sends that peer the next request: the longest
    # wait, including any back-off, in shortest election timeouts, rounded up.
    rpcTimeout: int
    # Only if the library ignores `heartbeatTicks`: the fewest heartbeats in a shortest election
    # timeout.
    heartbeatsPerTimeout: int


class _About(TypedDict):
    # The version that the adapter was written for.
    protocol: Literal[1, 2, 3]
    # The name of the implementation, such as `etcd raft`.
    name: str
    # Its exact version.
    version: str
    # What it can do. Tests that need something else are skipped.
    can: list[Capability]
    # The settings in `options` that it follows, besides the two that all follow.
    options: list[Setting]


class About(_About, total=False):
    # What it reports beyond a black box. `messages` and `writes` each need `status`. Default: all
    # three.
    reports: list[Report]
    # The weakest evidence that fails a test, unless `--fail-on` says otherwise. Default `act`.
    failOn: Literal["outcome", "act", "convention"]
    # Rules that do not apply to the library. Reports count their uses.
    waivers: list[Waiver]
    # What the library is made to bear. It limits the faults of random runs, and never the rules.
    model: Model
    # The library’s own settings. Tests choose them, and random runs vary them.
    settings: list[SettingRange]
    # In which order the library’s manual lets a host store the parts of one write. Default
    # `atomic`.
    writeOrder: Literal["atomic", "entries-first", "state-first", "any"]
    # Settings that are not in `options`, because they are always like this.
    fixed: Fixed
    # Choices that Raft leaves open. They decide what the checks may expect.
    contract: Contract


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
    # The node it voted for in this term, or -1.
    vote: int
    # The leader that it names, or -1. It may be that of an earlier term.
    leader: int
    # The highest index that it knows to be committed.
    commit: int


class Write(TypedDict, total=False):
    # They replace everything in the log from the first one’s index on.
    entries: list[Entry]
    # A snapshot, which replaces the start of the log.
    snapshot: Snapshot
    # The log stays as it is, although a `snapshot` was received.
    keepsLog: bool
    # A snapshot that the library was offered and now stores.
    taken: Snapshot
    # Removes the entries from this index on.
    truncate: int
    # Removes the entries up to this index. A snapshot must cover them.
    compact: int
    # The term on the disk after this write. Default: that of the latest status.
    term: int
    # The vote in that term on the disk after this write, or -1. Default: that of the latest status.
    vote: int
    # Anything else to store. It replaces the last one, and comes back in `start`.
    state: str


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


class _Message(TypedDict):
    # What it is in the words of the Raft paper. A heartbeat is an append-request.
    kind: MessageKind
    # The receiver.
    to: int
    # The term it carries.
    term: int
    # The message itself, in any form. Whitewater gives it to the receiver unchanged.
    body: Any


class Message(_Message, total=False):
    # vote-request: the last index of the log. append-request: the index before the entries.
    # append-response: up to where the log equals the leader’s, or the refused index.
    # snapshot-request: the last index it covers.
    index: int
    # The term of the entry at `index`.
    logTerm: int
    # append-request: how many entries it carries.
    entries: int
    # append-request: the leader’s commit index.
    commit: int
    # Whether a response says no.
    refused: bool
    # vote-request: whether a leadership transfer caused it.
    forced: bool
    # append-response: `index` and `logTerm` only say where the log ends. That acknowledges entries
    # if the leader’s log has this one.
    logEnd: bool
    # other: what the library calls it.
    name: str


class Read(TypedDict):
    # The one of the call.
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


class Output(TypedDict, total=False):
    # What a node is and knows. Report it in the answer to `start`, and whenever it has changed.
    status: Status
    # Instead of `status`, if its commit index and `committed` count only once all writes so far are
    # durable.
    statusAfterWrite: Status
    # Store the term, the vote, and this. Whitewater answers `written` when it is durable. Writes
    # become durable in order. A new commit index alone needs no write: it is stored with the next
    # one.
    write: Write
    # To send now.
    messages: list[Message]
    # To send once this write and all earlier ones are durable, also if there is none in this
    # answer.
    messagesAfterWrite: list[Message]
    # To apply now, in order. Each entry once.
    committed: list[Entry]
    # Instead of `committed`, if `reports` lacks `writes`: the commands that the library applies
    # now, in order.
    applied: list[str]
    # If `reports` lacks `writes`: the library has loaded a snapshot of its own, which holds these
    # commands, from the first ever applied. `applied` follows them.
    restored: list[str]
    # Reads that are confirmed.
    reads: list[Read]
    # Earlier calls that the library refuses only now. They never take effect. Leave out those whose
    # outcome is unknown.
    failed: list[Failed]
    # How far a leader has replicated to each of its peers. Report all whenever one changes.
    progress: list[Progress]
    # The library asks for the state of the state machine. The call `snapshot` follows.
    wantsSnapshot: bool
    # The leader has given up a transfer, and goes on leading.
    transferAborted: bool
    # The library ends the node, in these words: because of the error that `failStorage` caused, or
    # from version 3 on because the node was removed.
    stopped: str
    # Lines that the library logged. They appear beside the events.
    log: list[str]
    # The node’s state in the library’s own words, if it has changed. No check reads it.
    view: str
    # Why the implementation refused the call. It changed nothing then. If it refuses `start`, for
    # instance because of the options, the test is skipped.
    refused: str
    # The implementation panicked, with this message. Whitewater stops the node.
    panic: str
    # The adapter’s own code failed, with this message and place. The library is not blamed.
    adapterError: str


class _NodeOutput(TypedDict):
    # Which node.
    node: int


class NodeOutput(_NodeOutput, total=False):
    # What a node is and knows. Report it in the answer to `start`, and whenever it has changed.
    status: Status
    # Instead of `status`, if its commit index and `committed` count only once all writes so far are
    # durable.
    statusAfterWrite: Status
    # Store the term, the vote, and this. Whitewater answers `written` when it is durable. Writes
    # become durable in order. A new commit index alone needs no write: it is stored with the next
    # one.
    write: Write
    # To send now.
    messages: list[Message]
    # To send once this write and all earlier ones are durable, also if there is none in this
    # answer.
    messagesAfterWrite: list[Message]
    # To apply now, in order. Each entry once.
    committed: list[Entry]
    # Instead of `committed`, if `reports` lacks `writes`: the commands that the library applies
    # now, in order.
    applied: list[str]
    # If `reports` lacks `writes`: the library has loaded a snapshot of its own, which holds these
    # commands, from the first ever applied. `applied` follows them.
    restored: list[str]
    # Reads that are confirmed.
    reads: list[Read]
    # Earlier calls that the library refuses only now. They never take effect. Leave out those whose
    # outcome is unknown.
    failed: list[Failed]
    # How far a leader has replicated to each of its peers. Report all whenever one changes.
    progress: list[Progress]
    # The library asks for the state of the state machine. The call `snapshot` follows.
    wantsSnapshot: bool
    # The leader has given up a transfer, and goes on leading.
    transferAborted: bool
    # The library ends the node, in these words: because of the error that `failStorage` caused, or
    # from version 3 on because the node was removed.
    stopped: str
    # Lines that the library logged. They appear beside the events.
    log: list[str]
    # The node’s state in the library’s own words, if it has changed. No check reads it.
    view: str
    # Why the implementation refused the call. It changed nothing then. If it refuses `start`, for
    # instance because of the options, the test is skipped.
    refused: str
    # The implementation panicked, with this message. Whitewater stops the node.
    panic: str
    # The adapter’s own code failed, with this message and place. The library is not blamed.
    adapterError: str


class _TickAnswer(TypedDict):
    # How many ticks passed.
    ticks: int


class TickAnswer(_TickAnswer, total=False):
    # What nodes want done after the last tick. Only nodes that want something.
    outputs: list[NodeOutput]
