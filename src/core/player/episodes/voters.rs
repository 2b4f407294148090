//! Follows each monitor's latest ack, to explain why it is still without a leader when its timer fires.

use super::forecast::uses_scores;
use super::step::PeerStatus;
use crate::mon::{Kind, MonId};
use crate::sim::{Event, EventKind, MonSet, World};

#[derive(Clone, Copy, Debug)]
struct LatestAck {
    voter: MonId,
    candidate: MonId,
    epoch: u32,
    /// What became of the candidate's victory, if it won.
    victory: Option<PeerStatus>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct VoterTracker {
    acks: Vec<LatestAck>,
}

impl VoterTracker {
    pub(crate) fn record(&mut self, event: &Event) {
        if event.kind == EventKind::Victory {
            for ack in &mut self.acks {
                // A victory raises the epoch of its round by one.
                let is_for_winner = Some(ack.candidate) == event.mon && ack.epoch + 1 == event.epoch;
                // Assume that the winner left the voter out, until it sends the voter a victory message.
                if is_for_winner && ack.victory.is_none() {
                    ack.victory = Some(PeerStatus::WonWithout);
                }
            }
        }

        let Event { mon: Some(mon), peer: Some(peer), message_epoch: epoch, .. } = *event else { return };
        match (event.kind, event.message) {
            (EventKind::Send, Some(Kind::Ack)) => {
                self.acks.retain(|ack| ack.voter != mon);
                self.acks.push(LatestAck { voter: mon, candidate: peer, epoch, victory: None });
            }
            (EventKind::Send, Some(Kind::Victory)) => {
                self.set_victory(peer, mon, epoch, Some(PeerStatus::VictoryMissing))
            }
            (EventKind::Deliver, Some(Kind::Victory)) => {
                let status = if epoch < event.epoch { Some(PeerStatus::WonEarlier(epoch)) } else { None };
                self.set_victory(mon, peer, epoch, status);
            }
            _ => {}
        }
    }

    /// Records what became of the victory message for `epoch`, if it answers the latest ack of `voter`.
    fn set_victory(&mut self, voter: MonId, winner: MonId, epoch: u32, status: Option<PeerStatus>) {
        for ack in &mut self.acks {
            if ack.voter == voter && ack.candidate == winner && ack.epoch < epoch {
                ack.victory = status;
            }
        }
    }

    /// Returns what became of the candidate that `voter` last acked, if it won or gave up.
    pub(crate) fn candidate_status(&self, voter: MonId, world: &World) -> Option<PeerStatus> {
        let own = self.acks.iter().find(|ack| ack.voter == voter)?;
        if own.victory.is_some() {
            return own.victory;
        }

        let chain = std::iter::successors(Some(voter), |mon| self.candidate_of(*mon, own.epoch));
        // A chain that is longer than the number of acks has entered a cycle.
        let cycle: MonSet = chain.skip(self.acks.len() + 1).take(self.acks.len()).collect();
        if !cycle.is_empty() && uses_scores(world) {
            return Some(PeerStatus::AckCycle(cycle));
        }

        self.candidate_of(own.candidate, own.epoch).map(PeerStatus::Follows)
    }

    /// Returns the candidate that `voter` last acked, if that was in `epoch`.
    fn candidate_of(&self, voter: MonId, epoch: u32) -> Option<MonId> {
        let ack = self.acks.iter().find(|ack| ack.voter == voter && ack.epoch == epoch)?;
        Some(ack.candidate)
    }
}
