//! The clock and the disk of a node, and what it wants done.

use std::collections::VecDeque;
use std::mem::take;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::oneshot;

use super::{lock, network::Network};
use crate::{Output, Start, Status, Write};

/// What a library's storage, transport and state machine talk to. Clones are the same host.
#[derive(Clone)]
pub struct Host {
    tick: Duration,
    answers: Arc<Mutex<Answers>>,
    pub(super) network: Arc<Mutex<Network>>,
}

/// An answer has room for one write. So what follows a second write waits for the next answer,
/// which is at the latest that to `written`.
#[derive(Default)]
struct Answers {
    full: VecDeque<Output>,
    open: Output,
    /// Who waits for each write, oldest first.
    writers: VecDeque<oneshot::Sender<()>>,
    /// How many of these writes Whitewater knows.
    reported_writes: usize,
}

impl Host {
    pub(super) fn new(start: &Start) -> Self {
        let tick_ms = 1000_u64.div_ceil(start.options.election_timeout_ticks_min.max(1));
        Self {
            tick: Duration::from_millis(tick_ms),
            answers: Arc::default(),
            network: Arc::new(Mutex::new(Network::new(start))),
        }
    }

    /// How far a tick moves the node's clock: so many whole milliseconds that the shortest election
    /// timeout is at least a second.
    pub fn tick(&self) -> Duration {
        self.tick
    }

    /// Begins a write at once. The result is ready when it is durable. `status` is that of the node
    /// with this write, and has the term and the vote to store.
    pub fn write(&self, write: Write, status: Status) -> impl Future<Output = ()> + Send + use<> {
        let answers = &mut *lock(&self.answers);
        if answers.open.write.is_some() {
            answers.full.push_back(take(&mut answers.open));
        }
        (answers.open.write, answers.open.status) = (Some(write), Some(status));
        let (writer, durable) = oneshot::channel();
        answers.writers.push_back(writer);
        async { durable.await.unwrap_or(()) }
    }

    /// Adds to the answer, for instance to `committed` or `reads`.
    pub fn report(&self, add: impl FnOnce(&mut Output)) {
        add(&mut lock(&self.answers).open);
    }

    pub(super) fn set_status(&self, status: Status) {
        self.report(|out| out.status = Some(status));
    }

    pub(super) fn take_output(&self) -> Output {
        let answers = &mut *lock(&self.answers);
        let output = answers.full.pop_front().unwrap_or_else(|| take(&mut answers.open));
        answers.reported_writes += usize::from(output.write.is_some());
        output
    }

    pub(super) fn take_oldest_write(&self) -> Option<oneshot::Sender<()>> {
        let answers = &mut *lock(&self.answers);
        answers.reported_writes = answers.reported_writes.checked_sub(1)?;
        answers.writers.pop_front()
    }
}
