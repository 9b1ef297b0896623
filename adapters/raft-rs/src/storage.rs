//! The log and the snapshot as raft-rs reads them. `raft::storage::MemStorage` is for tests and loses
//! track of the log when it is compacted to its end.

use raft::eraftpb::{Entry, Snapshot};
use std::cell::{Cell, RefCell};
use std::cmp::Ordering::*;

use raft::{Error, GetEntriesContext, RaftState, Result, Storage, StorageError, util::limit_size};

#[derive(Default)]
pub struct Disk {
    /// What the node starts with.
    pub state: RaftState,
    /// Index and term of the last entry that was removed from the start of the log.
    pub base: (u64, u64),
    pub entries: Vec<Entry>,
    pub snapshot: Snapshot,
    /// Whether the next read that the library can repeat finds its data temporarily unavailable.
    pub fails_next_read: Cell<bool>,
    /// Whether a read has failed since the last answer.
    pub has_failed: Cell<bool>,
    /// The reads of entries that failed so. The host says when they can be repeated.
    pub fetching: RefCell<Vec<GetEntriesContext>>,
}

impl Disk {
    /// Whether the test wants an error from this read.
    fn fails(&self) -> bool {
        let fails = self.fails_next_read.take();
        self.has_failed.set(self.has_failed.get() || fails);
        fails
    }

    /// Replaces the log from the first of these entries on.
    pub fn append(&mut self, entries: &[Entry]) {
        if let Some(first) = entries.first() {
            self.entries.truncate(self.offset(first.index));
            self.entries.extend_from_slice(entries);
        }
    }

    /// Replaces everything by a snapshot.
    pub fn restore(&mut self, snapshot: Snapshot) {
        let metadata = snapshot.get_metadata();
        self.base = (metadata.index, metadata.term);
        self.entries.clear();
        self.snapshot = snapshot;
    }

    pub fn compact(&mut self, index: u64) -> Result<()> {
        let term = self.term(index)?;
        self.entries.drain(..self.offset(index + 1));
        self.base = (index, term);
        Ok(())
    }

    fn offset(&self, index: u64) -> usize {
        (index - self.base.0 - 1) as usize
    }
}

impl Storage for Disk {
    fn initial_state(&self) -> Result<RaftState> {
        Ok(self.state.clone())
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        context: GetEntriesContext,
    ) -> Result<Vec<Entry>> {
        if low <= self.base.0 {
            return Err(Error::Store(StorageError::Compacted));
        }
        if context.can_async() && self.fails() {
            self.fetching.borrow_mut().push(context);
            return Err(Error::Store(StorageError::LogTemporarilyUnavailable));
        }
        let mut entries = self.entries[self.offset(low)..self.offset(high)].to_vec();
        limit_size(&mut entries, max_size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> Result<u64> {
        match index.cmp(&self.base.0) {
            Less => Err(Error::Store(StorageError::Compacted)),
            Equal => Ok(self.base.1),
            Greater => match self.entries.get(self.offset(index)) {
                Some(entry) => Ok(entry.term),
                None => Err(Error::Store(StorageError::Unavailable)),
            },
        }
    }

    fn first_index(&self) -> Result<u64> {
        Ok(self.base.0 + 1)
    }

    fn last_index(&self) -> Result<u64> {
        Ok(self.base.0 + self.entries.len() as u64)
    }

    fn snapshot(&self, request_index: u64, _to: u64) -> Result<Snapshot> {
        if self.snapshot.get_metadata().index >= request_index && !self.fails() {
            Ok(self.snapshot.clone())
        } else {
            Err(Error::Store(StorageError::SnapshotTemporarilyUnavailable))
        }
    }
}
