//! What is said of what people bring along: what it is when it can't be read, what was guessed, what counts.

use super::Phrase;

phrases! {
    // What to do instead; it ends every refusal.
    GivenInstead = "paste the output of `ceph daemon mon.X mon_status` from a monitor's host, or of `ceph \
        quorum_status` if there is a quorum",
    GivenEach = "run `ceph daemon mon.X mon_status` on each monitor's host, and paste all answers together",
    GivenThen = "{what}; {instead}",

    // Files that are no text.
    GivenLong = "this file is larger than 64 MB",
    GivenPicture = "this is a picture, not text",
    GivenPacked = "this is a packed file: unpack it and open the text inside",
    GivenDocument = "this is a file of an office program: copy the text out of it",
    GivenPdf = "this is a PDF, not text: copy the text out of it",
    GivenMonmap = "this is a monmap in Ceph's binary form: run `monmaptool --print` on it and paste what that prints",
    GivenBinary = "this is a binary file, not text",

    // Output of Ceph that doesn't say enough, or not any more.
    GivenDamaged = "this output is damaged here ({what})",
    GivenTornOut = "what stood around this output is missing or damaged",
    GivenHealth = "this is `ceph health`, which names the monitors only while one of them is down",
    GivenNoMons = "this output of `{command}` lists no monitors",
    GivenCounted = "`ceph orch ls` counts the monitors, but doesn't name them",

    // Texts with nothing of the kind.
    GivenEmpty = "there is no text here",
    GivenNoAnswer = "`ceph` got no answer here, as happens without a quorum",
    GivenNoSocket = "no monitor answered on this host: it isn't running, or has another name",
    GivenOneMon = "this describes mon.{name} alone",
    GivenEmptyMap = "mon.{name} has no monitors in its map, so it doesn't know the cluster",
    GivenNotYet = "this says which monitors haven't joined, but not why",
    GivenCorosync = "this is the quorum of Proxmox's own cluster, not that of Ceph's monitors",
    GivenWritten = "`monmaptool` wrote a monmap here, but didn't show it, as `monmaptool --print` does",
    GivenHosts = "this is about hosts and what is installed on them, not about the quorum",
    GivenSummary = "this is a summary without the map of the monitors",
    GivenProcess = "this is about one process, not about the cluster",
    GivenConf = "this is a configuration: it doesn't say who is running",
    GivenLog = "this is the log of a monitor, which names only some of the others",
    GivenNothing = "this is neither a scenario nor Ceph's output about monitors",

    // What was guessed, and what counts. Whole sentences.
    GivenFrom = "From the output of {command}.",
    GivenLed = "In your cluster {led} leads, by scores that Ceph didn't print; here {leads} leads.",
    GivenUnplaced = "Monitors that never joined have no address yet: theirs were made up.",
    GivenHidden = "Addresses that can't be read here were made up.",
    GivenUnnamed = "Monitors whose names are not said here are called after their ranks.",
    GivenQuorum = "Any quorum in the simulation is assumed, not observed.",
    GivenPastQuorum = "A log shows only past quorums. To see its elections, use `monscope run --log`.",
    GivenClusters = "This is about {count} clusters: only the first counts.",
    GivenHalves = "{some} hear only each other, and so do {others}: test the network between them.",
    GivenRanks = "Ranks are not said here: they go by address.",
    GivenLeftOut = "More output begins near line {line}, but is damaged: it was left out.",
    GivenAnswers = "{count} monitors answered: {states}.",
    GivenOtherMap = "mon.{name} has another map (epoch {epoch}), and starts with it.",
    GivenOtherCluster = "mon.{name} belongs to another cluster: its fsid differs.",
    GivenNoSeat = "mon.{name} answered, but has no seat in the newest map.",
}
