//! The runtime of one node. Its seed decides `tokio::select!` and [`random`], and its clock moves
//! only in [`Sandbox::pass`].

use std::cell::Cell;
use std::sync::Once;
use std::time::Duration;

use tokio::runtime::{Builder, RngSeed, Runtime};

use super::logs;
use crate::{Random, blame};

/// How often tasks may run in one call. Without a limit, a busy loop would never be answered.
const POLLS_MAX: u32 = 100_000;

// These belong to the node that is running.
thread_local! {
    static POLLS: Cell<u32> = const { Cell::new(0) };
    static RANDOM: Cell<Random> = const { Cell::new(Random::new(0)) };
}

/// A number that follows from the seed of the running node. Seed your library's generators with it.
pub fn random() -> u64 {
    let mut random = RANDOM.get();
    let number = random.number();
    RANDOM.set(random);
    number
}

/// Dropping it is a crash: all tasks end where they wait.
pub struct Sandbox {
    runtime: Runtime,
    random: Random,
    /// What the node has logged, if that is wanted.
    lines: Option<Vec<String>>,
}

impl Sandbox {
    pub fn new(seed: u64, is_verbose: bool) -> Self {
        static SET_UP: Once = Once::new();
        SET_UP.call_once(|| {
            blame::set_hook();
            logs::subscribe();
        });
        let runtime = Builder::new_current_thread()
            .enable_time()
            .start_paused(true)
            .rng_seed(RngSeed::from_bytes(&seed.to_le_bytes()))
            .on_after_task_poll(|_| {
                POLLS.set(POLLS.get() + 1);
                assert!(POLLS.get() < POLLS_MAX, "tasks keep running without waiting for anything");
            })
            .build()
            .expect("a runtime without threads and sockets needs no resources");
        Self { runtime, random: Random::new(seed), lines: is_verbose.then(Vec::new) }
    }

    /// Moves the clock from timer to timer, so each task sees the time that it has waited for.
    pub fn pass(&mut self, time: Duration) {
        self.run(async { tokio::time::sleep(time).await });
    }

    pub fn spawn(&mut self, task: impl Future<Output = ()> + Send + 'static) {
        self.run(async { drop(tokio::spawn(task)) });
    }

    /// Runs `first`, and then all tasks until each waits. If `first` waits, tokio moves the clock.
    /// Panics if a task did.
    pub fn run(&mut self, first: impl Future<Output = ()>) {
        POLLS.set(0);
        RANDOM.set(self.random);
        blame::FIRST.set(None);
        logs::LINES.set(self.lines.take());
        self.runtime.block_on(async {
            first.await;
            // Timers fire at the end of a round, so one quiet round is not enough.
            let mut quiet_rounds = 0;
            while quiet_rounds < 2 {
                let before = POLLS.get();
                tokio::task::yield_now().await;
                quiet_rounds = if POLLS.get() == before { quiet_rounds + 1 } else { 0 };
            }
        });
        self.random = RANDOM.get();
        self.lines = logs::LINES.take();
        // tokio swallows the panic of a task.
        if let Some(text) = blame::FIRST.take() {
            std::panic::resume_unwind(Box::new(text));
        }
    }

    /// Calls a function that may read the node's clock, and runs no task.
    pub fn look<T>(&self, look: impl FnOnce() -> T) -> T {
        let _inside = self.runtime.enter();
        look()
    }

    pub fn take_lines(&mut self) -> Vec<String> {
        self.lines.as_mut().map(std::mem::take).unwrap_or_default()
    }
}
