//! Exports for the status.
