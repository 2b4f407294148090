//! Finds the health checks in the output of `ceph status` and `ceph health`, as text or JSON.

use super::{Check, Detail};
use crate::input::messages::excerpt;
use crate::input::observation::{Fact, Message, Observation, Source};

/// These end the list of checks in `ceph status`.
const SECTIONS: [&str; 8] = ["services:", "data:", "mon:", "mgr:", "osd:", "monmap ", "osdmap ", "pgmap "];
/// `ceph health` in a loop can fill a file. The last output counts.
const MAX_CHECKS: usize = 500;

#[derive(Clone, Copy, PartialEq)]
enum Section {
    Outside,
    /// `ceph status` prints one summary per line.
    Summaries,
    /// `ceph health detail` prints each code with its summary, and then indented details.
    Details,
}

pub(super) fn observe(text: &str, file: usize) -> Vec<Observation> {
    let mut found: Vec<Observation> = Vec::new();
    let mut section = Section::Outside;
    let has_json_checks = text.contains("\"severity\"");
    let mut previous = "";
    for (line, number) in text.lines().zip(1..) {
        let line = line.trim_start_matches(|c: char| c == '>' || c.is_whitespace()).trim_end();
        let mut checks: Vec<(&str, Option<Check>)> = Vec::new();
        let status = line.trim_start_matches("health").trim_start_matches([':', ' ']);
        if let Some(rest) = status.strip_prefix("HEALTH_") {
            section = if line.starts_with("health") { Section::Summaries } else { Section::Details };
            // This output replaces any earlier one, but not the list of hosts.
            found.retain(|known| known.source.text.ends_with("Offline"));

            let summaries = rest.split_once(' ').into_iter().flat_map(|(_, list)| list.split("; "));
            checks.extend(summaries.map(|summary| (summary, Check::new(None, summary))));
        } else if let Some((code, summary)) = coded(line, section) {
            section = Section::Details;
            checks.push((summary, Check::new(Some(code), summary)));
        } else if has_json_checks && line.contains("\"message\"") {
            for (start, key) in line.match_indices("\"message\"") {
                let message = line[start + key.len()..].split('"').nth(1).unwrap_or_default();
                let before = if start == 0 { previous } else { &line[..start] };
                let is_summary = before.trim_end_matches([':', ' ', '{']).ends_with("\"summary\"");
                checks.push((
                    message,
                    if is_summary { Check::new(None, message) } else { Check::from_host_detail(message) },
                ));
            }
        } else if line.is_empty() || SECTIONS.iter().any(|start| line.starts_with(start)) {
            section = Section::Outside;
        } else if section == Section::Summaries && !line.starts_with("(muted") {
            checks.push((line, Check::new(None, line)));
        } else {
            checks.push((line, Check::from_host_detail(line)));
        }
        previous = line;
        for (text, check) in
            checks.into_iter().filter_map(|(text, check)| Some((excerpt(check.as_ref().and(Some(text))?), check?)))
        {
            found.retain(|known| known.source.text != text);
            if found.len() < MAX_CHECKS {
                let source = Source { file, line: number, text, summary: "health check" };
                let observation = Observation::new(Fact::Message(Message::ClusterCheck, None), Vec::new(), source);
                found.push(Observation { detail: Some(Box::new(Detail::Check(check))), ..observation });
            }
        }
    }
    found
}

/// `[WRN] OSD_DOWN: 1 osds down`; before Octopus, `OSD_DOWN 1 osds down`.
fn coded(line: &str, section: Section) -> Option<(&str, &str)> {
    let parts = match line.strip_prefix("[WRN] ").or_else(|| line.strip_prefix("[ERR] ")) {
        Some(rest) => rest.split_once(": "),
        None => line.split_once(' ').filter(|_| section == Section::Details),
    };
    parts.filter(|(code, _)| Check::is_code(code))
}
