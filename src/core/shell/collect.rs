//! The script that collects evidence.

use super::Install;

pub fn collection_script(_install: &Install) -> String {
    String::new()
}
