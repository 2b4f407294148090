//! Removes everything that identifies a cluster, so that a report can go into a public ticket.
//!
//! Free text cannot be cleaned reliably, so each quoted line is replaced by the text of the known message pattern that
//! it matched.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};

use monscope_core::scenario::placeholder_name;
use monscope_core::scenario::syntax::{DocError, Position};
use monscope_core::status_import::cluster::ClusterView;
use monscope_core::status_import::observation::{is_ceph_placeholder, parse_rank_placeholder};

use super::observation::{Evidence, Fact, Message, Observation};
use super::reader::Reading;

/// The networks that RFC 5737 reserves for documentation.
const EXAMPLE_NETWORKS: [[u8; 3]; 3] = [[192, 0, 2], [198, 51, 100], [203, 0, 113]];

/// Replaces a value that has no numbered placeholder.
pub const HIDDEN_VALUE: &str = "REDACTED";
/// The placeholders in a file's problem whose values are numbers or monscope's own words.
const PUBLIC_VALUES: [&str; 5] = ["command", "count", "format", "line", "most"];

/// Assigns consecutive numbers to distinct values.
#[derive(Default)]
struct ValueIndexer {
    values: Vec<String>,
}

impl ValueIndexer {
    fn index(&self, value: &str) -> Option<usize> {
        self.values.iter().position(|known_value| known_value == value)
    }

    fn index_or_insert(&mut self, value: &str) -> usize {
        if let Some(index) = self.index(value) {
            return index;
        }
        self.values.push(value.to_owned());
        self.values.len() - 1
    }

    /// Gives a monitor its number, unless `name` identifies nothing.
    fn register_name(&mut self, name: &str) {
        if is_real_name(name) {
            self.index_or_insert(name);
        }
    }

    fn replace_name(&mut self, name: &mut String) {
        if is_real_name(name) {
            let index = self.index_or_insert(name);
            *name = placeholder_name(index, &self.values);
        }
    }

    fn replace_fsid(&mut self, fsid: &mut String) {
        *fsid = format!("00000000-0000-0000-0000-{:012}", self.index_or_insert(fsid) + 1);
    }

    /// Replaces the host with one in the given network. Keeps loopback and unspecified addresses: they identify
    /// nothing, and the diagnosis depends on them.
    fn replace_address(&mut self, address: &mut String, [a, b, c]: [u8; 3]) {
        let Ok(socket) = address.parse::<SocketAddr>() else {
            *address = "ADDRESS".to_owned();
            return;
        };
        if socket.ip().is_loopback() || socket.ip().is_unspecified() {
            return;
        }

        let host_number = self.index_or_insert(&socket.ip().to_string()) % 254 + 1;
        let host = IpAddr::from([a, b, c, host_number as u8]);
        *address = SocketAddr::new(host, socket.port()).to_string();
    }
}

fn is_real_name(name: &str) -> bool {
    parse_rank_placeholder(name).is_none() && !is_ceph_placeholder(name) && !name.is_empty()
}

/// Replaces each value with the same placeholder in all observations.
#[derive(Default)]
struct Anonymizer {
    names: ValueIndexer,
    hosts: ValueIndexer,
    fsids: ValueIndexer,
    sites: ValueIndexer,
    /// The network of the placeholder addresses.
    network: [u8; 3],
}

impl Anonymizer {
    fn anonymize(&mut self, observation: &mut Observation) {
        observation.rename(&mut |name| self.names.replace_name(name));

        if let Some(detail) = &mut observation.detail {
            let placeholder_for =
                |host: &str| self.names.index(host).map(|index| placeholder_name(index, &self.names.values));
            detail.anonymize(placeholder_for, |site| self.sites.index_or_insert(site));
        }

        if let Some(monmap) = observation.monmap_mut() {
            if let Some(fsid) = &mut monmap.fsid {
                self.fsids.replace_fsid(fsid);
            }
            for address in monmap.members.iter_mut().filter_map(|member| member.address.as_mut()) {
                self.hosts.replace_address(address, self.network);
            }
        }

        if let Fact::Message(message, Some(value)) = &mut observation.fact {
            match message {
                Message::Fsid => self.fsids.replace_fsid(value),
                Message::AddressMissing
                | Message::AddressInUse
                | Message::BindFailed
                | Message::PeerTooOld
                | Message::PeerUnknown => self.hosts.replace_address(value, self.network),
                _ => {}
            }
        }
    }
}

fn file_placeholder(index: usize) -> String {
    format!("file{}", index + 1)
}

impl Reading {
    /// Replaces the file names in `problems`, and any input that they quote. Call it before [`Evidence::anonymize`],
    /// which discards the names.
    pub fn anonymize_problems(&mut self) {
        let file_indexes: BTreeMap<&str, usize> = self.evidence.files.iter().map(String::as_str).zip(0..).collect();
        let hide = |text: &str| match file_indexes.get(text) {
            Some(index) => file_placeholder(*index),
            None => HIDDEN_VALUE.to_owned(),
        };
        let hide_value =
            |name: &str, value: &str| if PUBLIC_VALUES.contains(&name) { value.to_owned() } else { hide(value) };

        for (file, problem) in &mut self.problems {
            *file = hide(file);
            let mut message = problem.message.clone();
            message.replace_values(&hide_value);
            // Omit the JSON path, because a field can be named after a monitor or a host.
            *problem = DocError::new(Position { line: problem.line, column: problem.column }, message);
        }
    }
}

impl Evidence {
    /// Replaces monitor names, addresses, fsids, file names and the namespace, and drops the text of quoted lines.
    /// Returns the original names, in the order of their placeholders: `MON_1`, `MON_2` and so on.
    pub fn anonymize(&mut self) -> Vec<String> {
        let mut names = self.number_names();
        for name in &mut self.unranked_monitors {
            names.replace_name(name);
        }

        let mut anonymizer = Anonymizer { names, network: self.unused_network(), ..Anonymizer::default() };
        for observation in &mut self.observations {
            anonymizer.anonymize(observation);
        }
        for fsid in &mut self.unit_fsids {
            anonymizer.fsids.replace_fsid(fsid);
        }

        self.remove_excerpts();
        for (index, name) in self.files.iter_mut().enumerate() {
            *name = file_placeholder(index);
        }
        if let Some(namespace) = &mut self.install.namespace {
            *namespace = "NAMESPACE".to_owned();
        }
        self.is_anonymized = true;
        anonymizer.names.values
    }

    /// Numbers the monitor names in the observations, without replacing them.
    fn number_names(&mut self) -> ValueIndexer {
        let mut names = ValueIndexer::default();

        // Register the monmap's members first, so that placeholders are numbered in rank order.
        let monmaps = self.observations.iter().filter_map(Observation::monmap);
        if let Some(monmap) = monmaps.max_by_key(|monmap| monmap.members.len()) {
            for member in &monmap.members {
                names.register_name(&member.name);
            }
        }

        for observation in &mut self.observations {
            observation.rename(&mut |name| names.register_name(name));
        }
        names
    }

    /// Returns a documentation network that no monitor uses, so that a placeholder cannot equal a real address. Test
    /// clusters sometimes use these networks.
    fn unused_network(&self) -> [u8; 3] {
        let is_unused = |[a, b, c]: &[u8; 3]| {
            let prefix = format!("{a}.{b}.{c}.");
            let members = self.observations.iter().filter_map(Observation::monmap).flat_map(|monmap| &monmap.members);
            members.filter_map(|member| member.address.as_ref()).all(|address| !address.starts_with(&prefix))
        };
        EXAMPLE_NETWORKS.into_iter().find(is_unused).unwrap_or(EXAMPLE_NETWORKS[0])
    }
}

/// Formats a legend such as `MON_1 = a, MON_2 = b` from the names that [`Evidence::anonymize`] returns.
pub fn format_name_mapping(names: &[String]) -> String {
    let format_pair = |(index, name)| format!("{} = {name}", placeholder_name(index, names));
    names.iter().enumerate().map(format_pair).collect::<Vec<_>>().join(", ")
}
