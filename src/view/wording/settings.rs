//! The labels, descriptions, units and error messages of settings.

use monscope_core::mon::ElectionRule;
use monscope_core::mon::release::options::Unit;
use monscope_core::scenario::settings::{Group, Setting, SettingError};
use monscope_core::text::{Lang, Phrase};

/// Returns a setting's label. Ceph options and election rules keep their untranslated names.
pub fn setting_label(setting: Setting, lang: Lang) -> &'static str {
    match (setting, setting.option()) {
        (Setting::Rule(rule), _) => rule.name(),
        (_, Some(option)) => option.name,
        _ => lang.text(label_phrase(setting)),
    }
}

/// Returns a description of what a setting does.
pub fn setting_description(setting: Setting, lang: Lang) -> &'static str {
    lang.text(match setting.option() {
        Some(option) => option_description(option.name),
        None => description_phrase(setting),
    })
}

pub fn setting_unit(setting: Setting, lang: Lang) -> &'static str {
    match (setting, setting.option().map(|option| option.unit)) {
        (Setting::MinLatency | Setting::MaxLatency, _) => lang.text(Phrase::SetMillis),
        (Setting::Loss | Setting::Duplicate, _) => "%",
        (_, Some(Unit::Seconds)) => lang.text(Phrase::SetSeconds),
        // Show `×` only for the `_factor` options, which are multiples of `mon_lease`.
        (_, Some(Unit::Factor)) if setting_label(setting, lang).ends_with("_factor") => "×",
        _ => "",
    }
}

/// Returns the heading of a group of settings.
pub fn group_heading(group: Group, lang: Lang) -> &'static str {
    lang.text(group_phrase(group))
}

/// Returns the error message for an invalid setting.
pub fn describe_setting_error(error: &SettingError, lang: Lang) -> String {
    let format_with_name = |phrase: Phrase, name: &str| phrase.with("name", name).text(lang);
    match error {
        SettingError::InvalidNumber(lowest, highest, decimals) => {
            let phrase = if *decimals == 0 { Phrase::SetWrongWhole } else { Phrase::SetWrongNumber };
            phrase.with("lowest", lowest).with("highest", highest).text(lang)
        }
        SettingError::LatencyOrder => lang.text(Phrase::SetWrongOrder).to_owned(),
        SettingError::LossUnsupported => lang.text(Phrase::SetWrongLoss).to_owned(),
        SettingError::DuplicatesUnsupported => lang.text(Phrase::SetWrongDuplicate).to_owned(),
        SettingError::InvalidName(name) if name.is_empty() => lang.text(Phrase::SetWrongNoName).to_owned(),
        SettingError::InvalidName(name) => format_with_name(Phrase::SetWrongName, name),
        SettingError::DuplicateName(name) => format_with_name(Phrase::SetWrongTwice, name),
        SettingError::TooManyMonitors => lang.text(Phrase::SetWrongMany).to_owned(),
        SettingError::UnknownMonitor(name) => format_with_name(Phrase::SetWrongNobody, name),
    }
}

const fn group_phrase(group: Group) -> Phrase {
    match group {
        Group::Cluster => Phrase::SetGroupCluster,
        Group::Network => Phrase::SetGroupNetwork,
        Group::Elections => Phrase::SetGroupElections,
        Group::Scores => Phrase::SetGroupScores,
        Group::Sync => Phrase::SetGroupSync,
        Group::Founding => Phrase::SetGroupFounding,
        Group::Sites => Phrase::SetGroupSites,
        Group::Clocks => Phrase::SetGroupClocks,
        Group::Rules => Phrase::SetGroupRules,
        Group::Idle => Phrase::SetGroupIdle,
    }
}

const fn label_phrase(setting: Setting) -> Phrase {
    match setting {
        Setting::Monitors => Phrase::SetNameMonitors,
        Setting::Names => Phrase::SetNameNames,
        Setting::Edition => Phrase::SetNameEdition,
        Setting::Strategy => Phrase::SetNameStrategy,
        Setting::Seed => Phrase::SetNameSeed,
        Setting::MinLatency => Phrase::SetNameShortest,
        Setting::MaxLatency => Phrase::SetNameLongest,
        Setting::Session => Phrase::SetNameSession,
        Setting::Loss => Phrase::SetNameLoss,
        Setting::Duplicate => Phrase::SetNameDuplicate,
        Setting::Option(_) | Setting::Rule(_) => Phrase::SetNothing,
    }
}

const fn description_phrase(setting: Setting) -> Phrase {
    match setting {
        Setting::Monitors => Phrase::SetDoesMonitors,
        Setting::Names => Phrase::SetDoesNames,
        Setting::Edition => Phrase::SetDoesEdition,
        Setting::Strategy => Phrase::SetDoesStrategy,
        Setting::Seed => Phrase::SetDoesSeed,
        Setting::MinLatency => Phrase::SetDoesShortest,
        Setting::MaxLatency => Phrase::SetDoesLongest,
        Setting::Session => Phrase::SetDoesSession,
        Setting::Loss => Phrase::SetDoesLoss,
        Setting::Duplicate => Phrase::SetDoesDuplicate,
        Setting::Rule(ElectionRule::Majority) => Phrase::SetDoesMajority,
        Setting::Rule(ElectionRule::WaitForAll) => Phrase::SetDoesWaitForAll,
        Setting::Rule(ElectionRule::VoterGrace) => Phrase::SetDoesVoterGrace,
        Setting::Rule(ElectionRule::AdmitOutsider) => Phrase::SetDoesAdmitOutsider,
        Setting::Option(_) => Phrase::SetNothing,
    }
}

fn option_description(name: &str) -> Phrase {
    match name {
        "mon_election_timeout" => Phrase::SetDoesMonElectionTimeout,
        "mon_lease" => Phrase::SetDoesMonLease,
        "mon_lease_renew_interval_factor" => Phrase::SetDoesMonLeaseRenewIntervalFactor,
        "mon_lease_ack_timeout_factor" => Phrase::SetDoesMonLeaseAckTimeoutFactor,
        "mon_accept_timeout_factor" => Phrase::SetDoesMonAcceptTimeoutFactor,
        "mon_probe_timeout" => Phrase::SetDoesMonProbeTimeout,
        "mon_elector_ping_timeout" => Phrase::SetDoesMonElectorPingTimeout,
        "mon_elector_ping_divisor" => Phrase::SetDoesMonElectorPingDivisor,
        "mon_con_tracker_score_halflife" => Phrase::SetDoesMonConTrackerScoreHalflife,
        "mon_con_tracker_persist_interval" => Phrase::SetDoesMonConTrackerPersistInterval,
        "mon_elector_ignore_propose_margin" => Phrase::SetDoesMonElectorIgnoreProposeMargin,
        "mon_netsplit_grace_period" => Phrase::SetDoesMonNetsplitGracePeriod,
        "paxos_max_join_drift" => Phrase::SetDoesPaxosMaxJoinDrift,
        "mon_sync_timeout" => Phrase::SetDoesMonSyncTimeout,
        "mon_sync_max_payload_size" => Phrase::SetDoesMonSyncMaxPayloadSize,
        "mon_sync_max_payload_keys" => Phrase::SetDoesMonSyncMaxPayloadKeys,
        "mon_tick_interval" => Phrase::SetDoesMonTickInterval,
        "paxos_min" => Phrase::SetDoesPaxosMin,
        "paxos_trim_min" => Phrase::SetDoesPaxosTrimMin,
        "paxos_trim_max" => Phrase::SetDoesPaxosTrimMax,
        "mon_initial_members" => Phrase::SetDoesMonInitialMembers,
        "mon_force_quorum_join" => Phrase::SetDoesMonForceQuorumJoin,
        "mon_stretch_recovery_min_wait" => Phrase::SetDoesMonStretchRecoveryMinWait,
        "mon_stretch_cluster_recovery_ratio" => Phrase::SetDoesMonStretchClusterRecoveryRatio,
        "mon_election_default_strategy" => Phrase::SetDoesMonElectionDefaultStrategy,
        "mon_compact_on_bootstrap" => Phrase::SetDoesMonCompactOnBootstrap,
        "mon_clock_drift_allowed" => Phrase::SetDoesMonClockDriftAllowed,
        "mon_clock_drift_warn_backoff" => Phrase::SetDoesMonClockDriftWarnBackoff,
        "mon_timecheck_interval" => Phrase::SetDoesMonTimecheckInterval,
        "mon_timecheck_skew_interval" => Phrase::SetDoesMonTimecheckSkewInterval,
        "paxos_propose_interval" => Phrase::SetDoesPaxosProposeInterval,
        "paxos_min_wait" => Phrase::SetDoesPaxosMinWait,
        _ => Phrase::SetNothing,
    }
}
