//! The run is kept in its tab: when the page is loaded again, it is there again, with all that people did in it.
//!
//! What the address names comes first: a run of another address is no longer of interest, and where nobody did
//! anything, an address that names a run means what it says.

use gloo_events::EventListener;
use js_sys::Reflect;
use monscope_core::mon::Time;
use monscope_core::player::Clock;
use monscope_core::scenario::links::page_options::{PageOptions, read_url};
use monscope_core::scenario::read;
use wasm_bindgen::prelude::*;
use web_sys::{Storage, window};

use super::RunHandle;

const NAME: &str = "monscope-run";

/// How an entry begins in which somebody did something, and how any other.
const MADE: &str = "+";
const SEEN: &str = "-";

struct Entry {
    made: bool,
    /// Is it the run of this address, and was the page loaded again?
    comes_back: bool,
    /// What a link would say of the moment, a line, and the document.
    run: String,
}

fn entry() -> Option<Entry> {
    let entry = storage()?.get_item(NAME).ok()??;
    let (made, entry) = entry.split_at_checked(1)?;
    let (of, run) = entry.split_once('\n')?;
    Some(Entry { made: made == MADE, comes_back: of == address()? && is_back(), run: run.to_owned() })
}

/// What it needs to be there again, beside what the address asks for.
pub fn run(asked: &PageOptions) -> Option<PageOptions> {
    options(&entry().filter(|entry| entry.comes_back)?, asked)
}

fn options(entry: &Entry, asked: &PageOptions) -> Option<PageOptions> {
    let (moment, document) = entry.run.split_once('\n')?;
    let (moment, _) = read_url("", moment);
    Some(PageOptions {
        scenario: None,
        seed: None,
        text: Some(document.to_owned()),
        at: moment.at,
        events: moment.events,
        autoplay: moment.autoplay,
        speed_milli: moment.speed_milli,
        ..asked.clone()
    })
}

/// What somebody made at another address can be had back by undoing.
pub fn offer(run: &RunHandle) {
    let made = entry().filter(|entry| entry.made && !entry.comes_back);
    let options = made.and_then(|entry| options(&entry, &PageOptions::default()));
    let Some(options) = options else { return };
    if let Ok(scenario) = read(&options.text.unwrap_or_default()) {
        let moment = (options.at.unwrap_or_default(), options.events);
        run.offer(scenario, moment, options.autoplay == Some(true));
    }
}

/// The tab's own storage; a browser may refuse it. Pages in a frame have none: there may be several.
fn storage() -> Option<Storage> {
    let window = window()?;
    let top = window.top().ok()??;
    let is_framed = JsValue::from(top) != JsValue::from(window.clone());
    window.session_storage().ok()?.filter(|_| !is_framed)
}

fn address() -> Option<String> {
    let location = window()?.location();
    Some(location.search().ok()? + &location.hash().ok()?)
}

/// Was the page loaded again, or come back to?
fn is_back() -> bool {
    let entries = window().and_then(|window| window.performance());
    let entries = entries.map(|performance| performance.get_entries_by_type("navigation"));
    let how = entries.and_then(|entries| Reflect::get(&entries.get(0), &"type".into()).ok());
    let how = how.and_then(|how| how.as_string());
    matches!(how.as_deref(), Some("reload" | "back_forward"))
}

/// Keeps the run whenever the page may go, as long as what is given back is there. `made`: somebody did something in
/// this run before the page was loaded.
pub fn keep(run: &RunHandle, made: bool) -> Option<EventListener> {
    let (window, run, address) = (window()?, run.clone(), address()?);
    let before = run.look(monscope_core::player::Player::as_made);
    Some(EventListener::new(&window, "pagehide", move |_| {
        let (scenario, moment, playing) =
            (run.look(monscope_core::player::Player::as_made), run.bound_for(), run.playing());
        let Some(storage) = storage() else { return };
        let made = made || scenario != before;
        // Where there is no room, the page begins as it did the first time.
        let _ = if made || address.is_empty() {
            let begins = if made { MADE } else { SEEN };
            let moment = told(moment, playing, run.clock().speed_milli());
            let entry = [begins, &address, "\n", &moment, "\n", &scenario.to_text()];
            storage.set_item(NAME, &entry.concat())
        } else {
            storage.remove_item(NAME)
        };
    }))
}

/// What a link would say of the moment.
fn told((at, events): (Time, Option<u32>), playing: bool, speed: u32) -> String {
    let moment = PageOptions {
        at: Some(at),
        events,
        autoplay: Some(playing),
        speed_milli: (speed != Clock::default().speed_milli()).then_some(speed),
        ..PageOptions::default()
    };
    moment.to_fragment(None)
}
