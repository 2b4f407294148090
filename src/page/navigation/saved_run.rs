//! The format of a saved run, and how it is opened again after a reload.
//!
//! A saved run has three parts, separated by line breaks: `+` (changed) or `-`, followed by the URL's parameters; the
//! position, as the fragment of a link; and the scenario. A story in which the user has acted is stored with the
//! position, as a second scenario.

use js_sys::{Reflect, decode_uri_component, encode_uri_component};
use monscope_core::lesson::LessonPath;
use monscope_core::scenario::{Scenario, parse};
use monscope_diagnosis::troubleshoot::cluster_key;
use monscope_view::page_url::{Mode, PageUrl};
use web_sys::window;

use super::EntryState;
use super::run_store::RunStore;
use crate::browser::{StorageHandle, address};
use crate::state::case::CaseChange;
use crate::state::{RunHandle, Theme, View};

#[derive(Clone, Default, PartialEq)]
pub(crate) struct SavedRun {
    /// Whether the run differs from the one that `url` opens.
    pub is_changed: bool,
    pub(super) url: PageUrl,
    pub(super) position: PageUrl,
    pub(super) view: View,
    pub(super) src: Option<String>,
    /// The label of the fix that this run simulates, if any.
    pub(super) simulation_label: Option<String>,
    /// Whether the run was made from the user's evidence. The scenario of a simulation of logs does not show that.
    pub(super) is_derived: bool,
    /// The progress in the lesson, as encoded by `Lesson::bookmark`.
    pub(super) lesson_bookmark: String,
    /// `None` if an earlier release has saved the run.
    pub theme: Option<Theme>,
    pub scenario: Scenario,
    pub held_story: Option<Scenario>,
}

impl SavedRun {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (changed_flag, text) = text.split_at_checked(1)?;
        let (url, text) = text.split_once('\n')?;
        let (position, scenario_text) = text.split_once('\n')?;
        let fields = position.trim_start_matches('#');
        let mut position = PageUrl::parse(&format!("#{fields}"));

        Some(Self {
            is_changed: changed_flag == "+",
            url: PageUrl::parse(url),
            view: View::for_mode(position.mode.take()),
            src: position.src.take(),
            theme: read_field(fields, "theme").map(|_| position.theme),
            position,
            lesson_bookmark: read_field(fields, "bookmark").unwrap_or_default(),
            simulation_label: read_field(fields, "simulation"),
            is_derived: read_field(fields, "derived").is_some(),
            scenario: parse(scenario_text).ok()?,
            held_story: read_field(fields, "story").and_then(|text| parse(&text).ok()),
        })
    }

    pub(super) fn to_text(&self) -> String {
        let position = PageUrl { mode: self.view.mode(), src: self.src.clone(), ..self.position.clone() };
        let mut fields = position.to_fragment(None).trim_start_matches('#').to_owned();
        if let Some(theme) = self.theme {
            fields += &format_field("theme", theme.name());
        }
        if !self.lesson_bookmark.is_empty() {
            fields += &format_field("bookmark", &self.lesson_bookmark);
        }
        if let Some(label) = &self.simulation_label {
            fields += &format_field("simulation", label);
        }
        if self.is_derived {
            fields += &format_field("derived", "1");
        }
        if let Some(story) = &self.held_story {
            fields += &format_field("story", &story.to_text());
        }

        let changed_flag = if self.is_changed { "+" } else { "-" };
        format!("{changed_flag}{}\n{fields}\n{}", self.url.to_fragment(None), self.scenario.to_text())
    }

    /// Loads the run that was shown at this URL, if the page was just reloaded or reached with Back or Forward.
    pub(crate) fn load_after_reload(storage: &StorageHandle) -> Option<Self> {
        let store = RunStore(storage);
        let entry_run = EntryState::current().index.and_then(|index| store.entry(index));
        entry_run.into_iter().chain(store.unloaded_run()).find(Self::matches_reloaded_page)
    }

    /// Takes the text of `lesson`, if the URL now names another translation with the same notes and questions.
    pub(crate) fn translate(&mut self, lesson: Scenario) {
        let story = self.held_story.as_mut().unwrap_or(&mut self.scenario);
        if self.url.src != address::current_url().src && has_same_outline(story, &lesson) {
            replace_text(story, lesson);
        }
    }

    /// Returns the options that open this run, with the appearance settings of `base_options`.
    pub(crate) fn page_options(&self, base_options: &PageUrl) -> PageUrl {
        PageUrl { scenario: None, seed: None, text: Some(self.scenario.to_text()), ..self.with_position(base_options) }
    }

    /// Returns `options` with this run's moment, playback and open panel.
    pub(crate) fn with_position(&self, options: &PageUrl) -> PageUrl {
        let PageUrl { at, events, autoplay, speed_milli, waits_at_notes, panel, .. } = self.position;
        let waits_at_notes = waits_at_notes.or(options.waits_at_notes);
        let panel = panel.or(options.panel);
        PageUrl { at, events, autoplay, speed_milli, waits_at_notes, panel, ..options.clone() }
    }

    /// Returns the changes that mark a restored run as a simulation derived from the user's evidence, if it is one.
    pub(crate) fn case_changes(&self, run: &RunHandle) -> Vec<CaseChange> {
        let is_simulation = self.view == View::Run && self.url.requested_mode() == Some(Mode::Troubleshoot);
        if !is_simulation && !self.is_derived {
            return Vec::new();
        }

        let mut changes = vec![CaseChange::MarkDerived(cluster_key(&self.scenario))];
        if let Some(label) = &self.simulation_label {
            changes.push(CaseChange::SimulationStarted(label.clone(), run.revision().loads));
        }
        changes
    }

    pub(crate) const fn view(&self) -> View {
        self.view
    }

    /// Lets Undo bring back a run that the user changed before opening another URL in this tab.
    pub(crate) fn offer_previous_for_undo(storage: &StorageHandle, run: &RunHandle) {
        let Some(saved_run) = RunStore(storage).unloaded_run() else { return };
        if !saved_run.is_changed || saved_run.matches_reloaded_page() {
            return;
        }

        let Self { scenario, held_story, position, lesson_bookmark, .. } = saved_run;
        let moment = (position.at.unwrap_or_default(), position.events);
        let was_playing = position.autoplay == Some(true);
        run.push_previous(scenario, held_story, moment, was_playing, lesson_bookmark);
    }

    fn matches_reloaded_page(&self) -> bool {
        matches!(navigation_type().as_deref(), Some("reload" | "back_forward"))
            && without_language(self.url.clone()) == without_language(address::current_url())
    }
}

/// Returns how the browser reached this page, such as `navigate` or `reload`.
fn navigation_type() -> Option<String> {
    let navigation = window()?.performance()?.get_entries_by_type("navigation").get(0);
    Reflect::get(&navigation, &"type".into()).ok()?.as_string()
}

/// Whether two lessons have the same number of notes, of questions, and of answers to each question.
fn has_same_outline(a: &Scenario, b: &Scenario) -> bool {
    a.notes.len() == b.notes.len()
        && a.questions.len() == b.questions.len()
        && a.questions.iter().zip(&b.questions).all(|(a, b)| a.answers.len() == b.answers.len())
}

/// Gives `story` the wording of `lesson`, which has the same outline. The answers' actions are not copied, because the
/// script of a saved run can already contain them.
fn replace_text(story: &mut Scenario, lesson: Scenario) {
    story.title = lesson.title;
    for (note, new_note) in story.notes.iter_mut().zip(lesson.notes) {
        note.at = new_note.at;
        note.text = new_note.text;
    }

    for (question, new_question) in story.questions.iter_mut().zip(lesson.questions) {
        question.at = new_question.at;
        question.prompt = new_question.prompt;
        for (answer, new_answer) in question.answers.iter_mut().zip(new_question.answers) {
            answer.text = new_answer.text;
            answer.is_correct = new_answer.is_correct;
            answer.explanation = new_answer.explanation;
        }
    }
}

/// Reads a field that the position has in storage, but not in a URL.
fn read_field(fields: &str, name: &str) -> Option<String> {
    let value = fields.split('&').find_map(|field| field.strip_prefix(name)?.strip_prefix('='))?;
    decode_uri_component(value).ok().map(String::from)
}

fn format_field(name: &str, value: &str) -> String {
    format!("&{name}={}", String::from(encode_uri_component(value)))
}

/// Returns the parts of a URL that a change of language keeps. Of a lesson's path, that is the folder.
fn without_language(url: PageUrl) -> PageUrl {
    let src = url.src.map(|src| LessonPath::parse(&src).map_or(src, |path| path.course + &path.name));
    PageUrl { src, lang: None, theme: Theme::Auto, ..url }
}
