//! Released forms of the views.
