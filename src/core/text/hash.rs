//! A hash of text for stored data.

/// Returns the FNV-1a hash of `text`. Unlike the standard library's hash, it never changes and so can be stored.
pub fn stable_hash(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}
