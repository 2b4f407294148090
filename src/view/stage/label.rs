//! Builds the label beside each monitor, at the level of detail that fits.

use monscope_core::mon::{MonId, Rank, Span, State, Timer};
use monscope_core::scenario::{Concept, ConceptSet};
use monscope_core::text::{Lang, Line, Phrase, Role, Tone};

use super::findings;
use super::gauge::Gauge;
use super::label_status::{status_line, time_left};
use super::overlay_drawing::{has_room_for_overlays, overlay_lines};
use super::scene::{DownScene, MonScene, Scene, TimerScene};
use crate::draw::text_width::text_width;
use crate::phrase;
use crate::wording::{reword, state_name};

/// The size of the largest cluster that counts as small. Its labels have room to show more at the same level of detail.
const MAX_SMALL_CLUSTER_SIZE: usize = 5;

/// The epoch with which labels are measured, so that they have room for two digits.
const SAMPLE_EPOCH: u32 = 88;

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
    pub(crate) baseline: u16,
    /// Whether the line is a heading: the monitor's name if it is the first line, and the epoch badge otherwise.
    pub name: bool,
    /// The text. It is empty if the line only reserves room for a hidden detail.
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

/// The extra space between two vote boxes for the line that marks the majority, in pixels.
const MAJORITY_MARK_WIDTH: u16 = 4;

/// A row of boxes in a candidate's label, one per monitor, that fill up as votes arrive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// The distance from the top of the label to the vote boxes, in pixels.
    pub(crate) top: u16,
    /// The width of one box, in pixels.
    pub(crate) cell: u8,
    pub(crate) votes: Vec<Rank>,
    /// The number of monitors in the monmap.
    pub(crate) monmap_size: u8,
    /// The number of votes needed for a majority.
    pub(crate) votes_needed: u8,
}

impl Ballot {
    const fn gap(&self) -> u16 {
        if self.cell > 6 { 2 } else { 1 }
    }

    pub(crate) const fn height(&self) -> u16 {
        if self.cell > 6 { self.cell as u16 } else { 10 }
    }

    /// Whether the cells are large enough to identify the voters.
    pub(crate) const fn numbered(&self) -> bool {
        self.cell >= 14
    }

    /// Returns the left edge of the box with index `cell`, relative to the first box.
    pub(crate) const fn left(&self, cell: u16) -> u16 {
        let mark_width = if cell >= self.votes_needed as u16 { MAJORITY_MARK_WIDTH } else { 0 };
        cell * (self.cell as u16 + self.gap()) + mark_width
    }

    /// Returns the x offset of the line that marks the majority threshold.
    pub(crate) const fn mark(&self) -> u16 {
        self.votes_needed as u16 * (self.cell as u16 + self.gap()) - self.gap() + 3
    }

    pub(crate) const fn width(&self) -> u16 {
        self.monmap_size as u16 * (self.cell as u16 + self.gap()) - self.gap() + MAJORITY_MARK_WIDTH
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
        if !line.is_empty() {
            self.add_row(is_heading, line);
        }
    }

    /// Like [`Self::add_line`], but an empty line takes up room, so that nothing moves when its text appears.
    fn add_row(&mut self, is_heading: bool, line: Line) {
        self.height += if is_heading { 18 } else { 16 };
        self.lines.push(LabelLine { baseline: self.height - 4, name: is_heading, line });
    }

    /// Adds the line that `build` returns. Reserves its room if it is empty only because of a hidden concept.
    fn add_line_with(&mut self, context: LabelContext<'_>, build: impl Fn(LabelContext<'_>) -> Line) {
        let line = build(context);
        let is_hidden = line.is_empty() && !build(context.with_all_details()).is_empty();
        if is_hidden { self.add_row(false, line) } else { self.add_line(false, line) }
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
    /// [`text_width`](crate::draw::text_width) assumes.
    pub fn width(&self, detail: Detail, text_scale: f32) -> f32 {
        let text_widths = self.text_lines().map(|line| line.width(detail, text_scale));
        let ballot_width = self.ballot.iter().map(|ballot| f32::from(ballot.width()));
        text_widths.chain(self.badge_right(detail, text_scale)).chain(ballot_width).fold(0.0, f32::max)
    }

    /// Returns the distance from the label's left edge to the right edge of its epoch badge, if it has one.
    fn badge_right(&self, detail: Detail, text_scale: f32) -> Option<f32> {
        let badge = self.epoch_badge()?;
        let name_line = self.lines.first()?;
        let is_beside_name = badge.baseline == name_line.baseline;
        let indent = if is_beside_name { name_line.width(detail, text_scale) + EPOCH_BADGE_GAP } else { 0.0 };
        Some(indent + badge_width(&badge.line, detail, text_scale))
    }
}

/// The cluster-wide data that a monitor's label depends on.
#[derive(Clone, Copy, Debug)]
pub struct LabelContext<'a> {
    pub scene: &'a Scene,
    /// The most common epoch. One-line labels show only epochs that differ from it.
    pub usual_epoch: u32,
    /// The concepts to leave out. Labels are measured with none, so that hiding one does not change the layout.
    pub hidden: ConceptSet,
    pub lang: Lang,
}

impl<'a> LabelContext<'a> {
    pub fn new(scene: &'a Scene, lang: Lang) -> Self {
        Self { scene, usual_epoch: most_common_epoch(scene), hidden: scene.hidden, lang }
    }

    /// Returns the context for [`extent`], in which the epoch of its samples is the usual one.
    pub(super) const fn for_measuring(scene: &'a Scene, lang: Lang) -> Self {
        Self { scene, usual_epoch: SAMPLE_EPOCH, hidden: ConceptSet::EMPTY, lang }
    }

    pub(super) const fn with_all_details(self) -> Self {
        Self { hidden: ConceptSet::EMPTY, ..self }
    }

    /// Returns the number of votes that win at the timeout.
    pub(crate) fn votes_needed(&self) -> usize {
        self.scene.votes_needed()
    }

    /// Returns the number of monitors in the monmap, or 1 if there are none.
    pub(crate) fn monmap_size(&self) -> usize {
        self.scene.monitors.iter().filter(|mon| mon.rank.is_some()).count().max(1)
    }

    pub(super) fn is_small_cluster(&self) -> bool {
        self.monmap_size() <= MAX_SMALL_CLUSTER_SIZE
    }
}

/// Returns the most common epoch among the monitors. A tie goes to the highest epoch.
fn most_common_epoch(scene: &Scene) -> u32 {
    let epochs = || scene.monitors.iter().filter_map(|mon| mon.epoch);
    let count_in_epoch = |epoch: u32| epochs().filter(|other| *other == epoch).count();
    epochs().max_by_key(|epoch| (count_in_epoch(*epoch), *epoch)).unwrap_or_default()
}

pub fn label(mon: &MonScene, detail: Detail, context: LabelContext<'_>) -> Label {
    with_overlays(base_label(mon, detail, context), mon, detail, context)
}

/// Builds the label shown while a question is open. It omits timers and hints, which would reveal the answer.
pub(super) fn label_for_question(mon: &MonScene, detail: Detail, context: LabelContext<'_>) -> Label {
    if mon.state == Some(State::Electing) {
        return label(&MonScene { timer: None, ..mon.clone() }, detail, context);
    }

    // Keep only the name, the state and the epoch.
    let full_label = base_label(mon, detail, context);
    let mut label = Label::default();
    for line in full_label.text_lines().take(2) {
        label.add_row(line.name, line.line.clone());
    }
    if let Some(badge) = full_label.epoch_badge() {
        label.add_epoch_badge(badge.line.clone(), detail);
    }
    with_overlays(label, mon, detail, context)
}

fn with_overlays(mut label: Label, mon: &MonScene, detail: Detail, context: LabelContext<'_>) -> Label {
    if detail <= Detail::Name {
        for (line, gauge) in overlay_lines(mon, detail, context) {
            label.add_row(false, line);
            label.height += gauge.map_or(0, Gauge::height);
        }
    }
    label
}

/// Builds a label without the lines of the overlays.
fn base_label(mon: &MonScene, detail: Detail, context: LabelContext<'_>) -> Label {
    match detail {
        Detail::Full | Detail::Short => detailed_label(mon, detail, context),
        Detail::Tiny if context.is_small_cluster() => tiny_label(mon, context),
        Detail::Tiny => crowded_tiny_label(mon, context),
        Detail::Name | Detail::Radial => label_with_heading(compact_name_line(mon, context)),
        Detail::Bare => Label::default(),
    }
}

fn label_with_heading(heading: Line) -> Label {
    let mut label = Label::default();
    label.add_line(true, heading);
    label
}

fn name_line(mon: &MonScene, lang: Lang) -> Line {
    phrase::Mon.with("mon", &mon.name).line(lang)
}

fn detailed_label(mon: &MonScene, detail: Detail, context: LabelContext<'_>) -> Label {
    let mut label = label_with_heading(name_line(mon, context.lang));
    label.add_row(false, label_state_line(mon, detail, context));
    if shows_epoch(mon) {
        label.add_epoch_badge(epoch_badge_text(mon, context), detail);
    }
    add_ballot(&mut label, mon, detail, context);
    if detail == Detail::Full || context.is_small_cluster() {
        label.add_line_with(context, |context| status_line(mon, detail, context));
    }
    label
}

/// Builds a tiny label with the state and the epoch on separate lines, because they do not fit side by side.
fn tiny_label(mon: &MonScene, context: LabelContext<'_>) -> Label {
    let mut label = label_with_heading(name_line(mon, context.lang));
    if let Some(line) = tiny_state_line(mon, context) {
        label.add_row(false, line);
    }
    if shows_epoch(mon) {
        label.add_epoch_badge(epoch_badge_text(mon, context), Detail::Tiny);
    }
    add_ballot(&mut label, mon, Detail::Tiny, context);
    label
}

/// Returns the second line of a tiny label: a voter's status, or else the state.
fn tiny_state_line(mon: &MonScene, context: LabelContext<'_>) -> Option<Line> {
    let detail = Detail::Tiny;
    // Omit the word "candidate" if an overlay needs its line. The vote boxes already show that state.
    if candidate_votes(mon).is_some() && !has_room_for_overlays(context) {
        let needs_overlay_line = !overlay_lines(mon, detail, context).is_empty()
            || context.scene.annotations.reserved_role_line(mon.id, detail, context.lang).is_some();
        if needs_overlay_line {
            return None;
        }
    }

    if is_voter(mon) {
        let status = status_line(mon, detail, context);
        if !status.is_empty() {
            return Some(status);
        }
    }
    Some(label_state_line(mon, detail, context))
}

/// Builds a tiny label for a crowded ring, where only one line fits below the name: the votes, epoch or state.
fn crowded_tiny_label(mon: &MonScene, context: LabelContext<'_>) -> Label {
    let detail = Detail::Tiny;
    let mut label = label_with_heading(name_line(mon, context.lang));
    if candidate_votes(mon).is_some() {
        label.add_line_with(context, |context| status_line(mon, detail, context));
    } else if shows_epoch(mon) && mon.state != Some(State::Probing) {
        label.add_epoch_badge(epoch_badge_text(mon, context), detail);
    } else {
        label.add_row(false, label_state_line(mon, detail, context));
    }
    label
}

/// Adds the vote boxes to a candidate's label. In a large cluster, only a leading candidate gets them.
fn add_ballot(label: &mut Label, mon: &MonScene, detail: Detail, context: LabelContext<'_>) {
    let shown_votes = if context.is_small_cluster() { candidate_votes(mon) } else { votes_if_leading(mon, context) };
    let Some(votes) = shown_votes else { return };

    let (cell_size, top_margin, row_height) = match detail {
        Detail::Full => (16, 4, 26),
        Detail::Short if context.is_small_cluster() => (14, 4, 22),
        Detail::Short => (10, 4, 17),
        _ => (6, 3, 17),
    };
    if !context.hidden.contains(Concept::Votes) {
        label.ballot = Some(Ballot {
            top: label.height + top_margin,
            cell: cell_size,
            votes: votes.to_vec(),
            monmap_size: context.monmap_size() as u8,
            votes_needed: context.votes_needed() as u8,
        });
    }
    label.height += row_height;
}

fn candidate_votes(mon: &MonScene) -> Option<&[Rank]> {
    (mon.state == Some(State::Electing) && mon.electing_me && mon.participating).then_some(&mon.acked_me)
}

/// Returns a candidate's votes if it is ahead of every rival that it can reach. Unpaused candidates come first, then
/// those with more votes, then those with a lower rank.
pub(super) fn votes_if_leading<'a>(mon: &'a MonScene, context: LabelContext<'_>) -> Option<&'a [Rank]> {
    let votes = candidate_votes(mon)?;

    let ranking_key = |mon: &MonScene| Some((!mon.paused, candidate_votes(mon)?.len(), std::cmp::Reverse(mon.rank)));
    let is_reachable = |rival: &MonScene| !context.scene.cuts.contains(&(mon.id, rival.id));
    let is_behind =
        context.scene.monitors.iter().any(|rival| ranking_key(rival) > ranking_key(mon) && is_reachable(rival));
    if is_behind { None } else { Some(votes) }
}

fn is_voter(mon: &MonScene) -> bool {
    mon.state == Some(State::Electing) && !mon.electing_me && mon.participating && mon.leader_acked.is_some()
}

/// Whether the label shows an epoch. Epoch 0 means that the monitor has not read one from its store yet.
fn shows_epoch(mon: &MonScene) -> bool {
    !matches!(mon.state, None | Some(State::Down | State::Synchronizing)) && mon.epoch > Some(0)
}

fn hides_state(mon: &MonScene, context: LabelContext<'_>) -> bool {
    let has_exited = mon.state == Some(State::Electing) && !mon.participating;
    let always_shows = has_exited || matches!(mon.state, Some(State::Leader | State::Down));
    context.hidden.contains(Concept::Roles) && !always_shows
}

fn label_state_line(mon: &MonScene, detail: Detail, context: LabelContext<'_>) -> Line {
    if hides_state(mon, context) {
        return Line::default();
    }

    let annotations = &context.scene.annotations;
    let (full, tiny) = match mon.state {
        Some(State::Leader) if annotations.is_outdated(mon.id) => (phrase::LabelOutdated, phrase::TinyOutdated),
        Some(State::Leader) if annotations.is_rival(mon.id) => (phrase::LabelRival, phrase::TinyRival),
        _ => return state_only_line(mon, detail, context.lang),
    };
    let phrase = if detail == Detail::Tiny { tiny } else { full };
    phrase::LabelStateAlone.with("state", context.lang.text(phrase)).toned_line(Tone::Fault, context.lang)
}

fn state_only_line(mon: &MonScene, detail: Detail, lang: Lang) -> Line {
    let needs_abbreviation = detail == Detail::Tiny && mon.state == Some(State::Synchronizing);
    let phrase = if needs_abbreviation { phrase::TinySync } else { phrase::LabelStateAlone };
    phrase.with("state", state_word(mon, lang)).toned_line(state_tone(mon), lang)
}

pub(crate) fn state_word(mon: &MonScene, lang: Lang) -> &'static str {
    match mon.state {
        None => lang.text(phrase::StateUnknown),
        Some(State::Electing) if !mon.participating => lang.text(phrase::StateExited),
        Some(State::Electing) if mon.electing_me => lang.text(phrase::StateCandidate),
        Some(state) => state_name(state, lang),
    }
}

pub(super) fn state_tone(mon: &MonScene) -> Tone {
    mon.state.map_or(Tone::Down, Tone::of)
}

/// Returns the text of the epoch badge, which is violet during an election and gold in a quorum.
fn epoch_badge_text(mon: &MonScene, context: LabelContext<'_>) -> Line {
    if context.hidden.contains(Concept::Epochs) {
        return Line::default();
    }

    let role = match mon.state {
        Some(State::Electing) => Role::Tone(Tone::Electing),
        Some(State::Leader | State::Peon) => Role::Tone(Tone::Leader),
        _ => Role::Strong,
    };
    let mut line = Line::default();
    line.push(role, &phrase::TinyEpoch.with("epoch", u64::from(mon.epoch.unwrap_or_default())).text(context.lang));
    line
}

pub(crate) fn state_line(mon: &MonScene, lang: Lang) -> Line {
    if !shows_epoch(mon) {
        return state_only_line(mon, Detail::Full, lang);
    }
    phrase::LabelState
        .with("state", state_word(mon, lang))
        .with("epoch", u64::from(mon.epoch.unwrap_or_default()))
        .toned_line(state_tone(mon), lang)
}

fn compact_name_line(mon: &MonScene, context: LabelContext<'_>) -> Line {
    let lang = context.lang;
    let mut line = name_line(mon, lang);
    let time_left = time_left(mon, context);
    let Some(phrase) = name_suffix_phrase(mon, time_left.is_some(), context) else { return line };

    let is_state = phrase == phrase::NameState || phrase == phrase::NameSync;
    if is_state && hides_state(mon, context) {
        return line;
    }

    let suffix = reword(phrase, context.hidden)
        .with("left", time_left.unwrap_or_default())
        .with("votes", mon.acked_me.len() as u64)
        .with("all", context.monmap_size() as u64)
        .with("epoch", u64::from(mon.epoch.unwrap_or_default()))
        .with("state", state_word(mon, lang))
        .text(lang);
    line.push(Role::Dim, &suffix);
    line
}

/// Chooses the one detail that follows the name in a one-line label.
fn name_suffix_phrase(mon: &MonScene, has_timer: bool, context: LabelContext<'_>) -> Option<Phrase> {
    // An unknown state gets no suffix, because the question mark in the monitor's circle already shows it.
    match mon.state? {
        State::Synchronizing => return Some(phrase::NameSync),
        State::Down | State::Probing => return Some(phrase::NameState),
        State::Electing if !mon.participating => return Some(phrase::NameState),
        State::Electing if mon.electing_me && mon.acked_me.len() > 1 => return Some(phrase::NameVotes),
        State::Electing | State::Leader | State::Peon => {}
    }

    if mon.epoch.is_some_and(|epoch| epoch != context.usual_epoch) {
        return Some(phrase::NameEpoch);
    }
    (is_voter(mon) && has_timer && context.is_small_cluster()).then_some(phrase::NameTimeLeft)
}

/// Returns the maximum width of a monitor's label, with its typical and maximum heights.
pub fn extent(id: MonId, detail: Detail, context: LabelContext<'_>, text_scale: f32) -> Extent {
    let mut extent = Extent::default();
    let reserved_line = context.scene.annotations.reserved_role_line(id, detail, context.lang).unwrap_or_default();
    for (sample, state) in worst_case_samples(id, context) {
        let mut label = label(&sample, detail, context);
        label.add_line(false, reserved_line.clone());
        extent.width = extent.width.max(label.width(detail, text_scale));
        extent.max_height = extent.max_height.max(f32::from(label.height));
        if state == State::Peon {
            extent.typical_height = f32::from(label.height);
        }
    }

    findings::reserve_label_space(&mut extent, id, detail, context, text_scale);
    extent
}

/// The space to reserve for a monitor's label, in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Extent {
    pub(crate) width: f32,
    /// The typical height, which is that of a peon's label.
    pub(crate) typical_height: f32,
    /// The maximum height in any state.
    pub(crate) max_height: f32,
}

/// Returns a copy of a monitor in each state, with the values that make its label largest.
fn worst_case_samples(id: MonId, context: LabelContext<'_>) -> Vec<(MonScene, State)> {
    const STATES: [State; 6] =
        [State::Down, State::Probing, State::Synchronizing, State::Electing, State::Leader, State::Peon];
    let scene = context.scene;
    let Some(mon) = scene.mon(id) else {
        return Vec::new();
    };
    let ranks: Vec<Rank> = scene.monitors.iter().filter_map(|monitor| monitor.rank).collect();
    let longest_named_member = scene.monitors.iter().max_by_key(|monitor| (monitor.rank.is_some(), monitor.name.len()));

    let mut samples = Vec::new();
    for state in STATES {
        let mut sample = mon.clone();
        sample.state = Some(state);
        sample.epoch = Some(SAMPLE_EPOCH);
        sample.overlay = mon.overlay.widest();
        sample.participating = true;
        sample.paused = false;
        sample.electing_me = false;
        sample.acked_me.clone_from(&ranks);
        sample.quorum = ranks.iter().copied().collect();
        sample.outside_quorum = 1;
        sample.leader_acked = longest_named_member.and_then(|monitor| monitor.rank);
        sample.down = Some(DownScene { since: scene.now + Span::from_secs(99), killed: true });
        sample.timer = Some(TimerScene {
            timer: Timer::Election,
            at: Some(scene.now + Span::from_ms(8_800)),
            length: Span::from_secs(9),
        });

        if state == State::Electing {
            let mut candidate = sample.clone();
            candidate.electing_me = true;
            samples.push((candidate, state));
        }
        samples.push((sample, state));
    }
    samples
}
