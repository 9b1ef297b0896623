//! What a node stores.

use serde::{Deserialize, Serialize};

use super::is_default;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Members {
    pub voters: Vec<u64>,
    /// During a joint change, the voters of the old configuration.
    #[serde(default, skip_serializing_if = "is_default")]
    pub outgoing: Vec<u64>,
    /// Includes voters that are becoming learners, which are also in `outgoing`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub learners: Vec<u64>,
    /// This joint configuration stays until a change has [`super::Joint::Leave`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub stays_joint: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Entry {
    pub index: u64,
    pub term: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    pub kind: EntryKind,
    /// Of a command, exactly the text that was proposed.
    #[serde(default, skip_serializing_if = "is_default")]
    pub data: String,
    /// In a configuration entry, the resulting configuration.
    #[serde(default, skip_serializing_if = "is_default")]
    pub members: Option<Members>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EntryKind {
    #[default]
    Command,
    NoOp,
    Configuration,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Snapshot {
    pub index: u64,
    pub term: u64,
    pub members: Members,
    pub data: String,
    /// Anything else that the library stores with it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub extra: String,
}

/// What to store, together with the term and the vote. The parts take effect in this order.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Write {
    /// One that was received. It replaces the whole log, unless `keeps_log` is set.
    #[serde(default, skip_serializing_if = "is_default")]
    pub snapshot: Option<Snapshot>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub keeps_log: bool,
    /// A snapshot that the library was offered.
    #[serde(default, skip_serializing_if = "is_default")]
    pub taken: Option<Snapshot>,
    /// Removes the entries from this index on.
    #[serde(default, skip_serializing_if = "is_default")]
    pub truncate: Option<u64>,
    /// They overwrite the log, starting at their first index.
    #[serde(default, skip_serializing_if = "is_default")]
    pub entries: Vec<Entry>,
    /// Removes the entries up to this index.
    #[serde(default, skip_serializing_if = "is_default")]
    pub compact: Option<u64>,
    /// The term on the disk, if it differs from that of the status.
    #[serde(default, skip_serializing_if = "is_default")]
    pub term: Option<u64>,
    /// The vote on the disk, if it differs from that of the status.
    #[serde(default, skip_serializing_if = "is_default")]
    pub vote: Option<i64>,
    /// Anything else. It replaces the last one, and comes back in [`super::Start`].
    #[serde(default, skip_serializing_if = "is_default")]
    pub state: Option<String>,
    /// The `state` that a crash during this write leaves on the disk. It is only for an adapter
    /// without `writes` in `reports`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub partial_state: Option<String>,
    /// It leaves the log and the state machine in memory as they are.
    #[serde(default, skip_serializing_if = "is_default")]
    pub disk_only: bool,
}

/// Like a [`Write`], but it leaves the disk as it is.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MemoryChange {
    #[serde(default, skip_serializing_if = "is_default")]
    pub snapshot: Option<Snapshot>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub keeps_log: bool,
    #[serde(default, skip_serializing_if = "is_default")]
    pub truncate: Option<u64>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub entries: Vec<Entry>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub compact: Option<u64>,
}

/// A committed configuration that a node uses before it applies its entry again.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StoredMembers {
    pub index: u64,
    pub members: Members,
}
