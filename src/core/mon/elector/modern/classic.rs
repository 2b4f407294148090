//! The classic strategy: the lowest rank wins.

use super::{ElectionLogic, LogicView, Out};
use crate::mon::elector::ElectorResult;
use crate::mon::{Branch, Rank};

impl ElectionLogic {
    /// A-CLASSIC: handles a proposal. (`ElectionLogic::propose_classic_handler`)
    pub(super) fn propose_classic(
        &mut self,
        view: &LogicView,
        from: Rank,
        epoch: u32,
        out: &mut Out<'_>,
    ) -> ElectorResult {
        if self.propose_classic_prefix(view, from, epoch, out)? {
            return Ok(());
        }
        let (me, leader_acked) = (view.me, self.leader_acked);
        if me > from {
            if leader_acked.is_none_or(|leader| leader >= from) {
                out.path.take3(Branch::AClassic2a, me, from, leader_acked);
                return self.defer(from, view, out);
            }
            out.path.take3(Branch::AClassic2b, me, from, leader_acked);
        } else if let Some(leader) = leader_acked {
            out.path.take3(Branch::AClassic1a, me, from, leader_acked);
            return out.assert_that(leader < from, Branch::AClassic1a);
        } else if self.electing_me {
            out.path.take2(Branch::AClassic1c, me, from);
        } else {
            out.path.take2(Branch::AClassic1b, me, from);
            return self.trigger_new_election(view, out);
        }
        Ok(())
    }
}
