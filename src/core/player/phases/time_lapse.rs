//! Shortens a long playback by speeding up its idle time and its middle election rounds.

use super::clock::{FAST_FORWARD_FACTOR, mul_div};
use super::{Phase, PhaseKind, Phases};
use crate::mon::{Span, Time};
use crate::player::Player;

/// The screen time of one idle period, however long it is.
const MAX_IDLE_US: u64 = 4_000_000;
/// The screen time of the deciding round. An ordinary election takes less, so it keeps its pace.
const MAX_ROUND_US: u64 = 13_000_000;
/// The screen time that everything else shares, even if that exceeds the limit.
const MIN_REMAINDER_US: u64 = 3_000_000;

// Planning blocks the page. Anything beyond these limits is treated as idle time.
const MAX_PHASES: usize = 1_000;
const MAX_EVENTS: u32 = 200_000;
/// Each action starts an episode, whose analysis is slow.
const MAX_ANALYZED_ACTIONS: usize = 32;

/// A period that plays at one rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Period {
    start: Time,
    end: Time,
    screen_us: u64,
    /// The number of the round, or `None` for idle time.
    round: Option<u32>,
    kind: PhaseKind,
    /// Whether it has less than half of its usual screen time.
    is_hurried: bool,
}

impl Period {
    /// Creates an idle period whose usual screen time is unknown, and so is assumed to be too long.
    fn unplanned(start: Time, end: Time) -> Self {
        Self { start, end, screen_us: u32::MAX.into(), round: None, kind: PhaseKind::Quorum, is_hurried: false }
    }

    const fn is_idle(&self) -> bool {
        self.round.is_none()
    }
}

/// The periods that play faster than usual, in order. The default has none.
#[derive(Clone, Debug, Default)]
pub struct TimeLapse(Vec<Period>);

impl TimeLapse {
    /// Plans a playback from the position of `player` that takes about `limit_us` at most. It pauses at each of the
    /// `stops`, and ends at the last.
    pub fn new(player: &Player, phases: &Phases, stops: &[Time], limit_us: u64) -> Self {
        let usual_periods = list_periods(player, phases.clone(), stops);
        if total_us(&usual_periods, &|_| true) <= limit_us {
            return Self::default();
        }

        let mut periods = usual_periods.clone();
        shorten(&mut periods, limit_us);
        let changed_periods = periods.into_iter().zip(usual_periods).filter(|(new, usual)| new != usual);
        Self(changed_periods.map(|(new, _)| new).collect())
    }

    pub fn contains(&self, at: Time) -> bool {
        self.advance(at, 0).is_some()
    }

    /// Returns whether the phases at this time pass too quickly for their captions.
    pub fn is_hurried(&self, at: Time) -> bool {
        self.0.iter().any(|period| period.is_hurried && (period.start..period.end).contains(&at))
    }

    /// Returns the time that playback reaches from `now` in `screen_us`, or `None` if `now` plays at the usual pace.
    pub(super) fn advance(&self, now: Time, mut screen_us: u64) -> Option<Time> {
        let mut reached = None;
        for period in self.0.iter().skip_while(|period| period.end <= now) {
            let at = reached.unwrap_or(now);
            if period.start > at {
                break;
            }

            let duration_us = period.end.since(period.start).as_micros();
            let needed_us = mul_div(period.end.since(at).as_micros(), period.screen_us, duration_us);
            if screen_us < needed_us {
                // Round up, so that even the shortest phase ends.
                return Some(at + Span(mul_div(screen_us, duration_us, period.screen_us) + 1));
            }
            screen_us -= needed_us;
            reached = Some(period.end);
        }
        reached
    }
}

/// Shortens the periods to about `limit_us` in total. Gives screen time to the deciding round, then to the first round,
/// and then to the rest.
fn shorten(periods: &mut [Period], limit_us: u64) {
    for period in periods.iter_mut().filter(|period| period.is_idle()) {
        period.screen_us = period.screen_us.min(MAX_IDLE_US);
    }

    // Each period is in exactly one of three groups. Idle time is in the last.
    let first_round = periods.iter().find_map(|period| period.round);
    let deciding_round = find_deciding_round(periods);
    let is_deciding = |period: &Period| !period.is_idle() && period.round == deciding_round;
    let is_first = |period: &Period| period.round == first_round && first_round != deciding_round;
    let is_other = |period: &Period| !is_deciding(period) && !is_first(period);

    let deciding_us = fit(periods, &is_deciding, MAX_ROUND_US);
    let remainder_us = limit_us.saturating_sub(deciding_us).max(MIN_REMAINDER_US);
    // Keep up to half of the remainder for the other periods, so that the first round cannot use it all.
    let reserved_us = total_us(periods, &is_other).min(remainder_us / 2);
    let first_us = fit(periods, &is_first, remainder_us - reserved_us);
    fit(periods, &is_other, remainder_us - first_us);
}

/// Returns the last round with a vote and a victory, or else the last one that comes closest.
fn find_deciding_round(periods: &[Period]) -> Option<u32> {
    let has_phase = |round, kind| periods.iter().any(|period| period.round == Some(round) && period.kind == kind);
    let rounds = periods.iter().filter_map(|period| period.round);
    rounds.max_by_key(|round| (has_phase(*round, PhaseKind::Victory), has_phase(*round, PhaseKind::Vote)))
}

fn total_us(periods: &[Period], is_selected: &dyn Fn(&Period) -> bool) -> u64 {
    periods.iter().filter(|period| is_selected(period)).map(|period| period.screen_us).sum()
}

/// Shortens the selected periods evenly to `limit_us`, and returns their new total.
fn fit(periods: &mut [Period], is_selected: &dyn Fn(&Period) -> bool, limit_us: u64) -> u64 {
    let total_us = total_us(periods, is_selected);
    if total_us <= limit_us {
        return total_us;
    }

    for period in periods.iter_mut().filter(|period| is_selected(period)) {
        period.screen_us = mul_div(period.screen_us, limit_us, total_us);
        period.is_hurried = limit_us < total_us / 2;
    }
    limit_us
}

/// Divides the playback into periods with their usual screen time.
fn list_periods(player: &Player, mut phases: Phases, stops: &[Time]) -> Vec<Period> {
    phases.look_ahead_fully(player);
    let mut player = player.copy_with_recent_events();
    let event_limit = player.world.last_event().saturating_add(MAX_EVENTS);
    let action_limit = player.applied_action_count() + MAX_ANALYZED_ACTIONS;

    let mut periods = Vec::new();
    for count in 0.. {
        let start = player.now();
        let Some(&stop) = stops.iter().find(|stop| **stop > start) else { break };
        phases.update(&player);
        if player.applied_action_count() < action_limit {
            phases.episodes.complete(&player, 0);
        }

        let is_over_limit = count == MAX_PHASES || player.world.last_event() > event_limit;
        if is_over_limit && let Some(&last_stop) = stops.last() {
            append_period(&mut periods, Period::unplanned(start, last_stop));
            break;
        }

        let period = current_period(&phases, &player, stop);
        append_period(&mut periods, period);
        phases.seek_within(&mut player, period.end);
    }
    periods
}

/// Appends a period, or merges it into the last one if both are idle.
fn append_period(periods: &mut Vec<Period>, period: Period) {
    match periods.last_mut() {
        Some(last) if last.is_idle() && period.is_idle() => {
            last.end = period.end;
            last.screen_us += period.screen_us;
        }
        _ => periods.push(period),
    }
}

/// Returns the period from the position of `player` to the next change of pace, or to `stop` if that is earlier.
fn current_period(phases: &Phases, player: &Player, stop: Time) -> Period {
    let Phase { kind, round, .. } = phases.current_phase(player);
    let start = player.now();
    if let Some(paced) = phases.paced_period(player) {
        let end = paced.end.min(stop);
        let screen_us = paced.screen_us_for(end.since(start));
        return Period { start, end, screen_us, round: Some(round), kind, is_hurried: false };
    }

    // Idle time is fast-forwarded, except for a lead-in that plays in real time.
    let end = phases.known_end(player).min(stop);
    let lead_in_start = phases.fast_forward_end(player, stop).max(start).min(end);
    let fast_forward_us = lead_in_start.since(start).as_micros() / FAST_FORWARD_FACTOR;
    let lead_in_us = end.since(lead_in_start).as_micros();
    Period { start, end, screen_us: fast_forward_us + lead_in_us, round: None, kind, is_hurried: false }
}
