//! Follows the requests of an episode, to name those that are refused or stay queued.

use super::reasons::refusal;
use crate::mon::message::Request;
use crate::mon::{Branch, Kind, MonId, State};
use crate::sim::{Event, EventKind, World};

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
}

impl RequestLog {
    /// Records an event. `index` is the latest action, if that is one of the episode's requests.
    pub fn record(&mut self, event: &Event, index: Option<usize>, world: &World) {
        let monitor = event.mon.map(|mon| world.monitor(mon));
        let is_refusal = |branch| monitor.is_some_and(|monitor| refusal(branch, monitor, world).is_some());
        let is_refused = event.message != Some(Kind::Join) && event.branches().any(is_refusal);
        match (event.kind, index, monitor) {
            (EventKind::Command, Some(index), _) if is_refused => self.refused.push(index),
            (EventKind::Command, Some(index), Some(monitor)) => {
                let request = match event.branch() {
                    _ if event.state == State::Leader => monitor.under_way.last().map(|entry| entry.request),
                    Some(Branch::RequestForward) => monitor.routed.last().map(|entry| entry.request),
                    _ => monitor.waiting.last().copied(),
                };
                self.received.extend(request.map(|request| (index, monitor.id, request)));
            }
            _ => self.has_late_refusal |= is_refused,
        }
    }

    /// Returns the failed requests that can be identified, given that at least one has failed.
    pub fn failures(&self, world: &World) -> FailedRequests {
        let mut failures = FailedRequests { refused: self.refused.clone(), queued: Vec::new() };
        for &(index, mon, request) in &self.received {
            let monitor = world.monitor(mon);
            let is_held = monitor.waiting.contains(&request)
                || monitor.routed.iter().any(|entry| entry.request == request)
                || monitor.under_way.iter().any(|entry| entry.request == request);
            if is_held && world.process(mon).up {
                failures.queued.push(index);
            } else if self.has_late_refusal && self.received.len() + self.refused.len() == 1 {
                failures.refused.push(index);
            }
        }
        failures
    }
}
