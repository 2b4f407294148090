//! Runs of the simulated cluster: what they keep, how they travel in time, and what programs do to them.
#![cfg(not(target_arch = "wasm32"))]

mod clock_skew;
mod experiments;
mod long;
mod program;
mod properties;
mod releases;
mod settings;
mod simulator;
mod sites;
mod travel;
mod wire;
