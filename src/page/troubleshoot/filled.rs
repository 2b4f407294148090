//! What scripts fill where else a story is told: what is wrong with a cluster that Ceph printed, and what a run asks.
//! Few people need either, and the wasm of the page doesn't know what is said there.

use monscope_core::mon::Time;
use monscope_core::scenario::{Origin, read};
use monscope_core::view::wording::Phrase;
use wasm_bindgen::prelude::Closure;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::page::browser::{scripts, use_element};
use crate::page::stage::svg::line;
use crate::page::state::{PageHandle, use_page};

#[derive(PartialEq, Properties)]
pub struct FilledProps {
    pub loads: u32,
    /// Counts the times that something new is to be seen. A diagnosis stays as it is.
    pub shown: u32,
}

/// Did Ceph print what is on the stage?
pub fn is_diagnosed(page: &PageHandle) -> bool {
    page.parts.all() && page.run.look(|player| matches!(player.scenario().origin, Origin::Ceph { .. }))
}

/// `www/panels/diagnosis.js` fills it, or `questions.js` beside it.
#[component]
pub fn Filled(props: &FilledProps) -> Html {
    let page = &use_page();
    let node = use_node_ref();
    let (lang, asks) = (page.lang, page.run.asks());
    // What was read of a cluster is said here, not over the stage.
    let notice = page.notice.as_ref().filter(|notice| !notice.bad && !asks);
    let lines = notice.map_or(&[][..], |notice| &notice.lines);
    let (page, loads) = (page.clone(), props.loads);
    let changes = asks.then(|| (props.shown, page.run.playing()));
    use_element(&node, (loads, changes), move |section: HtmlElement| {
        if let Some((_, playing)) = changes {
            scripts::ask(&section, playing, loads);
            return None;
        }
        let document = page.run.look(|player| player.scenario().to_text());
        let show = Closure::<dyn Fn(String, f64)>::new(move |document: String, at: f64| {
            // It was printed by this very program.
            if let Ok(scenario) = read(&document) {
                page.show(scenario, Time::from_ms(at as u64));
            }
        });
        scripts::diagnose(&section, &document, &show);
        Some(show)
    });
    let (part, name) = if asks { ("story", Phrase::StoryTitle) } else { ("diagnosis", Phrase::DiagnosisTitle) };
    html! {
        <section key={part} class={classes!("story", part)} {part} aria-label={lang.say(name)}>
            <div class="dim" role="status">{ for lines.iter().map(|l| html! { <p>{ line(l) }</p> }) }</div>
            <div class="found" ref={node}></div>
        </section>
    }
}
