//! The clock, the disk and the state machine of a node, and what it wants done.

use std::collections::VecDeque;
use std::io;
use std::mem::take;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::{oneshot, watch};

use super::{lock, network::Network};
use crate::{Access, Entry, Output, Raised, STORAGE_ERROR, Start, Status, When, Write};

/// What a library's storage, transport and state machine talk to. Clones are the same host.
#[derive(Clone)]
pub struct Host {
    tick: Duration,
    answers: Arc<Mutex<Answers>>,
    errors: Arc<Mutex<Errors>>,
    /// The last index that may be applied.
    apply_limit: watch::Sender<u64>,
    pub(super) network: Arc<Mutex<Network>>,
}

#[derive(Default)]
struct Errors {
    /// The kinds of access whose next one fails.
    due: Vec<(Access, Option<When>)>,
    has_failed: bool,
    /// For the next answer.
    raised: Vec<Raised>,
}

impl Errors {
    /// Whether this error was due. It then no longer is.
    fn take(&mut self, access: Access, when: Option<When>) -> bool {
        self.due.extract_if(.., |due| *due == (access, when)).count() > 0
    }

    fn raise(&mut self, access: Access) -> io::Result<()> {
        self.raised.push(Raised { access });
        self.has_failed = true;
        Err(io::Error::other(STORAGE_ERROR))
    }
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
    /// The term and the vote of the newest write.
    stored: (u64, i64),
}

impl Host {
    pub(super) fn new(start: &Start) -> Self {
        let tick_ms = 1000_u64.div_ceil(start.options.election_timeout_ticks_min.max(1));
        let answers = Answers { stored: (start.term, start.vote), ..Answers::default() };
        let due = start.failing.iter().map(|it| (it.access, it.when)).collect();
        Self {
            tick: Duration::from_millis(tick_ms),
            answers: Arc::new(Mutex::new(answers)),
            errors: Arc::new(Mutex::new(Errors { due, ..Errors::default() })),
            apply_limit: watch::Sender::new(u64::MAX),
            network: Arc::new(Mutex::new(Network::new(start))),
        }
    }

    /// How far a tick moves the node's clock: so many whole milliseconds that the minimum election
    /// timeout is at least a second.
    pub fn tick(&self) -> Duration {
        self.tick
    }

    /// Begins a write at once. The result is ready when it is durable. `status` is that of the node
    /// with this write, and has the term and the vote to store. A black box passes the default.
    pub fn write(&self, write: Write, status: Status) -> impl Future<Output = ()> + Send + use<> {
        let answers = &mut *lock(&self.answers);
        if answers.open.write.is_some() {
            answers.full.push_back(take(&mut answers.open));
        }
        answers.stored = (write.term.unwrap_or(status.term), write.vote.unwrap_or(status.vote));
        (answers.open.write, answers.open.status) = (Some(write), Some(status));
        let (writer, durable) = oneshot::channel();
        answers.writers.push_back(writer);
        async { durable.await.unwrap_or(()) }
    }

    /// For [`crate::Can::LateWriteErrors`]: await it instead of [`Self::access`], and then change
    /// your storage and call [`Self::try_write`]. It waits only before a [`When::Late`] error.
    pub async fn may_write(&self, status: Status) -> io::Result<()> {
        self.access(Access::Write)?;
        if !lock(&self.errors).take(Access::Write, Some(When::Late)) {
            return Ok(());
        }
        let (term, vote) = lock(&self.answers).stored;
        self.write(Write { term: Some(term), vote: Some(vote), ..Write::default() }, status).await;
        lock(&self.errors).raise(Access::Write)
    }

    /// Like [`Self::write`], but the result can be a [`When::Stored`] error.
    pub fn try_write(
        &self,
        write: Write,
        status: Status,
    ) -> impl Future<Output = io::Result<()>> + Send + use<> {
        let fails = lock(&self.errors).take(Access::Write, Some(When::Stored));
        let (durable, errors) = (self.write(write, status), self.errors.clone());
        async move {
            durable.await;
            if fails { lock(&errors).raise(Access::Write) } else { Ok(()) }
        }
    }

    /// The other way to write, for a library whose storage is not `async`. It returns at once, and
    /// the kit pauses the whole node until the write is durable.
    pub fn store_sync(&self, write: Write) {
        self.report(|out| out.store_sync(write));
    }

    /// Hands a committed entry to the state machine. Without [`crate::Report::Writes`], only its
    /// `data` counts.
    pub fn apply(&self, entry: Entry) {
        self.report(|out| out.committed.push(entry));
    }

    /// Without [`crate::Report::Writes`]: the library has loaded a snapshot of its own, which holds
    /// these commands.
    pub fn restore(&self, commands: Vec<String>) {
        self.report(|out| out.restore(commands));
    }

    /// Call it before each access to the storage that may fail, and return its error instead of
    /// making the access. For [`crate::Can::WriteErrors`], [`crate::Can::ReadErrors`] and
    /// [`crate::Can::SnapshotErrors`].
    pub fn access(&self, access: Access) -> io::Result<()> {
        let errors = &mut *lock(&self.errors);
        if errors.take(access, None) { errors.raise(access) } else { Ok(()) }
    }

    /// Whether the library has got such an error. If the library ends because of that, report
    /// [`Output::stopped`].
    pub fn has_failed(&self) -> bool {
        lock(&self.errors).has_failed
    }

    /// Waits until the state machine may apply this entry. For [`crate::Can::SlowApply`].
    pub async fn may_apply(&self, index: u64) {
        if *self.apply_limit.borrow() < index {
            drop(self.apply_limit.subscribe().wait_for(|limit| *limit >= index).await);
        }
    }

    /// See [`Output::violate`].
    #[track_caller]
    pub fn violate(&self, rule: &str, message: impl ToString) {
        lock(&self.answers).open.violate(rule, message);
    }

    /// Adds to the answer, for instance to `committed` or `reads`.
    pub fn report(&self, add: impl FnOnce(&mut Output)) {
        add(&mut lock(&self.answers).open);
    }

    pub(super) fn fail_next(&self, access: Access, when: Option<When>) {
        let due = &mut lock(&self.errors).due;
        due.retain(|(earlier, _)| *earlier != access);
        due.push((access, when));
    }

    pub(super) fn limit_apply(&self, limit: i64) {
        self.apply_limit.send_replace(limit.try_into().unwrap_or(u64::MAX));
    }

    pub(super) fn set_status(&self, status: Status) {
        self.report(|out| out.status = Some(status));
    }

    pub(super) fn take_output(&self) -> Output {
        let answers = &mut *lock(&self.answers);
        let mut output = answers.full.pop_front().unwrap_or_else(|| take(&mut answers.open));
        output.raised.append(&mut lock(&self.errors).raised);
        answers.reported_writes += usize::from(output.write.is_some());
        output
    }

    pub(super) fn take_oldest_write(&self) -> Option<oneshot::Sender<()>> {
        let answers = &mut *lock(&self.answers);
        answers.reported_writes = answers.reported_writes.checked_sub(1)?;
        answers.writers.pop_front()
    }
}
