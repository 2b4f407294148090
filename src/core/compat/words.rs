//! Re-exports items of `text` and `view::wording` under their old paths, for compatibility with release `432a30c`.

pub use crate::text::{Lang, Phrase, Said};
pub use crate::view::wording::template::{Line, Role, Run, Tone, Val};

pub mod branches {
    pub use crate::view::wording::branches::{EN, Entry, Reference, sentence, sentences};
}

pub mod fill {
    pub use crate::text::{decimal, push_decimal};
    pub use crate::view::wording::template::{Line, Role, Run, Tone, Val, fill, fill_by, push_fixed};
}
