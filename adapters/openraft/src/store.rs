//! The log and the state machine. Each call of openraft that changes the disk is a write of its
//! own. Readers see it at once, and the caller waits until it is durable.

#![allow(clippy::result_large_err, reason = "the traits of 0.9 prescribe that error")]

use std::collections::BTreeMap;
use std::io;
use std::ops::RangeBounds;
use std::sync::{Arc, Mutex, MutexGuard};

use openraft::{EntryPayload, LogState};
use serde::{Deserialize, Serialize};
use whitewater::tasks::{Host, lock};
use whitewater::{Access, Members, Role, Start, Status, Write};

use super::translate::*;
use crate::storage::{Io, error_of};
use crate::version::{Entry, LogId, Meta, Stored, Types, Vote};

/// Clones are the same store.
#[derive(Clone)]
pub struct Store {
    pub id: u64,
    pub host: Host,
    contents: Arc<Mutex<Contents>>,
}

#[derive(Default)]
pub struct Contents {
    pub state: State,
    log: BTreeMap<u64, Entry>,
    pub committed: Option<LogId>,
    snapshot: Option<(Meta, String)>,
    applied: Option<LogId>,
    /// Those that were applied, in order.
    memberships: Vec<Stored>,
    /// Whitewater's state machine, until openraft asks for a snapshot of it.
    pub offered: Option<(Meta, String)>,
    /// How often each command was appended. `None` stands for any change of members.
    appended: BTreeMap<Option<String>, u32>,
    /// A vote with which the node neither leads nor campaigns, even if it is for itself.
    pub given_up: Option<Vote>,
    /// It has asked for pre-votes, and since then has neither voted nor heard from a leader.
    pub is_pre_candidate: bool,
}

/// What Whitewater's disk has no other place for.
#[derive(Default, Serialize, Deserialize)]
pub struct State {
    pub vote: Option<Vote>,
    purged: Option<LogId>,
    /// openraft's log begins with entry 0, which has the first members.
    first: Option<Entry>,
}

impl Store {
    pub fn open(host: Host, start: Start) -> Self {
        let mut it = Contents::default();
        if let Some(state) = &start.state {
            it.state = decode(state);
        } else {
            it.state.vote = (start.term > 0).then(|| vote_from(start.term));
            // What `Raft::initialize` stores before it starts an election.
            let payload = EntryPayload::Membership(membership_from(&start.members));
            it.state.first = (!start.joins).then(|| Entry { log_id: log_id(0, 0), payload });
        }
        let entries =
            it.state.first.clone().into_iter().chain(start.entries.into_iter().map(entry_from));
        it.log = entries.map(|entry| (entry.log_id.index, entry)).collect();
        if let Some((meta, data)) = start.snapshot.map(snapshot_from) {
            // The application loads this snapshot, before openraft runs.
            host.access(Access::Load).unwrap_or_else(|why| panic!("cannot start: {why}"));
            // Whitewater drops a log that does not reach the snapshot. openraft would purge it now.
            let begin = it.state.purged.map_or(0, |id| id.index) + 1;
            if !it.log.contains_key(&begin) {
                it.state.purged = it.state.purged.max(meta.last_log_id);
            }
            it.restore(meta, data);
        }
        if let Some(applied) = start.applied {
            let first = it.applied.map_or(0, |id| id.index + 1);
            for (_, entry) in it.log.clone().range(first..=applied.index) {
                it.apply(entry.clone());
            }
        }
        let committed = it.log.get(&start.commit).filter(|_| start.commit > 0);
        it.committed = it.committed.max(committed.map(|entry| entry.log_id));
        // Whitewater keeps entries that were purged before a snapshot covered them.
        if let Some(purged) = it.state.purged {
            (it.log, it.state.first) = (it.log.split_off(&(purged.index + 1)), None);
        }
        Self { id: start.id, host, contents: Arc::new(Mutex::new(it)) }
    }

    pub fn contents(&self) -> MutexGuard<'_, Contents> {
        lock(&self.contents)
    }

    /// It follows from what openraft stores, because the metrics stand still during a write.
    pub fn status(&self) -> Status {
        let it = self.contents();
        let vote = it.state.vote.unwrap_or(vote_from(0));
        let term = term_of(&vote.leader_id);
        let named = if vote.leader_id.term == 0 { -1 } else { vote.leader_id.node_id as i64 };
        let is_own = named == self.id as i64;
        let role = match is_own && it.given_up != Some(vote) {
            true if vote.committed => Role::Leader,
            _ if it.is_pre_candidate => Role::PreCandidate,
            true => Role::Candidate,
            false => Role::Follower,
        };
        let follows = role == Role::Follower && vote.committed && !is_own;
        let leader = if role == Role::Leader || follows { named } else { -1 };
        Status { role, term, vote: named, leader, commit: position(it.committed.max(it.applied)).0 }
    }

    /// Makes a change at once. The result is ready when that is durable.
    async fn begin_write<F: FnOnce(&mut Contents) -> Write>(
        &self,
        change: F,
    ) -> Io<impl Future<Output = io::Result<()>> + use<F>> {
        let allowed = self.host.may_write(self.status()).await;
        allowed.map_err(|error| error_of(Access::Write, error))?;
        let write = change(&mut self.contents());
        Ok(self.host.try_write(write, self.status()))
    }

    async fn write(&self, change: impl FnOnce(&mut Contents) -> Write) -> Io {
        let durable = self.begin_write(change).await?;
        durable.await.map_err(|error| error_of(Access::Write, error))
    }

    fn access(&self, access: Access) -> Io {
        self.host.access(access).map_err(|error| error_of(access, error))
    }

    pub fn entries(&self, range: impl RangeBounds<u64>) -> Io<Vec<Entry>> {
        self.access(Access::Read)?;
        Ok(self.contents().log.range(range).map(|(_, entry)| entry.clone()).collect())
    }

    pub fn snapshot(&self) -> Io<Option<(Meta, String)>> {
        self.access(Access::Read)?;
        Ok(self.contents().snapshot.clone())
    }

    pub fn newest_members(&self) -> Members {
        let it = self.contents();
        let in_log = it.log.values().rev().find_map(|entry| match &entry.payload {
            EntryPayload::Membership(membership) => Some(membership),
            _ => None,
        });
        in_log.or(it.memberships.last().map(Stored::membership)).map(members_of).unwrap_or_default()
    }

    pub fn log_state(&self) -> LogState<Types> {
        let it = self.contents();
        let last = it.log.values().next_back().map(|entry| entry.log_id);
        LogState { last_purged_log_id: it.state.purged, last_log_id: last.or(it.state.purged) }
    }

    pub async fn write_vote(&self, vote: Vote) -> Io {
        self.write(|it| {
            (it.state.vote, it.is_pre_candidate) = (Some(vote), false);
            it.with_state(Write::default())
        })
        .await
    }

    pub async fn write_committed(&self, committed: Option<LogId>) -> Io {
        self.write(|it| {
            it.committed = it.committed.max(committed);
            Write::default()
        })
        .await
    }

    /// Does not wait, but calls `flushed` when the entries are durable. Only an error that stores
    /// nothing is awaited here, because the entries must be readable once this has succeeded.
    pub async fn write_entries(
        &self,
        entries: Vec<Entry>,
        flushed: impl FnOnce(io::Result<()>) + Send + 'static,
    ) -> Io {
        let beginning = self.begin_write(|it| {
            let mut write = Write::default();
            for entry in entries {
                if entry.log_id.index == 0 {
                    it.state.first = Some(entry.clone());
                    write = it.with_state(write);
                } else {
                    write.entries.push(entry_to(&entry));
                }
                match &entry.payload {
                    EntryPayload::Blank => {}
                    EntryPayload::Normal(data) => it.count(Some(data.clone())),
                    EntryPayload::Membership(_) => it.count(None),
                }
                it.log.insert(entry.log_id.index, entry);
            }
            write
        });
        let durable = beginning.await?;
        tokio::spawn(async { flushed(durable.await) });
        Ok(())
    }

    /// How often this command, or with `None` a change of members, has been appended.
    pub fn times_appended(&self, data: &Option<String>) -> u32 {
        self.contents().appended.get(data).copied().unwrap_or(0)
    }

    pub async fn truncate_from(&self, index: u64) -> Io {
        self.write(|it| {
            it.log.split_off(&index);
            it.state.first.take_if(|_| index == 0);
            it.with_state(Write { truncate: Some(index.max(1)), ..Write::default() })
        })
        .await
    }

    pub async fn purge_to(&self, last: LogId) -> Io {
        self.write(|it| {
            it.log = it.log.split_off(&(last.index + 1));
            (it.state.purged, it.state.first) = (Some(last), None);
            let compact = Some(last.index).filter(|index| *index > 0);
            it.with_state(Write { compact, ..Write::default() })
        })
        .await
    }

    pub fn applied(&self) -> (Option<LogId>, Stored) {
        let it = self.contents();
        (it.applied, it.memberships.last().cloned().unwrap_or_default())
    }

    pub async fn apply_entry(&self, entry: Entry) {
        if entry.log_id.index > 0 {
            self.host.may_apply(entry.log_id.index).await;
            self.host.report(|out| out.committed.push(entry_to(&entry)));
        }
        self.contents().apply(entry);
    }

    pub async fn install(&self, meta: Meta, data: String) -> Io {
        self.access(Access::Load)?;
        self.write(|it| {
            let snapshot = Some(snapshot_to(&meta, &data));
            it.restore(meta, data);
            Write { snapshot, keeps_log: true, ..Write::default() }
        })
        .await
    }

    /// Keeps Whitewater's state for `build`, unless a snapshot has replaced it meanwhile.
    pub fn offer(&self, snapshot: whitewater::Snapshot) {
        let it = &mut *self.contents();
        let end = log_id(snapshot.index, snapshot.term);
        let members = it.memberships.iter().rfind(|members| *members.log_id() <= Some(end));
        if let Some(members) = members.filter(|_| it.is_news(Some(end))) {
            it.offered = Some((crate::version::meta(end, members.clone()), snapshot.data));
        }
    }

    pub async fn build(&self) -> Io<(Meta, String)> {
        let offered = self.contents().offered.take();
        if let Some((meta, data)) = offered {
            self.access(Access::Save)?;
            let taken = Some(snapshot_to(&meta, &data));
            self.write(|_| Write { taken, ..Write::default() }).await?;
            let mut it = self.contents();
            if it.is_news(meta.last_log_id) {
                it.snapshot = Some((meta, data));
            }
        }
        let it = self.contents();
        // A node that starts with a purged log and no snapshot asks for one of its empty state.
        let snapshot = it.snapshot.clone().or_else(|| it.applied.is_none().then(Default::default));
        Ok(snapshot.expect("openraft builds a snapshot only after an offer"))
    }
}

impl Contents {
    /// After its shutdown, the node neither leads nor campaigns.
    pub fn retire(&mut self) {
        (self.given_up, self.is_pre_candidate) = (self.state.vote, false);
    }

    fn with_state(&self, write: Write) -> Write {
        Write { state: Some(encode(&self.state)), ..write }
    }

    fn apply(&mut self, entry: Entry) {
        self.applied = Some(entry.log_id);
        if let EntryPayload::Membership(membership) = entry.payload {
            self.memberships.push(Stored::new(Some(entry.log_id), membership));
        }
    }

    fn count(&mut self, data: Option<String>) {
        *self.appended.entry(data).or_default() += 1;
    }

    fn is_news(&self, end: Option<LogId>) -> bool {
        self.snapshot.as_ref().is_none_or(|(meta, _)| meta.last_log_id < end)
    }

    fn restore(&mut self, meta: Meta, data: String) {
        self.applied = meta.last_log_id;
        self.committed = self.committed.max(meta.last_log_id);
        self.memberships = vec![meta.last_membership.clone()];
        (self.snapshot, self.offered) = (Some((meta, data)), None);
    }
}

/// The methods of `RaftLogStorage` that are the same in all versions.
macro_rules! log_storage {
    () => {
        async fn get_log_reader(&mut self) -> Self {
            self.clone()
        }

        async fn get_log_state(&mut self) -> Io<LogState<Types>> {
            Ok(self.log_state())
        }

        async fn save_vote(&mut self, vote: &Vote) -> Io {
            self.write_vote(*vote).await
        }

        async fn read_committed(&mut self) -> Io<Option<LogId>> {
            Ok(self.contents().committed)
        }

        async fn save_committed(&mut self, committed: Option<LogId>) -> Io {
            self.write_committed(committed).await
        }

        async fn purge(&mut self, last: LogId) -> Io {
            self.purge_to(last).await
        }
    };
}
pub(crate) use log_storage;
