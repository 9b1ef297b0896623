use std::error::Error;
use std::fmt;

use crate::{Call, Members, Output, Progress, Start, Status};

/// An error is a refusal, which must not have changed anything.
pub type Outcome<T = ()> = Result<T, Box<dyn Error + Send + Sync>>;

/// The error for [`Node::call`] to return if an operation outlasts its call. Call
/// [`Output::end_operation`] when it ends. Otherwise an operation ends with its call, and may have
/// had an effect even if that returns an error.
#[derive(Debug)]
pub struct Pending;

impl fmt::Display for Pending {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("the operation goes on")
    }
}

impl Error for Pending {}

/// The text for an error that [`Call::FailStorage`] asks for. A panic that quotes it is no finding:
/// the library gives up, which counts as a crash.
pub const STORAGE_ERROR: &str = "the test makes this access to the storage fail";

/// A node of a cluster, run by your library. A panic in any method is reported as the node's.
pub trait Node: Sized {
    /// Starts a node from its persisted state.
    fn start(start: Start) -> Outcome<Self>;

    /// Moves its clock by one tick.
    fn tick(&mut self);

    /// A message arrives: the `body` of a [`crate::Message`].
    fn step(&mut self, body: String) -> Outcome;

    /// The oldest [`crate::Write`] that was still pending is now durable. Does nothing if there is
    /// none.
    fn written(&mut self);

    /// [`Call::Propose`], and the calls of the capabilities in [`crate::Hello::can`]. Answer any
    /// other with [`unsupported`].
    fn call(&mut self, call: Call) -> Outcome;

    /// Collects the library's output. The kit calls it after every call that was not rejected.
    fn output(&mut self) -> Output;

    /// The node's Raft status, after `output`. If the library holds new entries back while a
    /// write is under way, return the status that belongs to the entries before. It is needed
    /// with [`crate::Report::Status`].
    fn status(&self) -> Status {
        Status::UNKNOWN
    }

    /// The configuration that the node uses, for [`crate::Can::ReportedConfiguration`]. Asked with
    /// the status.
    fn members(&self) -> Option<Members> {
        None
    }

    /// How far a leader has replicated to each of its peers, after `output`.
    fn progress(&self) -> Vec<Progress> {
        vec![]
    }

    /// The library's own description of its state. Asked only if [`Start::verbose`] is set.
    fn view(&self) -> String {
        String::new()
    }

    /// Values that conditions read as `0.own.NAME`. An empty one is none.
    fn own(&self) -> Vec<(&'static str, String)> {
        vec![]
    }
}

/// The refusal of a call that the adapter does not have.
pub fn unsupported(call: &Call) -> Outcome {
    Err(format!("the adapter does not support {call:?}").into())
}
