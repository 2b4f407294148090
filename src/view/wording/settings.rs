//! The labels, descriptions, units and error messages of settings.

use monscope_core::mon::ElectionRule;
use monscope_core::mon::release::options::Unit;
use monscope_core::scenario::settings::{Group, Setting, SettingError};
use monscope_core::text::{Lang, Phrase};

use crate::phrase;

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
        (Setting::MinLatency | Setting::MaxLatency, _) => lang.text(phrase::SetMillis),
        (Setting::Loss | Setting::Duplicate, _) => "%",
        (_, Some(Unit::Seconds)) => lang.text(phrase::SetSeconds),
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
            let phrase = if *decimals == 0 { phrase::SetWrongWhole } else { phrase::SetWrongNumber };
            phrase.with("lowest", lowest).with("highest", highest).text(lang)
        }
        SettingError::LatencyOrder => lang.text(phrase::SetWrongOrder).to_owned(),
        SettingError::LossUnsupported => lang.text(phrase::SetWrongLoss).to_owned(),
        SettingError::DuplicatesUnsupported => lang.text(phrase::SetWrongDuplicate).to_owned(),
        SettingError::InvalidName(name) if name.is_empty() => lang.text(phrase::SetWrongNoName).to_owned(),
        SettingError::InvalidName(name) => format_with_name(phrase::SetWrongName, name),
        SettingError::DuplicateName(name) => format_with_name(phrase::SetWrongTwice, name),
        SettingError::TooManyMonitors => lang.text(phrase::SetWrongMany).to_owned(),
        SettingError::UnknownMonitor(name) => format_with_name(phrase::SetWrongNobody, name),
    }
}

const fn group_phrase(group: Group) -> Phrase {
    match group {
        Group::Cluster => phrase::SetGroupCluster,
        Group::Network => phrase::SetGroupNetwork,
        Group::Elections => phrase::SetGroupElections,
        Group::Scores => phrase::SetGroupScores,
        Group::Sync => phrase::SetGroupSync,
        Group::Founding => phrase::SetGroupFounding,
        Group::Sites => phrase::SetGroupSites,
        Group::Clocks => phrase::SetGroupClocks,
        Group::Rules => phrase::SetGroupRules,
        Group::Idle => phrase::SetGroupIdle,
    }
}

const fn label_phrase(setting: Setting) -> Phrase {
    match setting {
        Setting::Monitors => phrase::SetNameMonitors,
        Setting::Names => phrase::SetNameNames,
        Setting::Edition => phrase::SetNameEdition,
        Setting::Strategy => phrase::SetNameStrategy,
        Setting::Seed => phrase::SetNameSeed,
        Setting::MinLatency => phrase::SetNameShortest,
        Setting::MaxLatency => phrase::SetNameLongest,
        Setting::Session => phrase::SetNameSession,
        Setting::Loss => phrase::SetNameLoss,
        Setting::Duplicate => phrase::SetNameDuplicate,
        Setting::Option(_) | Setting::Rule(_) => phrase::SetNothing,
    }
}

const fn description_phrase(setting: Setting) -> Phrase {
    match setting {
        Setting::Monitors => phrase::SetDoesMonitors,
        Setting::Names => phrase::SetDoesNames,
        Setting::Edition => phrase::SetDoesEdition,
        Setting::Strategy => phrase::SetDoesStrategy,
        Setting::Seed => phrase::SetDoesSeed,
        Setting::MinLatency => phrase::SetDoesShortest,
        Setting::MaxLatency => phrase::SetDoesLongest,
        Setting::Session => phrase::SetDoesSession,
        Setting::Loss => phrase::SetDoesLoss,
        Setting::Duplicate => phrase::SetDoesDuplicate,
        Setting::Rule(ElectionRule::Majority) => phrase::SetDoesMajority,
        Setting::Rule(ElectionRule::WaitForAll) => phrase::SetDoesWaitForAll,
        Setting::Rule(ElectionRule::VoterGrace) => phrase::SetDoesVoterGrace,
        Setting::Rule(ElectionRule::AdmitOutsider) => phrase::SetDoesAdmitOutsider,
        Setting::Option(_) => phrase::SetNothing,
    }
}

fn option_description(name: &str) -> Phrase {
    match name {
        "mon_election_timeout" => phrase::SetDoesMonElectionTimeout,
        "mon_lease" => phrase::SetDoesMonLease,
        "mon_lease_renew_interval_factor" => phrase::SetDoesMonLeaseRenewIntervalFactor,
        "mon_lease_ack_timeout_factor" => phrase::SetDoesMonLeaseAckTimeoutFactor,
        "mon_accept_timeout_factor" => phrase::SetDoesMonAcceptTimeoutFactor,
        "mon_probe_timeout" => phrase::SetDoesMonProbeTimeout,
        "mon_elector_ping_timeout" => phrase::SetDoesMonElectorPingTimeout,
        "mon_elector_ping_divisor" => phrase::SetDoesMonElectorPingDivisor,
        "mon_con_tracker_score_halflife" => phrase::SetDoesMonConTrackerScoreHalflife,
        "mon_con_tracker_persist_interval" => phrase::SetDoesMonConTrackerPersistInterval,
        "mon_elector_ignore_propose_margin" => phrase::SetDoesMonElectorIgnoreProposeMargin,
        "mon_netsplit_grace_period" => phrase::SetDoesMonNetsplitGracePeriod,
        "paxos_max_join_drift" => phrase::SetDoesPaxosMaxJoinDrift,
        "mon_sync_timeout" => phrase::SetDoesMonSyncTimeout,
        "mon_sync_max_payload_size" => phrase::SetDoesMonSyncMaxPayloadSize,
        "mon_sync_max_payload_keys" => phrase::SetDoesMonSyncMaxPayloadKeys,
        "mon_tick_interval" => phrase::SetDoesMonTickInterval,
        "paxos_min" => phrase::SetDoesPaxosMin,
        "paxos_trim_min" => phrase::SetDoesPaxosTrimMin,
        "paxos_trim_max" => phrase::SetDoesPaxosTrimMax,
        "mon_initial_members" => phrase::SetDoesMonInitialMembers,
        "mon_force_quorum_join" => phrase::SetDoesMonForceQuorumJoin,
        "mon_stretch_recovery_min_wait" => phrase::SetDoesMonStretchRecoveryMinWait,
        "mon_stretch_cluster_recovery_ratio" => phrase::SetDoesMonStretchClusterRecoveryRatio,
        "mon_election_default_strategy" => phrase::SetDoesMonElectionDefaultStrategy,
        "mon_compact_on_bootstrap" => phrase::SetDoesMonCompactOnBootstrap,
        "mon_clock_drift_allowed" => phrase::SetDoesMonClockDriftAllowed,
        "mon_clock_drift_warn_backoff" => phrase::SetDoesMonClockDriftWarnBackoff,
        "mon_timecheck_interval" => phrase::SetDoesMonTimecheckInterval,
        "mon_timecheck_skew_interval" => phrase::SetDoesMonTimecheckSkewInterval,
        "paxos_propose_interval" => phrase::SetDoesPaxosProposeInterval,
        "paxos_min_wait" => phrase::SetDoesPaxosMinWait,
        _ => phrase::SetNothing,
    }
}
