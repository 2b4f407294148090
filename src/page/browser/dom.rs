//! The few things of the browser that yew leaves to us, each ended by `Drop`.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Array, Reflect};
use monscope_core::view::draw::svg::tenths;
use wasm_bindgen::prelude::*;
use web_sys::{
    Element, Event, HtmlElement, IntersectionObserver, IntersectionObserverEntry, MediaQueryList, Navigator, Node,
    ResizeObserver, ScrollIntoViewOptions, ScrollLogicalPosition, Window, window,
};
use yew::prelude::*;

pub struct SizeWatch {
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut()>,
}

impl SizeWatch {
    /// Calls `callback` whenever the size of `element` has changed, and once at the beginning.
    pub fn new(element: &Element, callback: impl FnMut() + 'static) -> Option<Self> {
        let closure = Closure::new(callback);
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _callback: closure })
    }
}

impl Drop for SizeWatch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

pub struct SightWatch {
    observer: IntersectionObserver,
    _callback: Closure<dyn FnMut(Array)>,
}

impl SightWatch {
    /// Calls `callback` with whether `element` can be seen, whenever that changes.
    pub fn new(element: &Element, callback: impl Fn(bool) + 'static) -> Option<Self> {
        let closure = Closure::new(move |entries: Array| {
            let last = entries.iter().last().and_then(|e| e.dyn_into::<IntersectionObserverEntry>().ok());
            if let Some(entry) = last {
                callback(entry.is_intersecting());
            }
        });
        let observer = IntersectionObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _callback: closure })
    }
}

impl Drop for SightWatch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Listens to an element itself, past yew, as long as what is given back is kept: to many events
/// a frame, or to such as may keep the browser from what it does by itself.
pub fn listen(element: &Element, types: &[&'static str], act: impl Fn(&Event) + 'static) -> Vec<EventListener> {
    let act = Rc::new(act);
    let one = |name: &&'static str| {
        let (act, options) = (act.clone(), EventListenerOptions::enable_prevent_default());
        EventListener::new_with_options(element, *name, options, move |event| act(event))
    };
    types.iter().map(one).collect()
}

/// Does something with an element when it is there, and again whenever `deps` have changed. What comes of it is kept
/// until then.
#[hook]
pub fn use_element<T, D, A, K>(node: &NodeRef, deps: D, act: A)
where
    T: AsRef<Node> + From<JsValue>,
    D: PartialEq + 'static,
    A: FnOnce(T) -> K + 'static,
    K: 'static,
{
    let node = node.clone();
    use_effect_with(deps, move |_| {
        let kept = node.cast::<T>().map(act);
        move || drop(kept)
    });
}

/// The time of the one who watches, in milliseconds since the page was opened.
pub fn now_ms() -> f64 {
    window().and_then(|window| window.performance()).map_or(0.0, |performance| performance.now())
}

pub fn prefers_less_motion() -> bool {
    LESS_MOTION.with(|query| query.as_ref().is_some_and(MediaQueryList::matches))
}

/// Does a thumb or the like point at things?
pub fn has_coarse_pointer() -> bool {
    COARSE.with(|query| query.as_ref().is_some_and(MediaQueryList::matches))
}

fn media(query: &str) -> Option<MediaQueryList> {
    window().and_then(|window: Window| window.match_media(query).ok()?)
}

thread_local! {
    static LESS_MOTION: Option<MediaQueryList> = media("(prefers-reduced-motion: reduce)");
    static COARSE: Option<MediaQueryList> = media("(pointer: coarse)");
}

/// Scrolls as little as it takes to see an element.
pub fn into_sight(element: &Element) {
    let nearest = ScrollIntoViewOptions::new();
    nearest.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&nearest);
}

/// Puts a text into the clipboard. False: the browser has none for this page; the text can still be selected.
pub fn write_to_clipboard(text: &str) -> bool {
    let navigator = window().map(|window| window.navigator());
    let has_one = |navigator: &Navigator| Reflect::has(navigator, &"clipboard".into()) == Ok(true);
    // Whether the browser then refuses, nobody can do anything about.
    let written = navigator.filter(has_one).map(|navigator| navigator.clipboard().write_text(text));
    written.is_some()
}

/// Places an element: its upper left corner, in CSS pixels from that of its container. (Through the object model: a
/// `style` attribute would break pages that forbid inline styles.)
pub fn put_at(element: &HtmlElement, x: f32, y: f32) {
    let px = |v: f32| [&tenths(v), "px"].concat();
    // Setting a known property to a length is never refused.
    let _ = element.style().set_property("left", &px(x));
    let _ = element.style().set_property("top", &px(y));
}

/// How much style sheets enlarge an element. 1 where the browser doesn't tell: then a canvas is a little blurred.
pub fn zoom_of(element: &Element) -> f32 {
    let zoom = Reflect::get(element, &"currentCSSZoom".into()).ok();
    zoom.and_then(|zoom| zoom.as_f64()).unwrap_or(1.0) as f32
}
