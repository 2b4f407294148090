//! The first half of the table of branch ids: the Luminous `Elector`, and the `Monitor` and `Paxos` functions.
//!
//! Each block gives a procedure's variant, name and Ceph function. Each row gives a branch's variant, id, [`Level`],
//! optional [`Shape`], recorded values and optional outcome text. For example, `Bump1 "BUMP-1" Step Assert (epoch: Int,
//! new_epoch: Int);` is an intermediate step that asserts a condition, and records two integers.
//!
//! A run's rolling hash depends on each id's position, so append new ids at the end of [`super::modern`].

use super::declare::branches;
use super::modern::and_modern;
use super::{Level, Row, Shape, VOTE, ValueInfo, ValueKind};

and_modern! { branches {
    // The luminous `Elector`.
    Init "INIT" "Elector::init" {
        Init1 "INIT-1" Step (stored_epoch: Int);
        Init2 "INIT-2" Step (epoch: Int);
        Init3 "INIT-3" Step Else (epoch: Int);
        Init4 "INIT-4" Step Else (epoch: Int);
    }
    Bump "BUMP" "Elector::bump_epoch" {
        Bump1 "BUMP-1" Step Assert (epoch: Int, new_epoch: Int);
        Bump2 "BUMP-2" Step (epoch: Int);
        Bump3 "BUMP-3" Step (epoch: Int);
        Bump4 "BUMP-4" Step (); Bump5 "BUMP-5" Step (); Bump6 "BUMP-6" Step ();
    }
    Start "START" "Elector::start" {
        Start1 "START-1" Step (); Start2 "START-2" Step (); Start3 "START-3" Step ();
        Start4a "START-4a" Step (epoch: Int);
        Start4b "START-4b" Step Else (epoch: Int);
        Start5 "START-5" Step (epoch: Int);
        Start6 "START-6" Step ();
        Start7 "START-7" Step (to: Set);
        Start8 "START-8" Step ();
    }
    Defer "DEFER" "Elector::defer" {
        Defer1 "DEFER-1" Step (acked_me: Set);
        Defer2 "DEFER-2" Step (leader_acked: Int);
        Defer3 "DEFER-3" Step (to: Int, epoch: Int);
        Defer4 "DEFER-4" Step ();
    }
    Victory "VICTORY" "Elector::victory" {
        Victory1 "VICTORY-1" Step ();
        Victory2 "VICTORY-2" Step (quorum: Set);
        Victory3 "VICTORY-3" Step ();
        Victory4 "VICTORY-4" Step Assert (epoch: Int);
        Victory5 "VICTORY-5" Step (epoch: Int);
        Victory6 "VICTORY-6" Step (to: Set);
        Victory7 "VICTORY-7" Step (epoch: Int, quorum: Set);
    }
    TimerSet "TIMER-SET" "Elector::reset_timer" { TimerSet "TIMER-SET" Step (wait_us: Int); }
    TimerCancel "TIMER-CANCEL" "Elector::cancel_timer" { TimerCancel "TIMER-CANCEL" Step (); }
    Expire "EXPIRE" "Elector::expire" {
        TimerFire "TIMER-FIRE" Step ();
        Expire1 "EXPIRE-1" Choice (acked_me: Set, needed: Int) => "wins";
        Expire2a "EXPIRE-2a" Choice Else (acked_me: Set, needed: Int) => "starts a new round";
        Expire2b "EXPIRE-2b" Choice Else (acked_me: Set, needed: Int) => "probes";
    }
    Gate "GATE" "Monitor::dispatch_op" {
        Gate2 "GATE-2" Choice () => "dropped, missing capability";
        Gate3 "GATE-3" Choice () => "dropped, {state}";
    }
    Dispatch "DISPATCH" "Elector::dispatch" {
        Dispatch1 "DISPATCH-1" Choice () => "dropped, not participating";
        Dispatch2 "DISPATCH-2" Choice (from: Int, monitors: Int) => "dropped, no such rank";
        Dispatch3 "DISPATCH-3" Choice () => "dropped, different cluster";
        Dispatch5 "DISPATCH-5" Choice (from: Int) => "dropped, unknown address";
        Dispatch6 "DISPATCH-6" Choice (message_monmap_epoch: Int, monmap_epoch: Int) => "adopts the newer monmap";
        Dispatch7 "DISPATCH-7" Step (message_monmap_epoch: Int, monmap_epoch: Int);
        Dispatch8 "DISPATCH-8" Step ();
        Dispatch9 "DISPATCH-9" Choice (message_epoch: Int, epoch: Int) => "dropped, old epoch";
        Dispatch10 "DISPATCH-10" Step ();
    }
    Propose "HANDLE-PROPOSE" "Elector::handle_propose" {
        Propose1 "PROPOSE-1" Step Assert (message_epoch: Int);
        Propose2 "PROPOSE-2" Choice (offered: Int, required: Int) => "sends a nak";
        Propose3 "PROPOSE-3" Choice (offered: Int, required: Int) => "sends a nak";
        Propose4 "PROPOSE-4" Choice Else (message_epoch: Int, epoch: Int);
        Propose5a "PROPOSE-5a" Choice Else (message_epoch: Int, epoch: Int, quorum: Set)
            => "calls an election to let it join";
        Propose5b "PROPOSE-5b" Choice Else (message_epoch: Int, epoch: Int, quorum: Set) => "ignored, stale";
        Propose6a "PROPOSE-6a" Choice (rank: Int, from: Int, leader_acked: Int)
            => "ignored, has acked a better candidate";
        Propose6b "PROPOSE-6b" Choice Else (rank: Int, from: Int) => "calls an election";
        Propose6c "PROPOSE-6c" Choice Else (rank: Int, from: Int) => "already a candidate";
        Propose7a "PROPOSE-7a" Choice Else (rank: Int, from: Int, leader_acked: Int) => "acked";
        Propose7b "PROPOSE-7b" Choice Else (rank: Int, from: Int, leader_acked: Int) => "keeps its vote";
    }
    Ack "HANDLE-ACK" "Elector::handle_ack" {
        Hack1 "HACK-1" Step Assert (message_epoch: Int);
        Hack2 "HACK-2" Choice (message_epoch: Int, epoch: Int) => "newer epoch: starts a new election";
        Hack3 "HACK-3" Step Assert (message_epoch: Int, epoch: Int);
        Hack4 "HACK-4" Choice (offered: Int, required: Int) => "ignored, missing feature";
        Hack5 "HACK-5" Choice (offered: Int, required: Int) => "ignored, missing feature";
        Hack6 "HACK-6" Choice (acked_me: Set, monitors: Int) => VOTE;
        Hack7 "HACK-7" Choice Else (leader_acked: Int) => "ignored";
    }
    VictoryClaim "HANDLE-VICTORY" "Elector::handle_victory" {
        Hvic1 "HVIC-1" Step Assert (from: Int, rank: Int);
        Hvic2 "HVIC-2" Step Assert (message_epoch: Int);
        Hvic3 "HVIC-3" Step ();
        Hvic4 "HVIC-4" Choice (message_epoch: Int, epoch: Int) => "unexpected epoch: starts a new election";
        Hvic5 "HVIC-5" Choice Else (message_epoch: Int, epoch: Int) => "now a peon";
        Hvic6 "HVIC-6" Step (leader: Int, quorum: Set);
        Hvic7 "HVIC-7" Step ();
        Hvic8 "HVIC-8" Step Assert ();
    }
    NakOldPeer "NAK-OLD-PEER" "Elector::nak_old_peer" {
        NakOldPeer "NAK-OLD-PEER" Step (to: Int, message_epoch: Int);
    }
    Nak "HANDLE-NAK" "Elector::handle_nak" {
        HandleNak2 "HANDLE-NAK-2" Step (required_con: Int, required_mon: Int);
        HandleNak3 "HANDLE-NAK-3" Choice (from: Int) => "exits";
    }
    Exit "EXIT" "Monitor::do_admin_command" {
        Exit1 "EXIT-1" Choice ();
        Exit2 "EXIT-2" Step ();
    }
    Enter "ENTER" "Monitor::do_admin_command" {
        Enter1 "ENTER-1" Step ();
        Enter2 "ENTER-2" Choice ();
    }

    // `Monitor`: bootstrap, probing and election results.
    Reset "MON-RESET" "Monitor::_reset" {
        MonReset1 "MON-RESET-1" Step ();
        MonReset4 "MON-RESET-4" Step (quorum: Set);
        MonReset5 "MON-RESET-5" Step (); MonReset6 "MON-RESET-6" Step ();
    }
    JoinElection "JOIN-ELECTION" "Monitor::join_election" { JoinElection "JOIN-ELECTION" Step (); }
    StartElection "START-ELECTION" "Monitor::start_election" { StartElection "START-ELECTION" Step (); }
    Bootstrap "BOOTSTRAP" "Monitor::bootstrap" {
        Boot3 "BOOT-3" Step ();
        Boot5a "BOOT-5a" Choice (rank: Int) => "exits";
        Boot5c "BOOT-5c" Step (rank: Int, new_rank: Int);
        Boot6 "BOOT-6" Step ();
        Boot10 "BOOT-10" Choice ();
        Boot11 "BOOT-11" Step (); Boot12 "BOOT-12" Step ();
        Boot13 "BOOT-13" Step (to: Set);
    }
    ProbeTimer "PROBE-TIMEOUT" "Monitor::probe_timeout" {
        ProbeTimeout "PROBE-TIMEOUT" Choice (alive: Int, needed: Int);
    }
    ProbeGate "HANDLE-PROBE" "Monitor::handle_probe" {
        ProbeFsid "PROBE-FSID" Choice () => "dropped, different cluster";
        ProbeMissing "PROBE-MISSING-FEATURES" Choice ();
    }
    ProbeProbe "HANDLE-PROBE-PROBE" "Monitor::handle_probe_probe" {
        Probe1 "PROBE-1" Choice (offered: Int, required: Int, release: Int) => "ignored, missing feature";
        Probe2 "PROBE-2" Step ();
        Probe3 "PROBE-3" Choice (last_committed: Int, message_first_committed: Int);
        Probe4 "PROBE-4" Choice (quorum: Set) => "replies";
        Probe5 "PROBE-5" Step ();
    }
    ProbeReply "HANDLE-PROBE-REPLY" "Monitor::handle_probe_reply" {
        Reply1 "REPLY-1" Choice () => "ignored";
        Reply2 "REPLY-2" Choice (message_monmap_epoch: Int, monmap_epoch: Int) => "adopts the peer's monmap";
        Reply5 "REPLY-5" Choice ();
        Reply10a "REPLY-10a" Choice (message_quorum: Set) => "finds a quorum: calls an election";
        Reply11a "REPLY-11a" Choice Else () => "ignored";
        Reply11b "REPLY-11b" Step (outside_quorum: Set);
        Reply11c "REPLY-11c" Choice (alive: Int, needed: Int) => "calls an election";
        Reply11d "REPLY-11d" Choice Else (alive: Int, needed: Int) => "waits for more monitors";
        Reply11e "REPLY-11e" Choice Else (alive: Int, needed: Int) => "waits for more monitors";
    }
    WinStandalone "WIN-STANDALONE" "Monitor::win_standalone_election" {
        WinStandalone "WIN-STANDALONE" Step (epoch: Int);
    }
    WinElection "WIN-ELECTION" "Monitor::win_election" {
        WinElection1 "WIN-ELECTION-1" Step Assert ();
        WinElection2 "WIN-ELECTION-2" Step (epoch: Int, quorum: Set);
        WinElection5 "WIN-ELECTION-5" Step (); WinElection10 "WIN-ELECTION-10" Step ();
    }
    LoseElection "LOSE-ELECTION" "Monitor::lose_election" {
        LoseElection1 "LOSE-ELECTION-1" Step (epoch: Int, leader: Int, quorum: Set);
        LoseElection2 "LOSE-ELECTION-2" Step (); LoseElection6 "LOSE-ELECTION-6" Step ();
    }
    Joined "MON-JOINED" "MonmapMonitor::on_active" { MonJoined "MON-JOINED" Step (last_committed: Int); }

    // `Paxos`: recovery and leases.
    PaxosGate "PAXOS-GATE" "Monitor::dispatch_op" {
        PaxosGate1 "PAXOS-GATE-1" Choice (message_epoch: Int, epoch: Int) => "newer epoch: probes";
        PaxosGate2 "PAXOS-GATE-2" Choice (message_epoch: Int, epoch: Int) => "dropped, old epoch";
        PaxosGate3 "PAXOS-GATE-3" Choice () => "dropped, no quorum";
        PaxosGate4 "PAXOS-GATE-4" Step Assert (from: Int, leader: Int);
        PaxosGate5 "PAXOS-GATE-5" Choice () => "dropped, no quorum";
    }
    PaxosRestart "RESTART" "Paxos::restart" { PaxosRestart "RESTART" Step (); }
    LeaderInit "LEADER-INIT" "Paxos::leader_init" {
        LeaderInit1 "LEADER-INIT-1" Step ();
        LeaderInit2 "LEADER-INIT-2" Step (quorum: Set);
        LeaderInit3 "LEADER-INIT-3" Step (quorum: Set);
    }
    PeonInit "PEON-INIT" "Paxos::peon_init" { PeonInit "PEON-INIT" Step (); }
    Collect "COLLECT" "Paxos::collect" {
        Collect1 "COLLECT-1" Step (); Collect2 "COLLECT-2" Step ();
        Collect4 "COLLECT-4" Step (accepted_pn: Int);
        Collect5 "COLLECT-5" Step ();
        Collect6 "COLLECT-6" Step (to: Set);
        Collect7 "COLLECT-7" Step ();
    }
    NewPn "NEW-PN" "Paxos::get_new_proposal_number" { NewPn "NEW-PN" Step (above: Int, last_pn: Int); }
    HandleCollect "HANDLE-COLLECT" "Paxos::handle_collect" {
        HandleCollect1 "HANDLE-COLLECT-1" Step Assert ();
        HandleCollect2 "HANDLE-COLLECT-2" Step (); HandleCollect3 "HANDLE-COLLECT-3" Step ();
        HandleCollect4 "HANDLE-COLLECT-4" Choice (message_first_committed: Int, last_committed: Int)
            => "version gap: probes";
        HandleCollect6 "HANDLE-COLLECT-6" Step (message_pn: Int, accepted_pn: Int);
        HandleCollect10 "HANDLE-COLLECT-10" Choice (accepted_pn: Int) => "replies with a promise";
    }
    HandleLast "HANDLE-LAST" "Paxos::handle_last" {
        HandleLast1 "HANDLE-LAST-1" Choice () => "ignored";
        HandleLast2 "HANDLE-LAST-2" Step (peer_first_committed: Int, peer_last_committed: Int);
        HandleLast3 "HANDLE-LAST-3" Choice (peer_first_committed: Int, last_committed: Int) => "version gap: probes";
        HandleLast4 "HANDLE-LAST-4" Step (peer_last_committed: Int, last_committed: Int);
        HandleLast5 "HANDLE-LAST-5" Step (peer: Int, peer_last_committed: Int, last_committed: Int);
        HandleLast5Gap "HANDLE-LAST-5-GAP" Choice (peer: Int, peer_last_committed: Int, first_committed: Int)
            => "version gap: probes";
        HandleLast6 "HANDLE-LAST-6" Choice (message_pn: Int, accepted_pn: Int) => "higher pn: collects again";
        HandleLast7 "HANDLE-LAST-7" Choice Else (num_last: Int, quorum: Set) => "counted";
        HandleLast8 "HANDLE-LAST-8" Choice Else (message_pn: Int, accepted_pn: Int) => "ignored, stale";
    }
    HandleCommit "HANDLE-COMMIT" "Paxos::handle_commit" {
        HandleCommit1 "HANDLE-COMMIT-1" Step Assert ();
        HandleCommit2 "HANDLE-COMMIT-2" Choice (message_last_committed: Int, last_committed: Int) => "stored";
    }
    FinishRound "FINISH-ROUND" "Paxos::finish_round" { FinishRound "FINISH-ROUND" Step (); }
    ExtendLease "EXTEND-LEASE" "Paxos::extend_lease" {
        ExtendLease1 "EXTEND-LEASE-1" Step (lease_expire_us: Int);
        ExtendLease2 "EXTEND-LEASE-2" Step (to: Set);
        ExtendLease3 "EXTEND-LEASE-3" Step (); ExtendLease4 "EXTEND-LEASE-4" Step ();
    }
    HandleLease "HANDLE-LEASE" "Paxos::handle_lease" {
        HandleLease1 "HANDLE-LEASE-1" Choice (message_last_committed: Int, last_committed: Int) => "ignored";
        HandleLease2 "HANDLE-LEASE-2" Choice Else (lease_expire_us: Int);
    }
    HandleLeaseAck "HANDLE-LEASE-ACK" "Paxos::handle_lease_ack" {
        HandleLeaseAck1 "HANDLE-LEASE-ACK-1" Choice () => "ignored";
        HandleLeaseAck2 "HANDLE-LEASE-ACK-2" Choice Else (acked_lease: Set, quorum: Set);
        HandleLeaseAck3 "HANDLE-LEASE-ACK-3" Choice Else (acked_lease: Set);
    }
    CollectTimer "COLLECT-TIMEOUT" "Paxos::collect_timeout" {
        CollectTimeout "COLLECT-TIMEOUT" Choice (num_last: Int, quorum: Set);
    }
    RenewTimer "LEASE-RENEW" "Paxos::lease_renew_timeout" { LeaseRenew "LEASE-RENEW" Choice (); }
    LeaseAckTimer "LEASE-ACK-TIMEOUT" "Paxos::lease_ack_timeout" {
        LeaseAckTimeout "LEASE-ACK-TIMEOUT" Choice (acked_lease: Set, quorum: Set);
    }
    LeaseTimer "LEASE-TIMEOUT" "Paxos::lease_timeout" { LeaseTimeout "LEASE-TIMEOUT" Choice (leader: Int); }

    // Startup, joining and client requests. A block without a name extends a procedure declared above.
    WaitWrite "MON-WAITWRITE" "Monitor::wait_for_paxos_write" { MonWaitWrite "MON-WAITWRITE" Step (); }
    Preinit "PREINIT" "Monitor::preinit" { Preinit "PREINIT" Choice () => "not in the monmap: refuses to start"; }
    Shutdown "SHUTDOWN" "Monitor::shutdown" { Shutdown "SHUTDOWN" Choice (); }
    Bootstrap { Boot2 "BOOT-2" Step (); }
    ProbeReply {
        Reply3 "REPLY-3" Choice (name: Int) => "learns the peer's name or address";
        Reply4 "REPLY-4" Choice (name: Int) => "learns the peer's name or address";
        Reply6 "REPLY-6" Step (message_last_committed: Int, floor: Int);
        Reply7 "REPLY-7" Choice Else (last_committed: Int, message_first_committed: Int)
            => "too far behind: starts a full sync";
        Reply8 "REPLY-8" Choice Else (last_committed: Int, message_last_committed: Int, drift: Int)
            => "behind: starts a sync";
        Reply10b "REPLY-10b" Choice Else (message_quorum: Set) => "finds a quorum: asks to join";
    }
    FinishElection "FINISH-ELECTION" "Monitor::finish_election" {
        FinishElection4 "FINISH-ELECTION-4" Step ();
        FinishElection7 "FINISH-ELECTION-7" Step (to: Int);
    }
    Monmap "MON-MONMAP" "MonmapMonitor::update_from_paxos" {
        MonMonmap "MON-MONMAP" Choice (committed_epoch: Int, epoch: Int) => "new monmap: probes";
    }
    CreateInitial "CREATE-INITIAL" "MonmapMonitor::create_initial" { CreateInitial "CREATE-INITIAL" Step (); }
    RequestForward "REQUEST-FORWARD" "Monitor::forward_request_leader" {
        RequestForward "REQUEST-FORWARD" Choice (leader: Int) => "forwards it to the leader";
    }
    RequestWait "REQUEST-WAIT" "Monitor::waitlist_or_zap_client" {
        RequestWait "REQUEST-WAIT" Choice () => "waits for a quorum";
    }
    RequestCommit "REQUEST-COMMIT" "PaxosService::propose_pending" {
        RequestCommit "REQUEST-COMMIT" Choice (count: Int) => "proposes it";
    }
    JoinKnown "REQUEST-JOIN" "MonmapMonitor::preprocess_join" {
        RequestJoin1 "REQUEST-JOIN-1" Choice (name: Int) => "already in the monmap";
    }
    Join "REQUEST-JOIN" "MonmapMonitor::prepare_join" {
        RequestJoin2 "REQUEST-JOIN-2" Choice Else (name: Int) => "proposes a new monmap";
    }
    Remove "REQUEST-REMOVE" "MonmapMonitor::prepare_command" {
        RequestRemove1 "REQUEST-REMOVE-1" Choice (name: Int) => "nothing to remove";
        RequestRemove2 "REQUEST-REMOVE-2" Choice Else (name: Int) => "proposes a new monmap";
    }

    // Store synchronization.
    SyncStart "SYNC-START" "Monitor::sync_start" {
        SyncStart "SYNC-START" Step (provider: Int, full: Int);
        SyncStartFull "SYNC-START-FULL" Step (floor: Int);
    }
    SyncTimer "SYNC-TIMEOUT" "Monitor::sync_timeout" { SyncTimeout "SYNC-TIMEOUT" Choice (); }
    GetCookie "GET-COOKIE" "Monitor::handle_sync_get_cookie" {
        GetCookie1 "GET-COOKIE-1" Choice () => "rejected, synchronizing";
        GetCookie2 "GET-COOKIE-2" Choice (offered: Int, required: Int) => "ignored, missing feature";
        GetCookie3 "GET-COOKIE-3" Choice (cookie: Int, position: Int) => "sends a cookie";
    }
    GetChunk "GET-CHUNK" "Monitor::handle_sync_get_chunk" {
        GetChunk1 "GET-CHUNK-1" Choice (cookie: Int) => "rejected, unknown cookie";
        GetChunk2 "GET-CHUNK-2" Choice (position: Int, first_committed: Int) => "rejected, versions trimmed";
        GetChunk3 "GET-CHUNK-3" Choice (position: Int, to: Int, last: Int) => "sends a chunk";
    }
    Cookie "COOKIE" "Monitor::handle_sync_cookie" {
        Cookie1 "COOKIE-1" Choice () => "ignored";
        Cookie2 "COOKIE-2" Choice Else (cookie: Int) => "asks for a chunk";
    }
    Chunk "CHUNK" "Monitor::handle_sync_chunk" {
        Chunk1 "CHUNK-1" Choice () => "ignored";
        Chunk2 "CHUNK-2" Choice (to: Int) => "stored";
        Chunk3 "CHUNK-3" Step ();
        Chunk4 "CHUNK-4" Step (first_committed: Int, last_committed: Int);
        Chunk5 "CHUNK-5" Choice () => "sync complete: probes";
    }
    NoCookie "NO-COOKIE" "Monitor::handle_sync_no_cookie" { NoCookie "NO-COOKIE" Choice () => "probes"; }

    // `Paxos`: proposing and committing values.
    Collect { Collect3 "COLLECT-3" Step (version: Int, pn: Int); }
    HandleCollect {
        HandleCollect8 "HANDLE-COLLECT-8" Step (message_last_committed: Int, last_committed: Int);
        HandleCollect9 "HANDLE-COLLECT-9" Step (version: Int, pn: Int);
    }
    HandleLast {
        HandleLast7Uncommitted "HANDLE-LAST-7-UNCOMMITTED" Step (version: Int, pn: Int);
        HandleLast7Previous "HANDLE-LAST-7-PREVIOUS" Choice (version: Int, pn: Int)
            => "proposes an uncommitted value first";
        HandleLast9 "HANDLE-LAST-9" Step ();
    }
    ProposeValue "PROPOSE" "Paxos::propose_pending" { Propose "PROPOSE" Step (version: Int); }
    Begin "BEGIN" "Paxos::begin" {
        Begin1 "BEGIN-1" Step (); Begin2 "BEGIN-2" Step ();
        Begin3 "BEGIN-3" Step (version: Int, pn: Int);
        Begin4 "BEGIN-4" Step ();
        Begin5 "BEGIN-5" Step (to: Set);
        Begin6 "BEGIN-6" Step ();
    }
    HandleBegin "HANDLE-BEGIN" "Paxos::handle_begin" {
        HandleBegin1 "HANDLE-BEGIN-1" Choice (message_pn: Int, accepted_pn: Int) => "ignored, stale";
        HandleBegin2 "HANDLE-BEGIN-2" Step Assert (message_last_committed: Int, last_committed: Int);
        HandleBegin3 "HANDLE-BEGIN-3" Step ();
        HandleBegin4 "HANDLE-BEGIN-4" Step (version: Int, pn: Int);
        HandleBegin5 "HANDLE-BEGIN-5" Choice (version: Int) => "accepts";
    }
    HandleAccept "HANDLE-ACCEPT" "Paxos::handle_accept" {
        HandleAccept1 "HANDLE-ACCEPT-1" Choice (message_pn: Int, accepted_pn: Int) => "ignored, stale";
        HandleAccept2 "HANDLE-ACCEPT-2" Choice (message_last_committed: Int, last_committed: Int) => "ignored, stale";
        HandleAccept3 "HANDLE-ACCEPT-3" Step Assert (accepted: Set);
        HandleAccept4 "HANDLE-ACCEPT-4" Choice (accepted: Set, quorum: Set) => "counted";
    }
    CommitStart "COMMIT-START" "Paxos::commit_start" { CommitStart "COMMIT-START" Step (version: Int); }
    CommitFinish "COMMIT-FINISH" "Paxos::commit_finish" {
        CommitFinish1 "COMMIT-FINISH-1" Choice (version: Int) => "committed";
        CommitFinish2 "COMMIT-FINISH-2" Step (to: Set);
        CommitFinish3 "COMMIT-FINISH-3" Step (); CommitFinish4 "COMMIT-FINISH-4" Step ();
    }
    FinishRound { FinishRoundTrim "FINISH-ROUND-TRIM" Step (first_committed: Int, to: Int); }
    AcceptTimer "ACCEPT-TIMEOUT" "Paxos::accept_timeout" {
        AcceptTimeout "ACCEPT-TIMEOUT" Choice (accepted: Set, quorum: Set);
    }
} }
