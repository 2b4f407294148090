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
pub(crate) use hidden::reword_message;
pub use ids::english_catalogs;

use monscope_core::mon::{Branch, ClockOffset, Kind, State, Timer};
use monscope_core::text::{Lang, Phrase};

pub fn kind_name(kind: Kind, lang: Lang) -> &'static str {
    lang.text(match kind {
        Kind::ProbeReply => Phrase::KindProbeReply,
        Kind::LeaseAck => Phrase::KindLeaseAck,
        Kind::Sync => Phrase::KindSync,
        _ => Phrase::verbatim(kind.name()),
    })
}

pub fn state_name(state: State, lang: Lang) -> &'static str {
    lang.translate(&ids::state_text_id(state), state.name())
}

/// Returns the translation of [`Branch::outcome`], with its placeholders unfilled.
pub(crate) fn outcome_template(branch: Branch, lang: Lang) -> &'static str {
    lang.translate(&ids::outcome_text_id(branch), branch.outcome())
}

pub(crate) const fn timer_phrase(timer: Timer) -> Phrase {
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

/// Spells out a number from 1 to 9 for the start of a sentence: `Three`. Other numbers use digits.
pub(crate) fn number_word(n: usize, lang: Lang) -> String {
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
        Some(word) => lang.owned(*word),
        None => n.to_string(),
    }
}

/// Formats a clock's offset in words: `8 s ahead`, `200 ms behind`, `correct`.
pub(crate) fn describe_clock_offset(offset: ClockOffset, lang: Lang) -> String {
    let phrase = match offset.as_ms() {
        0 => Phrase::ClockCorrect,
        1.. => Phrase::ClockAhead,
        _ => Phrase::ClockBehind,
    };
    phrase.with("span", lang.span_fine(offset.distance(ClockOffset::ZERO))).text(lang)
}

/// Formats a clock's offset compactly: `+8 s`, `−200 ms`, `correct`.
pub(crate) fn signed_clock_offset(offset: ClockOffset, lang: Lang) -> String {
    let sign = match offset.as_ms() {
        0 => return lang.owned(Phrase::ClockCorrect),
        1.. => "+",
        _ => "−",
    };
    [sign, &lang.span_fine(offset.distance(ClockOffset::ZERO))].concat()
}

/// Rounds a connection score for display.
pub(crate) fn to_ten_thousandths(billionths: i64) -> u32 {
    ((billionths.max(0) + 50_000) / 100_000) as u32
}
