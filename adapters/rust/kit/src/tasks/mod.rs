//! For a library with tokio tasks and timers of its own. Each node gets a runtime with one thread
//! and a paused clock, and a call is answered once all its tasks wait. Implement [`Library`], and
//! give [`Tasks`] of it to [`crate::serve`].

#[cfg(not(tokio_unstable))]
compile_error!(
    "to seed tokio, put `build.rustflags = [\"--cfg\", \"tokio_unstable\"]` into .cargo/config.toml"
);

mod host;
mod logs;
mod network;
mod sandbox;

use std::collections::BTreeSet;
use std::sync::Arc;

use tokio::sync::oneshot;

use crate::{
    Call, Failed, FailedCall, Members, Message, Node, Outcome, Output, Pending, ShutDown, Start,
    Status,
};
pub use host::Host;
pub use network::Lost;
use sandbox::Sandbox;
pub use sandbox::random;

/// A node of your library. The kit calls each of these functions inside the node's runtime.
pub trait Library: Sized + Send + Sync + 'static {
    /// Starts a node from its persisted state. It must not wait for time, the disk or a peer.
    fn start(host: Host, start: Start) -> impl Future<Output = Outcome<Self>> + Send;

    /// Makes a call such as [`Call::Propose`], in a task of its own. An error means that the call
    /// never takes effect, so return `Ok` if its outcome is unknown. For [`Call::Shutdown`] and
    /// [`Call::Operate`], return when the library has.
    fn call(&self, call: Call) -> impl Future<Output = Outcome> + Send;

    /// Answers the `body` of a [`Host::request`], in a task of its own. The kit fills in `to`.
    fn serve(&self, body: String) -> impl Future<Output = Option<Message>> + Send;

    /// The node's Raft status. Asked whenever all tasks wait. It is needed with
    /// [`crate::Report::Status`].
    fn status(&self) -> Status {
        Status::UNKNOWN
    }

    /// The configuration that the node uses, for [`crate::Can::ReportedConfiguration`]. Asked with
    /// the status.
    fn members(&self) -> Option<Members> {
        None
    }

    /// The library's own description of its state.
    fn view(&self) -> String {
        String::new()
    }

    /// Values that conditions read as `0.own.NAME`. An empty one is none.
    fn own(&self) -> Vec<(&'static str, String)> {
        vec![]
    }
}

/// The [`Node`] that runs a [`Library`].
pub struct Tasks<L> {
    library: Arc<L>,
    host: Host,
    status: Status,
    calls: Arc<std::sync::Mutex<Calls>>,
    /// What was reported last.
    shut_down: Option<ShutDown>,
    sandbox: Sandbox,
}

/// The calls that the library is working on.
#[derive(Default)]
struct Calls {
    /// Whitewater repeats a read until it is confirmed. The library gets it once.
    reading: BTreeSet<String>,
    /// How many are proposals, reads and membership changes.
    open: u64,
    has_shut_down: bool,
}

impl<L: Library> Node for Tasks<L> {
    fn start(start: Start) -> Outcome<Self> {
        let host = Host::new(&start);
        let mut sandbox = Sandbox::new(start.seed, start.verbose);
        let (result, mut started) = oneshot::channel();
        let starting = L::start(host.clone(), start);
        sandbox.spawn(async { drop(result.send(starting.await)) });
        let library = started.try_recv().expect(
            "the adapter's start waits: move what needs time, the disk or a peer into a task",
        )?;
        let status = library.status();
        let (library, calls) = (Arc::new(library), Arc::default());
        Ok(Self { library, host, status, calls, shut_down: None, sandbox })
    }

    fn tick(&mut self) {
        self.sandbox.pass(self.host.tick());
    }

    fn step(&mut self, body: String) -> Outcome {
        let (host, library) = (self.host.clone(), self.library.clone());
        self.sandbox.spawn(async move { host.receive(&body, &*library).await });
        Ok(())
    }

    fn written(&mut self) {
        // Whitewater may guess that there is a write. A wrong guess must not use a random number.
        if let Some(waiting) = self.host.take_oldest_write() {
            self.sandbox.run(async { waiting.send(()).unwrap_or(()) });
        }
    }

    fn call(&mut self, call: Call) -> Outcome {
        match call {
            // The sender of a snapshot gets a response.
            Call::Delivered { .. } => {}
            Call::Lost { body, .. } => self.sandbox.run(async { self.host.lose(&body) }),
            Call::Unreachable { to, .. } => self.sandbox.run(async { self.host.disconnect(to) }),
            Call::Apply { limit, .. } => self.sandbox.run(async { self.host.limit_apply(limit) }),
            Call::FailStorage { access, when, .. } => self.host.fail_next(access, when),
            Call::Read { ref request, .. }
                if !lock(&self.calls).reading.insert(request.clone()) => {}
            Call::Operate { ref request, .. } => {
                self.operate(request.clone(), call);
                return Err(Pending.into());
            }
            _ => self.begin(call)?,
        }
        Ok(())
    }

    fn output(&mut self) -> Output {
        self.host.set_status(self.sandbox.look(|| self.library.status()));
        self.report_shutdown();
        let mut output = self.host.take_output();
        self.status = output.status.take().unwrap_or(self.status);
        output.log.append(&mut self.sandbox.take_lines());
        output
    }

    fn status(&self) -> Status {
        self.status
    }

    fn members(&self) -> Option<Members> {
        self.sandbox.look(|| self.library.members())
    }

    fn view(&self) -> String {
        self.sandbox.look(|| self.library.view())
    }

    fn own(&self) -> Vec<(&'static str, String)> {
        self.sandbox.look(|| self.library.own())
    }
}

impl<L: Library> Tasks<L> {
    /// An error is a refusal if it comes before all tasks wait, and a failure if it comes later.
    fn begin(&mut self, call: Call) -> Outcome {
        let name = call.name();
        let (host, library) = (self.host.clone(), self.library.clone());
        let (calls, is_shutdown) = (self.calls.clone(), matches!(call, Call::Shutdown { .. }));
        lock(&calls).open += u64::from(name.is_some());
        let (in_time, mut outcome) = oneshot::channel();
        self.sandbox.spawn(async move {
            let outcome = library.call(call).await;
            let is_ok = outcome.is_ok();
            let late = in_time.send(outcome);
            let calls = &mut *lock(&calls);
            // An error that comes in time rejects the shutdown.
            calls.has_shut_down |= is_shutdown && (is_ok || late.is_err());
            let Some((call, request)) = name else { return };
            calls.open -= 1;
            if call == FailedCall::Read {
                calls.reading.remove(&request);
            }
            if let Err(Err(why)) = late {
                host.report(|out| out.failed.push(Failed { call, request, why: why.to_string() }));
            }
        });
        outcome.try_recv().unwrap_or(Ok(()))
    }

    fn operate(&mut self, request: String, call: Call) {
        let (host, library) = (self.host.clone(), self.library.clone());
        self.sandbox.spawn(async move {
            let outcome = library.call(call).await;
            host.report(|out| out.end_operation(request, outcome));
        });
    }

    fn report_shutdown(&mut self) {
        let calls = lock(&self.calls);
        let now = calls.has_shut_down.then_some(ShutDown { open: calls.open });
        if now != self.shut_down {
            self.shut_down = now;
            self.host.report(|out| out.shut_down = now);
        }
    }
}

/// A node has one thread, and its first panic ends it. So a poisoned lock is no news.
pub fn lock<T>(mutex: &std::sync::Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}
