//! Starts the page, and updates it when its element's configuration changes.

use std::cell::{OnceCell, RefCell};
use std::num::NonZeroU32;
use std::rc::Rc;

use monscope_core::lesson;
use monscope_core::mon::Time;
use monscope_core::player::api::calls::Problem;
use monscope_core::scenario::links::share_link::read_valid_lines;
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::scenario::{Scenario, gallery};
use monscope_core::sim::EventId;
use monscope_core::text::{Lang, Line};
use monscope_view::page_url::{PageUrl, StoryStart};
use monscope_view::playback::PlaybackCommand;
use monscope_view::session::store::SavedPage;
use monscope_view::session::{Command, Opening, Start};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::html;

use super::attributes::ElementConfig;
use super::events::ElementEvents;
use super::initial_run::{continue_history, open_run, restore_after_reload, restore_run};
use super::preview::PreviewPosition;
use super::root::Root;
use crate::app::{App, InitialState};
use crate::browser::{Handover, StorageHandle, prefers_reduced_motion};
use crate::dialogs::share;
use crate::navigation::{EntryState, RunStore, example_change};
use crate::phrase;
use crate::stage::ring::Ring;
use crate::state::case::CaseChange;
use crate::state::{Change, EditorHandle, FirstScreen, Notice, RunHandle, UiState, View, VisibleParts};
use crate::troubleshoot::{opens_report, prepare_document};

/// The application running in one `<mon-scope>` element.
pub(crate) struct Page {
    initial_state: Rc<InitialState>,
    root: Root,
    host: HtmlElement,
    config: RefCell<ElementConfig>,
    events: ElementEvents,
    document: RefCell<String>,
}

impl Page {
    /// Renders the page into `container`. For `document`, see [`ElementConfig::read`]. The run continues from
    /// where its `preview` is.
    pub(crate) fn mount(
        host: HtmlElement,
        container: &HtmlElement,
        document: &str,
        preview: Option<PreviewPosition>,
        lang: Lang,
    ) -> Result<Self, Problem> {
        // A saved run overrides options in `config`. Later updates are compared with `requested_config`.
        let requested_config = ElementConfig::read(&host, document);
        let mut config = requested_config.clone();
        let standalone = config.standalone;
        let handover = if standalone { EntryState::take_handover() } else { Handover::default() };
        let storage = StorageHandle::new(standalone, &handover);
        let mut bookmark = EntryState::current().lesson_bookmark;
        let saved_page = restore_after_reload(&mut config, &mut bookmark, &storage);
        let changed_page = saved_page.as_ref().filter(|saved_page| saved_page.is_changed);
        let is_restored = changed_page.is_some();
        let requested_view = View::for_mode(changed_page.map_or(config.url.requested_mode(), |page| page.options.mode));

        let mut ui = initial_ui(&config, lang, requested_view, &storage);
        ui.editor = EditorHandle::new(&storage, requested_config.url.text.clone());
        ui.auto_advance = !is_restored && advances_automatically(&requested_config);
        if requested_config.url.opens_first_screen(standalone) {
            ui.first_screen = FirstScreen::Reduced;
        }

        let (run, mut should_play) = if let Some(saved_page) = changed_page {
            restore_run(saved_page, &mut ui)
        } else {
            let (scenario, default_start) =
                read_document(&mut config, &mut ui).map_err(|error| Problem::new(&error, lang))?;
            match &saved_page {
                Some(saved_page) => restore_run(saved_page, &mut ui),
                None => open_run(scenario, &config, bookmark, default_start, requested_view),
            }
        };
        if requested_view == View::Troubleshoot
            && let Some(change) = example_change(&config.url, &ui.case)
        {
            ui.case.apply(change);
        }

        select_from_url(&config.url, &run, &mut ui);
        let ring = Ring::new(container, &run, lang).ok_or_else(|| cannot_render_error(lang))?;
        prepend_errors(&config.errors, &mut ui);
        run.set_autoplay_disabled(requested_config.url.autoplay == Some(false));

        let events = ElementEvents::new(host.clone(), &run, lang);
        events.report_errors(&config.errors);
        if let Some(preview) = preview
            && saved_page.is_none()
        {
            preview.move_run(&run);
            should_play = preview.is_playing();
        }

        continue_history(&run, &config, &mut ui);
        if standalone && ui.view == View::Run {
            open_practice(&config, &run, &mut ui);
        }
        let autoplay = should_play && !run.is_practicing();
        let last_run = if is_restored { None } else { last_run_to_offer(&requested_config, &storage) };

        let dispatcher = OnceCell::new();
        let initial_state =
            Rc::new(InitialState { run, ring, ui, autoplay, standalone, is_restored, last_run, dispatcher });
        let root = render_app(container, &initial_state).ok_or_else(|| cannot_render_error(lang))?;
        Ok(Self {
            initial_state,
            root,
            host,
            config: RefCell::new(requested_config),
            events,
            document: RefCell::new(document.to_owned()),
        })
    }

    pub(crate) fn run(&self) -> &RunHandle {
        &self.initial_state.run
    }

    pub(crate) fn lang(&self) -> Lang {
        self.initial_state.ui.lang
    }

    pub(crate) fn unmount(self) {
        self.root.release();
    }

    /// Applies the options that have changed, and leaves the rest of the state as the user set it.
    pub(crate) fn update(&self, document: &str) {
        let previous_document = self.document.replace(document.to_owned());
        // Ignore updates that are caused only by the standalone page rewriting its own URL.
        if previous_document == document && self.initial_state.standalone {
            return;
        }

        let config = ElementConfig::read(&self.host, document);
        let previous_config = self.config.replace(config.clone());
        let mut errors = config.errors.clone();
        let mut new_run_start = None;
        if config.has_different_run(&previous_config) {
            match config.scenario() {
                Ok(scenario) => new_run_start = Some(self.load(scenario, &config)),
                Err(error) if errors.contains(&error) => {}
                Err(error) => errors.push(error),
            }
        }
        self.update_playback(&config, &previous_config.url, new_run_start);
        self.update_appearance(&config, &previous_config.url);

        if let Some(notice) = error_notice(&errors, self.lang()) {
            self.dispatch(Change::Notice(Some(notice)));
        }
        self.events.report_errors(&errors);
    }

    /// Replaces the run. Returns the time at which it opens if the options name none.
    fn load(&self, mut scenario: Scenario, config: &ElementConfig) -> Time {
        let url = &config.url;
        let (default_start, notice) = prepare_document(&mut scenario, self.lang());

        let src = url.src.as_deref().map(Into::into);
        self.run().send(Command::Reset(Box::new(Opening { scenario, src, start: Start::Paused(Time::ZERO) })));
        self.initial_state.ui.editor.set_source(url.text.clone());

        self.dispatch(Change::RunLoaded);
        self.dispatch(Change::Notice(notice));
        let text = url.text.as_deref().map(Rc::from);
        self.dispatch(Change::Case(CaseChange::DocumentLoaded { stays_in_run_view: url.prefers_run_view(), text }));
        default_start
    }

    /// `new_run_start` is the result of [`Self::load`], if this update has replaced the run.
    fn update_playback(&self, config: &ElementConfig, old: &PageUrl, new_run_start: Option<Time>) {
        let run = self.run();
        let new = &config.url;
        let is_new_run = new_run_start.is_some();

        run.set_autoplay_disabled(new.autoplay == Some(false));
        if new.speed_milli != old.speed_milli {
            run.play(PlaybackCommand::SetRealTimeSpeed(new.speed_milli));
        }

        let start_time = new.at.or(new_run_start).unwrap_or(Time::ZERO);
        if (is_new_run && start_time > Time::ZERO) || new.at != old.at {
            run.send(Command::SeekPastQuestions((start_time, None)));
        } else if is_new_run && run.story().has_questions() {
            run.story().send(lesson::Command::GoTo(0));
        }

        if is_new_run || new.autoplay != old.autoplay {
            run.set_playing(config.url.should_autoplay(config.standalone) && !prefers_reduced_motion());
        }
        if new.waits_at_notes != old.waits_at_notes {
            run.send(Command::SetPausesAtNotes(config.url.story_start(config.standalone).is_some()));
        }
    }

    fn update_appearance(&self, config: &ElementConfig, old: &PageUrl) {
        let new = &config.url;
        if new.is_presentation != old.is_presentation {
            self.dispatch(Change::SetPresenting(new.is_presentation));
        }
        if new.theme != old.theme {
            self.dispatch(Change::Theme(new.theme));
        }
        self.dispatch(Change::SetVisibleParts(VisibleParts::from_options(new, config.standalone)));
    }

    fn dispatch(&self, change: Change) {
        if let Some(dispatcher) = self.initial_state.dispatcher.get() {
            dispatcher.dispatch(change);
        }
    }
}

/// Returns the UI state that the options ask for.
fn initial_ui(config: &ElementConfig, lang: Lang, view: View, storage: &StorageHandle) -> UiState {
    let url = &config.url;
    UiState {
        lang,
        view,
        theme: url.theme,
        parts: VisibleParts::from_options(url, config.standalone),
        storage: storage.clone(),
        is_presenting: url.is_presentation,
        ..UiState::default()
    }
}

/// Whether the options ask for a story that goes through its notes by itself.
fn advances_automatically(ElementConfig { url, standalone, .. }: &ElementConfig) -> bool {
    url.story_start(*standalone) == Some(StoryStart::Paused) && url.should_autoplay(*standalone)
}

/// Returns the scenario to open and its default start time, and shows the remarks about it.
fn read_document(config: &mut ElementConfig, ui: &mut UiState) -> Result<(Scenario, Time), DocError> {
    let (mut scenario, text) = read_scenario(config)?;
    let (default_start, notice) = prepare_document(&mut scenario, ui.lang);
    ui.notice = notice;
    offer_for_diagnosis(config, &scenario, text, ui);
    Ok((scenario, default_start))
}

/// Returns the scenario to open, and its text unless only part of that could be parsed.
fn read_scenario(config: &mut ElementConfig) -> Result<(Scenario, Option<Rc<str>>), DocError> {
    let text = config.url.text.as_deref();
    match config.scenario() {
        Ok(scenario) => Ok((scenario, text.map(Rc::from))),
        // If the scenario in a URL is damaged, load its valid part. Embedded elements report the error instead, so
        // that the page's author notices it.
        Err(_) if config.standalone => {
            let (valid_part, errors) = text.map(read_valid_lines).unwrap_or_default();
            config.errors.extend(errors);
            Ok((valid_part.unwrap_or_else(gallery::first), None))
        }
        Err(error) => Err(error),
    }
}

/// Has Troubleshoot examine a newly loaded document, and starts in that view if the document opens as a report.
fn offer_for_diagnosis(config: &ElementConfig, scenario: &Scenario, text: Option<Rc<str>>, ui: &mut UiState) {
    let stays_in_run_view = config.url.prefers_run_view();
    ui.case.apply(CaseChange::DocumentLoaded { stays_in_run_view, text });
    if !stays_in_run_view && ui.parts.has_all() && opens_report(scenario) {
        ui.view = View::Troubleshoot;
    }
}

fn select_from_url(options: &PageUrl, run: &RunHandle, ui: &mut UiState) {
    share::apply_selection(options, run, ui);
    if run.seek_progress().is_some() {
        // Select the linked event even though it does not exist yet: the background seek will produce it.
        ui.selected_event = options.event.and_then(NonZeroU32::new).map(EventId);
    }
}

/// Puts `errors` at the top of the notice.
fn prepend_errors(errors: &[DocError], ui: &mut UiState) {
    let Some(mut notice) = error_notice(errors, ui.lang) else { return };
    if let Some(earlier_notice) = ui.notice.take() {
        notice.lines.extend(earlier_notice.lines);
    }
    ui.notice = Some(notice);
}

/// Returns the run from a previous visit, which only the front page offers to resume.
fn last_run_to_offer(config: &ElementConfig, storage: &StorageHandle) -> Option<Rc<SavedPage>> {
    let is_front_page = config.url.story_start(config.standalone) == Some(StoryStart::Playing);
    if is_front_page { RunStore(storage).last_run().map(Rc::new) } else { None }
}

fn render_app(container: &HtmlElement, initial_state: &Rc<InitialState>) -> Option<Root> {
    let root = Root::acquire(container, html! { <App {initial_state} /> })?;
    let ring = initial_state.ring.clone();
    // Measure the cluster view right after yew's first render, because the resize observer does not fire until the
    // next frame.
    spawn_local(async move { ring.update_size() });
    Some(root)
}

/// Resumes Practice after a reload, or starts it if the URL asks for it.
fn open_practice(config: &ElementConfig, run: &RunHandle, ui: &mut UiState) {
    let EntryState { index, practice_bookmark, .. } = EntryState::current();
    run.send(Command::ResumePractice(practice_bookmark.clone()));
    let has_resumed = run.is_practicing();
    // The page has written this history entry before, and Practice was not running then.
    let was_stopped = index.is_some() && practice_bookmark.is_empty();
    if has_resumed || was_stopped || !config.url.opens_practice {
        return;
    }

    let from = config.url.at.unwrap_or_default();
    if let Err(reason) = run.try_send(Command::StartPractice(ui.selected, from)) {
        ui.notice.get_or_insert_default().lines.push(reason.line(ui.lang));
    }
}

/// Returns the error for a browser that cannot create the elements or canvases that the page needs.
pub(super) fn cannot_render_error(lang: Lang) -> Problem {
    Problem::new(&DocError::new(Position::NOWHERE, phrase::CallUndrawable), lang)
}

fn error_notice(errors: &[DocError], lang: Lang) -> Option<Notice> {
    let lines: Vec<Line> = errors.iter().map(|error| Line::plain(error.text(lang))).collect();
    (!lines.is_empty()).then_some(Notice { is_error: true, lines })
}
