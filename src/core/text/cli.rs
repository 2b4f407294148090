//! Messages of the command line.

use super::Phrase;

phrases! {}
