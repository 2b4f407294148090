//! Follows the requests of an episode, to name those that are refused or stay queued.

use super::reasons::refusal;
use crate::mon::message::Request;
use crate::mon::{Branch, Kind, MonId, Monitor, State};
use crate::scenario::Scripted;
use crate::sim::{Action, Event, EventKind, World};

/// Requests that were not committed, as indices in the script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FailedRequests {
    pub refused: Vec<usize>,
    pub queued: Vec<usize>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct RequestLog {
    refused: Vec<usize>,
    /// The other requests, and the monitors that received them.
    received: Vec<(usize, MonId, Request)>,
    /// Whether a request was refused after it had been queued or forwarded. The trace does not say which.
    has_late_refusal: bool,
    /// The commits of all leaders. Two leaders can use the same version, so the stores do not show this number.
    commit_count: u64,
    monmap_commit_count: u64,
}

impl RequestLog {
    /// Records an event. `index` is the latest action, if that is one of the episode's requests.
    pub(crate) fn record(&mut self, event: &Event, index: Option<usize>, world: &World) {
        let has_taken = |branch| event.branches().any(|taken| taken == branch);
        if event.kind.is_handled() && has_taken(Branch::CommitFinish1) {
            self.commit_count += 1;
            if has_taken(Branch::MonMonmap) {
                self.monmap_commit_count += 1;
            }
        }

        let Some(mon) = event.mon else { return };
        let monitor = world.monitor(mon);
        let is_refusal = |branch| refusal(branch, monitor, world).is_some();
        // A joining monitor sends its request after each probe reply from a quorum, so a refused join can be
        // a duplicate.
        let is_refused = event.message != Some(Kind::Join) && event.branches().any(is_refusal);
        match (event.kind, index) {
            (EventKind::Command, Some(index)) if is_refused => self.refused.push(index),
            (EventKind::Command, Some(index)) => {
                if let Some(request) = received_request(event, monitor) {
                    self.received.push((index, mon, request));
                }
            }
            _ => self.has_late_refusal |= is_refused,
        }
    }

    /// Returns whether fewer changes were committed than `actions` requested. Each change has its own commit.
    pub(crate) fn has_uncommitted(&self, actions: &[Scripted]) -> bool {
        let mut updates = 0;
        let mut monmaps = 0;
        for entry in actions {
            if let Action::Commit { count, .. } = entry.action {
                updates += u64::from(count);
            } else if entry.action.requests_monmap_change() {
                monmaps += 1;
            }
        }
        self.monmap_commit_count < monmaps || self.commit_count < updates + monmaps
    }

    /// Returns the failed requests that can be identified, given that at least one has failed.
    pub(crate) fn failures(&self, world: &World) -> FailedRequests {
        // A late refusal does not identify its request, so it is attributed only if there was no other.
        let is_only_request = self.received.len() + self.refused.len() == 1;

        let mut failures = FailedRequests { refused: self.refused.clone(), queued: Vec::new() };
        for &(index, mon, request) in &self.received {
            let monitor = world.monitor(mon);
            let is_held = monitor.waiting.contains(&request)
                || monitor.routed.iter().any(|entry| entry.request == request)
                || monitor.pending_requests.iter().any(|entry| entry.request == request);
            if is_held && world.process(mon).up {
                failures.queued.push(index);
            } else if self.has_late_refusal && is_only_request {
                failures.refused.push(index);
            }
        }
        failures
    }
}

/// Returns the request that `monitor` has just started, forwarded or queued for a command.
fn received_request(command: &Event, monitor: &Monitor) -> Option<Request> {
    if command.state == State::Leader {
        monitor.pending_requests.last().map(|entry| entry.request)
    } else if command.branch() == Some(Branch::RequestForward) {
        monitor.routed.last().map(|entry| entry.request)
    } else {
        monitor.waiting.last().copied()
    }
}
