//! Groups and limits warnings about files, so that a folder of unrelated files produces only a few lines.

use super::reader::Reading;
use crate::scenario::DocError;
use crate::text::{Lang, Phrase, Said};

const MAX_WARNINGS: usize = 10;
const MAX_FILES_PER_WARNING: usize = 3;

/// Returns one warning line per distinct problem, with the names of the affected files.
pub fn file_warnings(problems: &[(String, DocError)], lang: Lang) -> Vec<String> {
    let mut groups: Vec<(&DocError, Vec<&str>)> = Vec::new();
    let mut overflow_files: Vec<&str> = Vec::new();
    for (file, problem) in problems {
        match groups.iter().position(|(other, _)| *other == problem) {
            Some(index) => groups[index].1.push(file),
            None if groups.len() < MAX_WARNINGS => groups.push((problem, vec![file])),
            None => overflow_files.push(file),
        }
    }
    let shown_groups = groups.iter().map(|(problem, files)| (files, problem.text(lang)));
    let overflow_group =
        (!overflow_files.is_empty()).then(|| (&overflow_files, lang.owned(Phrase::InputOtherProblems)));
    shown_groups
        .chain(overflow_group)
        .map(|(files, problem)| format!("{}: {problem}", format_files(files, lang)))
        .collect()
}

impl Reading {
    /// Returns the warnings from parsing the logs. Per-file warnings beyond `MAX_WARNINGS` are replaced by a count.
    pub fn log_warnings(&self, lang: Lang) -> Vec<String> {
        let (file_remarks, general_remarks): (Vec<&Said>, Vec<&Said>) =
            self.run.remarks.iter().partition(|remark| remark.value("file").is_some());
        let omitted_count = file_remarks.len().saturating_sub(MAX_WARNINGS);
        let omission_remark = (omitted_count > 0).then(|| Phrase::InputMoreSkipped.with("count", omitted_count as u64));
        file_remarks
            .into_iter()
            .take(MAX_WARNINGS)
            .chain(&omission_remark)
            .chain(general_remarks)
            .map(|remark| remark.text(lang))
            .collect()
    }
}

fn format_files(files: &[&str], lang: Lang) -> String {
    if files.len() <= MAX_FILES_PER_WARNING + 1 {
        return files.join(", ");
    }
    let (listed_files, unlisted_files) = files.split_at(MAX_FILES_PER_WARNING);
    Phrase::InputMoreFiles.with("files", listed_files.join(", ")).with("count", unlisted_files.len() as u64).text(lang)
}
