//! Errors of a client such as the `ceph` command. They are never evidence about a daemon.

use super::Confidence::Observed;
use super::crashes::DUPLICATE_ADDRESS;
use super::steps::{Step, step};
use super::{Context, Detect, Detection, Role, Rule, Severity};
use crate::diagnosis::Cause;
use crate::input::detail::Detail;
use crate::input::observation::{Fact, Message, Observation};
use crate::shell::Command::{ClusterStatus, MonStatus};
use crate::text::{Phrase, Strings};

const ASK_EACH: Step = step(Phrase::StepAskEach, &[MonStatus]).unless_known();
const MON_HOST: Step = step(Strings::StepClientMonHost, &[]);
const RETRY: Step = step(Strings::StepClientFiles, &[ClusterStatus]);

pub(super) const RULES: &[Rule] = &[
    Rule::warning(Cause::ClientSetup, Strings::ClientNoKeyring, Detect::Cluster(setup), &[RETRY])
        .likely(Strings::ClientSetupLikely),
    Rule::warning(Cause::ClientTimeout, Phrase::ClientTimeout, Detect::Cluster(timeout), &[ASK_EACH])
        .likely(Phrase::ClientTimeoutLikely),
    Rule::warning(Cause::ClientDenied, Phrase::ClientDenied, Detect::Cluster(denied), &[RETRY])
        .likely(Phrase::ClientDeniedLikely),
    Rule::warning(Cause::ClientError, Strings::ClientError, Detect::Cluster(other), &[RETRY, ASK_EACH]),
];

/// Detects the matching errors, unless a later command in the same file succeeded.
fn detect<'a>(context: &Context<'a, '_>, is_wanted: impl Fn(&Observation) -> bool) -> Option<Detection<'a>> {
    let cluster = context.cluster;
    let is_over = |error: &Observation| cluster.quorum().is_some_and(|quorum| quorum.observation.is_after(error));
    let evidence: Vec<_> = cluster.all.iter().filter(|it| is_wanted(it) && !is_over(it)).collect();
    let peers = cluster.monitors.iter().map(|monitor| monitor.name).collect();
    (!evidence.is_empty()).then(|| Detection { peers, ..Detection::about(Vec::new(), Observed, evidence) })
}

fn setup<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let config = detect(context, |it| it.is(Message::ClientNoConfig)).map(|it| it.titled(Strings::ClientNoConfig));
    config.into_iter().chain(detect(context, |it| it.is(Message::ClientNoKeyring))).collect()
}

fn timeout<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let is_timeout =
        |it: &Observation| it.is(Message::ClientTimeout) || it.fact == Fact::NoAnswer && it.monitors.is_empty();
    let Some(detection) = detect(context, is_timeout) else { return Vec::new() };
    // Without a quorum, the timeout is only a symptom of the monitors' fault.
    let is_symptom =
        !context.cluster.has_quorum() && context.found.iter().any(|(rule, _)| rule.role == Role::Explanation);
    vec![if is_symptom { Detection { severity: Some(Severity::Note), ..detection }.advising(&[]) } else { detection }]
}

fn denied<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    detect(context, |it| it.is(Message::ClientDenied)).into_iter().collect()
}

/// Detects other client errors, unless they may follow from a setup, timeout or authentication error.
fn other<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let is_explained = context.has_found(&[Cause::ClientSetup, Cause::ClientTimeout, Cause::ClientDenied]);
    let Some(detection) = detect(context, |it| it.is(Message::ClientError) && !is_explained) else { return Vec::new() };
    // A client builds its monmap with the same code as a monitor.
    let is_duplicate = |line: &&Observation| match line.detail.as_deref() {
        Some(Detail::Crash(crash)) => crash.text().contains(DUPLICATE_ADDRESS),
        _ => false,
    };
    let has_duplicate = detection.evidence.iter().any(is_duplicate);
    vec![if has_duplicate {
        detection.because(Strings::CrashDuplicateAddress).advising(&[MON_HOST])
    } else {
        detection
    }]
}
