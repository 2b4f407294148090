//! The second half of the branch table: the modern edition, followed by additions to both editions.
//! [`super::table`] describes the columns.

/// Invokes the macro `$table` with the given rows, followed by the rows in this file.
macro_rules! and_modern {
    ($table:ident { $($before:tt)* }) => { $table! { $($before)*
    // The modern `ElectionLogic`. A-CONN-2-ON records that the A-CONN-2 check ran and let the proposal through.
    AInit "A-INIT" "ElectionLogic::init" {
        AInit1 "A-INIT-1" Step (stored_epoch: Int);
        AInit2 "A-INIT-2" Step (epoch: Int);
        AInit3 "A-INIT-3" Step (epoch: Int);
        AInit4 "A-INIT-4" Step (epoch: Int);
    }
    ABump "A-BUMP" "ElectionLogic::bump_epoch" {
        ABump1 "A-BUMP-1" Step (epoch: Int, new_epoch: Int);
        ABump2 "A-BUMP-2" Step (epoch: Int);
        ABump3 "A-BUMP-3" Step (epoch: Int);
        ABump4 "A-BUMP-4" Step (epoch: Int);
        ABump5 "A-BUMP-5" Step (); ABump6 "A-BUMP-6" Step ();
    }
    AClear "A-CLEAR" "ElectionLogic::clear_live_election_state" { AClear "A-CLEAR" Step (); }
    AStable "A-STABLE" "ElectionLogic::reset_stable_tracker" { AStable "A-STABLE" Step (); }
    AStandalone "A-STANDALONE" "ElectionLogic::declare_standalone_victory" {
        AStandalone "A-STANDALONE" Step (monitors: Int, rank: Int);
    }
    AScore "A-SCORE" "ElectionLogic::connectivity_election_score" {
        AScore "A-SCORE" Step (rank: Int, score: Score, stable: Int);
    }
    AStart "A-START" "ElectionLogic::start" {
        AStart1 "A-START-1" Step (); AStart2 "A-START-2" Step (); AStart3 "A-START-3" Step ();
        AStart4a "A-START-4a" Step (epoch: Int);
        AStart4b "A-START-4b" Step Else (epoch: Int);
        AStart5 "A-START-5" Step (rank: Int);
        AStart6 "A-START-6" Step (); AStart7 "A-START-7" Step ();
        AStart8 "A-START-8" Step (epoch: Int, to: Set);
        AStart9 "A-START-9" Step ();
    }
    ADefer "A-DEFER" "ElectionLogic::defer" {
        ADefer1 "A-DEFER-1" Step (to: Int, rank: Int, disallowed: Set);
        ADefer2 "A-DEFER-2" Step (acked_me: Set);
        ADefer3 "A-DEFER-3" Step (leader_acked: Int);
        ADefer4 "A-DEFER-4" Step (to: Int, epoch: Int);
    }
    AEnd "A-END" "ElectionLogic::end_election_period" {
        AEnd1 "A-END-1" Choice (acked_me: Set, needed: Int) => "wins";
        AEnd2a "A-END-2a" Choice Else (acked_me: Set, needed: Int) => "starts a new round";
        AEnd2b "A-END-2b" Choice Else (acked_me: Set, needed: Int) => "probes";
    }
    AVic "A-VIC" "ElectionLogic::declare_victory" {
        AVic1 "A-VIC-1" Step (rank: Int);
        AVic2 "A-VIC-2" Step ();
        AVic3 "A-VIC-3" Step (quorum: Set);
        AVic4 "A-VIC-4" Step (epoch: Int);
        AVic5 "A-VIC-5" Step (epoch: Int);
        AVic6 "A-VIC-6" Step (epoch: Int, quorum: Set);
    }
    AProp "A-PROP" "ElectionLogic::receive_propose" {
        AProp0 "A-PROP-0" Choice (from: Int, rank: Int) => "ignored";
        AProp1 "A-PROP-1" Step (strategy: Int);
    }
    APrefix "A-PREFIX" "ElectionLogic::propose_classic_prefix" {
        APrefix1 "A-PREFIX-1" Choice (message_epoch: Int, epoch: Int);
        APrefix2a "A-PREFIX-2a" Choice Else (message_epoch: Int, epoch: Int, quorum: Set)
            => "calls an election to let it join";
        APrefix2b "A-PREFIX-2b" Choice Else (message_epoch: Int, epoch: Int, quorum: Set) => "ignored, stale";
        APrefix3 "A-PREFIX-3" Step Else (epoch: Int);
    }
    AClassic "A-CLASSIC" "ElectionLogic::propose_classic_handler" {
        AClassic1a "A-CLASSIC-1a" Choice (rank: Int, from: Int, leader_acked: Int)
            => "ignored, has acked a better candidate";
        AClassic1b "A-CLASSIC-1b" Choice Else (rank: Int, from: Int) => "calls an election";
        AClassic1c "A-CLASSIC-1c" Choice Else (rank: Int, from: Int) => "already a candidate";
        AClassic2a "A-CLASSIC-2a" Choice Else (rank: Int, from: Int, leader_acked: Int) => "acked";
        AClassic2b "A-CLASSIC-2b" Choice Else (rank: Int, from: Int, leader_acked: Int) => "keeps its vote";
    }
    ADisallow "A-DISALLOW" "ElectionLogic::propose_disallow_handler" {
        ADisallow1a "A-DISALLOW-1a" Choice (from: Int, leader_acked: Int, disallowed: Set)
            => "ignored, has acked a better candidate";
        ADisallow1b "A-DISALLOW-1b" Choice Else (rank: Int, from: Int, disallowed: Set) => "calls an election";
        ADisallow1c "A-DISALLOW-1c" Choice Else (rank: Int, from: Int, disallowed: Set) => "already a candidate";
        ADisallow2 "A-DISALLOW-2" Choice Else (from: Int, leader_acked: Int, disallowed: Set) => "acked";
        ADisallow3 "A-DISALLOW-3" Choice Else (from: Int, leader_acked: Int, disallowed: Set) => "ignored";
    }
    AConn "A-CONN" "ElectionLogic::propose_connectivity_handler" {
        AConn1 "A-CONN-1" Choice (from: Int, tiebreaker: Int, marked_down: Set) => "ignored";
        AConn2 "A-CONN-2" Choice (best_scorer: Int, last_voted_for: Int, ahead: Score) => "ignored";
        AConn2On "A-CONN-2-ON" Step (best_scorer: Int, last_voted_for: Int, ahead: Score);
        AConn3 "A-CONN-3" Choice (message_epoch: Int, epoch: Int);
        AConn4a "A-CONN-4a" Choice Else (message_epoch: Int, epoch: Int, quorum: Set)
            => "calls an election to let it join";
        AConn4b "A-CONN-4b" Choice Else (message_epoch: Int, epoch: Int, quorum: Set) => "ignored, stale";
        AConn5 "A-CONN-5" Step (mine: Score, theirs: Score, lead: Score);
        AConn6a "A-CONN-6a" Choice (leader_acked: Int, lead: Score, theirs: Score)
            => "ignored, has acked a better candidate";
        AConn6b "A-CONN-6b" Choice Else (from: Int, mine: Score, theirs: Score) => "calls an election";
        AConn6c "A-CONN-6c" Choice Else (from: Int, mine: Score, theirs: Score) => "already a candidate";
        AConn7a "A-CONN-7a" Choice Else (from: Int, leader_acked: Int, theirs: Score) => "acked";
        AConn7b1 "A-CONN-7b1" Choice Else (leader_acked: Int, theirs: Score, lead: Score) => "acked";
        AConn7b2 "A-CONN-7b2" Choice Else (leader_acked: Int, theirs: Score, lead: Score) => "starts a new round";
        AConn7b3 "A-CONN-7b3" Choice Else (leader_acked: Int, theirs: Score, lead: Score) => "keeps its vote";
        AConn8 "A-CONN-8" Choice Else (mine: Score, theirs: Score, lead: Score) => "ignored";
    }
    ACbump "A-CBUMP" "ElectionLogic::connectivity_bump_epoch_in_election" {
        ACbump1 "A-CBUMP-1" Step Assert (message_epoch: Int, epoch: Int);
        ACbump2 "A-CBUMP-2" Step (epoch: Int);
        ACbump3 "A-CBUMP-3" Step ();
        ACbump4 "A-CBUMP-4" Step (mine: Score, lead: Score, leader_acked: Int);
    }
    AAck "A-ACK" "ElectionLogic::receive_ack" {
        AAck1 "A-ACK-1" Step Assert (message_epoch: Int);
        AAck2 "A-ACK-2" Choice (message_epoch: Int, epoch: Int) => "newer epoch: starts a new election";
        AAck3 "A-ACK-3" Choice (acked_me: Set, monitors: Int) => VOTE;
        AAck4 "A-ACK-4" Choice Else (leader_acked: Int) => "ignored";
    }
    AClaim "A-CLAIM" "ElectionLogic::receive_victory_claim" {
        AClaim1 "A-CLAIM-1" Step (from: Int, makes_sense: Int);
        AClaim2 "A-CLAIM-2" Step (last_election_winner: Int, last_voted_for: Int);
        AClaim3 "A-CLAIM-3" Choice (from: Int, message_epoch: Int, epoch: Int) => "starts a new round";
        AClaim4 "A-CLAIM-4" Choice (message_epoch: Int, epoch: Int) => "unexpected epoch: starts a new election";
        AClaim5 "A-CLAIM-5" Choice Else (message_epoch: Int, epoch: Int) => "now a peon";
    }
    Removed "C3" "ConnectionTracker::notify_rank_removed" { C3 "C3" Step (removed: Int, rank: Int); }

    // The modern `Elector`.
    Gate4 "B2" "Elector::dispatch" {
        B2Strategy "B2-4" Choice (theirs: Int, mine: Int) => "dropped, different strategy";
        B2Merge "B2-5" Step (replaced: Set, created: Set);
    }
    B3 "B3" "Elector::handle_propose" {
        B3Epoch "B3-1" Step Assert (message_epoch: Int);
        B3Con "B3-2" Choice (features: Int, required: Int) => "sends a nak";
        B3Mon "B3-4" Choice (features: Int, required: Int) => "sends a nak";
    }
    B4 "B4" "Elector::message_victory" {
        B4Features "B4-1" Step (quorum: Set, release: Int);
        B4Send "B4-3" Step (to: Set);
        B4Win "B4-4" Step (epoch: Int, quorum: Set);
    }
    B5 "B5" "Elector::handle_ack" {
        B5Epoch "B5-1" Step Assert (message_epoch: Int, epoch: Int);
        B5Con "B5-2" Choice (features: Int, required: Int) => "ignored, missing feature";
        B5Mon "B5-3" Choice (features: Int, required: Int) => "ignored, missing feature";
    }
    B6 "B6" "Elector::handle_victory" {
        B6Lose "B6-3" Step (leader: Int, quorum: Set);
        B6Commands "B6-5" Step ();
    }
    B9 "B9-BEGIN" "Elector::begin_peer_ping" {
        B9Pending "B9-BEGIN-3" Step (peer: Int);
        B9Begin "B9-BEGIN-5" Step (peer: Int);
    }
    B9SendPing "B9-SEND" "Elector::send_peer_ping" { B9Gone "B9-SEND-1" Step (peer: Int); }
    B9PingCheck "B9-CHECK" "Elector::ping_check" {
        B9CheckStop "B9-CHECK-1" Step (peer: Int);
        B9CheckDead "B9-CHECK-2" Choice (peer: Int, silence: Int) => "no reply: lowers the peer's score";
        B9CheckAsk "B9-CHECK-3" Step (peer: Int);
    }
    B9DeadPing "B9-DEAD" "Elector::dead_ping" {
        B9DeadStop "B9-DEAD-1" Step (peer: Int);
        B9Dead "B9-DEAD-2" Choice (peer: Int, silence: Int) => "no reply: lowers the peer's score";
    }
    B9Ping "B9-PING" "Elector::handle_ping" {
        B9Unknown "B9-PING-1" Choice () => "dropped, unknown address";
        B9Answer "B9-PING-4" Step (peer: Int);
        B9Late "B9-REPLY-1" Choice (peer: Int) => "ignored";
        B9Live "B9-REPLY-2" Step (peer: Int, units: Int);
        B9Again "B9-REPLY-4" Step (peer: Int);
    }
    RequestRules "REQUEST-RULES" "MonmapMonitor::prepare_command" {
        RequestRules1 "REQUEST-RULES-1" Choice (strategy: Int) => "already in the monmap";
        RequestRules2 "REQUEST-RULES-2" Choice Else (strategy: Int, disallowed: Set) => "proposes a new monmap";
    }
    Renumber "C2" "ConnectionTracker::notify_rank_changed" { C2 "C2" Step (rank: Int); }

    // Additions to both editions. Append new ids at the end.
    Gate { Gate1 "GATE-1" Choice (); }
    Reset { MonReset3 "MON-RESET-3" Step (); }
    FinishElection { FinishElection3 "FINISH-ELECTION-3" Step (); }
    Preinit { PreinitSync "PREINIT-SYNC" Step (floor: Int); }
    HandleCollect {
        HandleCollect5 "HANDLE-COLLECT-5" Step (first_committed: Int, last_committed: Int);
        HandleCollect7 "HANDLE-COLLECT-7" Step (accepted_pn: Int);
    }
    StoreState "STORE" "Paxos::store_state" {
        StoreApply "STORE" Step (from: Int, to: Int);
        StoreGap "STORE-GAP" Step (from: Int, last_committed: Int);
        StoreOld "STORE-OLD" Step (to: Int, last_committed: Int);
    }
    B3 { B3Logic "B3-5" Step (has_scores: Int); }
    B5 { B5Features "B5-4" Step (from: Int); }
    B9 { B9Already "B9-BEGIN-2" Step (peer: Int); }
    B9SendPing { B9Send "B9-SEND-2" Step (peer: Int); }
    B9PingCheck { B9CheckAgain "B9-CHECK-4" Step (peer: Int); }
    B9BeginDead "B9-BEGIN-DEAD" "Elector::begin_dead_ping" {
        B9StillDead "B9-BEGIN-DEAD-1" Step (peer: Int);
        B9BeginDead "B9-BEGIN-DEAD-2" Step (peer: Int);
    }
    B9Ping { B9Stale "B9-REPLY-3" Step (peer: Int); }
    B9Pending "B9-PENDING" "Elector::process_pending_pings" { B9Waiting "B9-PENDING" Step (pending: Set); }
    Strategy "C1" "Elector::notify_strategy_maybe_changed" { C1 "C1" Step (old_strategy: Int, strategy: Int); }
    Renumber { C2Same "C2-SAME" Step (rank: Int); }
    TrackerEpoch "D2-EPOCH" "ConnectionTracker::increase_epoch" {
        D2Epoch "D2-EPOCH" Step (epoch: Int);
        D2EpochOld "D2-EPOCH-OLD" Step (epoch: Int, tracker_epoch: Int);
    }
    TrackerLive "D2-LIVE" "ConnectionTracker::report_live_connection" {
        D2Live "D2-LIVE" Step (peer: Int, score: Score, version: Int);
        D2Own "D2-OWN" Step (peer: Int);
    }
    TrackerDead "D2-DEAD" "ConnectionTracker::report_dead_connection" {
        D2Dead "D2-DEAD" Step (peer: Int, score: Score, version: Int);
    }
    TrackerVersion "D2-VERSION" "ConnectionTracker::increase_version" {
        D2Unranked "D2-UNRANKED" Step (peer: Int);
        D2Store "D2-STORE" Step (version: Int);
    }
    TrackerMerge "D3" "ConnectionTracker::receive_peer_report" {
        D3Replace "D3-REPLACE" Step (replaced: Set);
        D3Create "D3-CREATE" Step (created: Set);
        D3Keep "D3-KEEP" Step ();
    }
    TrackerDecode "D5-DECODE" "ConnectionTracker::decode" {
        D5Load "D5-LOAD" Step (epoch: Int, version: Int);
        D5Empty "D5-EMPTY" Step (rank: Int);
    }
    TrackerClean "D5-CLEAN" "ConnectionTracker::is_clean" { D5Dirty "D5-DIRTY" Step (rank: Int, monitors: Int); }
    TrackerReset "D5-RESET" "ConnectionTracker::notify_reset" { D5Reset "D5-RESET" Step (); }
    B3 { B3Release "B3-3" Choice (release: Int, required: Int) => "sends a nak"; }
    B7 "B7" "Elector::handle_nak" { B7Release "B7-1" Step (required: Int, release: Int); }
    B9 { B9Unable "B9-BEGIN-4" Step (peer: Int); }
    Allowed "C4" "Monitor::set_elector_disallowed_leaders" {
        C4 "C4" Step (disallowed: Set, changed: Int);
        C4Start "C4-START" Choice (disallowed: Set) => "calls an election";
    }
    Stretch "C5" "Monitor::do_stretch_mode_election_work" {
        C5 "C5" Step (quorum: Set, dead: Set);
        C5Degrade "C5-DEGRADE" Choice (marked_down: Set) => "proposes a new monmap";
        C5Recover "C5-RECOVER" Choice (marked_down: Set) => "proposes a new monmap";
    }
    FinishElection { FinishElection5 "FINISH-ELECTION-5" Step (requests: Int); }
    HandleForward "HANDLE-FORWARD" "Monitor::handle_forward" { RequestStray "REQUEST-STRAY" Choice () => "ignored"; }
    HandleRoute "HANDLE-ROUTE" "Monitor::handle_route" { RequestRoute "REQUEST-ROUTE" Choice (tid: Int); }
    Preinit { InitialMembers "PREINIT-MEMBERS" Step (founders: Int, monitors: Int); }
    InitState "MON-INIT" "Monitor::init" { MonInit "MON-INIT" Step (); }
    Bootstrap {
        Boot4 "BOOT-4" Choice (release: Int, required: Int) => "exits";
        Boot5b "BOOT-5b" Choice (rank: Int) => "restarts its process";
    }
    RequestRules {
        RequestLast "REQUEST-RULES-LAST" Choice (name: Int) => "rejected";
        RequestStretch "REQUEST-RULES-STRETCH" Choice (strategy: Int) => "rejected";
        RequestNoStretch "REQUEST-RULES-NO-STRETCH" Choice () => "rejected";
        RequestUnknown "REQUEST-RULES-UNKNOWN" Choice (name: Int) => "rejected";
        RequestNowhere "REQUEST-RULES-NOWHERE" Choice (name: Int) => "rejected";
        RequestDataSite "REQUEST-RULES-DATA-SITE" Choice (name: Int, others: Set) => "rejected";
    }
    // The Luminous monitor with an `ElectionRule` turned off. They come last to keep the others' numbers.
    ProbeReply { Reply11cOff "REPLY-11c-OFF" Choice (alive: Int, needed: Int) => "calls an election"; }
    ProbeTimer { ProbeTimeoutOff "PROBE-TIMEOUT-OFF" Choice () => "calls an election"; }
    Expire { Expire1Off "EXPIRE-1-OFF" Choice (acked_me: Set, needed: Int) => "wins"; }
    Begin { Begin1Off "BEGIN-1-OFF" Step (); }
    Ack { Hack6Off "HACK-6-OFF" Choice (acked_me: Set, monitors: Int) => VOTE; }
    Defer { Defer4Off "DEFER-4-OFF" Step (); }
    Propose {
        Propose5aOff "PROPOSE-5a-OFF" Choice Else (message_epoch: Int, epoch: Int, quorum: Set) => "ignored, stale";
    }
    } };
}

pub(super) use and_modern;
