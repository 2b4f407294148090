//! Chooses the caption for the current moment of an episode.

use super::sentence;
use crate::mon::Span;
use crate::player::Player;
use crate::player::episodes::step::Step;
use crate::player::phases::{PhaseKind, Phases};
use crate::view::inspect::fields::Names;
use crate::view::wording::{Lang, Line, Phrase, Said};

/// How long after a listed step another monitor's similar step reads as the same one.
const MAX_STEP_SPREAD: Span = Span::from_secs(1);

impl Phases {
    /// Says in about ten words what the cluster view shows. It describes one step of each phase.
    pub fn caption(&self, player: &Player, lang: Lang) -> Line {
        self.caption_of(self.latest_caption_step(player), Names::step_caption, player, lang)
    }

    /// Like [`Self::caption`], with the fewer and shorter captions that can be read during continuous playback.
    pub fn playback_caption(&self, player: &Player, lang: Lang) -> Line {
        let has_begun = |step: &&Step| step.playback_start.is_some_and(|start| start <= player.now());
        let step = self.episodes.current(player).and_then(|episode| episode.all_steps.iter().rfind(has_begun));
        self.caption_of(step, Names::brief_step_caption, player, lang)
    }

    /// Like [`Self::caption`], but where several monitors take a step, it names the one that Why names.
    pub fn caption_beside_why(&self, player: &Player, lang: Lang) -> Line {
        let latest = self.episodes.current(player).and_then(|episode| episode.steps().next_back());
        let step = self.latest_caption_step(player).map(|step| {
            let is_similar = |it: &&Step| it.kind.resembles(step.kind) && step.at < it.at + MAX_STEP_SPREAD;
            latest.filter(|it| it.is_current(player.world()) && is_similar(it)).unwrap_or(step)
        });
        self.caption_of(step, Names::step_caption, player, lang)
    }

    /// Returns a caption to hold while the steps pass too quickly to read. A conclusion already has one.
    pub(crate) fn held_caption(&self, player: &Player, lang: Lang) -> Option<Line> {
        let episode = self.episodes.current(player).filter(|episode| episode.conclusion.is_none())?;
        let phases = self.episodes.outlook(player)?.phases;
        // The elections are over once the last phase has begun.
        phases.last().filter(|phase| player.now() < phase.start)?;
        Some(match phases.iter().filter(|phase| phase.kind == PhaseKind::Propose).count() {
            0 | 1 => Line::plain(sentence(&Names { player, lang }.episode_title(&episode), lang)),
            _ => lang.plain(Phrase::CaptionFastForward),
        })
    }

    fn latest_caption_step<'a>(&'a self, player: &'a Player) -> Option<&'a Step> {
        self.episodes.current(player)?.all_steps.iter().rfind(|step| step.has_caption)
    }

    fn caption_of<'a>(
        &self,
        step: Option<&Step>,
        describe: fn(&Names<'a>, &Step) -> Said,
        player: &'a Player,
        lang: Lang,
    ) -> Line {
        let (names, world) = (Names { player, lang }, player.world());
        let Some(episode) = self.episodes.current(player) else { return lang.plain(Phrase::AnswerNotStarted) };
        if let Some((count, needed)) = self.followed_minority(world) {
            return Phrase::CaptionMinority.with("count", count as u64).with("needed", needed as u64).line(lang);
        }
        let step = step.filter(|_| !(episode.is_periodic && self.episodes.is_settled(player)));
        let caption = match (episode.conclusion, step, world.serving().map(|leader| world.monitor(leader))) {
            (Some(conclusion), ..) => names.conclusion_caption(conclusion),
            (_, None, _) => return Line::plain(sentence(&names.episode_title(&episode), lang)),
            (_, Some(step), _) if step.is_current(world) && !self.episodes.is_settled(player) => describe(&names, step),
            _ if world.serving_leaders().count() > 1 => Phrase::EndSeveralLeaders
                .with("mons", names.mons(world.serving_leaders().map(|leader| leader.id).collect())),
            (.., Some(leader)) => names.leader_caption(leader.id, leader.quorum.len(), leader.monmap.len()),
            (.., None) => Phrase::CaptionBlocked.into(),
        };
        caption.line(lang)
    }
}
