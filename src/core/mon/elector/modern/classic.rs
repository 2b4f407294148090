//! The classic strategy: the lowest rank wins.

use super::{ElectionLogic, LogicView, Out};
use crate::mon::elector::Handled;
use crate::mon::{Branch, Rank};

impl ElectionLogic {
    /// A-CLASSIC: handles a proposal. (`ElectionLogic::propose_classic_handler`)
    pub(super) fn propose_classic(&mut self, view: &LogicView, from: Rank, epoch: u32, out: &mut Out<'_>) -> Handled {
        if self.prefix(view, from, epoch, out)? {
            return Ok(());
        }
        let (me, acked) = (view.me, self.leader_acked);
        if me > from {
            if acked.is_none_or(|leader| leader >= from) {
                out.path.take3(Branch::AClassic2a, me, from, acked);
                return self.defer(from, view, out);
            }
            out.path.take3(Branch::AClassic2b, me, from, acked);
        } else if let Some(leader) = acked {
            out.path.take3(Branch::AClassic1a, me, from, acked);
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
