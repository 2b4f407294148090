//! Exports for the views.
