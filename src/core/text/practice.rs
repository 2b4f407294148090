//! Practice, in which the learner plays a monitor.

use super::Phrase;

phrases! {
    PracticeTitle = "Practice",
    PracticeExercise = "Be a monitor",
    PracticeSummary = "Make ten election decisions yourself.",
    PracticeStop = "Stop practicing",
    PracticeClose = "Close the results",
    PracticeShare = "Share this exercise",
    PracticeLink = "This link opens the same exercise at its first question, without your answers.",
    PracticeProgress = "Decision {n} · {right} correct",
    PracticeScore = "{right} of {n} correct",
    PracticeMissed = "Rules that you missed",
    PracticeNoneMissed = "You missed no rules.",
    PracticeRewound = "No election decision was found ahead, so this is a replay of an earlier election.",
    PracticeNothing = "No election decision was found to practice. Choose another monitor, or open “Be a monitor” \
        in Learn.",
    PracticeRole = "You are {mon}, rank {rank}.",
    PracticeMessage = "You receive {message} from {mon}, rank {rank}. What do you do?",
    PracticeTimeout = "Your election timer fires. What do you do?",
    PracticeHint = "Hint: show the rules",
    PracticeDispatch = "`from` is the sender's rank. A monitor drops election messages while it is probing, \
        synchronizing or not participating. It also drops those from an older epoch, except proposals. A newer monmap \
        makes it probe again.",
    PracticeAck = "Only ack {peer}",
    PracticeOnlyElect = "Only call an election",
    PracticeElect = "Call an election",
    PracticeElectThenAck = "Call an election, then ack {peer}",
    PracticeNak = "Only send a nak",
    PracticeNakThenAck = "Send a nak, then ack {peer}",
    PracticeNakThenElect = "Send a nak, then call an election",
    PracticeCount = "Count the ack and keep waiting",
    PracticeWin = "Declare victory",
    PracticeFollow = "Become a peon of {peer}",
    PracticeProbe = "Go back to probing",
    PracticeExit = "Exit the process",
    PracticeSendNothing = "Send nothing",
    PracticeIgnore = "Ignore the message",
    PracticeNoCapability = "The sender lacks the mon capability.",
    PracticeUnknownSender = "The sender's rank or address is not in your monmap.",
    PracticeOtherFsid = "The sender has a different fsid.",
    PracticeOtherStrategy = "The sender uses a different election strategy.",
    PracticeNoConnectionFeature = "The sender lacks a required connection feature.",
    PracticeNoMonFeature = "The sender lacks a required mon feature.",
    PracticeOldRelease = "The sender's release is older than `min_mon_release`.",
    PracticeMarkedDown = "You are the tiebreaker, and the sender is marked down.",
}
