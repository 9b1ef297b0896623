//! A library runs past an [`Output::store_sync`] to the end of its call. To Whitewater it must look
//! as if it had waited, so what it did after each write is held back here, and so are the calls that
//! arrive meanwhile.

use std::collections::VecDeque;
use std::mem::take;

use crate::{Call, Hello, Output, Report, Start, Status, blame};

#[derive(Default)]
pub struct Held {
    /// One answer for each `written` to come. While there is one, a write is under way.
    answers: VecDeque<Output>,
    calls: VecDeque<Call>,
    /// The term and the vote that were stored last, if the adapter reports them.
    stored: Option<(u64, i64)>,
    /// The commit index at the end of the last call.
    commit: u64,
    has_sync_writes: bool,
    has_other_writes: bool,
}

impl Held {
    pub fn new(hello: &Hello, start: &Start) -> Self {
        let stored = hello.has(Report::Writes).then_some((start.term, start.vote));
        Self { stored, ..Self::default() }
    }

    /// `run` makes a call to the library.
    pub fn answer(&mut self, call: Call, mut run: impl FnMut(Call) -> Output) -> Output {
        let Some(next) = self.answers.front_mut() else {
            let name = call.name();
            let output = self.split(run(call));
            if let Some(last) = self.answers.back_mut() {
                last.refuse_late(name);
            }
            return output;
        };
        if !matches!(call, Call::Written { .. }) {
            self.calls.push_back(call);
            return Output::default();
        }
        let mut output = take(next);
        self.answers.pop_front();
        while self.answers.is_empty()
            && let Some(call) = self.calls.pop_front()
        {
            let name = call.name();
            let mut later = run(call);
            later.refuse_late(name);
            let later = self.split(later);
            if later.has_ended() {
                return later;
            }
            output.add(later);
        }
        output
    }

    /// Returns what a call did up to its first write, and holds back the rest.
    fn split(&mut self, mut last: Output) -> Output {
        let (before, status) = (self.commit, last.status);
        self.commit = status.map_or(before, |status| status.commit);
        self.has_sync_writes |= !last.earlier.is_empty();
        self.has_other_writes |= last.write.is_some();
        if self.has_sync_writes && self.has_other_writes {
            return blame::mistake("the adapter uses two ways to write: use only one of them");
        }
        if last.earlier.is_empty() || last.has_ended() {
            return last;
        }
        let mut parts = take(&mut last.earlier);
        // Otherwise Whitewater would store those of the status, even if the library forgets to.
        if let Some((term, vote)) = &mut self.stored {
            for write in parts.iter_mut().filter_map(|part| part.write.as_mut()) {
                (*term, *vote) =
                    (*write.term.get_or_insert(*term), *write.vote.get_or_insert(*vote));
            }
        }
        let (first, members) = (parts.remove(0), last.members.clone());
        self.answers.extend(parts.into_iter().chain([last]));
        // Only the status at the end of a call is true. The log must not get ahead of the role and
        // the term, so these go out with the first write. A commit may depend on the last one.
        let commit = before.max(first.committed.last().map_or(0, |entry| entry.index));
        let status = status.map(|status| Status { commit: status.commit.min(commit), ..status });
        Output { status, members, ..first }
    }
}
