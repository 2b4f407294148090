//! The disallow strategy: the lowest rank wins among those that may lead.

use super::{ElectionLogic, LogicView, Out};
use crate::mon::elector::ElectorResult;
use crate::mon::{Branch, Rank};

impl ElectionLogic {
    /// A-DISALLOW: handles a proposal. (`ElectionLogic::propose_disallow_handler`)
    pub(super) fn propose_disallow(
        &mut self,
        view: &LogicView,
        from: Rank,
        epoch: u32,
        out: &mut Out<'_>,
    ) -> ElectorResult {
        if self.propose_classic_prefix(view, from, epoch, out)? {
            return Ok(());
        }
        let (me, leader_acked, disallowed) = (view.me, self.leader_acked, view.disallowed);
        let (self_allowed, proposer_allowed) = (!disallowed.contains(me), !disallowed.contains(from));
        let self_wins = self_allowed && (me < from || !proposer_allowed);
        // There is no need to check whether `leader_acked` may lead, because a disallowed monitor is never acked.
        let proposer_wins =
            proposer_allowed && (me > from || !self_allowed) && leader_acked.is_none_or(|leader| leader >= from);
        if self_wins {
            if let Some(leader) = leader_acked {
                out.path.take3(Branch::ADisallow1a, from, leader_acked, disallowed);
                return out.assert_that(leader < from || !proposer_allowed, Branch::ADisallow1a);
            }
            if self.electing_me {
                out.path.take3(Branch::ADisallow1c, me, from, disallowed);
                return Ok(());
            }
            out.path.take3(Branch::ADisallow1b, me, from, disallowed);
            return self.trigger_new_election(view, out);
        }
        if proposer_wins {
            out.path.take3(Branch::ADisallow2, from, leader_acked, disallowed);
            return self.defer(from, view, out);
        }
        out.path.take3(Branch::ADisallow3, from, leader_acked, disallowed);
        Ok(())
    }
}
