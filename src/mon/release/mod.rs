//! Differences between Ceph releases: editions, features and options.

pub(crate) mod edition;
pub mod feature;
pub mod options;
