use miniz_oxide::deflate::compress_to_vec_zlib;
use monscope_core::mon::Time;
use monscope_core::scenario::gallery::GALLERY;
use monscope_core::scenario::links::page_options::{MonRef, Panel, Theme};
use monscope_core::text::Lang;
use monscope_test_support::cases::scaled;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::{AddressBar, ExportedPage, Mode, PageUrl, Symptom};

const COURSE_LESSON: &str = "course/01-who-leads/lesson.en.txt";
const HOST_PAIRS: [&str; 3] = ["sig=s3cret%zz", "download", "sped=2"];

fn exported_lesson() -> ExportedPage {
    ExportedPage {
        start: "notes=wait&src=scenario.txt&lang=zh".to_owned(),
        scenario_text: "monitors oak pine yew\n".to_owned(),
        has_lesson: |src| src == COURSE_LESSON,
    }
}

fn address_bar<'a>(text: &'a str, exported_page: Option<&'a ExportedPage>) -> AddressBar<'a> {
    let (query, fragment) = text.split_once('#').unwrap_or((text, ""));
    AddressBar { query, fragment, exported_page }
}

fn maybe<T: Clone + std::fmt::Debug + 'static>(values: &[T]) -> impl Strategy<Value = Option<T>> + use<T> {
    proptest::option::of(proptest::sample::select(values.to_vec()))
}

prop_compose! {
    fn any_options()(
        (seed, at, events, event) in any::<(Option<u64>, Option<u32>, Option<u32>, Option<u32>)>(),
        (autoplay, waits_at_notes, embed, presents) in any::<(Option<bool>, Option<bool>, bool, bool)>(),
        speed_milli in proptest::option::of(10..100_000_u32),
        show in proptest::option::of(proptest::sample::subsequence(Panel::showable(), 1..4)),
        panel in proptest::option::of(proptest::sample::select(Panel::tabs())),
        mon in maybe(&[MonRef::Rank(2), MonRef::Name("oak".to_owned()), MonRef::Name("7".to_owned())]),
        theme in proptest::sample::select(Theme::ALL.to_vec()),
    ) -> PageUrl {
        PageUrl {
            at: at.map(|micros| Time(micros.into())),
            show,
            panel,
            seed, events, event, autoplay, waits_at_notes, embed, is_presentation: presents, speed_milli, mon, theme,
            ..PageUrl::default()
        }
    }
}

prop_compose! {
    fn any_url()(
        options in any_options(),
        (source, text, entry) in (0..4, "[a-c #&=+%?/.\n选]{0,30}", 0..GALLERY.len()),
        (mode, example, lang) in (maybe(&Mode::ALL), maybe(&Symptom::ALL), maybe(&[Lang::En, Lang::Zh])),
        opens_practice in any::<bool>(),
        open_token in proptest::option::of("[0-9a-f]{32}"),
    ) -> PageUrl {
        let mut url = PageUrl { mode, example, opens_practice, open_token, lang, ..options };
        match source {
            0 => url.scenario = Some(GALLERY[entry].slug),
            1 => url.text = Some(format!("monitors 3\n# {text}")),
            2 => url.src = Some(text),
            _ => {}
        }
        url
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: scaled(2_000),
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_printed_url_is_parsed_unchanged(url in any_url()) {
        let compressed = url.text.as_ref().map(|text| compress_to_vec_zlib(text.as_bytes(), 6));
        for fragment in [url.to_fragment(None), url.to_fragment(compressed.as_deref())] {
            prop_assert_eq!(address_bar(&fragment, None).read(), (url.clone(), Vec::new()));
        }
    }

    #[test]
    fn a_rewritten_address_has_the_new_url_and_the_hosts_parameters(
        (in_query, in_fragment, url) in (any_url(), any_url(), any_url()),
    ) {
        let [first, second, third] = HOST_PAIRS;
        let own_query = in_query.to_fragment(None).replace('#', "");
        let old_text = format!("?{first}&{own_query}&{second}&{third}{}", in_fragment.to_fragment(None));
        let old = address_bar(&old_text, None);
        for url in [url, old.read().0, old.read().0.presentation_only()] {
            let new_text = old.rewrite(&url);
            let new = address_bar(&new_text, None);
            prop_assert_eq!(new.read(), (url, Vec::new()), "{}", new_text);
            let host_pairs: Vec<_> = new.query[1..].split('&').filter(|pair| HOST_PAIRS.contains(pair)).collect();
            prop_assert_eq!(host_pairs, HOST_PAIRS);
        }
    }
}

#[test]
fn a_rewritten_address_keeps_its_query_and_its_compressed_scenario() {
    let document = "s=eNqrVlDKzc8rTs4vSFWyUjDUUVAqySzJAbGVEhW0FZKUdMAKMkvyi4qBgsYKtQB6eA6C";
    let text = format!("?theme=dark&t=9s&embed=0#{document}");
    let mut url = PageUrl::parse(&text);
    url.at = Some(Time::from_ms(12_000));
    assert_eq!(address_bar(&text, None).rewrite(&url), format!("?theme=dark&embed=0#t=12000&{document}"));
}

#[test]
fn the_fragment_selects_the_scenario_and_an_ignored_one_is_reported() {
    for (text, selected, ignored_names) in [
        ("?src=a.txt#src=b.txt", "#src=b.txt", ""),
        ("?src=a.txt#scenario=peon-dies", "#scenario=peon-dies", ""),
        ("?src=a.txt#s=monitors%203", "#s=monitors%203", ""),
        ("?s=monitors+3&scenario=peon-dies#src=b.txt", "#src=b.txt", ""),
        ("?src=a.txt&scenario=peon-dies", "#src=a.txt", "scenario"),
        ("#src=a.txt&s=monitors%203", "#s=monitors%203", "src"),
    ] {
        let (url, errors) = address_bar(text, None).read();
        let names: String = errors.iter().map(|error| error.path.as_str()).collect();
        assert_eq!((url.to_fragment(None).as_str(), names.as_str()), (selected, ignored_names), "{text}");
    }
}

#[test]
fn in_the_query_of_an_exported_page_an_unusable_value_belongs_to_the_host() {
    let page = exported_lesson();
    let own_content = (address_bar("", Some(&page)).read().0, Vec::new());
    let queries = "sign=abc&t=1798964163 t=1798964163000 s=20&t=AbC s=abc123 s=ceph+election s= mode=view \
                   src=newsletter src=course/99/lesson.en.txt scenario=b practice=safe open=1 example=a lang=fr \
                   mon=january mon=4 show=stage,all theme=blue seed=%zz embed=iframe event=launch";
    for query in queries.split(' ').map(|query| format!("?{query}")) {
        let bar = address_bar(&query, Some(&page));
        assert_eq!(bar.read(), own_content, "{query}");
        assert!(bar.has_host_params(), "{query}");
        assert_eq!(bar.rewrite(&Mode::Learn.into()), format!("{query}#mode=learn"));
    }
}

#[test]
fn an_exported_page_opens_its_own_content_unless_the_url_selects_other_content() {
    let page = exported_lesson();
    for (text, expected, error_count) in [
        ("", "#src=scenario.txt&notes=wait&lang=zh", 0),
        ("?t=9s&mon=yew&lang=en", "#src=scenario.txt&t=9000&mon=yew&notes=wait&lang=en", 0),
        ("#lang=fr", "#src=scenario.txt&notes=wait&lang=en", 0),
        ("?practice=0", "#src=scenario.txt&notes=wait&lang=zh", 0),
        ("#mode=view", "#src=scenario.txt&notes=wait&lang=zh", 1),
        ("?mode=sandbox&mon=e", "#mode=sandbox&mon=e", 0),
        ("?practice", "#practice=1", 0),
        ("?s=monitors+3", "#s=monitors%203", 0),
        ("?src=course/01-who-leads/lesson.en.txt", "#src=course/01-who-leads/lesson.en.txt", 0),
    ] {
        let bar = address_bar(text, Some(&page));
        let (url, errors) = bar.read();
        assert_eq!((url.to_fragment(None).as_str(), errors.len()), (expected, error_count), "{text}");
        assert!(!bar.has_host_params(), "{text}");
    }
}

#[test]
fn punctuation_after_a_link_is_ignored() {
    let links = [
        "#s=eNqrVlDKzc8rTs4vSFWyUjDUUVAqySzJAbGVEhW0FZKUdMAKMkvyi4qBgsYKtQB6eA6C",
        "#t=9000&s=monitors%203%0A",
        "?s=monitors+3",
        "#s=monitors%203%0Anote%201s%20%22Hello.%22",
        "?scenario=peon-dies",
        "?scenario=peon-dies&t=12000.5",
        "?mode=sandbox&lang=zh",
        "#src=course/lesson.en.txt",
        "?mon=b&present",
    ];
    let endings = ").  .  ,  !?  ];  >  %3E.  %22  '  ）。  %EF%BC%89%E3%80%82  %EF%BC%8C  %E2%80%9D  %E3%80%8B";
    for link in links {
        let (url, errors) = address_bar(link, None).read();
        assert_eq!(errors, [], "{link}");
        for text in endings.split_whitespace().map(|ending| format!("{link}{ending}")) {
            let bar = address_bar(&text, None);
            let (copied_url, errors) = bar.read();
            assert_eq!(errors, [], "{text}");
            assert_eq!(copied_url.load_scenario(), url.load_scenario(), "{text}");
            assert_eq!(PageUrl { text: url.text.clone(), ..copied_url.clone() }, url, "{text}");

            let moved_url = PageUrl { seed: Some(7), ..copied_url };
            assert_eq!(PageUrl::parse(&bar.rewrite(&moved_url)), moved_url, "{text}");
        }
    }
}

#[test]
fn punctuation_that_belongs_to_a_scenario_or_to_the_host_is_kept() {
    let url = PageUrl::parse("#s=monitors%203%0Atitle%20Why%20(not)?");
    assert_eq!(url.text.as_deref(), Some("monitors 3\ntitle Why (not)?"));
    assert_eq!(address_bar("?sig=abc).", None).rewrite(&PageUrl::default()), "?sig=abc).");
}

#[test]
fn only_the_first_story_of_the_standalone_page_opens_on_the_first_screen() {
    let opens_first_screen = |text: &str| PageUrl::parse(text).opens_first_screen(true);

    for story in ["?", "?lang=zh&theme=dark", "?utm_source=mail", "?scenario=leader-dies&notes=wait"] {
        assert!(opens_first_screen(story), "{story}");
        assert!(!PageUrl::parse(story).opens_first_screen(false), "{story}");

        let options = "t=5000 autoplay=0 autoplay=1 panel=why show=stage event=3 embed present mode=learn practice=1";
        for option in options.split(' ') {
            assert!(!opens_first_screen(&format!("{story}#{option}")), "{story}#{option}");
        }
    }
    for other_run in ["scenario=leader-dies", "scenario=sync&notes=wait", "s=monitors%203&notes=wait", "src=a.txt"] {
        assert!(!opens_first_screen(&format!("#{other_run}")), "{other_run}");
    }
}
