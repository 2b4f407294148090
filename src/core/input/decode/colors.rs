//! Removes terminal escape sequences such as `ESC[01;31m`, which `grep --color` and journals write.

use memchr::memchr2;

pub(super) const ESCAPE: u8 = 0x1b;

/// Removes escape sequences, and color codes whose escape character was lost in a paste: `[01;31m`.
pub(in crate::input) fn strip_colors(text: &str) -> String {
    // The conversion cannot fail, because removing ASCII bytes leaves valid UTF-8.
    String::from_utf8(strip_escapes(text.as_bytes())).unwrap_or_default()
}

pub(super) fn strip_escapes(mut bytes: &[u8]) -> Vec<u8> {
    let mut text = Vec::with_capacity(bytes.len());
    while let Some(start) = memchr2(ESCAPE, b'[', bytes) {
        if let Some(length) = sequence_length(&bytes[start..]) {
            text.extend(&bytes[..start]);
            bytes = &bytes[start + length..];
        } else {
            text.extend(&bytes[..=start]);
            bytes = &bytes[start + 1..];
        }
    }
    text.extend(bytes);
    text
}

/// Returns the length of the escape sequence at the start of `bytes`, or `None` for a `[` that is ordinary text.
fn sequence_length(bytes: &[u8]) -> Option<usize> {
    match bytes {
        [ESCAPE, b'[', rest @ ..] => {
            let parameter_len = rest.iter().take_while(|byte| matches!(byte, b'0'..=b'?')).count();
            let has_final_byte = matches!(rest.get(parameter_len), Some(b'@'..=b'~'));
            Some(2 + parameter_len + usize::from(has_final_byte))
        }
        [b'[', rest @ ..] => {
            let parameter_len = rest.iter().take_while(|byte| matches!(byte, b'0'..=b'9' | b';')).count();
            let is_color_code = parameter_len > 0 && rest.get(parameter_len) == Some(&b'm');
            is_color_code.then_some(parameter_len + 2)
        }
        // An escape character on its own.
        _ => Some(1),
    }
}

#[cfg(test)]
mod tests {
    use super::strip_colors;

    #[test]
    fn escape_sequences_are_removed() {
        for (colored_text, expected) in [
            ("a \x1b[01;31m\x1b[Kcalling\x1b[m\x1b[K b \x1b= c\x1b[0\nd\x1b", "a calling b = c\nd"),
            ("[1;32mHEALTH_OK[0m", "HEALTH_OK"),
            ("[mon] [0,1] [v2:10.0.0.1] \x1b[主", "[mon] [0,1] [v2:10.0.0.1] 主"),
        ] {
            assert_eq!(strip_colors(colored_text), expected);
        }
    }
}
