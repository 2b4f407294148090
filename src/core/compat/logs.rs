//! The log reader of release `f725a9c`.

pub use crate::input::Progress;
pub use crate::input::logs::{
    Assumed, Clock, Election, File, Finding, Instant, Kind, Line, Mon, Outage, Reason, Run, State, Stretch, Sure,
    Trouble, Vote, When, is_log, json_lines, like_this,
};
use crate::{diagnosis, input};

/// An [`input::Reader`] that returns only the timeline.
#[derive(Default)]
pub struct Reader(input::Reader);

impl Reader {
    pub fn new(assumed: Assumed) -> Self {
        Self(input::Reader::new(assumed, input::Window::default()))
    }

    pub fn begin(&mut self, name: &str) {
        self.0.begin(name);
    }

    pub fn feed(&mut self, piece: &[u8]) {
        self.0.feed(piece);
    }

    pub fn end(&mut self) {
        self.0.end();
    }

    pub fn progress(&self) -> Progress {
        self.0.progress()
    }

    pub fn finish(self) -> Run {
        let input::Input { mut run, evidence, .. } = self.0.finish();
        diagnosis::add_next_steps(&mut run, &evidence.install);
        run
    }
}
