//! Messages of the command line.

use super::Phrase;

phrases! {
    CliMessageLimit = "the simulation stopped at {at} s: it reached the limit of {limit} messages in flight",
    CliEventLimit = "the simulation stopped at {at} s: it reached the limit of {limit} events",
    CliExpectFailed = "expectation failed: `{expect}`",
    CliExpectSkipped = "skipped `{expect}`: the simulation ended at {at} s",
    CliExpectVoid = "skipped `{expect}`: a user action changed the course of the simulation before this expectation \
        was due",
    CliOmitted = "({n} more; `--format json` prints every event)",
    CliSimulated = "This output comes from a simulation. To diagnose the real cluster, use `monscope why`.",
    CliCollect = "To diagnose a cluster, collect the output of as many of these commands as you can. Replace NAME with \
        each monitor's name.",
    CliCollectThen = "Save each command's output to a file, for example by appending `> mon_status.NAME.txt 2>&1`. \
        Keep error messages and empty files: they are evidence too. Then run `monscope why FOLDER`, or run `monscope \
        why -` and paste the output. To get the commands for cephadm, Rook, MicroCeph or Proxmox, add `--install`.",
    CliState = "{headline}. {detail}",
    CliEnd = "At {at} s: {state}",
    CliTotals = "Elections won: {n}. Map updates were blocked for {span} in total, including startup.",
    CliExpectations = "Expectations: {met} met, {failed} failed, {skipped} skipped.",
}
