//! The legend in Help.

use monscope_core::mon::Kind;
use monscope_core::text::Lang;
use monscope_view::draw::glyph;
use monscope_view::stage::symbols::LegendSection;
use monscope_view::wording::kind_name;

fn entries(lang: Lang) -> Vec<(String, String)> {
    LegendSection::all(lang).into_iter().flat_map(|section| section.entries).collect()
}

#[test]
fn each_entry_has_its_own_symbol_and_label() {
    for &lang in Lang::ALL {
        let entries = entries(lang);
        for (index, (svg, label)) in entries.iter().enumerate() {
            assert!(svg.contains("var(--"), "{label} has no symbol");
            assert!(entries[..index].iter().all(|other| other.0 != *svg && other.1 != *label), "{label} is ambiguous");
        }
    }
}

#[test]
fn labels_match_the_icons_of_the_cluster_view() {
    let icons = [
        ("leader", glyph::CROWN),
        ("down", glyph::KILLED),
        ("paused", glyph::PAUSED),
        ("told to exit", glyph::EXITED),
        ("cut link", glyph::CROSS),
        ("link cut in one", glyph::STOP),
        ("link that drops", glyph::FILTER),
    ];
    let entries = entries(Lang::En);
    for (name, path) in icons.into_iter().chain(Kind::ALL.map(|kind| (kind_name(kind, Lang::En), glyph::of(kind).path)))
    {
        assert!(entries.iter().any(|(svg, label)| label.starts_with(name) && svg.contains(path)), "{name}");
    }
}
