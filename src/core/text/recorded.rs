//! What stands around a run that real monitors logged.

use super::Phrase;

phrases! {
    RecordedTitle = "Your logs",
    RecordedRead = "Read: {files}. {lines} lines, {from} to {to} UTC. Nothing has left this browser.",
    RecordedReading = "Reading {name}: {done} of {all} MB",
    RecordedStop = "Stop",
    RecordedOmitted = "{count} more findings are not shown. `monscope run --log` prints all of them.",
    RecordedStopped = "Reading was stopped: what comes later is missing.",
    RecordedNothing = "This log has no lines about monitors. With a package install, use \
        /var/log/ceph/ceph-mon.NAME.log from the monitor's host.",
    RecordedAdd = "Add logs",
    RecordedSimulate = "Simulate a run like this",
    RecordedSimulated = "This run is simulated. It has the rhythm of your logs: try cures on it.",
    RecordedFindings = "Findings",
    RecordedCheck = "Check next",
    RecordedLine = "1 line",
    RecordedLines = "{count} lines",
    RecordedAll = "All monitors",
    RecordedFit = "Show all",
    RecordedTime = "Time in the logs",
    RecordedMarks = "How it is known",
    RecordedInLog = "in the log",
    RecordedConcluded = "concluded",
    RecordedUnknown = "not known",
    RecordedNoLeader = "The logs don't say who leads here.",
    RecordedOwnLog = "its own log",

    // What happened, in the order of time.
    RecordedNobody = "nobody",
    RecordedCalled = "{mons} called an election: {reason}.",
    RecordedWon = "{mons} won with {quorum}.",
    RecordedWonIn = "{mons} won epoch {epoch} with {quorum}.",
    RecordedNotWon = "Nobody won this election.",

    // Why somebody called an election.
    ReasonRestart = "a monitor had started",
    ReasonLease = "no lease had come for 10 s, as the leader was gone or not heard",
    ReasonPeonLost = "a peon hadn't answered for 10 s",
    ReasonSlowStore = "the lease timeout had fired on all peons during a slow write",
    ReasonAccept = "a peon hadn't accepted a write in time",
    ReasonCollect = "the new leader hadn't got the state of all peons in time",
    ReasonOutsider = "a monitor outside the quorum wanted to join it",
    ReasonExit = "somebody ordered `quorum exit`",
    ReasonEnter = "somebody ordered `quorum enter`",
    ReasonMonmap = "the monmap had changed",
    ReasonUnknown = "the log doesn't say why",
}
