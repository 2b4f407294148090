//! The disallow strategy: the lowest rank wins among those that may lead.

use super::{ElectionLogic, LogicView, Out};
use crate::elector::ElectorResult;
use crate::{Branch, Rank};

impl ElectionLogic {
    /// A-DISALLOW: handles a proposal. (`ElectionLogic::propose_disallow_handler`)
    pub(super) fn handle_disallow_proposal(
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
        let disallowed = view.disallowed;
        let self_may_lead = !disallowed.contains(own_rank);
        let proposer_may_lead = !disallowed.contains(proposer);
        let self_wins = self_may_lead && (own_rank < proposer || !proposer_may_lead);
        // There is no need to check whether `leader_acked` may lead, because a disallowed monitor is never acked.
        let proposer_wins = proposer_may_lead
            && (own_rank > proposer || !self_may_lead)
            && leader_acked.is_none_or(|acked_rank| acked_rank >= proposer);

        if self_wins {
            if let Some(acked_rank) = leader_acked {
                out.path.take3(Branch::ADisallow1a, proposer, leader_acked, disallowed);
                return out.assert_that(acked_rank < proposer || !proposer_may_lead, Branch::ADisallow1a);
            }
            if self.electing_me {
                out.path.take3(Branch::ADisallow1c, own_rank, proposer, disallowed);
                return Ok(());
            }
            out.path.take3(Branch::ADisallow1b, own_rank, proposer, disallowed);
            return self.trigger_new_election(view, out);
        }

        if proposer_wins {
            out.path.take3(Branch::ADisallow2, proposer, leader_acked, disallowed);
            return self.defer_to(proposer, view, out);
        }
        out.path.take3(Branch::ADisallow3, proposer, leader_acked, disallowed);
        Ok(())
    }
}
