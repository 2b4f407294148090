//! Message and timer kinds, with their user-visible names.

use crate::named;

named! {
    /// A message kind. Variants are listed in the order of the on-screen legend. Do not change the discriminants,
    /// because they are included in each simulation run's hash.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    #[repr(u8)]
    pub enum Kind by name {
        /// Asks for votes in an epoch. (`MMonElection`, PROPOSE)
        Propose = 2 => "propose",
        /// Votes for a candidate. (`MMonElection`, ACK)
        Ack = 3 => "ack",
        /// Announces the leader and its quorum. (`MMonElection`, VICTORY)
        Victory = 4 => "victory",
        /// Rejects a candidate that lacks a required feature, which makes it exit. (`MMonElection`, NAK)
        Nak = 5 => "nak",
        /// Asks a peer for its state. (`MMonProbe`, PROBE)
        Probe = 0 => "probe",
        /// Reports the sender's monmap, quorum and Paxos versions. (`MMonProbe`, REPLY)
        ProbeReply = 1 => "probe_reply",
        /// Asks a peon for its Paxos state, and to promise to reject older proposals. (`MMonPaxos`, COLLECT)
        Collect = 6 => "collect",
        /// Answers a collect with the peon's Paxos state. (`MMonPaxos`, LAST)
        Last = 7 => "last",
        /// Proposes a value. (`MMonPaxos`, BEGIN)
        Begin = 11 => "begin",
        /// Accepts a proposed value. (`MMonPaxos`, ACCEPT)
        Accept = 12 => "accept",
        /// Announces committed versions. (`MMonPaxos`, COMMIT)
        Commit = 8 => "commit",
        /// Grants a read lease. (`MMonPaxos`, LEASE)
        Lease = 9 => "lease",
        /// Acknowledges a lease. (`MMonPaxos`, LEASE_ACK)
        LeaseAck = 10 => "lease_ack",
        /// A connectivity check, or the reply to one. (`MMonPing`)
        Ping = 16 => "ping",
        /// Requests or carries data for a synchronizing monitor. (`MMonSync`)
        Sync = 13 => "sync",
        /// Asks to be added to the monmap. (`MMonJoin`)
        Join = 14 => "join",
        /// Forwards a client's command to the leader. (`MForward`)
        Forward = 15 => "forward",
        /// Reports that a forwarded command has completed. (`MRoute`)
        Route = 17 => "route",
    }
}

impl Kind {
    pub const COUNT: usize = Self::ALL.len();
}

named! {
    /// A timer kind. A monitor has at most one timer of each kind. Add new variants at the end, because the
    /// discriminants are included in each simulation run's hash.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    #[repr(u8)]
    pub enum Timer by name {
        /// Restarts probing. (`mon_probe_timeout`)
        Probe => "probe",
        /// Ends an election round, for a candidate or for a monitor that acked one.
        Election => "election",
        /// Limits the leader's wait for replies to a collect.
        Collect => "collect",
        /// Makes the leader renew the peons' lease.
        LeaseRenew => "lease_renew",
        /// Limits the leader's wait for all peons to acknowledge a lease.
        LeaseAck => "lease_ack",
        /// Limits a peon's wait for the next lease.
        LeaseTimeout => "lease_timeout",
        /// Limits the leader's wait for all peons to accept a value.
        Accept => "accept",
        /// Limits a synchronizing monitor's wait for data from the peer whose store it is copying.
        Sync => "sync",
        /// Makes the modern elector check whether its peers still reply.
        Ping => "ping",
        /// Ends degraded stretch mode once a restored site has had time to recover.
        Recovery => "recovery",
        /// Ends a stretch cluster's wait for the OSDs of a silent site to be marked down.
        OsdGrace => "osd_grace",
    }
}
