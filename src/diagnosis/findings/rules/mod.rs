//! The table of rules. Each rule recognizes one cause, and says what to do about it.
//!
//! `CONTRIBUTING.md` describes how to add a cause.

mod clients;
mod clocks;
mod crashes;
mod delays;
mod health;
mod history;
mod identity;
mod leaders;
mod members;
mod membership;
mod network;
mod other_checks;
mod process;
mod remaining;
mod startup;
mod steps;
mod unexplained;

use monscope_core::input::instant::Instant;
use monscope_core::text::{Arg, Lang, LocalizedText, Phrase};
use serde::{Deserialize, Serialize};

use super::cluster::Cluster;
use super::monitor::Monitor;
use super::{Cause, occurrence};
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Message, Observation};
use crate::phrase;
pub(crate) use steps::{COLLECT_CLUSTER_STATUS, COLLECTION_STEPS, Step, StepCondition, StepScope, step_for_incident};

/// All rule tables, in the order in which they run. An out-of-quorum monitor gets only the first matching explanation.
const RULE_TABLES: &[&[Rule]] = &[
    health::RULES,
    clocks::RULES,
    startup::RULES,
    crashes::CURRENT_FAULT_RULES,
    process::DOWN_RULES,
    identity::RULES,
    leaders::RULES,
    network::RULES,
    other_checks::FAILED_HOST_RULES,
    process::FALLBACK_RULES,
    members::RULES,
    clients::RULES,
    delays::RULES,
    crashes::PAST_FAULT_RULES,
    history::RULES,
    membership::RULES,
    remaining::RULES,
    other_checks::NON_MONITOR_RULES,
];

/// How strongly the evidence supports a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Confidence {
    /// Reported directly by Ceph or the host.
    Observed,
    /// Derived from several observations.
    Inferred,
    /// The evidence also fits other causes.
    Possible,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// A fault that keeps a monitor out of quorum, or is about to.
    Error,
    Warning,
    /// Information that does not indicate a fault.
    Note,
}

impl Confidence {
    pub fn label(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Self::Observed => phrase::ReportObserved,
            Self::Inferred => phrase::ReportInferred,
            Self::Possible => phrase::ReportPossible,
        })
    }
}

impl Severity {
    pub fn label(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Self::Error => phrase::ReportError,
            Self::Warning => phrase::ReportWarning,
            Self::Note => phrase::ReportNote,
        })
    }
}

/// Describes how to detect one cause, and how to report it.
pub(crate) struct Rule {
    pub(crate) cause: Cause,
    severity: Severity,
    pub(crate) role: FindingRole,
    /// Whether to run this rule even if an earlier rule has explained why the monitor is out of quorum. Set for faults
    /// that need their own fix.
    is_independent: bool,
    detector: Detector,
    pub(crate) title: Phrase,
    /// The title for several monitors. If it is set, identical detections are merged into one finding.
    pub(crate) plural_title: Option<Phrase>,
    /// The sentence that describes the likely cause.
    pub(crate) likely_cause: Option<Phrase>,
    pub(crate) steps: &'static [Step],
    /// The kinds of logged incident that this rule's cause can produce.
    pub(crate) explained_incidents: &'static [Kind],
    /// The ids of the story and the lesson that explain the cause.
    pub(crate) learn_more: Option<(&'static str, &'static str)>,
}

/// The purpose that a rule's findings serve in the report.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FindingRole {
    /// A failing Ceph health check. Listed before other findings of the same severity.
    HealthCheck,
    /// The reason why a monitor is out of quorum.
    Explanation,
    /// A finding that is reported whether or not another rule explains why the monitor is out of quorum.
    Remark,
}

/// How a rule finds its matches.
enum Detector {
    /// Matches a monitor that has logged one of these messages and has not recovered since.
    Messages(&'static [Message]),
    /// A function that is called for each monitor.
    Monitor(for<'a> fn(&Context<'a, '_>, &Monitor<'a>) -> Option<Detection<'a>>),
    /// A function that is called once for the whole cluster.
    Cluster(for<'a> fn(&Context<'a, '_>) -> Vec<Detection<'a>>),
}

impl Rule {
    const fn new(cause: Cause, title: Phrase, detector: Detector, steps: &'static [Step]) -> Self {
        Self {
            cause,
            severity: Severity::Error,
            role: FindingRole::Explanation,
            is_independent: false,
            detector,
            title,
            plural_title: None,
            likely_cause: None,
            steps,
            explained_incidents: &[],
            learn_more: None,
        }
    }

    /// Creates a warning rule, which runs even if an earlier rule has explained why the monitor is out of quorum.
    const fn warning(cause: Cause, title: Phrase, detector: Detector, steps: &'static [Step]) -> Self {
        Self::new(cause, title, detector, steps).severity(Severity::Warning).role(FindingRole::Remark)
    }

    const fn with_likely_cause(self, likely_cause: Phrase) -> Self {
        Self { likely_cause: Some(likely_cause), ..self }
    }

    const fn learn_more(self, story: &'static str, lesson: &'static str) -> Self {
        Self { learn_more: Some((story, lesson)), ..self }
    }

    const fn explains(self, explained_incidents: &'static [Kind]) -> Self {
        Self { explained_incidents, ..self }
    }

    const fn independent(self) -> Self {
        Self { is_independent: true, ..self }
    }

    const fn plural_title(self, plural_title: Phrase) -> Self {
        Self { plural_title: Some(plural_title), ..self }
    }

    const fn severity(self, severity: Severity) -> Self {
        Self { severity, ..self }
    }

    const fn role(self, role: FindingRole) -> Self {
        Self { role, ..self }
    }

    fn detect<'a>(&self, context: &Context<'a, '_>) -> Vec<Detection<'a>> {
        let skips_explained = self.role == FindingRole::Explanation && !self.is_independent;
        let monitors =
            context.cluster.monitors.iter().filter(|monitor| !skips_explained || !context.is_explained(monitor.name));
        let mut detections: Vec<Detection<'a>> = match self.detector {
            Detector::Messages(kinds) => monitors
                .filter_map(|monitor| {
                    Detection::for_monitor(monitor, Confidence::Observed, monitor.current_messages(kinds))
                })
                .collect(),
            Detector::Monitor(detect) => monitors.filter_map(|monitor| detect(context, monitor)).collect(),
            Detector::Cluster(detect) => detect(context),
        };

        // If a named monitor also matched, drop the unnamed match as a duplicate: stderr repeats a monitor's log lines
        // without its name.
        if detections.len() > 1 {
            detections.retain(|detection| detection.monitors != [""]);
        }
        if self.plural_title.is_some() { merge_identical(detections) } else { detections }
    }
}

/// One match of a rule, with its evidence.
pub(crate) struct Detection<'a> {
    pub(crate) monitors: Vec<&'a str>,
    /// Other monitors that the finding involves.
    pub(crate) peers: Vec<&'a str>,
    pub(crate) confidence: Confidence,
    /// The supporting observations, strongest first.
    pub(crate) evidence: Vec<&'a Observation>,
    /// The observations that show the fault itself, and so date it. By default, those that it was detected from.
    pub(crate) fault_lines: Vec<&'a Observation>,
    pub(crate) template_args: Vec<(&'static str, Arg)>,
    /// When the monitor was last seen. Fills the `{time}` placeholder, in the report's time zone.
    pub(crate) last_seen: Option<Instant>,
    /// Extra sentences that the report prints before the likely cause.
    pub(crate) remarks: Vec<LocalizedText>,
    /// Overrides the rule's severity.
    severity: Option<Severity>,
    /// Overrides the rule's next steps.
    pub(crate) steps: Option<&'static [Step]>,
    /// Overrides the rule's title.
    pub(crate) title: Option<Phrase>,
    /// Overrides the rule's likely cause.
    pub(crate) likely_cause: Option<Phrase>,
}

impl<'a> Detection<'a> {
    fn new(monitors: Vec<&'a str>, confidence: Confidence, evidence: Vec<&'a Observation>) -> Self {
        Self {
            monitors,
            peers: Vec::new(),
            confidence,
            fault_lines: evidence.clone(),
            evidence,
            template_args: Vec::new(),
            last_seen: None,
            remarks: Vec::new(),
            severity: None,
            steps: None,
            title: None,
            likely_cause: None,
        }
    }

    /// Creates a detection for one monitor, or returns `None` if there is no evidence.
    fn for_monitor(monitor: &Monitor<'a>, confidence: Confidence, evidence: Vec<&'a Observation>) -> Option<Self> {
        (!evidence.is_empty()).then(|| Self::new(vec![monitor.name], confidence, evidence))
    }

    /// Sets the value of the `{name}` placeholder in the finding's text.
    fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.template_args.push((name, value.into()));
        self
    }

    /// Adds context, which is quoted but does not date the fault.
    fn with_evidence(mut self, evidence: impl IntoIterator<Item = &'a Observation>) -> Self {
        self.evidence.extend(evidence);
        self
    }

    fn dated_by(self, fault_lines: Vec<&'a Observation>) -> Self {
        Self { fault_lines, ..self }
    }

    fn with_title(self, title: Phrase) -> Self {
        Self { title: Some(title), ..self }
    }

    fn with_steps(self, steps: &'static [Step]) -> Self {
        Self { steps: Some(steps), ..self }
    }

    pub(crate) fn severity(&self, rule: &Rule) -> Severity {
        self.severity.unwrap_or(rule.severity)
    }

    fn with_likely_cause(self, likely_cause: Phrase) -> Self {
        Self { likely_cause: Some(likely_cause), ..self }
    }

    fn with_severity(self, severity: Severity) -> Self {
        Self { severity: Some(severity), ..self }
    }

    fn with_peers(self, peers: Vec<&'a str>) -> Self {
        Self { peers, ..self }
    }

    /// Whether both detections have their rule's title, and the same severity and text apart from the monitors' names.
    fn can_merge(&self, other: &Self) -> bool {
        self.title.is_none()
            && other.title.is_none()
            && self.severity == other.severity
            && self.remarks == other.remarks
            && self.confidence == other.confidence
            && self.likely_cause == other.likely_cause
            && self.last_seen == other.last_seen
            && self.template_args == other.template_args
    }

    fn merge(&mut self, other: Self) {
        // Keep each monitor's strongest evidence at the front.
        let mut evidence = other.evidence.into_iter();
        if let Some(strongest) = evidence.next() {
            let index = self.monitors.len().min(self.evidence.len());
            self.evidence.insert(index, strongest);
        }
        self.evidence.extend(evidence);
        self.fault_lines.extend(other.fault_lines);
        self.monitors.extend(other.monitors);
    }
}

fn merge_identical(detections: Vec<Detection<'_>>) -> Vec<Detection<'_>> {
    let mut merged: Vec<Detection<'_>> = Vec::new();
    for detection in detections {
        match merged.iter_mut().find(|existing| existing.can_merge(&detection)) {
            Some(existing) => existing.merge(detection),
            None => merged.push(detection),
        }
    }
    merged
}

pub(crate) type RuleMatch<'a> = (&'static Rule, Detection<'a>);

/// The input to a detector: the cluster, and the matches of the rules that have already run.
struct Context<'a, 'b> {
    cluster: &'b Cluster<'a>,
    matches: &'b [RuleMatch<'a>],
}

impl<'a, 'b> Context<'a, 'b> {
    fn unexplained_monitors(&self) -> impl Iterator<Item = &'b Monitor<'a>> {
        self.cluster.monitors.iter().filter(|monitor| !self.is_explained(monitor.name))
    }

    /// Whether an earlier rule has found why any monitor is out of quorum.
    fn has_explanation(&self) -> bool {
        self.matches.iter().any(|(rule, _)| rule.role == FindingRole::Explanation)
    }

    /// Whether an earlier rule has found why the named monitor is out of quorum.
    fn is_explained(&self, name: &str) -> bool {
        self.matches
            .iter()
            .any(|(rule, detection)| rule.role == FindingRole::Explanation && detection.monitors.contains(&name))
    }

    /// Whether an earlier finding has a message of this kind in its evidence.
    fn cites_message(&self, kind: Message) -> bool {
        self.matches.iter().any(|(_, detection)| detection.evidence.iter().any(|line| line.is_message(kind)))
    }

    fn cites_line(&self, line: &Observation) -> bool {
        self.matches.iter().any(|(_, detection)| detection.evidence.iter().any(|cited| cited.source == line.source))
    }

    fn has_faults(&self) -> bool {
        self.matches.iter().any(|(rule, detection)| detection.severity(rule) < Severity::Note)
    }

    fn has_found(&self, causes: &[Cause]) -> bool {
        self.matches.iter().any(|(rule, _)| causes.contains(&rule.cause))
    }

    fn has_found_for(&self, name: &str, causes: &[Cause]) -> bool {
        self.matches.iter().any(|(rule, detection)| causes.contains(&rule.cause) && detection.monitors.contains(&name))
    }
}

fn all() -> impl Iterator<Item = &'static Rule> {
    RULE_TABLES.iter().copied().flatten()
}

/// Applies every rule. The most severe findings come first.
pub(crate) fn apply<'a>(cluster: &Cluster<'a>) -> Vec<RuleMatch<'a>> {
    let mut matches: Vec<RuleMatch<'a>> = Vec::new();
    for rule in all() {
        let detections = rule.detect(&Context { cluster, matches: &matches });
        matches.extend(detections.into_iter().map(|detection| (rule, detection)));
    }

    remaining::cite_symptoms(cluster, &mut matches);
    occurrence::cite_first_exits(cluster, &mut matches);
    matches.sort_by_key(|(rule, detection)| (detection.severity(rule), rule.role != FindingRole::HealthCheck));
    matches
}
