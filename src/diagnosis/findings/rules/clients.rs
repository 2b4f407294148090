//! Rules for errors from clients such as the `ceph` command. These errors are never evidence about a daemon.

use super::Confidence::Observed;
use super::steps::{Step, step};
use super::{Context, Detection, Detector, Rule, Severity};
use crate::evidence::detail::CrashKind;
use crate::evidence::observation::{Fact, Message, Observation};
use crate::findings::Cause;
use crate::findings::quorum::has_client_recovered;
use crate::phrase;
use crate::shell::Command::{ClusterStatus, MonStatus};

const QUERY_EACH_MONITOR: Step = step(phrase::StepAskEach, &[MonStatus]).unless_output_known();
const CHECK_CLIENT_MON_HOST: Step = step(phrase::StepClientMonHost, &[]);
const RETRY_CLIENT_COMMAND: Step = step(phrase::StepClientFiles, &[ClusterStatus]);

pub(super) const RULES: &[Rule] = &[
    Rule::warning(
        Cause::ClientSetup,
        phrase::ClientNoKeyring,
        Detector::Cluster(detect_setup_errors),
        &[RETRY_CLIENT_COMMAND],
    )
    .with_likely_cause(phrase::ClientSetupLikely),
    Rule::warning(
        Cause::ClientTimeout,
        phrase::ClientTimeout,
        Detector::Cluster(detect_timeout),
        &[QUERY_EACH_MONITOR],
    )
    .with_likely_cause(phrase::ClientTimeoutLikely),
    Rule::warning(
        Cause::ClientDenied,
        phrase::ClientDenied,
        Detector::Cluster(detect_access_denied),
        &[RETRY_CLIENT_COMMAND],
    )
    .with_likely_cause(phrase::ClientDeniedLikely),
    Rule::warning(
        Cause::ClientError,
        phrase::ClientError,
        Detector::Cluster(detect_other_errors),
        &[RETRY_CLIENT_COMMAND, QUERY_EACH_MONITOR],
    ),
];

/// Detects the matching errors, unless a later client command in the same file succeeded.
fn detect_unresolved_errors<'a>(
    context: &Context<'a, '_>,
    predicate: impl Fn(&Observation) -> bool,
) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let is_resolved =
        |error: &Observation| cluster.quorum().is_some() && has_client_recovered(cluster.observations, error);
    let evidence: Vec<_> =
        cluster.observations.iter().filter(|error| predicate(error) && !is_resolved(error)).collect();
    if evidence.is_empty() {
        return None;
    }

    let peers = cluster.monitors.iter().map(|monitor| monitor.name).collect();
    Some(Detection::new(Vec::new(), Observed, evidence).with_peers(peers))
}

fn detect_setup_errors<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let mut detections = Vec::new();
    if let Some(detection) = detect_unresolved_errors(context, |error| error.is_message(Message::ClientNoConfig)) {
        detections.push(detection.with_title(phrase::ClientNoConfig));
    }
    detections.extend(detect_unresolved_errors(context, |error| error.is_message(Message::ClientNoKeyring)));
    detections
}

fn detect_timeout<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let is_timeout = |observation: &Observation| {
        observation.is_message(Message::ClientTimeout)
            || (observation.fact == Fact::NoAnswer && observation.monitors.is_empty())
    };
    let Some(detection) = detect_unresolved_errors(context, is_timeout) else { return Vec::new() };

    // Downgrade the timeout to a note if there is no quorum and another finding explains why.
    if !context.cluster.has_quorum() && context.has_explanation() {
        return vec![detection.with_severity(Severity::Note).with_steps(&[])];
    }
    vec![detection]
}

fn detect_access_denied<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    detect_unresolved_errors(context, |error| error.is_message(Message::ClientDenied)).into_iter().collect()
}

/// Detects other client errors, unless they may follow from a setup, timeout or authentication error.
fn detect_other_errors<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    if context.has_found(&[Cause::ClientSetup, Cause::ClientTimeout, Cause::ClientDenied]) {
        return Vec::new();
    }
    let Some(detection) = detect_unresolved_errors(context, |error| error.is_message(Message::ClientError)) else {
        return Vec::new();
    };

    // A client builds its monmap with the same code as a monitor, so it can fail the same duplicate-address assertion.
    if detection.evidence.iter().any(|line| line.crash_kind() == Some(CrashKind::DuplicateAddress)) {
        return vec![detection.with_likely_cause(phrase::CrashDuplicateAddress).with_steps(&[CHECK_CLIENT_MON_HOST])];
    }
    vec![detection]
}
