//! Builds the label beside each monitor, at the level of detail that fits.

use super::findings;
use super::gauge::Gauge;
use super::overlay_drawing::{has_room_for_overlays, overlay_lines};
use super::scene::{MonScene, Scene};
use crate::mon::{MonId, Rank, Span};
use crate::scenario::StateName;
use crate::view::draw::text_width::text_width;
use crate::view::wording::{Lang, Line, Phrase, Role, Tone, thousandths};

/// The leader's label lists its quorum by name only if all monitor names total at most this many characters. Otherwise
/// it shows the quorum size.
const MAX_QUORUM_CHARS: usize = 20;

/// The gap between a name and its epoch badge, in pixels.
pub(super) const EPOCH_BADGE_GAP: f32 = 5.0;

/// The level of detail of monitor labels, from most to least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// The name, state, epoch, vote boxes with ranks, and a status line.
    Full,
    /// The name, state, epoch and vote boxes, with a short status line for up to five monitors.
    Short,
    /// The name, the epoch or state, and small vote boxes or a voter's time left.
    Tiny,
    /// One line with the name and any unusual state or epoch, or else a voter's time left.
    Name,
    /// Like `Name`, but rotated along the ring's radius.
    Radial,
    /// No label.
    Bare,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelLine {
    /// The distance from the top of the label to the baseline, in pixels.
    pub baseline: u16,
    /// Whether the line is a heading: the monitor's name if it is the first line, and the epoch badge otherwise.
    pub name: bool,
    pub line: Line,
}

impl LabelLine {
    pub(super) fn width(&self, detail: Detail, text_scale: f32) -> f32 {
        let font_size = if self.name && detail <= Detail::Short { 14.0 } else { 12.0 };
        self.line
            .0
            .iter()
            .map(|span| text_width(&span.text, font_size, self.name || span.role != Role::Plain, text_scale))
            .sum()
    }
}

/// Returns the width of the epoch badge. It always fits two digits, so that the name does not move at epoch 10.
pub(super) fn badge_width(text: &Line, detail: Detail, text_scale: f32) -> f32 {
    let width_of = |text: &str| text_width(text, 12.0, true, text_scale);
    width_of(&text.text()).max(width_of("epoch 88")) + if detail == Detail::Full { 10.0 } else { 6.0 }
}

/// A row of boxes in a candidate's label, one per monitor, that fill up as votes arrive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// The distance from the top of the label to the vote boxes, in pixels.
    pub top: u16,
    /// The width of one box, in pixels.
    pub cell: u8,
    pub votes: Vec<Rank>,
    /// The number of monitors in the monmap.
    pub all: u8,
    /// The number of votes needed for a majority.
    pub need: u8,
}

impl Ballot {
    pub const fn gap(&self) -> u16 {
        if self.cell > 6 { 2 } else { 1 }
    }

    pub const fn height(&self) -> u16 {
        if self.cell > 6 { self.cell as u16 } else { 10 }
    }

    /// Whether the cells are large enough to identify the voters.
    pub const fn numbered(&self) -> bool {
        self.cell >= 14
    }

    /// Returns the left edge of a cell, allowing four pixels for the majority mark.
    pub const fn left(&self, cell: u16) -> u16 {
        cell * (self.cell as u16 + self.gap()) + if cell >= self.need as u16 { 4 } else { 0 }
    }

    /// Returns the x offset of the line that marks the majority threshold.
    pub const fn mark(&self) -> u16 {
        self.need as u16 * (self.cell as u16 + self.gap()) - self.gap() + 3
    }

    pub const fn width(&self) -> u16 {
        self.all as u16 * (self.cell as u16 + self.gap()) - self.gap() + 4
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Label {
    pub lines: Vec<LabelLine>,
    pub ballot: Option<Ballot>,
    pub height: u16,
}

impl Label {
    pub(super) fn add_line(&mut self, is_heading: bool, line: Line) {
        if line.is_empty() {
            return;
        }
        self.height += if is_heading { 18 } else { 16 };
        self.lines.push(LabelLine { baseline: self.height - 4, name: is_heading, line });
    }

    /// Adds the epoch badge: beside the name if there is room, or else as the next line.
    pub(super) fn add_epoch_badge(&mut self, line: Line, detail: Detail) {
        let baseline = match self.lines.first() {
            Some(name_line) if detail <= Detail::Short => name_line.baseline,
            _ => {
                self.height += 16;
                self.height - 4
            }
        };
        self.lines.push(LabelLine { baseline, name: true, line });
    }

    pub(super) fn epoch_badge(&self) -> Option<&LabelLine> {
        self.lines.iter().skip(1).find(|line| line.name)
    }

    /// Returns all lines except the epoch badge.
    pub(super) fn text_lines(&self) -> impl Iterator<Item = &LabelLine> {
        self.lines.iter().take(1).chain(self.lines.iter().skip(1).filter(|line| !line.name))
    }

    /// Returns the width in CSS pixels, for a font `text_scale` times as wide as
    /// [`text_width`](crate::view::draw::text_width) assumes.
    pub fn width(&self, detail: Detail, text_scale: f32) -> f32 {
        let badge_right = self.epoch_badge().zip(self.lines.first()).map(|(badge, name_line)| {
            let indent = if badge.baseline == name_line.baseline {
                name_line.width(detail, text_scale) + EPOCH_BADGE_GAP
            } else {
                0.0
            };
            indent + badge_width(&badge.line, detail, text_scale)
        });
        let text_widths = self.text_lines().map(|line| line.width(detail, text_scale)).chain(badge_right);
        let ballot_width = self.ballot.iter().map(|ballot| f32::from(ballot.width()));
        text_widths.chain(ballot_width).fold(0.0, f32::max)
    }
}

/// The cluster-wide data that a monitor's label depends on.
#[derive(Clone, Copy, Debug)]
pub struct Around<'a> {
    pub scene: &'a Scene,
    /// The most common epoch. One-line labels show only epochs that differ from it.
    pub usual_epoch: u32,
    pub lang: Lang,
}

impl Around<'_> {
    /// Returns the number of votes that win at the timeout.
    pub fn need(&self) -> usize {
        self.scene.votes_needed()
    }

    /// Returns the number of monitors in the monmap, or 1 if there are none.
    pub fn all(&self) -> usize {
        self.scene.monitors.iter().filter(|mon| mon.rank.is_some()).count().max(1)
    }

    fn name_of(&self, rank: Rank) -> &str {
        let mon = self.scene.monitors.iter().find(|mon| mon.rank == Some(rank));
        mon.map_or("?", |mon| mon.name.as_str())
    }
}

pub fn label(mon: &MonScene, detail: Detail, context: Around<'_>) -> Label {
    with_overlays(base_label(mon, detail, context), mon, detail, context)
}

/// Builds the label shown while a question is open. It omits timers and hints, which would reveal the answer.
pub(super) fn label_for_question(mon: &MonScene, detail: Detail, context: Around<'_>) -> Label {
    if mon.state == Some(StateName::Electing) {
        return label(&MonScene { timer: None, ..mon.clone() }, detail, context);
    }
    let mut label = Label::default();
    let full_label = base_label(mon, detail, context);
    full_label.text_lines().take(2).for_each(|line| label.add_line(line.name, line.line.clone()));
    if let Some(badge) = full_label.epoch_badge() {
        label.add_epoch_badge(badge.line.clone(), detail);
    }
    with_overlays(label, mon, detail, context)
}

fn with_overlays(mut label: Label, mon: &MonScene, detail: Detail, context: Around<'_>) -> Label {
    if detail <= Detail::Name {
        for (line, gauge) in overlay_lines(mon, detail, context) {
            label.add_line(false, line);
            label.height += gauge.map_or(0, Gauge::height);
        }
    }
    label
}

fn base_label(mon: &MonScene, detail: Detail, context: Around<'_>) -> Label {
    let mut label = Label::default();
    match detail {
        Detail::Bare => return label,
        Detail::Name | Detail::Radial => {
            label.add_line(true, compact_name_line(mon, context));
            return label;
        }
        Detail::Full | Detail::Short | Detail::Tiny => {}
    }
    let lang = context.lang;
    label.add_line(true, Phrase::Mon.with("mon", &mon.name).line(lang));
    let is_crowded = detail == Detail::Tiny && context.all() > 5;
    if is_crowded && candidate_votes(mon).is_some() {
        label.add_line(false, status_line(mon, detail, context));
        return label;
    }
    let has_epoch_below_state = detail == Detail::Tiny && !is_crowded;
    if has_epoch_below_state {
        // Put the state and the epoch on separate lines, because they do not fit side by side.
        let ack_line = Some(status_line(mon, detail, context)).filter(|line| !line.is_empty() && is_voter(mon));
        // Omit the word "candidate" if an overlay needs its line. The vote boxes already show that state.
        if candidate_votes(mon).is_none()
            || has_room_for_overlays(context)
            || overlay_lines(mon, detail, context).is_empty()
                && context.scene.annotations.reserved_role_line(mon.id, detail, lang).is_none()
        {
            label.add_line(false, ack_line.unwrap_or_else(|| label_state_line(mon, detail, context)));
        }
        if shows_epoch(mon) {
            label.add_epoch_badge(epoch_badge_text(mon, lang), detail);
        }
    } else {
        // In a crowded ring, show either the state or the epoch, because only one fits.
        let has_epoch_badge = shows_epoch(mon) && !(is_crowded && mon.state == Some(StateName::Probing));
        if !(is_crowded && has_epoch_badge) {
            label.add_line(false, label_state_line(mon, detail, context));
        }
        if has_epoch_badge {
            label.add_epoch_badge(epoch_badge_text(mon, lang), detail);
        }
    }
    let shown_votes = if context.all() > 5 { votes_if_leading(mon, context) } else { candidate_votes(mon) };
    if let Some(votes) = shown_votes.filter(|_| !is_crowded) {
        let (cell_size, height) = match (detail, context.all()) {
            (Detail::Full, _) => (16, 26),
            (Detail::Short, ..=5) => (14, 22),
            (Detail::Short, _) => (10, 17),
            _ => (6, 17),
        };
        label.ballot = Some(Ballot {
            top: label.height + if cell_size == 6 { 3 } else { 4 },
            cell: cell_size,
            votes: votes.to_vec(),
            all: context.all() as u8,
            need: context.need() as u8,
        });
        label.height += height;
    }
    if detail == Detail::Full || (context.all() <= 5 && detail == Detail::Short) {
        label.add_line(false, status_line(mon, detail, context));
    }
    label
}

fn candidate_votes(mon: &MonScene) -> Option<&[Rank]> {
    (mon.state == Some(StateName::Electing) && mon.electing_me && mon.participating).then_some(&mon.acked_me)
}

/// Returns a candidate's votes if it is ahead of every rival that it can reach. Unpaused candidates come first, then
/// those with more votes, then those with a lower rank.
pub(super) fn votes_if_leading<'a>(mon: &'a MonScene, context: Around<'_>) -> Option<&'a [Rank]> {
    let ranking_key = |mon: &MonScene| Some((!mon.paused, candidate_votes(mon)?.len(), std::cmp::Reverse(mon.rank)));
    let is_ahead =
        |rival: &MonScene| ranking_key(rival) > ranking_key(mon) && !context.scene.cuts.contains(&(mon.id, rival.id));
    candidate_votes(mon).filter(|_| !context.scene.monitors.iter().any(is_ahead))
}

fn is_voter(mon: &MonScene) -> bool {
    mon.state == Some(StateName::Electing) && !mon.electing_me && mon.participating && mon.leader_acked.is_some()
}

/// Whether the label shows an epoch. Epoch 0 means that the monitor has not read one from its store yet.
fn shows_epoch(mon: &MonScene) -> bool {
    !matches!(mon.state, None | Some(StateName::Down | StateName::Synchronizing)) && mon.epoch > Some(0)
}

fn label_state_line(mon: &MonScene, detail: Detail, context: Around<'_>) -> Line {
    let annotations = &context.scene.annotations;
    let (full, tiny) = match mon.state {
        Some(StateName::Leader) if annotations.is_outdated(mon.id) => (Phrase::LabelOutdated, Phrase::TinyOutdated),
        Some(StateName::Leader) if annotations.is_rival(mon.id) => (Phrase::LabelRival, Phrase::TinyRival),
        _ => return state_only_line(mon, detail, context.lang),
    };
    let phrase = if detail == Detail::Tiny { tiny } else { full };
    Phrase::LabelStateAlone.with("state", context.lang.say(phrase)).toned_line(Tone::Fault, context.lang)
}

fn state_only_line(mon: &MonScene, detail: Detail, lang: Lang) -> Line {
    let needs_abbreviation = detail == Detail::Tiny && mon.state == Some(StateName::Synchronizing);
    let phrase = if needs_abbreviation { Phrase::TinySync } else { Phrase::LabelStateAlone };
    phrase.with("state", state_word(mon, lang)).toned_line(state_tone(mon), lang)
}

pub fn state_word(mon: &MonScene, lang: Lang) -> &'static str {
    match mon.state {
        None => lang.say(Phrase::StateUnknown),
        Some(StateName::Electing) if !mon.participating => lang.say(Phrase::StateExited),
        Some(StateName::Electing) if mon.electing_me => lang.say(Phrase::StateCandidate),
        Some(state) => lang.state(state),
    }
}

fn state_tone(mon: &MonScene) -> Tone {
    mon.state.map_or(Tone::Down, Tone::of)
}

/// Returns the text of the epoch badge, which is violet during an election and gold in a quorum.
fn epoch_badge_text(mon: &MonScene, lang: Lang) -> Line {
    let role = match mon.state {
        Some(StateName::Electing) => Role::Tone(Tone::Electing),
        Some(StateName::Leader | StateName::Peon) => Role::Tone(Tone::Leader),
        _ => Role::Strong,
    };
    let mut line = Line::default();
    line.push(role, &Phrase::TinyEpoch.with("epoch", u64::from(mon.epoch.unwrap_or_default())).text(lang));
    line
}

pub(in crate::view) fn state_line(mon: &MonScene, lang: Lang) -> Line {
    if !shows_epoch(mon) {
        return state_only_line(mon, Detail::Full, lang);
    }
    Phrase::LabelState
        .with("state", state_word(mon, lang))
        .with("epoch", u64::from(mon.epoch.unwrap_or_default()))
        .toned_line(state_tone(mon), lang)
}

/// Returns the last line of a label, such as the monitor's votes, quorum or pending timeout.
fn status_line(mon: &MonScene, detail: Detail, context: Around<'_>) -> Line {
    let (lang, is_full_detail) = (context.lang, detail == Detail::Full);
    let time_left = time_left(mon, context);
    let time_left = time_left.as_deref();
    // Measure all names rather than only the quorum's, so that the widest label is known in advance.
    let quorum_names_fit =
        context.scene.monitors.iter().map(|monitor| monitor.name.len() + 1).sum::<usize>() <= MAX_QUORUM_CHARS;
    let quorum_names =
        if mon.state == Some(StateName::Leader) { context.scene.names_of(mon.quorum) } else { String::new() };
    let acked_name = mon.leader_acked.map(|rank| context.name_of(rank));
    let Some(state) = mon.state else {
        return Line::default();
    };
    let phrase = match state {
        _ if mon.paused => Phrase::LabelPaused,
        StateName::Down => return down_reason_line(mon, is_full_detail, lang),
        StateName::Synchronizing if detail == Detail::Full => Phrase::LabelCopies,
        StateName::Leader if context.scene.annotations.is_outdated(mon.id) => Phrase::LabelStale,
        StateName::Leader if mon.active && !context.scene.is_working_leader(mon.id) => Phrase::LabelStale,
        StateName::Leader if detail != Detail::Tiny && quorum_names_fit => Phrase::LabelQuorum,
        StateName::Leader if detail != Detail::Tiny => Phrase::LabelQuorumOf,
        StateName::Peon if time_left.is_some() && is_full_detail => Phrase::LabelLease,
        StateName::Peon if time_left.is_some() && detail == Detail::Short => Phrase::ShortLease,
        StateName::Probing if detail != Detail::Tiny => return probing_line(mon, context),
        StateName::Electing if !mon.participating => Phrase::LabelNoPart,
        StateName::Electing if mon.electing_me && detail == Detail::Tiny && context.all() > 5 => Phrase::TinyVotes,
        StateName::Electing if mon.electing_me && detail == Detail::Tiny => return Line::default(),
        StateName::Electing if mon.electing_me && is_full_detail && time_left.is_some() => Phrase::LabelVotes,
        StateName::Electing if mon.electing_me => Phrase::LabelVotesAlone,
        StateName::Electing if acked_name.is_some() => voter_phrase(detail, time_left.is_some()),
        StateName::Electing if time_left.is_some() => Phrase::LabelWaits,
        _ => return Line::default(),
    };
    phrase
        .with("left", time_left.unwrap_or_default())
        .with("votes", mon.acked_me.len() as u64)
        .with("need", context.need() as u64)
        .with("all", context.all() as u64)
        .with("n", mon.quorum.len() as u64)
        .with("quorum", &quorum_names)
        .with("mon", acked_name.unwrap_or_default())
        .toned_line(state_tone(mon), lang)
}

fn time_left(mon: &MonScene, context: Around<'_>) -> Option<String> {
    Some(context.lang.span_left(mon.timer?.at?.since(context.scene.now)))
}

/// Chooses a voter's status line. If only one fits, the time left matters more than the vote, which an arrow shows.
const fn voter_phrase(detail: Detail, has_timer: bool) -> Phrase {
    match (detail, has_timer) {
        (Detail::Full, true) => Phrase::LabelAcked,
        (Detail::Short, true) => Phrase::ShortAcked,
        (Detail::Full | Detail::Short, false) => Phrase::LabelAckedAlone,
        (_, true) => Phrase::TinyTimeLeft,
        (_, false) => Phrase::TinyAcked,
    }
}

/// Says how many more monitors must answer a probe before this one can call an election.
fn probing_line(mon: &MonScene, context: Around<'_>) -> Line {
    match context.need().saturating_sub(mon.outside_quorum) {
        0 => Line::default(),
        1 => context.lang.plain(Phrase::LabelNeedsPeer),
        count => Phrase::LabelNeedsPeers.with("count", count as u64).line(context.lang),
    }
}

fn down_reason_line(mon: &MonScene, is_full_detail: bool, lang: Lang) -> Line {
    let Some(down_info) = mon.down.filter(|_| is_full_detail) else {
        return Line::default();
    };
    let phrase = match down_info {
        down if down.killed => Phrase::LabelKilled,
        down if down.since.0 == 0 => Phrase::LabelNotBooted,
        _ => Phrase::LabelStopped,
    };
    phrase.with("at", thousandths(down_info.since.0)).line(lang)
}

fn compact_name_line(mon: &MonScene, context: Around<'_>) -> Line {
    let lang = context.lang;
    let mut line = Phrase::Mon.with("mon", &mon.name).line(lang);
    let time_left = time_left(mon, context);
    let phrase = match mon.state {
        Some(StateName::Synchronizing) => Phrase::NameSync,
        // Add no suffix, because the question mark in the monitor's circle already shows that its state is unknown.
        None => return line,
        Some(StateName::Down | StateName::Probing) => Phrase::NameState,
        Some(StateName::Electing) if !mon.participating => Phrase::NameState,
        Some(StateName::Electing) if mon.electing_me && mon.acked_me.len() > 1 => Phrase::NameVotes,
        _ if mon.epoch.is_some_and(|epoch| epoch != context.usual_epoch) => Phrase::NameEpoch,
        _ if is_voter(mon) && time_left.is_some() && context.all() <= 5 => Phrase::NameTimeLeft,
        _ => return line,
    };
    let suffix = phrase
        .with("left", time_left.unwrap_or_default())
        .with("votes", mon.acked_me.len() as u64)
        .with("all", context.all() as u64)
        .with("epoch", u64::from(mon.epoch.unwrap_or_default()))
        .with("state", state_word(mon, lang))
        .text(lang);
    line.push(Role::Dim, &suffix);
    line
}

/// Returns the maximum width of a monitor's label, with its typical and maximum heights.
pub fn extent(id: MonId, detail: Detail, context: Around<'_>, text_scale: f32) -> Extent {
    let mut extent = Extent::default();
    let reserved_line = context.scene.annotations.reserved_role_line(id, detail, context.lang).unwrap_or_default();
    for (sample, state) in worst_case_samples(id, context) {
        let mut label = label(&sample, detail, context);
        label.add_line(false, reserved_line.clone());
        extent.width = extent.width.max(label.width(detail, text_scale));
        extent.highest = extent.highest.max(f32::from(label.height));
        if state == StateName::Peon {
            extent.usual = f32::from(label.height);
        }
    }
    findings::reserve_label_space(&mut extent, id, detail, context, text_scale);
    extent
}

/// The space to reserve for a monitor's label, in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Extent {
    pub width: f32,
    /// The typical height, which is that of a peon's label.
    pub usual: f32,
    /// The maximum height in any state.
    pub highest: f32,
}

/// Returns a copy of a monitor in each state, with the values that make its label largest.
fn worst_case_samples(id: MonId, context: Around<'_>) -> Vec<(MonScene, StateName)> {
    let Some(mon) = context.scene.monitors.iter().find(|monitor| monitor.id == id) else {
        return Vec::new();
    };
    let ranks: Vec<Rank> = context.scene.monitors.iter().filter_map(|monitor| monitor.rank).collect();
    let longest_named_mon = context.scene.monitors.iter().max_by_key(|it| (it.rank.is_some(), it.name.len()));
    let states = [
        StateName::Down,
        StateName::Probing,
        StateName::Synchronizing,
        StateName::Electing,
        StateName::Leader,
        StateName::Peon,
    ];
    let mut samples = Vec::new();
    for state in states {
        let mut sample = mon.clone();
        sample.state = Some(state);
        sample.epoch = Some(88);
        sample.overlay = mon.overlay.widest();
        sample.participating = true;
        sample.paused = false;
        sample.electing_me = false;
        sample.acked_me.clone_from(&ranks);
        sample.quorum = ranks.iter().copied().collect();
        sample.outside_quorum = 1;
        sample.leader_acked = longest_named_mon.and_then(|monitor| monitor.rank);
        sample.down = Some(super::scene::DownScene { since: context.scene.now + Span::from_secs(99), killed: true });
        sample.timer = Some(super::scene::TimerScene {
            timer: crate::mon::Timer::Election,
            at: Some(context.scene.now + Span::from_ms(8_800)),
            length: Span::from_secs(9),
        });
        if state == StateName::Electing {
            let mut candidate = sample.clone();
            candidate.electing_me = true;
            samples.push((candidate, state));
        }
        samples.push((sample, state));
    }
    samples
}
