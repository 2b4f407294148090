//! Quoted-printable email text, in which `=22` is a quote and a trailing `=` (a soft break) continues the line.

/// Guesses whether `text` is quoted-printable from its content, because pasted text rarely includes the email headers.
pub(in crate::input) fn is_encoded(text: &str) -> bool {
    if text.contains("=3D") {
        return true;
    }
    let has_soft_break = text.contains("=\n");
    has_soft_break && ["=22", "=20", "quoted-printable"].into_iter().any(|marker| contains_marker(text, marker))
}

fn contains_marker(text: &str, marker: &str) -> bool {
    // Do not mistake the `=20` in an IP address such as `a=203.0.113.1` for an encoded space.
    text.match_indices(marker).any(|(offset, _)| !starts_with_address(&text[offset + 1..]))
}

/// Whether the text starts with three octets of an IPv4 address, which may be wrapped.
fn starts_with_address(text: &str) -> bool {
    let head: String = text.chars().take(24).collect();
    let is_octet = |part: &str| part.replace('\n', "").parse::<u8>().is_ok();
    head.split('.').take(3).filter(|part| is_octet(part)).count() == 3
}

/// Removes soft breaks, and decodes ASCII characters. Any other `=` is kept.
pub(in crate::input) fn decode(text: &str) -> String {
    let unwrapped_text = text.replace("=\r\n", "").replace("=\n", "");
    let mut parts = unwrapped_text.split('=');
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        if let Some(digits) = part.get(..2)
            && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
            && let Ok(code) = u8::from_str_radix(digits, 16)
            && code.is_ascii()
        {
            out.push(char::from(code));
            out.push_str(&part[2..]);
        } else {
            out.push('=');
            out.push_str(part);
        }
    }
    out
}

/// Removes an encoded space or a soft break from the end of a line, and returns whether there was a soft break.
///
/// Logs get only this partial decoding, because they are streamed and [`is_encoded`] needs the whole text. Fully
/// decoding a line that is not encoded would corrupt fields like `cs=20`.
pub(in crate::input) fn strip_line_ending(line: &mut Vec<u8>) -> bool {
    if let Some(stripped) = line.strip_suffix(b"=20") {
        line.truncate(stripped.len());
    }

    let has_soft_break = line.ends_with(b"=") && !line.ends_with(b"==");
    if has_soft_break {
        line.pop();
    }
    has_soft_break
}
