//! Animates a crash, a new epoch and a victory.
//!
//! The browser runs these animations, so they also finish while the run is paused. Unlike a CSS animation, one that a
//! script has started does not play again when its element is hidden and shown.

use js_sys::JSON;
use monscope_view::draw::Point;
use monscope_view::draw::svg::tenths;
use wasm_bindgen::prelude::*;
use web_sys::Element;

const CRASH_MS: u32 = 700;
const CRASH_KEYFRAMES: &str = r#"{"opacity": [0.85, 0.6, 0], "scale": [0.8, 1.05, 1.15], "easing": "ease-out"}"#;

const NEW_EPOCH_MS: u32 = 600;
const NEW_EPOCH_KEYFRAMES: &str = r#"[{"offset": 0.25, "opacity": 0.55, "scale": "1.15 1.4"}]"#;

const VICTORY_MS: u32 = 700;
/// Where the crown starts if no other monitor had it, relative to its place.
pub(super) const CROWN_DROP_OFFSET: Point = (0.0, -24.0);

#[wasm_bindgen]
extern "C" {
    /// An element. web-sys has `animate` only among its unstable APIs.
    type Animatable;

    #[wasm_bindgen(method)]
    fn animate(this: &Animatable, keyframes: &JsValue, duration_ms: u32);
}

fn animate(element: &Element, keyframes_json: &str, duration_ms: u32) {
    if let Ok(keyframes) = JSON::parse(keyframes_json) {
        element.unchecked_ref::<Animatable>().animate(&keyframes, duration_ms);
    }
}

/// Shows the red circle over a monitor, and fades it.
pub(super) fn flash(circle: &Element) {
    animate(circle, CRASH_KEYFRAMES, CRASH_MS);
}

/// Briefly enlarges and darkens the background of an epoch badge.
pub(super) fn swell(badge: &Element) {
    animate(badge, NEW_EPOCH_KEYFRAMES, NEW_EPOCH_MS);
}

/// Moves a crown to its place, from the offset `(x, y)`.
pub(super) fn move_crown(crown: &Element, (x, y): Point) {
    let keyframes = format!(r#"{{"translate": ["{}px {}px", "0 0"], "easing": "ease-in-out"}}"#, tenths(x), tenths(y));
    animate(crown, &keyframes, VICTORY_MS);
}
