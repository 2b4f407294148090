//! The tour for somebody who doesn't know what a quorum is. It uses the page itself: a cluster runs, and whatever can
//! be done can be done.

use std::cell::Cell;

use monscope_core::mon::Time;
use monscope_core::player::tour::{LEADER, Pace, Part, STOPS, TourStep, decision, player};
use monscope_core::scenario::Action;
use monscope_core::view::wording::Phrase;
use yew::prelude::*;

use crate::page::browser::{icon, prefers_less_motion};
use crate::page::panels::why;
use crate::page::state::{Change, PageHandle, Painting, RunHandle, use_page};
use crate::page::widgets::{icon_button, use_borrowed_focus};

pub fn button(page: &PageHandle) -> Html {
    html! {
        <button type="button" class="ask" onclick={page.press(Change::Tour(Some(0)))}>
            { page.lang.say(Phrase::TourTitle) }</button>
    }
}

#[derive(PartialEq, Properties)]
pub struct TourProps {
    pub place: usize,
    /// Counts the times that something new is to be seen.
    pub shown: u32,
}

/// The words of a stop, and the way to the others.
#[component]
pub fn Tour(props: &TourProps) -> Html {
    let page = &use_page();
    let (lang, place) = (page.lang, props.place);
    let node = use_node_ref();
    use_borrowed_focus(&node, (), ".solid");
    let before = use_memo((), |()| (*page.ui).clone());
    let stop = &STOPS[place.min(STOPS.len() - 1)];
    {
        let page = page.clone();
        use_effect_with(place, move |_| arrive(&page, place, stop));
    }
    let waits = waits(&page.run, stop);
    {
        let run = page.run.clone();
        use_effect_with((place, waits), move |_| {
            let watch = play(&run, stop);
            move || drop(watch)
        });
    }
    let end = page.on(move |page, ()| {
        page.run.come_back();
        for change in [
            Change::Tab(before.tab),
            Change::Select(before.selected),
            Change::SelectEvent(before.event),
            Change::Tour(None),
        ] {
            page.dispatch(change);
        }
    });
    let (words, forward) = if waits {
        let kill = page.on(|page, _| page.act(Action::Kill(vec![LEADER])));
        (Phrase::TourKill, kill)
    } else if place + 1 == STOPS.len() {
        let stay = page.on(|page, _| {
            page.run.stay();
            page.dispatch(Change::Tour(None));
        });
        (Phrase::TourStay, stay)
    } else {
        (Phrase::TourNext, page.press(Change::Tour(Some(place + 1))))
    };
    let onkeydown = {
        let end = end.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                end.emit(());
            }
        })
    };
    let back = page.press(Change::Tour(Some(place.saturating_sub(1))));
    html! {
        <div class="tour" role="dialog" aria-label={lang.say(Phrase::TourTitle)} aria-describedby="tour-says"
            ref={node}
            data-part={part(stop.part)} {onkeydown}>
            <p id="tour-says" aria-live="polite">{ lang.say(stop.says) }</p>
            <span class="dim">
                { Phrase::TourPlace.with("n", place as u64 + 1).with("all", STOPS.len() as u64).text(lang) }
            </span>
            <button type="button" class="line" disabled={place == 0} onclick={back}>
                { lang.say(Phrase::TourBack) }</button>
            <button type="button" class="solid" onclick={forward}>{ lang.say(words) }</button>
            { icon_button(icon::CROSS, lang.say(Phrase::TourEnd), end.reform(|_| ())) }
        </div>
    }
}

/// The part of the page that a stop speaks of, as the style sheet calls it.
pub fn part_at(place: usize) -> &'static str {
    STOPS.get(place).map_or("", |stop| part(stop.part))
}

const fn part(part: Part) -> &'static str {
    match part {
        Part::Stage | Part::Leader => "stage",
        Part::Verdict => "verdict",
        Part::Flight => "flight",
        Part::Why => "why",
        Part::Time => "time",
    }
}

/// Has the reader still to kill the leader?
fn waits(run: &RunHandle, stop: &TourStep) -> bool {
    stop.pace == Pace::Waits && run.last_by_user().is_none()
}

/// The run is at the stop, and the page shows what is spoken of.
fn arrive(page: &PageHandle, place: usize, stop: &TourStep) {
    let Some(player) = player(place) else { return };
    let explained = decision(&player).filter(|_| stop.part == Part::Why);
    let leader = (stop.part == Part::Leader).then_some(LEADER);
    page.run.visit(player);
    page.run.set_clock(|clock| clock.set_speed_milli(stop.speed_milli));
    page.run.set_clock(|clock| clock.slow_down = true);
    page.dispatch(Change::Tab(why::PANEL.id));
    page.dispatch(Change::Reads(stop.part == Part::Why));
    page.dispatch(Change::SelectEvent(explained));
    page.dispatch(Change::Select(leader));
}

/// Lets time pass as the stop wants it. What is given back ends a section that is played once.
fn play(run: &RunHandle, stop: &TourStep) -> Option<Painting> {
    let (from, to) = stop.section;
    let waits = waits(run, stop);
    if prefers_less_motion() {
        let dead = stop.pace == Pace::Waits && !waits;
        run.go_to(if dead { to } else { stop.still });
        return None;
    }
    run.set_section((stop.pace == Pace::Loops).then_some((from, to)));
    run.set_playing(!waits && (from < to || stop.pace == Pace::Free));
    matches!(stop.pace, Pace::Once | Pace::Waits).then(|| stop_at(run, to))
}

/// Stops once when this instant is reached; who plays on then may.
fn stop_at(run: &RunHandle, end: Time) -> Painting {
    let (watched, reached) = (run.clone(), Cell::new(false));
    run.on_frame(move || {
        if watched.playing() && watched.now() >= end && !reached.replace(true) {
            watched.set_playing(false);
        }
    })
}

/// The way back to the run before the tour, for who stayed at its end.
pub fn way_back(page: &PageHandle) -> Html {
    if !page.run.has_aside() {
        return Html::default();
    }
    let onclick = page.on(|page, _: MouseEvent| {
        page.run.come_back();
        page.dispatch(Change::Loaded);
    });
    html! { <button type="button" class="chip" {onclick}>{ page.lang.say(Phrase::TourReturn) }</button> }
}
