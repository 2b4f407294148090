//! Formats durations.

use super::{Lang, hundredths, phrase, tenths};
use crate::mon::Span;

/// The number that [`Lang::span`] shows, without its unit.
pub fn rounded_seconds(span: Span) -> String {
    if span < Span::SECOND { hundredths(span.as_micros()) } else { tenths(span.as_micros()) }
}

impl Lang {
    /// Formats a duration in seconds: `0.04 s`, `12.5 s`.
    pub fn span(self, span: Span) -> String {
        phrase::Seconds.with("n", rounded_seconds(span)).text(self)
    }

    /// Formats a duration with higher precision: `36 ms`, `5.98 s`.
    pub fn span_fine(self, span: Span) -> String {
        let micros = span.as_micros();
        if span < Span::SECOND {
            let rounded_ms = (micros + 500) / 1_000;
            return phrase::Millis.with("n", rounded_ms).text(self);
        }
        if micros.is_multiple_of(1_000_000) {
            return self.span_whole(span);
        }
        phrase::Seconds.with("n", hundredths(micros)).text(self)
    }

    /// Formats a timer's remaining time: `5.0 s`.
    pub fn span_left(self, span: Span) -> String {
        phrase::Seconds.with("n", tenths(span.as_micros())).text(self)
    }

    /// Formats a duration in seconds, omitting a zero decimal: `10 s`, `2.5 s`.
    pub fn span_whole(self, span: Span) -> String {
        let rounded_tenths = (span.as_micros() + 50_000) / 100_000;
        if rounded_tenths.is_multiple_of(10) {
            return phrase::Seconds.with("n", rounded_tenths / 10).text(self);
        }
        self.span_left(span)
    }
}
