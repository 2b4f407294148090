//! The syntax of each action and condition, for the editor's help.

use super::grammar::{actions, conditions};

/// Returns a usage line for each action, such as `kill MON [how HOW]`.
pub fn action_usages() -> Vec<String> {
    let mut usages: Vec<String> =
        actions::templates().map(|(name, template)| format_usage(&actions::text_name(name), template)).collect();
    usages.dedup();
    usages
}

/// Returns a usage line for each condition, such as `state MON STATE`.
pub fn condition_usages() -> Vec<String> {
    conditions::templates().map(|(name, template)| format_usage(name, template)).collect()
}

fn format_usage(name: &str, template: &str) -> String {
    let mut words = vec![name.to_owned()];
    words.extend(template.split_whitespace().map(|word| match word.strip_prefix('{') {
        Some(field) if field.contains("_ms") => "TIME".to_owned(),
        Some(field) => field.replace('}', "").to_ascii_uppercase(),
        None => word.to_owned(),
    }));
    words.join(" ")
}
