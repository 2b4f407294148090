//! Starts the page, and updates it when its element's configuration changes.

use std::cell::{OnceCell, RefCell};
use std::num::NonZeroU32;
use std::rc::Rc;

use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Call, Problem};
use monscope_core::scenario::links::share_link::read_in_part;
use monscope_core::scenario::{DocError, Place, gallery};
use monscope_core::sim::EventId;
use monscope_core::view::wording::{Lang, Line, Phrase};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::html;

use super::attributes::{Asked, Story};
use super::events::ElementEvents;
use super::root::Root;
use crate::page::app::{App, Opening};
use crate::page::browser::prefers_less_motion;
use crate::page::dialogs::share;
use crate::page::navigation::{EntryState, SANDBOX_START, SavedRun, example_change};
use crate::page::stage::ring::Ring;
use crate::page::state::case::CaseChange;
use crate::page::state::{Change, EditorHandle, Notice, Parts, RunHandle, Ui, View};
use crate::page::troubleshoot::{opened, opens_report};

pub struct Page {
    opening: Rc<Opening>,
    root: Root,
    host: HtmlElement,
    asked: RefCell<Asked>,
    events: ElementEvents,
    document: RefCell<String>,
}

impl Page {
    /// Renders the page into `container`. For `document`, see [`ElementConfig::read`]. The run continues from
    /// `preview_ms`, the time that the preview animation has reached.
    pub fn begin(
        host: HtmlElement,
        container: &HtmlElement,
        document: &str,
        shown: Option<f64>,
        lang: Lang,
    ) -> Result<Self, Problem> {
        let address = Asked::of(&host, document);
        let mut asked = address.clone();
        let saved = asked.standalone.then(SavedRun::reloaded).flatten();
        let (back, view) = (saved.is_some(), saved.as_ref().map_or(asked.view(), SavedRun::view));
        if let Some(saved) = &saved {
            asked.options = saved.options(&asked.options);
        }
        let mut ui = Ui {
            lang,
            view,
            theme: asked.options.theme,
            parts: Parts::of(&asked.options, asked.standalone),
            editor: EditorHandle::new(asked.standalone, address.options.text.clone()),
            ..Ui::default()
        };
        let story = asked.story();
        let mut plays = asked.plays();
        ui.by_itself = story == Some(Story::Waits) && plays && !back;
        ui.presents = asked.options.presents;
        let read = asked.scenario(lang);
        let text = asked.options.text.as_deref().filter(|_| read.is_ok()).map(Rc::from);
        let mut scenario = match read {
            Ok(scenario) => scenario,
            // Show the valid part of a damaged link. An embedded document fails instead, so that its author notices.
            Err(_) if asked.standalone => {
                let (rest, wrong) = asked.options.text.as_deref().map(read_in_part).unwrap_or_default();
                asked.problems.extend(wrong);
                rest.unwrap_or_else(gallery::first)
            }
            Err(error) => return Err(Problem::new(&error, ui.lang)),
        };
        let at;
        (at, ui.notice) = opened(&mut scenario, ui.lang);
        if back {
            // The notice was already shown before the reload.
            ui.notice = None;
        } else {
            let keeps_run = asked.wants_run();
            ui.case.apply(CaseChange::DocumentLoaded { keeps_run, text });
            if !keeps_run && ui.parts.all() && opens_report(&scenario) {
                ui.view = View::Troubleshoot;
            }
        }
        if asked.standalone && view == View::Troubleshoot {
            example_change(&ui.case).into_iter().for_each(|change| ui.case.apply(change));
        }
        let at = if asked.is_empty_sandbox() { SANDBOX_START } else { at };
        let run = RunHandle::new(scenario);
        saved.iter().flat_map(|saved| saved.case_changes(&run)).for_each(|change| ui.case.apply(change));
        if asked.standalone {
            run.story().restore_bookmark(&EntryState::current().lesson);
        }
        run.set_src(host.get_attribute("src").map(Into::into));
        run.set_real_time_speed(asked.options.speed_milli);
        // Without playback, a story would stay before its first note.
        let may_play = view == View::Run && (story.is_none() || !prefers_less_motion());
        if let Some(at) = asked.options.at {
            if asked.standalone && story.is_some() {
                run.story().skip_startup_before(at);
            }
            run.story().skip_questions_before(at);
            run.go_to_moment(at, asked.options.events);
        } else if at > Time::ZERO {
            run.go_to(at);
        } else if asked.skips_startup()
            && let Some(plays_lead_in) = run.story().skip_startup(may_play)
        {
            plays |= plays_lead_in;
        } else if story == Some(Story::Waits) || run.story().has_questions() {
            run.story().go_to_step(0);
        }
        run.story().set_pauses_at_notes(story.map(|_| Time::ZERO));
        share::point(&asked.options, &run, &mut ui);
        if run.seek_progress().is_some() {
            // The event will exist once the background seek has finished.
            ui.event = asked.options.event.and_then(NonZeroU32::new).map(EventId);
        }
        let ring = Ring::new(container, &run, lang).ok_or_else(|| undrawable(lang))?;
        if let Some(mut complaint) = complaint(&asked.problems, ui.lang) {
            let more = ui.notice.take().into_iter();
            complaint.lines.extend(more.flat_map(|notice| notice.lines));
            ui.notice = Some(complaint);
        }
        run.set_autoplay_disabled(address.options.autoplay == Some(false));
        let events = ElementEvents::new(host.clone(), &run, lang);
        events.complain(&asked.problems);
        if let Some(at) = shown {
            // Run rather than seek, so that listeners receive every event. A time in the past is ignored.
            let _ = run.answer(Call::RunUntil(Time::from_ms(at as u64)));
        }
        // A lesson waits for the learner.
        let plays = plays && (!run.story().has_questions() || asked.options.autoplay.is_some());
        if asked.standalone {
            SavedRun::offer_previous(&run);
        }
        let is_front_page = story == Some(Story::Plays);
        let last_run = is_front_page.then(SavedRun::last).flatten().map(Rc::new);
        let (standalone, dispatch) = (asked.standalone, OnceCell::new());
        let opening = Rc::new(Opening { run, ring, ui, plays, standalone, restored: back, last_run, dispatch });
        let root = Root::take(container, html! { <App opening={&opening} /> }).ok_or_else(|| undrawable(lang))?;
        let ring = opening.ring.clone();
        // Runs right after yew's first render. The resize observer would not fire until the next frame.
        spawn_local(async move { ring.measure() });
        Ok(Self {
            opening,
            root,
            host,
            asked: RefCell::new(address),
            events,
            document: RefCell::new(document.to_owned()),
        })
    }

    pub fn run(&self) -> &RunHandle {
        &self.opening.run
    }

    pub fn lang(&self) -> Lang {
        self.opening.ui.lang
    }

    pub fn end(self) {
        self.root.leave();
    }

    /// Applies the options that have changed, and leaves the rest of the state as the user set it.
    pub fn wish(&self, document: &str) {
        // The standalone page rewrites its own URL, which is no request to change anything.
        if self.document.replace(document.to_owned()) == document && self.opening.standalone {
            return;
        }
        let asked = Asked::of(&self.host, document);
        let before = self.asked.replace(asked.clone());
        let mut problems = asked.problems.clone();
        let (run, lang) = (self.run(), self.opening.ui.lang);
        let mut loaded = asked.differs(&before);
        let mut at = Time::ZERO;
        if loaded {
            match asked.scenario(lang) {
                Ok(mut scenario) => {
                    let notice;
                    (at, notice) = opened(&mut scenario, lang);
                    run.show_recording(None);
                    run.load(scenario);
                    self.opening.ui.editor.set_source(asked.options.text.clone());
                    run.set_src(self.host.get_attribute("src").map(Into::into));
                    self.dispatch(Change::Loaded);
                    self.dispatch(Change::Say(notice));
                    let text = asked.options.text.as_deref().map(Rc::from);
                    self.dispatch(Change::Case(CaseChange::DocumentLoaded { keeps_run: asked.wants_run(), text }));
                }
                Err(error) => {
                    if !problems.contains(&error) {
                        problems.push(error);
                    }
                    loaded = false;
                }
            }
        }
        let (now, then) = (&asked.options, &before.options);
        run.set_autoplay_disabled(now.autoplay == Some(false));
        if now.speed_milli != then.speed_milli {
            run.set_real_time_speed(now.speed_milli);
        }
        let at = now.at.unwrap_or(at);
        if loaded && at > Time::ZERO || now.at != then.at {
            run.story().skip_questions_before(at);
            run.go_to(at);
        } else if loaded && run.story().has_questions() {
            run.story().go_to_step(0);
        }
        if loaded || now.autoplay != then.autoplay {
            run.set_playing(asked.plays() && !prefers_less_motion());
        }
        if now.waits_at_notes != then.waits_at_notes {
            run.story().set_pauses_at_notes(asked.story().map(|_| Time::ZERO));
        }
        if now.presents != then.presents {
            self.dispatch(Change::Present(now.presents));
        }
        if now.theme != then.theme {
            self.dispatch(Change::Theme(now.theme));
        }
        self.dispatch(Change::Parts(Parts::of(now, asked.standalone)));
        if let Some(notice) = complaint(&problems, lang) {
            self.dispatch(Change::Say(Some(notice)));
        }
        self.events.complain(&problems);
    }

    fn dispatch(&self, change: Change) {
        if let Some(dispatch) = self.opening.dispatch.get() {
            dispatch.dispatch(change);
        }
    }
}

/// Returns the error for a browser that cannot create the elements or canvases that the page needs.
pub(super) fn undrawable(lang: Lang) -> Problem {
    Problem::new(&DocError::new(Place::NOWHERE, Phrase::CallUndrawable), lang)
}

fn complaint(problems: &[DocError], lang: Lang) -> Option<Notice> {
    let lines: Vec<Line> = problems.iter().map(|problem| Line::plain(problem.text(lang))).collect();
    (!lines.is_empty()).then_some(Notice { bad: true, lines })
}
