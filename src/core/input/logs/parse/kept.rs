//! The lines that are evidence for events: their positions and the start of their text.

const LINE_MAX: usize = 400;

/// A line of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The index of the line's file, in the order read.
    pub file: usize,
    /// The line number, starting at 1.
    pub number: u64,
    /// The start of the line. This is raw log text, and must never be treated as markup.
    pub text: String,
}

#[derive(Clone, Copy, Debug)]
struct Place {
    file: u32,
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
    pub(in crate::input) fn text_bytes(&self) -> usize {
        self.text.len()
    }

    /// Keeps only the lines with these ascending indices, and replaces each index by the new one.
    pub(in crate::input) fn retain<'a>(&mut self, indices: impl Iterator<Item = &'a mut u32>) {
        let (mut count, mut bytes) = (0, 0);
        for index in indices {
            let place = self.lines[*index as usize];
            let start = place.start as usize;
            self.text.copy_within(start..start + usize::from(place.length), bytes);
            self.lines[count] = Place { start: bytes as u32, ..place };
            *index = count as u32;
            (count, bytes) = (count + 1, bytes + usize::from(place.length));
        }
        self.lines.truncate(count);
        self.text.truncate(bytes);
    }

    pub(in crate::input) fn keep(&mut self, file: usize, number: u64, line: &[u8]) -> u32 {
        let length = line.len().min(LINE_MAX);
        let place = Place {
            file: file as u32,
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
        Line { file: place.file as usize, number: place.number.into(), text: text.trim().to_owned() }
    }
}
