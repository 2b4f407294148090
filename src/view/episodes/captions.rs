//! Chooses the caption for the current moment of an episode.

use monscope_core::mon::Span;
use monscope_core::player::Player;
use monscope_core::player::episodes::Episode;
use monscope_core::player::episodes::step::Step;
use monscope_core::player::phases::{PhaseKind, Phases};
use monscope_core::scenario::ConceptSet;
use monscope_core::text::{Lang, Line, LocalizedText};

use super::sentence;
use crate::phrase;
use crate::wording::names::Names;
use crate::wording::reword_message;

/// How long after a listed step another monitor's similar step reads as the same one.
const MAX_STEP_SPREAD: Span = Span::from_secs(1);

/// Says in about ten words what the cluster view shows. It describes one step of each phase, and each new round.
pub fn caption(phases: &Phases, player: &Player, lang: Lang) -> Line {
    caption_without(phases, player.hidden(), player, lang)
}

/// Like [`caption`], but avoids the concepts in `hidden` instead of those that the scenario hides.
pub(crate) fn caption_without(phases: &Phases, hidden: ConceptSet, player: &Player, lang: Lang) -> Line {
    caption_of(phases, latest_caption_step(phases, player), Names::step_caption, hidden, Names { player, lang })
}

/// Like [`caption`], with the fewer and shorter captions that can be read during continuous playback.
pub fn playback_caption(phases: &Phases, player: &Player, lang: Lang) -> Line {
    let has_begun = |step: &&Step| step.playback_start.is_some_and(|start| start <= player.now());
    let step = phases.episodes.current(player).and_then(|episode| episode.all_steps.iter().rfind(has_begun));
    caption_of(phases, step, Names::playback_step_caption, player.hidden(), Names { player, lang })
}

/// Like [`caption`], but where several monitors take a step, it names the one that Why names.
pub fn caption_beside_why(phases: &Phases, player: &Player, lang: Lang) -> Line {
    let last_listed_step = phases.episodes.current(player).and_then(|episode| episode.steps().next_back());
    let step = match (latest_caption_step(phases, player), last_listed_step) {
        (Some(step), Some(listed)) if listed.is_current(player.world()) && reads_as(step, listed) => Some(listed),
        (step, _) => step,
    };
    caption_of(phases, step, Names::step_caption, player.hidden(), Names { player, lang })
}

/// Returns a caption to hold while the steps pass too quickly to read. A conclusion already has one.
pub(crate) fn held_caption(phases: &Phases, player: &Player, lang: Lang) -> Option<Line> {
    let episode = phases.episodes.current(player)?;
    if episode.conclusion.is_some() {
        return None;
    }

    let outlook = phases.episodes.outlook(player)?.phases;
    // The elections are over once the last phase has begun.
    if player.now() >= outlook.last()?.start {
        return None;
    }

    let election_count = outlook.iter().filter(|phase| phase.kind == PhaseKind::Propose).count();
    if election_count > 1 {
        Some(lang.plain(phrase::CaptionFastForward))
    } else {
        Some(Names { player, lang }.title_caption(&episode))
    }
}

fn latest_caption_step<'a>(phases: &'a Phases, player: &'a Player) -> Option<&'a Step> {
    phases.episodes.current(player)?.all_steps.iter().rfind(|step| step.has_caption)
}

fn caption_of<'a>(
    phases: &Phases,
    step: Option<&Step>,
    describe: fn(&Names<'a>, &Step) -> LocalizedText,
    hidden: ConceptSet,
    names: Names<'a>,
) -> Line {
    let Names { player, lang } = names;
    let line = |message: LocalizedText| reword_message(message, hidden).line(lang);
    let world = player.world();
    let Some(episode) = phases.episodes.current(player) else { return lang.plain(phrase::AnswerNotStarted) };
    if let Some((count, needed)) = phases.followed_minority(world) {
        return line(phrase::CaptionMinority.with("count", count as u64).with("needed", needed as u64));
    }
    if let Some(conclusion) = episode.conclusion {
        return line(names.conclusion_caption(conclusion));
    }
    let Some(step) = step else { return names.title_caption(&episode) };

    let is_settled = phases.episodes.is_settled(player);
    if is_settled && episode.is_periodic {
        names.title_caption(&episode)
    } else if !is_settled && step.is_current(world) {
        line(describe(&names, step))
    } else {
        line(names.state_caption())
    }
}

impl Names<'_> {
    fn title_caption(&self, episode: &Episode<'_>) -> Line {
        Line::plain(sentence(&self.episode_title(episode), self.lang))
    }

    /// Says which monitors are leading now, or that map updates are blocked.
    fn state_caption(&self) -> LocalizedText {
        let world = self.player.world();
        if world.serving_leaders().count() > 1 {
            let leaders = world.serving_leaders().map(|leader| leader.id).collect();
            return phrase::EndSeveralLeaders.with("mons", self.mons(leaders));
        }

        match world.serving().map(|leader| world.monitor(leader)) {
            Some(leader) => self.leader_caption(leader.id, leader.quorum.len(), leader.monmap.len()),
            None => phrase::CaptionBlocked.into(),
        }
    }
}

/// Returns whether `step` is so similar to a listed step, and so close in time, that they read as the same one.
fn reads_as(step: &Step, listed: &Step) -> bool {
    listed.kind.resembles(step.kind) && step.at < listed.at + MAX_STEP_SPREAD
}
