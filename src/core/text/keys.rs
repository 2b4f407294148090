//! Masks cephx keys, so that no later stage can quote or store one.
//!
//! A key is base64 of its type, its creation time and its length, followed by the secret. It therefore begins with `AQ`
//! (AES) or `Ag` (AES-256), and ends with padding. Either end may have been cut off.

use std::borrow::Cow;
use std::ops::Range;

use memchr::memchr3_iter;

const REDACTION_TEXT: &[u8] = b"KEY_REDACTED";
/// Text that always introduces a secret key, even a malformed one, as `(label, separator, bytes that end the key)`.
const KEY_LABELS: [(&str, &str, &[u8]); 5] = [
    ("type=key", " val=", b":"),
    ("decode key", " '", b"'"),
    ("-key", "=", b" "),
    ("--key", " ", b" "),
    ("--key", "\", \"", b"\""),
];
/// The length of a key's header. The secret follows it.
const HEADER_CHARS: usize = 16;
/// Maximum number of characters to scan for one key. Every real key is shorter.
const MAX_KEY_CHARS: usize = 128;

pub fn contains_key(text: &[u8]) -> bool {
    find_key(text, 0).is_some()
}

pub fn mask(text: &[u8]) -> Cow<'_, [u8]> {
    let mut masked_text = Vec::new();
    let mut last_key_end = 0;
    while let Some(key_range) = find_key(text, last_key_end) {
        masked_text.extend(&text[last_key_end..key_range.start.max(last_key_end)]);
        masked_text.extend(REDACTION_TEXT);
        last_key_end = key_range.end;
    }

    if masked_text.is_empty() {
        return Cow::Borrowed(text);
    }
    masked_text.extend(&text[last_key_end..]);
    Cow::Owned(masked_text)
}

fn find_key(text: &[u8], start_offset: usize) -> Option<Range<usize>> {
    // A key is recognized at an `A` of its header, at the end of the word `key`, or at its padding.
    let mut offsets = memchr3_iter(b'A', b'y', b'=', &text[start_offset..]).map(|offset| start_offset + offset);
    offsets.find_map(|offset| match text[offset] {
        b'A' => match_prefix(text, offset).or_else(|| match_length_field(text, offset)),
        b'y' => match_label(text, offset + 1),
        _ => match_padding(text, offset),
    })
}

/// Returns the range of a key that begins with `AQ` or `Ag` at `start`.
fn match_prefix(text: &[u8], start: usize) -> Option<Range<usize>> {
    let (before, rest) = text.split_at(start);
    // In an intact key, the third character is `A` to `D`. `AQ` followed by another character may be a damaged key or
    // part of a path, so it must be twice as long if its header has a `/` or `+`.
    let has_exact_prefix = matches!(rest, [_, b'Q' | b'g', b'A'..=b'D', ..]);
    let has_prefix = has_exact_prefix || rest.starts_with(b"AQ");
    if !has_prefix || before.last().is_some_and(u8::is_ascii_alphanumeric) {
        return None;
    }

    let base64_len = rest.iter().take(MAX_KEY_CHARS).take_while(|byte| is_base64(**byte)).count();
    let alphanumeric_len = rest[..base64_len].iter().take_while(|byte| byte.is_ascii_alphanumeric()).count();
    let match_len = if has_exact_prefix { base64_len } else { alphanumeric_len };
    let is_long = match_len >= HEADER_CHARS || base64_len >= 2 * HEADER_CHARS;

    // Host names and paths can begin like a key, so mask a short match only after "key" or "secret". A match that short
    // cannot include the secret.
    let is_key = is_long || (base64_len > 3 && has_key_word_near_end(before));
    is_key.then(|| start..end_of_key(text, start))
}

/// Whether the last 16 bytes contain the word "key" or "secret".
fn has_key_word_near_end(text: &[u8]) -> bool {
    let mut words = text[text.len().saturating_sub(16)..].split(|byte| !byte.is_ascii_alphabetic());
    words.any(|word| word.eq_ignore_ascii_case(b"key") || word.eq_ignore_ascii_case(b"secret"))
}

/// Finds a key by the last field of its header, the secret's length (16 or 32). This works even if the key's start is
/// damaged.
fn match_length_field(text: &[u8], offset: usize) -> Option<Range<usize>> {
    let (before, rest) = text.split_at(offset);
    let secret = rest.strip_prefix(b"AA")?;
    // In base64, a length of 16 is one of `BRhx` followed by `AA`, and a length of 32 one of `CSiy`.
    if !b"BRhxCSiy".contains(before.last()?) {
        return None;
    }

    let secret_len = secret.iter().take_while(|byte| is_base64(**byte)).take(HEADER_CHARS).count();
    let header_len = before.iter().rev().take(HEADER_CHARS - 2).take_while(|byte| is_base64(**byte)).count();
    let is_key = secret_len > 0 && header_len + secret_len >= HEADER_CHARS - 1;
    is_key.then(|| offset - header_len..end_of_key(text, offset))
}

/// Returns the end of the key, including padding, URL-safe base64, and characters escaped for JSON or a URL.
fn end_of_key(text: &[u8], start_offset: usize) -> usize {
    let is_key_char_at = |offset: &usize| {
        is_base64(text[*offset]) || matches!(text[*offset..], [b'%' | b'-' | b'_', ..] | [b'\\', b'/' | b'u', ..])
    };
    let key_len = (start_offset..text.len()).take(MAX_KEY_CHARS).take_while(is_key_char_at).count();
    let padding_start = start_offset + key_len;
    let padding_len = text[padding_start..].iter().take_while(|byte| **byte == b'=').count();
    padding_start + padding_len
}

/// Returns the range of a key that follows a label, such as `--key`, which ends at `offset`.
fn match_label(text: &[u8], offset: usize) -> Option<Range<usize>> {
    let (before, after) = text.split_at(offset);
    let (_, separator, terminators) = KEY_LABELS
        .iter()
        .find(|(label, separator, _)| before.ends_with(label.as_bytes()) && after.starts_with(separator.as_bytes()))?;

    let start = offset + separator.len();
    let length = text[start..].iter().take_while(|byte| !terminators.contains(byte) && !b"\r\n".contains(byte)).count();
    (length > 0).then_some(start..start + length)
}

/// Finds the tail of a key by its `=` padding at `offset`. This catches keys that were line-wrapped or lost their
/// start.
fn match_padding(text: &[u8], offset: usize) -> Option<Range<usize>> {
    const MIN_FRAGMENT_CHARS: usize = 8;
    let has_double_padding = text[offset..].starts_with(b"==");
    let end = if has_double_padding { offset + 2 } else { offset + 1 };
    // Padding ends a word, unlike the `=` in `name=value` or `result==0`.
    if text.get(end).is_some_and(|next| !next.is_ascii_whitespace() && !b":;,.'\")]<\\".contains(next)) {
        return None;
    }

    let base64_len = text[..offset].iter().rev().take(MAX_KEY_CHARS).take_while(|byte| is_base64(**byte)).count();
    let start = offset - base64_len;
    let is_long = base64_len >= MIN_FRAGMENT_CHARS;
    let is_key = if has_double_padding {
        is_long || (base64_len > 0 && starts_line(text, start))
    } else {
        // A single `=` also ends ordinary text such as `cmd=`, so it needs more evidence.
        is_long && starts_line(text, start) && text[start..offset].iter().any(u8::is_ascii_uppercase)
    };
    is_key.then_some(start..end)
}

/// Whether only indentation and email quoting precede `offset` on its line.
fn starts_line(text: &[u8], offset: usize) -> bool {
    let byte_before_indent = text[..offset].iter().rev().take(MAX_KEY_CHARS).find(|byte| !b"> \t".contains(byte));
    byte_before_indent.is_none_or(|byte| b"\r\n".contains(byte))
}

const fn is_base64(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_masked_and_their_surroundings_kept() {
        for (text, expected) in [
            ("key = AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==", "key = #"),
            (r#"{"key":"AQBvaBFZAAAAABAA9VHg\/Cg3r\u002bn8fMaX8KL01A\u003d\u003d"}"#, r##"{"key":"#"}"##),
            (r"[mon.]\nAQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==\n", r"[mon.]\n#\n"),
            ("type=key val=not base64: Malformed input", "type=key val=#: Malformed input"),
            ("failed to decode key 'QBvaBFZ'", "failed to decode key '#'"),
            ("ceph --key=x --id admin", "ceph --key=# --id admin"),
            ("> L01A==: Malformed input", "> #: Malformed input"),
            ("got QBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A=, AQBvaBFZAAAAABAA9VHg-Cg3r_n8", "got #, #"),
            ("secret=AQBva", "secret=#"),
        ] {
            let masked = mask(text.as_bytes());
            assert_eq!(String::from_utf8_lossy(&masked), expected.replace('#', "KEY_REDACTED"));
            assert_eq!(mask(&masked), masked);
        }
    }

    #[test]
    fn other_text_is_kept() {
        for text in [
            "mon.AQUA-01@0(leader) e3 /var/lib/ceph/mon/ceph-AQUA/store.db",
            "<== mon.1 v2:10.0.0.2:3300/0 7 ==== election(propose 9) ==== 33+0+0",
            "quorum monkey,AQUA,AQCEPHMON001,AgBackupMon01",
            "==> mon_status.a.txt <==",
            "FAILED ceph_assert(result==0), FAILED ceph_assert(r == 0)",
            r#"[{"key": "datacenter", "val": "dc1"}] --keyring /etc/ceph/keyring cmd= args=[]"#,
        ] {
            assert_eq!(mask(text.as_bytes()), text.as_bytes());
        }
    }
}
