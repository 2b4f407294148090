//! The help dialog: a legend, keyboard shortcuts and the glossary.

use monscope_core::text::glossary::TERMS;
use monscope_core::text::{Lang, Phrase};
use monscope_view::stage::symbols::LegendSection;
use yew::prelude::*;

use crate::browser::{icon, site};
use crate::panels::PANELS;
use crate::phrase;
use crate::state::PageHandle;
use crate::widgets::Modal;

pub(crate) const PRESENTER_MODE_KEY: &str = "V";
pub(crate) const PASTE_KEY: &str = "O";

const SHORTCUTS: [(&str, Phrase); 15] = [
    ("Space", phrase::HelpPlay),
    ("B N", phrase::PhasesHelp),
    (", .", phrase::HelpStep),
    ("← → PageUp PageDown", phrase::HelpStory),
    (PRESENTER_MODE_KEY, phrase::HelpPresent),
    ("Home", phrase::HelpRestart),
    ("− +", phrase::HelpSpeed),
    ("K R P C G E H", phrase::HelpTools),
    ("Z", phrase::HelpUndo),
    ("← →", phrase::HelpMonitors),
    ("Enter", phrase::HelpMenu),
    ("F", phrase::HelpFlights),
    (PASTE_KEY, phrase::PickPaste),
    ("↑ ↓ Enter", phrase::HelpLog),
    ("Esc", phrase::HelpEscape),
];

pub(crate) fn view(page: &PageHandle) -> Html {
    let lang = page.lang;
    let panel_shortcuts = PANELS.iter().map(|panel| (panel.shortcut_key, panel.title));
    let shortcuts = SHORTCUTS.into_iter().chain(panel_shortcuts);

    let children = html! {
        <div class="help" tabindex="0">
            // Link to the manual only if it is deployed. A bundle and an exported web page leave it out.
            if let Some(folder) = site::folder_url() {
                <p>
                    <a class="button line" href={folder + "manual/index.html"} target="_blank" rel="noopener">
                        { lang.text(phrase::HelpManual) }{ icon::OPEN.view() }
                    </a>
                </p>
            }
            <h3>{ lang.text(phrase::HelpRead) }</h3>
            <Legend {lang} />
            <p>{ lang.text(phrase::HintSelect) }</p>
            <h3>{ lang.text(phrase::HelpKeys) }</h3>
            <dl>{ for shortcuts.map(|(keys, description)| render_shortcut(keys, lang.text(description))) }</dl>
            <p>{ lang.text(phrase::HelpFocused) }</p>
            <p>{ lang.text(phrase::HelpStrip) }</p>
            <h3>{ lang.text(phrase::HelpWords) }</h3>
            <ul>{ for TERMS.iter().map(|term| html! {
                <li><b>{ term.title(lang) }</b>{ ": " }{ term.definition(lang) }</li>
            }) }</ul>
        </div>
    };
    html! { <Modal title={lang.text(phrase::HelpTitle)} is_sticky=false>{ children }</Modal> }
}

/// Renders one row of the list of shortcuts. `keys` are separated by spaces.
fn render_shortcut(keys: &str, description: &'static str) -> Html {
    html! {
        <>
            <dt>{ for keys.split(' ').map(|key| html! { <kbd>{ key }</kbd> }) }</dt>
            <dd>{ description }</dd>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct LegendProps {
    lang: Lang,
}

#[component]
fn Legend(LegendProps { lang }: &LegendProps) -> Html {
    let render_entry =
        |(svg, label): (String, String)| html! { <li>{ Html::from_html_unchecked(svg.into()) }{ label }</li> };
    let render_section = |LegendSection { title, entries }| {
        html! { <><h4>{ lang.text(title) }</h4><ul>{ for entries.into_iter().map(render_entry) }</ul></> }
    };

    html! {
        <>
            <div class="symbols">{ for LegendSection::all(*lang).map(render_section) }</div>
            <p>{ lang.text(phrase::LegendEpoch) }</p>
            <p>{ lang.text(phrase::HelpLanes) }</p>
        </>
    }
}
