//! The cluster that is being diagnosed.

#[derive(Clone, Default, PartialEq)]
pub struct CaseState {}

#[derive(Clone, PartialEq)]
pub enum CaseChange {}

impl CaseState {
    pub fn apply(&mut self, change: CaseChange) {
        match change {}
    }

    /// Whether there is a cluster to draw beside the report.
    pub fn has_cluster(&self) -> bool {
        false
    }
}
