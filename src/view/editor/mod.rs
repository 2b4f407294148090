//! The model of the scenario editor. The text is the single source of truth: each action is inserted as a line, and the
//! run is then rebuilt from the text.

pub(crate) mod analysis;
pub mod assist;
pub mod history;
mod line_fixes;
mod lines;
pub mod problems;
pub mod store;
#[cfg(test)]
mod tests;

use monscope_core::input::mask_secret_keys;
use monscope_core::lint::{AuthorMistake, Linter};
use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::scenario::recovery::parse_with_recovery;
use monscope_core::scenario::syntax::characters::split_lines;
use monscope_core::scenario::syntax::format_duration;
use monscope_core::scenario::{By, ENGINE, Scenario, Scripted};
use monscope_core::sim::Action;
use monscope_core::text::{LocalizedText, Phrase};

use crate::phrase;
use analysis::Analysis;
use assist::TextEdit;
use problems::EditorProblem;

/// The maximum number of skipped lines that a message lists. Beyond it, only their count is shown.
const MAX_LISTED_LINES: usize = 6;

/// A scenario's text, and the run that it describes.
pub struct Draft {
    text: String,
    analysis: Analysis,
    /// The scenario being played. If the text cannot run at all, this comes from the last text that could.
    run: Scenario,
}

impl Draft {
    /// Creates a draft. `fallback` is played until the text describes a runnable scenario.
    pub fn new(text: &str, fallback: &Scenario) -> Self {
        let lines: Vec<&str> = split_lines(text.trim_start_matches('\u{feff}')).collect();
        let normalized_text = lines.join("\n").replace('\r', " ");

        let mut draft = Self { text: String::new(), analysis: Analysis::default(), run: fallback.without_questions() };
        draft.set_text(normalized_text);
        draft
    }

    /// Creates a draft from a run. If `source` is the text that the run came from, its comments and layout are kept.
    pub fn from_run(player: &Player, source: Option<&str>) -> Self {
        // Start from the scenario without the user's actions, which `record_changes` adds below.
        let keep_user_actions = false;
        let scenario = player.rerun_scenario(keep_user_actions);
        let written_text = match source {
            Some(source) if describes_scenario(source, &scenario) => Some(source),
            _ => Player::new(scenario.clone()).built_in().map(|entry| entry.text),
        };
        let mut draft =
            Self::new(&written_text.map_or_else(|| scenario.to_text_with_names(), str::to_owned), &scenario);

        // A text that had to be generated may have the reader's settings.
        let is_authored = written_text.is_some() || (scenario.has_story() && !player.tells_built_in_story());
        let may_be_readers_fault = !is_authored || (player.user_action_count() > 0 && !draft.blocks_export());
        draft.record_changes(player);
        if may_be_readers_fault && draft.blocks_export() {
            return Self::from_recording(player, scenario);
        }
        draft
    }

    /// Creates a draft without the story, which the reader's changes have made false.
    fn from_recording(player: &Player, mut scenario: Scenario) -> Self {
        scenario.remove_story();
        // These expectations are void in the reader's run, and would be false in the draft's.
        if let Some(first_action) = player.script().iter().find(|entry| entry.by == By::User) {
            scenario.expects.retain(|expect| expect.when.time() < first_action.at);
        }
        if player.tells_built_in_story() {
            scenario.use_sandbox_title();
        }

        let scenario = scenario.into_saved_run();
        let mut draft = Self::new(&scenario.to_text_with_names(), &scenario);
        draft.record_changes(player);
        draft
    }

    fn blocks_export(&self) -> bool {
        self.linter().is_some_and(|linter| !linter.export_errors().is_empty())
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub const fn analysis(&self) -> &Analysis {
        &self.analysis
    }

    /// The scenario to play while editing.
    pub const fn run(&self) -> &Scenario {
        &self.run
    }

    /// Returns the whole text for a file, even if it has errors.
    pub fn text_without_secrets(&self) -> String {
        mask_secret_keys(&self.text).unwrap_or_else(|| self.text.clone())
    }

    /// Starts to look for mistakes in the valid lines. Returns `None` if the text cannot run at all.
    pub fn linter(&self) -> Option<Linter> {
        Some(Linter::from_tree(self.analysis.tree.as_ref()?, self.analysis.scenario.as_ref()?, &[]))
    }

    /// Says what to underline for one of the [`Self::linter`]'s mistakes, and how to fix it.
    pub fn problem(&self, mistake: &AuthorMistake) -> EditorProblem {
        problems::from_mistake(mistake, &self.text)
    }

    pub fn set_text(&mut self, text: String) {
        self.analysis = Analysis::new(&text);
        self.text = text;
        if let Some(scenario) = &self.analysis.scenario {
            self.run = scenario.without_questions();
        }
    }

    /// Returns the text without skipped lines or secret keys, which describes the run that is shown.
    pub(crate) fn valid_text(&self) -> String {
        if self.analysis.scenario.is_none() {
            return self.run.to_text_with_names();
        }

        let mut text = String::new();
        for (index, line) in self.text.lines().enumerate() {
            if !self.analysis.skipped_lines.contains(&index) {
                text.push_str(line);
                text.push('\n');
            }
        }

        let text = mask_secret_keys(&text).unwrap_or(text);
        [text.trim_start_matches('\n').trim_end(), "\n"].concat()
    }

    /// Says which lines the run leaves out because of errors.
    pub fn omission(&self) -> Option<LocalizedText> {
        let skipped_lines = &self.analysis.skipped_lines;
        let phrase = match skipped_lines.len() {
            0 => return None,
            1 => phrase::EditorSkipsLine,
            2..=MAX_LISTED_LINES => phrase::EditorSkipsLines,
            count => return Some(phrase::EditorSkipsMany.with("count", count as u64)),
        };
        let line_numbers = skipped_lines.iter().map(|index| Phrase::verbatim("{n}").with("n", *index as u64 + 1));
        Some(phrase.with("lines", LocalizedText::list(line_numbers, phrase::ListAnd)))
    }

    /// Writes the user's actions and overlay changes into the text. `player` must be playing [`Self::run`].
    fn record_changes(&mut self, player: &Player) {
        if self.analysis.scenario.is_some() {
            let text = lines::with_settings(&self.text, &self.run, player.scenario());
            self.set_text_from_controls(self.with_actions(text, &player.user_actions().list));
        }
    }

    /// Inserts the line of an action.
    pub fn add_action(&mut self, entry: Scripted) {
        self.set_text_from_controls(self.with_actions(self.text.clone(), &[entry]));
    }

    fn with_actions(&self, mut text: String, entries: &[Scripted]) -> String {
        let mut insert = |entry: &Scripted| {
            let line = self.run.action_line_with_names(entry.at, &entry.action);
            text = lines::insert(&text, entry.at, &line).apply(&text);
        };

        let mut unwritten_boot = self.implicit_boot();
        for entry in entries {
            // Any `boot` line turns off the implicit boot of all monitors, so that boot has to be written out first.
            if matches!(entry.action, Action::Boot(_))
                && let Some(boot) = unwritten_boot.take()
            {
                insert(&boot);
            }
            insert(entry);
        }
        text
    }

    /// Sets a text that the page's controls have changed. In a run without a story, a click must not cause an error, so
    /// such a click turns the text into a recording, in which errors are only warnings.
    fn set_text_from_controls(&mut self, text: String) {
        let had_errors = self.has_errors();
        self.set_text(text);
        if had_errors || !self.has_errors() || self.analysis.scenario.as_ref().is_some_and(Scenario::has_story) {
            return;
        }

        let engine_line = format!("engine {ENGINE}");
        let recording = Self::new(&problems::add_setting(&self.text, &engine_line).apply(&self.text), &self.run);
        // In a recording, any `boot` replaces the startup.
        if recording.run.timeline() == self.run.timeline() {
            self.set_text(recording.text);
        }
    }

    /// Whether the text has an error that needs no simulation to find.
    fn has_errors(&self) -> bool {
        !self.analysis.problems.is_empty() || self.linter().is_some_and(|linter| linter.has_errors())
    }

    /// Returns the initial boot of all monitors, if the run has it although the text does not.
    fn implicit_boot(&self) -> Option<Scripted> {
        let boot = Scripted { at: Time::ZERO, action: Action::Boot(Vec::new()), by: By::Author };
        let is_boot_implicit = self.run.timeline().first() == Some(&boot) && !self.run.script.contains(&boot);
        is_boot_implicit.then_some(boot)
    }

    /// Rewrites the lines that describe the cluster to match `scenario`. All other lines stay as they are.
    pub fn set_settings(&mut self, scenario: &Scenario) {
        self.set_text_from_controls(lines::with_settings(&self.text, &self.run, scenario));
    }

    /// Returns an edit that inserts a note and selects its `placeholder` text.
    pub fn add_note(&self, at: Time, placeholder: &str) -> TextEdit {
        let line = format!("note {} \"{placeholder}\"", format_duration(at.as_micros()));
        let mut edit = lines::insert(&self.text, at, &line);

        let closing_quote_offset = edit.range.start + edit.text.rfind('"').unwrap_or_default();
        edit.selection = closing_quote_offset - placeholder.len()..closing_quote_offset;
        edit
    }
}

/// Whether `text` is in the text format and describes `scenario`, apart from its seed and overlays.
fn describes_scenario(text: &str, scenario: &Scenario) -> bool {
    let partial_parse = parse_with_recovery(text);
    let Some(parsed) = partial_parse.scenario else { return false };
    let is_text_format = partial_parse.tree.is_some();
    is_text_format && Scenario { seed: scenario.seed, overlays: scenario.overlays, ..parsed } == *scenario
}

/// Returns the time to write in a new line: the current time, rounded up to 100, 10 or 1 ms. Uses the largest unit that
/// keeps the result before the next event.
pub fn rounded_now(player: &Player) -> Time {
    let now = player.now();
    let candidates = [100, 10, 1].map(|unit_ms| now.round_up(Span::from_ms(unit_ms)));
    let is_before_next_event = |at: &Time| player.next_at().is_none_or(|next_event_at| *at < next_event_at);
    candidates.into_iter().find(is_before_next_event).unwrap_or(now)
}
