//! Recognizes monscope's own reports. They quote evidence that may be long out of date, so they must not be read.

use std::sync::LazyLock;

use crate::text::{Lang, Phrase, Piece, Said, Strings};

/// The fixed parts of each sentence with which a report can begin, in each language.
static HEADLINES: LazyLock<Vec<Vec<String>>> = LazyLock::new(|| {
    let fixed = [
        Phrase::SummaryLogged,
        Phrase::SummaryClusterLog,
        Phrase::SummaryUnlisted,
        Phrase::SummaryLoggedUnlisted,
        Phrase::SummaryUnstable,
        Phrase::SummaryLost,
        Phrase::SummaryMinority,
        Phrase::DiagnosisUnsaid,
        Strings::SummaryConflict,
    ];
    // `Quorum:` alone is too common.
    let quorum = Phrase::SummaryQuorum.with("quorum", Phrase::SummaryCount);
    let headlines: Vec<Said> = fixed.into_iter().map(Said::from).chain([quorum]).collect();
    Lang::ALL.iter().flat_map(|lang| headlines.iter().map(|headline| fixed_parts(headline, *lang))).collect()
});

fn fixed_parts(headline: &Said, lang: Lang) -> Vec<String> {
    let mut parts = Vec::new();
    headline.render(lang, &mut |piece| {
        if let Piece::Text(text) = piece {
            parts.push(text.to_owned());
        }
    });
    parts
}

/// Whether a report in text, Markdown or JSON begins at this line.
pub(super) fn begins(line: &str) -> bool {
    let line = line.trim_start_matches(['>', '*', ' ']).trim_end();
    let matches = |parts: &Vec<String>| {
        let rest = line.strip_prefix(parts[0].as_str());
        rest.and_then(|rest| parts[1..].iter().try_fold(rest, |rest, part| Some(rest.split_once(part.as_str())?.1)))
            .is_some()
    };
    // In Ceph's JSON, `quorum` is a list. `jq --sort-keys` puts the findings first.
    ["\"quorum\": {", "\"findings\": ["].contains(&line)
        || ["{\"quorum\":{\"state\":", "{\"findings\":["].iter().any(|start| line.starts_with(start))
        || HEADLINES.iter().any(matches)
}

/// Whether this line is a shell prompt or a heading of `tail`. A report has neither, so other output follows.
pub(super) fn ends(line: &str) -> bool {
    let first = line.split(' ').next().unwrap_or_default();
    ["$", "#", "==>"].contains(&first)
        || first.contains('@') && first.ends_with(['#', '$'])
        || line.starts_with('[') && (line.contains("]# ") || line.contains("]$ "))
}
