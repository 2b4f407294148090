//! A live region for screen readers. It announces elections during playback, and each event when the user steps.

use monscope_core::mon::Time;
use monscope_core::view::Aloud;
use web_sys::Element;
use yew::prelude::*;

use crate::page::browser::now_ms;
use crate::page::state::{PageHandle, RunHandle, UiHandle, use_page, use_run};

/// The minimum time between announcements during playback. Changes that are outdated by then are skipped.
const PAUSE_MS: f64 = 1_500.0;

#[derive(PartialEq, Properties)]
pub struct AloudProps {
    /// Whether to stay silent until the element is focused, as it should when it autoplays in a host page.
    pub unasked: bool,
}

#[derive(Default)]
struct Reader {
    aloud: Aloud,
    words: String,
    said_ms: f64,
    /// Whether announcements have started.
    heard: bool,
    playing: bool,
    /// The time, the last logged event and the history revision at the previous update.
    place: (Time, u32, u32),
}

impl Reader {
    fn follow(&mut self, run: &RunHandle, ui: &UiHandle) {
        let revision = run.revision();
        let place = (run.now(), revision.last_logged, revision.history);
        let acted = place.2 != self.place.2;
        let moved = place != self.place;
        let (played, plays) = (self.playing, run.playing());
        (self.place, self.playing) = (place, plays);
        if run.is_recorded() {
            let scene = run.scene();
            self.words = run.with_source(|source| source.verdict(&scene, ui.lang)).headline.text();
            return;
        }
        let now = now_ms();
        let (scene, lang) = (run.scene(), ui.lang);
        let words = run.with_player(|player| {
            if plays {
                let due = acted || now - self.said_ms >= PAUSE_MS;
                due.then(|| self.aloud.passes(player, &scene, lang))?
            } else {
                let by_hand = moved || played;
                by_hand.then(|| self.aloud.arrives(player, &scene, lang))
            }
        });
        if let Some(words) = words {
            (self.words, self.said_ms) = (words, now);
        }
    }
}

#[component]
pub fn AloudLine(props: &AloudProps) -> Html {
    let PageHandle { run, ui } = &use_page();
    use_run(run, |run| run.revision().redraws);
    let node = use_node_ref();
    let reader = use_mut_ref(Reader::default);
    let mut reader = reader.borrow_mut();
    let inside = || {
        let page = node.cast::<Element>()?.closest(".monscope").ok()??;
        page.matches(":focus-within").ok()
    };
    reader.heard = reader.heard || !props.unasked || inside() == Some(true);
    if reader.heard {
        reader.follow(run, ui);
    }
    html! { <p class="aloud" role="status" ref={node}>{ reader.words.clone() }</p> }
}
