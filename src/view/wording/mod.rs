//! Formats simulation values as user-facing text.
//!
//! This module maps values of the simulation to phrases, which [`monscope_core::text`] renders.

pub mod action_text;
pub(crate) mod branches;
pub mod caption;
pub mod comparison;
mod hidden;
mod ids;
pub mod names;
pub mod note;
pub(crate) mod real_comparison;
pub mod settings;

pub use branches::branch_texts;
pub use hidden::reword;
pub(crate) use hidden::{names_concept, reword_message};
pub use ids::{outcome_text_id, state_text_id};

use monscope_core::mon::{Branch, ClockOffset, Kind, State, Timer};
use monscope_core::text::{Lang, Phrase};

use crate::phrase;

pub fn kind_name(kind: Kind, lang: Lang) -> &'static str {
    lang.text(match kind {
        Kind::ProbeReply => phrase::KindProbeReply,
        Kind::LeaseAck => phrase::KindLeaseAck,
        Kind::Sync => phrase::KindSync,
        _ => Phrase::verbatim(kind.name()),
    })
}

pub fn state_name(state: State, lang: Lang) -> &'static str {
    lang.translate(&state_text_id(state), state.name())
}

/// Returns the translation of [`Branch::outcome`], with its placeholders unfilled.
pub(crate) fn outcome_template(branch: Branch, lang: Lang) -> &'static str {
    lang.translate(&outcome_text_id(branch), branch.outcome())
}

pub(crate) const fn timer_phrase(timer: Timer) -> Phrase {
    match timer {
        Timer::Probe => phrase::TimerProbe,
        Timer::Election => phrase::TimerElection,
        Timer::Collect => phrase::TimerCollect,
        Timer::LeaseRenew => phrase::TimerLeaseRenew,
        Timer::LeaseAck => phrase::TimerLeaseAck,
        Timer::LeaseTimeout => phrase::TimerLeaseTimeout,
        Timer::Accept => phrase::TimerAccept,
        Timer::Sync => phrase::TimerSync,
        Timer::Ping => phrase::TimerPing,
        Timer::Recovery => phrase::TimerRecovery,
        Timer::OsdGrace => phrase::TimerOsdGrace,
    }
}

/// Spells out a number from 1 to 9 for the start of a sentence: `Three`. Other numbers use digits.
pub(crate) fn number_word(n: usize, lang: Lang) -> String {
    const NUMBER_WORDS: [Phrase; 9] = [
        phrase::NumberOne,
        phrase::NumberTwo,
        phrase::NumberThree,
        phrase::NumberFour,
        phrase::NumberFive,
        phrase::NumberSix,
        phrase::NumberSeven,
        phrase::NumberEight,
        phrase::NumberNine,
    ];

    match n.checked_sub(1).and_then(|index| NUMBER_WORDS.get(index)) {
        Some(word) => lang.owned(*word),
        None => n.to_string(),
    }
}

/// Formats a clock's offset in words: `8 s ahead`, `200 ms behind`, `correct`.
pub(crate) fn describe_clock_offset(offset: ClockOffset, lang: Lang) -> String {
    let phrase = match offset.as_ms() {
        0 => phrase::ClockCorrect,
        1.. => phrase::ClockAhead,
        _ => phrase::ClockBehind,
    };
    phrase.with("span", lang.span_fine(offset.distance(ClockOffset::ZERO))).text(lang)
}

/// Formats a clock's offset compactly: `+8 s`, `−200 ms`, `correct`.
pub(crate) fn signed_clock_offset(offset: ClockOffset, lang: Lang) -> String {
    let sign = match offset.as_ms() {
        0 => return lang.owned(phrase::ClockCorrect),
        1.. => "+",
        _ => "−",
    };
    [sign, &lang.span_fine(offset.distance(ClockOffset::ZERO))].concat()
}

/// Rounds a connection score for display.
pub(crate) fn to_ten_thousandths(billionths: i64) -> u32 {
    ((billionths.max(0) + 50_000) / 100_000) as u32
}
