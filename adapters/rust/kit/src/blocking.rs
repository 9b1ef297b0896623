//! For a library that is driven by ticks and messages, and whose storage blocks. Implement
//! [`Library`], and give [`Blocking`] of it to [`crate::serve`].

use std::mem::take;
use std::sync::{Arc, Mutex, PoisonError};

use crate::{Call, Entry, Members, Message, Node, Outcome, Output, Progress, Start, Status, Write};

/// A node of your library. An error means that the library rejects the call.
pub trait Library: Sized {
    /// Starts a node from its persisted state.
    fn start(host: Host, start: Start) -> Outcome<Self>;

    /// Moves its clock by one tick.
    fn tick(&mut self);

    /// A message arrives: the `body` of a [`Message`].
    fn step(&mut self, body: String) -> Outcome;

    /// [`Call::Propose`], and the calls of the capabilities in [`crate::Hello::can`].
    fn call(&mut self, call: Call) -> Outcome;

    /// The node's Raft status, for [`crate::Report::Status`]. Asked only between calls.
    fn status(&self) -> Status {
        Status::UNKNOWN
    }

    /// The configuration that the node uses, for [`crate::Can::ReportedConfiguration`]. Asked with
    /// the status.
    fn members(&self) -> Option<Members> {
        None
    }

    /// How far a leader has replicated to each of its peers, for [`crate::Can::Progress`].
    fn progress(&self) -> Vec<Progress> {
        vec![]
    }

    /// The library's own description of its state. Asked only if [`Start::verbose`] is set.
    fn view(&self) -> String {
        String::new()
    }

    /// Values that conditions read as `0.own.NAME`, from protocol 5 on. An empty one is none.
    fn own(&self) -> Vec<(&'static str, String)> {
        vec![]
    }
}

/// The disk, the network and the state machine of a node. Call it in the order of the library: no
/// method waits, but the kit holds back all that follows a write. Clones are the same host.
#[derive(Clone, Default)]
pub struct Host(Arc<Mutex<Output>>);

impl Host {
    /// Writes to the disk. Without [`crate::Report::Writes`], a write has only `state`. With it, a
    /// write without `term` or `vote` keeps the one that was stored last.
    pub fn store(&self, write: Write) {
        self.report(|out| out.store_sync(write));
    }

    /// Sends a message. Without [`crate::Report::Messages`], it needs only `to` and `body`.
    pub fn send(&self, message: Message) {
        self.report(|out| out.messages.push(message));
    }

    /// Hands a committed entry to the state machine. Without [`crate::Report::Writes`], only its
    /// `data` counts, and one that is no command is left out.
    pub fn apply(&self, entry: Entry) {
        self.report(|out| out.committed.push(entry));
    }

    /// Without [`crate::Report::Writes`]: the library has loaded a snapshot of its own, which holds
    /// these commands.
    pub fn restore(&self, commands: Vec<String>) {
        self.report(|out| out.restore(commands));
    }

    /// See [`Output::violate`].
    #[track_caller]
    pub fn violate(&self, rule: &str, message: impl ToString) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).violate(rule, message);
    }

    /// Adds anything else to the answer, for instance to `reads` or `log`.
    pub fn report<T>(&self, add: impl FnOnce(&mut Output) -> T) -> T {
        add(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

/// The [`Node`] that runs a [`Library`].
pub struct Blocking<L> {
    library: L,
    host: Host,
}

impl<L: Library> Node for Blocking<L> {
    fn start(start: Start) -> Outcome<Self> {
        let host = Host::default();
        Ok(Self { library: L::start(host.clone(), start)?, host })
    }

    fn tick(&mut self) {
        self.library.tick();
    }

    fn step(&mut self, body: String) -> Outcome {
        let outcome = self.library.step(body);
        self.note(outcome)
    }

    /// Whitewater may guess that there is a write. The end of a real one never comes here.
    fn written(&mut self) {}

    fn call(&mut self, call: Call) -> Outcome {
        let is_operation = matches!(call, Call::Operate { .. });
        let outcome = self.library.call(call);
        if is_operation { outcome } else { self.note(outcome) }
    }

    fn output(&mut self) -> Output {
        self.host.report(take)
    }

    fn status(&self) -> Status {
        self.library.status()
    }

    fn members(&self) -> Option<Members> {
        self.library.members()
    }

    fn progress(&self) -> Vec<Progress> {
        self.library.progress()
    }

    fn view(&self) -> String {
        self.library.view()
    }

    fn own(&self) -> Vec<(&'static str, String)> {
        self.library.own()
    }
}

impl<L> Blocking<L> {
    /// Puts a refusal into the answer, so that what the library did before it is reported, too.
    fn note(&self, outcome: Outcome) -> Outcome {
        self.host.report(|out| out.refused = outcome.err().map(|why| why.to_string()));
        Ok(())
    }
}
