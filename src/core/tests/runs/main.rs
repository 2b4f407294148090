//! Tests of whole simulation runs: elections, the network, seeking, experiments and the player's API.

mod api_calls;
mod delivery;
mod experiments;
mod fast_traffic;
mod network;
mod packet_loss;
mod playback;
mod properties;
mod releases;
mod rust_api;
mod settings;
mod simulator;
mod sites;
