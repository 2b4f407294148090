//! Runs in the browser's storage: one for each history entry, one for a reload, and the last that the user changed.
//!
//! Each saved run has three parts, separated by line breaks: `+` (changed) or `-`, followed by the URL's parameters;
//! the position, as the fragment of a link; and the scenario. If storage is unavailable or full, the page opens the run
//! that its URL names. A story in which the user has acted is stored with the position, as a second scenario.

use std::cell::RefCell;

use js_sys::{Reflect, decode_uri_component, encode_uri_component};
use monscope_core::lesson::LessonPath;
use monscope_core::page_url::{Mode, PageUrl};
use monscope_core::scenario::{Scenario, parse};
use monscope_core::text::stable_hash;
use monscope_core::view::case::cluster_key;
use web_sys::{Storage, window};

use crate::page::browser::{address, site};
use crate::page::state::case::CaseChange;
use crate::page::state::{RunHandle, View};

/// The session storage key of the run that was shown when the page was last unloaded.
const UNLOADED_RUN_KEY: &str = "monscope-run";
/// The local storage key of the last run that the user changed.
const LAST_CHANGED_RUN_KEY: &str = "monscope-last";
/// Number of storage keys for history entries. Browsers keep about 50 entries per tab, so older keys can be reused.
const MAX_HISTORY_ENTRIES: u32 = 64;

thread_local! {
    /// The history entries that must not be stored, by index. Back still needs them.
    static UNSTORED_ENTRIES: RefCell<Vec<(u32, SavedRun)>> = const { RefCell::new(Vec::new()) };
}

#[derive(Clone, PartialEq)]
pub(crate) struct SavedRun {
    /// Whether the run differs from the one that `url` opens.
    pub(super) is_changed: bool,
    /// False for a real cluster in a page on disk, whose storage other local files can read.
    pub(super) is_storable: bool,
    pub(super) url: PageUrl,
    pub(super) position: PageUrl,
    pub(super) view: View,
    pub(super) src: Option<String>,
    /// The label of the fix that this run simulates, if any.
    pub(super) simulation_label: Option<String>,
    pub scenario: Scenario,
    pub held_story: Option<Scenario>,
}

impl SavedRun {
    fn parse(text: &str) -> Option<Self> {
        let (changed_flag, text) = text.split_at_checked(1)?;
        let (url, text) = text.split_once('\n')?;
        let (position, scenario_text) = text.split_once('\n')?;
        let fields = position.trim_start_matches('#');
        let mut position = PageUrl::parse(&format!("#{fields}"));

        Some(Self {
            is_changed: changed_flag == "+",
            is_storable: true,
            url: PageUrl::parse(url),
            view: View::for_mode(position.mode.take()),
            src: position.src.take(),
            position,
            simulation_label: read_field(fields, "simulation"),
            scenario: parse(scenario_text).ok()?,
            held_story: read_field(fields, "story").and_then(|text| parse(&text).ok()),
        })
    }

    fn to_text(&self) -> String {
        let position = PageUrl { mode: self.view.mode(), src: self.src.clone(), ..self.position.clone() };
        let mut fields = position.to_fragment(None).trim_start_matches('#').to_owned();
        if let Some(label) = &self.simulation_label {
            fields += &format_field("simulation", label);
        }
        if let Some(story) = &self.held_story {
            fields += &format_field("story", &story.to_text());
        }

        let changed_flag = if self.is_changed { "+" } else { "-" };
        format!("{changed_flag}{}\n{fields}\n{}", self.url.to_fragment(None), self.scenario.to_text())
    }

    /// Loads the run that the user had modified at this URL, if the page was just reloaded or reached with Back or
    /// Forward.
    pub(crate) fn load_after_reload() -> Option<Self> {
        Self::load_from_last_unload().filter(Self::matches_reloaded_page)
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
        let PageUrl { at, events, autoplay, speed_milli, waits_at_notes, .. } = self.position;
        let text = Some(self.scenario.to_text());
        let waits_at_notes = waits_at_notes.or(base_options.waits_at_notes);
        PageUrl {
            scenario: None,
            seed: None,
            text,
            at,
            events,
            autoplay,
            speed_milli,
            waits_at_notes,
            ..base_options.clone()
        }
    }

    /// Returns the changes that mark a restored run as a simulation derived from the user's evidence, if it is one.
    pub(crate) fn case_changes(&self, run: &RunHandle) -> Vec<CaseChange> {
        if self.view != View::Run || self.url.requested_mode() != Some(Mode::Troubleshoot) {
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
    pub(crate) fn offer_previous_for_undo(run: &RunHandle) {
        let Some(saved_run) = Self::load_from_last_unload() else { return };
        if !saved_run.is_changed || saved_run.matches_reloaded_page() {
            return;
        }

        let Self { scenario, held_story, position, .. } = saved_run;
        let moment = (position.at.unwrap_or_default(), position.events);
        let was_playing = position.autoplay == Some(true);
        run.push_previous(scenario, held_story, moment, was_playing);
    }

    pub(crate) fn load_last_changed() -> Option<Self> {
        Self::load(window()?.local_storage().ok()?, LAST_CHANGED_RUN_KEY)
    }

    pub(super) fn load_entry(entry_index: u32) -> Option<Self> {
        let unstored_run = UNSTORED_ENTRIES
            .with_borrow(|entries| entries.iter().find(|(index, _)| *index == entry_index).map(|(_, run)| run.clone()));
        let saved_run = unstored_run.or_else(|| Self::load(session_storage(), &entry_key(entry_index)))?;
        (saved_run.url == address::current_url()).then_some(saved_run)
    }

    pub(super) fn save_entry(&self, entry_index: u32) {
        UNSTORED_ENTRIES.with_borrow_mut(|entries| {
            entries.retain(|(index, _)| *index != entry_index);
            if !self.is_storable {
                entries.push((entry_index, self.clone()));
            }
        });
        store_or_remove(session_storage(), &entry_key(entry_index), Some(self));
    }

    pub(super) fn save_on_unload(&self) {
        store_or_remove(session_storage(), UNLOADED_RUN_KEY, self.is_changed.then_some(self));
    }

    pub(super) fn save_last_changed(&self) {
        store_or_remove(window().and_then(|window| window.local_storage().ok()?), LAST_CHANGED_RUN_KEY, Some(self));
    }

    fn load_from_last_unload() -> Option<Self> {
        Self::load(session_storage(), UNLOADED_RUN_KEY)
    }

    fn load(storage: Option<Storage>, key: &str) -> Option<Self> {
        let text = storage?.get_item(&scoped_key(key)).ok().flatten()?;
        Self::parse(&text)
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
    PageUrl { src, lang: None, ..url }
}

fn entry_key(entry_index: u32) -> String {
    format!("{UNLOADED_RUN_KEY}-{}", entry_index % MAX_HISTORY_ENTRIES)
}

/// Gives each local or exported file its own keys, because the same parameters open other content in each of them.
fn scoped_key(key: &str) -> String {
    let is_shared = site::is_on_disk() || site::is_single_file();
    if is_shared { format!("{key}@{}", stable_hash(&site::document_url())) } else { key.to_owned() }
}

/// Returns the session storage, except in a frame, because all frames of a tab would share it.
fn session_storage() -> Option<Storage> {
    if super::is_top_level() { window()?.session_storage().ok().flatten() } else { None }
}

fn store_or_remove(storage: Option<Storage>, key: &str, run: Option<&SavedRun>) {
    let Some(storage) = storage else { return };
    let key = &scoped_key(key);
    let is_stored = match run {
        Some(run) if run.is_storable => storage.set_item(key, &run.to_text()).is_ok(),
        _ => false,
    };

    // Also remove the stored run if writing fails, so that an outdated run is never restored.
    if !is_stored {
        let _ = storage.remove_item(key);
    }
}
