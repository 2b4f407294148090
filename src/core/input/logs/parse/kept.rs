//! The lines that prove what is said: their places, and their text as far as memory allows.

/// More events than any page shows; what comes after them is counted, not kept.
const LINES_MAX: usize = 500_000;
const TEXT_MAX: usize = 32 << 20;
const LINE_MAX: usize = 400;

/// A line of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The place of its file among those that were read.
    pub file: usize,
    /// From 1.
    pub number: u64,
    /// Its beginning; empty when memory ran out. Text of a log: never markup.
    pub text: String,
}

#[derive(Clone, Copy, Debug)]
struct Place {
    file: u16,
    length: u16,
    number: u32,
    start: u32,
}

#[derive(Debug, Default)]
pub(in crate::input) struct Kept {
    text: Vec<u8>,
    lines: Vec<Place>,
}

impl Kept {
    pub(in crate::input) fn has_room(&self) -> bool {
        self.lines.len() < LINES_MAX
    }

    pub(in crate::input) fn keep(&mut self, file: u16, number: u64, line: &[u8]) -> u32 {
        let length = if self.text.len() < TEXT_MAX { line.len().min(LINE_MAX) } else { 0 };
        let place = Place {
            file,
            length: length as u16,
            number: u32::try_from(number).unwrap_or(u32::MAX),
            start: self.text.len() as u32,
        };
        self.text.extend(&line[..length]);
        self.lines.push(place);
        self.lines.len() as u32 - 1
    }

    pub(in crate::input) fn line(&self, place: u32) -> Line {
        let Some(place) = self.lines.get(place as usize) else { return Line::default() };
        let start = place.start as usize;
        let text = String::from_utf8_lossy(&self.text[start..start + usize::from(place.length)]);
        Line { file: place.file.into(), number: place.number.into(), text: text.trim().to_owned() }
    }
}
