//! The story: one note after the other, each for as long as its reader needs.

use gloo_timers::callback::Timeout;
use monscope_core::scenario::gallery;
use monscope_core::view::note::reading_ms;
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use crate::page::browser::icon;
use crate::page::stage::prose;
use crate::page::state::{Change, PageHandle, use_page};

#[derive(PartialEq, Properties)]
pub struct StoryProps {
    /// Counts the times that something new is to be seen.
    pub shown: u32,
}

/// Is there a story on the stage, or one that somebody has left?
pub fn is_there(page: &PageHandle) -> bool {
    page.run.asks() || page.run.waits_at_notes() && page.run.look(|player| player.steps().len() > 1)
}

#[component]
pub fn Story(_props: &StoryProps) -> Html {
    let page = &use_page();
    let (told, count) = page.run.look(|player| (player.step_told(), player.steps().len()));
    let note = prose::note(page).unwrap_or_default();
    let place = told.unwrap_or_default();
    let waits = page.run.tells_story() && !page.run.playing();
    let is_last = place + 1 == count;
    {
        let run = page.run.clone();
        let wait = reading_ms(&note);
        let goes_on = waits && page.by_itself && !is_last;
        use_effect_with((place, goes_on), move |(_, goes_on)| {
            let timer = goes_on.then(|| Timeout::new(wait, move || run.set_playing(true)));
            move || drop(timer)
        });
    }
    if !page.run.tells_story() {
        return left(page);
    }
    let step = |to: usize| page.on(move |page, _: MouseEvent| page.run.go_to_step(to));
    let dot = |to: usize| {
        let name = Phrase::StoryStep.with("n", to as u64 + 1).with("all", count as u64).text(page.lang);
        let class = if to < place { "been" } else { "" };
        html! {
            <li><button type="button" {class} aria-label={name.clone()} title={name}
                aria-current={(to == place).then_some("step")} onclick={step(to)}></button></li>
        }
    };
    let back = page.lang.say(Phrase::StoryBack);
    let go_on = page.on(|page, _: MouseEvent| page.run.go_on_with_story());
    // What it says need not be true any more.
    let is_past = page.run.playing() && place > 0;
    let on = if page.run.playing() { Phrase::StorySkip } else { Phrase::StoryContinue };
    let by_itself = page.press(Change::ByItself(!page.by_itself));
    html! {
        <section class="story" part="story" aria-label={page.lang.say(Phrase::StoryTitle)}>
            <div class="steps-bar">
                <ol>{ for (0..count).map(dot) }</ol>
                <span class="dim">
                    { Phrase::StoryPlace.with("n", place as u64 + 1).with("all", count as u64).text(page.lang) }
                </span>
            </div>
            <p class={classes!("note", is_past.then_some("past"))} aria-live="polite">{ prose::view(page, &note) }</p>
            if is_last {
                { next(page) }
            } else {
                <div class="go-on">
                    <button type="button" class="line icon-only" aria-label={back} title={back} disabled={place == 0}
                        onclick={page.on(|page, _| page.run.step_of_story_back())}>{ icon::BACK.node() }</button>
                    <button type="button" class="solid" onclick={go_on}>
                        { page.lang.say(on) }</button>
                    <label class="check"><input type="checkbox" checked={page.by_itself} onclick={by_itself} />
                        { page.lang.say(Phrase::StoryByItself) }</label>
                </div>
            }

        </section>
    }
}

/// Two stories to go on with.
fn next(page: &PageHandle) -> Html {
    let Some(entry) = page.run.look(|player| player.built_in()) else {
        return Html::default();
    };
    let button = |slug: &&'static str| {
        let entry = gallery::find(slug)?;
        let open = page.on(move |page, _: MouseEvent| page.tell(entry));
        Some(html! { <button type="button" class="line" onclick={open}>{ page.lang.told(entry.headline()) }</button> })
    };
    html! {
        <div class="next">
            <p><b>{ page.lang.say(Phrase::StoryShort) }</b>{ " " }{ page.lang.told(entry.line) }</p>
            <h3>{ page.lang.say(Phrase::StoryNext) }</h3>
            { for entry.next.iter().filter_map(button) }
        </div>
    }
}

/// What stands there once somebody has acted.
fn left(page: &PageHandle) -> Html {
    let back = page.on(|page, _: MouseEvent| {
        page.run.return_to_story();
        page.dispatch(Change::Loaded);
    });
    html! {
        <section class="story left" part="story" aria-label={page.lang.say(Phrase::StoryTitle)}>
            <p class="dim">{ page.lang.say(Phrase::StoryLeft) }</p>
            <button type="button" class="line" onclick={back}>{ page.lang.say(Phrase::StoryReturn) }</button>
        </section>
    }
}

/// The lessons of the course, with the learner's progress.
#[component]
pub fn Course() -> Html {
    Html::default()
}

/// Hides the timeline from the playhead on while a question is open.
#[component]
pub fn TimelineCover(_props: &StoryProps) -> Html {
    Html::default()
}

/// Answers the open question with a monitor, if that is one of its answers.
pub fn answer_with_monitor(_page: &PageHandle, _monitor: monscope_core::mon::MonId) {}

/// Goes to the next step, as a clicker does. At an open question, it reveals the answer.
pub fn next_step(page: &PageHandle) {
    page.run.go_on_with_story();
}

pub fn previous_step(page: &PageHandle) {
    page.run.step_of_story_back();
}

/// The URL of the same lesson in the language `tag`, if `src` is a lesson that has one.
pub async fn translated_src(_src: &str, _tag: &str) -> Option<String> {
    None
}
