//! Reads and validates the scenario and the attributes of a figure.

use monscope_core::input::{mask_secret_keys, parse_scenario_only};
use monscope_core::mon::{Span, Time};
use monscope_core::player::Player;
use monscope_core::player::episodes::Episodes;
use monscope_core::player::lead_in::LeadIn;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::scenario::format::read::read_single_run;
use monscope_core::scenario::format::text::statement_keyword;
use monscope_core::scenario::gallery::Entry;
use monscope_core::scenario::links::page_options::{
    find_built_in_slug, parse_choice, parse_flag, parse_seed, parse_theme,
};
use monscope_core::scenario::syntax::{DocError, Node, Position, Value, quoted};
use monscope_core::scenario::{By, Scenario, gallery, limits, parse_with, syntax};
use monscope_core::sim::Action;
use monscope_core::text::LocalizedText;

use super::actions::{introduce_monitors, parse_actions};
use super::clicks::{ClickActions, without_wildcards};
use super::code::CodeSpec;
use super::ending::Ending;
use super::links::LinkAttributes;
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
}

impl FigureSpec {
    /// Parses a figure. `text` is the element's content or the file at its `src`, and `get_attribute` looks up an
    /// attribute by name. `links` are in document order; they can add monitors and affect the default start.
    pub fn parse(
        text: &str,
        get_attribute: &dyn Fn(&str) -> Option<String>,
        links: &[LinkAttributes],
    ) -> Result<Self, DocError> {
        let get_attribute = |name: &str| get_attribute(name).map(without_secrets);
        let options = parse_page_options(&get_attribute)?;
        let built_in = if text.trim().is_empty() { options.scenario } else { None };
        let mut scenario = load_scenario(text, built_in.and_then(gallery::find), &options)?;

        let action_list = get_attribute("actions").unwrap_or_default();
        let buttons = without_wildcards(&action_list);
        let mut offers_commands = false;
        for actions in links.iter().filter_map(|link| link.actions.as_ref()).chain([&buttons]) {
            introduce_monitors(actions, &mut scenario);
            offers_commands |= requests_monmap_change(actions, &scenario);
        }

        let has_steps = parse_flag_attribute("steps", &get_attribute)?.unwrap_or(false);
        let starts_with_action = has_steps && first_step_has_actions(links);
        let TimeRange { from, to, is_scenario_loop } = TimeRange::parse(&get_attribute, &scenario, starts_with_action)?;

        let mut player = Player::new(scenario.clone());
        check_reachable("from", from, &mut player)?;
        let end = to.unwrap_or(last_scripted_time(&player));
        check_reachable("to", end, &mut player)?;

        let should_loop = parse_flag_attribute("loop", &get_attribute)?.unwrap_or(is_scenario_loop);
        let view = parse_view(&get_attribute, links, &player)?;
        let actions = parse_actions("actions", &buttons, &scenario)?;
        let clicks = ClickActions::parse(&action_list, &scenario)?;
        if view == FigureView::Sequence && !clicks.is_empty() {
            return Err(attribute_error("actions", phrase::ClickInSequence));
        }
        offers_commands |= clicks.examples().any(Action::requests_monmap_change);

        // The notes of a built-in scenario were not written for these steps.
        let has_own_notes = built_in.is_none() && !scenario.notes.is_empty();
        let narrated_actions = if has_steps && has_own_notes { main_actions(links, &scenario) } else { Vec::new() };

        Ok(Self {
            from,
            to,
            should_loop,
            autoplay: options.autoplay == Some(true),
            view,
            actions,
            clicks,
            has_steps,
            built_in,
            narrated_actions,
            offers_commands,
            last_link_time: last_link_time(links),
            scenario,
        })
    }

    pub(crate) const fn is_built_in(&self) -> bool {
        self.built_in.is_some()
    }

    /// Returns the built-in scenario, unless a link or button has added a monitor to it.
    pub(crate) fn unchanged_built_in(&self) -> Option<&'static Entry> {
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

/// The page's options that also apply to the run of a figure.
struct RunOptions {
    scenario: Option<&'static str>,
    seed: Option<u64>,
    autoplay: Option<bool>,
}

/// Reads the page's options that a figure supports, and rejects those that it does not.
fn parse_page_options(get_attribute: &dyn Fn(&str) -> Option<String>) -> Result<RunOptions, DocError> {
    let options = RunOptions {
        scenario: get_attribute("scenario").map(|slug| find_built_in_slug(&slug)).transpose()?,
        seed: get_attribute("seed").map(|seed| parse_seed(&seed)).transpose()?,
        autoplay: parse_flag_attribute("autoplay", get_attribute)?,
    };
    if let Some(theme) = get_attribute("theme") {
        parse_theme(&theme)?;
    }

    if let Some(name) = ["t", "show", "speed", "notes"].into_iter().find(|name| get_attribute(name).is_some()) {
        return Err(attribute_error(name, phrase::FigureForeignAttribute));
    }
    Ok(options)
}

fn parse_flag_attribute(name: &str, get_attribute: &dyn Fn(&str) -> Option<String>) -> Result<Option<bool>, DocError> {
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

/// Whether a list of actions is valid, and one of them requests a monmap change.
fn requests_monmap_change(actions_text: &str, scenario: &Scenario) -> bool {
    parse_actions("", actions_text, scenario).is_ok_and(|actions| actions.iter().any(Action::requests_monmap_change))
}

fn first_step_has_actions(links: &[LinkAttributes]) -> bool {
    let first_step = links.iter().find(|link| link.actions.is_some() || link.play.is_some());
    first_step.is_some_and(|step| step.actions.is_some())
}

fn last_link_time(links: &[LinkAttributes]) -> Option<Time> {
    let targets = links.iter().filter_map(|link| link.play.as_deref());
    targets.filter_map(|target| parse_time("", target.trim()).ok()).max()
}

/// Returns the actions of the steps before the first alternative, which is a `data-reset` link that follows an action.
fn main_actions(links: &[LinkAttributes], scenario: &Scenario) -> Vec<Action> {
    let mut actions = Vec::new();
    for link in links.iter().filter_map(|link| link.parse(scenario).ok()) {
        if link.resets && !actions.is_empty() {
            break;
        }
        actions.extend(link.actions);
    }
    actions
}

/// Reads a scenario, and refuses the parts that only `<mon-scope>` can show.
fn read_figure_scenario(value: &Value) -> Result<Scenario, DocError> {
    let scenario = read_single_run(value)?;
    for (field, message) in [("ask", phrase::FigureQuestions), ("compare", phrase::FigureComparison)] {
        if let Some(list) = Node::root(value).get(field)
            && let Some(first_item) = list.items_or_self().next()
        {
            return Err(DocError::new(first_item.value.at, message));
        }
    }
    Ok(scenario)
}

fn load_scenario(text: &str, built_in: Option<&Entry>, options: &RunOptions) -> Result<Scenario, DocError> {
    let mut scenario = match built_in {
        Some(entry) => parse_with(entry.text, read_figure_scenario).map_err(|error| error.at(Position::NOWHERE))?,
        None if text.trim().is_empty() => return Err(attribute_error("", phrase::FigureNoScenario)),
        None => parse_scenario_only(text, read_figure_scenario).map_err(|error| {
            if is_ceph_output(text) { attribute_error("", phrase::FigureCephOutput) } else { error }
        })?,
    };
    if let Some(seed) = options.seed {
        scenario.seed = seed;
    }

    // A shared scenario may include actions that a user applied during playback. Treat them as scripted, and drop the
    // notes and expectations from that point on, which may no longer be true.
    if let Some(at) = scenario.script.iter().find(|entry| entry.by == By::User).map(|entry| entry.at) {
        scenario.notes.retain(|note| note.at < at);
        scenario.expects.retain(|expect| expect.when.time() < at);
        for entry in &mut scenario.script {
            entry.by = By::Author;
        }
    }
    Ok(scenario)
}

/// Guesses whether the text is Ceph output, to choose an error message. The full parsers would make the figure's wasm
/// too large.
fn is_ceph_output(text: &str) -> bool {
    const MARKERS: [&str; 9] =
        ["\"mons\"", "\"quorum", "HEALTH_", " mons at ", "daemons, quorum", ":6789", ":3300", "log_channel", "[INF]"];
    let is_scenario =
        text.contains("\"monscope\"") || text.lines().any(|line| statement_keyword(line) == Some("monitors"));
    !is_scenario && MARKERS.iter().any(|marker| text.contains(marker))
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
