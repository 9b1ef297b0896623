//! What Whitewater asks. `node` names a running node, and is new for each start.

use serde::{Deserialize, Serialize};

use super::{Entry, Members, Snapshot, is_default};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "call", rename_all = "camelCase")]
pub enum Call {
    Hello {
        protocol: u32,
    },
    Start(Box<Start>),
    Stop {
        node: u64,
    },
    Tick {
        nodes: Vec<u64>,
        count: u64,
    },
    Step {
        node: u64,
        body: String,
    },
    Written {
        node: u64,
    },
    /// A client sends a command.
    Propose {
        node: u64,
        data: String,
    },
    /// Requests a ReadIndex. [`super::Read`] is the answer.
    Read {
        node: u64,
        request: String,
        /// A leader with a lease may confirm it at once.
        #[serde(default, skip_serializing_if = "is_default")]
        lease: bool,
    },
    /// Starts a membership change to this configuration.
    Change {
        node: u64,
        members: Members,
        /// Names the change in [`super::Failed`].
        #[serde(default, skip_serializing_if = "is_default")]
        request: String,
        #[serde(default, skip_serializing_if = "is_default")]
        joint: Option<Joint>,
    },
    /// Transfers leadership.
    Transfer {
        node: u64,
        to: u64,
    },
    /// Starts an election now.
    Campaign {
        node: u64,
        /// Without a pre-vote, and as after a transfer.
        #[serde(default, skip_serializing_if = "is_default")]
        force: bool,
    },
    /// Makes a leader step down, without changing its term.
    StepDown {
        node: u64,
    },
    /// Makes a follower forget its leader, so that it answers candidates at once.
    ForgetLeader {
        node: u64,
    },
    /// Changes the settings of a node while it runs.
    Configure {
        node: u64,
        options: Options,
    },
    /// Sets the current election timeout. 0: expired.
    Timeout {
        node: u64,
        ticks: u64,
    },
    /// A snapshot of what the node has applied, for followers that need it.
    Snapshot {
        node: u64,
        snapshot: Snapshot,
    },
    /// Compacts the log up to `index`. The snapshot covers it.
    Compact {
        node: u64,
        index: u64,
    },
    /// Whether a snapshot that this node sent has arrived.
    Delivered {
        node: u64,
        to: u64,
        arrived: bool,
    },
    /// The network lost a message that this node sent.
    Lost {
        node: u64,
        body: String,
    },
    /// The host could not reach a peer.
    Unreachable {
        node: u64,
        to: u64,
    },
    /// Entries after `limit` wait until another call raises it. -1: no limit.
    Apply {
        node: u64,
        limit: i64,
    },
    /// The next such access to the storage returns an error. Without `when`, it changes nothing.
    FailStorage {
        node: u64,
        access: Access,
        #[serde(default, skip_serializing_if = "is_default")]
        when: Option<When>,
    },
    /// Only an adapter with [`super::Hello::places`] gets it.
    Pause {
        node: u64,
        place: String,
        goroutines: Goroutines,
    },
    /// Begins the library's own shutdown. All other calls go on until [`Call::Stop`].
    Shutdown {
        node: u64,
    },
    /// One of [`super::Hello::operations`]. `value` is 0 if it takes no number.
    Operate {
        node: u64,
        name: String,
        value: u64,
        request: String,
    },
}

/// Which goroutines wait at a place.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Goroutines {
    Next,
    All,
    None,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Pause {
    pub place: String,
    pub goroutines: Goroutines,
}

/// Whether a change enters a joint configuration and stays in it, or ends one.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Joint {
    Stay,
    Leave,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Access {
    Write,
    Read,
    /// The state machine takes a snapshot.
    Save,
    /// The state machine loads a snapshot that it has received, or that it starts with.
    Load,
}

/// A kind of storage access that is to fail the next time that the library makes it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failing {
    pub access: Access,
    #[serde(default, skip_serializing_if = "is_default")]
    pub when: Option<When>,
}

/// How a write fails if its error comes only after the time that the disk takes.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum When {
    /// It changes nothing.
    Late,
    /// It is durable in spite of the error.
    Stored,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Start {
    pub node: u64,
    /// Its number in the cluster, by which members and messages name it. The first is 0.
    pub id: u64,
    /// All random choices of the node must follow from it.
    pub seed: u64,
    pub options: Options,
    /// The configuration of the snapshot or, without one, the initial configuration.
    pub members: Members,
    pub term: u64,
    /// -1 if it has not voted.
    pub vote: i64,
    pub commit: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    pub snapshot: Option<Snapshot>,
    pub entries: Vec<Entry>,
    /// The last [`super::Write::state`] that became durable.
    #[serde(default, skip_serializing_if = "is_default")]
    pub state: Option<String>,
    /// What its clock shows, in ticks. It needs [`super::Hello::wants_clock`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub clock: Option<u64>,
    /// It is not one of the nodes that the cluster began with, so it must not bootstrap.
    #[serde(default, skip_serializing_if = "is_default")]
    pub joins: bool,
    /// Whether [`super::Output::log`] will be shown. It must change nothing else.
    #[serde(default, skip_serializing_if = "is_default")]
    pub verbose: bool,
    /// Whether [`super::Output::stacks`] will be shown. This kit reports only that of a panic.
    #[serde(default, skip_serializing_if = "is_default")]
    pub stacks: bool,
    /// The state machine is durable and ahead of the snapshot.
    #[serde(default, skip_serializing_if = "is_default")]
    pub applied: Option<Applied>,
    /// A value for each of [`super::Hello::settings`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub settings: Vec<SettingValue>,
    /// Each [`Call::Pause`] that is in effect.
    #[serde(default, skip_serializing_if = "is_default")]
    pub pauses: Vec<Pause>,
    /// Each [`Call::FailStorage`] that is in effect. It needs [`super::Can::StartErrors`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub failing: Vec<Failing>,
}

impl Start {
    /// The value of one of [`super::Hello::settings`].
    pub fn setting(&self, name: &str) -> Option<u64> {
        self.settings.iter().find(|it| it.name == name).map(|it| it.value)
    }
}

/// The last entry that a state machine has applied, and the configuration at that index.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Applied {
    pub index: u64,
    pub members: Members,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SettingValue {
    pub name: String,
    pub value: u64,
}

/// The settings of a test. The optional ones come only if [`super::Hello::options`] lists them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Options {
    pub election_timeout_ticks_min: u64,
    pub election_timeout_ticks_max: u64,
    pub heartbeat_ticks: u64,
    pub pre_vote: bool,
    pub check_quorum: bool,
    pub batch_size_max: u64,
    pub inflight_max: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    pub no_op: Option<bool>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub joint_consensus: Option<bool>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub batch_entries_max: Option<u64>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub snapshot_chunk_size: Option<u64>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub lease_reads: Option<bool>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub lease_drift_percent: Option<u64>,
}
