//! Quoted-printable email text, in which `=22` is a quote and a trailing `=` (a soft break) continues the line.

/// Guesses whether `text` is quoted-printable from its content, because pasted text rarely includes the email headers.
pub(in crate::input) fn is_encoded(text: &str) -> bool {
    // Do not mistake the `=20` in an IP address such as `a=203.0.113.1` for an encoded space.
    let is_address =
        |rest: &str| rest.split('.').take(3).filter(|octet| octet.replace('\n', "").parse::<u8>().is_ok()).count() == 3;
    let contains_marker = |marker: &str| {
        text.match_indices(marker)
            .any(|(offset, _)| !is_address(&text[offset + 1..].chars().take(24).collect::<String>()))
    };
    text.contains("=\n") && ["=22", "=20", "quoted-printable"].into_iter().any(contains_marker) || text.contains("=3D")
}

/// Removes soft breaks, and decodes ASCII characters. Any other `=` is kept.
pub(in crate::input) fn decode(text: &str) -> String {
    let unwrapped_text = text.replace("=\r\n", "").replace("=\n", "");
    let mut parts = unwrapped_text.split('=');
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let code = part.get(..2).and_then(|code| u8::from_str_radix(code, 16).ok()).filter(u8::is_ascii);
        match code {
            Some(code) => out.extend([char::from(code).to_string().as_str(), &part[2..]]),
            None => out.extend(["=", part]),
        }
    }
    out
}

/// Removes an encoded space or a soft break from the end of a line, and returns whether there was a soft break.
///
/// Logs get only this partial decoding, because they are streamed and [`is_encoded`] needs the whole text. Fully
/// decoding a line that is not encoded would corrupt fields like `cs=20`.
pub(in crate::input) fn strip_line_ending(line: &mut Vec<u8>) -> bool {
    line.truncate(line.strip_suffix(b"=20").unwrap_or(line).len());
    !line.ends_with(b"==") && line.pop_if(|last| *last == b'=').is_some()
}
