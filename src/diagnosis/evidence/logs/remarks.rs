//! Builds the remarks about assumed years and time zones, and about unreadable log files.

use std::collections::BTreeSet;

use monscope_core::input::instant::{HOUR, format_zone};
use monscope_core::text::LocalizedText;

use super::model::{File, ReadProblem};
use super::run::Run;
use crate::phrase;

/// The information that `build_remarks` needs in addition to the `Run`.
pub(super) struct RemarkContext {
    /// The index of each file that is not text, and the message that names its format.
    pub(crate) unsupported_files: Vec<(usize, LocalizedText)>,
    /// The name of each monitor in another time zone, and how far its times are ahead, in microseconds.
    pub(crate) zone_offsets: Vec<(String, i64)>,
    pub(crate) hit_event_limit: bool,
}

impl RemarkContext {
    fn unsupported_message(&self, file_index: usize) -> Option<&LocalizedText> {
        let position = self.unsupported_files.binary_search_by_key(&file_index, |(index, _)| *index).ok()?;
        let (_, message) = &self.unsupported_files[position];
        Some(message)
    }
}

pub(super) fn build_remarks(log_run: &Run, context: RemarkContext) -> Vec<LocalizedText> {
    let mut remarks: Vec<LocalizedText> = Vec::new();
    for (index, file) in log_run.files.iter().enumerate() {
        if let Some(remark) = file_remark(log_run, file, context.unsupported_message(index)) {
            remarks.push(remark.with("file", file.name.as_str()).with("lines", file.lines));
        }
    }

    let log_files = || log_run.files.iter().filter(|file| file.entries > 0);
    let local_segments = log_run.time_corrections.timebase.segments.iter().filter(|segment| segment.lacks_zone);
    let assumed_zones: BTreeSet<i64> = local_segments.map(|segment| segment.assumed_zone).collect();
    let lacks_zone = !assumed_zones.is_empty();
    remarks.extend(assumed_zones.into_iter().map(|zone| phrase::LogsNoZone.with("zone", format_zone(zone))));
    if let Some(end) = log_files().filter(|file| file.lacks_year).filter_map(|file| file.to).max() {
        remarks.push(phrase::LogsNoYear.with("year", end.year().to_string()));
    }
    if log_run.time_corrections.has_coarse_timestamps {
        remarks.push(phrase::LogsWholeSeconds.into());
    }
    if let Some(at) = log_run.time_corrections.timebase.dst_end() {
        remarks.push(phrase::LogsSummerTime.with("at", at.in_zone(log_run.zone)));
    }
    remarks.extend(context.zone_offsets.iter().map(|(name, offset_us)| zone_remark(name, *offset_us)));

    let unaligned_mons: Vec<usize> =
        log_run.clocks.iter().filter(|clock| clock.ahead.is_none()).map(|clock| clock.monitor).collect();
    // Warn about unknown clock offsets only if some timestamps lack a zone. Otherwise, any large offset is clock skew,
    // which Ceph itself reports.
    if !unaligned_mons.is_empty() && lacks_zone {
        remarks.push(phrase::LogsNoClock.with("mons", log_run.names(&unaligned_mons)));
    }

    if context.hit_event_limit
        && let (Some(from), Some(to)) = (log_run.from, log_run.to)
    {
        remarks.push(phrase::LogsFull.with("from", from.in_zone(log_run.zone)).with("to", to.in_zone(log_run.zone)));
    }
    remarks
}

/// Explains why a file could not be fully read, if that is worth reporting.
fn file_remark(log_run: &Run, file: &File, unsupported_message: Option<&LocalizedText>) -> Option<LocalizedText> {
    if let Some(message) = unsupported_message {
        return Some(phrase::LogsUnsupported.with("why", message.clone()));
    }

    let phrase = match file.problem? {
        ReadProblem::NoTimestamps if file.lines > 0 => phrase::LogsNoLog,
        // Log rotation leaves empty files, so report them only if no file has entries.
        ReadProblem::NoTimestamps if log_run.from.is_none() => phrase::LogsEmpty,
        ReadProblem::NoTimestamps => return None,
        ReadProblem::Truncated => phrase::LogsCut,
        ReadProblem::Damaged => phrase::LogsDamaged,
    };
    Some(phrase.into())
}

fn zone_remark(name: &str, offset_us: i64) -> LocalizedText {
    let phrase = if offset_us > 0 { phrase::LogsZoneAhead } else { phrase::LogsZoneBehind };
    let hours = offset_us.abs() / HOUR;
    let fraction = if offset_us % HOUR == 0 { "" } else { ".5" };
    phrase.with("mons", format!("mon.{name}")).with("span", format!("{hours}{fraction} h"))
}
