//! The CLI's summary of a comparison.

monscope_core::phrases! {
    CompareCliRow = "{run}: active leader: {leader}; since the first quorum, elections: {n}, \
        map updates blocked: {span}",
    CompareCliSecondRun = "second run (“{run}”): {warning}",
    CompareCliEnd = "The comparison ends at {at} s.",
}
