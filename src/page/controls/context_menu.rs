//! The context menus of monitors, links and messages, and the list of messages in flight. Playback is suspended while a
//! menu is open, so that its message does not move away.

use monscope_core::mon::MonId;
use monscope_core::scenario::Action;
use monscope_core::view::Rect;
use monscope_core::view::inspect::flight;
use monscope_core::view::inspect::flight::Coming;
use monscope_core::view::menu;
use monscope_core::view::menu::{Does, Group, Item};
use monscope_core::view::wording::Phrase;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::page::browser::{SizeWatch, icon, put_at, use_element};
use crate::page::panels::what_if;
use crate::page::stage::ring::Ring;
use crate::page::stage::svg::{glyph, line};
use crate::page::state::{Change, Menu, PageHandle, use_page};
use crate::page::widgets::{focus, keep_focus, on_leave, put_beside, siblings, use_borrowed_focus};

/// The distance from the left edge of the message list to the right edge of the stage.
const WIDTH: f32 = 216.0;

/// The list shows only this many of the messages that arrive next.
const LISTED: usize = 100;

#[derive(PartialEq, Properties)]
pub struct CardProps {
    pub ring: Ring,
    pub menu: Menu,
}

pub fn view(page: &PageHandle, ring: &Ring) -> Html {
    match page.menu {
        None | Some(Menu::Share | Menu::Overlays | Menu::More) => Html::default(),
        Some(menu) => html! { <Card ring={ring.clone()} {menu} /> },
    }
}

/// Builds the menu's content. Returns `None` if its target no longer exists.
fn content(page: &PageHandle, open: Menu) -> Option<menu::Menu> {
    let lang = page.lang;
    let monitors = page.run.scene().monitors.len();
    let is_gone = |mons: &[MonId]| mons.iter().any(|mon| mon.index() >= monitors);
    page.run.with_player(|player| match open {
        // A comparison can end while a menu of its second run is open.
        Menu::Link(a, b, _) if is_gone(&[a, b]) => None,
        Menu::Several(..) if is_gone(&page.picked) => None,
        Menu::Monitor(id) | Menu::MonitorMore(id) => {
            let mut menu = menu::monitor(player, id, lang)?;
            menu.groups.retain_mut(|group| {
                group.items.retain(|item| is_second_level(item) == (open == Menu::MonitorMore(id)));
                !group.items.is_empty()
            });
            Some(menu)
        }
        Menu::Link(a, b, _) => Some(menu::link(player, a, b, lang)),
        Menu::Message(id) => menu::message(player, id, lang),
        Menu::Several(..) => Some(menu::several(player, &page.picked, lang)),
        Menu::Flights | Menu::Share | Menu::Overlays | Menu::More => None,
    })
}

/// Whether an item of a monitor's menu is rarely needed, or unsupported in this cluster.
fn is_second_level(item: &Item) -> bool {
    match item.does {
        Does::Link(..) | Does::Act(Action::Wipe(_) | Action::Commit { .. } | Action::Clock { .. }) => true,
        Does::Act(Action::Allow(_) | Action::Disallow(_)) => !item.refused.is_empty(),
        _ => false,
    }
}

#[component]
pub fn Card(props: &CardProps) -> Html {
    let page = &use_page();
    let (ring, open, lang) = (&props.ring, props.menu, page.lang);
    let (card, spot) = (use_node_ref(), use_node_ref());
    let pointed = use_state(|| None::<u32>);
    use_borrowed_focus(&card, open, "[role^=menuitem]");
    let run = page.run.clone();
    use_element(&card, (), move |_: Element| run.hold());
    {
        let ring = ring.clone();
        use_effect_with(open, move |_| {
            let link = link_of(&ring, open);
            let mark = move |open| {
                if let Some(link) = &link {
                    // Fails only for an invalid attribute name.
                    let _ = link.toggle_attribute_with_force("data-open", open);
                }
            };
            mark(true);
            move || mark(false)
        });
    }
    let message = match open {
        Menu::Message(id) => Some(id),
        Menu::Flights => *pointed,
        _ => None,
    };
    {
        let (card, spot, ring) = (card.clone(), spot.clone(), ring.clone());
        use_effect_with((open, message), move |_| {
            let element = ring.element().clone();
            let place_both = move || {
                if let Some(card) = card.cast::<HtmlElement>() {
                    place(&card, &ring, open);
                }
                if let Some(spot) = spot.cast::<HtmlElement>() {
                    surround(&spot, &ring, message);
                }
            };
            place_both();
            // The menu's target moves when the stage is resized.
            let watch = SizeWatch::new(&element, place_both);
            move || drop(watch)
        });
    }
    let (name, head, items) = if open == Menu::Flights {
        let name = lang.say(Phrase::MenuFlights);
        let (next, more) = page.run.with_player(|player| flight::coming(player, LISTED, lang));
        let head = html! {
            <>
                <h2><span><b>{ name }</b></span></h2>
                if next.is_empty() { <p>{ lang.say(Phrase::FlightNone) }</p> }
            </>
        };
        (name.to_owned(), head, flights(page, &next, more, &pointed))
    } else if let Some(menu) = content(page, open) {
        let head = html! {
            <>
                <h2>{ menu.icon.map(|icon| glyph(icon, "14")) }<span>{ line(&menu.title) }</span></h2>
                if !menu.about.is_empty() {
                    <p>{ &menu.about }</p>
                }
            </>
        };
        let items = html! {
            <>
                { groups(page, &menu.groups) }
                if let Menu::Monitor(id) = open {
                    <div role="group">
                        <button type="button" role="menuitem" tabindex="-1" aria-haspopup="menu"
                            onclick={page.on(move |page, event| go_on(page, &event, Menu::MonitorMore(id)))}>
                            { lang.say(Phrase::NavMore) }{ icon::STEP.node() }
                        </button>
                    </div>
                }
            </>
        };
        (menu.name, head, items)
    } else {
        let head = html! { <p>{ lang.say(Phrase::FlightGone) }</p> };
        (String::new(), head, Html::default())
    };
    let kind = (open == Menu::Flights).then_some("flights");
    html! {
        <>
            <div class="spot" hidden=true ref={spot}></div>
            <div class={classes!("card", kind)} tabindex="-1" ref={card} onmousedown={Callback::from(keep_focus)}
                onkeydown={page.on(on_key)} onfocusout={on_leave(page, ".card")}>
                <header>
                    <div id="menu-about">{ head }</div>
                    <button type="button" class="icon-only" tabindex="-1" aria-label={lang.say(Phrase::PageClose)}
                        onclick={page.press(Change::CloseMenu)}>{ icon::CROSS.node() }</button>
                </header>
                if items != Html::default() {
                    <div role="menu" aria-label={name} aria-describedby="menu-about">{ items }</div>
                }
            </div>
        </>
    }
}

/// Renders the menu items. Each reason for disabling an item is shown once, in the first group that it applies to.
fn groups<'a>(page: &PageHandle, groups: &'a [Group]) -> Html {
    let mut reasons: Vec<&str> = Vec::new();
    // The What if panel exists only when all parts of the page are shown.
    let asks = |group: &Group| {
        let mut items = group.items.iter();
        items.any(|item| matches!(item.does, Does::WhatIf(_)))
    };
    let shown = groups.iter().filter(|group| page.parts.all() || !asks(group));
    let group = |group: &'a Group| {
        let said = reasons.len();
        for item in &group.items {
            let reason = item.refused.as_str();
            if !reason.is_empty() && !reasons.contains(&reason) {
                reasons.push(reason);
            }
        }
        let why = |reason: &str| {
            let place = reasons.iter().position(|known| *known == reason)?;
            Some(format!("menu-why-{place}"))
        };
        let label = (!group.title.is_empty()).then_some(group.title);
        html! {
            <div role="group" aria-label={label}>
                if let Some(title) = label {
                    <span aria-hidden="true">{ title }</span>
                }
                { for group.items.iter().map(|item| button(page, group, item, why(&item.refused))) }
                { for reasons[said..].iter().map(|reason| html! {
                    <span class="reason" id={why(reason)}>{ *reason }</span>
                }) }
            </div>
        }
    };
    shown.map(group).collect()
}

fn button(page: &PageHandle, group: &Group, item: &Item, why: Option<String>) -> Html {
    let (does, refused) = (item.does.clone(), why.is_some());
    let onclick = page.on(move |page, event: MouseEvent| match &does {
        _ if refused => {}
        Does::Link(a, b) => go_on(page, &event, Menu::Link(*a, *b, None)),
        Does::Act(action) => {
            page.dispatch(Change::CloseMenu);
            page.act(action.clone());
        }
        Does::WhatIf(lost) => {
            page.dispatch(Change::CloseMenu);
            what_if::ask(page, lost.clone());
        }
    });
    let name = (!group.title.is_empty()).then(|| [group.title, " ", &item.words].concat());
    let (role, checked) =
        if group.choice { ("menuitemradio", Some(item.in_force.to_string())) } else { ("menuitem", None) };
    html! {
        <button type="button" {role} tabindex="-1" aria-label={name} aria-checked={checked}
            aria-disabled={refused.then_some("true")} aria-describedby={why} {onclick}>{ &item.words }</button>
    }
}

/// Switches to another menu. The card takes the focus first, because the focused item is about to be removed.
fn go_on(page: &PageHandle, event: &MouseEvent, to: Menu) {
    let item = event.target_dyn_into::<Element>();
    focus(item.and_then(|item| item.closest(".card").ok()?));
    page.dispatch(Change::Open(to));
}

/// Renders the messages in flight. The hovered or focused one is highlighted on the stage.
fn flights(page: &PageHandle, next: &[Coming], more: usize, pointed: &UseStateHandle<Option<u32>>) -> Html {
    let row = |coming: &Coming| {
        let id = coming.id;
        let onclick = page.on(move |page, event: MouseEvent| go_on(page, &event, Menu::Message(id)));
        let pointed = pointed.setter();
        let point = Callback::from(move |()| pointed.set(Some(id)));
        let (onfocus, onmouseenter) = (point.reform(|_: FocusEvent| ()), point.reform(|_: MouseEvent| ()));
        html! {
            <button type="button" role="menuitem" tabindex="-1" {onclick} {onfocus} {onmouseenter}>
                { glyph(coming.icon, "14") }<span>{ line(&coming.words) }</span><span>{ &coming.due }</span>
            </button>
        }
    };
    html! {
        <>
            { for next.iter().map(row) }
            if more > 0 {
                <span class="reason">{ Phrase::WhyMore.with("n", more as u64).text(page.lang) }</span>
            }
        </>
    }
}


/// Returns the menu's anchor in ring coordinates, as `(x, y, gap)`.
fn anchor(ring: &Ring, open: Menu) -> (f32, f32, f32) {
    let at = match open {
        Menu::Monitor(id) | Menu::MonitorMore(id) => ring.spot(id).map(|(x, y, r)| (x, y, r + 8.0)),
        Menu::Link(_, _, Some((x, y))) | Menu::Several(x, y) => Some((x, y, 10.0)),
        // Without a click position, open beside the rightmost end so that both ends stay visible.
        Menu::Link(a, b, None) => ring.spot(a).zip(ring.spot(b)).map(|(a, b)| {
            let (x, y, r) = if a.0 > b.0 { a } else { b };
            (x, y, r + 8.0)
        }),
        Menu::Message(id) => ring.message(id).map(|mark| (mark.x, mark.y, 18.0)),
        Menu::Flights | Menu::Share | Menu::Overlays | Menu::More => None,
    };
    // The message list opens over the legend.
    at.unwrap_or((ring.element().client_width() as f32 - WIDTH, 0.0, 0.0))
}

fn link_of(ring: &Ring, open: Menu) -> Option<Element> {
    let Menu::Link(a, b, _) = open else {
        return None;
    };
    let (a, b) = (a.0, b.0);
    let either = format!("[data-link='{a} {b}'], [data-link='{b} {a}']");
    ring.element().query_selector(&either).ok()?
}

/// Returns the ring's top left corner relative to the offset parent of `element`.
fn corner(inside: &HtmlElement, ring: &Ring) -> Option<(f32, f32)> {
    let page = inside.offset_parent()?.get_bounding_client_rect();
    let ring = ring.element().get_bounding_client_rect();
    let (left, top) = (ring.left() - page.left(), ring.top() - page.top());
    Some((left as f32, top as f32))
}

/// Moves the highlight onto `message`, or hides it if there is no such message.
fn surround(spot: &HtmlElement, ring: &Ring, message: Option<u32>) {
    let mark = message.and_then(|id| ring.message(id));
    spot.set_hidden(mark.is_none());
    if let (Some(mark), Some((left, top))) = (mark, corner(spot, ring)) {
        put_at(spot, left + mark.x, top + mark.y);
    }
}

/// Positions the menu beside its anchor or link, inside the page and below the top bar.
fn place(card: &HtmlElement, ring: &Ring, open: Menu) {
    let (x, y, gap) = anchor(ring, open);
    let (Some(page), Some((left, top))) = (card.offset_parent(), corner(card, ring)) else {
        return;
    };
    let (x, y) = (left + x, top + y);
    if let Menu::Link(a, b, Some(_)) = open
        && let (Some(a), Some(b)) = (ring.spot(a), ring.spot(b))
    {
        let room = Rect { left: 0.0, top, right: page.client_width() as f32, bottom: page.client_height() as f32 };
        let size = (card.offset_width() as f32, card.offset_height() as f32);
        let ends = ((left + a.0, top + a.1), (left + b.0, top + b.1));
        let (x, y) = menu::beside_link(room, size, (x, y), gap, ends);
        return put_at(card, x, y);
    }
    put_beside(card, &page, (x, y, gap), top);
}


/// Handles menu navigation, and keeps the keys from triggering the page's shortcuts.
fn on_key(page: &PageHandle, event: KeyboardEvent) {
    event.stop_propagation();
    let key = event.key();
    let closes = matches!(key.as_str(), "Escape" | "Tab");
    let to = event.target_dyn_into().and_then(|from: Element| next(&from, &key));
    if closes || to.is_some() {
        event.prevent_default();
    }
    if closes {
        // Closing the menu restores the previous focus.
        page.dispatch(Change::CloseMenu);
    }
    focus(to);
}

fn next(from: &Element, key: &str) -> Option<Element> {
    let (items, here) = siblings(from)?;
    let count = items.len();
    // Items in the same row have the same top coordinate.
    let place = |i: usize| {
        let bounds = items[i].get_bounding_client_rect();
        (bounds.top() as i32, bounds.left() as i32)
    };
    let (top, left) = place(here);
    // Finds the nearest item in the adjacent row. A `step` of `count - 1` searches backward.
    let row = |by: usize| {
        let ahead = (1..count).map(|i| (here + i * by) % count);
        let mut ahead = ahead.skip_while(|i| place(*i).0 == top).peekable();
        let next = place(*ahead.peek()?).0;
        let same = ahead.take_while(|i| place(*i).0 == next);
        same.min_by_key(|i| (place(*i).1 - left).abs())
    };
    let to = match key {
        "ArrowRight" => (here + 1) % count,
        "ArrowLeft" => (here + count - 1) % count,
        "ArrowDown" => row(1)?,
        "ArrowUp" => row(count - 1)?,
        "Home" => 0,
        "End" => count - 1,
        _ => return None,
    };
    items.into_iter().nth(to)
}
