//! Tests of where links start, and of the positions that are kept between clicks.

use monscope_test_support::cases::scaled;

use super::*;
use crate::figure::cue::Cue;

const LINKS: [Attributes<'_>; 12] = [
    KILL_A,
    &[("data-do", "restart a")],
    &[("data-do", "kill b"), ("data-play", "vote")],
    &[("data-do", "restart b"), ("data-play", "start on b")],
    &[("data-do", "partition a | b c")],
    &[("data-do", "heal")],
    &[("data-do", "quorum exit c"), ("data-play", "propose")],
    &[("data-reset", ""), ("data-do", "cut a - b")],
    &[("data-play", "victory")],
    &[("data-play", "defer on c")],
    &[("data-play", "15s")],
    &[("data-play", "2m")],
];

/// Plans the steps up to `index`, and builds the phases anew for each.
fn plan_from_scratch(
    spec: &FigureSpec,
    links: &[LinkAttributes],
    index: usize,
) -> Result<(Cue, FigurePosition), DocError> {
    let mut position = FigurePosition::opening(spec);
    let mut result = None;
    for link in &links[..=index] {
        let link = link.parse(&spec.scenario)?;
        if link.resets {
            position = FigurePosition::opening(spec);
        }
        position.phases = Phases::new(&position.player);
        let played = Cue::new(spec, &link, &position);
        if let Ok((_, end)) = &played {
            position = end.clone();
        }
        result = Some(played);
    }
    result.expect("a link")
}

#[test]
fn what_is_kept_between_clicks_never_changes_a_step() {
    for seed in 0..scaled(12) as usize {
        let text = ["monitors 3", "monitors 4\nedition modern\nstrategy connectivity"][seed % 2];
        let pick = |round: usize, count: usize| (seed * 7 + round * round * 5 + round * seed) % count;
        let chosen = Vec::from_iter((0..6).map(|round| LINKS[pick(round, LINKS.len())]));
        let (spec, links) = parse(text, STEPS, &chosen);

        let mut planner = Planner::new(&spec, &links);
        for round in 0..8 {
            let index = pick(round + 1, links.len());
            let kept = planner.plan(&spec, index, &|| unreachable!("a step ignores the reader's run"));
            let kept =
                kept.map(|plan| ((*plan.cue).clone(), plan.end.player.moment(), plan.end.player.snapshot().leader));
            let fresh = plan_from_scratch(&spec, &links, index);
            let fresh = fresh.map(|(cue, end)| (cue, end.player.moment(), end.player.snapshot().leader));
            assert_eq!(kept, fresh, "{text} {chosen:?}, link {index}");
        }
    }
}

#[test]
fn kept_positions_stay_within_their_limit_and_dropped_ones_are_rebuilt() {
    let times = Vec::from_iter((1..=12).map(|step| format!("{}m", 10 * step)));
    let links = Vec::from_iter(times.iter().map(|time| [("data-play", time.as_str())]));
    let (spec, links) = parse("monitors 7", STEPS, &Vec::from_iter(links.iter().map(|link| &link[..])));
    let mut planner = Planner::new(&spec, &links);
    let mut plan = |index| planner.plan(&spec, index, &|| unreachable!()).expect("a valid step");

    let plans = Vec::from_iter((0..links.len()).map(&mut plan));
    let last_index = links.len() - 1;
    assert!(Rc::ptr_eq(&plan(last_index).end, &plans[last_index].end), "a second click simulates nothing");
    let rebuilt = plan(1);
    assert!(!Rc::ptr_eq(&rebuilt.end, &plans[1].end), "the test must exceed the limit");
    assert_eq!(format!("{:?}", rebuilt.end.player.snapshot()), format!("{:?}", plans[1].end.player.snapshot()));
    assert!(planner.kept_bytes() <= 32 << 20, "{}", planner.kept_bytes());
}

#[test]
fn a_link_with_an_action_plays_from_it_to_the_first_such_phase() {
    let cue = |action, phase| {
        let (spec, links) = parse("monitors 3", STEPS, &[&[("data-do", action), ("data-play", phase)]]);
        click(&spec, &links, 0, &mut spec.new_player()).expect("a valid step").cue
    };
    let action_at = Time::from_ms(10_000);

    let vote = cue("kill a", "vote");
    assert_eq!((vote.start, vote.linked_phase()), (action_at, Some(Vote)));
    // mon.a proposes once more before it stops participating. The round that mon.b wins begins 6 s later.
    let proposal = cue("quorum exit a", "propose");
    assert!(proposal.start == action_at && proposal.stop < Time::from_ms(11_000), "{proposal:?}");
}
