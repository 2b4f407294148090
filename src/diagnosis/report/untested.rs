//! Caveats about the suggested commands. `tests/ceph` runs only the commands for a package installation.

use monscope_core::text::Lang;

use super::Report;
use crate::findings::finding::NextStep;
use crate::phrase;
use crate::shell::Method;

impl Report {
    /// Adds a warning if the report suggests commands for an installation method that is not tested.
    pub(super) fn note_untested_commands(&mut self, lang: Lang) {
        if self.shows_commands() {
            self.notes.extend(untested_warning(self.install, lang));
        }
    }

    /// Adds a note if the commands are those for packages, which is the default when no other method is detected.
    pub fn note_assumed_install(&mut self, lang: Lang) {
        if self.install == Method::Packages && self.shows_commands() {
            self.notes.push(lang.owned(phrase::StepsAssumePackages));
        }
    }

    fn shows_commands(&self) -> bool {
        let has_commands = |steps: &[NextStep]| steps.iter().any(|step| !step.commands.is_empty());
        self.findings.iter().any(|finding| has_commands(&finding.next)) || has_commands(&self.next)
    }
}

fn untested_warning(method: Method, lang: Lang) -> Option<String> {
    let tool = match method {
        Method::Packages => return None,
        Method::Cephadm => "cephadm",
        Method::Rook => "Rook",
        Method::MicroCeph => "MicroCeph",
        Method::Proxmox => "Proxmox",
    };
    Some(phrase::StepsUntested.with("tool", tool).text(lang))
}
