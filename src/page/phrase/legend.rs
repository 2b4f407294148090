//! The labels of the legend in Help.

monscope_core::phrases! {
    LegendEpoch = "The number beside a message is its election epoch.",
}
