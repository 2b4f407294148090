//! Rules for crashes and failed system calls. The next steps depend on the assertion, signal or errno.

use super::Confidence::{Inferred, Observed};
use super::steps::{
    CHECK_DISK_ERRORS, CHECK_DISK_SPACE, CHECK_MEMORY, CHECK_MON_HOST, CHECK_STORE, CHECK_VERSIONS, READ_JOURNAL,
    READ_LOG, SEARCH_TRACKER, START_MONITOR, Step, TEST_PORTS, step,
};
use super::{Context, Detection, Detector, Rule};
use crate::diagnosis::Cause;
use crate::diagnosis::monitor::{Monitor, latest};
use crate::input::detail::{Crash, CrashKind, Detail, ErrorClass, SystemError};
use crate::input::logs::Kind;
use crate::input::observation::{Message, Observation};
use crate::shell::Command::CpuInfo;
use crate::text::{Phrase, Said};

/// The minimum number of crashes or unrequested starts that make a crash loop.
const MIN_CRASHES_IN_LOOP: u32 = 3;
/// The maximum mean time between the crashes of a crash loop.
const MAX_CRASH_INTERVAL_US: i64 = 10 * 60 * 1_000_000;
/// The maximum distance, in lines, between the assertion, signal and backtraces of one crash.
const MAX_CRASH_REPORT_LINES: u64 = 150;

pub(super) const CHECK_LIMITS: Step = step(Phrase::StepLimits, &[]);

pub(super) const CURRENT_FAULT_RULES: &[Rule] = &[
    Rule::new(
        Cause::OutOfMemory,
        Phrase::OutOfMemory,
        Detector::Messages(&[Message::OutOfMemory]),
        &[CHECK_MEMORY, START_MONITOR],
    )
    .explains(&[Kind::OutOfMemory])
    .independent(),
    Rule::new(
        Cause::CrashLoop,
        Phrase::CrashLoop,
        Detector::Monitor(detect_crash_loop),
        &[READ_JOURNAL, READ_LOG, START_MONITOR],
    )
    .explains(&[Kind::CrashLoop, Kind::Crash])
    .plural_title(Phrase::CrashLoopPlural),
    Rule::new(
        Cause::Crashed,
        Phrase::Crashed,
        Detector::Monitor(detect_crash),
        &[READ_JOURNAL, READ_LOG, START_MONITOR],
    )
    .explains(&[Kind::Crash])
    .plural_title(Phrase::Crashed),
];

pub(super) const PAST_FAULT_RULES: &[Rule] = &[
    Rule::warning(
        Cause::EarlierOutOfMemory,
        Phrase::OutOfMemory,
        Detector::Monitor(detect_earlier_oom),
        &[CHECK_MEMORY],
    )
    .explains(&[Kind::OutOfMemory]),
    Rule::warning(
        Cause::EarlierCrash,
        Phrase::Crashed,
        Detector::Monitor(detect_earlier_crash),
        &[READ_LOG, SEARCH_TRACKER],
    )
    .explains(&[Kind::Crash, Kind::CrashLoop]),
    Rule::warning(Cause::SystemError, Phrase::SystemError, Detector::Cluster(detect_system_errors), &[SEARCH_TRACKER])
        .plural_title(Phrase::SystemError),
];

/// The likely cause of each kind of crash, and the next steps.
const CRASH_ADVICE: &[(CrashKind, Option<Phrase>, &[Step])] = &[
    (CrashKind::Cpu, Some(Phrase::CrashCpu), &[step(Phrase::StepCpu, &[CpuInfo])]),
    (CrashKind::Memory, Some(Phrase::CrashMemory), &[CHECK_MEMORY]),
    (CrashKind::Limits, Some(Phrase::CrashLimits), &[CHECK_LIMITS]),
    (CrashKind::Command, Some(Phrase::CrashCommand), &[step(Phrase::StepLastCommand, &[]), SEARCH_TRACKER]),
    (CrashKind::DuplicateAddress, Some(Phrase::CrashDuplicateAddress), &[CHECK_MON_HOST]),
    (CrashKind::Monmap, Some(Phrase::CrashMonmap), &[CHECK_MON_HOST]),
    (CrashKind::Database, Some(Phrase::CrashDatabase), &[CHECK_STORE, CHECK_DISK_SPACE]),
    (
        CrashKind::StoreContents,
        Some(Phrase::CrashStoreContents),
        &[SEARCH_TRACKER, CHECK_STORE, step(Phrase::StepRebuildIfAlone, &[])],
    ),
    (CrashKind::Decoding, Some(Phrase::CrashDecoding), &[CHECK_VERSIONS, SEARCH_TRACKER]),
    // Don't suggest starting a monitor that crashed during startup, because it would crash again.
    (CrashKind::Startup, None, &[SEARCH_TRACKER]),
];

/// The lines that describe a monitor's last crash, the most specific first.
struct CrashReport<'a>(Vec<(&'a Observation, &'a Crash)>);

impl<'a> CrashReport<'a> {
    fn from_monitor(monitor: &Monitor<'a>) -> Self {
        let lines = monitor.messages(&[Message::Crashed, Message::CrashDetail]).into_iter();
        let mut lines: Vec<_> = lines
            .filter_map(
                |line| if let Detail::Crash(crash, _) = line.detail.as_deref()? { Some((line, crash)) } else { None },
            )
            .collect();
        // Keep the last crash of each file. Files without timestamps cannot be ordered relative to each other.
        let is_in_last_crash = |line: &Observation| {
            let same_file_lines =
                lines.iter().map(|entry| entry.0).filter(|other| other.source.file == line.source.file);
            latest(same_file_lines)
                .is_some_and(|last| last.source.line.abs_diff(line.source.line) <= MAX_CRASH_REPORT_LINES)
        };
        lines = lines.iter().copied().filter(|(line, _)| is_in_last_crash(line)).collect();
        // If the crash was a signal other than SIGABRT, drop the lines before it. They belong to an earlier crash,
        // because assertions and exceptions always raise SIGABRT.
        let signals = || lines.iter().filter(|(_, crash)| matches!(crash, Crash::Signal(_)));
        let fatal_signal = signals().find(|(line, crash)| {
            crash.text() != "SIGABRT"
                && !lines.iter().any(|(other, other_crash)| {
                    other.is_message(Message::Crashed) && other_crash != crash && other.is_after(line)
                })
        });
        if let Some((signal, _)) = fatal_signal.copied() {
            lines.retain(|(line, _)| !signal.is_after(line));
        }
        lines.sort_by_key(|(line, crash)| {
            let priority = match crash {
                Crash::Assertion(_) | Crash::Abort(_) => (0, 0),
                Crash::Exception(_) => (1, 0),
                Crash::ExceptionMessage(_) => (2, 0),
                Crash::Signal(_) => (3, 0),
                Crash::Frame { depth, .. } => (4, *depth),
            };
            (priority, std::cmp::Reverse(line.at()), std::cmp::Reverse(line.source.line))
        });
        let file_index = lines.first().map(|(line, _)| line.source.file);
        lines.retain(|(line, _)| Some(line.source.file) == file_index);
        Self(lines)
    }

    fn find(&self, predicate: fn(&Crash) -> bool) -> Option<(&'a Observation, &'a str)> {
        self.0.iter().find(|(_, crash)| predicate(crash)).map(|(line, crash)| (*line, crash.text()))
    }

    /// Sets a detection's title and its `{reason}` placeholder, and cites the log lines that show the reason.
    fn describe(&self, detection: Detection<'a>, title: Phrase) -> Detection<'a> {
        let Some((line, primary_detail)) = self.0.first() else { return detection };
        let frame = self.find(|crash| matches!(crash, Crash::Frame { .. }));
        let message = self.find(|crash| matches!(crash, Crash::ExceptionMessage(_)));
        let reason = match (primary_detail, message) {
            (Crash::Assertion(_), _) => Phrase::CrashAssertion.into(),
            (Crash::Abort(_), _) => Phrase::CrashAbort.into(),
            (Crash::Exception(_), Some((_, message))) => Phrase::CrashExceptionWithMessage.with("message", message),
            (Crash::Exception(_) | Crash::ExceptionMessage(_), _) => Phrase::CrashException.into(),
            (Crash::Signal(_), _) => Phrase::CrashSignal.into(),
            (Crash::Frame { .. }, _) => Phrase::CrashUnknown.into(),
        };
        let reason = reason.with("value", primary_detail.text());
        let reason = frame
            .map_or(reason.clone(), |(_, function)| Phrase::CrashIn.with("reason", reason).with("function", function));
        let lines = frame.into_iter().chain(message).map(|(line, _)| line);
        detection.with_title(title).with("reason", reason).with_evidence([*line]).with_evidence(lines)
    }

    /// Like `describe`, but also sets the likely cause and the next steps.
    fn explain(&self, detection: Detection<'a>, title: Phrase) -> Detection<'a> {
        let kind = self.0.iter().filter_map(|(line, _)| line.crash_kind()).min();
        let detection = self.describe(detection, title);
        match CRASH_ADVICE.iter().find(|(known_kind, ..)| Some(*known_kind) == kind) {
            Some(&(_, likely_cause, steps)) => Detection { likely_cause, ..detection }.with_steps(steps),
            // systemd reports only the signal, so keep the default steps.
            None if self.0.iter().all(|(_, crash)| matches!(crash, Crash::Signal(_))) => detection,
            None => detection.with_steps(&[SEARCH_TRACKER, START_MONITOR]),
        }
    }
}

fn detect_crash<'a>(_: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let detection = Detection::for_monitor(monitor, Observed, monitor.current_messages(&[Message::Crashed]))?;
    Some(CrashReport::from_monitor(monitor).explain(detection, Phrase::CrashedBecause))
}

fn is_crash_loop(observation: &Observation, count: u32) -> bool {
    count >= MIN_CRASHES_IN_LOOP
        && observation.period.is_none_or(|period| period.duration_us() / i64::from(count - 1) <= MAX_CRASH_INTERVAL_US)
}

/// Returns the log lines that show repeated crashes, or repeated starts without a clean shutdown.
fn crash_loop_evidence<'a>(monitor: &Monitor<'a>) -> Vec<&'a Observation> {
    let mut evidence = monitor.messages(&[Message::Crashed, Message::Exited]);
    let shutdown_count =
        monitor.messages(&[Message::Terminated]).iter().map(|message| message.count).max().unwrap_or_default();
    // Require timestamps. Without them, lines repeated within one crash report look like several crashes.
    evidence.retain(|message| {
        message.period.is_some() && is_crash_loop(message, message.count.saturating_sub(shutdown_count))
    });
    let starts = monitor.messages(&[Message::Started]).into_iter();
    evidence.extend(
        starts.filter(|message| is_crash_loop(message, message.count.saturating_sub(shutdown_count + 1))).take(1),
    );
    evidence
}

fn detect_crash_loop<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let mut evidence = crash_loop_evidence(monitor);
    evidence
        .retain(|message| monitor.in_quorum != Some(true) && context.cluster.is_recent(message, MAX_CRASH_INTERVAL_US));
    evidence.extend(monitor.current_messages(&[Message::RestartLoop]));
    let detection = Detection::for_monitor(monitor, Observed, evidence)?.with_evidence(monitor.last_errors());
    let is_crashing = monitor
        .messages(&[Message::Crashed])
        .iter()
        .any(|message| context.cluster.is_recent(message, MAX_CRASH_INTERVAL_US));
    Some(if is_crashing {
        CrashReport::from_monitor(monitor).explain(detection, Phrase::CrashLoopBecause)
    } else {
        detection
    })
}

fn detect_earlier_oom<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    let is_reported = context.has_found_for(monitor.name, &[Cause::OutOfMemory]);
    Detection::for_monitor(monitor, Observed, monitor.messages(&[Message::OutOfMemory])).filter(|_| !is_reported)
}

fn detect_earlier_crash<'a>(context: &Context<'a, '_>, monitor: &Monitor<'a>) -> Option<Detection<'a>> {
    // Skip a crash that is already explained, for example by a full disk or a corrupt store.
    if context.is_explained(monitor.name) && monitor.is_stopped()
        || context.has_found_for(monitor.name, &[Cause::CrashLoop])
    {
        return None;
    }
    let report = CrashReport::from_monitor(monitor);
    let mut evidence = monitor.messages(&[Message::Crashed, Message::RecentCrash]);
    // Accept any line of a crash report as evidence, because pasted input often contains only the backtrace.
    evidence.extend(report.0.first().map(|(line, _)| *line).filter(|_| !context.cites_message(Message::Crashed)));
    match Detection::for_monitor(monitor, Observed, evidence) {
        Some(detection) => Some(report.describe(detection, Phrase::CrashedBecause)),
        None => Some(
            Detection::for_monitor(monitor, Inferred, crash_loop_evidence(monitor))?
                .with_title(Phrase::RestartedRepeatedly),
        ),
    }
}

/// Formats a system error as its errno text, followed by the operation and the path.
pub(super) fn describe_error(error: &SystemError) -> Said {
    let call_parts: Vec<&str> = [&error.operation, &error.path].into_iter().flatten().map(String::as_str).collect();
    let template = if call_parts.is_empty() { "{reason}" } else { "{reason} (`{call}`)" };
    Phrase::verbatim(template).with("reason", error.reason).with("call", call_parts.join(" "))
}

/// Returns one detection for each distinct system error that a monitor logged and no finding cites yet.
fn detect_system_errors<'a>(context: &Context<'a, '_>) -> Vec<Detection<'a>> {
    const PERMISSION_STEPS: &[Step] = &[step(Phrase::StepPathOwner, &[])];
    const MISSING_PATH_STEPS: &[Step] = &[step(Phrase::StepPathExists, &[])];
    let to_detection = |monitor: &Monitor<'a>, line: &'a Observation| {
        let Detail::System(error) = line.detail.as_deref()? else { return None };
        let has_path = error.path_kind.is_some();
        let steps: &[Step] = match error.class {
            ErrorClass::Permission if has_path => PERMISSION_STEPS,
            ErrorClass::BadPath if has_path => MISSING_PATH_STEPS,
            ErrorClass::NoSpace => &[CHECK_DISK_SPACE],
            ErrorClass::Device => &[CHECK_DISK_ERRORS],
            ErrorClass::Memory => &[CHECK_MEMORY],
            ErrorClass::OpenFileLimit => &[CHECK_LIMITS],
            ErrorClass::Network => &[TEST_PORTS],
            _ => &[SEARCH_TRACKER],
        };
        Some(
            Detection::for_monitor(monitor, Observed, vec![line])?
                .with("error", describe_error(error))
                .with_steps(steps),
        )
    };
    let mut detections = Vec::new();
    for monitor in &context.cluster.monitors {
        let mut lines = monitor.messages(&[Message::SystemError]);
        lines.retain(|line| !context.cites_line(line));
        lines.sort_by_key(|line| (line.detail.as_ref().map(|detail| detail.dedup_key()), std::cmp::Reverse(line.at())));
        lines.dedup_by_key(|line| line.detail.as_ref().map(|detail| detail.dedup_key()));
        detections.extend(lines.into_iter().filter_map(|line| to_detection(monitor, line)));
    }
    detections
}
