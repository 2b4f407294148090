//! The classic strategy: the lowest rank wins.

use super::{ElectionLogic, LogicView, Out};
use crate::elector::ElectorResult;
use crate::{Branch, Rank};

impl ElectionLogic {
    /// A-CLASSIC: handles a proposal. (`ElectionLogic::propose_classic_handler`)
    pub(super) fn handle_classic_proposal(
        &mut self,
        view: &LogicView,
        proposer: Rank,
        epoch: u32,
        out: &mut Out<'_>,
    ) -> ElectorResult {
        if self.handle_proposal_epoch(view, proposer, epoch, out)? {
            return Ok(());
        }

        let own_rank = view.me;
        let leader_acked = self.leader_acked;
        if own_rank > proposer {
            if leader_acked.is_none_or(|acked_rank| acked_rank >= proposer) {
                out.path.take3(Branch::AClassic2a, own_rank, proposer, leader_acked);
                return self.defer_to(proposer, view, out);
            }
            out.path.take3(Branch::AClassic2b, own_rank, proposer, leader_acked);
        } else if let Some(acked_rank) = leader_acked {
            out.path.take3(Branch::AClassic1a, own_rank, proposer, leader_acked);
            return out.assert_that(acked_rank < proposer, Branch::AClassic1a);
        } else if self.electing_me {
            out.path.take2(Branch::AClassic1c, own_rank, proposer);
        } else {
            out.path.take2(Branch::AClassic1b, own_rank, proposer);
            return self.trigger_new_election(view, out);
        }
        Ok(())
    }
}
