//! Removes everything that identifies a cluster, so that a report can go into a public ticket.
//!
//! Free text cannot be cleaned reliably, so each quoted line is replaced by the text of the known message pattern that
//! it matched.

use std::net::{IpAddr, SocketAddr};

use super::observation::{Evidence, Fact, Message, is_ceph_placeholder, parse_rank_placeholder};
use crate::scenario::placeholder_name;

/// The networks that RFC 5737 reserves for documentation.
const EXAMPLE_NETWORKS: [[u8; 3]; 3] = [[192, 0, 2], [198, 51, 100], [203, 0, 113]];

/// Assigns consecutive numbers to distinct values.
#[derive(Default)]
struct ValueIndexer(Vec<String>);

impl ValueIndexer {
    fn index_or_insert(&mut self, value: &str) -> usize {
        self.0.iter().position(|known_value| known_value == value).unwrap_or_else(|| {
            self.0.push(value.to_owned());
            self.0.len() - 1
        })
    }

    fn replace_fsid(&mut self, fsid: &mut String) {
        *fsid = format!("00000000-0000-0000-0000-{:012}", self.index_or_insert(fsid) + 1);
    }

    /// Replaces the host with one in the given network. Keeps loopback and unspecified addresses: they identify
    /// nothing, and the diagnosis depends on them.
    fn replace_address(&mut self, address: &mut String, [a, b, c]: [u8; 3]) {
        *address = match address.parse::<SocketAddr>() {
            Ok(socket) if socket.ip().is_loopback() || socket.ip().is_unspecified() => return,
            Ok(socket) => {
                let host = IpAddr::from([a, b, c, (self.index_or_insert(&socket.ip().to_string()) % 254 + 1) as u8]);
                SocketAddr::new(host, socket.port()).to_string()
            }
            Err(_) => "ADDRESS".to_owned(),
        };
    }
}

impl Evidence {
    /// Replaces monitor names, addresses, fsids, file names and the namespace, and drops the text of quoted lines.
    /// Returns the original names, in the order of their placeholders: `MON_1`, `MON_2` and so on.
    pub fn anonymize(&mut self) -> Vec<String> {
        let [mut names, mut hosts, mut fsids, mut sites] = [(); 4].map(|()| ValueIndexer::default());
        // Register the monmap's members first, so that placeholders are numbered in rank order.
        let monmap = self
            .observations
            .iter()
            .filter_map(|observation| observation.monmap())
            .max_by_key(|monmap| monmap.members.len());
        let is_real_name =
            |name: &str| parse_rank_placeholder(name).is_none() && !is_ceph_placeholder(name) && !name.is_empty();
        for member in monmap.iter().flat_map(|monmap| &monmap.members).filter(|member| is_real_name(&member.name)) {
            names.index_or_insert(&member.name);
        }
        for observation in &mut self.observations {
            observation.rename(&mut |name| _ = is_real_name(name).then(|| names.index_or_insert(name)));
        }
        for name in self.unranked_monitors.iter_mut().filter(|name| is_real_name(name)) {
            *name = placeholder_name(names.index_or_insert(name), &names.0);
        }
        let network = self.unused_network();
        for observation in &mut self.observations {
            observation.rename(&mut |name| {
                if is_real_name(name) {
                    *name = placeholder_name(names.index_or_insert(name), &names.0);
                }
            });
            if let Some(detail) = &mut observation.detail {
                let placeholder_for = |host: &str| {
                    names.0.iter().position(|name| name == host).map(|index| placeholder_name(index, &names.0))
                };
                detail.anonymize(placeholder_for, |site| sites.index_or_insert(site));
            }
            if let Some(monmap) = observation.monmap_mut() {
                monmap.fsid.iter_mut().for_each(|fsid| fsids.replace_fsid(fsid));
                monmap
                    .members
                    .iter_mut()
                    .flat_map(|member| &mut member.address)
                    .for_each(|address| hosts.replace_address(address, network));
            }
            match &mut observation.fact {
                Fact::Message(Message::Fsid, Some(fsid)) => fsids.replace_fsid(fsid),
                Fact::Message(
                    Message::AddressMissing
                    | Message::AddressInUse
                    | Message::BindFailed
                    | Message::PeerTooOld
                    | Message::PeerUnknown,
                    Some(address),
                ) => {
                    hosts.replace_address(address, network);
                }
                _ => {}
            }
        }
        self.remove_excerpts();
        self.files.iter_mut().enumerate().for_each(|(index, name)| *name = format!("file{}", index + 1));
        self.install.namespace = self.install.namespace.take().map(|_| "NAMESPACE".to_owned());
        self.is_anonymized = true;
        names.0
    }

    /// Returns a documentation network that no monitor uses, so that a placeholder cannot equal a real address. Test
    /// clusters sometimes use these networks.
    fn unused_network(&self) -> [u8; 3] {
        let members = || {
            self.observations.iter().filter_map(|observation| observation.monmap()).flat_map(|monmap| &monmap.members)
        };
        let is_unused = |[a, b, c]: &[u8; 3]| {
            members().flat_map(|member| &member.address).all(|address| !address.starts_with(&format!("{a}.{b}.{c}.")))
        };
        EXAMPLE_NETWORKS.into_iter().find(is_unused).unwrap_or(EXAMPLE_NETWORKS[0])
    }
}

/// Formats a legend such as `MON_1 = a, MON_2 = b` from the names that [`Evidence::anonymize`] returns.
pub fn format_name_mapping(names: &[String]) -> String {
    let format_pair = |(index, name)| format!("{} = {name}", placeholder_name(index, names));
    names.iter().enumerate().map(format_pair).collect::<Vec<_>>().join(", ")
}
