//! Generates a random cluster, and injects up to two faults.

use monscope_core::mon::Kind;
use monscope_core::{Action, How, MonId, Player, Span, parse_scenario};
use monscope_test_support::dice::Dice;

/// A fault is expected to show in status output after this long.
const SETTLING_TIME_MS: u64 = 30_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    Kill,
    Terminate,
    Pause,
    QuorumExit,
    Partition,
    CutLink,
    Mtu,
}

impl Fault {
    pub(super) const ALL: [Self; 7] =
        [Self::Kill, Self::Terminate, Self::Pause, Self::QuorumExit, Self::Partition, Self::CutLink, Self::Mtu];

    /// The findings whose title or likely cause names this fault. "Down, hung or unreachable" does not count.
    pub(super) fn expected_causes(self) -> &'static [&'static str] {
        match self {
            Self::Kill | Self::Terminate => &["stopped"],
            Self::Pause => &["hung"],
            Self::QuorumExit => &["left_election"],
            Self::Partition => &["partition", "unreachable", "no_leader"],
            Self::CutLink => &["broken_link", "netsplit", "no_leader"],
            Self::Mtu => &["partition", "mtu", "no_leader"],
        }
    }

    /// Returns the victims.
    fn inject(self, player: &mut Player, dice: &mut Dice) -> Vec<MonId> {
        let mut others: Vec<MonId> = player.world().monitors().iter().map(|it| it.id).collect();
        let size = others.len() as u64;
        let count = match self {
            Self::QuorumExit | Self::Mtu => 1,
            Self::CutLink => 2,
            Self::Partition => 1 + dice.below(size / 2),
            _ => 1 + dice.below(size - 1),
        };
        let victims: Vec<MonId> = (0..count).map(|_| others.remove(dice.below(others.len() as u64) as usize)).collect();
        let (from, how) = (victims[0], dice.pick(&[How::Drop, How::Drop, How::Reset]));
        let drop_large =
            |to| Action::Filter { from, to, both: true, kinds: vec![Kind::Propose, Kind::Ack, Kind::Victory] };
        let actions = match self {
            Self::Kill => vec![Action::Kill(victims.clone())],
            Self::Terminate => vec![Action::Terminate(victims.clone())],
            Self::Pause => vec![Action::Pause(victims.clone())],
            Self::QuorumExit => vec![Action::QuorumExit(from)],
            Self::Partition => vec![Action::Partition { groups: vec![victims.clone(), others], how }],
            Self::CutLink => vec![Action::Cut { from, to: victims[1], both: true, how }],
            Self::Mtu => others.into_iter().map(drop_large).chain([Action::Restart(victims.clone())]).collect(),
        };
        actions.into_iter().for_each(|action| _ = player.apply(action).expect("a valid action"));
        victims
    }
}

pub(super) struct Case {
    pub player: Player,
    /// Each fault with its victims.
    pub faults: Vec<(Fault, Vec<MonId>)>,
    /// How the cluster differs from one with a fixed monmap in which any monitor may lead.
    pub features: Vec<&'static str>,
    pub is_settled: bool,
}

impl Case {
    pub(super) fn generate(seed: u64, dice: &mut Dice) -> Self {
        let is_basic = dice.once_in(2);
        let (scenario, features) = generate_cluster(is_basic, dice);
        let mut player = Player::new(parse_scenario(&format!("{scenario}seed {seed}")).expect("a scenario"));
        advance(&mut player, 6_000);
        let count = if is_basic { u8::from(!dice.once_in(8)) } else { dice.pick(&[0, 1, 1, 2, 2, 2]) };
        let mut faults = Vec::new();
        for index in 0..count {
            advance(&mut player, dice.below(if index == 0 { 6_000 } else { 20_000 }));
            // A cut link often has no effect on the quorum, but it affects what the cluster can tolerate.
            let fault = if dice.once_in(6) { Fault::CutLink } else { dice.pick(&Fault::ALL) };
            faults.push((fault, fault.inject(&mut player, dice)));
        }
        // Simulated time is most of a case's cost, so long waits are less frequent.
        let (min_ms, range_ms) =
            dice.pick(&[(0, SETTLING_TIME_MS), (SETTLING_TIME_MS, 10_000), (SETTLING_TIME_MS, 10_000), (0, 90_000)]);
        let wait_ms = min_ms + dice.below(range_ms);
        advance(&mut player, wait_ms);
        Self { player, faults, features, is_settled: wait_ms >= SETTLING_TIME_MS }
    }
}

fn generate_cluster(is_basic: bool, dice: &mut Dice) -> (String, Vec<&'static str>) {
    let size = dice.pick(&[3, 3, 3, 4, 5, 5, 7]);
    let mut text = format!("monitors {size}\nat 0s boot\n");
    let mut features = Vec::new();
    if is_basic || dice.once_in(2) {
        text += dice.pick(&["", "edition modern\n", "edition modern\n", "edition modern\nstrategy connectivity\n"]);
    } else {
        let is_stretched = size == 5 && dice.once_in(2);
        let strategy = if is_stretched || dice.once_in(2) { "connectivity" } else { "disallow" };
        text += &format!("edition modern\nstrategy {strategy}\n");
        let allowed = dice.below(u64::from(size - u8::from(is_stretched))) as u8;
        let odds = dice.pick(&[1, 2, 2]);
        let disallowed: Vec<_> =
            (0..size).filter(|it| *it != allowed && dice.once_in(odds)).map(MonId).map(monitor_name).collect();
        if !disallowed.is_empty() {
            text += &format!("disallowed {}\n", disallowed.join(" "));
            features.push("disallowed leaders");
        }
        if is_stretched {
            text.extend([1, 1, 2, 2, 3].iter().enumerate().map(|(mon, site)| format!("mon {mon} location dc{site}\n")));
            text += "tiebreaker 4\n";
            features.push("stretch mode");
        }
    }
    if !is_basic && dice.once_in(3) {
        // The monitor is added before, between or after the faults, or while the output is being collected.
        let latest_ms = dice.pick(&[5_000, 60_000]);
        let verb = dice.pick(&["boot", "boot", "add"]);
        text += &format!("at {}ms {verb} {}\n", 1_000 + dice.below(latest_ms), monitor_name(MonId(size)));
        features.push("an added monitor");
    }
    (text, features)
}

pub(super) fn monitor_name(monitor: MonId) -> &'static str {
    &"abcdefgh"[monitor.index()..=monitor.index()]
}

pub(super) fn advance(player: &mut Player, ms: u64) {
    player.advance_to(player.now() + Span::from_ms(ms));
}
