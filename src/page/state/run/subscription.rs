//! Subscriptions to a run: callbacks for code that draws, and a hook for components.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use monscope_view::playback::Side;
use yew::prelude::*;

use super::RunHandle;

/// How often a subscriber is called during playback. Every subscriber is also called after each command, so one
/// that sends a command must not send it again in that call.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum UpdateRate {
    /// Every frame. The callback should not change the DOM, which would make the frame expensive.
    Frame,
    /// Whenever the cluster is redrawn, after an event or for its countdowns. For text that must match the picture.
    ClusterRedraw,
    /// Whenever the countdowns advance.
    Countdown,
    /// Whenever the text around the cluster is due for an update.
    Text,
}

/// A registered callback. Dropping it ends the subscription.
pub(crate) type Subscription = Rc<dyn Fn()>;

pub(super) type Subscribers = RefCell<Vec<(UpdateRate, Side, Weak<dyn Fn()>)>>;

impl RunHandle {
    pub(crate) fn subscribe(&self, rate: UpdateRate, callback: impl Fn() + 'static) -> Subscription {
        self.add_subscriber(rate, Rc::new(callback))
    }

    fn add_subscriber(&self, rate: UpdateRate, callback: Subscription) -> Subscription {
        let mut subscribers = self.state.subscribers.borrow_mut();
        subscribers.retain(|(.., callback)| callback.strong_count() > 0);
        subscribers.push((rate, self.side, Rc::downgrade(&callback)));
        callback
    }

    pub(super) fn has_subscribers(&self) -> bool {
        !self.state.subscribers.borrow().is_empty()
    }

    pub(super) fn notify_all(&self, rates: &[UpdateRate]) {
        for rate in rates {
            self.notify(*rate);
        }
    }

    /// Calls the subscribers of the first run, and those of the second while it is shown.
    pub(super) fn notify(&self, rate: UpdateRate) {
        self.notify_side(rate, Side::First);
        if self.first().second().is_some() {
            self.notify_side(rate, Side::Second);
        }
    }

    fn notify_side(&self, rate: UpdateRate, side: Side) {
        let subscribers = self.state.subscribers.borrow();
        let recipients = subscribers.iter().filter(|(own_rate, own_side, _)| *own_rate == rate && *own_side == side);
        let recipients: Vec<Subscription> = recipients.filter_map(|(.., callback)| callback.upgrade()).collect();
        // Release the borrow first, because a callback may add a subscriber.
        drop(subscribers);

        for callback in &recipients {
            callback();
        }
    }
}

/// Returns the selected value, and renders the component again when it changes. The selector runs at
/// [`UpdateRate::Text`], so it should be cheap. Most components select a field of [`RunHandle::revision`].
#[hook]
pub fn use_run<T>(run: &RunHandle, select: fn(&RunHandle) -> T) -> T
where
    T: Clone + PartialEq + 'static,
{
    use_run_at(UpdateRate::Text, run, select)
}

/// Like [`use_run`], but runs the selector at the given rate.
#[hook]
pub fn use_run_at<T, F>(rate: UpdateRate, run: &RunHandle, select: F) -> T
where
    F: Fn(&RunHandle) -> T + 'static,
    T: Clone + PartialEq + 'static,
{
    let value = select(run);
    let handle = run.clone();
    let rendered_value = value.clone();
    use_render_when(rate, run, Box::new(move || select(&handle) != rendered_value));
    value
}

/// The part of [`use_run_at`] that is not generic, so that it is compiled only once.
#[hook]
fn use_render_when(rate: UpdateRate, run: &RunHandle, is_outdated: Box<dyn Fn() -> bool>) {
    let rerender = use_force_update();
    let latest_predicate = use_mut_ref(|| None);
    latest_predicate.replace(Some(is_outdated));

    // Subscribe to the first run: it drives both runs, and keeps notifying after a comparison has ended.
    use_effect_with((rate, run.first()), move |(rate, run)| {
        let render_if_outdated = move || {
            if latest_predicate.borrow().as_ref().is_some_and(|is_outdated| is_outdated()) {
                rerender.force_update();
            }
        };
        // The run may have changed between the render and this effect.
        render_if_outdated();
        let subscription = run.subscribe(*rate, render_if_outdated);
        move || drop(subscription)
    });
}
