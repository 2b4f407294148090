//! Records the input that could not be read: files, and a later status that could not be parsed.

use monscope_core::scenario::syntax::DocError;
use monscope_core::status_import::Outputs;
use monscope_core::text::Phrase;

use super::{Collector, OpenFile};
use crate::evidence::file_names;
use crate::evidence::observation::DamagedStatus;
use crate::files::Problem;
use crate::phrase;

/// The problems of a file that was read, or that cannot be evidence.
const HARMLESS_PROBLEMS: [Phrase; 6] = [
    phrase::GivenEmpty,
    phrase::GivenPicture,
    phrase::InputOwnFile,
    phrase::InputOwnReport,
    phrase::InputScenario,
    phrase::InputUnknownName,
];

impl Collector {
    pub(crate) fn add_unread_name(&mut self, name: &str) {
        if !may_be_evidence(name) {
            return;
        }

        self.unread_names.push(name.to_owned());
        if let Some(copy) = &mut self.masked_copy {
            copy.begin_file(name);
            copy.set_problem(Some(&Problem::Unsupported(phrase::InputUnread.into())));
        }
    }

    /// Lists the files that `problems` kept from being read, and then those that could not be opened.
    pub(super) fn list_unread_files(&mut self, problems: &[(usize, DocError)]) {
        let evidence = &mut self.evidence;
        for (file, error) in problems {
            let is_harmless = HARMLESS_PROBLEMS.iter().any(|phrase| error.message.contains(*phrase));
            if !is_harmless && may_be_evidence(&evidence.files[*file]) {
                evidence.unread_files.insert(*file);
            }
        }

        // These are added last, because the log reader shares the indexes of the other files.
        for name in self.unread_names.drain(..) {
            evidence.unread_files.insert(evidence.files.len());
            evidence.files.push(name);
        }
    }

    /// Records a status that could not be parsed, if it is newer than one that could.
    pub(super) fn track_damaged_status(&mut self, outputs: &Outputs, file: &OpenFile, index: usize) {
        let is_paste = file_names::is_paste(&self.evidence.files[index]);
        let has_status = outputs.has_status();
        if is_paste && has_status {
            self.evidence.damaged_status = None;
        }

        let follows_status = has_status || (is_paste && self.has_status);
        if follows_status && let Some(line) = outputs.damaged_status_line {
            let line = file.status_text.file_line(line.into());
            self.evidence.damaged_status.get_or_insert(DamagedStatus { file: index, line });
        }
        self.has_status |= has_status;
    }
}

fn may_be_evidence(name: &str) -> bool {
    !file_names::is_irrelevant(name) && !file_names::is_other_daemon_log(name)
}
