//! A hash of text for stored data and for the keys of phrases.

const FNV_OFFSET_BASIS: u32 = 0x811c_9dc5;
const FNV_PRIME: u32 = 0x0100_0193;

/// Returns the FNV-1a hash of `text`. Unlike the standard library's hash, it never changes and so can be stored.
pub const fn stable_hash(text: &str) -> u32 {
    let mut hash = FNV_OFFSET_BASIS;
    let mut bytes = text.as_bytes();
    while let [byte, rest @ ..] = bytes {
        hash = (hash ^ *byte as u32).wrapping_mul(FNV_PRIME);
        bytes = rest;
    }
    hash
}
