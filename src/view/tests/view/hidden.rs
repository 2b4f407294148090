//! The `hide` statement: what it removes from the pictures, and what it must leave alone.

use monscope_core::input::read;
use monscope_core::mon::Time;
use monscope_core::player::Player;
use monscope_core::player::phases::Phases;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::{Concept, ConceptSet, Hide, Scenario, gallery};
use monscope_core::text::Lang;
use monscope_view::draw::animation::AnimatedElement;
use monscope_view::draw::{Form, Shape};
use monscope_view::export::animation::{AnimationOptions, record_animation};
use monscope_view::export::image::{ImageOptions, Window, picture_with_phases};
use monscope_view::stage::display::StagePicture;
use monscope_view::stage::headline::stage_verdict;
use monscope_view::stage::in_motion::MovingParts;
use monscope_view::stage::layout::{Layout, StageViewport};
use monscope_view::stage::reveal::reveal_highlights;
use monscope_view::stage::scene::Scene;

/// These sizes select different levels of detail for the labels.
const SIZES: [(f32, f32); 4] = [(900.0, 480.0), (620.0, 300.0), (360.0, 240.0), (240.0, 150.0)];

/// The English words that give a concept away.
fn words_of(concept: Concept) -> &'static [&'static str] {
    match concept {
        Concept::Epochs => &["epoch"],
        Concept::Roles => &["peon", "probing", "candidate", "electing", "syncing", "synchronizing"],
        Concept::Quorum => &["quorum"],
        Concept::Votes => &["acked", " votes"],
        Concept::Timers => &["timeout", " left"],
        Concept::Leases => &["lease"],
    }
}

fn layout_of(scene: &Scene, (width, height): (f32, f32)) -> Layout {
    Layout::new(&StageViewport { width, height, text_scale: 0.9, reserved_areas: Vec::new() }, scene, Lang::En)
}

fn stage_shapes(scene: &Scene, layout: &Layout) -> Vec<Shape> {
    let mut moving_parts = MovingParts::default();
    moving_parts.update(scene, layout, scene.now, false);
    StagePicture::new(scene, layout, Lang::En).shapes(&moving_parts)
}

fn text_of(shape: &Shape) -> Option<String> {
    if let Form::Text(line, ..) = &shape.form { Some(line.text()) } else { None }
}

fn player_at(scenario: Scenario, at: Time) -> Player {
    let mut player = Player::new(scenario);
    player.advance_to(at);
    player
}

/// Returns the scene at each step of each built-in story, with nothing hidden.
fn story_scenes() -> Vec<(&'static str, Scene)> {
    let mut scenes = Vec::new();
    for entry in GALLERY {
        let mut player = Player::new(entry.scenario());
        for at in player.steps().collect::<Vec<_>>() {
            player.advance_to(at);
            scenes.push((entry.slug, Scene::with_focus(&player).with_all_details()));
        }
    }
    scenes
}

#[test]
fn a_hidden_concept_leaves_no_word_behind_and_moves_nothing() {
    let mut seen_concepts = Vec::new();
    for (index, (slug, full_scene)) in story_scenes().into_iter().enumerate() {
        let size = SIZES[index % SIZES.len()];
        let layout = layout_of(&full_scene, size);
        let full_picture = StagePicture::new(&full_scene, &layout, Lang::En);
        let full_texts: Vec<String> = stage_shapes(&full_scene, &layout).iter().filter_map(text_of).collect();

        for concept in Concept::ALL {
            let scene = Scene { hidden: [concept].into_iter().collect(), ..full_scene.clone() };
            let place = format!("{slug} at {:?} in {size:?} without {concept:?}", scene.now);
            let has_word = |text: &String| words_of(concept).iter().any(|word| text.contains(word));
            if full_texts.iter().any(has_word) {
                seen_concepts.push(concept);
            }

            assert_eq!(layout_of(&scene, size), layout, "{place}");
            let leak = stage_shapes(&scene, &layout).iter().filter_map(text_of).find(has_word);
            // This line reports a fault: the monitor has left with `quorum exit`.
            assert_eq!(leak.filter(|text| text != "ignores all votes"), None, "{place}");

            let picture = StagePicture::new(&scene, &layout, Lang::En);
            for (monitor, full_monitor) in picture.monitors.iter().zip(&full_picture.monitors) {
                assert_eq!(monitor.name, full_monitor.name, "{place}: screen readers get everything");
                assert_eq!(monitor.shapes, full_monitor.shapes, "{place}: the rank, the crown and faults");
                for shape in &monitor.label_shapes {
                    let is_in_place = |full_shape: &Shape| full_shape.at == shape.at;
                    assert!(full_monitor.label_shapes.iter().any(is_in_place), "{place}: {shape:?}");
                }
            }
        }
    }
    assert!(Concept::ALL.iter().all(|concept| seen_concepts.contains(concept)));
}

#[test]
fn the_headline_caption_and_timeline_of_an_image_avoid_hidden_terms() {
    let faults = ["kill a", "kill c", "kill a b c", "partition a b | c d e", "cut a - b", "pause a", "commit 1"];
    let hide = vec![Hide { concepts: Concept::ALL.into_iter().collect(), until: None }];
    for fault in faults {
        let scenario = read(&format!("monitors 5\nlatency 40ms\nat 10s {fault}")).expect("a scenario");
        let mut player = Player::new(Scenario { hide: hide.clone(), ..scenario });
        let mut whole_run = player.clone();
        whole_run.advance_to(Time::from_ms(40_000));

        let starts: Vec<Time> = Phases::analyzed(&whole_run).all().iter().map(|phase| phase.start).collect();
        for (index, at) in starts.into_iter().chain([whole_run.now()]).enumerate() {
            player.advance_to(at);
            // A window that is not the default selects the time axis instead of the phase bar.
            let window = Window { real_time: index % 2 == 1, ..Window::default() };
            let options = ImageOptions {
                width: 1280.0,
                height: 532.0,
                text_scale: 0.9,
                window,
                reduced_motion: false,
                lang: Lang::En,
            };
            let picture = picture_with_phases(&player, &Phases::analyzed(&player), &options);

            for text in picture.shapes.iter().filter_map(text_of) {
                for term in ["epoch", "peon", "quorum", "lease", "timeout", "ack "] {
                    assert!(!text.to_lowercase().contains(term), "{fault} at {at:?}: {text}");
                }
            }
        }
    }
}

#[test]
fn hiding_changes_no_event() {
    let end = Time::from_ms(60_000);
    let hiding_player = player_at(gallery::first(), end);
    let plain_player = player_at(Scenario { hide: Vec::new(), ..gallery::first() }, end);
    assert_eq!(hiding_player.events(), plain_player.events());
}

#[test]
fn a_detail_appears_at_the_latest_time_that_names_it() {
    let scenario =
        read("monitors 3\nhide timers\nhide epochs roles until 5s\nhide ROLES until 8s").expect("a scenario");
    let hidden_at = |ms| scenario.hidden_at(Time::from_ms(ms));
    assert_eq!(hidden_at(4_999), [Concept::Timers, Concept::Epochs, Concept::Roles].into_iter().collect());
    assert_eq!(hidden_at(5_000), [Concept::Timers, Concept::Roles].into_iter().collect());
    assert_eq!(hidden_at(8_000), [Concept::Timers].into_iter().collect());
}

#[test]
fn the_first_story_shows_each_detail_from_the_note_that_names_it() {
    let story = gallery::first();
    let terms = ["epoch", "peon", "quorum", "ack", "timeout", "lease"];
    for (concept, term) in Concept::ALL.into_iter().zip(terms) {
        let is_term = |word: &str| word == term;
        let first_use = story.notes.iter().find(|note| note.text.split(|c: char| !c.is_alphabetic()).any(is_term));
        let first_shown = story.notes.iter().find(|note| !story.hidden_at(note.at).contains(concept));
        assert_eq!(first_shown, first_use, "{term}");
    }
}

#[test]
fn only_the_new_detail_is_highlighted() {
    let player = player_at(read("monitors 3\nhide timers").expect("a scenario"), Time::from_ms(10_000));
    let scene = Scene::with_focus(&player);
    let layout = layout_of(&scene, SIZES[0]);
    let highlights = |previously_hidden| reveal_highlights(&scene, previously_hidden, &layout, Lang::En);

    let texts: Vec<String> = highlights([Concept::Roles].into_iter().collect()).iter().filter_map(text_of).collect();
    assert_eq!(texts, ["peon", "peon"]);
    assert_eq!(highlights(ConceptSet::EMPTY), []);
}

const fn animation_options(from: Time, to: Time) -> AnimationOptions {
    AnimationOptions {
        from,
        to,
        notes: true,
        uses_page_speed: false,
        width: 680.0,
        height: None,
        text_scale: 0.9,
        static_time: from,
        lang: Lang::En,
    }
}

#[test]
fn an_animation_shows_and_highlights_a_detail_when_its_time_comes() {
    let scenario = read("monitors 3\nhide roles until 11s").expect("a scenario");
    let (from, to) = (Time::from_ms(10_000), Time::from_ms(20_000));
    let options = animation_options(from, to);

    let mut start_times_ms = Vec::new();
    for element in record_animation(&scenario, &options).elements {
        if let AnimatedElement::Static(shape, ranges) = element
            && text_of(&shape).as_deref() == Some("peon")
        {
            start_times_ms.push(ranges[0].start);
        }
    }
    // Each of the two peons has its word and a highlight.
    assert_eq!(start_times_ms, [start_times_ms[0]; 4]);
    assert!(start_times_ms[0] > 0);
}

#[test]
fn mistakes_name_their_cause_and_no_name_is_reserved() {
    for (line, expected) in [
        ("hide", "a detail to hide"),
        ("hide until 5s", "a detail to hide"),
        ("hide epoch", "epochs"),
        ("hide votes until", "a time"),
    ] {
        let error = read(&format!("monitors 3\n{line}")).expect_err(line).to_string();
        assert!(error.contains(expected), "{line}: {error}");
    }
    assert!(read(r#"{"monitors": 3, "hide": [{"details": []}]}"#).is_err());

    let text = "monitors hide epochs roles votes timers leases until\nhide votes\nat 5s kill hide until votes";
    let scenario = read(text).expect("a scenario");
    assert_eq!(read(&scenario.to_text()).as_ref(), Ok(&scenario));
}

#[test]
fn a_fault_is_still_named_when_everything_is_hidden() {
    for (fault, word) in [("quorum exit c", "exited"), ("pause c", "paused"), ("kill c", "down")] {
        let text = format!("monitors 3\nhide epochs roles quorum votes timers leases\nat 10s {fault}");
        let scene = Scene::with_focus(&player_at(read(&text).expect("a scenario"), Time::from_ms(60_000)));
        assert!(stage_verdict(&scene, scene.now, Lang::En).since.text().contains(word), "{fault}");

        let shapes = stage_shapes(&scene, &layout_of(&scene, SIZES[0]));
        assert!(shapes.iter().filter_map(text_of).any(|text| text == word), "{fault}");
    }
}

#[test]
fn an_animation_highlights_the_timer_arcs() {
    let count_static_circles = |text: &str| {
        let scenario = read(text).expect("a scenario");
        let (from, to) = (Time::from_ms(10_000), Time::from_ms(20_000));
        let options = animation_options(from, to);
        let is_circle =
            |element: &&_| matches!(element, AnimatedElement::Static(shape, _) if shape.form == Form::Circles);
        record_animation(&scenario, &options).elements.iter().filter(is_circle).count()
    };
    assert!(count_static_circles("monitors 3\nhide timers until 11s") > count_static_circles("monitors 3"));
}
