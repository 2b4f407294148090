//! The model of the scenario editor. The text is the single source of truth: each action is inserted as a line, and the
//! run is then rebuilt from the text.

pub(crate) mod analysis;
pub(crate) mod assist;
pub(crate) mod expectations;
pub(crate) mod history;
mod lines;
pub(crate) mod problems;
pub(crate) mod store;
#[cfg(test)]
mod tests;

use crate::input::mask_secret_keys;
use crate::mon::Time;
use crate::player::Player;
use crate::scenario::recovery::parse_with_recovery;
use crate::scenario::syntax::characters::split_lines;
use crate::scenario::syntax::format_duration;
use crate::scenario::{Action, By, Scenario, Scripted};
use crate::text::{Phrase, Said};
use analysis::Analysis;
use assist::TextEdit;

/// The maximum number of skipped lines that a message lists. Beyond it, only their count is shown.
const MAX_LISTED_LINES: usize = 6;

/// A scenario's text, and the run that it describes.
pub struct Draft {
    text: String,
    analysis: Analysis,
    /// The scenario being played. If the text cannot run at all, this comes from the last text that could.
    run: Scenario,
    /// The actions that were written into the text, oldest first.
    insertions: Vec<Insertion>,
}

/// A user action that was written into the text, recorded so that it can be undone.
struct Insertion {
    action: Scripted,
    /// Each inserted line, and how often it occurred in the text right after insertion. A lower count later means that
    /// the author has edited or removed the line.
    lines: Vec<(String, usize)>,
}

impl Draft {
    /// Creates a draft. `fallback` is played until the text describes a runnable scenario.
    pub fn new(text: &str, fallback: &Scenario) -> Self {
        let mut draft = Self {
            text: String::new(),
            analysis: Analysis::default(),
            run: fallback.without_questions(),
            insertions: Vec::new(),
        };
        draft.set_text(
            split_lines(text.trim_start_matches('\u{feff}')).collect::<Vec<_>>().join("\n").replace('\r', " "),
        );
        draft
    }

    /// Creates a draft from a run. If `source` is the text that the run came from, its comments and layout are kept.
    pub fn from_run(player: &Player, source: Option<&str>) -> Self {
        let scenario = player.begun_anew(false);
        let Scenario { seed, overlays, .. } = scenario;
        let describes_run = |text: &&str| {
            let partial_parse = parse_with_recovery(text);
            let parsed_scenario = partial_parse.scenario.filter(|_| partial_parse.tree.is_some());
            parsed_scenario.is_some_and(|parsed| Scenario { seed, overlays, ..parsed } == scenario)
        };
        let built_in_text = Player::new(scenario.clone()).built_in().map(|entry| entry.text);
        let text =
            source.filter(describes_run).or(built_in_text).map_or_else(|| scenario.to_text_with_names(), str::to_owned);
        let mut draft = Self::new(&text, &scenario);
        draft.record_changes(player);
        draft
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

    pub fn set_text(&mut self, text: String) {
        self.analysis = Analysis::new(&text);
        self.text = text;
        if let Some(scenario) = &self.analysis.scenario {
            self.run = scenario.without_questions();
        }
    }

    /// Returns the text without skipped lines or secret keys, for links, embeds and exports.
    pub fn valid_text(&self) -> String {
        if self.analysis.scenario.is_none() {
            return self.run.to_text_with_names();
        }
        let lines = self.text.lines().enumerate().filter(|(index, _)| !self.analysis.skipped_lines.contains(index));
        let text: String = lines.flat_map(|(_, line)| [line, "\n"]).collect();
        let text = mask_secret_keys(&text).unwrap_or(text);
        [text.trim_start_matches('\n').trim_end(), "\n"].concat()
    }

    /// Says what [`Self::valid_text`] leaves out because of errors.
    pub fn omission(&self) -> Option<Said> {
        let number = |index: &usize| Phrase::verbatim("{n}").with("n", *index as u64 + 1);
        let lines = || Said::list(self.analysis.skipped_lines.iter().map(number), Phrase::ListAnd);
        Some(match self.analysis.skipped_lines.len() {
            _ if self.analysis.scenario.is_none() => Phrase::EditorCannotShare.into(),
            0 => return None,
            1 => Phrase::EditorSkipsLine.with("lines", lines()),
            2..=MAX_LISTED_LINES => Phrase::EditorSkipsLines.with("lines", lines()),
            count => Phrase::EditorSkipsMany.with("count", count as u64),
        })
    }

    /// Writes the user's actions and overlay changes into the text. `player` must be playing [`Self::run`].
    pub fn record_changes(&mut self, player: &Player) {
        if self.analysis.scenario.is_none() {
            return;
        }
        let mut text = lines::with_settings(&self.text, &self.run, player.scenario());
        for entry in player.script().iter().filter(|entry| entry.by == By::User) {
            let mut new_actions = vec![(entry.at, entry.action.clone())];
            // Any `boot` line turns off the implicit boot of all monitors, so write that boot out explicitly first.
            let boot = Scripted { at: Time::ZERO, action: Action::Boot(Vec::new()), by: By::Author };
            let is_boot_implicit = player.script().first() == Some(&boot) && !self.run.script.contains(&boot);
            if matches!(entry.action, Action::Boot(_)) && is_boot_implicit {
                new_actions.insert(0, (boot.at, boot.action));
            }
            let mut insertion = Insertion { action: entry.clone(), lines: Vec::new() };
            for (at, action) in new_actions {
                let line = self.run.action_line_with_names(at, &action);
                text = lines::insert(&text, at, &line).apply(&text);
                insertion.lines.push((line.clone(), lines::count_occurrences(&text, &line)));
            }
            self.insertions.push(insertion);
        }
        self.set_text(text);
    }

    /// Rewrites the lines that describe the cluster to match `scenario`. All other lines stay as they are.
    pub fn set_settings(&mut self, scenario: &Scenario) {
        self.set_text(lines::with_settings(&self.text, &self.run, scenario));
    }

    /// The action that [`Self::undo`] would remove.
    pub fn last_action(&self) -> Option<&Scripted> {
        self.last_intact_insertion_index().map(|index| &self.insertions[index].action)
    }

    /// Removes the line of the last action, and returns the action's time. Lines that the author has changed stay.
    pub fn undo(&mut self) -> Option<Time> {
        let Insertion { action, lines } = self.insertions.remove(self.last_intact_insertion_index()?);
        self.set_text(lines.iter().fold(self.text.clone(), |text, (line, _)| lines::remove_last(&text, line)));
        Some(action.at)
    }

    fn last_intact_insertion_index(&self) -> Option<usize> {
        let is_intact = |(line, count_at_insertion): &(String, usize)| {
            lines::count_occurrences(&self.text, line) >= *count_at_insertion
        };
        self.insertions.iter().rposition(|insertion| insertion.lines.iter().all(is_intact))
    }

    /// Returns an edit that inserts a note and selects its `placeholder` text.
    pub fn add_note(&self, at: Time, placeholder: &str) -> TextEdit {
        let mut edit = lines::insert(&self.text, at, &format!("note {} \"{placeholder}\"", format_duration(at.0)));
        let closing_quote_offset = edit.range.start + edit.text.rfind('"').unwrap_or_default();
        edit.selection = closing_quote_offset - placeholder.len()..closing_quote_offset;
        edit
    }
}

/// Returns the time to write in a new line: the current time, rounded up to 100, 10 or 1 ms. Uses the largest unit that
/// keeps the result before the next event.
pub fn rounded_now(player: &Player) -> Time {
    let candidates = [100_000, 10_000, 1_000].map(|unit_us| Time(player.now().0.next_multiple_of(unit_us)));
    candidates
        .into_iter()
        .find(|at| player.next_at().is_none_or(|next_event_at| *at < next_event_at))
        .unwrap_or(player.now())
}
