use std::time::Duration;

use openraft::{AsyncRuntime, OptionalSend, TokioRuntime as Tokio};
use rand::{SeedableRng, rngs::StdRng};

/// openraft's own runtime for tokio, except that its random numbers follow from the node's seed.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Seeded;

impl AsyncRuntime for Seeded {
    type ThreadLocalRng = StdRng;
    type JoinError = <Tokio as AsyncRuntime>::JoinError;
    type JoinHandle<T: OptionalSend + 'static> = <Tokio as AsyncRuntime>::JoinHandle<T>;
    type Sleep = <Tokio as AsyncRuntime>::Sleep;
    type Instant = <Tokio as AsyncRuntime>::Instant;
    type TimeoutError = <Tokio as AsyncRuntime>::TimeoutError;
    type Timeout<R, F: Future<Output = R> + OptionalSend> = <Tokio as AsyncRuntime>::Timeout<R, F>;
    type OneshotSender<T: OptionalSend> = <Tokio as AsyncRuntime>::OneshotSender<T>;
    type OneshotReceiver<T: OptionalSend> = <Tokio as AsyncRuntime>::OneshotReceiver<T>;
    type OneshotReceiverError = <Tokio as AsyncRuntime>::OneshotReceiverError;

    fn thread_rng() -> StdRng {
        StdRng::seed_from_u64(whitewater::tasks::random())
    }

    fn spawn<F>(task: F) -> Self::JoinHandle<F::Output>
    where
        F: Future<Output: OptionalSend + 'static> + OptionalSend + 'static,
    {
        Tokio::spawn(task)
    }

    fn sleep(time: Duration) -> Self::Sleep {
        Tokio::sleep(time)
    }

    fn sleep_until(end: Self::Instant) -> Self::Sleep {
        Tokio::sleep_until(end)
    }

    fn timeout<R, F: Future<Output = R> + OptionalSend>(
        time: Duration,
        task: F,
    ) -> Self::Timeout<R, F> {
        Tokio::timeout(time, task)
    }

    fn timeout_at<R, F: Future<Output = R> + OptionalSend>(
        end: Self::Instant,
        task: F,
    ) -> Self::Timeout<R, F> {
        Tokio::timeout_at(end, task)
    }

    fn is_panic(error: &Self::JoinError) -> bool {
        Tokio::is_panic(error)
    }

    fn oneshot<T: OptionalSend>() -> (Self::OneshotSender<T>, Self::OneshotReceiver<T>) {
        Tokio::oneshot()
    }
}
