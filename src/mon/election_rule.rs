//! The rules of the Luminous election that a scenario can turn off, to show why Ceph needs them.

use super::{Branch, named};

named! {
    /// A rule of Ceph's election that can be turned off in the simulator. Ceph itself has no such setting.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ElectionRule by name {
        /// An election needs a majority.
        Majority => "majority",
        /// A majority wins only at the timeout.
        WaitForAll => "wait_for_all",
        /// A voter waits one second longer than its candidate.
        VoterGrace => "voter_grace",
        /// An old proposal from outside the quorum starts an election.
        AdmitOutsider => "admit_outsider",
    }
}

/// The rules that are turned off. The default is Ceph's behavior, with every rule on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct RulesOff(u8);

impl RulesOff {
    pub const NONE: Self = Self(0);

    pub const fn contains(self, rule: ElectionRule) -> bool {
        self.0 & Self::bit(rule) != 0
    }

    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns a copy in which `rule` is off or on.
    pub const fn with(self, rule: ElectionRule, is_off: bool) -> Self {
        if is_off { Self(self.0 | Self::bit(rule)) } else { Self(self.0 & !Self::bit(rule)) }
    }

    const fn bit(rule: ElectionRule) -> u8 {
        1 << rule as u8
    }

    pub fn iter(self) -> impl Iterator<Item = ElectionRule> {
        ElectionRule::ALL.into_iter().filter(move |rule| self.contains(*rule))
    }

    /// Returns how many monitors it takes to call an election, and to win it at the timeout.
    pub const fn votes_needed(self, monmap_size: usize) -> usize {
        if self.contains(ElectionRule::Majority) { 1 } else { monmap_size / 2 + 1 }
    }

    /// Returns whether a monitor's code has `branch` under these rules.
    pub fn has_branch(self, branch: Branch) -> bool {
        branch.rule().is_none_or(|(rule, is_off)| self.contains(rule) == is_off)
    }
}

impl FromIterator<ElectionRule> for RulesOff {
    fn from_iter<I: IntoIterator<Item = ElectionRule>>(rules: I) -> Self {
        rules.into_iter().fold(Self::NONE, |set, rule| set.with(rule, true))
    }
}

impl Branch {
    /// Returns the rule on which this branch depends, and whether the branch exists only while that rule is off.
    pub const fn rule(self) -> Option<(ElectionRule, bool)> {
        Some(match self {
            Self::Reply11c | Self::Reply11e | Self::Expire1 | Self::Begin1 => (ElectionRule::Majority, false),
            Self::Reply11cOff | Self::ProbeTimeoutOff | Self::Expire1Off | Self::Begin1Off => {
                (ElectionRule::Majority, true)
            }
            Self::Hack6 => (ElectionRule::WaitForAll, false),
            Self::Hack6Off => (ElectionRule::WaitForAll, true),
            Self::Defer4 => (ElectionRule::VoterGrace, false),
            Self::Defer4Off => (ElectionRule::VoterGrace, true),
            Self::Propose5a => (ElectionRule::AdmitOutsider, false),
            Self::Propose5aOff => (ElectionRule::AdmitOutsider, true),
            _ => return None,
        })
    }
}
