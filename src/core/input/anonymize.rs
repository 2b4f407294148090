//! Removes everything that identifies a cluster, so that a report can go into a public ticket.
//!
//! Free text cannot be cleaned reliably, so each quoted line is replaced by the fixed words that it matched.

use std::net::{IpAddr, SocketAddr};

use super::observation::{Evidence, Fact, Message, unnamed_rank};
use crate::scenario::default_name;

/// Assigns consecutive numbers to distinct values.
#[derive(Default)]
struct Numbering(Vec<String>);

impl Numbering {
    fn of(&mut self, value: &str) -> usize {
        self.0.iter().position(|known| known == value).unwrap_or_else(|| {
            self.0.push(value.to_owned());
            self.0.len() - 1
        })
    }

    fn fsid(&mut self, fsid: &mut String) {
        *fsid = format!("00000000-0000-0000-0000-{:012}", self.of(fsid) + 1);
    }

    /// Loopback and unspecified addresses identify nothing, and the diagnosis depends on them.
    fn address(&mut self, address: &mut String) {
        *address = match address.parse::<SocketAddr>() {
            Ok(socket) if socket.ip().is_loopback() || socket.ip().is_unspecified() => return,
            Ok(socket) => {
                let host = IpAddr::from([192, 0, 2, (self.of(&socket.ip().to_string()) % 254 + 1) as u8]);
                SocketAddr::new(host, socket.port()).to_string()
            }
            Err(_) => "ADDRESS".to_owned(),
        };
    }
}

impl Evidence {
    /// Replaces monitor names, addresses, fsids, file names and the namespace, and drops the text of quoted lines.
    /// Returns the original names: the monitor at index `n` is now called `default_name(n)`.
    pub fn anonymize(&mut self) -> Vec<String> {
        let [mut names, mut hosts, mut fsids] = [(); 3].map(|()| Numbering::default());
        // Name the monitors in order of rank.
        let monmap = self.observations.iter().filter_map(|it| it.monmap()).max_by_key(|monmap| monmap.members.len());
        monmap.into_iter().flat_map(|monmap| &monmap.members).for_each(|member| _ = names.of(&member.name));
        for observation in &mut self.observations {
            observation.rename(&mut |name| {
                if unnamed_rank(name).is_none() && !name.is_empty() {
                    *name = default_name(names.of(name));
                }
            });
            observation.source.text = observation.source.summary.trim().to_owned();
            if let Some(monmap) = observation.monmap_mut() {
                monmap.fsid.iter_mut().for_each(|fsid| fsids.fsid(fsid));
                monmap.members.iter_mut().flat_map(|member| &mut member.address).for_each(|it| hosts.address(it));
            }
            match &mut observation.fact {
                Fact::Message(Message::Fsid, Some(fsid)) => fsids.fsid(fsid),
                Fact::Message(Message::AddressMissing | Message::AddressInUse | Message::BindFailed, Some(address)) => {
                    hosts.address(address);
                }
                _ => {}
            }
        }
        self.files.iter_mut().enumerate().for_each(|(index, name)| *name = format!("file{}", index + 1));
        self.install.namespace = self.install.namespace.take().map(|_| "NAMESPACE".to_owned());
        names.0
    }
}
