//! What takes long or is rarely asked for: pictures of a whole run; whatever people paste, and what is wrong with their
//! cluster. The page fetches this wasm when somebody wants that, and has it work on a thread of its own
//! (`www/workers/files.js`).

mod documents;
mod logs;
mod pictures;

use monscope_core::text::Lang;

/// One worker serves every element of a page, so each call names its language.
fn language(tag: &str) -> Lang {
    Lang::from_tag(tag).unwrap_or_default()
}

const fn main() {}
