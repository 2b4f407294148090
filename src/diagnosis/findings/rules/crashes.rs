//! Rules for crashes and failed system calls. The next steps depend on the assertion, signal or errno.

use std::cmp::Reverse;

use monscope_core::status_import::cluster::ClusterView;
use monscope_core::text::{LocalizedText, Phrase};

use super::Confidence::{Inferred, Observed};
use super::steps::{
    CHECK_DISK_ERRORS, CHECK_DISK_SPACE, CHECK_MEMORY, CHECK_MON_HOST, CHECK_STORE, CHECK_VERSIONS, READ_JOURNAL,
    READ_LOG, SEARCH_TRACKER, START_MONITOR, Step, TEST_PORTS, step,
};
use super::{Context, Detection, Detector, Rule};
use crate::evidence::detail::{Crash, CrashKind, Detail, ErrorClass, SystemError};
use crate::evidence::logs::Kind;
use crate::evidence::observation::{Message, Observation};
use crate::findings::Cause;
use crate::findings::monitor::{Monitor, latest};
use crate::phrase;
use crate::shell::Command::CpuInfo;

/// The minimum number of crashes or unrequested starts that make a crash loop.
const MIN_CRASHES_IN_LOOP: u32 = 3;
/// The maximum mean time between the crashes of a crash loop.
const MAX_CRASH_INTERVAL_US: i64 = 10 * 60 * 1_000_000;
/// The maximum distance, in lines, between the assertion, signal and backtraces of one crash.
const MAX_CRASH_REPORT_LINES: u64 = 150;

pub(super) const CHECK_LIMITS: Step = step(phrase::StepLimits, &[]);

pub(super) const CURRENT_FAULT_RULES: &[Rule] = &[
    Rule::new(
        Cause::OutOfMemory,
        phrase::OutOfMemory,
        Detector::Messages(&[Message::OutOfMemory]),
        &[CHECK_MEMORY, START_MONITOR],
    )
    .explains(&[Kind::OutOfMemory])
    .independent(),
    Rule::new(
        Cause::CrashLoop,
        phrase::CrashLoop,
        Detector::Monitor(detect_crash_loop),
        &[READ_JOURNAL, READ_LOG, START_MONITOR],
    )
    .explains(&[Kind::CrashLoop, Kind::Crash])
    .plural_title(phrase::CrashLoopPlural),
    Rule::new(
        Cause::Crashed,
        phrase::Crashed,
        Detector::Monitor(detect_crash),
        &[READ_JOURNAL, READ_LOG, START_MONITOR],
    )
    .explains(&[Kind::Crash])
    .plural_title(phrase::Crashed),
];

pub(super) const PAST_FAULT_RULES: &[Rule] = &[
    Rule::warning(
        Cause::EarlierOutOfMemory,
        phrase::OutOfMemory,
        Detector::Monitor(detect_earlier_oom),
        &[CHECK_MEMORY],
    )
    .explains(&[Kind::OutOfMemory]),
    Rule::warning(
        Cause::EarlierCrash,
        phrase::Crashed,
        Detector::Monitor(detect_earlier_crash),
        &[READ_LOG, SEARCH_TRACKER],
    )
    .explains(&[Kind::Crash, Kind::CrashLoop]),
    Rule::warning(Cause::SystemError, phrase::SystemError, Detector::Cluster(detect_system_errors), &[SEARCH_TRACKER])
        .plural_title(phrase::SystemError),
];

/// The likely cause of each kind of crash, and the next steps.
const CRASH_ADVICE: &[(CrashKind, Option<Phrase>, &[Step])] = &[
    (CrashKind::Cpu, Some(phrase::CrashCpu), &[step(phrase::StepCpu, &[CpuInfo])]),
    (CrashKind::Memory, Some(phrase::CrashMemory), &[CHECK_MEMORY]),
    (CrashKind::Limits, Some(phrase::CrashLimits), &[CHECK_LIMITS]),
    (CrashKind::Command, Some(phrase::CrashCommand), &[step(phrase::StepLastCommand, &[]), SEARCH_TRACKER]),
    (CrashKind::DuplicateAddress, Some(phrase::CrashDuplicateAddress), &[CHECK_MON_HOST]),
    (CrashKind::Monmap, Some(phrase::CrashMonmap), &[CHECK_MON_HOST]),
    (CrashKind::Database, Some(phrase::CrashDatabase), &[CHECK_STORE, CHECK_DISK_SPACE]),
    (
        CrashKind::StoreContents,
        Some(phrase::CrashStoreContents),
        &[SEARCH_TRACKER, CHECK_STORE, step(phrase::StepRebuildIfAlone, &[])],
    ),
    (CrashKind::Decoding, Some(phrase::CrashDecoding), &[CHECK_VERSIONS, SEARCH_TRACKER]),
    // Don't suggest starting a monitor that crashed during startup, because it would crash again.
    (CrashKind::Startup, None, &[SEARCH_TRACKER]),
];

/// The lines that describe a monitor's last crash, the most specific first.
struct CrashReport<'a> {
    lines: Vec<CrashLine<'a>>,
}

/// A log line, and the part of a crash report that it holds.
type CrashLine<'a> = (&'a Observation, &'a Crash);

impl<'a> CrashReport<'a> {
    fn from_monitor(monitor: &Monitor<'a>) -> Self {
        let all_lines: Vec<CrashLine<'a>> = monitor
            .messages(&[Message::Crashed, Message::CrashDetail])
            .into_iter()
            .filter_map(|line| match line.detail.as_deref()? {
                Detail::Crash(crash, _) => Some((line, crash)),
                _ => None,
            })
            .collect();

        // Keep the last crash of each file. Files without timestamps cannot be ordered relative to each other.
        let mut lines: Vec<_> =
            all_lines.iter().copied().filter(|(line, _)| is_in_last_crash(line, &all_lines)).collect();

        // If the crash was a signal other than SIGABRT, drop the lines before it. They belong to an earlier crash,
        // because assertions and exceptions always raise SIGABRT.
        if let Some(signal) = fatal_signal(&lines) {
            lines.retain(|(line, _)| !signal.is_after(line));
        }

        lines.sort_by_key(|(line, crash)| {
            let newest_first = Reverse((line.at(), line.source.line));
            (crash_priority(crash), newest_first)
        });
        // Keep only the file that has the most specific line.
        if let Some(&(first, _)) = lines.first() {
            lines.retain(|(line, _)| line.source.file == first.source.file);
        }
        Self { lines }
    }

    fn find(&self, predicate: fn(&Crash) -> bool) -> Option<(&'a Observation, &'a str)> {
        self.lines.iter().find(|(_, crash)| predicate(crash)).map(|(line, crash)| (*line, crash.text()))
    }

    /// Sets a detection's title and its `{reason}` placeholder, and cites the log lines that show the reason.
    fn describe(&self, detection: Detection<'a>, title: Phrase) -> Detection<'a> {
        let Some((line, primary_detail)) = self.lines.first() else { return detection };
        let frame = self.find(|crash| matches!(crash, Crash::Frame { .. }));
        let message = self.find(|crash| matches!(crash, Crash::ExceptionMessage(_)));

        let reason = match (primary_detail, message) {
            (Crash::Assertion(_), _) => phrase::CrashAssertion.into(),
            (Crash::Abort(_), _) => phrase::CrashAbort.into(),
            (Crash::Exception(_), Some((_, message))) => phrase::CrashExceptionWithMessage.with("message", message),
            (Crash::Exception(_) | Crash::ExceptionMessage(_), _) => phrase::CrashException.into(),
            (Crash::Signal(_), _) => phrase::CrashSignal.into(),
            (Crash::Frame { .. }, _) => phrase::CrashUnknown.into(),
        };
        let mut reason = reason.with("value", primary_detail.text());
        if let Some((_, function)) = frame {
            reason = phrase::CrashIn.with("reason", reason).with("function", function);
        }

        detection
            .with_title(title)
            .with("reason", reason)
            .with_evidence([*line])
            .with_evidence(frame.map(|(line, _)| line))
            .with_evidence(message.map(|(line, _)| line))
    }

    /// Like `describe`, but also sets the likely cause and the next steps.
    fn explain(&self, detection: Detection<'a>, title: Phrase) -> Detection<'a> {
        let kind = self.lines.iter().filter_map(|(line, _)| line.crash_kind()).min();
        let detection = self.describe(detection, title);
        match CRASH_ADVICE.iter().find(|(known_kind, ..)| Some(*known_kind) == kind) {
            Some(&(_, likely_cause, steps)) => Detection { likely_cause, ..detection }.with_steps(steps),
            // systemd reports only the signal, so keep the default steps.
            None if self.lines.iter().all(|(_, crash)| matches!(crash, Crash::Signal(_))) => detection,
            None => detection.with_steps(&[SEARCH_TRACKER, START_MONITOR]),
        }
    }
}

fn is_in_last_crash(line: &Observation, all_lines: &[CrashLine<'_>]) -> bool {
    let same_file_lines =
        all_lines.iter().map(|(other, _)| *other).filter(|other| other.source.file == line.source.file);
    latest(same_file_lines).is_some_and(|last| last.source.line.abs_diff(line.source.line) <= MAX_CRASH_REPORT_LINES)
}

/// Returns the first line with a signal other than SIGABRT that no different crash follows.
fn fatal_signal<'a>(lines: &[CrashLine<'a>]) -> Option<&'a Observation> {
    for &(line, crash) in lines {
        if !matches!(crash, Crash::Signal(_)) || crash.text() == "SIGABRT" {
            continue;
        }

        let precedes_other_crash = lines.iter().any(|&(other, other_crash)| {
            other.is_message(Message::Crashed) && other_crash != crash && other.is_after(line)
        });
        if !precedes_other_crash {
            return Some(line);
        }
    }
    None
}

/// A sort key that puts the most specific lines first, and then the stack frames by depth.
fn crash_priority(crash: &Crash) -> (u8, u8) {
    match crash {
        Crash::Assertion(_) | Crash::Abort(_) => (0, 0),
        Crash::Exception(_) => (1, 0),
        Crash::ExceptionMessage(_) => (2, 0),
        Crash::Signal(_) => (3, 0),
        Crash::Frame { depth, .. } => (4, *depth),
    }
}

fn detect_crash<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = Detection::for_monitor(monitor, Observed, monitor.current_messages(&[Message::Crashed]))?;
    Some(CrashReport::from_monitor(monitor).explain(detection, phrase::CrashedBecause))
}

fn is_crash_loop(observation: &Observation, count: u32) -> bool {
    count >= MIN_CRASHES_IN_LOOP
        && observation.period.is_none_or(|period| period.duration_us() / i64::from(count - 1) <= MAX_CRASH_INTERVAL_US)
}

/// Returns the log lines that show repeated crashes, or repeated starts without a clean shutdown.
fn crash_loop_evidence<'a>(monitor: &Monitor<'a>) -> Vec<&'a Observation> {
    let shutdown_count =
        monitor.messages(&[Message::Terminated]).iter().map(|message| message.count).max().unwrap_or_default();

    // Require timestamps. Without them, lines repeated within one crash report look like several crashes.
    let mut evidence = monitor.messages(&[Message::Crashed, Message::Exited]);
    evidence.retain(|exit| exit.period.is_some() && is_crash_loop(exit, exit.count.saturating_sub(shutdown_count)));

    // The first start is normal, and so is one after each clean shutdown.
    let expected_start_count = shutdown_count + 1;
    let repeated_start = monitor
        .messages(&[Message::Started])
        .into_iter()
        .find(|start| is_crash_loop(start, start.count.saturating_sub(expected_start_count)));
    evidence.extend(repeated_start);
    evidence
}

fn detect_crash_loop<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if monitor.in_quorum == Some(true) {
        return None;
    }

    let is_recent = |message: &&Observation| context.cluster.is_recent(message, MAX_CRASH_INTERVAL_US);
    let mut evidence = crash_loop_evidence(monitor);
    evidence.retain(is_recent);
    evidence.extend(monitor.current_messages(&[Message::RestartLoop]));
    let mut detection = Detection::for_monitor(monitor, Observed, evidence)?.with_evidence(monitor.last_errors());
    // The first start precedes the first crash.
    if detection.fault_lines.iter().any(|line| line.is_message(Message::Crashed) || line.is_message(Message::Exited)) {
        detection.fault_lines.retain(|line| !line.is_message(Message::Started));
    }

    if monitor.messages(&[Message::Crashed]).iter().any(is_recent) {
        return Some(CrashReport::from_monitor(monitor).explain(detection, phrase::CrashLoopBecause));
    }
    Some(detection)
}

fn detect_earlier_oom<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    if context.has_found_for(monitor.name, &[Cause::OutOfMemory]) {
        return None;
    }
    Detection::for_monitor(monitor, Observed, monitor.messages(&[Message::OutOfMemory]))
}

fn detect_earlier_crash<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    // Skip a crash that is already explained, for example by a full disk or a corrupt store.
    let is_explained = context.is_explained(monitor.name) && monitor.is_stopped();
    if is_explained || context.has_found_for(monitor.name, &[Cause::CrashLoop]) {
        return None;
    }

    let report = CrashReport::from_monitor(monitor);
    let mut evidence = monitor.messages(&[Message::Crashed, Message::RecentCrash]);
    // Accept any line of a crash report as evidence, because pasted input often contains only the backtrace.
    if let Some((line, _)) = report.lines.first()
        && !context.cites_message(Message::Crashed)
    {
        evidence.push(line);
    }
    if let Some(mut detection) = Detection::for_monitor(monitor, Observed, evidence) {
        // The health check is logged for two weeks after the crash.
        detection.fault_lines.retain(|line| !line.is_message(Message::RecentCrash));
        return Some(report.describe(detection, phrase::CrashedBecause));
    }

    let detection = Detection::for_monitor(monitor, Inferred, crash_loop_evidence(monitor))?;
    Some(detection.with_title(phrase::RestartedRepeatedly))
}

/// Formats a system error as its errno text, followed by the operation and the path.
pub(super) fn describe_error(error: &SystemError) -> LocalizedText {
    let call_parts: Vec<&str> = [&error.operation, &error.path].into_iter().flatten().map(String::as_str).collect();
    let template = if call_parts.is_empty() { "{reason}" } else { "{reason} (`{call}`)" };
    Phrase::verbatim(template).with("reason", error.reason).with("call", call_parts.join(" "))
}

/// Returns one detection for each distinct system error that a monitor logged and no finding cites yet.
fn detect_system_errors<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    let detail_key = |line: &'a Observation| line.detail.as_deref().map(Detail::dedup_key);

    let mut detections = Vec::new();
    for monitor in &context.cluster.monitors {
        let mut lines = monitor.messages(&[Message::SystemError]);
        lines.retain(|line| !context.cites_line(line));
        lines.sort_by_key(|line| (detail_key(line), Reverse(line.at())));
        lines.dedup_by_key(|line| detail_key(line));

        for line in lines {
            let Some(Detail::System(error)) = line.detail.as_deref() else { continue };
            let detection = Detection::new(vec![monitor.name], Observed, vec![line]);
            detections.push(detection.with("error", describe_error(error)).with_steps(steps_for_error(error)));
        }
    }
    detections
}

fn steps_for_error(error: &SystemError) -> &'static [Step] {
    const PERMISSION_STEPS: &[Step] = &[step(phrase::StepPathOwner, &[])];
    const MISSING_PATH_STEPS: &[Step] = &[step(phrase::StepPathExists, &[])];

    let has_path = error.path_kind.is_some();
    match error.class {
        ErrorClass::Permission if has_path => PERMISSION_STEPS,
        ErrorClass::BadPath if has_path => MISSING_PATH_STEPS,
        ErrorClass::NoSpace => &[CHECK_DISK_SPACE],
        ErrorClass::Device => &[CHECK_DISK_ERRORS],
        ErrorClass::Memory => &[CHECK_MEMORY],
        ErrorClass::OpenFileLimit => &[CHECK_LIMITS],
        ErrorClass::Network => &[TEST_PORTS],
        _ => &[SEARCH_TRACKER],
    }
}
