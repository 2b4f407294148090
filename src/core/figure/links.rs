//! Links in the surrounding text that control a figure through the `data-do`, `data-play` and `data-mon` attributes.

use super::actions::parse_actions;
use super::clip::Clip;
use super::spec::{FigureSpec, attribute_error, check_reachable, parse_time};
use crate::mon::{MonId, Time};
use crate::player::Player;
use crate::player::phases::PhaseKind;
use crate::scenario::links::page_options::{parse_choice, parse_monitor};
use crate::scenario::{Action, By, DocError, Scenario};
use crate::text::Phrase;
use crate::view::MonScene;
use crate::view::stage::display::Look;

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

/// The election phase or time that a `data-play` link refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlayTarget {
    Phase(PhaseKind),
    Time(Time),
}

/// The parsed attributes of one link. Its actions are applied before its other attributes take effect.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProseLink {
    pub actions: Vec<Action>,
    pub play: Option<PlayTarget>,
    pub monitor: Option<MonId>,
}

impl ProseLink {
    pub fn parse(get_attribute: &dyn Fn(&str) -> Option<String>, scenario: &Scenario) -> Result<Self, DocError> {
        let actions = get_attribute("data-do").map(|list| parse_actions("data-do", &list, scenario)).transpose()?;
        if actions.as_ref().is_some_and(Vec::is_empty) {
            return Err(attribute_error("data-do", Phrase::FigureNoAction));
        }
        let parse_target = |value: String| match value.trim() {
            time if time.starts_with(char::is_numeric) => parse_time("data-play", time).map(PlayTarget::Time),
            name => parse_choice("data-play", Phrase::FigurePhase, name, &PHASES_BY_NAME.map(|(name, _)| name))
                .map(|index| PlayTarget::Phase(PHASES_BY_NAME[index].1)),
        };
        let monitor = get_attribute("data-mon").map(|name| parse_monitor(name.trim())?.find(scenario)).transpose();
        Ok(Self {
            actions: actions.unwrap_or_default(),
            play: get_attribute("data-play").map(parse_target).transpose()?,
            monitor: monitor.map_err(|error| error.with_path("data-mon".to_owned()))?,
        })
    }

    /// Returns a new player in the state that this link expects, if the reader has skipped or repeated links. The new
    /// player replays the actions of `earlier_links` from the start of the figure. Returns `None` to keep `player`.
    pub fn replacement_player(
        &self,
        earlier_links: &[Self],
        spec: &FigureSpec,
        player: &Player,
    ) -> Result<Option<Player>, DocError> {
        if let Some(PlayTarget::Time(at)) = self.play {
            check_reachable("data-play", at, &mut player.clone())?;
        }
        if let Some(first_action) = self.actions.first() {
            return Ok(player.world().is_redundant(first_action).then(|| replay_links(earlier_links, spec)));
        }
        let Some(target) = self.play else { return Ok(None) };
        let has_target = |player: &Player| match target {
            PlayTarget::Phase(kind) => Clip::new(spec, player).find_phase(kind).is_some(),
            PlayTarget::Time(_) => true,
        };
        let mut user_actions = player.script().iter().filter(|entry| entry.by == By::User);
        let reader_followed_links =
            user_actions.all(|entry| earlier_links.iter().any(|link| link.actions.contains(&entry.action)));
        if reader_followed_links && has_target(player) {
            return Ok(None);
        }
        Ok(Some(replay_links(earlier_links, spec)).filter(has_target))
    }
}

/// Returns the border, text and fill colors of the monitor badge in a `data-mon` link.
pub fn badge_colors(monitor: &MonScene) -> [&'static str; 3] {
    Look::from_monitor(monitor).hues()
}

/// Applies the actions of each link, and lets the cluster settle after each.
fn replay_links(links: &[ProseLink], spec: &FigureSpec) -> Player {
    let mut player = spec.new_player();
    for link in links.iter().filter(|link| !link.actions.is_empty()) {
        for action in &link.actions {
            // Ignore the result, because the parser has already validated the action.
            let _ = player.apply(action.clone());
        }
        player.seek(Clip::new(spec, &player).end());
    }
    player
}
