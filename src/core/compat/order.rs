//! Stable sort helpers, kept for compatibility with release `432a30c`.

pub fn by_key<T>(items: &mut [T], key: impl Fn(&T) -> u64) {
    items.sort_by_cached_key(key);
}

pub fn few<T>(items: &mut [T], is_less: impl Fn(&T, &T) -> bool) {
    items.sort_by(|a, b| is_less(b, a).cmp(&is_less(a, b)));
}
