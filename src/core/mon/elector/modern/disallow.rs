//! The disallow strategy: the lowest rank wins among those that may lead.

use super::{ElectionLogic, LogicView, Out};
use crate::mon::elector::Handled;
use crate::mon::{Branch, Rank};

impl ElectionLogic {
    /// A-DISALLOW: handles a proposal. (`ElectionLogic::propose_disallow_handler`)
    pub(super) fn propose_disallow(&mut self, view: &LogicView, from: Rank, epoch: u32, out: &mut Out<'_>) -> Handled {
        if self.prefix(view, from, epoch, out)? {
            return Ok(());
        }
        let (me, acked, disallowed) = (view.me, self.leader_acked, view.disallowed);
        let (i_may, they_may) = (!disallowed.contains(me), !disallowed.contains(from));
        let my_win = i_may && (me < from || !they_may);
        // A disallowed monitor is never acked, so comparing ranks with the acked candidate is enough.
        let their_win = they_may && (me > from || !i_may) && acked.is_none_or(|leader| leader >= from);
        if my_win {
            if let Some(leader) = acked {
                out.path.take3(Branch::ADisallow1a, from, acked, disallowed);
                return out.assert_that(leader < from || !they_may, Branch::ADisallow1a);
            }
            if self.electing_me {
                out.path.take3(Branch::ADisallow1c, me, from, disallowed);
                return Ok(());
            }
            out.path.take3(Branch::ADisallow1b, me, from, disallowed);
            return self.trigger_new_election(view, out);
        }
        if their_win {
            out.path.take3(Branch::ADisallow2, from, acked, disallowed);
            return self.defer(from, view, out);
        }
        out.path.take3(Branch::ADisallow3, from, acked, disallowed);
        Ok(())
    }
}
