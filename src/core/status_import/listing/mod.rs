//! Defines `Listing`, the monitors and election settings parsed from one command's output.

pub mod hint;
mod json;
mod location;
mod mon_stat;
mod placeholders;
mod text;

pub(crate) use json::{JsonKind, classify, no_monitors_error, read_listing};
use location::CrushLocation;
pub(crate) use mon_stat::parse_mon_stat;
pub(crate) use text::parse_dump;

use crate::mon::{Edition, Rank, RankSet, Release, Strategy};
use crate::scenario::format::read::check_name;
use crate::scenario::{addr_key, limits};
use crate::text::{LocalizedText, phrase};

/// The monitors and settings from one command's output. Fields that the output omits are `None` or empty.
#[derive(Clone, Default)]
pub struct Listing {
    /// The command that printed the output; one of `IMPORT_COMMANDS`.
    pub(crate) command: &'static str,
    pub(crate) monmap_epoch: Option<u64>,
    pub(crate) fsid: Option<String>,
    pub(crate) edition: Edition,
    pub(crate) strategy: Strategy,
    pub(crate) disallowed_leaders: String,
    pub(crate) tiebreaker: String,
    pub(crate) is_stretch_mode: bool,
    /// The names of the monitors that stretch mode has marked down.
    pub(crate) marked_down_mons: String,
    /// The `min_mon_release` number, or 0 if it is not printed.
    pub(crate) min_release: u64,
    pub(crate) election_epoch: Option<u64>,
    /// The ranks of the quorum or, without a quorum, of the monitors that appear to be running.
    pub(crate) quorum: Option<RankSet>,
    pub(crate) leader: String,
    /// Whether the output shows that there is no quorum.
    pub(crate) has_no_quorum: bool,
    /// The `as_now` field that a user can add to the JSON. If it is false, the simulation also starts the monitors that
    /// are out of quorum.
    pub(crate) as_now: Option<bool>,
    pub(crate) quorum_age_secs: Option<u64>,
    /// Whether the output omits the election strategy and the ranks of monitors that are out of quorum.
    pub(crate) is_summary: bool,
    /// For text output, the number of lines from its first line to the last that lists a monitor.
    pub(super) last_row: u32,
    /// The name of the command, if its output omits any monitor's address.
    pub(crate) command_without_addrs: Option<&'static str>,
    /// The reason that the output cannot be simulated, even though it is valid.
    pub(crate) import_error: Option<LocalizedText>,
    pub(crate) mons: Vec<Member>,
    pub(crate) remarks: Vec<LocalizedText>,
}

impl Listing {
    /// Returns the names of the monitors that a simulation should start, judging only by this output.
    pub(crate) fn running_names(&self) -> Vec<&str> {
        let quorum = self.quorum.unwrap_or_default();
        let starts_all = quorum.is_empty() || self.as_now == Some(false);
        let running_mons = (0..).zip(&self.mons).filter(|(rank, _)| starts_all || quorum.contains(Rank(*rank)));
        running_mons.map(|(_, mon)| mon.name.as_str()).collect()
    }

    pub(super) fn validate(&self) -> Result<(), LocalizedText> {
        let mon_count = self.mons.len() as u64;
        if !(1..=limits::MONS_MAX).contains(&mon_count) {
            return Err(phrase::PrintedCount.with("count", mon_count).with("most", limits::MONS_MAX));
        }
        if let Some(epoch) = self.monmap_epoch.max(self.election_epoch)
            && epoch > limits::EPOCH_MAX
        {
            return Err(phrase::PrintedEpoch.with("epoch", epoch));
        }

        for (index, mon) in self.mons.iter().enumerate() {
            check_name(&mon.name)?;
            if self.mons[..index].iter().any(|other| other.name == mon.name) {
                return Err(phrase::DocTwoNamed.with("name", mon.name.as_str()));
            }
        }
        Ok(())
    }

    pub(crate) fn warn_unparsed(&mut self, name: &str) {
        self.remarks.push(phrase::PrintedUnread.with("name", name));
    }

    /// Returns `parsed`, and adds a remark about the field `name` if it is `None`.
    fn warn_if_none<T>(&mut self, name: &str, parsed: Option<T>) -> Option<T> {
        if parsed.is_none() {
            self.warn_unparsed(name);
        }
        parsed
    }

    /// Selects the modern election logic if the output is from Nautilus or later. Nautilus and Octopus predate election
    /// strategies, but behave like the modern `classic` strategy.
    pub(crate) fn guess_edition(&mut self) {
        let requires_nautilus = self.min_release >= u64::from(Release::NAUTILUS.0);
        if requires_nautilus || self.mons.iter().any(|member| member.has_versioned_addr) {
            self.edition = Edition::Modern;
        }
    }
}

/// A monitor's entry in a printed monmap.
#[derive(Clone, Default)]
pub(crate) struct Member {
    pub(crate) name: String,
    pub(crate) addr: String,
    /// Whether the address has a `v1:` or `v2:` prefix, which Nautilus introduced.
    has_versioned_addr: bool,
    pub(crate) location: CrushLocation,
    pub(crate) priority: u64,
    pub(crate) weight: u64,
}

impl Member {
    pub(crate) fn new(name: &str, addr: &str) -> Self {
        Self {
            name: name.to_owned(),
            addr: plain_addr(addr),
            has_versioned_addr: addr.contains("v1:") || addr.contains("v2:"),
            ..Self::default()
        }
    }
}

fn strategy_from_number(number: u64) -> Result<Strategy, LocalizedText> {
    let matching_strategy = Strategy::ALL.into_iter().find(|strategy| *strategy as u64 == number);
    matching_strategy.ok_or_else(|| phrase::PrintedNoStrategy.with("number", number))
}

/// Whether `addr` is a valid IP address with a port.
fn is_valid_addr(addr: &str) -> bool {
    let (_, ip, ..) = addr_key(addr);
    ip != u128::MAX
}

/// Whether `text` is a valid IP address with a port, in any of the forms that [`plain_addr`] accepts.
pub(super) fn is_printed_addr(text: &str) -> bool {
    is_valid_addr(&plain_addr(text))
}

/// Reduces a printed address to `host:port`, preferring the v1 address and dropping the nonce.
/// `[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]` and `10.0.0.1:6789/0` both become `10.0.0.1:6789`.
pub fn plain_addr(raw_addr: &str) -> String {
    let addr_list = match raw_addr.strip_prefix('[') {
        Some(rest) if rest.starts_with('v') => rest.trim_end_matches(']'),
        _ => raw_addr,
    };
    let last_addr = addr_list.rsplit(',').next().unwrap_or(addr_list);
    let v1_addr = addr_list.split(',').find_map(|part| part.strip_prefix("v1:"));
    let preferred_addr = v1_addr.unwrap_or(last_addr.strip_prefix("v2:").unwrap_or(last_addr));
    preferred_addr.split('/').next().unwrap_or(preferred_addr).to_owned()
}

#[cfg(test)]
mod tests {
    use super::plain_addr;

    #[test]
    fn normalizes_all_address_formats() {
        for (raw_addr, expected) in [
            ("10.0.0.1:6789/0", "10.0.0.1:6789"),
            ("[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]", "10.0.0.1:6789"),
            ("[v2:[fd00::1]:3300/0,v1:[fd00::1]:6789/0]", "[fd00::1]:6789"),
            ("[fd00::1]:6789/0", "[fd00::1]:6789"),
            ("v1:10.0.0.1:6789/0", "10.0.0.1:6789"),
            ("v2:[fd00::1]:3300/0", "[fd00::1]:3300"),
            ("[v2:[fd00::1]:3300/0]", "[fd00::1]:3300"),
            ("10.0.0.1:3300", "10.0.0.1:3300"),
        ] {
            assert_eq!(plain_addr(raw_addr), expected);
        }
    }
}
