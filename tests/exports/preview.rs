//! The previews that `<mon-scope>` shows while it loads. `tests/e2e/preview.test.mjs` compares them with the page.

use monscope_core::input::read;
use monscope_core::player::Player;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::text::Lang;
use monscope_test_support::cases::sample;
use monscope_view::export::animation::preview;
use monscope_view::wording::note;

const TEXT_SCALE: f32 = 0.9;

fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let (_, rest) = text.split_once(start).expect(start);
    let (inner, _) = rest.split_once(end).expect(end);
    inner
}

/// Removes the tags and the characters that markup escapes.
fn letters(html: &str) -> String {
    let texts = html.split(['<', '&']).map(|part| part.split_once(['>', ';']).map_or(part, |(_, text)| text));
    texts.flat_map(str::chars).filter(|c| c.is_alphanumeric()).collect()
}

#[test]
fn each_note_of_a_story_is_a_step_of_its_preview() {
    let cases = GALLERY.iter().flat_map(|entry| Lang::ALL.iter().map(move |lang| (entry, *lang)));
    for (entry, lang) in sample(cases) {
        let scenario = entry.scenario();
        let svg = preview::of_scenario(&scenario, TEXT_SCALE, lang);
        let steps: Vec<&str> = svg.split("<desc").skip(1).filter(|step| !step.contains("data-postponed")).collect();
        assert_eq!(steps.len(), scenario.notes.len(), "{}", entry.slug);

        let times_ms: Vec<u32> =
            steps.iter().map(|step| between(step, "data-time=\"", "\"").parse().expect("a time")).collect();
        assert!(times_ms.is_sorted_by(|a, b| a < b), "{}: {times_ms:?}", entry.slug);

        let mut player = Player::new(scenario.clone());
        for (step, scenario_note) in steps.iter().zip(&scenario.notes) {
            // The page continues from this time, which would be before the note if it were rounded.
            let at_ms: u64 = between(step, "data-at=\"", "\"").parse().expect("a time");
            assert_eq!(at_ms * 1_000, scenario_note.at.as_micros(), "{}", entry.slug);

            player.advance_to(scenario_note.at);
            let text = note::line(player.note_in(lang).expect("a note")).text();
            let expected: String = text.chars().filter(|c| c.is_alphanumeric()).collect();
            assert_eq!(letters(&format!("<{}", between(step, "<p", "</p>"))), expected, "{}", entry.slug);
        }
    }
}

#[test]
fn markup_in_a_preview_is_escaped() {
    let scenario = read("title <script>\nmonitors 3\nnote 0s \"<img src=x> `<u>` mon.a\"").expect("a scenario");
    let svg = preview::of_scenario(&scenario, TEXT_SCALE, Lang::En);
    assert!(["<script", "<img", "<u>"].iter().all(|tag| !svg.contains(tag)) && svg.contains("&lt;img"), "{svg}");
}
