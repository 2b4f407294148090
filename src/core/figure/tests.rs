//! Tests of figure attributes, clips and prose links.

use super::actions::action_label;
use super::clip::Clip;
use super::links::ProseLink;
use super::spec::FigureSpec;
use crate::mon::{MonId, Time};
use crate::player::phases::PhaseKind::{Detect, Probe, Propose, Quorum, Recover, Victory, Vote, Wait};
use crate::scenario::gallery::GALLERY;
use crate::scenario::{Action, DocError};
use crate::text::Lang;

type Attributes<'a> = &'a [(&'a str, &'a str)];

fn find_attribute(attributes: Attributes<'_>, name: &str) -> Option<String> {
    attributes.iter().find(|(key, _)| *key == name).map(|(_, value)| (*value).to_owned())
}

fn parse_figure(text: &str, attributes: Attributes<'_>) -> Result<FigureSpec, DocError> {
    FigureSpec::parse(text, &|name| find_attribute(attributes, name))
}

fn parse_link(spec: &FigureSpec, attribute: &str, value: &str) -> Result<ProseLink, DocError> {
    ProseLink::parse(&|name| find_attribute(&[(attribute, value)], name), &spec.scenario)
}

#[test]
fn clip_after_a_user_action_ends_at_the_new_quorum() -> Result<(), DocError> {
    let spec =
        parse_figure("monitors 5\nat 90s kill b", &[("from", "10s"), ("to", "12s"), ("actions", "kill a; heal;")])?;
    let mut player = spec.new_player();
    assert_eq!(Clip::new(&spec, &player).end(), Time::from_ms(12_000));
    assert_eq!(action_label(&spec.actions[0], &spec.scenario, Lang::En), "Kill mon.a");
    assert!(!player.world().is_redundant(&spec.actions[0]) && player.world().is_redundant(&spec.actions[1]));

    player.apply(spec.actions[0].clone()).expect("a valid action");
    let clip = Clip::new(&spec, &player);
    let kinds: Vec<_> = clip.segments().iter().filter_map(|segment| segment.kind).collect();
    assert_eq!(kinds, [Detect, Probe, Propose, Vote, Wait, Victory, Recover, Quorum]);
    player.seek(clip.end());
    assert_eq!(player.snapshot().leader, Some(1));
    assert!(player.world().is_redundant(&spec.actions[0]));
    Ok(())
}

#[test]
fn every_built_in_clip_is_contiguous_and_includes_the_last_note() -> Result<(), DocError> {
    for entry in GALLERY.iter().filter(|entry| entry.scenario().compare.is_empty()) {
        let spec = parse_figure("", &[("scenario", entry.slug)])?;
        let clip = Clip::new(&spec, &spec.new_player());
        assert_eq!(clip.start(), spec.from, "{}", entry.slug);
        assert!(clip.segments().windows(2).all(|pair| pair[0].end == pair[1].start), "{}: {clip:?}", entry.slug);
        assert!(spec.scenario.notes.iter().all(|note| note.at <= clip.end()), "{}", entry.slug);
        for segment in clip.segments() {
            let middle = Time(segment.start.0.midpoint(segment.end.0));
            assert!(clip.time_at(clip.position(middle)).0.abs_diff(middle.0) <= 1, "{}", entry.slug);
        }
    }
    Ok(())
}

#[test]
fn a_cluster_that_never_settles_has_a_finite_clip() -> Result<(), DocError> {
    let text = "monitors 3\nat 10s kill a b";
    let spec = parse_figure(text, &[])?;
    let clip = Clip::new(&spec, &spec.new_player());
    assert_eq!(clip.start(), Time::from_ms(8_000));
    assert!((20_000_000..40_000_000).contains(&clip.end().0), "{clip:?}");

    let spec = parse_figure(text, &[("to", "3600s")])?;
    let clip = Clip::new(&spec, &spec.new_player());
    assert_eq!(clip.end(), Time::from_ms(3_600_000));
    assert!(clip.segments().len() < 100);
    Ok(())
}

#[test]
fn a_note_ends_with_its_phase_or_when_the_reader_acts() -> Result<(), DocError> {
    let text = "monitors 3\nnote 0s \"Calm.\"\nat 12s kill a";
    let spec_starting_after_kill = parse_figure(text, &[("from", "13s")])?;
    assert_eq!(
        Clip::new(&spec_starting_after_kill, &spec_starting_after_kill.new_player())
            .note(&spec_starting_after_kill.new_player(), Lang::En),
        None
    );

    let spec = parse_figure(text, &[("from", "10s")])?;
    let mut player = spec.new_player();
    let clip = Clip::new(&spec, &player);
    assert_eq!(clip.note(&player, Lang::En), Some("Calm."));
    player.seek(Time::from_ms(13_000));
    assert_eq!(clip.note(&player, Lang::En), None);
    player.seek(spec.from);
    player.apply(Action::Kill(vec![MonId(2)])).expect("a valid action");
    assert_eq!(clip.note(&player, Lang::En), None);
    Ok(())
}

#[test]
fn a_link_first_replays_the_actions_of_skipped_links() -> Result<(), DocError> {
    let spec = parse_figure("monitors 5", &[("from", "10s")])?;
    let (kill_links, vote_link) = ([parse_link(&spec, "data-do", "kill a")?], parse_link(&spec, "data-play", "vote")?);
    let player_after_kill =
        vote_link.replacement_player(&kill_links, &spec, &spec.new_player())?.expect("a calm run has no vote");
    assert_eq!(player_after_kill.snapshot().leader, Some(1));
    assert!(vote_link.replacement_player(&kill_links, &spec, &player_after_kill)?.is_none());
    let player_before_kill =
        parse_link(&spec, "data-play", "30s")?.replacement_player(&[], &spec, &player_after_kill)?;
    assert_eq!(player_before_kill.map(|player| player.by_hand()), Some(0));
    let reset_player =
        kill_links[0].replacement_player(&[], &spec, &player_after_kill)?.expect("mon.a is already down");
    assert_eq!(reset_player.snapshot().leader, Some(0));
    Ok(())
}

#[test]
fn errors_name_their_cause() -> Result<(), DocError> {
    let cases: [(&str, Attributes<'_>, &str); 13] = [
        ("monitors 3\nat 5s kil a", &[], "line 2, column 7: `kil` is not an action"),
        ("monitors 3\n ask 5s \"Who?\" a* b", &[], "line 2, column 2: a figure cannot ask questions; use <mon-scope>"),
        ("", &[("scenario", "three-vs-four")], "a figure cannot compare two runs; use <mon-scope>"),
        ("e1: 1 mons at {a=10.0.0.1:6789/0}", &[], "this looks like Ceph output"),
        (" \n", &[], "the figure has no scenario"),
        ("AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==", &[], "line 1, column 1: `KEY_REDACTED`"),
        ("monitors 3", &[("actions", "kill a; kill x")], "actions: "),
        ("monitors 3", &[("from", "soon")], "from: expected a time"),
        ("monitors 3", &[("from", "5s"), ("to", "5s")], "to: must be later"),
        ("monitors 31", &[("from", "80000s")], "from: the run is too long"),
        ("monitors 3", &[("view", "sequenze")], "view: `sequenze` is not a view; did you mean `sequence`?"),
        ("monitors 3", &[("loop", "twice")], "loop: expected"),
        ("monitors 3", &[("t", "5000")], "t: only <mon-scope> has this attribute"),
    ];
    for (text, attributes, expected) in cases {
        let message = parse_figure(text, attributes).expect_err(expected).to_string();
        assert!(message.starts_with(expected), "{message}");
    }
    let spec = parse_figure("monitors 3", &[])?;
    for (attribute, value) in [("data-do", ""), ("data-do", "kil a"), ("data-play", "votes"), ("data-mon", "x")] {
        assert_eq!(parse_link(&spec, attribute, value).expect_err(value).path, attribute);
    }
    Ok(())
}
