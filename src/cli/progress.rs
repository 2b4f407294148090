//! A progress line on standard error, shown only in a terminal and only for slow work.

use std::io::{self, IsTerminal, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

const REDRAW_INTERVAL: Duration = Duration::from_millis(500);

/// A progress line that is erased on drop. Drop it before printing anything else.
pub(crate) struct Progress {
    completed_work: Arc<AtomicU64>,
    redraw_thread: Option<(Sender<()>, JoinHandle<()>)>,
}

impl Progress {
    pub(crate) fn hidden() -> Self {
        Self { completed_work: Arc::default(), redraw_thread: None }
    }

    /// Starts a progress line that shows the elapsed time, and a percentage if `total_work` is known.
    pub(crate) fn start(label: &'static str, total_work: Option<u64>) -> Self {
        if !io::stderr().is_terminal() || std::env::var_os("TERM").is_some_and(|term| term == "dumb") {
            return Self::hidden();
        }

        let completed_work = Arc::new(AtomicU64::new(0));
        let counter = Arc::clone(&completed_work);
        let (stop_tx, stop_rx) = mpsc::channel();
        let redraw_thread = thread::spawn(move || redraw_until_stopped(label, &counter, total_work, &stop_rx));
        Self { completed_work, redraw_thread: Some((stop_tx, redraw_thread)) }
    }

    pub(crate) fn advance_to(&self, completed_work: u64) {
        self.completed_work.fetch_max(completed_work, Ordering::Relaxed);
    }
}

/// Redraws the line until the sender of `stop_rx` is dropped, and then erases it.
fn redraw_until_stopped(label: &str, completed_work: &AtomicU64, total_work: Option<u64>, stop_rx: &Receiver<()>) {
    let mut elapsed = Duration::ZERO;
    let mut line = String::new();
    while stop_rx.recv_timeout(REDRAW_INTERVAL) == Err(RecvTimeoutError::Timeout) {
        elapsed += REDRAW_INTERVAL;
        let percent = format_percent(completed_work.load(Ordering::Relaxed), total_work);
        line = format!("{label}...{percent} ({} s)", elapsed.as_secs());
        let _ = write!(io::stderr(), "\r{line}");
    }

    if !line.is_empty() {
        let _ = write!(io::stderr(), "\r{}\r", " ".repeat(line.len()));
    }
}

fn format_percent(completed_work: u64, total_work: Option<u64>) -> String {
    match total_work {
        None | Some(0) => String::new(),
        Some(total_work) => format!(" {}%", (completed_work.saturating_mul(100) / total_work).min(100)),
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some((stop_tx, redraw_thread)) = self.redraw_thread.take() {
            drop(stop_tx);
            let _ = redraw_thread.join();
        }
    }
}
