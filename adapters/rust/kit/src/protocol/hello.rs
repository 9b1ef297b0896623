//! What an adapter says about its library. `whitewater check-adapter` tells you what to declare.

use serde::{Deserialize, Serialize};

use super::is_default;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Hello {
    pub protocol: u32,
    pub name: String,
    pub version: String,
    /// Tests that need anything else are skipped.
    pub can: Vec<Can>,
    /// The settings that it follows, besides the minimum election timeout and the heartbeat.
    pub options: Vec<Setting>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub fixed: Fixed,
    #[serde(default, skip_serializing_if = "is_default")]
    pub contract: Contract,
    /// The library's own settings, which random runs vary.
    #[serde(default, skip_serializing_if = "is_default")]
    pub settings: Vec<SettingRange>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub write_order: Option<WriteOrder>,
    /// An empty list is a black box, and `None` stands for all three.
    #[serde(default, skip_serializing_if = "is_default")]
    pub reports: Option<Vec<Report>>,
    /// The weakest evidence that fails a test. The default is [`Evidence::Act`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub fail_on: Option<Evidence>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub waivers: Vec<Waiver>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub model: Model,
    #[serde(default, skip_serializing_if = "is_default")]
    pub bounds: Vec<Bound>,
    /// It is meant for Go.
    #[serde(default, skip_serializing_if = "is_default")]
    pub places: Vec<Place>,
    /// Asks for [`super::Start::clock`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub wants_clock: bool,
    /// What makes syncs that the adapter cannot see, such as RocksDB.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unseen_syncs: Option<String>,
    /// Each arrives as [`super::Call::Operate`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub operations: Vec<Operation>,
    /// What random runs of earlier editions leave out.
    #[serde(default, skip_serializing_if = "is_default")]
    pub added: Vec<Addition>,
    /// All snapshots at one index must have the same data.
    #[serde(default, skip_serializing_if = "is_default")]
    pub identical_snapshots: bool,
    /// The starts of the paths of the adapter's own files, as `file!()` gives them. A panic in them
    /// is not blamed on the library. At first, this has the file that calls [`Hello::new`].
    #[serde(skip)]
    pub adapter_files: Vec<&'static str>,
}

impl Hello {
    /// A library that has only the required calls.
    #[track_caller]
    pub fn new(name: &str, version: &str) -> Self {
        Self {
            protocol: 5,
            name: name.into(),
            version: version.into(),
            can: vec![],
            options: vec![],
            fixed: Fixed::default(),
            contract: Contract::default(),
            settings: vec![],
            write_order: None,
            reports: None,
            fail_on: None,
            waivers: vec![],
            model: Model::default(),
            bounds: vec![],
            places: vec![],
            wants_clock: false,
            unseen_syncs: None,
            operations: vec![],
            added: vec![],
            identical_snapshots: false,
            adapter_files: vec![std::panic::Location::caller().file()],
        }
    }

    pub(crate) fn has(&self, report: Report) -> bool {
        self.reports.as_ref().is_none_or(|reports| reports.contains(&report))
    }
}

/// What an adapter reports beyond a black box. `Messages` and `Writes` each need `Status`.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Report {
    Status,
    Messages,
    Writes,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Evidence {
    Outcome,
    Act,
    Convention,
}

/// A rule that does not apply to the library, and why that is safe.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Waiver {
    pub rule: String,
    pub reason: String,
}

/// More time for a timing rule, in minimum election timeouts, and why that is safe.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Bound {
    pub rule: String,
    pub timeouts: u64,
    pub reason: String,
}

/// Where a test can pause goroutines.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Place {
    pub name: String,
    pub r#where: String,
}

/// The library's fault model. It limits the faults of random runs, and never the rules.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Model {
    #[serde(default, skip_serializing_if = "is_default")]
    pub excludes: Vec<Fault>,
    /// The numbers of voters with which a cluster may start. Empty: all.
    #[serde(default, skip_serializing_if = "is_default")]
    pub cluster_sizes: Vec<u64>,
    /// The shortest election timeout if a message takes one tick.
    #[serde(default, skip_serializing_if = "is_default")]
    pub election_timeout_ticks_min: Option<u64>,
}

/// A fault that a library's manual may rule out.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    Reordering,
    Duplication,
    MixedOptions,
    DiskFaults,
    TimingFaults,
    Crashes,
    Clients,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Can {
    Campaign,
    Timeouts,
    Changes,
    JointConsensus,
    Learners,
    Transfer,
    Reads,
    Snapshots,
    ConcurrentWrites,
    Progress,
    ForcedCampaigns,
    StepDown,
    ForgetLeader,
    LeaseReads,
    ChangingOptions,
    ExactLeader,
    ExactSnapshots,
    StalledDisks,
    LostMessages,
    ProbingHeartbeats,
    PromptAnswers,
    SteadyQuorumChecks,
    ExplicitJoint,
    SlowApply,
    DurableStateMachine,
    WriteErrors,
    ReadErrors,
    UnreachablePeers,
    AbortedTransfers,
    LateWriteErrors,
    SnapshotErrors,
    Shutdown,
    StartErrors,
    ReportedConfiguration,
}

/// A call of the library that tests make with `call NAME [N] on NODE`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Operation {
    pub name: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub min: u64,
    /// With 0, it takes no number.
    #[serde(default, skip_serializing_if = "is_default")]
    pub max: u64,
    /// Only scenarios call it, and random runs do not.
    #[serde(default, skip_serializing_if = "is_default")]
    pub scripted: bool,
}

/// A setting or a capability that random runs draw only from this edition on, such as `0.9`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Addition {
    pub name: String,
    pub edition: String,
}

/// The values of a setting that tests may choose. A switch goes from 0 to 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SettingRange {
    pub name: String,
    pub min: u64,
    pub max: u64,
    pub usual: u64,
    /// All nodes must have the same value, for the life of the cluster.
    #[serde(default, skip_serializing_if = "is_default")]
    pub shared: bool,
    /// Only scenarios choose it. Random runs keep the usual value.
    #[serde(default, skip_serializing_if = "is_default")]
    pub scripted: bool,
}

/// In which order a host may store the parts of one write.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum WriteOrder {
    Atomic,
    EntriesFirst,
    StateFirst,
    Any,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Setting {
    ElectionTimeoutTicksMax,
    PreVote,
    CheckQuorum,
    BatchSizeMax,
    InflightMax,
    NoOp,
    JointConsensus,
    BatchEntriesMax,
    SnapshotChunkSize,
    LeaseReads,
    LeaseDriftPercent,
}

/// Settings that are always like this. By default, only `no_op` is on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Fixed {
    #[serde(default, skip_serializing_if = "is_default")]
    pub pre_vote: Option<bool>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub check_quorum: Option<bool>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub no_op: Option<bool>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub joint_consensus: Option<bool>,
}

/// Choices that Raft leaves open. In each of their types, the first value is the default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Contract {
    #[serde(default, skip_serializing_if = "is_default")]
    pub configuration: Option<MembersCount>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub applies: Option<Applies>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub removed_leader: Option<RemovedLeader>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub removed_nodes: Option<RemovedNodes>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub ids: Option<Ids>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub demotions: Option<Demotions>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub commit_quorum: Option<CommitQuorum>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub joiners: Option<Joiners>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub first_entry: Option<FirstEntry>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub first_leader: Option<FirstLeader>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub snapshots: Option<Snapshots>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub terms: Option<Terms>,
    /// If a node waits for a response: the longest wait, in minimum election timeouts.
    #[serde(default, skip_serializing_if = "is_default")]
    pub rpc_timeout: Option<u32>,
    /// If it ignores `heartbeat_ticks`: the fewest heartbeats in a minimum election timeout.
    #[serde(default, skip_serializing_if = "is_default")]
    pub heartbeats_per_timeout: Option<u32>,
}

/// When a configuration takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MembersCount {
    Apply,
    Append,
}

/// When a node may hand out entries that it writes.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Applies {
    AfterWrite,
    DuringWrite,
}

/// What a leader does once its own removal is committed.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RemovedLeader {
    StepsDown,
    StepsDownLater,
    KeepsLeading,
}

/// Whether a leader replicates to a removed node until that knows of its removal.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RemovedNodes {
    NotTold,
    Told,
    StoppedByHost,
}

/// Whether a removed node can be added again.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ids {
    Reusable,
    NeverReused,
}

/// Whether a voter can become a learner.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Demotions {
    Possible,
    Impossible,
}

/// How many voters commit an entry.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CommitQuorum {
    Majority,
    Half,
}

/// The configuration that a joining node starts with.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Joiners {
    FirstMembers,
    Empty,
}

/// What the first nodes write as they start.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FirstEntry {
    None,
    Members,
}

/// Whether the first leader needs votes.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FirstLeader {
    Elected,
    Founder,
}

/// Who decides on snapshots and compaction.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Snapshots {
    Host,
    Library,
}

/// With `Mapped`, a term of the library can have several leaders.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Terms {
    Plain,
    Mapped,
}
