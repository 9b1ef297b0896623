//! What an adapter answers.

use serde::{Deserialize, Serialize};

use super::{Access, Entry, Members, MemoryChange, StoredMembers, Write, is_default};

/// What a node stores, sends and applies after a call.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Output {
    #[serde(default, skip_serializing_if = "is_default")]
    pub write: Option<Write>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub messages: Vec<Message>,
    /// To send once this write, and all before it, are durable.
    #[serde(default, skip_serializing_if = "is_default")]
    pub messages_after_write: Vec<Message>,
    /// To apply now, in order. Each entry once.
    #[serde(default, skip_serializing_if = "is_default")]
    pub committed: Vec<Entry>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub reads: Vec<Read>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub failed: Vec<Failed>,
    /// Only if the library has gone on as if its writes were durable. This commit index and
    /// `committed` then count once they are.
    #[serde(skip)]
    pub status_after_write: Option<Status>,
    /// The library asks for the call [`super::Call::Snapshot`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub wants_snapshot: bool,
    /// The leader has aborted a leadership transfer, and keeps leading.
    #[serde(default, skip_serializing_if = "is_default")]
    pub transfer_aborted: bool,
    /// The library gives up because of the error that [`super::Call::FailStorage`] caused.
    #[serde(default, skip_serializing_if = "is_default")]
    pub stopped: Option<String>,
    /// Lines that the library logged.
    #[serde(default, skip_serializing_if = "is_default")]
    pub log: Vec<String>,
    /// Without [`super::Report::Writes`]: the library has loaded a snapshot of its own, which holds
    /// these commands.
    #[serde(default, skip_serializing_if = "is_default")]
    pub restored: Option<Vec<String>>,
    /// The commands that the library now reports to its clients as committed.
    #[serde(default, skip_serializing_if = "is_default")]
    pub confirmed: Vec<String>,
    /// The parts of a `panic` that the adapter itself has detected.
    #[serde(default, skip_serializing_if = "is_default")]
    pub diagnosis: Option<Diagnosis>,
    /// Only after [`super::Call::Pause`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub paused: Vec<Paused>,
    /// Changes that leave the disk as it is, in order, and before `write`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub memory: Vec<MemoryChange>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub stored_members: Option<StoredMembers>,
    /// After [`super::Call::Shutdown`], and again whenever it changes. `tasks` fills it in.
    #[serde(default, skip_serializing_if = "is_default")]
    pub shut_down: Option<ShutDown>,
    /// It is sent only with [`super::Can::StartErrors`]. `tasks` fills it in.
    #[serde(default, skip_serializing_if = "is_default")]
    pub raised: Vec<Raised>,
    /// See [`Output::end_operation`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub returned: Vec<Returned>,
    /// See [`Output::violate`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub violations: Vec<Violation>,
    // The kit fills in the rest.
    #[serde(skip)]
    pub status: Option<Status>,
    #[serde(skip)]
    pub members: Option<Members>,
    #[serde(rename = "status", default, skip_serializing_if = "is_default")]
    pub sent_status: Option<SentStatus>,
    #[serde(rename = "statusAfterWrite", default, skip_serializing_if = "is_default")]
    pub sent_status_after_write: Option<SentStatus>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub progress: Vec<Progress>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub view: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub own: Vec<OwnValue>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub node: Option<u64>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub refused: Option<String>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub panic: Option<String>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub adapter_error: Option<String>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub stacks: Vec<Stack>,
    /// Without [`super::Report::Writes`]: the commands in `committed`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub applied: Vec<String>,
    /// What came before each [`Output::store_sync`], with its write.
    #[doc(hidden)]
    #[serde(skip)]
    pub earlier: Vec<Output>,
}

/// A value of [`crate::Node::own`] that has changed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OwnValue {
    pub name: String,
    pub value: String,
}

/// An operation that has ended.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Returned {
    pub request: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub error: Option<String>,
}

/// A node has broken a rule of its adapter.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Violation {
    pub rule: String,
    pub message: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub frames: Vec<Frame>,
}

/// The library's shutdown has returned.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct ShutDown {
    /// How many proposals, reads and membership changes still wait for the library.
    pub open: u64,
}

/// Where the library was in its own code.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Stack {
    pub at: Occasion,
    /// Innermost first.
    pub frames: Vec<Frame>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Occasion {
    Send,
    Store,
    Apply,
    Panic,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Frame {
    pub function: String,
    pub file: String,
    pub line: u32,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Diagnosis {
    pub kind: String,
    pub message: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub place: Option<String>,
}

/// A goroutine that begins to wait at a place, or goes on.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Paused {
    pub place: String,
    pub r#where: String,
    pub waits: bool,
}

/// The answer to [`super::Call::Tick`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Ticked {
    pub ticks: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    pub outputs: Vec<Output>,
}

/// A message to another node. Everything but `to` and `body` is for checks and diagrams.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Message {
    pub kind: MessageKind,
    pub to: u64,
    pub term: u64,
    /// The end of a candidate's log or of a snapshot, the index before the entries of a request, or
    /// the index that a response accepts or rejects.
    #[serde(default, skip_serializing_if = "is_default")]
    pub index: u64,
    /// The term of the entry at `index`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub log_term: u64,
    /// How many it carries.
    #[serde(default, skip_serializing_if = "is_default")]
    pub entries: usize,
    #[serde(default, skip_serializing_if = "is_default")]
    pub commit: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    pub refused: bool,
    /// Whether a leadership transfer caused this RequestVote.
    #[serde(default, skip_serializing_if = "is_default")]
    pub forced: bool,
    /// Whether this response only says where the log ends.
    #[serde(default, skip_serializing_if = "is_default")]
    pub log_end: bool,
    /// What the library calls a message of the kind `Other`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub name: String,
    /// The message itself, for instance as JSON or base64.
    pub body: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MessageKind {
    PreVoteRequest,
    PreVoteResponse,
    VoteRequest,
    VoteResponse,
    AppendRequest,
    AppendResponse,
    SnapshotRequest,
    SnapshotResponse,
    TimeoutNow,
    ReadRequest,
    ReadResponse,
    #[default]
    Other,
}

/// A confirmed ReadIndex: the read may be served once the entry at `index` is applied.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Read {
    pub request: String,
    pub index: u64,
}

/// An earlier call that the library rejects only now. It never takes effect.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failed {
    pub call: FailedCall,
    /// The data of a proposal, or the request of the other two.
    pub request: String,
    pub why: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FailedCall {
    Propose,
    Read,
    Change,
}

/// How far a leader has replicated to one peer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Progress {
    pub id: u64,
    #[serde(rename = "match")]
    pub matched: u64,
    pub next: u64,
}

/// A node's Raft state. `vote` and `leader` are -1 if there is none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Status {
    pub role: Role,
    pub term: u64,
    pub vote: i64,
    pub leader: i64,
    pub commit: u64,
}

/// A status as the protocol has it. An adapter gives the two parts separately, so that a [`Status`]
/// is cheap to copy.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SentStatus {
    #[serde(flatten)]
    pub status: Status,
    #[serde(default, skip_serializing_if = "is_default")]
    pub members: Option<Members>,
}

impl Status {
    /// That of an adapter without a method `status`. It is never sent.
    pub(crate) const UNKNOWN: Self =
        Self { role: Role::Follower, term: u64::MAX, vote: -1, leader: -1, commit: 0 };
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    #[default]
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// An injected storage error that the library has got.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Raised {
    pub access: Access,
}
