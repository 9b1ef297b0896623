//! The storage traits of openraft 0.10.

use std::io;
use std::ops::RangeBounds;

use futures_util::{Stream, TryStreamExt};
use openraft::storage::{EntryResponder, IOFlushed, RaftLogStorage, RaftStateMachine};
use openraft::{LogIdOptionExt, LogState, RaftLogReader, RaftSnapshotBuilder};
use whitewater::Access;

use crate::shared::store::Store;
use crate::version::{Entry, LogId, Meta, Snapshot, Stored, Types, Vote};

pub type Io<T = ()> = io::Result<T>;

pub fn error_of(_: Access, error: io::Error) -> io::Error {
    error
}

impl RaftLogReader<Types> for Store {
    async fn try_get_log_entries<R: RangeBounds<u64>>(&mut self, range: R) -> Io<Vec<Entry>> {
        self.entries(range)
    }

    async fn read_vote(&mut self) -> Io<Option<Vote>> {
        Ok(self.contents().state.vote)
    }
}

impl RaftLogStorage<Types> for Store {
    type LogReader = Self;

    async fn append<I: IntoIterator<Item = Entry>>(
        &mut self,
        entries: I,
        done: IOFlushed<Types>,
    ) -> Io {
        self.write_entries(Vec::from_iter(entries), |result| done.io_completed(result)).await
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> Io {
        self.truncate_from(last.next_index()).await
    }

    crate::shared::store::log_storage!();
}

impl RaftStateMachine<Types> for Store {
    type SnapshotData = String;
    type SnapshotBuilder = Self;

    async fn applied_state(&mut self) -> Io<(Option<LogId>, Stored)> {
        Ok(self.applied())
    }

    async fn apply<S>(&mut self, mut entries: S) -> Io
    where
        S: Stream<Item = Io<EntryResponder<Types>>> + Unpin + Send,
    {
        while let Some((entry, client)) = entries.try_next().await? {
            self.apply_entry(entry).await;
            if let Some(client) = client {
                client.send(());
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Self {
        self.clone()
    }

    async fn install_snapshot(&mut self, meta: &Meta, data: String) -> Io {
        self.install(meta.clone(), data).await
    }

    async fn get_current_snapshot(&mut self) -> Io<Option<Snapshot>> {
        Ok(self.snapshot()?.map(|(meta, snapshot)| Snapshot { meta, snapshot }))
    }
}

impl RaftSnapshotBuilder<Types> for Store {
    type SnapshotData = String;

    async fn build_snapshot(&mut self) -> Io<Snapshot> {
        let (meta, snapshot) = self.build().await?;
        Ok(Snapshot { meta, snapshot })
    }
}
