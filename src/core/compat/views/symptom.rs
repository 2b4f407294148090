//! The diagnostic commands for each symptom. Kept for compatibility with the public API: the page does not use them.

use crate::shell::{Command, CommandTarget, Install, Method};
use crate::text::Phrase;
use crate::view::case::Symptom;

impl Symptom {
    /// Returns the instruction that says where to run [`Self::commands`].
    pub const fn instruction(self) -> Phrase {
        match self {
            Self::StatusHangs => Phrase::SymptomHangsHow,
            Self::MonitorOut => Phrase::SymptomOutHow,
            Self::RepeatedElections => Phrase::SymptomElectionsHow,
        }
    }

    /// The commands whose output is needed for a diagnosis.
    pub fn commands(self, method: Method) -> Vec<String> {
        let commands: &[Command] = match self {
            Self::StatusHangs => &[Command::MonStatus],
            Self::MonitorOut => &[Command::ClusterStatus, Command::ReadLog],
            Self::RepeatedElections => &[Command::ReadLog],
        };
        let install = Install { method, namespace: None };
        let target = CommandTarget::new(&install, "", None, None);
        commands.iter().flat_map(|command| command.lines(&target)).collect()
    }
}
