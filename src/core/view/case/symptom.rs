//! The symptoms from which troubleshooting starts.

use serde::{Deserialize, Serialize};

use crate::shell::{Command, Install, Method, Target};
use crate::text::Phrase;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Symptom {
    StatusHangs,
    MonitorOut,
    RepeatedElections,
}

impl Symptom {
    pub const ALL: [Self; 3] = [Self::StatusHangs, Self::MonitorOut, Self::RepeatedElections];

    /// The value of `example` in a URL.
    pub const fn id(self) -> &'static str {
        match self {
            Self::StatusHangs => "no-quorum",
            Self::MonitorOut => "monitor-out",
            Self::RepeatedElections => "elections",
        }
    }

    pub const fn title(self) -> Phrase {
        match self {
            Self::StatusHangs => Phrase::SymptomHangs,
            Self::MonitorOut => Phrase::SymptomOut,
            Self::RepeatedElections => Phrase::SymptomElections,
        }
    }

    /// Where to run [`Self::commands`].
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
        let target = Target::new(&install, "", None, None);
        commands.iter().flat_map(|command| command.lines(&target)).collect()
    }
}
