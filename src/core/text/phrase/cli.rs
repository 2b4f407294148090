//! Messages about failed and skipped expectations.

crate::phrases! {
    CliExpectFailed = "expectation failed: `{expect}`",
    CliExpectVoid = "skipped `{expect}`: a user action changed the course of the simulation before this expectation \
        was due",
}
