//! Dispatches the element's DOM events, such as `monscope-victory`, to its host page.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_core::player::api::calls::{News, Problem, Stretch};
use monscope_core::scenario::DocError;
use monscope_core::view::wording::Lang;
use serde::Serialize;
use web_sys::{CustomEvent, CustomEventInit, HtmlElement};

use crate::page::browser::to_js;
use crate::page::state::{Pace, RunHandle, Subscription};

/// Limits each frame's batch, because a single API call can simulate days.
const TOLD_MOST: u32 = 10_000;

fn dispatch(host: &HtmlElement, name: &str, detail: &impl Serialize) {
    let init = CustomEventInit::new();
    init.set_bubbles(true);
    init.set_composed(true);
    init.set_detail(&to_js(detail));
    if let Ok(event) = CustomEvent::new_with_event_init_dict(name, &init) {
        // Fails only for an event that is already being dispatched.
        let _ = host.dispatch_event(&event);
    }
}

/// Reports simulation events and errors to the host page until it is dropped.
pub struct ElementEvents {
    told: Rc<Told>,
    _subscription: Subscription,
}

struct Told {
    host: HtmlElement,
    run: RunHandle,
    lang: Lang,
    /// The last simulation event that was queued or skipped.
    upto: Cell<u32>,
    /// The run's seek count at the last check. Events skipped by a seek are not reported.
    journeys: Cell<u32>,
    /// The run's load and fork counts at the last check.
    version: Cell<(u32, u32)>,
    /// The ranges of events to report in the next frames.
    next: RefCell<Vec<Stretch>>,
    problems: RefCell<Vec<Problem>>,
    frame: RefCell<Option<AnimationFrame>>,
}

impl ElementEvents {
    pub fn new(host: HtmlElement, run: &RunHandle, lang: Lang) -> Self {
        let told = Rc::new(Told {
            host,
            run: run.clone(),
            lang,
            upto: Cell::new(0),
            journeys: Cell::new(run.revision().seeks),
            version: Cell::default(),
            next: RefCell::default(),
            problems: RefCell::default(),
            frame: RefCell::new(None),
        });
        let listens = Rc::downgrade(&told);
        let subscription = run.subscribe(Pace::Frame, move || {
            if let Some(told) = listens.upgrade() {
                told.listen();
            }
        });
        told.listen();
        Self { told, _subscription: subscription }
    }

    pub fn complain(&self, problems: &[DocError]) {
        if !problems.is_empty() {
            let told = problems.iter().map(|error| Problem::new(error, self.told.lang));
            self.told.problems.borrow_mut().extend(told);
            self.told.ask();
        }
    }
}

impl Told {
    /// Queues new events. They are dispatched in the next frame, after the code that caused them has returned.
    fn listen(self: &Rc<Self>) {
        let (run, revision) = (&self.run, self.run.revision());
        let (now, forks) = run.with_player(|player| (player.world().last_event(), player.forks()));
        let version = (revision.loads, forks);
        if self.version.replace(version) != version {
            // The history was replaced, so queued events may no longer exist.
            self.next.borrow_mut().retain(|(_, upto)| *upto <= now);
        }
        let from = self.upto.replace(now);
        if self.journeys.replace(revision.seeks) == revision.seeks && now > from {
            self.next.borrow_mut().push((from, now));
            self.ask();
        }
    }

    fn ask(self: &Rc<Self>) {
        if self.frame.borrow().is_none() {
            let weak = Rc::downgrade(self);
            let frame = request_animation_frame(move |_| {
                if let Some(told) = Weak::upgrade(&weak) {
                    told.tell();
                }
            });
            *self.frame.borrow_mut() = Some(frame);
        }
    }

    fn tell(self: &Rc<Self>) {
        let frame = self.frame.take();
        let news = self.run.with_player(|player| player.news(self.due()));
        for mut one in news {
            if let News::Violation(violation) = &mut one {
                violation.translate(self.lang);
            }
            dispatch(&self.host, one.name(), &one);
        }
        for problem in self.problems.take() {
            dispatch(&self.host, "monscope-error", &problem);
        }
        // The frame handle owns the running callback, so it is kept alive until here.
        drop(frame);
        if !self.next.borrow().is_empty() {
            self.ask();
        }
    }

    /// Dequeues the next contiguous range of at most [`MAX_EVENTS_PER_FRAME`] events.
    fn due(&self) -> Stretch {
        let mut next = self.next.borrow_mut();
        let Some((after, mut upto)) = next.first().copied() else {
            return (0, 0);
        };
        while next.get(1).is_some_and(|(from, _)| *from == upto) {
            upto = next.remove(1).1;
        }
        let most = after.saturating_add(TOLD_MOST);
        if upto > most {
            next[0] = (most, upto);
        } else {
            next.remove(0);
        }
        (after, upto.min(most))
    }
}
