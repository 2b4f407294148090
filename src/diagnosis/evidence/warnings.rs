//! Groups and limits warnings about files, so that a folder of unrelated files produces only a few lines.

use monscope_core::scenario::syntax::DocError;
use monscope_core::text::{Lang, LocalizedText};

use super::reader::Reading;
use crate::phrase;

const MAX_WARNINGS: usize = 10;
const MAX_FILES_PER_WARNING: usize = 3;

/// Returns one warning line per distinct problem, with the names of the affected files.
pub fn file_warnings(problems: &[(String, DocError)], lang: Lang) -> Vec<String> {
    let mut groups: Vec<(&DocError, Vec<&str>)> = Vec::new();
    let mut overflow_files: Vec<&str> = Vec::new();
    for (file, problem) in problems {
        if let Some((_, files)) = groups.iter_mut().find(|(other, _)| *other == problem) {
            files.push(file);
        } else if groups.len() < MAX_WARNINGS {
            groups.push((problem, vec![file]));
        } else {
            overflow_files.push(file);
        }
    }

    let format_warning = |files: &[&str], problem: String| format!("{}: {problem}", format_files(files, lang));
    let mut warnings: Vec<String> =
        groups.iter().map(|(problem, files)| format_warning(files, problem.text(lang))).collect();
    if !overflow_files.is_empty() {
        warnings.push(format_warning(&overflow_files, lang.owned(phrase::InputOtherProblems)));
    }
    warnings
}

impl Reading {
    /// Returns the warnings from parsing the logs. Per-file warnings beyond `MAX_WARNINGS` are replaced by a count.
    pub fn log_warnings(&self, lang: Lang) -> Vec<String> {
        let (file_remarks, general_remarks): (Vec<&LocalizedText>, Vec<&LocalizedText>) =
            self.run.remarks.iter().partition(|remark| remark.value("file").is_some());

        let mut warnings: Vec<String> =
            file_remarks.iter().take(MAX_WARNINGS).map(|remark| remark.text(lang)).collect();
        let omitted_count = file_remarks.len() - warnings.len();
        if omitted_count > 0 {
            warnings.push(phrase::InputMoreSkipped.with("count", omitted_count as u64).text(lang));
        }
        warnings.extend(general_remarks.iter().map(|remark| remark.text(lang)));
        warnings
    }
}

pub(crate) fn format_files(files: &[&str], lang: Lang) -> String {
    let comma = lang.text(phrase::ListComma);
    // List one extra file rather than write "and 1 more files".
    if files.len() <= MAX_FILES_PER_WARNING + 1 {
        return files.join(comma);
    }
    let (listed_files, unlisted_files) = files.split_at(MAX_FILES_PER_WARNING);
    phrase::InputMoreFiles.with("files", listed_files.join(comma)).with("count", unlisted_files.len() as u64).text(lang)
}
