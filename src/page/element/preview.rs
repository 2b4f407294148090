//! Continues a run from the preview that `www/element/preview.js` showed while the wasm was loading.

use monscope_core::mon::Time;
use monscope_core::player::api::calls::{Answer, Call};
use wasm_bindgen::prelude::*;

use crate::state::RunHandle;

#[wasm_bindgen]
extern "C" {
    /// The moment of the run that a preview has reached.
    pub type PreviewPosition;

    #[wasm_bindgen(method, getter, js_name = atMs)]
    fn at_ms(this: &PreviewPosition) -> f64;

    #[wasm_bindgen(method, getter, js_name = isPlaying)]
    pub(super) fn is_playing(this: &PreviewPosition) -> bool;
}

impl PreviewPosition {
    pub(super) fn move_run(&self, run: &RunHandle) {
        let at = Time::from_ms(self.at_ms() as u64);
        if at < run.now() {
            // The reader has gone back from the step that the URL names.
            run.go_to(at);
        } else {
            // Simulate instead of seeking, so that listeners receive every event. Each call handles only one batch.
            while let Ok(Answer::Events(_, has_more)) = run.handle_call(Call::RunUntil(at))
                && has_more
            {}
        }
    }
}
