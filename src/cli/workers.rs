//! Runs an experiment on a thread pool, in batches that Ctrl-C can interrupt.

use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use std::{iter, process, thread};

use rayon::{ThreadPool, ThreadPoolBuilder};

use crate::error::{Error, Result};
use crate::output;

/// The exit status that shells report after Ctrl-C.
pub(crate) const INTERRUPTED_EXIT_STATUS: u8 = 130;

const MAX_JOBS: i64 = 1_024;
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// The target duration of a batch: if a batch finishes sooner, the next is twice as large. Longer batches keep the
/// threads busier, but lose more work on Ctrl-C.
const TARGET_BATCH_DURATION: Duration = Duration::from_millis(100);

static IS_INTERRUPTED: AtomicBool = AtomicBool::new(false);

pub(crate) fn is_interrupted() -> bool {
    IS_INTERRUPTED.load(Ordering::Relaxed)
}

/// Sets the interrupt flag, so that the next Ctrl-C exits immediately. Returns whether the flag was already set.
pub(crate) fn end_interruptible_work() -> bool {
    IS_INTERRUPTED.swap(true, Ordering::Relaxed)
}

#[derive(Default, clap::Args)]
pub(crate) struct Jobs {
    /// Number of threads; it does not affect the results [default: one per CPU]
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=MAX_JOBS))]
    jobs: Option<u16>,
}

/// A thread pool whose work Ctrl-C can interrupt.
pub(crate) struct WorkerPool(ThreadPool);

impl WorkerPool {
    /// Starts the threads and installs a Ctrl-C handler. The first Ctrl-C interrupts the work, and the second exits.
    pub(crate) fn start(jobs: &Jobs) -> Result<Self> {
        let thread_count = match jobs.jobs {
            Some(count) => usize::from(count),
            None => thread::available_parallelism().map_or(1, usize::from),
        };
        let pool = ThreadPoolBuilder::new().num_threads(thread_count).build().map_err(|error| {
            Error::new(format!("cannot start {thread_count} threads: {error}")).help("use a lower value for `--jobs`")
        })?;

        let handler_result = ctrlc::set_handler(|| {
            let was_already_interrupted = end_interruptible_work();
            if was_already_interrupted {
                process::exit(INTERRUPTED_EXIT_STATUS.into());
            }
        });
        if let Err(error) = handler_result {
            output::warn(format!("Ctrl-C will not print partial results: {error}"));
        }
        Ok(Self(pool))
    }

    /// Runs `work` in the pool and waits for the result. On Ctrl-C, returns `None` immediately, because `work` can take
    /// seconds to finish.
    pub(crate) fn run<T: Send + 'static>(&self, work: impl FnOnce() -> T + Send + 'static) -> Option<T> {
        let (sender, receiver) = mpsc::channel();
        self.0.spawn(move || {
            // After Ctrl-C, the receiver is gone.
            let _ = sender.send(work());
        });

        while !is_interrupted() {
            match receiver.recv_timeout(POLL_INTERVAL) {
                Err(RecvTimeoutError::Timeout) => {}
                result => return result.ok(),
            }
        }
        None
    }

    /// Splits `0..run_count` into batches, calls `work` on each, and yields the results until Ctrl-C is pressed.
    ///
    /// Batch sizes vary with the machine's speed, so the combined result must not depend on them.
    #[expect(clippy::disallowed_types, reason = "real time only sets the size of batches")]
    pub(crate) fn run_in_batches<T: Send + 'static>(
        &self,
        run_count: u32,
        work: impl FnOnce(Range<u32>) -> T + Clone + Send + 'static,
    ) -> impl Iterator<Item = T> {
        let mut next_run_index = 0;
        let mut batch_size = self.0.current_num_threads() as u32;
        iter::from_fn(move || {
            let batch = next_run_index..run_count.min(next_run_index + batch_size);
            if batch.is_empty() {
                return None;
            }
            next_run_index = batch.end;

            let work = work.clone();
            let started_at = std::time::Instant::now();
            let result = self.run(move || work(batch))?;
            if started_at.elapsed() < TARGET_BATCH_DURATION {
                batch_size = run_count.min(batch_size * 2);
            }
            Some(result)
        })
    }
}
