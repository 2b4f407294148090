//! Follows each monitor's latest ack, to explain why it is still without a leader when its timer fires.

use super::MonSet;
use super::forecast::uses_scores;
use super::step::PeerStatus;
use crate::mon::{Kind, MonId};
use crate::sim::{Event, EventKind, World};

#[derive(Clone, Copy, Debug)]
struct LatestAck {
    voter: MonId,
    candidate: MonId,
    epoch: u32,
    /// What became of the candidate's victory, if it won.
    victory: Option<PeerStatus>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct VoterTracker(Vec<LatestAck>);

impl VoterTracker {
    pub fn record(&mut self, event: &Event) {
        if event.kind == EventKind::Victory {
            let is_uncounted = |ack: &&mut LatestAck| {
                Some(ack.candidate) == event.mon && ack.epoch + 1 == event.epoch && ack.victory.is_none()
            };
            self.0.iter_mut().filter(is_uncounted).for_each(|ack| ack.victory = Some(PeerStatus::WonWithout));
        }
        let Event { mon: Some(mon), peer: Some(peer), message_epoch: epoch, .. } = *event else { return };
        let (ends, victory) = match (event.kind, event.message) {
            (EventKind::Send, Some(Kind::Ack)) => {
                self.0.retain(|ack| ack.voter != mon);
                return self.0.push(LatestAck { voter: mon, candidate: peer, epoch, victory: None });
            }
            (EventKind::Send, Some(Kind::Victory)) => ((peer, mon), Some(PeerStatus::VictoryMissing)),
            (EventKind::Deliver, Some(Kind::Victory)) => {
                ((mon, peer), (epoch < event.epoch).then_some(PeerStatus::WonEarlier(epoch)))
            }
            _ => return,
        };
        let is_answered = |ack: &&mut LatestAck| (ack.voter, ack.candidate) == ends && ack.epoch < epoch;
        self.0.iter_mut().filter(is_answered).for_each(|ack| ack.victory = victory);
    }

    /// Returns what became of the candidate that `voter` last acked, if it won or gave up.
    pub fn candidate_status(&self, voter: MonId, world: &World) -> Option<PeerStatus> {
        let own = self.0.iter().find(|ack| ack.voter == voter)?;
        let next = |mon: &MonId| Some(self.0.iter().find(|ack| (ack.voter, ack.epoch) == (*mon, own.epoch))?.candidate);
        // A chain that is longer than the number of acks has entered a cycle.
        let cycle: MonSet =
            std::iter::successors(Some(voter), next).skip(self.0.len() + 1).take(self.0.len()).collect();
        let cycle = (!cycle.is_empty() && uses_scores(world)).then_some(PeerStatus::AckCycle(cycle));
        own.victory.or(cycle).or_else(|| next(&own.candidate).map(PeerStatus::Follows))
    }
}
