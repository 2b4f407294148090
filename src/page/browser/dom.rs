//! DOM helpers. Observers and event listeners disconnect when dropped.

use std::cell::Cell;
use std::rc::{Rc, Weak};

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Interval;
use js_sys::{Array, Function, Object, Reflect};
use monscope_view::draw::svg::tenths;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Element, Event, HtmlElement, IntersectionObserver, IntersectionObserverEntry, MediaQueryList, MouseEvent, Node,
    ResizeObserver, Window, window,
};
use yew::prelude::*;

/// How often a hidden element in the viewport is tested. No event reports a change of its styles.
const STYLE_POLL_MS: u32 = 250;

pub(crate) struct SizeObserver {
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut()>,
}

impl SizeObserver {
    /// Calls `callback` once initially, and then whenever `element` is resized.
    pub(crate) fn new(element: &Element, callback: impl FnMut() + 'static) -> Option<Self> {
        let closure = Closure::new(callback);
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _callback: closure })
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

pub(crate) struct VisibilityObserver {
    observer: IntersectionObserver,
    _callback: Closure<dyn FnMut(Array)>,
}

impl VisibilityObserver {
    /// Calls `callback` with the new visibility whenever `element` enters or leaves the viewport. If a style is hiding
    /// it when it enters, it becomes visible once that ends. A visible element needs no timer.
    pub(crate) fn new(element: &Element, callback: impl Fn(bool) + 'static) -> Option<Self> {
        // The observer's first report can arrive after a frame has been played.
        if is_hidden_by_style(element) {
            callback(false);
        }

        let observed_element = element.clone();
        let callback = Rc::new(callback);
        let poll = Rc::new(Cell::new(None::<Interval>));
        let closure = Closure::new(move |entries: Array| {
            let is_in_viewport = entries.at(-1).unchecked_into::<IntersectionObserverEntry>().is_intersecting();
            let is_hidden = is_in_viewport && is_hidden_by_style(&observed_element);
            callback(is_in_viewport && !is_hidden);
            let start_polling = || poll_until_shown(observed_element.clone(), callback.clone(), Rc::downgrade(&poll));
            poll.set(is_hidden.then(start_polling));
        });

        let observer = IntersectionObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _callback: closure })
    }
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Starts a timer that calls `callback` once no style hides `element`. It then cancels itself by emptying `poll`, in
/// which the caller must keep it.
fn poll_until_shown(
    element: Element,
    callback: Rc<impl Fn(bool) + 'static>,
    poll: Weak<Cell<Option<Interval>>>,
) -> Interval {
    Interval::new(STYLE_POLL_MS, move || {
        if let Some(poll) = poll.upgrade()
            && !is_hidden_by_style(&element)
        {
            callback(true);
            poll.set(None);
        }
    })
}

/// Whether `element` or an ancestor is invisible or transparent, like the next slide of a deck. It is `false` in
/// browsers without `checkVisibility`.
fn is_hidden_by_style(element: &Element) -> bool {
    let options = Object::new();
    for name in ["checkOpacity", "checkVisibilityCSS"] {
        let _ = Reflect::set(&options, &name.into(), &JsValue::TRUE);
    }
    let check = Reflect::get(element, &"checkVisibility".into()).and_then(JsCast::dyn_into::<Function>);
    check.and_then(|check| check.call1(element, &options)).is_ok_and(|is_visible| is_visible.is_falsy())
}

/// Adds listeners directly to `element`, and removes them when the result is dropped. Use this instead of yew's
/// handlers for events that fire many times per frame or need `prevent_default`.
pub(crate) fn listen(
    element: &Element,
    event_types: &[&'static str],
    handler: impl Fn(&Event) + 'static,
) -> Vec<EventListener> {
    let handler = Rc::new(handler);
    let add_listener = |event_type: &&'static str| {
        let handler = handler.clone();
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(element, *event_type, options, move |event| handler(event))
    };
    event_types.iter().map(add_listener).collect()
}

/// Runs `effect` once the element is mounted, and again when `deps` change. The value that `effect` returns, such as a
/// listener, is dropped before the next call or on unmount.
#[hook]
pub fn use_element<T, D, A, K>(node: &NodeRef, deps: D, effect: A)
where
    T: AsRef<Node> + From<JsValue>,
    D: PartialEq + 'static,
    A: FnOnce(T) -> K + 'static,
    K: 'static,
{
    let node = node.clone();
    use_effect_with(deps, move |_| {
        let guard = node.cast::<T>().map(effect);
        move || drop(guard)
    });
}

/// Returns the wall-clock time since the page was opened, in milliseconds.
pub(crate) fn now_ms() -> f64 {
    window().and_then(|window| window.performance()).map_or(0.0, |performance| performance.now())
}

pub(crate) fn prefers_reduced_motion() -> bool {
    REDUCED_MOTION_QUERY.with(|query| query.as_ref().is_some_and(MediaQueryList::matches))
}

/// Whether the primary pointer is imprecise, as on a touchscreen.
pub(crate) fn has_coarse_pointer() -> bool {
    COARSE_POINTER_QUERY.with(|query| query.as_ref().is_some_and(MediaQueryList::matches))
}

fn match_media(query: &str) -> Option<MediaQueryList> {
    window().and_then(|window: Window| window.match_media(query).ok()?)
}

thread_local! {
    static REDUCED_MOTION_QUERY: Option<MediaQueryList> = match_media("(prefers-reduced-motion: reduce)");
    static COARSE_POINTER_QUERY: Option<MediaQueryList> = match_media("(pointer: coarse)");
}

/// Copies `text` to the clipboard. Returns `false` if the Clipboard API is unavailable or the browser refuses.
pub(crate) async fn write_to_clipboard(text: &str) -> bool {
    let Some(navigator) = window().map(|window| window.navigator()) else { return false };
    if Reflect::has(&navigator, &"clipboard".into()) != Ok(true) {
        return false;
    }
    JsFuture::from(navigator.clipboard().write_text(text)).await.is_ok()
}

/// Positions the top left corner of `element` in its container, in CSS pixels. Uses the CSSOM, because a content
/// security policy may forbid `style` attributes.
pub(crate) fn set_position(element: &HtmlElement, x: f32, y: f32) {
    let format_px = |length: f32| [&tenths(length), "px"].concat();
    // Ignore the results, because setting a known property to a length cannot fail.
    let _ = element.style().set_property("left", &format_px(x));
    let _ = element.style().set_property("top", &format_px(y));
}

/// Returns the factor by which CSS zoom and transforms enlarge `element`. A deck scales its slides to the screen.
pub(crate) fn rendered_scale(element: &Element) -> f32 {
    let rendered_width = element.get_bounding_client_rect().width() as f32;
    let width = element.dyn_ref().map_or(0, HtmlElement::offset_width) as f32;
    // The layout width is rounded.
    if width == 0.0 || (rendered_width - width).abs() <= 1.0 { 1.0 } else { rendered_width / width }
}

/// Returns the position of the pointer in `element`, in the element's own pixels. Presenter mode zooms some elements.
pub(crate) fn local_position(element: &Element, event: &MouseEvent) -> (f32, f32) {
    let bounds = element.get_bounding_client_rect();
    let scale = rendered_scale(element);
    let x = f64::from(event.client_x()) - bounds.left();
    let y = f64::from(event.client_y()) - bounds.top();
    (x as f32 / scale, y as f32 / scale)
}

/// Asks a question in a dialog of the browser. Returns whether the user has agreed.
pub(crate) fn confirm(question: &str) -> bool {
    window().is_some_and(|window| window.confirm_with_message(question) == Ok(true))
}
