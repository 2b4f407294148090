//! A short reference of the scenario language. The lists of actions and conditions come from the grammar.

use monscope_core::internal::{Strings, action_usages, condition_usages};
use monscope_core::text::{Lang, Phrase};
use yew::prelude::*;

use crate::page::browser::scripts::asset_base_url;
use crate::page::widgets::with_code;

const EXAMPLES: [(&str, Phrase); 10] = [
    ("monitors 3", Strings::EditorHelpMonitors),
    ("at 10s partition a | b c", Strings::EditorHelpPartition),
    ("at 40s heal", Strings::EditorHelpAction),
    ("note 10s \"mon.a is cut off.\"", Strings::EditorHelpNote),
    ("expect by 30s leader b", Strings::EditorHelpExpect),
    ("title A partition", Strings::EditorHelpTitle),
    ("latency 20ms..60ms", Strings::EditorHelpLatency),
    ("option mon_lease 2s", Strings::EditorHelpOption),
    ("ask 10s \"Who wins?\" a b* c", Strings::EditorHelpAsk),
    ("because a \"It is alone.\"", Strings::EditorHelpBecause),
];

#[derive(PartialEq, Properties)]
pub(super) struct HelpProps {
    pub lang: Lang,
}

#[component]
pub(super) fn SyntaxHelp(&HelpProps { lang }: &HelpProps) -> Html {
    let render_example = |(line, description): (&str, Phrase)| {
        html! { <><dt><code>{ line }</code></dt><dd>{ with_code(lang.say(description)) }</dd></> }
    };
    let render_usages = |title: Phrase, usages: Vec<String>| {
        html! {
            <>
                <p><b>{ with_code(lang.say(title)) }</b></p>
                <ul>{ for usages.into_iter().map(|usage| html! { <li><code>{ usage }</code></li> }) }</ul>
            </>
        }
    };
    html! {
        <div class="syntax" role="group" aria-label={lang.say(Strings::EditorSyntax)} tabindex="0">
            <p>{ with_code(lang.say(Strings::EditorHelpIntro)) }</p>
            <dl>{ for EXAMPLES.map(render_example) }</dl>
            { render_usages(Strings::EditorHelpActions, action_usages()) }
            <p>{ with_code(lang.say(Strings::EditorHelpLegend)) }</p>
            { render_usages(Strings::EditorHelpConditions, condition_usages()) }
            if let Some(folder) = asset_base_url() {
                <a class="button text-button" href={folder + "manual/scenarios.html"} target="_blank" rel="noopener">
                    { lang.say(Strings::HelpManual) }</a>
            }
        </div>
    }
}
