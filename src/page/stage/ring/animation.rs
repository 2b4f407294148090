//! Animates a crash, a new epoch and a victory.
//!
//! The browser runs these animations, so they also finish while the run is paused. Unlike a CSS animation, one that a
//! script has started does not play again when its element is hidden and shown.

use js_sys::JSON;
use monscope_view::draw::Point;
use monscope_view::draw::svg::tenths;
use wasm_bindgen::prelude::*;
use web_sys::Element;

const DURATION_MS: u32 = 500;

// These change only the opacity, because scaling an SVG element costs a layout in each frame.
const CRASH_KEYFRAMES: &str = r#"{"opacity": [0.85, 0.7, 0]}"#;
const NEW_EPOCH_KEYFRAMES: &str = r#"[{"offset": 0.2, "opacity": 0.55}, {"offset": 0.5, "opacity": 0.55}]"#;

/// Where the crown starts if no other monitor had it, relative to its place.
pub(super) const CROWN_DROP_OFFSET: Point = (0.0, -24.0);

#[wasm_bindgen]
extern "C" {
    /// An element. web-sys has `animate` only among its unstable APIs.
    type Animatable;

    #[wasm_bindgen(method)]
    fn animate(this: &Animatable, keyframes: &JsValue, duration_ms: u32);
}

fn animate(element: &Element, keyframes_json: &str) {
    if let Ok(keyframes) = JSON::parse(keyframes_json) {
        element.unchecked_ref::<Animatable>().animate(&keyframes, DURATION_MS);
    }
}

/// Shows the red circle over a monitor, and fades it.
pub(super) fn flash(circle: &Element) {
    animate(circle, CRASH_KEYFRAMES);
}

/// Briefly intensifies the background of an epoch badge.
pub(super) fn highlight(badge: &Element) {
    animate(badge, NEW_EPOCH_KEYFRAMES);
}

/// Moves a crown to its place, from the offset `(x, y)`.
pub(super) fn move_crown(crown: &Element, (x, y): Point) {
    let keyframes = format!(r#"{{"translate": ["{}px {}px", "0 0"], "easing": "ease-in-out"}}"#, tenths(x), tenths(y));
    animate(crown, &keyframes);
}
