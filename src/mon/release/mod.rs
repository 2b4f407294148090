//! Differences between Ceph releases: editions, features and options.

pub mod edition;
pub mod feature;
pub mod options;
