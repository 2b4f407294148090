//! Why a cluster has no quorum, and what brings it back; or what it can bear to lose.

use super::Phrase;

phrases! {
    ListOr = " or ",

    // What matters most, when nobody leads.
    DiagnosisFew = "Only {alive} of {all} monitors were heard from; a quorum needs {need}.",
    DiagnosisAlone = "Only one of {all} monitors was heard from; a quorum needs {need}.",
    DiagnosisUnheard = "{mons} may be down, hung or unreachable from {observers}. Run the checks below to find out \
        which.",
    DiagnosisUnheardMajority = "{mons} may be down, hung or unreachable from {observers}. They may have a quorum of \
        their own: check on their hosts before you change anything.",
    DiagnosisObserver = "the monitor that answered",
    DiagnosisStartAll = "If you find {mons} down, a start should restore the quorum.",
    DiagnosisStartEither = "If they are down, start {mons}: either is enough.",
    DiagnosisStartAny = "If they are down, start {mons}: any one of them is enough.",
    DiagnosisStartSome = "If they are down, start any {count} of {mons}.",
    DiagnosisStuck = "Enough monitors run, yet they find no leader.",
    DiagnosisNobody = "The input does not show the quorum: {mons} reported being out of quorum, but the other monitors \
        may have one.",
    DiagnosisUnsaid = "The input does not show the quorum.",
    DiagnosisCopies = "{mon} copies the others' data first, and joins when it is done.",
    DiagnosisWouldLead = "A quorum needs {need} monitors that can reach each other. In the simulation, {mon} would \
        lead.",
    DiagnosisWouldLeadAlone = "In the simulation, {mon} would lead alone.",
    DiagnosisPorts = "They don't hear each other. Test the ports 3300 and 6789 between them, in both directions.",
    DiagnosisElecting = "They are electing. If that doesn't end within seconds, some messages get lost: test each pair \
        of them, with large packets, too.",
    DiagnosisAskEach = "Run `mon_status` on each monitor's host, and diagnose the outputs together. It works without a \
        quorum.",

    // The same, when somebody leads.
    DiagnosisLowest = "{mon} leads {alive} of {all} monitors: of those, it has the lowest rank.",
    DiagnosisLowestAllowed = "{mon} leads {alive} of {all} monitors: it has the lowest rank of those that may lead.",
    DiagnosisBestHeard = "{mon} leads {alive} of {all} monitors: the others hear it best.",
    DiagnosisNoSpare = "The loss of any one of them would end the quorum.",
    DiagnosisSpareOne = "It can lose one more monitor, but not two.",
    DiagnosisSpare = "It can lose {spare} more monitors, but not {fatal}.",

    // What can be tried.
    DiagnosisStart = "Start {mons}",
    DiagnosisCure = "In the simulation, starting {mons} restores the quorum in about {span}, with {mon} as leader.",
    DiagnosisNoCure = "In the simulation, starting {mons} does not restore the quorum.",
    DiagnosisStop = "Stop {mons}",
    DiagnosisWatch = "Watch {mons}",

    // Who is outside, and why.
    DiagnosisSilent = "Not heard from: it may be down, hung or unreachable.",
    DiagnosisBack = "{what} If it is down, start it and allow at least 30 s for it to rejoin (simulated: {span}).",
    DiagnosisBackSoon = "{what} If it is down, start it and allow at least 30 s for it to rejoin.",
    DiagnosisSeat = "The majority is counted over the whole monmap, including {mons}.",

    DiagnosisAnotherCluster = "Runs, but for another cluster: its fsid begins with {own}, that of the others with \
        {others}. A restart won't help.",
    DiagnosisNotInMap = "Running, but not in the other monitors' monmap. A new monitor joins by itself once it reaches \
        the quorum: check its network, `mon_host`, fsid, `mon.` key and, in stretch mode, its location.",
    DiagnosisOwnMap = "Runs, but is alone in its own map: it doesn't know the others.",
    DiagnosisAnotherAddress = "Runs at {own}, and the others look for it at {others}.",
    DiagnosisTooOld = "Runs {own}, and the others accept {least} or newer only. Upgrade it.",
    DiagnosisSynchronizing = "Copies the others' data first. It joins when it is done.",
    DiagnosisOlderMap = "Runs with an older map: epoch {own}, and the others have {others}. It hears none of them.",
    DiagnosisLeft = "Running, but stuck in an election. Test its network, also with large packets. If it received \
        `quorum exit`, run `{command}`.",
    DiagnosisProbing = "Runs, and looks for the others. Test the ports 3300 and 6789 between them, in both directions.",

    // What a loss costs.
    DiagnosisRestart = "Simulated: a restart blocks map updates for {restart}; if it stays down, for {stop}.",
    DiagnosisRestartFatal = "If it stops, the quorum is lost until it is back.",
    DiagnosisOneHost = "{mons} run on one host, {place}. If it fails, nobody leads.",
    DiagnosisOneSite = "{mons} stand at one site, {place}. If it fails, nobody leads.",
    DiagnosisOrder = "To restart all of them, take one at a time: {mons}. Run the `ok-to-stop` check before each, and \
        wait until it has rejoined the quorum.",

    // The pages of docs/clinic.md.
    ClinicTooFew = "Too few monitors are left",
    ClinicOutside = "One monitor stays outside",
    ClinicAgain = "Elections again and again",
    ClinicRestart = "Restart, upgrade or remove a monitor",
    ClinicComesAndGoes = "In and out every few seconds",
    ClinicLost = "Most monitors are lost for good",

    // What stands around all that on the page.
    DiagnosisShow = "Show me",
    DiagnosisSimulated = "The picture and the tabs are a simulation. They guess which monitors are running.",
    DiagnosisWhoIsOut = "Who is out, and why",
    DiagnosisCosts = "What a restart costs",
    DiagnosisInstalled = "installed as",
    DiagnosisPackages = "packages",
    DiagnosisAtNight = "For the night",

    // Commands to check it with.
    CheckTitle = "Check it yourself",
    CheckRuns = "Is {mon} running? Check on its host",
    CheckAnswers = "If {mon} is running, query it there. No reply means that it is hung; `leader` or `peon` means that \
        it is in a quorum",
    CheckPort = "If {mon} answers, test its address from the other monitors' hosts. Repeat with port 6789, and in the \
        other direction",
    CheckAllowStart = "If {mon} is down, allow it to start again",
    CheckStart = "Then start {mon}, only if it is down",
    CheckSees = "What does {mon} see? (on its own host)",
    CheckBefore = "Look for the cause in the log of {mon}",
    CheckQuorum = "Who is in the quorum? Compare `quorum_names` with the `monmap`",
    CheckStop = "May {mon} be stopped now?",
    CheckHangs = "`ceph -s` waits until there is a quorum; these don't.",
}
