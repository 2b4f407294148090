//! Messages of the command line.

use super::Phrase;

phrases! {
    CliMessageLimit = "the simulation stopped at {at} s: it reached the limit of {limit} messages in flight",
    CliEventLimit = "the simulation stopped at {at} s: it reached the limit of {limit} events",
    CliExpectFailed = "expectation failed: `{expect}`",
    CliExpectSkipped = "skipped `{expect}`: the run ended at {at} s",
    CliExpectVoid = "skipped `{expect}`: a user action changed the run before it was due",
    CliOmitted = "({n} more; `--format json` prints every event)",
    CliSimulated = "This run is simulated. To diagnose the real cluster, use `monscope why`.",
    CliCollect = "To diagnose a cluster, collect as many of these as you can. Replace NAME with each monitor's name.",
    CliCollectThen = "Append `> mon_status.NAME.txt 2>&1` to the first command, and likewise for the others: errors \
        and empty files are evidence too. Then run `monscope why FOLDER`. For commands that fit cephadm, Rook, \
        MicroCeph or Proxmox, add `--install`. To paste, run `monscope why -`.",
    CliState = "{headline}. {detail}",
    CliEnd = "At {at} s: {state}",
    CliTotals = "Elections won: {n}. Map updates were blocked for {span} in total, including startup.",
    CliExpectations = "Expectations: {met} met, {failed} failed, {skipped} skipped.",
}
