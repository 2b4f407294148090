//! Formats simulation values as user-facing text.
//!
//! Phrases are declared in [`crate::text`]. This module maps values of the simulation to phrases, and renders phrases
//! with their style marks (see `template`).

pub(crate) mod branches;
mod hidden;
mod ids;
mod settings;
mod template;

pub use ids::english_catalogs;
pub use template::{Line, Role, Run, Tone, tenths, thousandths};
pub(crate) use template::{fill_by, hundredths, push_fixed};

use crate::text::{Lang, Phrase};

use crate::mon::{Branch, ClockOffset, Kind, Span, State, Timer};
use crate::sim::Property;

/// The number that [`Lang::span`] shows, without its unit.
pub(crate) fn rounded_seconds(span: Span) -> String {
    if span < Span::SECOND { hundredths(span.as_micros()) } else { tenths(span.as_micros()) }
}

impl Lang {
    /// Translates a phrase without placeholders into an owned string.
    pub fn owned(self, phrase: Phrase) -> String {
        self.text(phrase).to_owned()
    }

    /// Translates a phrase without placeholders into an unstyled line.
    pub fn plain(self, phrase: Phrase) -> Line {
        Line::plain(self.text(phrase))
    }

    pub fn kind(self, kind: Kind) -> &'static str {
        self.text(match kind {
            Kind::ProbeReply => Phrase::KindProbeReply,
            Kind::LeaseAck => Phrase::KindLeaseAck,
            Kind::Sync => Phrase::KindSync,
            _ => Phrase::verbatim(kind.name()),
        })
    }

    pub fn state(self, state: State) -> &'static str {
        self.translate(&ids::state_text_id(state), state.name())
    }

    /// Returns the translation of [`Branch::outcome`], with its placeholders unfilled.
    pub(crate) fn outcome_template(self, branch: Branch) -> &'static str {
        self.translate(&ids::outcome_text_id(branch), branch.outcome())
    }

    pub(crate) const fn timer(self, timer: Timer) -> Phrase {
        match timer {
            Timer::Probe => Phrase::TimerProbe,
            Timer::Election => Phrase::TimerElection,
            Timer::Collect => Phrase::TimerCollect,
            Timer::LeaseRenew => Phrase::TimerLeaseRenew,
            Timer::LeaseAck => Phrase::TimerLeaseAck,
            Timer::LeaseTimeout => Phrase::TimerLeaseTimeout,
            Timer::Accept => Phrase::TimerAccept,
            Timer::Sync => Phrase::TimerSync,
            Timer::Ping => Phrase::TimerPing,
            Timer::Recovery => Phrase::TimerRecovery,
            Timer::OsdGrace => Phrase::TimerOsdGrace,
        }
    }

    /// Describes a violation of the given invariant.
    pub fn violation(self, property: Property, is_due_to_duplicate: bool) -> &'static str {
        self.text(match property {
            Property::EpochMonotone => Phrase::BrokenEpochMonotone,
            Property::Parity => Phrase::BrokenParity,
            Property::Majority => Phrase::BrokenMajority,
            Property::AcksOfTheRound => Phrase::BrokenAcksOfTheRound,
            Property::OneVote => Phrase::BrokenOneVote,
            Property::OneLeaderFollowed => Phrase::BrokenOneLeaderFollowed,
            Property::OneLeaderActive => Phrase::BrokenOneLeaderActive,
            Property::OneVictory => Phrase::BrokenOneVictory,
            Property::RankOrder => Phrase::BrokenRankOrder,
            Property::Committed if is_due_to_duplicate => Phrase::BrokenCommittedByDuplicate,
            Property::Committed => Phrase::BrokenCommitted,
            Property::ProposalNumbers => Phrase::BrokenProposalNumbers,
            Property::QuorumsMeet => Phrase::BrokenQuorumsMeet,
            Property::Scores => Phrase::BrokenScores,
            Property::Assertion => Phrase::BrokenAssertion,
        })
    }

    /// Spells out a number from 1 to 9 for the start of a sentence: `Three`. Other numbers use digits.
    pub(crate) fn number(self, n: usize) -> String {
        const NUMBER_WORDS: [Phrase; 9] = [
            Phrase::NumberOne,
            Phrase::NumberTwo,
            Phrase::NumberThree,
            Phrase::NumberFour,
            Phrase::NumberFive,
            Phrase::NumberSix,
            Phrase::NumberSeven,
            Phrase::NumberEight,
            Phrase::NumberNine,
        ];

        match n.checked_sub(1).and_then(|index| NUMBER_WORDS.get(index)) {
            Some(word) => self.owned(*word),
            None => n.to_string(),
        }
    }

    /// Joins items into a list: `mon.a, mon.b and mon.c`.
    pub fn list<S: AsRef<str>>(self, items: &[S]) -> String {
        let mut out = String::new();
        for (i, item) in items.iter().enumerate() {
            if i > 0 {
                let is_last = i + 1 == items.len();
                out.push_str(self.text(if is_last { Phrase::ListAnd } else { Phrase::ListComma }));
            }
            out.push_str(item.as_ref());
        }
        out
    }

    /// Formats a duration in seconds: `0.04 s`, `12.5 s`.
    pub fn span(self, span: Span) -> String {
        Phrase::Seconds.with("n", rounded_seconds(span)).text(self)
    }

    /// Formats a duration with higher precision: `36 ms`, `5.98 s`.
    pub fn span_fine(self, span: Span) -> String {
        let micros = span.as_micros();
        if span < Span::SECOND {
            let rounded_ms = (micros + 500) / 1_000;
            return Phrase::Millis.with("n", rounded_ms).text(self);
        }
        if micros.is_multiple_of(1_000_000) {
            return self.span_whole(span);
        }
        Phrase::Seconds.with("n", hundredths(micros)).text(self)
    }

    /// Formats a clock's offset in words: `8 s ahead`, `200 ms behind`, `correct`.
    pub(crate) fn clock_offset(self, offset: ClockOffset) -> String {
        let phrase = match offset.as_ms() {
            0 => Phrase::ClockCorrect,
            1.. => Phrase::ClockAhead,
            _ => Phrase::ClockBehind,
        };
        phrase.with("span", self.span_fine(offset.distance(ClockOffset::ZERO))).text(self)
    }

    /// Formats a clock's offset compactly: `+8 s`, `−200 ms`, `correct`.
    pub(crate) fn signed_clock_offset(self, offset: ClockOffset) -> String {
        let sign = match offset.as_ms() {
            0 => return self.owned(Phrase::ClockCorrect),
            1.. => "+",
            _ => "−",
        };
        [sign, &self.span_fine(offset.distance(ClockOffset::ZERO))].concat()
    }

    /// Formats a timer's remaining time: `5.0 s`.
    pub fn span_left(self, span: Span) -> String {
        Phrase::Seconds.with("n", tenths(span.as_micros())).text(self)
    }

    /// Formats a duration in seconds, omitting a zero decimal: `10 s`, `2.5 s`.
    pub fn span_whole(self, span: Span) -> String {
        let rounded_tenths = (span.as_micros() + 50_000) / 100_000;
        if rounded_tenths.is_multiple_of(10) {
            return Phrase::Seconds.with("n", rounded_tenths / 10).text(self);
        }
        self.span_left(span)
    }
}
