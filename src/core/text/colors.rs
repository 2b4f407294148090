//! Removes terminal escape sequences such as `ESC[01;31m`, which `grep --color` and journals write.

use memchr::memchr;

pub const ESCAPE: u8 = 0x1b;

/// Removes escape sequences. Without its escape character, a color code is ordinary text, as in `rate(x[5m])`.
pub fn strip_colors(text: &str) -> String {
    // The conversion cannot fail, because removing ASCII bytes leaves valid UTF-8.
    String::from_utf8(strip_escapes(text.as_bytes())).unwrap_or_default()
}

pub fn strip_escapes(mut bytes: &[u8]) -> Vec<u8> {
    let mut text = Vec::with_capacity(bytes.len());
    while let Some(start) = memchr(ESCAPE, bytes) {
        text.extend(&bytes[..start]);
        bytes = skip_sequence(&bytes[start + 1..]);
    }
    text.extend(bytes);
    text
}

/// Skips the rest of a control sequence, given the bytes that follow an escape character.
fn skip_sequence(bytes: &[u8]) -> &[u8] {
    let Some(rest) = bytes.strip_prefix(b"[") else { return bytes };
    let parameter_len = rest.iter().take_while(|byte| matches!(byte, b'0'..=b'?')).count();
    let has_final_byte = matches!(rest.get(parameter_len), Some(b'@'..=b'~'));
    &rest[parameter_len + usize::from(has_final_byte)..]
}

#[cfg(test)]
mod tests {
    use super::strip_colors;

    #[test]
    fn escape_sequences_are_removed() {
        for (colored_text, expected) in [
            ("a \x1b[01;31m\x1b[Kcalling\x1b[m\x1b[K b \x1b= c\x1b[0\nd\x1b", "a calling b = c\nd"),
            ("\x1b[1mrate(x[5m]) ^[[0m #033[0m \\u001b[0m", "rate(x[5m]) ^[[0m #033[0m \\u001b[0m"),
            ("[mon] [0,1] [v2:10.0.0.1] \x1b[主", "[mon] [0,1] [v2:10.0.0.1] 主"),
        ] {
            assert_eq!(strip_colors(colored_text), expected);
        }
    }
}
