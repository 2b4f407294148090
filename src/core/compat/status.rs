//! Released forms of the status.
