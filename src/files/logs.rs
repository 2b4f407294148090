//! Logs of monitors: what they tell, and a simulated run with the same rhythm.

use js_sys::Date;
use monscope_core::input::{self, Assumed, Reader};
use monscope_core::logs::{is_log, like_this};
use monscope_core::mon::Time;
use monscope_core::player::api::json_lines::line;
use monscope_core::scenario::Scenario;
use monscope_core::view::recorded::{Recorded, Window};
use monscope_core::view::wording::Phrase;
use wasm_bindgen::prelude::*;

use crate::documents::Read;
use crate::language;

/// Does a file begin like a log?
#[wasm_bindgen(js_name = isLog)]
pub fn begins_like_log(head: &[u8]) -> bool {
    is_log(head)
}

/// What is said of the scenario that stands for them.
#[wasm_bindgen]
pub fn simulated(tag: &str) -> String {
    language(tag).say(Phrase::RecordedSimulated).to_owned()
}

/// What is said where logs tell nothing of monitors.
#[wasm_bindgen(js_name = nothingOfMonitors)]
pub fn nothing_of_monitors(tag: &str) -> String {
    language(tag).say(Phrase::RecordedNothing).to_owned()
}

/// What is said while they are read: how far it is, and the way to stop.
#[wasm_bindgen(js_name = readingWords)]
pub fn reading_words(tag: &str) -> Vec<String> {
    [Phrase::RecordedReading, Phrase::RecordedStop].map(|phrase| language(tag).template(phrase).to_owned()).into()
}

/// Reads logs and status output, one file after the other.
#[wasm_bindgen]
pub struct Inputs(Reader);

#[wasm_bindgen]
impl Inputs {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        let year = Date::new_0().get_utc_full_year().into();
        Self(Reader::new(Assumed { year, zone: 0 }, input::Window::default()))
    }

    pub fn begin(&mut self, name: &str) {
        self.0.begin(name);
    }

    pub fn feed(&mut self, piece: &[u8]) {
        self.0.feed(piece);
    }

    /// `undefined` if the logs say nothing about monitors.
    pub fn recording(self) -> Option<Recording> {
        let input = self.0.finish();
        (!input.run.is_empty()).then(|| Recording(Recorded::of_input(input)))
    }

    /// `undefined` if no file is status output.
    pub fn cluster(self, nameless: bool, tag: &str) -> Option<Read> {
        let input = self.0.finish();
        let lang = language(tag);
        let mut read = Read::new(input.status()?.scenario.clone(), input.evidence, nameless, lang);
        read.remarks.extend(input.problems.iter().map(|(file, problem)| format!("{file}: {}", problem.text(lang))));
        Some(read)
    }
}

/// What `www/panels/recording.js` shows. All answers are JSON.
#[wasm_bindgen]
pub struct Recording(Recorded);

/// So many things around an instant are told at once.
const TOLD: usize = 160;

#[wasm_bindgen]
impl Recording {
    /// The scenario that gives the same rhythm.
    pub fn simulated(&self, tag: &str) -> String {
        let run = self.0.run();
        let Some(mut scenario) = like_this(run) else { return Scenario::of(run.members().len().max(1)).to_text() };
        scenario.title = Phrase::LogsLikeThis.with("mons", scenario.monitors.len() as u64).text(language(tag));
        scenario.to_text()
    }

    /// `is_cut`: somebody stopped the reading.
    pub fn overview(&self, is_cut: bool, tag: &str) -> String {
        line(&self.0.overview(is_cut, language(tag)))
    }

    pub fn stage(&self, at_ms: f64, width: f32, height: f32, text: f32, tag: &str) -> String {
        line(&self.0.stage(time(at_ms), (width, height), text, language(tag)))
    }

    pub fn strip(&self, window: JsValue, tag: &str) -> Result<String, JsError> {
        let window: Window = serde_wasm_bindgen::from_value(window)?;
        Ok(line(&self.0.strip(&window, language(tag))))
    }

    /// What happened around an instant, and how much of that had happened by then.
    pub fn told(&self, at_ms: f64, mon: Option<usize>, tag: &str) -> String {
        line(&self.0.told(time(at_ms), mon, TOLD, language(tag)))
    }

    /// When the next thing happens, or the last one did, in milliseconds.
    pub fn beside(&self, at_ms: f64, is_later: bool) -> Option<f64> {
        Some((self.0.beside(time(at_ms), is_later)?.0 / 1_000) as f64)
    }
}

fn time(at_ms: f64) -> Time {
    Time::from_ms(at_ms.max(0.0) as u64)
}
