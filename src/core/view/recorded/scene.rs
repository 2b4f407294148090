//! An instant of the run as facts for the stage, and their picture.

use serde::Serialize;

use super::{Known, Recorded};
use crate::input::logs::{Election, Instant, Kind, State as Was, Stretch, Sure};
use crate::mon::{MonId, Rank, RankSet, State, Time};
use crate::text::{Lang, Phrase};
use crate::view::draw::{Pen, Point, Shape, Type, svg};
use crate::view::stage::layout::{Layout, Room};
use crate::view::wording::Line;
use crate::view::{MonScene, Scene, StagePicture, Verdict, verdict};

/// What is concluded has a rim of teeth.
const TEETH: (f32, f32) = (2.0, 3.0);
const TEETH_WIDTH: f32 = 7.0;

pub(super) const fn state(was: Was) -> Option<State> {
    Some(match was {
        Was::Leader => State::Leader,
        Was::Peon => State::Peon,
        Was::Electing => State::Electing,
        Was::Outside => State::Probing,
        Was::Down => State::Down,
        Was::Unknown => return None,
    })
}

/// A monitor's disc and the words beside it, as SVG for a page whose style sheet knows the colours.
#[derive(Clone, Debug, Serialize)]
pub struct DrawnMon {
    pub id: u8,
    /// Where its middle is.
    pub at: Point,
    /// All of it in a sentence.
    pub name: String,
    pub disc: String,
    pub words: String,
}

#[derive(Clone, Debug, Serialize)]
pub struct DrawnStage {
    pub headline: String,
    pub line: String,
    pub clock: String,
    /// The links, behind all discs.
    pub back: String,
    pub mons: Vec<DrawnMon>,
}

impl Recorded {
    fn stretch(&self, mon: usize, at: Instant) -> Option<&Stretch> {
        let states = self.run.states.get(mon)?;
        states.get(states.partition_point(|stretch| stretch.to <= at)).or(states.last())
    }

    /// The last election that was won by then.
    fn reign(&self, at: Instant) -> Option<&Election> {
        let began = self.run.elections.partition_point(|election| election.at <= at);
        let won = |election: &&Election| election.won_at.is_none_or(|won| won <= at) && election.won_by.is_some();
        self.run.elections[..began].iter().rev().find(won)
    }

    /// What was true then, as far as the logs tell.
    pub fn scene(&self, now: Time) -> Scene {
        let at = self.instant(now);
        let monitors =
            self.mons.iter().enumerate().map(|(id, mon)| self.mon_scene(MonId(id as u8), *mon, at)).collect();
        let outages = &self.run.outages;
        let outage = outages[..outages.partition_point(|outage| outage.from <= at)].last();
        let outage = outage.filter(|outage| outage.to.is_none_or(|to| at < to));
        let mut scene = Scene { now, monitors, cuts: self.cuts(at), ..Scene::default() };
        scene.unwritable_since = outage.map(|outage| self.time(outage.from).max(Time(1)));
        let leads = |mon: &&MonScene| mon.state == Some(State::Leader);
        scene.leader = scene.monitors.iter().find(leads).map(|mon| mon.id).filter(|_| outage.is_none());
        scene
    }

    /// For whom a monitor has voted last in the election under way, if a log says so.
    fn vote(&self, mon: usize, at: Instant) -> Option<usize> {
        let began = self.run.elections.partition_point(|election| election.at <= at);
        let since = self.run.elections[..began].last()?.at;
        let votes = &self.run.votes[..self.run.votes.partition_point(|vote| vote.at <= at)];
        let votes = votes.iter().rev().take_while(|vote| vote.at >= since);
        votes.into_iter().find(|vote| vote.from == mon).map(|vote| vote.to)
    }

    fn mon_scene(&self, id: MonId, mon: usize, at: Instant) -> MonScene {
        let stretch = self.stretch(mon, at);
        let state = stretch.and_then(|stretch| state(stretch.state));
        let rank = |mon: &usize| self.run.monitors.get(*mon)?.rank.map(Rank);
        let in_quorum = matches!(state, Some(State::Leader | State::Peon));
        let elects = state == Some(State::Electing);
        let acked = self.vote(mon, at).filter(|_| elects);
        let mut voters = self.mons.clone();
        voters.retain(|voter| elects && acked.is_none() && (*voter == mon || self.vote(*voter, at) == Some(mon)));
        // Whom nobody is seen to vote for may have votes all the same: then nothing is said of them.
        if voters.len() < 2 {
            voters.clear();
        }
        let reign = self.reign(at).filter(|_| in_quorum);
        let quorum = reign.and_then(|reign| reign.quorum.as_ref());
        MonScene {
            id,
            name: self.run.name(mon).to_owned(),
            rank: rank(&mon).or(Some(Rank(id.0))),
            state,
            epoch: reign.and_then(|reign| reign.epoch),
            electing_me: !voters.is_empty(),
            acked_me: voters.iter().filter_map(rank).collect(),
            leader_acked: acked.and_then(|acked| rank(&acked)),
            leader: reign.and_then(|reign| rank(&reign.won_by?)).filter(|_| in_quorum),
            quorum: quorum.into_iter().flatten().filter_map(rank).collect::<RankSet>(),
            participating: true,
            paused: false,
            active: true,
            outside_quorum: 0,
            // Since when exactly, and whether somebody killed it, hardly any log says.
            down: None,
            timer: None,
        }
    }

    /// Who didn't hear whom.
    fn cuts(&self, at: Instant) -> Vec<(MonId, MonId)> {
        let mut cuts = Vec::new();
        for (kind, mons, when) in self.run.incidents().take_while(|(.., when)| when.from <= at) {
            let ids: Vec<MonId> = mons.iter().filter_map(|mon| self.mon(*mon)).collect();
            match kind {
                Kind::BrokenLink if ids.len() == 2 && when.to <= at => {
                    cuts.extend([(ids[0], ids[1]), (ids[1], ids[0])])
                }
                Kind::Back => cuts.retain(|(one, other)| !ids.contains(one) && !ids.contains(other)),
                _ => {}
            }
        }
        cuts
    }

    fn known(&self, mon: usize, at: Instant) -> Known {
        self.stretch(mon, at).map_or(Known::Unknown, |stretch| match stretch.state {
            Was::Unknown => Known::Unknown,
            _ => stretch.is.into(),
        })
    }

    /// The stage at an instant, in so many pixels. `text`: how wide the font is against that of the table.
    pub fn stage(&self, now: Time, (width, height): (f32, f32), text: f32, lang: Lang) -> DrawnStage {
        let scene = self.scene(now);
        let room = Room { width, height, text, clear: Vec::new() };
        let layout = Layout::new(&room, &scene, lang);
        let picture = StagePicture::new(&scene, &layout, lang);
        let Verdict { headline, count, line, .. } = match (scene.leader, scene.unwritable_since) {
            (None, None) => Verdict { headline: lang.plain(Phrase::RecordedNoLeader), ..Verdict::default() },
            _ => verdict(&scene, now, lang),
        };
        let links = picture.links.iter().flat_map(|link| &link.shapes);
        let back = picture.back.iter().chain(links).chain(&picture.follows).map(svg::element).collect();
        let at = self.instant(now);
        let mons = picture.discs.into_iter().map(|mut disc| {
            let mon = self.mons[disc.id.index()];
            let known = self.known(mon, at);
            if let Some(rim) = disc.shapes.first_mut().filter(|_| known == Known::Concluded) {
                rim.pen = Pen { width: TEETH_WIDTH, dash: TEETH, round: false, ..rim.pen };
            }
            let said = match self.run.monitors[mon].log {
                Some(_) if known == Known::InLog => Phrase::RecordedOwnLog,
                _ => known.phrase(),
            };
            // Turned words have no room for more, and nothing more is to be said of whom nobody knows anything.
            let has_room = disc.place.turn == 0.0 && disc.label.lines.len() > 1 && known != Known::Unknown;
            if has_room {
                let at = (disc.place.x, disc.place.y + f32::from(disc.label.height) + 12.0);
                let look = Type::new("ink-3", 12.0).anchor(disc.place.side);
                disc.words.push(Shape::text(Line::plain(lang.say(said).to_owned()), at, look));
            }
            let name = [&disc.name, " (", lang.say(known.phrase()), ")"].concat();
            let drawn = |shapes: &[Shape]| shapes.iter().map(svg::element).collect();
            DrawnMon { id: disc.id.0, at: disc.at, name, disc: drawn(&disc.shapes), words: drawn(&disc.words) }
        });
        DrawnStage {
            headline: [headline.text(), count.text()].concat(),
            line: line.text(),
            clock: self.clock(now),
            back,
            mons: mons.collect(),
        }
    }
}

/// Is it drawn as hatched?
pub(super) fn is_hatched(stretch: &Stretch) -> bool {
    stretch.is == Sure::Concluded && matches!(stretch.state, Was::Leader | Was::Peon | Was::Electing)
}
