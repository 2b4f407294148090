//! Starts the page, and updates it when its element's configuration changes.

use std::cell::{OnceCell, RefCell};
use std::num::NonZeroU32;
use std::rc::Rc;

use monscope_core::internal::{Practice, StoryStart};
use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Call, Problem};
use monscope_core::scenario::links::share_link::read_in_part;
use monscope_core::scenario::{DocError, Place, gallery};
use monscope_core::sim::EventId;
use monscope_core::view::wording::{Lang, Line, Phrase};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::html;

use super::attributes::ElementConfig;
use super::events::ElementEvents;
use super::root::Root;
use crate::page::app::{App, InitialState};
use crate::page::browser::prefers_reduced_motion;
use crate::page::dialogs::share;
use crate::page::navigation::{EntryState, SavedRun, example_change, open_url};
use crate::page::stage::ring::Ring;
use crate::page::state::case::CaseChange;
use crate::page::state::{Change, EditorHandle, Notice, RunHandle, UiState, View, VisibleParts};
use crate::page::troubleshoot::{opens_report, prepare_document};

/// The application running in one `<mon-scope>` element.
pub struct Page {
    initial_state: Rc<InitialState>,
    root: Root,
    host: HtmlElement,
    config: RefCell<ElementConfig>,
    events: ElementEvents,
    document: RefCell<String>,
}

impl Page {
    /// Renders the page into `container`. For `document`, see [`ElementConfig::read`]. The run continues from
    /// `preview_ms`, the time that the preview animation has reached.
    pub fn mount(
        host: HtmlElement,
        container: &HtmlElement,
        document: &str,
        preview_ms: Option<f64>,
        lang: Lang,
    ) -> Result<Self, Problem> {
        let requested_config = ElementConfig::read(&host, document);
        let mut config = requested_config.clone();
        let mut saved_run = config.standalone.then(SavedRun::load_after_reload).flatten();
        let is_restored = saved_run.is_some();
        let view = saved_run.as_ref().map_or(View::for_mode(config.url.requested_mode()), SavedRun::view);
        if let Some(saved_run) = &mut saved_run {
            config.scenario().into_iter().for_each(|lesson| saved_run.translate(lesson));
            config.url.options = saved_run.page_options(&config.url.options);
        }
        let mut ui = UiState {
            lang,
            view,
            theme: config.url.options.theme,
            parts: VisibleParts::from_options(&config.url.options, config.standalone),
            editor: EditorHandle::new(config.standalone, requested_config.url.options.text.clone()),
            ..UiState::default()
        };
        let story_start = config.url.story_start(config.standalone);
        ui.auto_advance =
            story_start == Some(StoryStart::Paused) && config.url.should_autoplay(config.standalone) && !is_restored;
        ui.is_presenting = config.url.options.presents;
        let parse_result = config.scenario();
        let text = config.url.options.text.as_deref().filter(|_| parse_result.is_ok()).map(Rc::from);
        let mut scenario = match parse_result {
            Ok(scenario) => scenario,
            // If the scenario in a URL is damaged, load its valid part. Embedded elements report the error instead, so
            // that the page's author notices it.
            Err(_) if config.standalone => {
                let (valid_part, errors) = config.url.options.text.as_deref().map(read_in_part).unwrap_or_default();
                config.errors.extend(errors);
                valid_part.unwrap_or_else(gallery::first)
            }
            Err(error) => return Err(Problem::new(&error, ui.lang)),
        };
        let default_start;
        (default_start, ui.notice) = prepare_document(&mut scenario, ui.lang);
        if is_restored {
            // Drop the notice, because it was already shown before the reload.
            ui.notice = None;
        } else {
            let stays_in_run_view = config.url.prefers_run_view();
            ui.case.apply(CaseChange::DocumentLoaded { stays_in_run_view, text });
            if !stays_in_run_view && ui.parts.has_all() && opens_report(&scenario) {
                ui.view = View::Troubleshoot;
            }
        }
        if view == View::Troubleshoot
            && let Some(change) = example_change(&config.url, &ui.case)
        {
            ui.case.apply(change);
        }
        let run = RunHandle::new(scenario);
        if let Some(SavedRun { scenario, held_story: Some(story), .. }) = &saved_run {
            run.story().load_saved(scenario, Some(story), &EntryState::current().lesson_bookmark);
        } else if config.standalone {
            run.story().restore_bookmark(&EntryState::current().lesson_bookmark);
        }
        saved_run.iter().flat_map(|saved_run| saved_run.case_changes(&run)).for_each(|change| ui.case.apply(change));
        run.set_real_time_speed(config.url.options.speed_milli);
        let should_play = open_url(&config.url, &run, default_start, config.standalone, view == View::Run);
        share::apply_selection(&config.url.options, &run, &mut ui);
        if run.seek_progress().is_some() {
            // Select the linked event even though it does not exist yet: the background seek will produce it.
            ui.selected_event = config.url.options.event.and_then(NonZeroU32::new).map(EventId);
        }
        let ring = Ring::new(container, &run, lang).ok_or_else(|| cannot_render_error(lang))?;
        if let Some(mut combined_notice) = error_notice(&config.errors, ui.lang) {
            let earlier_notice = ui.notice.take().into_iter();
            combined_notice.lines.extend(earlier_notice.flat_map(|notice| notice.lines));
            ui.notice = Some(combined_notice);
        }
        run.set_autoplay_disabled(requested_config.url.options.autoplay == Some(false));
        let events = ElementEvents::new(host.clone(), &run, lang);
        events.report_errors(&config.errors);
        if let Some(preview_ms) = preview_ms {
            // Catch up with the preview animation by simulating rather than seeking, so that listeners receive every
            // event. Ignore the error for a time that has already passed.
            let _ = run.handle_call(Call::RunUntil(Time::from_ms(preview_ms as u64)));
        }
        if config.standalone && ui.view == View::Run {
            open_practice(&config, &run, &mut ui);
        }
        let autoplay = should_play && !run.is_practicing();
        if config.standalone {
            SavedRun::offer_previous_for_undo(&run);
        }
        let is_front_page = story_start == Some(StoryStart::Playing);
        let last_run = is_front_page.then(SavedRun::load_last_changed).flatten().map(Rc::new);
        let (standalone, dispatcher) = (config.standalone, OnceCell::new());
        let initial_state =
            Rc::new(InitialState { run, ring, ui, autoplay, standalone, is_restored, last_run, dispatcher });
        let root = Root::acquire(container, html! { <App initial_state={&initial_state} /> })
            .ok_or_else(|| cannot_render_error(lang))?;
        let ring = initial_state.ring.clone();
        // Measure the cluster view right after yew's first render, because the resize observer does not fire until the
        // next frame.
        spawn_local(async move { ring.update_size() });
        Ok(Self {
            initial_state,
            root,
            host,
            config: RefCell::new(requested_config),
            events,
            document: RefCell::new(document.to_owned()),
        })
    }

    pub fn run(&self) -> &RunHandle {
        &self.initial_state.run
    }

    pub fn lang(&self) -> Lang {
        self.initial_state.ui.lang
    }

    pub fn unmount(self) {
        self.root.release();
    }

    /// Applies the options that have changed, and leaves the rest of the state as the user set it.
    pub fn update(&self, document: &str) {
        // Ignore updates that are caused only by the standalone page rewriting its own URL.
        if self.document.replace(document.to_owned()) == document && self.initial_state.standalone {
            return;
        }
        let config = ElementConfig::read(&self.host, document);
        let previous_config = self.config.replace(config.clone());
        let mut errors = config.errors.clone();
        let (run, lang) = (self.run(), self.initial_state.ui.lang);
        let mut needs_load = config.has_different_run(&previous_config);
        let mut start_time = Time::ZERO;
        if needs_load {
            match config.scenario() {
                Ok(mut scenario) => {
                    let notice;
                    (start_time, notice) = prepare_document(&mut scenario, lang);
                    run.show_recording(None);
                    run.load(scenario);
                    self.initial_state.ui.editor.set_source(config.url.options.text.clone());
                    run.set_src(config.url.src.as_deref().map(Into::into));
                    self.dispatch(Change::RunLoaded);
                    self.dispatch(Change::Notice(notice));
                    let text = config.url.options.text.as_deref().map(Rc::from);
                    self.dispatch(Change::Case(CaseChange::DocumentLoaded {
                        stays_in_run_view: config.url.prefers_run_view(),
                        text,
                    }));
                }
                Err(error) => {
                    if !errors.contains(&error) {
                        errors.push(error);
                    }
                    needs_load = false;
                }
            }
        }
        let (new, old) = (&config.url.options, &previous_config.url.options);
        run.set_autoplay_disabled(new.autoplay == Some(false));
        if new.speed_milli != old.speed_milli {
            run.set_real_time_speed(new.speed_milli);
        }
        let start_time = new.at.unwrap_or(start_time);
        if needs_load && start_time > Time::ZERO || new.at != old.at {
            run.story().skip_questions_before(start_time);
            run.go_to(start_time);
        } else if needs_load && run.story().has_questions() {
            run.story().go_to_first_step();
        }
        if needs_load || new.autoplay != old.autoplay {
            run.set_playing(config.url.should_autoplay(config.standalone) && !prefers_reduced_motion());
        }
        if new.waits_at_notes != old.waits_at_notes {
            run.story().set_pauses_at_notes(config.url.story_start(config.standalone).map(|_| Time::ZERO));
        }
        if new.presents != old.presents {
            self.dispatch(Change::SetPresenting(new.presents));
        }
        if new.theme != old.theme {
            self.dispatch(Change::Theme(new.theme));
        }
        self.dispatch(Change::SetVisibleParts(VisibleParts::from_options(new, config.standalone)));
        if let Some(notice) = error_notice(&errors, lang) {
            self.dispatch(Change::Notice(Some(notice)));
        }
        self.events.report_errors(&errors);
    }

    fn dispatch(&self, change: Change) {
        if let Some(dispatcher) = self.initial_state.dispatcher.get() {
            dispatcher.dispatch(change);
        }
    }
}

/// Resumes Practice after a reload, or starts it if the URL asks for it.
fn open_practice(config: &ElementConfig, run: &RunHandle, ui: &mut UiState) {
    let EntryState { index, practice_bookmark, .. } = EntryState::current();
    let was_stopped = index.is_some() && practice_bookmark.is_empty();
    if !run.resume_practice(&practice_bookmark)
        && config.url.opens_practice
        && !was_stopped
        && !run.start_practice(|player| Practice::new(player, ui.selected, config.url.options.at.unwrap_or_default()))
    {
        ui.notice.get_or_insert_default().lines.push(ui.lang.plain(run.with_player(Practice::refusal)));
    }
}

/// Returns the error for a browser that cannot create the elements or canvases that the page needs.
pub(super) fn cannot_render_error(lang: Lang) -> Problem {
    Problem::new(&DocError::new(Place::NOWHERE, Phrase::CallUndrawable), lang)
}

fn error_notice(errors: &[DocError], lang: Lang) -> Option<Notice> {
    let lines: Vec<Line> = errors.iter().map(|error| Line::plain(error.text(lang))).collect();
    (!lines.is_empty()).then_some(Notice { is_error: true, lines })
}
