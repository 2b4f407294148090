//! Compresses text with the browser's `CompressionStream`.

use js_sys::{Array, Function, Reflect, Uint8Array, global};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, Response};

/// Compresses `text` in zlib format. Returns `None` if the browser does not support that.
pub(super) async fn deflate(text: &str) -> Option<Vec<u8>> {
    // Look up `CompressionStream` by reflection, because its `web-sys` binding is unstable.
    let constructor = Reflect::get(&global(), &"CompressionStream".into()).ok()?;
    let constructor: Function = constructor.dyn_into().ok()?;
    let compressor = Reflect::construct(&constructor, &Array::of1(&"deflate".into())).ok()?;

    let blob = Blob::new_with_str_sequence(&Array::of1(&text.into())).ok()?;
    // The cast to `ReadableWritablePair` is valid: a `CompressionStream` has `readable` and `writable` properties.
    let compressed_stream = blob.stream().pipe_through(compressor.unchecked_ref());
    let response = Response::new_with_opt_readable_stream(Some(&compressed_stream)).ok()?;
    let bytes = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    Some(Uint8Array::new(&bytes).to_vec())
}
