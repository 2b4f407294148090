//! The causes that a finding can have.

use crate::mon::named;

named! {
    /// Each cause has one rule. Its id appears in JSON output, so it must not change.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Cause by id {
        // Health checks.
        DiskCritical => "disk_critical",
        DiskLow => "disk_low",
        StoreLarge => "store_large",
        Netsplit => "netsplit",
        HealthCheck => "health_check",
        // Clocks.
        LeaderClockSkew => "leader_clock_skew",
        ClockSkew => "clock_skew",
        ExpiredLeases => "expired_leases",
        // Fatal errors.
        Removed => "removed",
        NotAMember => "not_a_member",
        DiskFull => "disk_full",
        StoreLocked => "store_locked",
        StorePermissions => "store_permissions",
        StoreCorrupt => "store_corrupt",
        StoreMissing => "store_missing",
        StoreUnreadable => "store_unreadable",
        AddressMissing => "address_missing",
        AddressInUse => "address_in_use",
        BindFailed => "bind_failed",
        NoAddress => "no_address",
        BadMonHost => "bad_mon_host",
        UpgradeTooFar => "upgrade_too_far",
        TooOld => "too_old",
        // Processes and clients.
        OutOfMemory => "out_of_memory",
        CrashLoop => "crash_loop",
        Crashed => "crashed",
        Stopped => "stopped",
        Hung => "hung",
        Isolated => "isolated",
        Absent => "absent",
        Unresponsive => "unresponsive",
        AbsentUnnamed => "absent_unnamed",
        ClientTimeout => "client_timeout",
        ClientDenied => "client_denied",
        Disagreement => "disagreement",
        // Joining the quorum.
        NoLocation => "no_location",
        WrongFsid => "wrong_fsid",
        OwnCluster => "own_cluster",
        WrongKey => "wrong_key",
        Loopback => "loopback",
        AddressChanged => "address_changed",
        NotInMonmap => "not_in_monmap",
        EndlessSync => "endless_sync",
        Synchronizing => "synchronizing",
        Joining => "joining",
        QuorumExit => "quorum_exit",
        // The network.
        BrokenLink => "broken_link",
        Mtu => "mtu",
        LeftElection => "left_election",
        StaleMonmap => "stale_monmap",
        Partition => "partition",
        Unreachable => "unreachable",
        NoLeader => "no_leader",
        RepeatedElections => "repeated_elections",
        // Election settings.
        OneEligibleLeader => "one_eligible_leader",
        // Delays, past faults and maintenance.
        StoreMismatch => "store_mismatch",
        Slow => "slow",
        EarlierOutOfMemory => "earlier_out_of_memory",
        EarlierCrash => "earlier_crash",
        Flapping => "flapping",
        Interruption => "interruption",
        EarlierBrokenLink => "earlier_broken_link",
        OtherErrors => "other_errors",
        Unrecognized => "unrecognized",
        Maintenance => "maintenance",
        EarlierOutage => "earlier_outage",
        MonitorAdded => "monitor_added",
        MonitorRemoved => "monitor_removed",
        ElectionSettings => "election_settings",
    }
}
