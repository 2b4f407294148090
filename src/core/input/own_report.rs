//! Detects monscope's own reports in the input, so that the outdated evidence that they quote can be skipped.

use std::sync::LazyLock;

use crate::text::{Lang, LocalizedText, Phrase, TemplatePiece, phrase};

const MAX_SCANNED_LINE_BYTES: usize = 1_000;
/// Minimum number of bytes of a template's literal text that a wrapped line or a finding's title must match.
const MIN_LITERAL_BYTES: usize = 14;
/// The names of the phrase tables that contain the titles of findings. They are in the core, not the
/// diagnosis, because the scenario parser also skips a code block that quotes a finding.
pub const TITLE_TABLES: [&str; 6] = ["findings", "errors", "history", "peers", "diagnosis", "steps"];

/// Patterns for the first line of a report or finding, in each language. Each pattern lists the literal parts of a
/// message template.
static FIRST_LINE_PATTERNS: LazyLock<Vec<Vec<String>>> = LazyLock::new(|| {
    let plain_phrases = [
        phrase::SummaryLogged,
        phrase::SummaryClusterLog,
        phrase::SummaryUnlisted,
        phrase::SummaryLoggedUnlisted,
        phrase::SummaryUnstable,
        phrase::SummaryLost,
        phrase::SummaryMinority,
        phrase::DiagnosisUnsaid,
        phrase::SummaryConflict,
    ];

    // Include the member count, because `Quorum:` alone also occurs in other text.
    let quorum_line = phrase::SummaryQuorum.with("quorum", phrase::SummaryCount);
    let evidence_line = Phrase::verbatim("{label}  {file}:{line}").with("label", phrase::ReportEvidence);
    let heading_for = |severity: Phrase| Phrase::verbatim("### {label}: ").with("label", severity);
    // Start the pattern with the literal `mon.`, so that unrelated lines are rejected quickly.
    let outage_line = phrase::SummaryOutage.with("mons", Phrase::verbatim("mon.{name}"));
    let composed_phrases =
        [quorum_line, outage_line, evidence_line, heading_for(phrase::ReportError), heading_for(phrase::ReportWarning)];

    let headlines: Vec<LocalizedText> =
        plain_phrases.into_iter().map(LocalizedText::from).chain(composed_phrases).collect();
    Lang::ALL.iter().flat_map(|lang| headlines.iter().map(|headline| literal_parts(headline, *lang))).collect()
});

/// The severity prefixes, such as `error: `, in each language.
static SEVERITY_LABELS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let labels = [phrase::ReportError, phrase::ReportWarning, phrase::ReportNote];
    Lang::ALL.iter().flat_map(|lang| labels.map(|label| format!("{}: ", lang.text(label)))).collect()
});

/// Patterns for the titles of findings. A severity label alone does not identify a report, because other tools also
/// print `error: `.
static TITLE_PATTERNS: LazyLock<Vec<Vec<String>>> = LazyLock::new(|| {
    let phrases =
        phrase::TABLES.iter().filter(|(table, _)| TITLE_TABLES.contains(table)).flat_map(|(_, phrases)| *phrases);
    let subjects = [Phrase::verbatim("mon.{name}"), phrase::ReportRank, phrase::ReportUnnamed];

    let mut patterns = Vec::new();
    for phrase in phrases {
        for subject in subjects {
            let title = phrase.with("mons", subject);
            patterns.extend(Lang::ALL.iter().map(|lang| literal_parts(&title, *lang)));
        }
    }
    patterns.retain(|parts| parts.concat().len() >= MIN_LITERAL_BYTES);
    patterns
});

/// Returns the literal text between the placeholders of `template`.
fn literal_parts(template: &LocalizedText, lang: Lang) -> Vec<String> {
    let mut parts = vec![String::new()];
    template.render(lang, &mut |piece| match (piece, parts.last_mut()) {
        (TemplatePiece::Text(text), Some(part)) => part.push_str(text),
        _ => parts.push(String::new()),
    });
    parts
}

/// Tracks which lines of a file belong to a report.
#[derive(Default)]
pub struct ReportFilter {
    is_in_report: bool,
    /// The line number at which the first report begins.
    pub first_line_number: Option<u64>,
}

impl ReportFilter {
    /// Whether this line belongs to a report.
    pub fn should_skip(&mut self, line_number: u64, line: &[u8]) -> bool {
        // Fast path: most lines are log entries that begin with a digit, which no report does.
        if !self.is_in_report && line.first().is_none_or(u8::is_ascii_digit) {
            return false;
        }

        let line = String::from_utf8_lossy(&line[..line.len().min(MAX_SCANNED_LINE_BYTES)]);
        let continues_report = self.is_in_report && !begins_other_output(&line);
        self.is_in_report = continues_report || begins_report(&line);
        if self.is_in_report && !continues_report {
            self.first_line_number.get_or_insert(line_number);
        }
        self.is_in_report
    }
}

fn begins_report(line: &str) -> bool {
    let line = line.trim_start_matches(['>', '*', ' ', '\t']).trim_end();
    begins_json_report(line)
        || FIRST_LINE_PATTERNS.iter().any(|parts| matches_pattern(line, parts))
        || is_finding_title(line)
}

/// Recognizes a JSON report by its first key: `quorum`, or `findings` after `jq --sort-keys`. Ceph's own `quorum` does
/// not match, because it is a list.
fn begins_json_report(line: &str) -> bool {
    ["\"quorum\": {", "\"findings\": ["].contains(&line)
        || ["{\"quorum\":{\"state\":", "{\"findings\":["].iter().any(|prefix| line.starts_with(prefix))
}

fn is_finding_title(line: &str) -> bool {
    let line = line.trim_start_matches(['-', '#', ' ']);
    let Some(title) = SEVERITY_LABELS.iter().find_map(|label| line.strip_prefix(label)) else { return false };
    let title = title.replace('\\', "");
    TITLE_PATTERNS.iter().any(|parts| matches_pattern(&title, parts))
}

/// Whether `line` contains all of `parts` in order. A long enough partial match is accepted too, because the line may
/// have been wrapped.
fn matches_pattern(line: &str, parts: &[String]) -> bool {
    let Some(mut rest) = line.strip_prefix(parts[0].as_str()) else {
        // The line may have been wrapped inside the first part.
        return line.len() >= 2 * MIN_LITERAL_BYTES && parts[0].starts_with(line);
    };

    let mut matched_bytes = parts[0].len();
    for part in &parts[1..] {
        let Some((_, after)) = rest.split_once(part.as_str()) else {
            // The line may have been wrapped before this part, or inside it.
            return matched_bytes + overlap_bytes(rest, part) >= MIN_LITERAL_BYTES;
        };
        rest = after;
        matched_bytes += part.len();
    }
    true
}

/// Returns the length of the longest end of `line` that `part` starts with.
fn overlap_bytes(line: &str, part: &str) -> usize {
    let mut suffixes = line.char_indices().map(|(index, _)| &line[index..]);
    suffixes.find(|suffix| part.starts_with(suffix)).map_or(0, str::len)
}

/// Whether `line` is a shell prompt or the start of Ceph's output, either of which ends a report.
fn begins_other_output(line: &str) -> bool {
    const OUTPUT_PREFIXES: [&str; 9] =
        ["{", "}", "==> ", "+ ", "  cluster:", "HEALTH_", "admin_socket:", "[errno ", "timed out"];

    let is_prompt = |word: &str| word.ends_with(['#', '$']) && !word.starts_with("##");
    let is_timestamp = matches!(line.as_bytes(), [b'2', _, _, _, b'-', _, _, b'-', _, _, b'T' | b' ', ..]);
    is_timestamp
        || OUTPUT_PREFIXES.iter().any(|prefix| line.starts_with(prefix))
        || (!line.starts_with(' ') && line.split(' ').take(3).any(is_prompt))
}
