//! A short reference of the scenario language. The lists of actions and conditions come from the grammar.

use monscope_core::scenario::format::usage::{action_usages, condition_usages};
use monscope_core::text::{Lang, Phrase};
use yew::prelude::*;

use crate::browser::site;
use crate::phrase;
use crate::widgets::with_code;

const EXAMPLES: [(&str, Phrase); 11] = [
    ("monitors 3", phrase::EditorHelpMonitors),
    ("at 10s partition a | b c", phrase::EditorHelpPartition),
    ("at 40s heal", phrase::EditorHelpAction),
    ("note 10s \"mon.a is cut off.\"", phrase::EditorHelpNote),
    ("hide epochs timers until 10s", phrase::EditorHelpHide),
    ("expect at 30s leader b", phrase::EditorHelpExpect),
    ("title A partition", phrase::EditorHelpTitle),
    ("latency 20ms..60ms", phrase::EditorHelpLatency),
    ("option mon_lease 2s", phrase::EditorHelpOption),
    ("ask 10s \"Who wins?\" a b* c", phrase::EditorHelpAsk),
    ("because a \"It is alone.\"", phrase::EditorHelpBecause),
];

#[derive(PartialEq, Properties)]
pub(super) struct HelpProps {
    pub lang: Lang,
}

#[component]
pub(super) fn SyntaxHelp(&HelpProps { lang }: &HelpProps) -> Html {
    let render_example = |(line, description): (&str, Phrase)| {
        html! { <><dt><code>{ line }</code></dt><dd>{ with_code(lang.text(description)) }</dd></> }
    };
    let render_usages = |title: Phrase, usages: Vec<String>| {
        html! {
            <>
                <p><b>{ with_code(lang.text(title)) }</b></p>
                <ul>{ for usages.into_iter().map(|usage| html! { <li><code>{ usage }</code></li> }) }</ul>
            </>
        }
    };

    html! {
        <div class="syntax" role="group" aria-label={lang.text(phrase::EditorSyntax)} tabindex="0">
            <p>{ with_code(lang.text(phrase::EditorHelpIntro)) }</p>
            <dl>{ for EXAMPLES.map(render_example) }</dl>
            { render_usages(phrase::EditorHelpActions, action_usages()) }
            <p>{ with_code(lang.text(phrase::EditorHelpLegend)) }</p>
            { render_usages(phrase::EditorHelpConditions, condition_usages()) }
            if let Some(folder) = site::folder_url() {
                <a class="button text-button" href={folder + "manual/scenarios.html"} target="_blank" rel="noopener">
                    { lang.text(phrase::HelpManual) }</a>
            }
        </div>
    }
}
