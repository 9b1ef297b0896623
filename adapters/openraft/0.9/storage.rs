//! The storage traits of openraft 0.9.

use std::io::{self, Cursor};
use std::ops::RangeBounds;

use openraft::storage::{LogFlushed, RaftLogStorage, RaftStateMachine};
use openraft::{
    LogState, RaftLogReader, RaftSnapshotBuilder, Snapshot, StorageError, StorageIOError,
};
use whitewater::Access;

use crate::shared::store::Store;
use crate::version::{Entry, LogId, Meta, Stored, Types, Vote};

pub type Io<T = ()> = Result<T, StorageError<u64>>;
type Data = Box<Cursor<Vec<u8>>>;

pub fn error_of(access: Access, error: io::Error) -> StorageError<u64> {
    match access {
        Access::Write => StorageIOError::write(&error).into(),
        Access::Read => StorageIOError::read(&error).into(),
        Access::Save => StorageIOError::write_snapshot(None, &error).into(),
        Access::Load => StorageIOError::read_snapshot(None, &error).into(),
    }
}

impl RaftLogReader<Types> for Store {
    async fn try_get_log_entries<R: RangeBounds<u64>>(&mut self, range: R) -> Io<Vec<Entry>> {
        self.entries(range)
    }
}

impl RaftLogStorage<Types> for Store {
    type LogReader = Self;

    async fn read_vote(&mut self) -> Io<Option<Vote>> {
        Ok(self.contents().state.vote)
    }

    async fn append<I: IntoIterator<Item = Entry>>(
        &mut self,
        entries: I,
        done: LogFlushed<Types>,
    ) -> Io {
        self.write_entries(Vec::from_iter(entries), |result| done.log_io_completed(result)).await
    }

    async fn truncate(&mut self, first: LogId) -> Io {
        self.truncate_from(first.index).await
    }

    crate::shared::store::log_storage!();
}

impl RaftStateMachine<Types> for Store {
    type SnapshotBuilder = Self;

    async fn applied_state(&mut self) -> Io<(Option<LogId>, Stored)> {
        Ok(self.applied())
    }

    async fn apply<I: IntoIterator<Item = Entry>>(&mut self, entries: I) -> Io<Vec<()>> {
        let mut responses = vec![];
        for entry in Vec::from_iter(entries) {
            self.apply_entry(entry).await;
            responses.push(());
        }
        Ok(responses)
    }

    async fn get_snapshot_builder(&mut self) -> Self {
        self.clone()
    }

    async fn begin_receiving_snapshot(&mut self) -> Io<Data> {
        Ok(Data::default())
    }

    async fn install_snapshot(&mut self, meta: &Meta, data: Data) -> Io {
        self.install(meta.clone(), String::from_utf8_lossy(data.get_ref()).into()).await
    }

    async fn get_current_snapshot(&mut self) -> Io<Option<Snapshot<Types>>> {
        Ok(self.snapshot()?.map(open))
    }
}

impl RaftSnapshotBuilder<Types> for Store {
    async fn build_snapshot(&mut self) -> Io<Snapshot<Types>> {
        Ok(open(self.build().await?))
    }
}

fn open((meta, data): (Meta, String)) -> Snapshot<Types> {
    Snapshot { meta, snapshot: Box::new(Cursor::new(data.into_bytes())) }
}
