//! The log reader's former API, kept for compatibility with release `f725a9c`.

pub use crate::input::Progress;
pub use crate::input::logs::{
    Assumed, Clock, Election, File, Finding, Instant, Kind, Line, Mon, Outage, Reason, Run, State, Stretch, Sure,
    Trouble, Vote, When, is_log, like_this,
};
use crate::{diagnosis, input};

/// Serializes analyzed logs as JSON lines.
pub mod json_lines {
    use super::Run;
    pub use crate::diagnosis::render::json_lines::{finding, with_findings};
    use crate::text::Lang;

    #[derive(serde::Serialize)]
    struct FindingLine<'a> {
        kind: &'static str,
        monitors: Vec<&'a str>,
        text: String,
        from: String,
        to: String,
    }

    /// Returns newline-terminated lines for the elections, outages and findings, then the summary.
    pub fn lines(log_run: &Run, lang: Lang) -> impl Iterator<Item = String> {
        let finding_lines = log_run.findings.iter().map(move |item| FindingLine {
            kind: item.kind.name(),
            monitors: item.monitors.iter().map(|monitor| log_run.name(*monitor)).collect(),
            text: item.text.text(lang),
            from: item.when.from.to_string(),
            to: item.when.to.to_string(),
        });
        with_findings(log_run, finding_lines.map(|line| finding(&line)))
    }
}

/// A wrapper around [`input::Reader`] that returns only the history reconstructed from the logs.
#[derive(Default)]
pub struct Reader(input::Reader);

impl Reader {
    pub fn new(assumptions: Assumed) -> Self {
        Self(input::Reader::new(assumptions, input::Window::default()))
    }

    pub fn begin(&mut self, name: &str) {
        self.0.begin(name);
    }

    pub fn feed(&mut self, chunk: &[u8]) {
        self.0.feed(chunk);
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
