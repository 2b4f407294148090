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
    CliState = "{headline}. {detail}",
    CliEnd = "At {at} s: {state}",
    CliTotals = "Elections won: {n}. Map updates were blocked for {span} in total, including startup.",
    CliExpectations = "Expectations: {met} met, {failed} failed, {skipped} skipped.",
}
