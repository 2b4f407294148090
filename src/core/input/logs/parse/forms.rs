//! Every line that says something about monitors: where it stands, from which level on it is written, by which
//! releases, how it goes, and what it means. `{…}` is what changes.
//!
//! Default levels are 1 (`debug_mon`, `debug_paxos`), so that a log has the rows of levels -1 to 1.

use memchr::memmem;

use crate::input::logs::parse::event::What;

/// Which part of a monitor writes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::input) enum Place {
    /// `log_channel(cluster) log [INF] : …`, and the log of the cluster.
    Cluster,
    /// `log_channel(audit) log [INF] : …`, likewise.
    Audit,
    /// `mon.a@0(leader) e3 …`
    Monitor,
    /// `mon.a@0(electing).elector(57) …`, `paxos.1).electionLogic(8) …`
    Elector,
    /// `mon.a@0(leader).paxos(paxos active c 1..13) …`
    Paxos,
    /// The process, before it has a name.
    Daemon,
    /// The kernel of its host, or systemd: `hv4 kernel: …`, `hv4 systemd[1]: …`
    Host,
}

pub(in crate::input) struct Form {
    pub(in crate::input) level: i8,
    /// The first and the last release that write it so: `12.2.3..`, `..12.2.2`, or `..` for all.
    releases: &'static str,
    text: &'static str,
    pub(in crate::input) means: What,
    /// How long the text is before the first `{`.
    head: usize,
}

const fn form(level: i8, releases: &'static str, text: &'static str, means: What) -> Form {
    let bytes = text.as_bytes();
    let mut head = 0;
    while head < bytes.len() && bytes[head] != b'{' {
        head += 1;
    }
    Form { level, releases, text, means, head }
}

impl Form {
    /// Up to luminous ranks follow the addresses.
    pub(in crate::input) fn is_of_old_ranks(&self) -> bool {
        self.releases == "..12.2.2"
    }

    /// The first release that writes it so: `12.2.3`; empty: all did.
    pub(in crate::input) fn since(&self) -> &'static str {
        self.releases.split("..").next().unwrap_or_default()
    }
}

/// Which of two releases is the newer one: `9` is older than `12.2.3`.
pub(in crate::input) fn newer<'a>(one: &'a str, other: &'a str) -> &'a str {
    let parts = |release: &'a str| release.split('.').map(|part| part.parse::<u32>().unwrap_or_default());
    if parts(one).ge(parts(other)) { one } else { other }
}

/// What a form has between its words.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::input) struct Values<'a> {
    /// `{mon}`: a name.
    pub(in crate::input) mon: &'a [u8],
    /// `{peer}`: another name. `{rank}`, `{from}`: ranks.
    pub(in crate::input) peer: &'a [u8],
    pub(in crate::input) rank: &'a [u8],
    pub(in crate::input) from: &'a [u8],
    /// `{n}`: an epoch, or another number.
    pub(in crate::input) number: &'a [u8],
    /// `{mons}`, `{ranks}`: lists; `{map}`: names with addresses.
    pub(in crate::input) mons: &'a [u8],
    pub(in crate::input) ranks: &'a [u8],
    pub(in crate::input) map: &'a [u8],
    /// `{text}`
    pub(in crate::input) text: &'a [u8],
}

/// What the text says, if a form fits: the first that does.
pub(in crate::input) fn read(place: Place, text: &[u8]) -> Option<(&'static Form, Values<'_>)> {
    let rows = match place {
        Place::Cluster => CLUSTER,
        Place::Audit => AUDIT,
        Place::Monitor => MONITOR,
        Place::Elector => ELECTOR,
        Place::Paxos => PAXOS,
        Place::Daemon => DAEMON,
        Place::Host => HOST,
    };
    let first = *text.first()?;
    rows.iter().find_map(|form| {
        let bytes = form.text.as_bytes();
        if bytes[0] != first && bytes[0] != b'{' || !text.starts_with(&bytes[..form.head]) {
            return None;
        }
        Some((form, values(&form.text[form.head..], &text[form.head..])?))
    })
}

fn values<'a>(form: &'static str, text: &'a [u8]) -> Option<Values<'a>> {
    let (mut form, mut text, mut values) = (form, text, Values::default());
    while let Some(rest) = form.strip_prefix('{') {
        let (name, after) = rest.split_once('}')?;
        let words = after.split('{').next().unwrap_or_default();
        let end = if words.is_empty() { text.len() } else { memmem::find(text, words.as_bytes())? };
        let value = &text[..end];
        match name {
            "mon" => values.mon = value,
            "peer" => values.peer = value,
            "rank" => values.rank = value,
            "from" => values.from = value,
            "n" => values.number = value,
            "mons" => values.mons = value,
            "ranks" => values.ranks = value,
            "map" => values.map = value,
            _ => values.text = value,
        }
        (form, text) = (&after[words.len()..], &text[end + words.len()..]);
    }
    Some(values)
}

macro_rules! forms {
    ($($name:ident { $($level:literal, $releases:literal, $text:literal => $means:ident;)+ })+) => {
        $(const $name: &[Form] = &[
            $(form($level, $releases, $text, What::$means),)+
        ];)+

        #[cfg(test)]
        const ALL: &[&[Form]] = &[$($name),+];
    };
}

forms! {
    CLUSTER {
        0, "..12.2.2", "mon.{mon} calling new monitor election" => Calls;
        0, "12.2.3..", "mon.{mon} calling monitor election" => Calls;
        0, "..12.2.2", "mon.{mon}@{rank} won leader election with quorum {ranks}" => Wins;
        0, "12.2.3..", "mon.{mon} is new leader, mons {mons} in quorum (ranks {ranks})" => Wins;
        0, "0.48..", "monmap e{n}: {text} mons at {map}" => Map;
        0, "12.2..", "Health check cleared: MON_DOWN (was: {text}/{n} mons down, quorum {mons})" => Lacked;
        0, "12.2..", "Health check failed: {text}/{n} mons down, quorum {mons} (MON_DOWN)" => Lacks;
        0, "14.2..", "mon.{mon} (rank {rank}) addr {text} is down (out of quorum)" => Ranked;
        0, "..12.1", "HEALTH_WARN; {text} mons down, quorum {ranks} {mons}" => Ranked;
        0, "12.2..", "Health check failed: clock skew detected on {mons} (MON_CLOCK_SKEW)" => Skewed;
        0, "..", "mon.{peer} {text} clock skew {n} > max " => Skewed;
        0, "..", "message from mon.{from} was stamped {n}s in the future, clocks not synchronized" => Future;
        0, "14.2..", "mon.{peer} clock skew {n}s > max " => Skewed;
        0, "14.2..", "[WRN] MON_CLOCK_SKEW: clock skew detected on {mons}" => Skewed;
        0, "12.2..", "overall HEALTH_WARN clock skew detected on {mons}" => Skewed;
        0, "14.2..", "Health detail: HEALTH_WARN clock skew detected on {mons}" => Skewed;
        0, "..12.1", "HEALTH_WARN; clock skew detected on {mons}" => Skewed;
        0, "..", "osdmap e{n}: " => Commits;
        0, "..12.1", "pgmap v{n}: " => Commits;
        0, "12.2..", "overall HEALTH_" => Commits;
        0, "14..", "{from} clock skew {n}s > max " => Skewed;
    }
    AUDIT {
        0, "13..", "from='admin socket' entity='admin socket' cmd='quorum exit' args={text}: dispatch" => Exits;
        0, "13..", "from='admin socket' entity='admin socket' cmd='quorum enter' args={text}: dispatch" => Enters;
        0, "..", "from='admin socket' entity='admin socket' cmd=quorum exit args={text}: dispatch" => Exits;
        0, "..", "from='admin socket' entity='admin socket' cmd=quorum enter args={text}: dispatch" => Enters;
        0, "..", "from='{peer}cmd={text}: dispatch" => Commands;
    }
    MONITOR {
        0, "0.40..", "removed from monmap, suicide." => Removed;
        -1, "0.80..", "not in monmap and have been in a quorum before; must have been removed" => NotInMap;
        0, "..", "adding/updating {mon} at {text} to monitor cluster" => Joins;
        0, "..", "handle_command mon_command({text} v " => Commands;
        -1, "..", "*** Got Signal Terminated ***" => Terminated;
        -1, "..", "*** Got Signal Interrupt ***" => Terminated;
        -1, "..", "reached critical levels of available space on local monitor storage -- shutdown!" => DiskFull;
        -1, "12.2..", "get_health_metrics reporting {n} slow ops, oldest is {text}" => Runs;
        1, "14..", "handle_auth_request failed to assign global_id" => Runs;
        0, "..", "handle_probe ignoring fsid {text}" => Foreign;
        4, "..", "probe_timeout " => Runs;
        1, "..", "win_standalone_election" => Runs;
        10, "..", "win_election epoch {n} quorum {ranks} features" => WinsEpoch;
        10, "..", "lose_election, epoch {n} leader is mon{from} quorum is {ranks} features" => Follows;
        10, "..", "monmap is e{n}: {text} mons at {map}" => Map;
        10, "..", "handle_probe_reply mon.{from} {text} name {peer} quorum {ranks} " => Probed;
        10, "..", "outside_quorum now {mons}, need {n}" => Outside;
    }
    ELECTOR {
        0, "..", "not starting new election -- not participating" => Absent;
        1, "12.1.4..", "init, last seen epoch {n}, mid-election, bumping" => RoundBumped;
        1, "..", "init, last seen epoch {n}" => Round;
        1, "..", "init, first boot, initializing epoch at {n} " => FirstBoot;
        5, "..", "handle_propose from mon.{from}" => Proposed;
        5, "..15", "got propose from old epoch, quorum is {ranks}, mon.{from} must have just started" => OldProposal;
        5, "15..", "got propose from old epoch, {from} must have just started" => OldProposal;
        5, "..", "defer to {from}" => Defers;
        5, "..", "handle_ack from mon.{from}" => Acked;
        5, "..", "handle_victory from mon.{from} quorum_features" => Victory;
        5, "..", "handle_victory from mon.{from}" => Victory;
    }
    PAXOS {
        1, "0.67..", "lease_timeout -- calling new election" => LeaseTimeout;
        1, "0.67..", "lease_ack_timeout -- calling new election" => LeaseAckTimeout;
        1, "0.67..", "collect timeout, calling fresh election" => CollectTimeout;
        1, "0.67..", "accept timeout, calling fresh election" => AcceptTimeout;
        -1, "..", "lease_expire from mon.{from} {text} is {n} seconds in the past; " => LateLease;
    }
    DAEMON {
        0, "..", "ceph version {text}, process ceph-mon, pid {n}" => Starts;
        0, "12..13", "ceph version {text}, process (unknown), pid {n}" => Starts;
        0, "..", "starting mon.{mon} rank {rank} at " => Ranked;
        -1, "..", "rocksdb: {text}No space left on device{text}/ceph-{mon}/store.db" => DiskFull;
        -1, "..", "error: monitor data filesystem reached concerning levels of available storage space" => DiskFull;
        -1, "..", "received  signal: Terminated" => Terminated;
        -1, "..", "received  signal: Interrupt" => Terminated;
        -1, "..", "*** Caught signal ({text})" => Crashed;
    }
    HOST {
        0, "..", "Started Ceph mon.{mon} for " => Launched;
        0, "..", "Started Ceph cluster monitor daemon" => Launched;
        0, "..", "Started ceph-mon@{mon}.service" => Launched;
        0, "..", "Started ceph-{text}@mon.{mon}.service" => Launched;
        0, "..", "Stopping Ceph mon.{mon} for " => Terminated;
        0, "..", "Stopping Ceph cluster monitor daemon" => Terminated;
        0, "..", "Stopping ceph-mon@{mon}.service" => Terminated;
        0, "..", "Stopping ceph-{text}@mon.{mon}.service" => Terminated;
        0, "..", "ceph-mon@{mon}.service: Main process exited, " => Ended;
        0, "..", "ceph-{text}@mon.{mon}.service: Main process exited, " => Ended;
        0, "..", "{text}Killed process {n} (ceph-mon)" => OutOfMemory;
        0, "..", "{text}Kill process {n} (ceph-mon)" => OutOfMemory;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_form_reads_what_it_describes() {
        let place = [Place::Cluster, Place::Audit, Place::Monitor, Place::Elector, Place::Paxos, Place::Daemon];
        for (place, forms) in place.into_iter().zip(ALL) {
            for form in *forms {
                let text = form.text.replace(['{', '}'], "");
                let (found, _) = read(place, text.as_bytes()).unwrap_or_else(|| panic!("{text}"));
                assert_eq!(found.means, form.means, "{text}");
                assert!((-1..=20).contains(&form.level) && form.releases.contains(".."), "{text}");
            }
        }
    }

    #[test]
    fn releases_are_compared_by_their_numbers() {
        assert_eq!(newer("9", "12.2.3"), "12.2.3");
        assert_eq!(newer("15", "12.2.3"), "15");
        assert_eq!(newer("", "0.48"), "0.48");
    }
}
