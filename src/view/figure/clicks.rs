//! The actions with `*` in a figure's `actions` attribute, which the reader applies by clicking a monitor.

use monscope_core::mon::MonId;
use monscope_core::scenario::Scenario;
use monscope_core::scenario::syntax::DocError;
use monscope_core::sim::{Action, World};
use monscope_core::text::{Lang, LocalizedText, Phrase};

use super::actions::{lacks_separator, parse_action, split_list};
use super::spec::attribute_error;
use crate::phrase;

/// Stands for the monitor that the reader clicks.
const WILDCARD: char = '*';

/// The actions that a click can apply, in order of preference.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClickActions(Vec<ClickAction>);

/// One action with a wildcard.
#[derive(Clone, Debug, PartialEq, Eq)]
struct ClickAction {
    /// The action as the author wrote it.
    text: String,
    /// The action on each of the scenario's monitors, of which there is at least one.
    by_monitor: Vec<Action>,
}

impl ClickActions {
    /// Parses the items of the `actions` attribute that have a wildcard.
    pub(super) fn parse(list: &str, scenario: &Scenario) -> Result<Self, DocError> {
        let mut actions = Vec::new();
        for text in split_list(list).filter(|text| has_wildcard(text)) {
            let by_monitor = expand(&text, scenario).map_err(|message| attribute_error("actions", message))?;
            actions.push(ClickAction { text, by_monitor });
        }
        Ok(Self(actions))
    }

    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the action that a click on `mon` applies now: the first one that is possible.
    pub fn choose(&self, world: &World, mon: MonId) -> Option<&Action> {
        let mut candidates = self.0.iter().filter_map(|action| action.by_monitor.get(mon.index()));
        candidates.find(|action| world.is_possible(action))
    }

    /// Returns each action as it applies to the first monitor.
    pub(super) fn examples(&self) -> impl Iterator<Item = &Action> {
        self.0.iter().map(ClickAction::example)
    }

    /// Returns, for each wildcard, its action on each monitor.
    pub(super) fn by_wildcard(&self) -> impl Iterator<Item = &[Action]> {
        self.0.iter().map(|action| &action.by_monitor[..])
    }

    /// Says what a click does: "Click a monitor to kill or restart it".
    pub fn hint(&self, lang: Lang) -> String {
        let mut effects: Vec<&str> = Vec::new();
        for phrase in self.examples().filter_map(effect_phrase) {
            let effect = lang.text(phrase);
            if !effects.contains(&effect) {
                effects.push(effect);
            }
        }

        // Shorten "kill it or restart it" to "kill or restart it".
        let object = lang.text(phrase::ClickObject);
        if effects.iter().all(|effect| effect.ends_with(object))
            && let Some((_, earlier_effects)) = effects.split_last_mut()
        {
            for effect in earlier_effects {
                *effect = effect.strip_suffix(object).unwrap_or(effect);
            }
        }

        let mut list = String::new();
        for (index, effect) in effects.iter().enumerate() {
            if index > 0 {
                let is_last = index + 1 == effects.len();
                list.push_str(lang.text(if is_last { phrase::ClickOr } else { phrase::ListComma }));
            }
            list.push_str(effect);
        }
        phrase::ClickHint.with("effects", &list).text(lang)
    }

    /// Warns about the first action that a click never applies, because the one before it is always possible.
    pub(super) fn check_order(&self) -> Option<LocalizedText> {
        let is_always_possible =
            |action: &ClickAction| matches!(action.example(), Action::Restart(_) | Action::Wipe(_));
        let index = self.0.iter().position(is_always_possible)?;
        let unreachable = self.0.get(index + 1)?;
        Some(phrase::ClickUnreachable.with("action", &unreachable.text).with("earlier", &self.0[index].text))
    }
}

impl ClickAction {
    fn example(&self) -> &Action {
        &self.by_monitor[0]
    }
}

pub(super) fn has_wildcard(action: &str) -> bool {
    action.contains(WILDCARD)
}

/// Returns the items of the `actions` attribute that become buttons, as a list of the same form.
pub(super) fn without_wildcards(list: &str) -> String {
    let items: Vec<String> = split_list(list).filter(|item| !has_wildcard(item)).collect();
    items.join(";")
}

/// Parses an action with a wildcard once for each monitor.
fn expand(text: &str, scenario: &Scenario) -> Result<Vec<Action>, LocalizedText> {
    let mut actions = Vec::new();
    let mut first_error = None;
    for (index, monitor) in scenario.monitors.iter().enumerate() {
        // With the prefix, a name cannot be mistaken for a rank or a keyword.
        let expanded = text.replace("mon.*", "*").replace(WILDCARD, &["mon.", &monitor.name].concat());
        if text.matches(WILDCARD).count() > 1 {
            let phrase = if lacks_separator(&expanded) { phrase::FigureNoSeparator } else { phrase::ClickTwice };
            return Err(phrase.with("action", text));
        }

        // After an error, try the other monitors: for mon.a, `cut * - a` would only be reported as a link to itself.
        match parse_action(&expanded, scenario) {
            Ok(Some(action)) if action.targets() == (Some(MonId(index as u8)), None) => actions.push(action),
            Ok(_) => return Err(phrase::ClickNotOneMonitor.with("action", text)),
            Err(cause) => first_error = first_error.or(Some(cause)),
        }
    }

    match first_error {
        Some(cause) => Err(phrase::ClickInvalid.with("action", text).with("cause", cause)),
        None => Ok(actions),
    }
}

/// Returns the words that complete "Click a monitor to", or `None` if the action is not on one monitor.
const fn effect_phrase(action: &Action) -> Option<Phrase> {
    let phrase = match action {
        Action::Boot(_) => phrase::ClickBoot,
        Action::Kill(_) => phrase::ClickKill,
        Action::KillHost(_) => phrase::ClickKillHost,
        Action::Terminate(_) => phrase::ClickTerminate,
        Action::Restart(_) => phrase::ClickRestart,
        Action::Pause(_) => phrase::ClickPause,
        Action::Resume(_) => phrase::ClickResume,
        Action::Wipe(_) => phrase::ClickWipe,
        Action::QuorumExit(_) => phrase::ClickExit,
        Action::QuorumEnter(_) => phrase::ClickEnter,
        Action::Commit { .. } => phrase::ClickCommit,
        Action::Add(_) => phrase::ClickAdd,
        Action::Remove(_) => phrase::ClickRemove,
        Action::Disallow(_) => phrase::ClickDisallow,
        Action::Allow(_) => phrase::ClickAllow,
        Action::SetTiebreaker(_) => phrase::ClickTiebreaker,
        Action::SetLocation { .. } => phrase::ClickLocation,
        Action::Clock { .. } => phrase::ClickClock,
        Action::Cut { .. }
        | Action::Partition { .. }
        | Action::Filter { .. }
        | Action::Heal(_)
        | Action::Latency { .. }
        | Action::Loss { .. }
        | Action::Message { .. }
        | Action::SetStrategy(_)
        | Action::DisableStretch => return None,
    };
    Some(phrase)
}
