//! Ceph's options, by their own names, with their defaults; those of luminous are the same in modern. An option that an
//! edition doesn't know has no effect in it.

use crate::mon::Span;
use crate::mon::monmap::NameSet;

macro_rules! options {
    ($( $( #[$about:meta] )* $name:ident : $type:ty = $default:expr, $unit:ident $( $idle:ident )? ; )+) => {
        /// The options. Spans are Ceph's seconds, factors are kept in thousandths. Some change nothing here: see
        /// [`OptionInfo::idle`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub struct Options { $( $( #[$about] )* pub $name: $type, )+ }

        impl Default for Options {
            fn default() -> Self {
                Self { $( $name: $default, )+ }
            }
        }

        /// Every option that can be changed, in the order of the specification's table.
        pub const OPTIONS: &[OptionInfo] = &[$(
            OptionInfo {
                name: stringify!($name),
                unit: Unit::$unit,
                idle: !stringify!($( $idle )?).is_empty(),
                get: |options| options.$name.number(),
                set: |options, value| options.$name = <$type>::of_number(value),
            },
        )+];
    };
}

options! {
    /// `mon_election_timeout`: how long a candidate waits for acks; one second more after an ack of its own.
    mon_election_timeout: Span = Span::from_secs(5), Seconds;
    /// `mon_lease`: the length of a lease.
    mon_lease: Span = Span::from_secs(5), Seconds;
    /// `mon_lease_renew_interval_factor`, in thousandths of `mon_lease`.
    mon_lease_renew_interval_factor: u64 = 600, Factor;
    /// `mon_lease_ack_timeout_factor`, in thousandths of `mon_lease`: the leader's wait for lease acks and a peon's
    /// for a lease.
    mon_lease_ack_timeout_factor: u64 = 2_000, Factor;
    /// `mon_accept_timeout_factor`, in thousandths of `mon_lease`: the leader's wait for the answers to a collect.
    mon_accept_timeout_factor: u64 = 2_000, Factor;
    /// `mon_probe_timeout`: how long a probing monitor waits before it bootstraps again.
    mon_probe_timeout: Span = Span::from_secs(2), Seconds;
    /// `mon_sync_timeout`: how long a monitor that catches up waits for its provider, which remembers it twice as long.
    mon_sync_timeout: Span = Span::from_secs(60), Seconds;
    /// `mon_sync_max_payload_size`, in bytes: how much goes into a chunk.
    mon_sync_max_payload_size: u64 = 1 << 20, Count;
    /// `mon_sync_max_payload_keys`: how many keys go into a chunk; each version is one.
    mon_sync_max_payload_keys: u64 = 2_000, Count;
    /// `paxos_max_join_drift`, in versions: who is more behind than this catches up before it elects.
    paxos_max_join_drift: u64 = 10, Count;
    /// `mon_tick_interval`: how often a provider looks for cookies that have expired. (A tick calls no election.)
    mon_tick_interval: Span = Span::from_secs(5), Seconds;
    /// `mon_initial_members`: the names that one that never joined leaves in its seed map; only they found a cluster.
    /// Empty: whoever is in it.
    mon_initial_members: NameSet = NameSet::EMPTY, Names;
    /// `mon_force_quorum_join`: start although the map, which one has joined before, has no seat for it any more.
    mon_force_quorum_join: bool = false, Flag;
    /// `mon_compact_on_bootstrap`: no effect, as a store has no size here.
    mon_compact_on_bootstrap: bool = false, Flag idle;
    /// `mon_clock_drift_allowed`: the largest difference from the leader's clock that raises no warning.
    mon_clock_drift_allowed: Span = Span::from_ms(50), Seconds;
    /// `mon_clock_drift_warn_backoff`, in thousandths: no effect, as the log messages that it limits are not simulated.
    mon_clock_drift_warn_backoff: u64 = 5_000, Factor idle;
    /// `mon_timecheck_interval`: how often the leader compares the clocks.
    mon_timecheck_interval: Span = Span::from_secs(300), Seconds;
    /// `mon_timecheck_skew_interval`: the interval after a check that found skew; it grows by this much each time.
    mon_timecheck_skew_interval: Span = Span::from_secs(30), Seconds;
    /// `paxos_propose_interval`: no effect, as what the services want is proposed at once, one version each.
    paxos_propose_interval: Span = Span::from_secs(1), Seconds idle;
    /// `paxos_min_wait`: no effect, for the same reason.
    paxos_min_wait: Span = Span::from_ms(50), Seconds idle;
    /// `paxos_min`: how many versions are kept whatever happens.
    paxos_min: u64 = 500, Count;
    /// `paxos_trim_min`: how many more there must be before some are trimmed.
    paxos_trim_min: u64 = 250, Count;
    /// `paxos_trim_max`: how many are trimmed at once at most.
    paxos_trim_max: u64 = 500, Count;
    /// `mon_election_default_strategy`: the number of the strategy in the map of a new cluster, unless the document
    /// says which.
    mon_election_default_strategy: u64 = 1, Strategy;
    /// `mon_elector_ping_timeout`: a peer silent for so long counts as dead.
    mon_elector_ping_timeout: Span = Span::from_secs(2), Seconds;
    /// `mon_elector_ping_divisor`: how often a peer is looked at within that time; not more often than every 10 ms.
    mon_elector_ping_divisor: u64 = 2, Count;
    /// `mon_con_tracker_score_halflife`: how slowly scores follow what happens.
    mon_con_tracker_score_halflife: Span = Span::from_secs(43_200), Seconds;
    /// `mon_con_tracker_persist_interval`: after how many changes of its own scores a monitor stores them all.
    mon_con_tracker_persist_interval: u64 = 10, Count;
    /// `mon_elector_ignore_propose_margin`, in millionths: how much better another leader's score must be before a
    /// monitor outside the quorum is worth an election.
    mon_elector_ignore_propose_margin: u64 = 500, Margin;
    /// `mon_netsplit_grace_period`: how long two monitors may not reach each other before that is reported.
    mon_netsplit_grace_period: Span = Span::from_secs(9), Seconds;
    /// `mon_stretch_cluster_recovery_ratio`, in thousandths: the share of the OSDs that must be up before a stretch
    /// cluster recovers. With both sites all are, so that only one of 1 or more has an effect: it never recovers.
    mon_stretch_cluster_recovery_ratio: u64 = 600, Factor;
    /// `mon_stretch_recovery_min_wait`: how long a stretch cluster at least takes to recover a site that is back.
    mon_stretch_recovery_min_wait: Span = Span::from_secs(15), Seconds;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Seconds; stored in microseconds.
    Seconds,
    /// A plain factor; stored in thousandths.
    Factor,
    Count,
    /// A small difference; stored in millionths.
    Margin,
    /// Yes (1) or no (0).
    Flag,
    /// Names of monitors; one bit for each, by identity.
    Names,
    Strategy,
}

#[derive(Clone, Copy, Debug)]
pub struct OptionInfo {
    pub name: &'static str,
    pub unit: Unit,
    /// Is it accepted without an effect? Its field in [`Options`] says why.
    pub idle: bool,
    get: fn(&Options) -> u64,
    set: fn(&mut Options, u64),
}

impl OptionInfo {
    /// The stored value: microseconds, thousandths, millionths or the number itself, as [`Unit`] says.
    pub fn get(&self, options: &Options) -> u64 {
        (self.get)(options)
    }

    /// Changes it; `value` in microseconds, thousandths, millionths or as it is, as [`Unit`] says.
    pub fn set(&self, options: &mut Options, value: u64) {
        (self.set)(options, value);
    }
}

/// An option's value as it is stored.
trait Stored {
    fn number(self) -> u64;
    fn of_number(number: u64) -> Self;
}

macro_rules! stored {
    ($($of:ty: $value:ident => $to:expr, $number:ident => $from:expr;)*) => {
        $(impl Stored for $of {
            fn number(self) -> u64 {
                let $value = self;
                $to
            }

            fn of_number($number: u64) -> Self {
                $from
            }
        })*
    };
}

stored! {
    u64: value => value, number => number;
    bool: value => value.into(), number => number != 0;
    Span: value => value.0, number => Self(number);
    NameSet: value => value.0, number => Self(number);
}
