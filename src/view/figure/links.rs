//! Reads the links in the surrounding text that control a figure.

use monscope_core::lint::claim::Claim;
use monscope_core::mon::{MonId, Time};
use monscope_core::player::phases::PhaseKind;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::links::page_options::{parse_choice, parse_flag, parse_monitor};
use monscope_core::scenario::syntax::DocError;
use monscope_core::sim::Action;

use super::actions::{parse_actions, split_list};
use super::calls::{CallTarget, function_names};
use super::spec::{attribute_error, parse_time, without_secrets};
use crate::panels::code::function_name;
use crate::phrase;
use crate::stage::display::MonitorStyle;
use crate::stage::scene::MonScene;

const PHASES_BY_NAME: [(&str, PhaseKind); 8] = [
    ("detect", PhaseKind::Detect),
    ("probe", PhaseKind::Probe),
    ("propose", PhaseKind::Propose),
    ("vote", PhaseKind::Vote),
    ("wait", PhaseKind::Wait),
    ("victory", PhaseKind::Victory),
    ("recover", PhaseKind::Recover),
    ("commit", PhaseKind::Commit),
];

/// The election phase, time or call that a `data-play` link refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PlayTarget {
    Phase(PhaseKind),
    Time(Time),
    Call(CallTarget),
    /// Replaces a target that the run lacks under another value of `vary`.
    Conclusion,
}

/// The parsed attributes of one link. They take effect in the order of the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProseLink {
    pub(super) sets_value: bool,
    pub(super) resets: bool,
    pub(super) actions: Vec<Action>,
    pub(super) play: Option<PlayTarget>,
    /// Whether the link plays to the conclusion if the run lacks its target.
    pub(super) is_target_optional: bool,
    pub(super) claims: Vec<Claim>,
}

impl ProseLink {
    /// Whether the link starts at the figure's opening. Without `steps`, only a new value does that.
    pub(super) const fn starts_over(&self, has_steps: bool) -> bool {
        self.sets_value || (self.resets && has_steps)
    }

    /// Returns the function and the monitor that `data-play` names, if it does.
    pub const fn call_target(&self) -> Option<CallTarget> {
        if let Some(PlayTarget::Call(target)) = self.play { Some(target) } else { None }
    }
}

/// The attributes of one link as written. They can be parsed only after all links have introduced their monitors.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LinkAttributes {
    pub(super) set: Option<String>,
    reset: Option<String>,
    pub(super) actions: Option<String>,
    pub(super) play: Option<String>,
    pub(super) expect: Option<String>,
    monitor: Option<String>,
    is_target_optional: bool,
}

impl LinkAttributes {
    pub fn read(get_attribute: &dyn Fn(&str) -> Option<String>) -> Self {
        let read = |name| get_attribute(name).map(without_secrets);
        Self {
            set: read("data-set"),
            reset: read("data-reset"),
            actions: read("data-do"),
            play: read("data-play"),
            expect: read("data-expect"),
            monitor: read("data-mon"),
            is_target_optional: false,
        }
    }

    /// Returns the link as it plays under a value of `vary` for which its author has not written it.
    pub(super) fn for_other_value(&self) -> Self {
        Self { expect: None, monitor: None, is_target_optional: true, ..self.clone() }
    }

    pub const fn has_target(&self) -> bool {
        self.play.is_some()
    }

    /// Returns whether a click on the link sets the figure in motion.
    pub const fn plays(&self) -> bool {
        self.actions.is_some() || self.has_target()
    }

    /// Returns whether the link controls playback, and is not just a monitor's badge.
    pub const fn is_step(&self) -> bool {
        self.plays() || self.reset.is_some() || self.set.is_some()
    }

    pub(super) fn parse(&self, scenario: &Scenario) -> Result<ProseLink, DocError> {
        let mut link = ProseLink {
            sets_value: self.set.is_some(),
            is_target_optional: self.is_target_optional,
            ..ProseLink::default()
        };
        if let Some(value) = &self.reset {
            link.resets = parse_flag("data-reset", value)?;
        }
        if let Some(list) = &self.actions {
            link.actions = parse_actions("data-do", list, scenario)?;
            if link.actions.is_empty() {
                return Err(attribute_error("data-do", phrase::FigureNoAction));
            }
        }
        if let Some(value) = &self.play {
            link.play = Some(match parse_target(value.trim(), scenario) {
                Err(_) if self.is_target_optional => PlayTarget::Conclusion,
                target => target?,
            });
        }
        if let Some(list) = &self.expect {
            link.claims = parse_claims(list, scenario)?;
        }
        self.find_monitor(scenario)?;
        Ok(link)
    }

    /// Returns the monitor in `data-mon`, if the link has one.
    pub fn find_monitor(&self, scenario: &Scenario) -> Result<Option<MonId>, DocError> {
        let Some(name) = &self.monitor else { return Ok(None) };
        let monitor = parse_monitor(name.trim()).and_then(|monitor| monitor.find(scenario));
        monitor.map(Some).map_err(|error| error.with_path("data-mon".into()))
    }
}

fn parse_claims(list: &str, scenario: &Scenario) -> Result<Vec<Claim>, DocError> {
    let mut claims = Vec::new();
    for text in split_list(list) {
        let claim = Claim::parse(&text, scenario).map_err(|error| error.with_path("data-expect".into()))?;
        claims.push(claim);
    }

    if claims.is_empty() {
        return Err(attribute_error("data-expect", phrase::FigureNoClaim));
    }
    Ok(claims)
}

fn parse_target(value: &str, scenario: &Scenario) -> Result<PlayTarget, DocError> {
    if value.starts_with(char::is_numeric) {
        return parse_time("data-play", value).map(PlayTarget::Time);
    }

    let names = PHASES_BY_NAME.map(|(name, _)| name);
    match value.split_whitespace().collect::<Vec<_>>()[..] {
        // The function may have parameters, as in `defer(int who)`.
        [function, .., "on", mon] => return CallTarget::parse(function, mon, scenario).map(PlayTarget::Call),
        // `victory` is both a phase and a function.
        [name] if names.contains(&name) => {}
        [first_word, ..] if function_names(scenario.edition).contains(&function_name(first_word)) => {
            let message = phrase::FigureCallSyntax.with("function", function_name(first_word));
            return Err(attribute_error("data-play", message));
        }
        _ => {}
    }

    let index = parse_choice("data-play", phrase::FigurePhase, value, &names)?;
    let (_, kind) = PHASES_BY_NAME[index];
    Ok(PlayTarget::Phase(kind))
}

/// Returns the border, text and fill colors of the monitor badge in a `data-mon` link.
pub fn badge_colors(monitor: &MonScene) -> [&'static str; 3] {
    MonitorStyle::from_monitor(monitor).hues()
}
