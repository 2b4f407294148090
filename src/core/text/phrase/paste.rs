//! Messages about pasted or opened input: why it cannot be read, and what was assumed or ignored.

crate::phrases! {
    // The advice that ends every error.
    GivenInstead = "run `ceph daemon mon.X mon_status` on a monitor's host, or `ceph quorum_status` if there is a \
        quorum, and paste the output",
    GivenEach = "run `ceph daemon mon.X mon_status` on each monitor's host, and paste all the output together",
    GivenThen = "{what}; {instead}",

    GivenLong = "this file exceeds the size limit of 64 MB",

    // Ceph output that is incomplete or malformed.
    GivenDamaged = "the output is malformed at this position ({what})",
    GivenTornOut = "this is only a fragment of the output: the beginning or end is missing or malformed",
    GivenHealth = "this `ceph health` output does not list the monitors (it does so only when a monitor is down)",
    GivenNoMons = "this output of `{command}` does not list any monitors",
    GivenCounted = "`ceph orch ls` shows the number of monitors, but not their names",

    // Text that does not describe a monitor cluster.
    GivenEmpty = "the input is empty",
    GivenNoAnswer = "the `ceph` command got no response, which can mean that there is no quorum",
    GivenNoSocket = "no monitor responded on this host: either the monitor is not running, or the command used the \
        wrong monitor name",
    GivenOneMon = "this output describes only mon.{name}, but a description of the whole cluster is needed",
    GivenEmptyMap = "the monmap of mon.{name} is empty, so this output does not describe the cluster",
    GivenNotYet = "this output shows a tool waiting for the quorum, but not the state of the monitors",
    GivenCorosync = "this output shows the Proxmox cluster's quorum (Corosync), not the Ceph monitors' quorum",
    GivenWritten = "this output shows that `monmaptool` wrote a monmap, but not what the monmap contains (see \
        `monmaptool --print`)",
    GivenHosts = "this output describes hosts and their services, not the quorum",
    GivenSummary = "this is a summary that does not include the monmap",
    GivenProcess = "this output describes a single process, not the whole cluster",
    GivenConf = "this is a configuration file, which does not show which monitors are running",
    GivenLog = "this log is from a single monitor, so it does not identify all the monitors in the cluster",
    GivenNothing = "monscope did not recognize the input as a scenario, or as Ceph output that lists the monitors",

    // Notes on assumptions and ignored input. These are complete sentences.
    GivenUnplaced = "Monitors that have never joined the cluster have no address yet, so the simulation uses \
        placeholder addresses for them.",
    GivenHidden = "Addresses that could not be parsed were replaced with placeholders.",
    GivenUnnamed = "If the input does not give a monitor's name, its rank is used as the name.",
    GivenQuorum = "The input does not show which monitors are in the quorum, so the simulated quorum may differ from \
        the real one.",
    GivenPastQuorum = "A log shows only past quorums. To see the elections in the log, use `monscope run --log`.",
    GivenClusters = "The input describes {count} clusters; only one of them is simulated.",
    GivenHalves = "The monitors are split into two groups that report no contact with each other: ({some}) and \
        ({others}). Test the network between the two groups.",
    GivenRanks = "The input does not show ranks, so monscope assigned them in address order.",
    GivenRanksGuessed = "The input does not show all ranks, so monscope guessed the missing ones. The simulation may \
        elect a different leader than your cluster.",
    GivenLeftOut = "The output that starts near line {line} is malformed and was ignored.",
    GivenAnswers = "{count} monitors responded: {states}.",
    GivenOtherMap = "mon.{name} has a different monmap (epoch {epoch}), and starts with that monmap in the simulation.",
    GivenOtherCluster = "mon.{name} has a different fsid, so it belongs to another cluster.",
    GivenNoSeat = "mon.{name} responded, but is not in the latest monmap.",

    GivenErrorOnly = "this line appears to report an error, but the input does not list the monitors",
    GivenOtherMembers = "The outputs list different monitors or addresses. The simulation uses the list that appears \
        to be current, and assumes its monmap epoch.",
    GivenOutsideLine = "Line {lines} was skipped because it is outside the scenario's code fence or JSON object.",
    GivenOutsideLines = "Lines {lines} were skipped because they are outside the scenario's code fence or JSON object.",
    GivenBesideStatus = "Only Ceph's output is simulated, so these lines were skipped: {lines}.",
    GivenUnknownState = "The `mon_status` output near line {line} has an unrecognized state, which was ignored.",
    GivenSocketDenied = "permission to use the admin socket was denied, so the command needs root or `sudo`",
}
