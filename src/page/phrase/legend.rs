//! The legend's note about epochs.

monscope_core::phrases! {
    LegendEpoch = "The number beside a message is its election epoch.",
}
