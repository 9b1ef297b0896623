//! How answers are put together.

use std::mem::take;
use std::panic::Location;

use crate::stacks::Taken;
use crate::{
    Call, Can, EntryKind, Failed, FailedCall, Hello, Outcome, Output, Report, Returned, Status,
    Violation, Write,
};

/// A call as [`Failed`] names it.
pub(crate) type CallName = (FailedCall, String);

impl Call {
    /// Nobody waits for calls other than these three.
    pub(crate) fn name(&self) -> Option<CallName> {
        match self {
            Call::Propose { data, .. } => Some((FailedCall::Propose, data.clone())),
            Call::Read { request, .. } => Some((FailedCall::Read, request.clone())),
            Call::Change { request, .. } => Some((FailedCall::Change, request.clone())),
            _ => None,
        }
    }
}

impl Output {
    /// Adds a write that blocks the node. What is added afterwards, and all further calls, wait
    /// until it is durable. A write without `term` or `vote` keeps the one that was stored last.
    pub fn store_sync(&mut self, write: Write) {
        // Another kind of write stays in the last part, where the kit notices it.
        let (mut earlier, other) = (take(&mut self.earlier), self.write.replace(write));
        earlier.push(take(self));
        (self.earlier, self.write) = (earlier, other);
    }

    /// The library has loaded a snapshot of its own, which holds these commands.
    pub fn restore(&mut self, commands: Vec<String>) {
        (self.restored, self.committed, self.applied) = (Some(commands), vec![], vec![]);
    }

    /// Ends an operation for which [`crate::Node::call`] has returned [`crate::Pending`].
    pub fn end_operation(&mut self, request: String, outcome: Outcome) {
        self.returned.push(Returned { request, error: outcome.err().map(|why| why.to_string()) });
    }

    /// Reports a violation of a rule of your own, with the stack. The rule has a name such as
    /// `applies-in-order`. The node goes on.
    #[track_caller]
    pub fn violate(&mut self, rule: &str, message: impl ToString) {
        let frames = Taken::here(Location::caller()).frames(&[]);
        self.violations.push(Violation { rule: rule.into(), message: message.to_string(), frames });
    }

    pub(crate) fn has_ended(&self) -> bool {
        self.panic.is_some() || self.stopped.is_some() || self.adapter_error.is_some()
    }

    /// Turns a refusal into the failure of a call that has been answered.
    pub(crate) fn refuse_late(&mut self, name: Option<CallName>) {
        if let (Some(why), Some((call, request))) = (self.refused.take(), name) {
            self.failed.push(Failed { call, request, why });
        }
    }

    /// Appends what a later call has led to. This output has no write.
    pub(crate) fn add(&mut self, mut later: Output) {
        if let Some(commands) = later.restored {
            self.restore(commands);
        }
        if later.status.is_some() {
            (self.status, self.members) = (later.status, later.members);
            self.progress = later.progress;
        }
        if !later.view.is_empty() {
            self.view = later.view;
        }
        self.write = later.write;
        self.messages.append(&mut later.messages);
        self.messages_after_write.append(&mut later.messages_after_write);
        self.committed.append(&mut later.committed);
        self.applied.append(&mut later.applied);
        self.confirmed.append(&mut later.confirmed);
        self.reads.append(&mut later.reads);
        self.failed.append(&mut later.failed);
        self.log.append(&mut later.log);
        self.stacks.append(&mut later.stacks);
        self.paused.append(&mut later.paused);
        self.raised.append(&mut later.raised);
        self.returned.append(&mut later.returned);
        self.violations.append(&mut later.violations);
        self.memory.append(&mut later.memory);
        self.stored_members = later.stored_members.or(self.stored_members.take());
        self.shut_down = later.shut_down.or(self.shut_down);
        self.wants_snapshot |= later.wants_snapshot;
        self.transfer_aborted |= later.transfer_aborted;
    }

    /// Gives the answer the form for what the adapter reports.
    pub(crate) fn fit(&mut self, hello: &Hello) {
        self.raised.retain(|_| hello.can.contains(&Can::StartErrors));
        if hello.has(Report::Writes) {
            return;
        }
        self.status = self.status.map(|status| Status { vote: -1, commit: 0, ..status });
        if let Some(write) = &mut self.write {
            (write.term, write.vote) = (None, None);
        }
        let commands = self.committed.drain(..).filter(|entry| entry.kind == EntryKind::Command);
        self.applied.extend(commands.map(|entry| entry.data));
    }
}
