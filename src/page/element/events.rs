//! Dispatches the element's DOM events, such as `monscope-victory`, to its host page.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_render::{AnimationFrame, request_animation_frame};
use monscope_core::mon::Time;
use monscope_core::player::api::Notification;
use monscope_core::player::api::calls::{EventIdRange, Problem};
use monscope_core::scenario::syntax::DocError;
use monscope_core::text::Lang;
use serde::Serialize;
use web_sys::{CustomEvent, CustomEventInit, HtmlElement};

use crate::browser::to_js;
use crate::state::{RunHandle, Subscription, UpdateRate};

/// The maximum number of simulation events reported per frame. Keeps the page responsive when a single API call
/// simulates days of events.
const MAX_EVENTS_PER_FRAME: u32 = 10_000;

fn dispatch(host: &HtmlElement, name: &str, detail: &impl Serialize) {
    let init = CustomEventInit::new();
    init.set_bubbles(true);
    init.set_composed(true);
    init.set_detail(&to_js(detail));
    if let Ok(event) = CustomEvent::new_with_event_init_dict(name, &init) {
        // Ignore the result: dispatching a newly created event cannot fail.
        let _ = host.dispatch_event(&event);
    }
}

/// Reports simulation events and errors to the host page until it is dropped.
pub(crate) struct ElementEvents {
    queue: Rc<EventQueue>,
    _subscription: Subscription,
}

/// Simulation events and errors that are waiting to be dispatched to the host page.
struct EventQueue {
    host: HtmlElement,
    run: RunHandle,
    lang: Lang,
    /// The ID of the last simulation event that was queued or skipped.
    last_event_id: Cell<u32>,
    /// The run's seek count at the last check. Events skipped by a seek are not reported.
    seek_count: Cell<u32>,
    /// How many times the run had been loaded and forked at the last check. A change means that its history was
    /// replaced.
    history_version: Cell<(u32, u32)>,
    /// The ranges of events to report in the next frames.
    pending_ranges: RefCell<Vec<EventIdRange>>,
    pending_errors: RefCell<Vec<Problem>>,
    frame_request: RefCell<Option<AnimationFrame>>,
}

impl ElementEvents {
    pub(crate) fn new(host: HtmlElement, run: &RunHandle, lang: Lang) -> Self {
        // A run that opens later than 0 s got there by a seek.
        let last_skipped_id =
            run.with_player(|player| if player.now() > Time::ZERO { player.world().last_event() } else { 0 });
        let queue = Rc::new(EventQueue {
            host,
            run: run.clone(),
            lang,
            last_event_id: Cell::new(last_skipped_id),
            seek_count: Cell::new(run.revision().seeks),
            history_version: Cell::default(),
            pending_ranges: RefCell::default(),
            pending_errors: RefCell::default(),
            frame_request: RefCell::new(None),
        });

        let weak_queue = Rc::downgrade(&queue);
        let subscription = run.subscribe(UpdateRate::Frame, move || {
            if let Some(queue) = weak_queue.upgrade() {
                queue.enqueue_new_events();
            }
        });
        queue.enqueue_new_events();
        Self { queue, _subscription: subscription }
    }

    pub(crate) fn report_errors(&self, errors: &[DocError]) {
        if !errors.is_empty() {
            let localized_errors = errors.iter().map(|error| Problem::new(error, self.queue.lang));
            self.queue.pending_errors.borrow_mut().extend(localized_errors);
            self.queue.schedule_flush();
        }
    }
}

impl EventQueue {
    /// Queues new events. They are dispatched in the next frame, after the code that caused them has returned.
    fn enqueue_new_events(self: &Rc<Self>) {
        let revision = self.run.revision();
        let (latest_id, fork_count) = self.run.with_player(|player| (player.world().last_event(), player.fork_count()));
        let history_version = (revision.loads, fork_count);

        let previous_history_version = self.history_version.replace(history_version);
        let previous_id = self.last_event_id.replace(latest_id);
        let previous_seek_count = self.seek_count.replace(revision.seeks);

        if history_version != previous_history_version {
            // The history was replaced, so drop queued ranges that extend past its new end.
            self.pending_ranges.borrow_mut().retain(|(_, end)| *end <= latest_id);
        }
        if revision.seeks == previous_seek_count && latest_id > previous_id {
            self.pending_ranges.borrow_mut().push((previous_id, latest_id));
            self.schedule_flush();
        }
    }

    fn schedule_flush(self: &Rc<Self>) {
        if self.frame_request.borrow().is_none() {
            let weak_queue = Rc::downgrade(self);
            let frame_request = request_animation_frame(move |_| {
                if let Some(queue) = Weak::upgrade(&weak_queue) {
                    queue.flush();
                }
            });
            *self.frame_request.borrow_mut() = Some(frame_request);
        }
    }

    fn flush(self: &Rc<Self>) {
        let frame_request = self.frame_request.take();
        let events = self.run.with_player(|player| player.notifications(self.take_batch()));
        for mut event in events {
            if let Notification::Violation(violation) = &mut event {
                violation.translate(self.lang);
            }
            dispatch(&self.host, event.name(), &event);
        }
        for problem in self.pending_errors.take() {
            dispatch(&self.host, "monscope-error", &problem);
        }

        // Drop the frame request only now, because it owns the callback that is currently running.
        drop(frame_request);
        if !self.pending_ranges.borrow().is_empty() {
            self.schedule_flush();
        }
    }

    /// Dequeues the next contiguous range of at most [`MAX_EVENTS_PER_FRAME`] events.
    fn take_batch(&self) -> EventIdRange {
        let mut pending_ranges = self.pending_ranges.borrow_mut();
        let Some((start, mut end)) = pending_ranges.first().copied() else {
            return (0, 0);
        };

        // Merge the ranges that continue the first one.
        while let Some(&(next_start, next_end)) = pending_ranges.get(1)
            && next_start == end
        {
            end = next_end;
            pending_ranges.remove(1);
        }

        let max_end = start.saturating_add(MAX_EVENTS_PER_FRAME);
        if end > max_end {
            pending_ranges[0] = (max_end, end);
        } else {
            pending_ranges.remove(0);
        }
        (start, end.min(max_end))
    }
}
