//! Interns the monitor names and lists of monitors that appear in logs.

use std::collections::BTreeMap;

use super::event::MonitorRef;

/// Maximum number of interned names. This bounds memory use on damaged logs.
const MAX_NAMES: usize = 1_000;
const MAX_NAME_BYTES: usize = 64;
const MAX_LISTS: usize = 100_000;

#[derive(Clone, Copy)]
enum ListKind {
    Names,
    Ranks,
}

#[derive(Debug)]
pub(crate) struct NameInterner {
    names: Vec<String>,
    lists: Vec<Vec<MonitorRef>>,
    list_indexes: BTreeMap<Vec<u8>, u32>,
    /// The last known rank of each monitor.
    ranks: BTreeMap<MonitorRef, u8>,
    /// Whether ranks are assigned by sorting the monitors' addresses, as in old Ceph releases.
    pub(crate) has_ranks_by_address: bool,
    /// The address of each monitor, from a logged monmap.
    pub(crate) addresses: BTreeMap<MonitorRef, String>,
}

impl Default for NameInterner {
    fn default() -> Self {
        Self {
            names: Vec::new(),
            lists: vec![Vec::new()],
            list_indexes: BTreeMap::new(),
            ranks: BTreeMap::new(),
            has_ranks_by_address: false,
            addresses: BTreeMap::new(),
        }
    }
}

impl NameInterner {
    pub(crate) fn intern_name(&mut self, name: &[u8]) -> MonitorRef {
        let name = name.strip_prefix(b"mon.").unwrap_or(name);
        let is_name_byte = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_');
        if name.is_empty() || name.len() > MAX_NAME_BYTES || !name.iter().all(is_name_byte) {
            return MonitorRef::Unknown;
        }

        if let Some(index) = self.names.iter().position(|known_name| known_name.as_bytes() == name) {
            return MonitorRef::Name(index as u16);
        }
        if self.names.len() >= MAX_NAMES {
            return MonitorRef::Unknown;
        }
        self.names.push(String::from_utf8_lossy(name).into_owned());
        MonitorRef::Name(self.names.len() as u16 - 1)
    }

    /// Records a monitor's rank, and returns whether it is new or has changed.
    pub(crate) fn update_rank(&mut self, mon: MonitorRef, rank: u8) -> bool {
        self.ranks.insert(mon, rank) != Some(rank)
    }

    pub(crate) fn has_rank(&self, rank: u8) -> bool {
        self.ranks.values().any(|known_rank| *known_rank == rank)
    }

    pub(crate) fn name_at(&self, index: u16) -> &str {
        self.names.get(usize::from(index)).map_or("", String::as_str)
    }

    /// Interns a list such as `a,b,c` or `mon.b, mon.c`, and returns its index.
    pub(crate) fn intern_name_list(&mut self, text: &[u8]) -> u32 {
        self.intern_list(text, ListKind::Names)
    }

    /// Interns a list such as `0,1,2`, and returns its index.
    pub(crate) fn intern_rank_list(&mut self, text: &[u8]) -> u32 {
        self.intern_list(text, ListKind::Ranks)
    }

    /// Returns the index of the list, or 0 if the list is empty or `MAX_LISTS` has been reached.
    fn intern_list(&mut self, text: &[u8], kind: ListKind) -> u32 {
        // Names can be numbers, so the same text can be either kind of list.
        let key_prefix = match kind {
            ListKind::Names => b"=",
            ListKind::Ranks => b"#",
        };
        let key = [key_prefix, text].concat();
        if let Some(index) = self.list_indexes.get(&key) {
            return *index;
        }

        let list = self.parse_list(text, kind);
        if list.is_empty() || self.lists.len() >= MAX_LISTS {
            return 0;
        }

        let index = self.lists.len() as u32;
        self.lists.push(list);
        self.list_indexes.insert(key, index);
        index
    }

    /// Returns the distinct monitors in a list, which ends at the first word that is not a name or rank.
    fn parse_list(&mut self, text: &[u8], kind: ListKind) -> Vec<MonitorRef> {
        let mut list = Vec::new();
        for word in text.split(|byte| matches!(byte, b',' | b' ')).filter(|word| !word.is_empty()) {
            let mon = match kind {
                ListKind::Names => self.intern_name(word),
                ListKind::Ranks => parse_rank(word),
            };
            if mon == MonitorRef::Unknown {
                break;
            }
            if !list.contains(&mon) {
                list.push(mon);
            }
        }
        list
    }

    pub(crate) fn members(&self, list_index: u32) -> &[MonitorRef] {
        self.lists.get(list_index as usize).map_or(&[], Vec::as_slice)
    }

    /// Interns the members of `{a=10.0.0.1:6789/0,b=[v2:10.0.0.2:3300/0,v1:10.0.0.2:6789/0]} removed_ranks: {}`.
    pub(crate) fn intern_monmap(&mut self, text: &[u8]) -> u32 {
        let Some(text) = text.strip_prefix(b"{") else { return 0 };
        let text = String::from_utf8_lossy(text.split(|byte| *byte == b'}').next().unwrap_or_default());

        let mut rest = text.as_ref();
        let mut names: Vec<&str> = Vec::new();
        while let Some((name, after)) = rest.split_once('=') {
            let address = &after[..address_length(after)];
            rest = after[address.len()..].trim_start_matches(',');
            let mon = self.intern_name(name.as_bytes());
            if mon != MonitorRef::Unknown {
                names.push(name);
                self.addresses.insert(mon, primary_address(address).to_owned());
            }
        }
        self.intern_name_list(names.join(",").as_bytes())
    }
}

/// Returns the length of the leading address, which can have commas in brackets: `[v2:[::1]:3300/0,v1:[::1]:6789/0]`.
fn address_length(text: &str) -> usize {
    let mut bracket_depth = 0_usize;
    for (offset, c) in text.char_indices() {
        match c {
            '[' => bracket_depth += 1,
            ']' => bracket_depth = bracket_depth.saturating_sub(1),
            ',' if bracket_depth == 0 => return offset,
            _ => {}
        }
    }
    text.len()
}

/// Returns the v1 address, or else the first one, without its protocol and nonce.
fn primary_address(address: &str) -> &str {
    let address = if address.starts_with("[v") { address.trim_start_matches('[') } else { address };
    let v1_address = address.split(',').find_map(|entry| entry.strip_prefix("v1:"));
    let chosen_address = v1_address.unwrap_or_else(|| address.split(',').next().unwrap_or_default());
    chosen_address.trim_start_matches("v2:").split('/').next().unwrap_or_default()
}

pub(crate) fn parse_rank(text: &[u8]) -> MonitorRef {
    let digit_count = text.len();
    if !(1..=3).contains(&digit_count) || !text.iter().all(u8::is_ascii_digit) {
        return MonitorRef::Unknown;
    }
    let number = text.iter().fold(0_u32, |number, digit| number * 10 + u32::from(digit - b'0'));
    u8::try_from(number).map_or(MonitorRef::Unknown, MonitorRef::Rank)
}

/// Parses the number at the start of `text`, or returns 0.
pub(crate) fn parse_number(text: &[u8]) -> u32 {
    let digits = text.iter().take_while(|byte| byte.is_ascii_digit());
    digits.fold(0_u32, |number, digit| number.saturating_mul(10).saturating_add(u32::from(digit - b'0')))
}

/// Parses leading seconds, such as `0.341207`, into milliseconds.
pub(crate) fn parse_seconds_as_ms(text: &[u8]) -> u32 {
    let length = text.iter().take_while(|byte| matches!(byte, b'0'..=b'9' | b'.' | b'e' | b'+')).count();
    let seconds = str::from_utf8(&text[..length]).ok().and_then(|text| text.parse::<f64>().ok());
    (seconds.unwrap_or_default() * 1_000.0).round() as u32
}
