//! Anonymizes a scenario for public tickets and mailing lists.

use super::{Change, MonSpec, Origin, Scenario, addr_key};
use crate::sim::Action;

const PLACEHOLDER_PREFIX: &str = "MON_";

/// Returns a monitor's name for an anonymized report. It differs from all `real_names`, so that a command copied from
/// the report cannot act on another monitor.
pub(crate) fn placeholder_name(index: usize, real: &[String]) -> String {
    let candidates = (1..).map(|number| format!("{PLACEHOLDER_PREFIX}{number}"));
    candidates.filter(|it| real.iter().all(|name| !name.eq_ignore_ascii_case(it))).nth(index).unwrap_or_default()
}

pub(crate) fn is_placeholder_name(name: &str) -> bool {
    name.strip_prefix(PLACEHOLDER_PREFIX).is_some_and(|number| number.parse::<u16>().is_ok())
}

#[doc(hidden)]
impl Scenario {
    /// Returns a copy with placeholder names, addresses and sites, and without an fsid. The same replacements are made
    /// in the title, notes and questions.
    pub fn without_names(&self) -> Self {
        let mut words = Vec::new();
        let mut neutral = self.clone();
        // Preserve the order of addresses, which determines ranks, and keep colocated monitors on one host.
        let addrs = self.monitors.iter().flat_map(|mon| [Some(&mon.addr), mon.public_addr.as_ref()]).flatten();
        let mut hosts: Vec<_> = addrs.map(|addr| (addr_key(addr), host(addr))).collect();
        let all = hosts.clone();
        hosts.sort_by_cached_key(|one| all.iter().filter(|other| *other < one).count() as u64);
        hosts.dedup_by(|a, b| a.1 == b.1);
        let hosts: Vec<&str> = hosts.iter().map(|(_, host)| *host).collect();
        for (nth, from) in hosts.iter().enumerate() {
            words.push(((*from).to_owned(), host(&MonSpec::nth(nth).addr).to_owned()));
        }
        let moved = |addr: &str| {
            let at = hosts.iter().position(|known| *known == host(addr)).unwrap_or_default();
            let port = addr.rsplit_once(':').map_or("6789", |(_, port)| port);
            [host(&MonSpec::nth(at).addr), ":", port].concat()
        };
        // A real cluster's link opens a report with commands. Placeholders stay as they are when it is shared again.
        let real = self.monitors.iter().map(|mon| mon.name.clone());
        let real: Vec<String> =
            real.filter(|_| !self.monitors.iter().all(|mon| is_placeholder_name(&mon.name))).collect();
        for (place, rank) in self.by_rank().into_iter().enumerate() {
            let mon = &mut neutral.monitors[rank.index()];
            let is_real = self.origin != Origin::Written;
            let name = if is_real { placeholder_name(place, &real) } else { MonSpec::nth(place).name };
            words.push((mon.name.clone(), name.clone()));
            mon.name = name;
            mon.addr = moved(&mon.addr);
            mon.public_addr = mon.public_addr.as_deref().map(moved);
        }
        // Monitors that share a foreign fsid get the same placeholder.
        for mon in &mut neutral.monitors {
            if let Some(fsid) = &mut mon.fsid {
                let first = self.monitors.iter().position(|other| other.fsid.as_ref() == Some(fsid));
                let to = format!("other{}", first.unwrap_or_default() + 1);
                words.push((std::mem::replace(fsid, to.clone()), to));
            }
        }
        let mut sites: Vec<String> = Vec::new();
        let mut site = |from: &mut String| {
            let place = sites.iter().position(|site| site == from).unwrap_or_else(|| {
                sites.push(from.clone());
                sites.len() - 1
            });
            let to = format!("site{}", place + 1);
            words.push((std::mem::replace(from, to.clone()), to));
        };
        neutral.monitors.iter_mut().filter_map(|mon| mon.location.as_mut()).for_each(&mut site);
        let compared = neutral.compare.iter_mut().filter_map(|change| match change {
            Change::With(_, action) | Change::Without(_, action) => Some(action),
            _ => None,
        });
        for action in neutral.script.iter_mut().map(|scripted| &mut scripted.action).chain(compared) {
            if let Action::SetLocation { location, .. } = action {
                site(location);
            }
        }
        words.extend(neutral.fsid.take().map(|fsid| (fsid, String::from("…"))));
        // Match the longest names first, because `ceph-mon1` is a prefix of `ceph-mon10`.
        words.sort_by_cached_key(|(from, _)| u64::MAX - from.len() as u64);
        let notes = neutral.notes.iter_mut().map(|note| &mut note.text);
        let asks = neutral.asks.iter_mut().map(|ask| &mut ask.question);
        for text in [&mut neutral.title].into_iter().chain(notes).chain(asks).chain(neutral.lesson.translations_mut()) {
            *text = replaced(text, &words);
        }
        neutral
    }
}

/// Returns an address without its port.
fn host(addr: &str) -> &str {
    addr.rsplit_once(':').map_or(addr, |(host, _)| host)
}

/// Replaces whole words in `text`. A short name could be an ordinary word, so it is replaced only after `mon.`.
fn replaced(text: &str, words: &[(String, String)]) -> String {
    const SHORT: usize = 3;
    let is_inside = |sign: Option<char>| sign.is_some_and(|sign| sign.is_alphanumeric() || sign == '-' || sign == '_');
    let (mut out, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(sign) = rest.chars().next() {
        let found = words.iter().find(|(from, _)| {
            let after = rest.strip_prefix(from.as_str());
            let long_enough = from.len() >= SHORT || out.ends_with("mon.");
            long_enough && !is_inside(out.chars().last()) && after.is_some_and(|after| !is_inside(after.chars().next()))
        });
        let length = match found {
            Some((from, to)) => {
                out.push_str(to);
                from.len()
            }
            None => {
                out.push(sign);
                sign.len_utf8()
            }
        };
        rest = &rest[length..];
    }
    out
}
