//! Takes out what a terminal is told about colours: `ESC[01;31m`, as `grep --color` and journals have it.

use memchr::memchr;

const ESCAPE: u8 = 0x1b;

#[derive(Debug, Default)]
pub(in crate::input) enum Colours {
    #[default]
    Text,
    /// Behind the escape.
    Begun,
    /// Behind its bracket.
    Within,
}

impl Colours {
    pub(in crate::input) fn feed(&mut self, piece: &[u8], each: &mut impl FnMut(&[u8])) {
        let mut rest = piece;
        while !rest.is_empty() {
            match self {
                Self::Text => {
                    let end = memchr(ESCAPE, rest);
                    each(&rest[..end.unwrap_or(rest.len())]);
                    let Some(end) = end else { return };
                    rest = &rest[end + 1..];
                    *self = Self::Begun;
                }
                Self::Begun if rest[0] == b'[' => {
                    rest = &rest[1..];
                    *self = Self::Within;
                }
                Self::Begun => *self = Self::Text,
                Self::Within => {
                    let end = rest.iter().position(|byte| matches!(byte, b'@'..=b'~' | b'\n'));
                    let Some(end) = end else { return };
                    rest = &rest[end + usize::from(rest[end] != b'\n')..];
                    *self = Self::Text;
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_text_is_left_wherever_a_piece_ends() {
        let text = b"a \x1b[01;31m\x1b[Kcalling\x1b[m\x1b[K b \x1b= c\x1b[0\nd\x1b";
        for length in 1..text.len() {
            let (mut colours, mut left) = (Colours::default(), Vec::new());
            text.chunks(length).for_each(|piece| colours.feed(piece, &mut |text| left.extend(text)));
            assert_eq!(String::from_utf8_lossy(&left), "a calling b = c\nd", "{length}");
        }
    }
}
