//! Ceph's configuration options and their defaults, which are the same in both editions. An option has no effect in an
//! edition that lacks it.

use crate::Span;
use crate::monmap::NameSet;

macro_rules! options {
    ($( $( #[$attr:meta] )* $name:ident : $type:ty = $default:expr, $unit:ident $( $idle:ident )? ; )+) => {
        /// A monitor's Ceph options. Factors are stored in thousandths. Some options have no effect on the simulation:
        /// see [`OptionInfo::idle`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub struct Options { $( $( #[$attr] )* pub $name: $type, )+ }

        impl Default for Options {
            fn default() -> Self {
                Self { $( $name: $default, )+ }
            }
        }

        /// Metadata for every option, in declaration order.
        pub const OPTIONS: &[OptionInfo] = &[$(
            OptionInfo {
                name: stringify!($name),
                unit: Unit::$unit,
                idle: !stringify!($( $idle )?).is_empty(),
                get: |options| options.$name.to_raw(),
                set: |options, value| options.$name = <$type>::from_raw(value),
            },
        )+];
    };
}

options! {
    /// How long a candidate waits for acks. A monitor that has acked another waits one second longer.
    mon_election_timeout: Span = Span::from_secs(5), Seconds;
    /// The duration of a lease.
    mon_lease: Span = Span::from_secs(5), Seconds;
    /// The interval between lease renewals, in thousandths of `mon_lease`.
    mon_lease_renew_interval_factor: u64 = 600, Factor;
    /// How long the leader waits for lease acks, and a peon for a lease, in thousandths of `mon_lease`.
    mon_lease_ack_timeout_factor: u64 = 2_000, Factor;
    /// How long the leader waits for replies to a Paxos collect or begin message, in thousandths of `mon_lease`.
    mon_accept_timeout_factor: u64 = 2_000, Factor;
    /// How long a probing monitor waits before it bootstraps again.
    mon_probe_timeout: Span = Span::from_secs(2), Seconds;
    /// How long a synchronizing monitor waits for its provider. The provider keeps the session for twice as long.
    mon_sync_timeout: Span = Span::from_secs(60), Seconds;
    /// The maximum size of a sync chunk, in bytes.
    mon_sync_max_payload_size: u64 = 1 << 20, Count;
    /// The maximum number of keys in a sync chunk. Each version counts as one key.
    mon_sync_max_payload_keys: u64 = 2_000, Count;
    /// The number of versions by which a monitor may lag and still join an election without synchronizing.
    paxos_max_join_drift: u64 = 10, Count;
    /// The interval of the monitor's periodic tick, at which a sync provider discards expired sync sessions. A tick
    /// never starts an election.
    mon_tick_interval: Span = Span::from_secs(5), Seconds;
    /// The monitors that may form a new cluster's first quorum. An empty set allows every monitor in the initial
    /// monmap.
    mon_initial_members: NameSet = NameSet::EMPTY, Names;
    /// Whether a monitor starts even though it has been removed from the monmap.
    mon_force_quorum_join: bool = false, Flag;
    /// Whether to compact the store on bootstrap. Has no effect, because the store's size is not simulated.
    mon_compact_on_bootstrap: bool = false, Flag idle;
    /// The largest difference from the leader's clock that raises no warning.
    mon_clock_drift_allowed: Span = Span::from_ms(50), Seconds;
    /// The backoff factor for clock drift warnings. Has no effect, because those log messages are not simulated.
    mon_clock_drift_warn_backoff: u64 = 5_000, Factor idle;
    /// How often the leader compares the monitors' clocks.
    mon_timecheck_interval: Span = Span::from_secs(300), Seconds;
    /// The delay before the next time check after one that found skew. Each further check that finds skew adds this
    /// amount to the delay.
    mon_timecheck_skew_interval: Span = Span::from_secs(30), Seconds;
    /// How long to batch updates before proposing them. Has no effect, because the simulator proposes each update
    /// immediately as its own version.
    paxos_propose_interval: Span = Span::from_secs(1), Seconds idle;
    /// The minimum delay before a proposal. Has no effect, because the simulator does not delay proposals.
    paxos_min_wait: Span = Span::from_ms(50), Seconds idle;
    /// The minimum number of versions to keep.
    paxos_min: u64 = 500, Count;
    /// The number of versions beyond `paxos_min` that may accumulate before a trim.
    paxos_trim_min: u64 = 250, Count;
    /// The maximum number of versions to trim at once.
    paxos_trim_max: u64 = 500, Count;
    /// The election strategy of a new cluster, as Ceph's numeric code. Ignored if the scenario sets a strategy.
    mon_election_default_strategy: u64 = 1, Strategy;
    /// How long a peer may fail to answer pings before it is considered dead.
    mon_elector_ping_timeout: Span = Span::from_secs(2), Seconds;
    /// The number of pings per `mon_elector_ping_timeout`. The simulator keeps the interval at 10 ms or more.
    mon_elector_ping_divisor: u64 = 2, Count;
    /// The half-life of connection scores. A larger value makes them change more slowly.
    mon_con_tracker_score_halflife: Span = Span::from_secs(43_200), Seconds;
    /// The number of updates to a monitor's own report between writes of the scores to disk.
    mon_con_tracker_persist_interval: u64 = 10, Count;
    /// The score advantage, in millionths, that another leader must have before a proposal from outside the quorum
    /// starts an election.
    mon_elector_ignore_propose_margin: u64 = 500, Margin;
    /// How long a netsplit must last before it is reported.
    mon_netsplit_grace_period: Span = Span::from_secs(9), Seconds;
    /// The fraction of OSDs, in thousandths, that must be up for a stretch cluster to recover. All OSDs are assumed to
    /// return with their site, so the only effect is that a ratio of 1 or more prevents recovery.
    mon_stretch_cluster_recovery_ratio: u64 = 600, Factor;
    /// The minimum time that a stretch cluster takes to recover a restored site.
    mon_stretch_recovery_min_wait: Span = Span::from_secs(15), Seconds;
}

/// The type of an option's value, which determines how it is encoded as a `u64`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Seconds; stored in microseconds.
    Seconds,
    /// A plain factor; stored in thousandths.
    Factor,
    Count,
    /// A score difference; stored in millionths.
    Margin,
    /// A boolean; stored as 0 or 1.
    Flag,
    /// Monitor names; stored as a bit mask indexed by monitor id.
    Names,
    Strategy,
}

/// An option's name, unit and accessors.
#[derive(Clone, Copy, Debug)]
pub struct OptionInfo {
    pub name: &'static str,
    pub unit: Unit,
    /// Whether the option is accepted but has no effect. Its field in [`Options`] explains why.
    pub idle: bool,
    get: fn(&Options) -> u64,
    set: fn(&mut Options, u64),
}

impl OptionInfo {
    /// Returns the option's raw value, encoded according to its [`Unit`].
    pub fn get(&self, options: &Options) -> u64 {
        (self.get)(options)
    }

    /// Sets the option's raw value, encoded according to its [`Unit`].
    pub fn set(&self, options: &mut Options, value: u64) {
        (self.set)(options, value);
    }
}

/// Converts an option's value to and from its raw `u64` encoding.
trait RawValue {
    fn to_raw(self) -> u64;
    fn from_raw(number: u64) -> Self;
}

/// Implements `RawValue` for each type, given the expressions that encode and decode it.
macro_rules! stored {
    ($($type:ty: $value:ident => $to:expr, $number:ident => $from:expr;)*) => {
        $(impl RawValue for $type {
            fn to_raw(self) -> u64 {
                let $value = self;
                $to
            }

            fn from_raw($number: u64) -> Self {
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
