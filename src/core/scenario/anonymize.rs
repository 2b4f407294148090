//! Anonymizes a scenario for public tickets and mailing lists.

use super::{Change, MonSpec, Origin, Scenario, addr_key};
use crate::sim::Action;

const PLACEHOLDER_PREFIX: &str = "MON_";

/// Returns a placeholder name, such as `MON_1`, for the monitor at `index`. The name differs from all `real_names`, so
/// that a command copied from an anonymized report cannot act on the wrong monitor.
pub(crate) fn placeholder_name(index: usize, real_names: &[String]) -> String {
    let candidates = (1..).map(|number| format!("{PLACEHOLDER_PREFIX}{number}"));
    candidates
        .filter(|candidate| real_names.iter().all(|name| !name.eq_ignore_ascii_case(candidate)))
        .nth(index)
        .unwrap_or_default()
}

pub(crate) fn is_placeholder_name(name: &str) -> bool {
    name.strip_prefix(PLACEHOLDER_PREFIX).is_some_and(|number| number.parse::<u16>().is_ok())
}

#[doc(hidden)]
impl Scenario {
    /// Returns a copy with placeholder names, addresses and sites, and without an fsid. The same replacements are made
    /// in the title, notes and questions.
    pub fn without_names(&self) -> Self {
        let mut replacements = Vec::new();
        let mut anonymized = self.clone();
        // Preserve the order of addresses, which determines ranks, and keep colocated monitors on one host.
        let addrs = self.monitors.iter().flat_map(|mon| [Some(&mon.addr), mon.public_addr.as_ref()]).flatten();
        let mut keyed_hosts: Vec<_> = addrs.map(|addr| (addr_key(addr), strip_port(addr))).collect();
        let unsorted_hosts = keyed_hosts.clone();
        keyed_hosts.sort_by_cached_key(|key| unsorted_hosts.iter().filter(|other| *other < key).count() as u64);
        keyed_hosts.dedup_by(|a, b| a.1 == b.1);
        let hosts: Vec<&str> = keyed_hosts.iter().map(|(_, host)| *host).collect();
        for (index, real_host) in hosts.iter().enumerate() {
            replacements.push(((*real_host).to_owned(), strip_port(&MonSpec::nth(index).addr).to_owned()));
        }
        let anonymize_addr = |addr: &str| {
            let index = hosts.iter().position(|known| *known == strip_port(addr)).unwrap_or_default();
            let port = addr.rsplit_once(':').map_or("6789", |(_, port)| port);
            [strip_port(&MonSpec::nth(index).addr), ":", port].concat()
        };
        // Collect the real names, which placeholders must avoid because an imported cluster's report contains commands.
        // If the scenario is already anonymized, leave the list empty so that its names do not change again.
        let real_names = self.monitors.iter().map(|mon| mon.name.clone());
        let real_names: Vec<String> =
            real_names.filter(|_| !self.monitors.iter().all(|mon| is_placeholder_name(&mon.name))).collect();
        for (rank, id) in self.by_rank().into_iter().enumerate() {
            let spec = &mut anonymized.monitors[id.index()];
            let is_imported = self.origin != Origin::Written;
            let name = if is_imported { placeholder_name(rank, &real_names) } else { MonSpec::nth(rank).name };
            replacements.push((spec.name.clone(), name.clone()));
            spec.name = name;
            spec.addr = anonymize_addr(&spec.addr);
            spec.public_addr = spec.public_addr.as_deref().map(anonymize_addr);
        }
        // Give monitors that have the same fsid of another cluster the same placeholder.
        for spec in &mut anonymized.monitors {
            if let Some(fsid) = &mut spec.fsid {
                let first_index = self.monitors.iter().position(|other| other.fsid.as_ref() == Some(fsid));
                let placeholder = format!("other{}", first_index.unwrap_or_default() + 1);
                replacements.push((std::mem::replace(fsid, placeholder.clone()), placeholder));
            }
        }
        let mut real_site_names: Vec<String> = Vec::new();
        let mut anonymize_site = |site_name: &mut String| {
            let index = real_site_names.iter().position(|site| site == site_name).unwrap_or_else(|| {
                real_site_names.push(site_name.clone());
                real_site_names.len() - 1
            });
            let placeholder = format!("site{}", index + 1);
            replacements.push((std::mem::replace(site_name, placeholder.clone()), placeholder));
        };
        anonymized.monitors.iter_mut().filter_map(|mon| mon.location.as_mut()).for_each(&mut anonymize_site);
        let compared_actions = anonymized.compare.iter_mut().filter_map(|change| match change {
            Change::With(_, action) | Change::Without(_, action) => Some(action),
            _ => None,
        });
        for action in anonymized.script.iter_mut().map(|scripted| &mut scripted.action).chain(compared_actions) {
            if let Action::SetLocation { location, .. } = action {
                anonymize_site(location);
            }
        }
        replacements.extend(anonymized.fsid.take().map(|fsid| (fsid, String::from("…"))));
        // Match the longest names first, because `ceph-mon1` is a prefix of `ceph-mon10`.
        replacements.sort_by_cached_key(|(original, _)| u64::MAX - original.len() as u64);
        let notes = anonymized.notes.iter_mut().map(|note| &mut note.text);
        let questions = anonymized.asks.iter_mut().map(|ask| &mut ask.question);
        for text in [&mut anonymized.title]
            .into_iter()
            .chain(notes)
            .chain(questions)
            .chain(anonymized.lesson.translations_mut())
        {
            *text = replace_words(text, &replacements);
        }
        anonymized
    }
}

/// Returns an address without its port.
fn strip_port(addr: &str) -> &str {
    addr.rsplit_once(':').map_or(addr, |(host, _)| host)
}

/// Replaces whole words in `text`. A short name could be an ordinary word, so it is replaced only after `mon.`.
fn replace_words(text: &str, replacements: &[(String, String)]) -> String {
    const MIN_UNPREFIXED_NAME_LEN: usize = 3;
    let is_word_char = |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || c == '-' || c == '_');
    let (mut out, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(c) = rest.chars().next() {
        let replacement = replacements.iter().find(|(original, _)| {
            let text_after_match = rest.strip_prefix(original.as_str());
            let is_unambiguous = original.len() >= MIN_UNPREFIXED_NAME_LEN || out.ends_with("mon.");
            is_unambiguous
                && !is_word_char(out.chars().last())
                && text_after_match.is_some_and(|after| !is_word_char(after.chars().next()))
        });
        let consumed_len = match replacement {
            Some((original, placeholder)) => {
                out.push_str(placeholder);
                original.len()
            }
            None => {
                out.push(c);
                c.len_utf8()
            }
        };
        rest = &rest[consumed_len..];
    }
    out
}
