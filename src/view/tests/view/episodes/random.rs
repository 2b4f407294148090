//! Seeded clusters with a few overlapping faults, some of which are repaired.

use monscope_core::mon::ElectionRule;
use monscope_test_support::dice::Dice;

pub(super) const STRETCH: &str = "monitors 5\n\
    edition modern\n\
    strategy connectivity\n\
    mon a location dc1\n\
    mon b location dc1\n\
    mon c location dc2\n\
    mon d location dc2\n\
    mon e location dc3\n\
    tiebreaker e";

/// Runs in which a race between messages changes the outcome long after the forecast has ended.
pub(super) const LATE_RACES: [&str; 2] = [
    "monitors 3; seed 1246; option mon_election_timeout 12s; at 12433ms cut 2 -> 1; at 39006ms cut 1 -> 0; \
        at 96432ms quorum enter 0",
    "monitors 5; edition modern; strategy disallow; disallowed 2; seed 1901; at 10000ms disallow 2; \
        at 12183ms cut 0 -> 1; at 12183ms filter 3 - 0 victory; at 12279ms kill 4",
];

pub(super) fn scenario_text(seed: u64) -> String {
    scenario_of_kind(seed, 8)
}

/// Returns a Luminous scenario with at least one rule off.
pub(crate) fn scenario_text_with_rules_off(seed: u64) -> String {
    // Two runs in three have a single rule off.
    let mask = if seed.is_multiple_of(3) { 1 + seed / 3 % 15 } else { 1 << (seed % 4) };
    let rules = ElectionRule::NAMES.iter().enumerate().filter(|(index, _)| mask >> index & 1 == 1);
    rules.fold(scenario_of_kind(seed, 3), |text, (_, name)| format!("{text}\nrule {name} off"))
}

/// The first three kinds of cluster are Luminous.
fn scenario_of_kind(seed: u64, kind_count: u64) -> String {
    let mut dice = Dice::new(seed);
    let (kind, size) = (dice.below(kind_count), dice.pick(&[2, 3, 3, 4, 5, 5, 5, 7]));
    let (size, mut text) = match kind {
        0..=2 => (size, format!("monitors {size}")),
        3 => (size, format!("monitors {size}\nedition modern")),
        4 => (size, format!("monitors {size}\nedition modern\nstrategy disallow\ndisallowed {}", dice.below(size))),
        5 | 6 => (size, format!("monitors {size}\nedition modern\nstrategy connectivity")),
        _ => (5, STRETCH.to_owned()),
    };
    let setting = dice.pick(&[
        "",
        "",
        "",
        "latency 20ms..60ms",
        "latency 100ms..400ms",
        "session messenger",
        "session messenger",
        "session lossy",
        "session lossy\nloss 0.05",
        "option mon_lease 2s",
        "option mon_election_timeout 12s",
    ]);
    text += &format!("\nseed {seed}\n{setting}");
    let (mut at_ms, mut repairs) = (10_000, Vec::new());
    for _ in 0..=dice.below(5) {
        let longest_gap_ms = dice.pick(&[1, 3_000, 20_000, 60_000]);
        at_ms += dice.below(longest_gap_ms);
        let action = if !repairs.is_empty() && dice.once_in(3) {
            repairs.remove(dice.below(repairs.len() as u64) as usize)
        } else {
            let action = action(size, kind >= 4, setting.starts_with("session"), &mut dice);
            repairs.extend(repair(&action));
            action
        };
        text += &format!("\nat {at_ms}ms {action}");
    }
    text
}

/// Returns the action that undoes a fault.
fn repair(action: &str) -> Option<String> {
    Some(match action.split(' ').collect::<Vec<_>>()[..] {
        ["kill", mon] => format!("restart {mon}"),
        ["pause", mon] => format!("resume {mon}"),
        ["quorum", "exit", mon] => format!("quorum enter {mon}"),
        ["disallow", mon] => format!("allow {mon}"),
        ["cut" | "filter", a, direction, b, ..] => format!("heal {a} {direction} {b}"),
        ["partition", ..] => "heal".to_owned(),
        ["loss", a, _, b, _] => format!("loss {a} - {b} 0"),
        ["latency", a, _, b, _] => format!("latency {a} - {b} 1ms..5ms"),
        ["latency", _] => "latency 1ms..5ms".to_owned(),
        _ => return None,
    })
}

fn action(size: u64, has_rules: bool, may_lose: bool, dice: &mut Dice) -> String {
    let a = dice.below(size);
    let b = (a + 1 + dice.below(size - 1)) % size;
    match dice.below(if may_lose { 32 } else { 27 }) {
        0..=3 => format!("kill {a}"),
        4..=7 => format!("cut {a} - {b}"),
        8..=10 => format!("cut {a} -> {b}"),
        11 | 12 => format!("quorum exit {a}"),
        13 => format!("pause {a}"),
        14 | 15 => {
            let (left, right): (Vec<_>, Vec<_>) = (0..size).partition(|mon| *mon == a || *mon != b && dice.once_in(2));
            let join = |mons: Vec<u64>| mons.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
            format!("partition {} | {}", join(left), join(right))
        }
        16 => format!("filter {a} - {b} {}", dice.pick(&["lease", "ack", "victory", "begin", "propose"])),
        17 => format!("clock {a} {}", dice.pick(&["+8s", "-8s", "+1s"])),
        18 => dice.pick(&["heal", "commit 1", "commit 30", "latency 3s"]).to_owned(),
        19 if has_rules => format!("disallow {a}"),
        24..=26 => format!("latency {a} - {b} {}", dice.pick(&["300ms", "1500ms", "3s", "12s"])),
        27.. => format!("loss {a} - {b} {}", dice.pick(&["0.001", "0.05", "0.5", "1"])),
        _ => format!("{} {a}", dice.pick(&["restart", "wipe", "resume", "quorum enter", "remove", "restart"])),
    }
}
