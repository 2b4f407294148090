//! Pieces of a file, as they come, cut into lines. A line within a piece is handed on where it lies.

use memchr::memchr;

use crate::input::decode::colours::Colours;

/// What is longer is no line of a log; its end is left out.
const LONGEST: usize = 64 << 10;

#[derive(Debug, Default)]
pub(in crate::input) struct Lines {
    /// The beginning of a line whose end is still to come.
    begun: Vec<u8>,
    colours: Colours,
}

impl Lines {
    pub(in crate::input) fn feed(&mut self, piece: &[u8], each: &mut impl FnMut(&[u8])) {
        self.colours.feed(piece, &mut |text| cut(&mut self.begun, text, each));
    }

    /// The last line may have no end.
    pub(in crate::input) fn end(&mut self, each: &mut impl FnMut(&[u8])) {
        if !self.begun.is_empty() {
            each(without_return(&self.begun));
            self.begun.clear();
        }
    }
}

fn cut(begun: &mut Vec<u8>, piece: &[u8], each: &mut impl FnMut(&[u8])) {
    let mut rest = piece;
    if !begun.is_empty() {
        let end = memchr(b'\n', rest);
        let more = &rest[..end.unwrap_or(rest.len())];
        begun.extend(more.iter().take(LONGEST - begun.len().min(LONGEST)));
        let Some(end) = end else { return };
        each(without_return(begun));
        begun.clear();
        rest = &rest[end + 1..];
    }
    while let Some(end) = memchr(b'\n', rest) {
        each(without_return(&rest[..end]));
        rest = &rest[end + 1..];
    }
    begun.extend(rest.iter().take(LONGEST));
}

fn without_return(line: &[u8]) -> &[u8] {
    line.strip_suffix(b"\r").unwrap_or(line)
}

#[cfg(test)]
mod tests {
    use super::Lines;

    #[test]
    fn lines_are_the_same_however_the_file_is_cut() {
        let text = b"one\r\n\ntwo three\nfour";
        for size in 1..=text.len() {
            let (mut lines, mut found) = (Lines::default(), Vec::new());
            let mut each = |line: &[u8]| found.push(String::from_utf8_lossy(line).into_owned());
            text.chunks(size).for_each(|piece| lines.feed(piece, &mut each));
            lines.end(&mut each);
            assert_eq!(found, ["one", "", "two three", "four"], "{size}");
        }
    }
}
