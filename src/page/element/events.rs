//! What the element tells its page.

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

/// The most events that are told at once: a program may go on for days in one call.
const TOLD_MOST: u32 = 10_000;

fn dispatch(host: &HtmlElement, name: &str, detail: &impl Serialize) {
    let init = CustomEventInit::new();
    init.set_bubbles(true);
    init.set_composed(true);
    init.set_detail(&to_js(detail));
    if let Ok(event) = CustomEvent::new_with_event_init_dict(name, &init) {
        // It fails only for an event that is being dispatched already.
        let _ = host.dispatch_event(&event);
    }
}

/// Tells the page around the element what happens in it, as long as it is kept.
pub struct ElementEvents {
    told: Rc<Told>,
    _subscription: Subscription,
}

struct Told {
    host: HtmlElement,
    run: RunHandle,
    lang: Lang,
    /// Up to which event was told, or will be.
    upto: Cell<u32>,
    /// The journeys in time so far.
    journeys: Cell<u32>,
    /// Which run it is, and how often its future was another one.
    version: Cell<(u32, u32)>,
    /// What is to be told when the next frame comes.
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
    /// Notes what is new; it is told when whoever caused it is done.
    fn listen(self: &Rc<Self>) {
        let (run, revision) = (&self.run, self.run.revision());
        let (now, forks) = run.with_player(|player| (player.world().last_event(), player.forks()));
        let version = (revision.loads, forks);
        if self.version.replace(version) != version {
            // What was to be told may never have happened.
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
        // It is what calls this.
        drop(frame);
        if !self.next.borrow().is_empty() {
            self.ask();
        }
    }

    /// What is told in this frame: as much as belongs together, within bounds.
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
