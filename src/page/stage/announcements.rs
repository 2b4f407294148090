//! What is read out: a line that is heard and not seen. Elections are told while time passes; whoever goes through
//! them by hand hears what happens at each step.

use monscope_core::mon::Time;
use monscope_core::view::Aloud;
use web_sys::Element;
use yew::prelude::*;

use crate::page::browser::now_ms;
use crate::page::state::{PageHandle, RunHandle, UiHandle, use_page, use_run};

/// Between two sentences at least so much time passes; what isn't so any more by then is left out.
const PAUSE_MS: f64 = 1_500.0;

#[derive(PartialEq, Properties)]
pub struct AloudProps {
    /// It plays by itself in somebody's page: silent until somebody comes to it.
    pub unasked: bool,
}

#[derive(Default)]
struct Reader {
    aloud: Aloud,
    words: String,
    said_ms: f64,
    /// Somebody has come to the page.
    heard: bool,
    playing: bool,
    /// Where the present was, up to which event, and how often the past had been changed.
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
