//! Reads and validates the attributes of a figure.

use monscope_core::input::mask_secret_keys;
use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::lead_in::LeadIn;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::scenario::gallery::Entry;
use monscope_core::scenario::links::page_options::{parse_choice, parse_flag};
use monscope_core::scenario::syntax::{DocError, Position, quoted};
use monscope_core::scenario::{Overlay, Scenario, gallery, limits, parse_with, syntax};
use monscope_core::sim::Action;
use monscope_core::text::LocalizedText;

use super::actions::{introduce_monitors, parse_actions};
use super::clicks::{ClickActions, without_wildcards};
use super::code::CodeSpec;
use super::ending::Ending;
use super::links::{LinkAttributes, ProseLink};
use super::source::{FigureSource, read_figure_scenario};
use crate::phrase;

/// Maximum simulation steps in one seek. The limit is needed because seeking blocks the web page that embeds the
/// figure.
const MAX_SEEK_STEPS: usize = 500_000;

/// By default, a figure opens this long before the first action.
const LEAD_IN_DURATION: Span = Span::from_secs(2);

/// The diagram that a figure shows, as chosen by its `view` attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FigureView {
    Cluster,
    Sequence,
    /// The cluster, and one monitor's decision as pseudocode.
    Code(CodeSpec),
}

/// A figure's scenario and validated attributes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FigureSpec {
    pub scenario: Scenario,
    pub from: Time,
    pub(crate) to: Option<Time>,
    pub should_loop: bool,
    pub autoplay: bool,
    /// Whether each link starts where the previous one stopped, whatever the reader has done.
    pub has_steps: bool,
    pub view: FigureView,
    /// The actions that have a button.
    pub actions: Vec<Action>,
    pub clicks: ClickActions,
    /// The name of the built-in scenario, unless the author has written one.
    built_in: Option<&'static str>,
    /// The actions of the steps that the notes describe.
    pub(super) narrated_actions: Vec<Action>,
    /// Whether a link, button or click requests a monmap change.
    pub(super) offers_commands: bool,
    /// The latest time that a link plays to, which may be after `to`.
    pub(super) last_link_time: Option<Time>,
    /// Whether `vary` has changed the scenario.
    pub(super) is_variant: bool,
    /// How many members the monmap has under every value of `vary`. Links and buttons are written for these.
    pub(super) common_size: usize,
}

impl FigureSpec {
    /// Parses a figure, except for `vary`. `text` is the element's content or the file at its `src`, and
    /// `get_attribute` looks up an attribute by name. `links` are in document order; they can add monitors and affect
    /// the default start.
    pub fn parse(
        text: &str,
        get_attribute: &dyn Fn(&str) -> Option<String>,
        links: &[LinkAttributes],
    ) -> Result<Self, DocError> {
        let get_attribute = |name: &str| get_attribute(name).map(without_secrets);
        let source = FigureSource::parse(text, &get_attribute)?;
        let common_size = source.scenario.monmap_size();
        Self::new(source, common_size, &get_attribute, links)
    }

    pub(super) fn new(
        FigureSource { mut scenario, built_in, autoplay }: FigureSource,
        common_size: usize,
        get_attribute: &dyn Fn(&str) -> Option<String>,
        links: &[LinkAttributes],
    ) -> Result<Self, DocError> {
        let action_list = get_attribute("actions").unwrap_or_default();
        let buttons = without_wildcards(&action_list);
        let mut offered_actions = Vec::new();
        for actions in links.iter().filter_map(|link| link.actions.as_ref()).chain([&buttons]) {
            introduce_monitors(actions, &mut scenario);
            // An invalid list is reported later.
            offered_actions.extend(parse_actions("", actions, &scenario).unwrap_or_default());
        }

        let has_steps = parse_flag_attribute("steps", get_attribute)?.unwrap_or(false);
        let starts_with_action = has_steps && first_step_has_actions(links);
        let TimeRange { from, to, is_scenario_loop } = TimeRange::parse(get_attribute, &scenario, starts_with_action)?;

        let mut player = Player::new(scenario.clone());
        check_reachable("from", from, &mut player)?;
        let end = to.unwrap_or(last_scripted_time(&player));
        check_reachable("to", end, &mut player)?;

        let should_loop = parse_flag_attribute("loop", get_attribute)?.unwrap_or(is_scenario_loop);
        let view = parse_view(get_attribute, links, &player)?;
        let mut actions = parse_actions("actions", &buttons, &scenario)?;
        let clicks = ClickActions::parse(&action_list, &scenario)?;
        if view == FigureView::Sequence && !clicks.is_empty() {
            return Err(attribute_error("actions", phrase::ClickInSequence));
        }

        offered_actions.extend(clicks.examples().cloned());
        let offers_commands = offered_actions.iter().any(Action::requests_monmap_change);
        // A built-in scenario has the overlays that its own script needs.
        let own_script = if built_in.is_some() { &[] } else { &scenario.script[..] };
        if own_script.iter().map(|entry| &entry.action).chain(&offered_actions).any(is_update) {
            show_versions(&mut scenario);
        }

        // The notes of a built-in scenario were not written for these steps.
        let has_own_notes = built_in.is_none() && !scenario.notes.is_empty();
        let mut narrated_actions = if has_steps && has_own_notes { main_actions(links, &scenario) } else { Vec::new() };
        for action in actions.iter_mut().chain(&mut narrated_actions) {
            scenario.extend_action(action, common_size);
        }

        Ok(Self {
            from,
            to,
            should_loop,
            autoplay,
            view,
            actions,
            clicks,
            has_steps,
            built_in,
            narrated_actions,
            offers_commands,
            last_link_time: last_link_time(links),
            is_variant: false,
            common_size,
            scenario,
        })
    }

    /// Parses a link, and adapts its actions to the size of this cluster.
    pub fn parse_link(&self, attributes: &LinkAttributes) -> Result<ProseLink, DocError> {
        let mut link = attributes.parse(&self.scenario)?;
        for action in &mut link.actions {
            self.scenario.extend_action(action, self.common_size);
        }
        Ok(link)
    }

    pub(crate) const fn is_built_in(&self) -> bool {
        self.built_in.is_some()
    }

    /// Returns the built-in scenario, unless `vary` has changed it, or a link or button has added a monitor.
    pub(crate) fn unchanged_built_in(&self) -> Option<&'static Entry> {
        if self.is_variant {
            return None;
        }

        let entry = gallery::find(self.built_in?)?;
        let original = parse_with(entry.text, read_figure_scenario).ok()?;
        (original.monitors == self.scenario.monitors).then_some(entry)
    }

    pub const fn code(&self) -> Option<CodeSpec> {
        if let FigureView::Code(code) = self.view { Some(code) } else { None }
    }

    /// Creates a player for the unmodified scenario, positioned at the figure's start time.
    pub fn new_player(&self) -> Player {
        let mut player = Player::new(self.scenario.clone());
        player.seek(self.from);
        player
    }
}

/// The part of the run that a figure shows.
struct TimeRange {
    from: Time,
    to: Option<Time>,
    /// Whether the range is the scenario's first loop, because the figure has neither `from` nor `to`.
    is_scenario_loop: bool,
}

impl TimeRange {
    fn parse(
        get_attribute: &dyn Fn(&str) -> Option<String>,
        scenario: &Scenario,
        starts_with_action: bool,
    ) -> Result<Self, DocError> {
        let from = parse_time_attribute("from", get_attribute)?;
        let to = parse_time_attribute("to", get_attribute)?;

        let range = match (from, to, scenario.loops.first()) {
            (None, None, Some(section)) => Self { from: section.from, to: Some(section.to), is_scenario_loop: true },
            (Some(from), to, _) => Self { from, to, is_scenario_loop: false },
            (None, to, _) => {
                let from = match default_start(scenario, starts_with_action) {
                    Some(start) if to.is_none_or(|to| start < to) => start,
                    _ => Time::ZERO,
                };
                Self { from, to, is_scenario_loop: false }
            }
        };

        if range.to.is_some_and(|to| to <= range.from) {
            return Err(attribute_error("to", phrase::FigureEmptyRange));
        }
        Ok(range)
    }
}

pub(super) fn parse_flag_attribute(
    name: &str,
    get_attribute: &dyn Fn(&str) -> Option<String>,
) -> Result<Option<bool>, DocError> {
    get_attribute(name).map(|value| parse_flag(name, &value)).transpose()
}

fn parse_time_attribute(name: &str, get_attribute: &dyn Fn(&str) -> Option<String>) -> Result<Option<Time>, DocError> {
    get_attribute(name).map(|value| parse_time(name, &value)).transpose()
}

/// Reads `view` and the attributes that go with it. `player` must be past the figure's last action.
fn parse_view(
    get_attribute: &dyn Fn(&str) -> Option<String>,
    links: &[LinkAttributes],
    player: &Player,
) -> Result<FigureView, DocError> {
    let Some(value) = get_attribute("view") else { return Ok(FigureView::Cluster) };
    match parse_choice("view", phrase::FigureView, &value, &["cluster", "sequence", "code"])? {
        0 => Ok(FigureView::Cluster),
        1 => Ok(FigureView::Sequence),
        _ => CodeSpec::parse(get_attribute, links, player).map(FigureView::Code),
    }
}

const fn is_update(action: &Action) -> bool {
    matches!(action, Action::Commit { .. })
}

/// Turns on the Paxos overlay, because a commit changes nothing else that is drawn.
fn show_versions(scenario: &mut Scenario) {
    if !scenario.overlays.contains(Overlay::Paxos) {
        scenario.overlays = scenario.overlays.toggled(Overlay::Paxos);
    }
}

fn first_step_has_actions(links: &[LinkAttributes]) -> bool {
    let first_step = links.iter().find(|link| link.plays());
    first_step.is_some_and(|step| step.actions.is_some())
}

fn last_link_time(links: &[LinkAttributes]) -> Option<Time> {
    let targets = links.iter().filter_map(|link| link.play.as_deref());
    targets.filter_map(|target| parse_time("", target.trim()).ok()).max()
}

/// Returns the actions of the steps before the first alternative, which is a link that starts over after an action.
fn main_actions(links: &[LinkAttributes], scenario: &Scenario) -> Vec<Action> {
    let mut actions = Vec::new();
    for link in links.iter().filter_map(|link| link.parse(scenario).ok()) {
        if (link.resets || link.sets_value) && !actions.is_empty() {
            break;
        }
        actions.extend(link.actions);
    }
    actions
}

/// The time of the last action or note.
pub(super) fn last_scripted_time(player: &Player) -> Time {
    player.script().iter().map(|entry| entry.at).chain(player.steps()).max().unwrap_or_default()
}

/// Returns a start time that skips the election at startup, or `None` if the scenario is about that election.
/// `starts_with_action` says whether the figure has `steps`, and the first one applies an action.
fn default_start(scenario: &Scenario, starts_with_action: bool) -> Option<Time> {
    let player = Player::new(scenario.clone());
    let first_action_at = player.script().iter().map(|entry| entry.at).find(|at| *at > Time::ZERO);
    if starts_with_action && first_action_at.is_none() {
        // The first link's action needs a cluster that has settled.
        let offers_commands = false;
        let startup_end = Ending::new(&player, &Episodes::default(), Time::ZERO, Time::ZERO, offers_commands).at;
        // A whole second is easier to read on the clock.
        return Some(startup_end.round_up(Span::SECOND));
    }
    if !scenario.notes.is_empty() {
        return LeadIn::for_scenario(scenario).map(|lead_in| lead_in.start);
    }

    let first_action_at = first_action_at?;
    let settled_at = Phases::new(&player).all().iter().find(|phase| phase.kind == PhaseKind::Quorum)?.start;
    let has_room_for_lead_in = settled_at + LEAD_IN_DURATION <= first_action_at;
    has_room_for_lead_in.then(|| first_action_at - LEAD_IN_DURATION)
}

/// Masks the secret keys in a text that an error may quote, or a link may contain.
pub(crate) fn without_secrets(value: String) -> String {
    mask_secret_keys(&value).unwrap_or(value)
}

pub(super) fn parse_time(attribute: &str, value: &str) -> Result<Time, DocError> {
    if let Some(micros) = syntax::parse_time(value)
        && micros <= limits::TIME_MAX
    {
        return Ok(Time(micros));
    }

    let expected = phrase::DocTimeSuch.with("what", phrase::DocTime);
    Err(DocError::expected(Position::NOWHERE, quoted(value), expected).with_path(attribute.to_owned()))
}

/// Moves `player` to `at`. Fails if that takes too many simulation steps.
pub(super) fn check_reachable(attribute: &str, at: Time, player: &mut Player) -> Result<(), DocError> {
    let is_reached = player.seek_incrementally(at, MAX_SEEK_STEPS);
    if is_reached { Ok(()) } else { Err(attribute_error(attribute, phrase::FigureTooLate)) }
}

pub(super) fn attribute_error(attribute: &str, message: impl Into<LocalizedText>) -> DocError {
    DocError::new(Position::NOWHERE, message).with_path(attribute.to_owned())
}
