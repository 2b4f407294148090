//! Renders a simulated monitor's state as the output of Ceph's status commands.
//!
//! The format is that of `ceph daemon mon.X mon_status` and `quorum_status` in the monitor's release. Values that are
//! not modeled (dates, feature maps, and feature bits that were never recorded) are omitted.

use monscope_core::mon::message::Features;
use monscope_core::mon::monmap::{Addr, Member, MonMap, NameSet, Protocols};
use monscope_core::mon::release::feature::{FEATURES, RELEASES, Release};
use monscope_core::mon::{Edition, MonId, Monitor, Rank, Span, State};
use monscope_core::player::Player;
use monscope_core::scenario::syntax::{Field, Number, Value};
use monscope_core::sim::Skew;
use monscope_core::text::push_fixed;
use serde::Serialize;
use serde_json::ser::{PrettyFormatter, Serializer};

use super::mon_down::is_in_grace_period;
use crate::wording::names::name;

/// A Ceph status command whose output can be simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    MonStatus,
    QuorumStatus,
    /// `ceph health detail`, with only the checks `MON_CLOCK_SKEW`, `MON_DOWN` and `MON_NETSPLIT`.
    HealthDetail,
}

impl Command {
    pub const ALL: [Self; 3] = [Self::MonStatus, Self::QuorumStatus, Self::HealthDetail];

    /// Returns the part of the command line before [`Self::name`], such as `ceph daemon mon.a`.
    pub fn prefix(self, mon: &str) -> String {
        if self.needs_quorum() { String::from("ceph") } else { ["ceph daemon ", mon].concat() }
    }

    /// Whether the command is sent to the cluster. The admin socket of current releases has no `quorum_status`.
    const fn needs_quorum(self) -> bool {
        !matches!(self, Self::MonStatus)
    }

    pub const fn name(self) -> &'static str {
        match self {
            Self::MonStatus => "mon_status",
            Self::QuorumStatus => "quorum_status",
            Self::HealthDetail => "health detail",
        }
    }
}

/// One line of a command's output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutputLine {
    pub text: String,
    /// Whether the line is highlighted because it concerns the election.
    pub is_highlighted: bool,
}

const DEFAULT_FSID: &str = "6d6f6e73-636f-7065-8000-000000000001";

const HIGHLIGHTED_KEYS: [&str; 4] = ["state", "election_epoch", "quorum_leader_name", "rank"];

/// Returns the command's output, or `None` if the monitor is down.
pub fn print(player: &Player, mon: MonId, command: Command) -> Option<Vec<OutputLine>> {
    let monitor = player.world().monitor(mon);
    if monitor.state == State::Down {
        return None;
    }
    if command.needs_quorum() && !monitor.state.in_quorum() {
        let text = "[errno 110] RADOS timed out (error connecting to the cluster)".to_owned();
        return Some(vec![OutputLine { text, is_highlighted: false }]);
    }

    let release = match monitor.edition {
        Edition::Luminous => Release::LUMINOUS,
        Edition::Modern => monitor.settings.release,
    };
    let printer = StatusPrinter { player, monitor, release };
    let response = Value::from(match command {
        Command::MonStatus => printer.mon_status(),
        Command::QuorumStatus => printer.quorum_status(),
        Command::HealthDetail => return Some(printer.health_detail()),
    });
    print_json(&response)
}

fn print_json(response: &Value) -> Option<Vec<OutputLine>> {
    let mut json_bytes = Vec::new();
    let formatter = PrettyFormatter::with_indent(b"    ");
    response.serialize(&mut Serializer::with_formatter(&mut json_bytes, formatter)).ok()?;

    let to_output_line = |line: &str| {
        let top_level_entry = line.strip_prefix("    \"");
        let key = top_level_entry.and_then(|member| member.split('"').next());
        OutputLine { text: line.to_owned(), is_highlighted: key.is_some_and(|key| HIGHLIGHTED_KEYS.contains(&key)) }
    };
    Some(String::from_utf8(json_bytes).ok()?.lines().map(to_output_line).collect())
}

/// The two sets of features in a status. The value is the set's index in each pair of [`RECORDED_FEATURE_BITS`].
#[derive(Clone, Copy)]
enum FeatureSet {
    Required = 0,
    Quorum = 1,
}

/// The `required_con` and `quorum_con` feature bits recorded from real monitors.
const RECORDED_FEATURE_BITS: [(Release, [&str; 2]); 2] = [
    (Release::LUMINOUS, ["153140804152475648", "4611087853745930235"]),
    (Release::PACIFIC, ["2449958747317026820", "4540138314316775423"]),
];

struct HealthCheck {
    code: &'static str,
    summary: String,
    details: Vec<String>,
}

struct StatusPrinter<'a> {
    player: &'a Player,
    monitor: &'a Monitor,
    /// The release whose output format is used.
    release: Release,
}

impl<'a> StatusPrinter<'a> {
    fn sorted_names(&self, set: NameSet) -> Vec<&'a str> {
        let mut names: Vec<&str> = set.iter().map(|member| name(self.player, MonId(member.0))).collect();

        // The key is the number of earlier names, because all sorts with `u64` keys share their code in the wasm.
        let unsorted_names = names.clone();
        names.sort_by_cached_key(|name| unsorted_names.iter().filter(|other| *other < name).count() as u64);
        names
    }

    fn addrs_by_protocol(&self, addr: Addr, protocols: Protocols) -> Vec<(&'static str, String)> {
        let owner = self.player.world().owner(addr);
        let monitors = &self.player.scenario().monitors;
        let Some(spec) = owner.and_then(|owner| monitors.get(owner.index())) else {
            return Vec::new();
        };

        let v1 = ("v1", spec.addr.clone());
        let (host, port) = spec.addr.rsplit_once(':').unwrap_or((&spec.addr, ""));
        let v2 = ("v2", [host, ":3300"].concat());
        // 3300 and 6789 are the standard ports of v2 and v1. A monitor has both addresses only on port 6789.
        match (protocols, port) {
            (Protocols::V2, _) | (Protocols::Both, "3300") => vec![v2],
            (Protocols::Both, "6789") => vec![v2, v1],
            _ => vec![v1],
        }
    }

    /// Formats the legacy `addr` field, which holds a single address: the v1 address if there is one.
    fn format_addr(&self, addr: Addr, protocols: Protocols) -> String {
        let addrs = self.addrs_by_protocol(addr, protocols);
        let host_port = addrs.last().map_or(":", |(_, addr)| addr.as_str());
        [host_port, "/0"].concat()
    }

    /// Returns a monitor's addresses as `{"addrvec": […]}`.
    fn addrvec(&self, addr: Addr, protocols: Protocols) -> Value {
        let addrs = self.addrs_by_protocol(addr, protocols).into_iter().map(|(protocol, addr)| {
            vec![Field::new("type", protocol), Field::new("addr", addr), Field::new("nonce", 0_u32)]
        });
        vec![Field::new("addrvec", addrs.collect::<Value>())].into()
    }

    /// Formats a peer as `[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]`, or as `mon.0 10.0.0.1:6789/0` before Nautilus.
    fn format_peer(&self, addr: Addr) -> String {
        if self.release < Release::NAUTILUS {
            let rank = self.monitor.monmap.rank_of_addr(addr);
            let rank = rank.map_or_else(|| String::from("?"), |rank| rank.0.to_string());
            return ["mon.", &rank, " ", &self.format_addr(addr, Protocols::V1)].concat();
        }

        let addrs = self.addrs_by_protocol(addr, Protocols::Both).into_iter();
        let addrs: Vec<String> = addrs.map(|(protocol, addr)| [protocol, ":", &addr, "/0"].concat()).collect();
        match addrs.as_slice() {
            [only_addr] => only_addr.clone(),
            addrs => ["[", &addrs.join(","), "]"].concat(),
        }
    }

    fn mon_status(&self) -> Vec<Field> {
        let monitor = self.monitor;
        let rank = monitor.rank.map(|rank| Number::whole(rank.0.into()));
        let mut status = vec![
            Field::new("name", name(self.player, monitor.id)),
            Field::new("rank", rank.unwrap_or(Number::MINUS_ONE)),
            Field::new("state", monitor.state.name()),
            Field::new("election_epoch", monitor.elector.epoch()),
        ];
        if self.release >= Release::SQUID {
            let uptime = self.player.now().since(monitor.started);
            status.push(Field::new("uptime", uptime.as_micros() / 1_000_000));
        }

        status.push(self.quorum_field());
        status.extend(self.quorum_age_field());
        status.push(self.features_field(&[FeatureSet::Required, FeatureSet::Quorum]));

        let outside_quorum = self.sorted_names(monitor.outside_quorum).into_iter();
        status.push(Field::new("outside_quorum", outside_quorum.collect::<Value>()));
        let extra_peers = monitor.extra_probe_peers.iter().map(|addr| {
            if self.release < Release::NAUTILUS {
                self.format_addr(addr, Protocols::V1).into()
            } else {
                self.addrvec(addr, Protocols::Both)
            }
        });
        status.push(Field::new("extra_probe_peers", extra_peers.collect::<Value>()));

        status.extend(self.sync_status_fields());
        status.push(self.monmap_field(&monitor.monmap));
        if self.release >= Release::PACIFIC {
            let is_stretch_mode = monitor.monmap.rules.tiebreaker.is_some();
            status.push(Field::new("stretch_mode", is_stretch_mode));
        }
        status
    }

    fn quorum_status(&self) -> Vec<Field> {
        let monitor = self.monitor;
        let name_of_rank = |rank| {
            let owner = monitor.monmap.addr(rank).and_then(|addr| self.player.world().owner(addr));
            owner.map_or("", |owner| name(self.player, owner))
        };

        let mut status = vec![
            Field::new("election_epoch", monitor.elector.epoch()),
            self.quorum_field(),
            Field::new("quorum_names", monitor.quorum.iter().map(name_of_rank).collect::<Value>()),
            Field::new("quorum_leader_name", monitor.leader.map_or("", name_of_rank)),
        ];
        status.extend(self.quorum_age_field());
        if self.release >= Release::OCTOPUS {
            status.push(self.features_field(&[FeatureSet::Quorum]));
        }
        status.push(self.monmap_field(&monitor.monmap));
        status
    }

    fn health_detail(&self) -> Vec<OutputLine> {
        let checks: Vec<HealthCheck> =
            [self.clock_skew_check(), self.mon_down_check(), self.netsplit_check()].into_iter().flatten().collect();
        let summaries: Vec<&str> = checks.iter().map(|check| check.summary.as_str()).collect();
        let status =
            if checks.is_empty() { "HEALTH_OK".into() } else { ["HEALTH_WARN ", &summaries.join("; ")].concat() };

        let plain_line = |text: String| OutputLine { text, is_highlighted: false };
        let mut lines = vec![OutputLine { text: status, is_highlighted: true }];
        for HealthCheck { code, summary, details } in checks {
            let heading = if self.release < Release::OCTOPUS {
                format!("{code} {summary}")
            } else {
                format!("[WRN] {code}: {summary}")
            };
            lines.push(plain_line(heading));
            lines.extend(details.iter().map(|detail| plain_line(["    ", detail].concat())));
        }
        lines
    }

    /// Returns the `MON_CLOCK_SKEW` check. Ceph also prints each measurement's latency, which is not simulated.
    fn clock_skew_check(&self) -> Option<HealthCheck> {
        let skews = self.player.world().clock_warning();
        if skews.is_empty() {
            return None;
        }

        let to_seconds = |span: Span| Number::millionths(span.as_micros());
        let mon_name = |skew: &Skew| ["mon.", name(self.player, skew.mon)].concat();
        let max_skew = to_seconds(self.monitor.options.mon_clock_drift_allowed);
        let format_detail =
            |skew: &Skew| format!("{} clock skew {}s > max {max_skew}s", mon_name(skew), to_seconds(skew.amount));
        Some(HealthCheck {
            code: "MON_CLOCK_SKEW",
            summary: ["clock skew detected on ", &skews.iter().map(mon_name).collect::<Vec<_>>().join(", ")].concat(),
            details: skews.iter().map(format_detail).collect(),
        })
    }

    fn mon_down_check(&self) -> Option<HealthCheck> {
        let mut quorum_names = Vec::new();
        let mut details = Vec::new();
        for (rank, member) in (0..).zip(&self.monitor.monmap.members) {
            let id = MonId(member.name.0);
            let name = name(self.player, id);
            if self.monitor.quorum.contains(Rank(rank)) {
                quorum_names.push(name);
            } else if !is_in_grace_period(self.player, self.monitor, id) {
                let addr = if self.release < Release::NAUTILUS {
                    self.format_addr(member.addr, Protocols::V1)
                } else {
                    self.format_peer(member.addr)
                };
                details.push(format!("mon.{name} (rank {rank}) addr {addr} is down (out of quorum)"));
            }
        }
        if details.is_empty() {
            return None;
        }

        // Count all monitors that are out of quorum, including those that `details` omits during their grace period.
        let monmap_size = self.monitor.monmap.members.len();
        let down_count = monmap_size - quorum_names.len();
        let summary = format!("{down_count}/{monmap_size} mons down, quorum {}", quorum_names.join(","));
        Some(HealthCheck { code: "MON_DOWN", summary, details })
    }

    fn netsplit_check(&self) -> Option<HealthCheck> {
        let format_detail = |(first, second)| {
            let (first, second) = (name(self.player, first), name(self.player, second));
            format!("Netsplit detected between mon.{} and mon.{}", first.min(second), first.max(second))
        };
        let details: Vec<String> =
            self.player.world().reported_netsplits(self.player.now()).into_iter().map(format_detail).collect();
        if details.is_empty() {
            return None;
        }

        let plural_suffix = if details.len() > 1 { "s" } else { "" };
        let summary = format!("{} network partition{plural_suffix} detected", details.len());
        Some(HealthCheck { code: "MON_NETSPLIT", summary, details })
    }

    fn quorum_field(&self) -> Field {
        let ranks = self.monitor.quorum.iter().map(|rank| u32::from(rank.0));
        Field::new("quorum", ranks.collect::<Value>())
    }

    /// Returns the number of whole seconds for which the monitor has been in its quorum.
    fn quorum_age_field(&self) -> Option<Field> {
        if self.monitor.quorum.is_empty() || self.release < Release::NAUTILUS {
            return None;
        }

        let (since, _) = self.monitor.latest_quorum?;
        let age_secs = self.player.now().since(since).as_micros() / 1_000_000;
        Some(Field::new("quorum_age", age_secs))
    }

    fn features_field(&self, sets: &[FeatureSet]) -> Field {
        let mut fields = Vec::new();
        for set in sets {
            self.push_feature_set(*set, &mut fields);
        }
        Field::new("features", fields)
    }

    /// Adds a set's connection features and monitor features. The required features are empty until the cluster forms
    /// its first quorum. The quorum features are empty until this process first joins a quorum.
    fn push_feature_set(&self, set: FeatureSet, fields: &mut Vec<Field>) {
        let monitor = self.monitor;
        let (con_key, mon_key) = match set {
            FeatureSet::Required => ("required_con", "required_mon"),
            FeatureSet::Quorum => ("quorum_con", "quorum_mon"),
        };
        let features = match set {
            FeatureSet::Required => (monitor.monmap.epoch > 0).then_some(monitor.required),
            FeatureSet::Quorum => monitor.latest_quorum.map(|(_, features)| features),
        };

        let recorded_bits = RECORDED_FEATURE_BITS.iter().find(|(release, _)| *release == self.release);
        match (features, recorded_bits) {
            (None, _) => fields.push(Field::new(con_key, "0")),
            (Some(features), Some((_, bits))) if features == monitor.edition.features() => {
                fields.push(Field::new(con_key, bits[set as usize]));
            }
            // Omit the field, because no bits were recorded for this release or for these features.
            _ => {}
        }

        let names = features.map_or_else(Vec::new, |features| self.feature_names(features));
        fields.push(Field::new(mon_key, names.into_iter().collect::<Value>()));
    }

    /// Returns Ceph's names for the monitor features that exist in this release.
    fn feature_names(&self, features: Features) -> Vec<&'static str> {
        let first_release = |name| match name {
            "elector-pinging" => Release::PACIFIC,
            name => Release::find(name).unwrap_or_default(),
        };

        let mut names = Vec::new();
        for feature in FEATURES.iter().filter(|feature| feature.bit.mon > 0) {
            let is_set = features.and(feature.bit) == feature.bit;
            if is_set && first_release(feature.name) <= self.release {
                names.push(feature.name);
                // List `osdmap-prune` along with `mimic`, because Mimic introduced both features.
                if feature.name == "mimic" {
                    names.push("osdmap-prune");
                }
            }
        }

        // Each release after Pacific adds a feature of its own name, which has no bit in the simulator.
        if features == Features::ALL {
            names.extend(RELEASES.iter().filter(|name| {
                let release = first_release(name);
                release > Release::PACIFIC && release <= self.release
            }));
        }
        names
    }

    /// Returns `sync_provider`, a flat list that describes the peers syncing from this monitor. If this monitor is
    /// itself syncing, also returns `sync`, which names its source.
    fn sync_status_fields(&self) -> Vec<Field> {
        let mut clients: Vec<Value> = Vec::new();
        for client in &self.monitor.sync_clients {
            let mut expiry_text = String::new();
            push_fixed(&mut expiry_text, client.expires.as_micros(), 6);
            let addr = if self.release < Release::NAUTILUS {
                self.format_peer(client.addr).into()
            } else {
                self.addrvec(client.addr, Protocols::Both)
            };
            clients.extend([
                client.cookie.0.into(),
                addr,
                expiry_text.into(),
                client.position.into(),
                // Ceph prints the last key of a full sync here. Print an empty one, because simulated stores have no
                // keys.
                ",".into(),
            ]);
        }

        let mut fields = vec![Field::new("sync_provider", clients)];
        if let Some(sync) = &self.monitor.syncing {
            let sync_fields = vec![
                Field::new("sync_provider", self.format_peer(sync.provider)),
                Field::new("sync_cookie", sync.cookie.map_or(0, |cookie| cookie.0)),
            ];
            fields.push(Field::new("sync", sync_fields));
        }
        fields
    }

    fn monmap_field(&self, map: &MonMap) -> Field {
        let fsid = self.player.scenario().fsid.as_deref();
        let mut fields = vec![Field::new("epoch", map.epoch), Field::new("fsid", fsid.unwrap_or(DEFAULT_FSID))];

        // A new cluster has a map of epoch 0 until its first quorum commits one.
        let is_seed_map = map.epoch == 0;
        if self.release >= Release::NAUTILUS {
            let min_release = map.rules.min_release;
            let (number, name) = if is_seed_map { (0, "unknown") } else { (min_release.0, min_release.name()) };
            fields.push(Field::new("min_mon_release", u32::from(number)));
            fields.push(Field::new("min_mon_release_name", name));
        }
        if self.release >= Release::PACIFIC {
            fields.extend(self.election_rule_fields(map));
        }

        let persistent_features = if is_seed_map { Vec::new() } else { self.feature_names(self.monitor.required) };
        let features = vec![
            Field::new("persistent", persistent_features.into_iter().collect::<Value>()),
            Field::new("optional", Vec::<Value>::new()),
        ];
        fields.push(Field::new("features", features));

        let members = (0..).zip(&map.members);
        let members = members.map(|(rank, member)| self.member_fields(rank, member));
        fields.push(Field::new("mons", members.collect::<Value>()));
        Field::new("monmap", fields)
    }

    /// Returns the monmap's election settings.
    fn election_rule_fields(&self, map: &MonMap) -> [Field; 5] {
        let rules = &map.rules;
        // Reproduce a Ceph quirk: before Reef, these two JSON keys end in a colon and a space.
        let is_before_reef = self.release < Release::REEF;
        let select_key = |plain_key, with_colon| if is_before_reef { with_colon } else { plain_key };
        let disallowed_key = select_key("disallowed_leaders", "disallowed_leaders: ");
        let removed_key = select_key("removed_ranks", "removed_ranks: ");

        let tiebreaker = rules.tiebreaker.map(|entry| name(self.player, MonId(entry.0)));
        let removed_ranks: Vec<String> = rules.removed.iter().map(|rank| rank.0.to_string()).collect();
        [
            Field::new("election_strategy", rules.strategy as u64),
            Field::new(disallowed_key, self.sorted_names(rules.disallowed_and_tiebreaker()).join(",")),
            Field::new("stretch_mode", rules.tiebreaker.is_some()),
            Field::new("tiebreaker_mon", tiebreaker.unwrap_or_default()),
            Field::new(removed_key, removed_ranks.join(",")),
        ]
    }

    fn member_fields(&self, rank: u32, member: &Member) -> Vec<Field> {
        let id = MonId(member.name.0);
        let mut fields = vec![Field::new("rank", rank), Field::new("name", name(self.player, id))];
        if self.release >= Release::NAUTILUS {
            let addrs = self.addrvec(member.addr, member.protocols);
            fields.push(Field::new("public_addrs", addrs));
        }
        let addr = self.format_addr(member.addr, member.protocols);
        fields.push(Field::new("addr", addr.as_str()));
        fields.push(Field::new("public_addr", addr));

        if self.release >= Release::OCTOPUS {
            let spec = self.player.scenario().monitors.get(id.index());
            let (priority, weight) = spec.map_or((0, 0), |spec| (spec.priority, spec.weight));
            fields.push(Field::new("priority", u32::from(priority)));
            fields.push(Field::new("weight", u32::from(weight)));
        }
        if self.release >= Release::PACIFIC {
            let site = member.site.and_then(|site| self.player.world().location(site));
            fields.push(Field::new("crush_location", self.format_location(site)));
        }
        fields
    }

    /// Formats a CRUSH location: a string, or since 19.2.4 a list of key-value pairs.
    fn format_location(&self, site: Option<&str>) -> Value {
        if self.release < Release::SQUID {
            let site = site.map_or_else(String::new, |site| ["datacenter=", site].concat());
            return ["{", &site, "}"].concat().into();
        }
        let to_key_value = |site| vec![Field::new("key", "datacenter"), Field::new("val", site)];
        site.into_iter().map(to_key_value).collect()
    }
}
