//! Passes the lines of each file to the readers for logs and status output.

use super::decode::{Decoder, Problem, Sink};
use super::logs::{Assumed, LogReader, Run, Window};

/// How much has been read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Before decompression.
    pub bytes: u64,
    pub lines: u64,
    /// Log lines that describe an election or a monitor's process.
    pub events: u64,
}

#[derive(Default)]
pub struct Reader {
    decoder: Option<Decoder>,
    collector: Collector,
}

#[derive(Default)]
struct Collector {
    logs: LogReader,
    progress: Progress,
}

impl Reader {
    pub fn new(assumed: Assumed) -> Self {
        let logs = LogReader::new(assumed, Window::default());
        Self { decoder: None, collector: Collector { logs, ..Collector::default() } }
    }

    pub fn begin(&mut self, name: &str) {
        self.end();
        self.decoder = Some(Decoder::new(name, &mut self.collector));
    }

    pub fn feed(&mut self, chunk: &[u8]) {
        let decoder = self.decoder.get_or_insert_with(|| Decoder::new("", &mut self.collector));
        decoder.feed(chunk, &mut self.collector);
        self.collector.progress.bytes += chunk.len() as u64;
    }

    pub fn end(&mut self) {
        if let Some(decoder) = self.decoder.take() {
            decoder.finish(&mut self.collector);
        }
    }

    pub fn progress(&self) -> Progress {
        Progress { events: self.collector.logs.event_count(), ..self.collector.progress }
    }

    pub fn finish(mut self) -> Run {
        self.end();
        self.collector.logs.finish()
    }
}

impl Sink for Collector {
    fn begin(&mut self, name: &str) {
        self.logs.begin(name);
    }

    fn line(&mut self, line: &[u8]) {
        self.progress.lines += 1;
        self.logs.line(line);
    }

    fn end(&mut self, problem: Option<Problem>) {
        self.logs.end(problem.as_ref());
    }
}
