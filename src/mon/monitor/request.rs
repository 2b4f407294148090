//! Routing of client commands and join requests. The leader executes them, a peon forwards them, and a monitor that is
//! out of quorum queues them.

use super::{Effect, Forwarder, MonitorResult, PendingRequest};
use crate::effect::Outcome;
use crate::message::{Body, Forward, Request};
use crate::paxos::Value;
use crate::{Addr, Branch, Monitor, State, Time};

impl Monitor {
    /// Handles a request from one of this monitor's clients, or from a joining monitor.
    pub(super) fn handle_request(&mut self, now: Time, request: Request, out: &mut Outcome) -> MonitorResult {
        match (self.state, self.leader) {
            (State::Leader, _) => self.execute_request(now, request, None, out),
            (State::Peon, _) if self.is_blocked_by_skew(now) && !matches!(request, Request::Join { .. }) => {
                self.waiting.push(request);
                Ok(())
            }
            (State::Peon, Some(leader)) => {
                out.path.take1(Branch::RequestForward, leader);
                if matches!(request, Request::Join { .. }) {
                    // Send a join without keeping it for a resend, because the joining monitor retries after its next
                    // probe.
                    self.send(leader, Body::Request(request), out);
                    return Ok(());
                }

                self.routed_tid += 1;
                let forward = Forward { tid: self.routed_tid, request };
                self.routed.push(forward);
                self.send(leader, Body::Forward(forward), out);
                Ok(())
            }
            _ => {
                out.path.take(Branch::RequestWait);
                self.waiting.push(request);
                Ok(())
            }
        }
    }

    /// Handles a command forwarded by a peon. A former leader drops it, and the peon resends it after the election.
    pub(super) fn handle_forward(
        &mut self,
        now: Time,
        from: Addr,
        forward: Forward,
        out: &mut Outcome,
    ) -> MonitorResult {
        if self.state != State::Leader {
            out.path.take(Branch::RequestStray);
            return Ok(());
        }

        let forwarder = (from, forward.tid);
        if self.pending_requests.iter().any(|entry| entry.by == Some(forwarder)) {
            return Ok(());
        }
        self.execute_request(now, forward.request, Some(forwarder), out)
    }

    /// Handles the leader's reply to the forwarded command with transaction id `tid`. The leader replies once per
    /// commit, so the command stays pending until its last commit.
    pub(super) fn handle_route(&mut self, tid: u64, out: &mut Outcome) {
        out.path.take1(Branch::RequestRoute, tid);
        let Some(index) = self.routed.iter().position(|forward| forward.tid == tid) else {
            return;
        };

        let has_more_commits = advance_request(&mut self.routed[index].request);
        if !has_more_commits {
            self.routed.remove(index);
        }
    }

    /// FINISH-ELECTION-5: resends unanswered commands to the new leader, or executes them if this monitor now leads.
    pub(super) fn resend_routed_requests(&mut self, now: Time, out: &mut Outcome) -> MonitorResult {
        if self.routed.is_empty() {
            return Ok(());
        }

        out.path.take1(Branch::FinishElection5, self.routed.len());
        if self.state == State::Leader {
            for forward in std::mem::take(&mut self.routed) {
                self.handle_request(now, forward.request, out)?;
            }
        } else if let Some(leader) = self.leader {
            for forward in &self.routed {
                self.send(leader, Body::Forward(*forward), out);
            }
        }
        Ok(())
    }

    /// Replies to the request, if any, that was waiting for `value` to be committed. A request for several commits gets
    /// a reply for each, and stays under way until the last.
    pub(super) fn reply_on_commit(&mut self, value: &Value, out: &mut Outcome) {
        let Some(index) = self.pending_requests.iter().position(|entry| entry.value == *value) else {
            return;
        };

        let entry = &mut self.pending_requests[index];
        let forwarder = entry.by;
        let has_more_commits = advance_request(&mut entry.request);
        if !has_more_commits {
            self.pending_requests.remove(index);
        } else if let Request::Commit { first: next_value, .. } = entry.request {
            // The advanced request begins with its next uncommitted value, so wait for that.
            entry.value = Value::Plain(next_value);
        }
        Self::send_reply(forwarder, out);
    }

    /// Replies to the peon that forwarded a request. Does nothing if the request was not forwarded.
    fn send_reply(forwarder: Option<Forwarder>, out: &mut Outcome) {
        if let Some((to, tid)) = forwarder {
            out.effects.push(Effect::Send { to, body: Body::Route(tid) });
        }
    }

    /// Asks the monitor at `to` to add this monitor to the monmap.
    pub(super) fn ask_to_join(&self, to: Addr, out: &mut Outcome) {
        let request = Request::Join { name: self.name, addr: self.addr, site: self.settings.site };
        out.effects.push(Effect::Send { to, body: Body::Request(request) });
    }

    /// Executes a request on the leader. A request that needs no commit is answered immediately.
    fn execute_request(
        &mut self,
        now: Time,
        request: Request,
        forwarder: Option<Forwarder>,
        out: &mut Outcome,
    ) -> MonitorResult {
        let value = if let Request::Commit { first, count } = request {
            out.path.take1(Branch::RequestCommit, count);
            self.paxos.proposals.extend((0..count).map(|i| Value::Plain(first.wrapping_add(i))));
            Value::Plain(first)
        } else {
            let Some(new_monmap) = self.monmap_after_request(request, out) else {
                Self::send_reply(forwarder, out);
                return Ok(());
            };
            self.queue_monmap_proposal(new_monmap)
        };

        // Do not track a join as under way, because it needs no reply.
        if !matches!(request, Request::Join { .. }) {
            self.pending_requests.push(PendingRequest { request, value, by: forwarder });
        }
        self.propose_next(now, out)
    }
}

/// Drops the first of a request's commits, which is complete, and returns whether any remain.
const fn advance_request(request: &mut Request) -> bool {
    match request {
        Request::Commit { first, count } if *count > 1 => {
            *first = first.wrapping_add(1);
            *count -= 1;
            true
        }
        _ => false,
    }
}
