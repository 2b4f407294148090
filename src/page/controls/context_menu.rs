//! The context menus of monitors, links and messages, and the list of messages in flight. Playback is suspended while a
//! menu is open, so that a selected message stays in place.

use monscope_core::mon::MonId;
use monscope_core::sim::{Action, EventId};
use monscope_core::text::{LocalizedText, Phrase};
use monscope_view::episodes::{round_title, vote_rows};
use monscope_view::panels::inspect::flight::{self, InFlightRow};
use monscope_view::source::Direction;
use monscope_view::stage::menu::{self, Group, Item, ItemEffect};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::menu_position::{highlight_message, link_element, position_menu};
use crate::browser::host::focus;
use crate::browser::keys::{block_shortcut, plain_key};
use crate::browser::{SizeObserver, icon, use_element};
use crate::experiments::what_if;
use crate::panels::votes::vote_buttons;
use crate::phrase;
use crate::stage::ring::Ring;
use crate::stage::svg::{glyph, line};
use crate::state::{Change, Menu, PageHandle, use_page};
use crate::widgets::{close_on_blur, keep_focus, sibling_buttons, use_popup_focus};

/// The width reserved for the message list at the right edge of the cluster view.
pub(super) const MESSAGE_LIST_WIDTH_PX: f32 = 216.0;

/// The maximum number of messages in the list. Those that arrive soonest are shown.
const MAX_LISTED_MESSAGES: usize = 100;

#[derive(PartialEq, Properties)]
pub(crate) struct ContextMenuProps {
    pub ring: Ring,
    pub menu: Menu,
}

pub(crate) fn view(page: &PageHandle, ring: &Ring) -> Html {
    match page.menu {
        None | Some(Menu::Share | Menu::Overlays | Menu::More) => Html::default(),
        Some(menu) => html! { <ContextMenu ring={ring.clone()} {menu} /> },
    }
}

/// Builds the menu's content. Returns `None` if its target no longer exists.
fn build_menu(page: &PageHandle, target: Menu) -> Option<menu::Menu> {
    let lang = page.lang;
    let monitor_count = page.run.scene().monitors.len();
    let any_missing = |mons: &[MonId]| mons.iter().any(|mon| mon.index() >= monitor_count);
    page.run.with_player(|player| match target {
        // Show no menu for monitors that no longer exist. This can happen if a comparison ends while a menu of its
        // second run is open.
        Menu::Link(a, b, _) if any_missing(&[a, b]) => None,
        Menu::Selection(..) if any_missing(&page.picked_mons) => None,
        Menu::Monitor(id) | Menu::MonitorMore(id) => {
            let mut menu = menu::monitor(player, id, lang)?;
            let is_submenu = matches!(target, Menu::MonitorMore(_));
            for group in &mut menu.groups {
                group.items.retain(|item| belongs_in_submenu(item) == is_submenu);
            }
            menu.groups.retain(|group| !group.items.is_empty());
            Some(menu)
        }
        Menu::Link(a, b, _) => Some(menu::link(player, a, b, lang)),
        Menu::Message(id) => menu::message(player, id, lang),
        Menu::Selection(..) => Some(menu::selection_menu(player, &page.picked_mons, lang)),
        Menu::Votes(_) | Menu::MessageList | Menu::Share | Menu::Overlays | Menu::More => None,
    })
}

/// Whether a monitor's menu item belongs in the More submenu, because it is rarely needed or unsupported in this
/// cluster.
fn belongs_in_submenu(item: &Item) -> bool {
    match item.effect {
        ItemEffect::Link(..) | ItemEffect::Act(Action::Wipe(_) | Action::Commit { .. } | Action::Clock { .. }) => true,
        ItemEffect::Act(Action::Allow(_) | Action::Disallow(_)) => item.refused.is_some(),
        _ => false,
    }
}

#[component]
pub(crate) fn ContextMenu(props: &ContextMenuProps) -> Html {
    let page = &use_page();
    let ring = &props.ring;
    let target = props.menu;
    let card = use_node_ref();
    let highlight_ref = use_node_ref();
    let hovered_message_id = use_state(|| None::<u32>);
    let highlighted_message_id = match target {
        Menu::Message(id) => Some(id),
        Menu::MessageList => *hovered_message_id,
        _ => None,
    };
    use_popup_focus(&card, target, "[role^=menuitem]");
    let run = page.run.clone();
    use_element(&card, (), move |_: Element| run.suspend());
    use_open_link_mark(ring, target);
    use_message_selection(page, target);
    use_positioning(&card, &highlight_ref, props, highlighted_message_id);

    let lang = page.lang;
    let Content { label, header, items } = match target {
        Menu::MessageList => message_list_content(page, &hovered_message_id),
        Menu::Votes(id) => votes_content(page, id),
        _ => actions_content(page, target),
    };
    let list_class = (target == Menu::MessageList).then_some("flights");

    html! {
        <>
            <div class="spot" hidden=true ref={highlight_ref}></div>
            <div class={classes!("card", list_class)} tabindex="-1" ref={card} onmousedown={Callback::from(keep_focus)}
                onkeydown={page.callback(on_key)} onfocusout={close_on_blur(page, ".card")}>
                <header>
                    <div id="menu-about">{ header }</div>
                    <button type="button" class="icon-only" tabindex="-1" aria-label={lang.text(phrase::PageClose)}
                        onclick={page.on_click(Change::CloseMenu)}>{ icon::CROSS.view() }</button>
                </header>
                if items != Html::default() {
                    <div role="menu" aria-label={label} aria-describedby="menu-about">{ items }</div>
                }
            </div>
        </>
    }
}

/// Marks a link with `data-open` while its menu is open.
#[hook]
fn use_open_link_mark(ring: &Ring, target: Menu) {
    let ring = ring.clone();
    use_effect_with(target, move |_| {
        let link = link_element(&ring, target);
        let set_open = move |is_open| {
            if let Some(link) = &link {
                // Ignore the result, because the call fails only for an invalid attribute name.
                let _ = link.toggle_attribute_with_force("data-open", is_open);
            }
        };
        set_open(true);
        move || set_open(false)
    });
}

/// Selects the decision that sent a message when its menu opens.
#[hook]
fn use_message_selection(page: &PageHandle, target: Menu) {
    let page = page.clone();
    use_effect_with(target, move |target| {
        if let Menu::Message(id) = *target
            && let Ok(send_event) = id.try_into()
        {
            page.select_decision(EventId(send_event));
        }
    });
}

/// Keeps `card` beside the menu's target, and `highlight` on the highlighted message.
#[hook]
fn use_positioning(card: &NodeRef, highlight: &NodeRef, props: &ContextMenuProps, highlighted_message_id: Option<u32>) {
    let card = card.clone();
    let highlight = highlight.clone();
    let ring = props.ring.clone();
    let target = props.menu;
    use_effect_with((target, highlighted_message_id), move |_| {
        let ring_element = ring.element().clone();
        let reposition = move || {
            if let Some(card) = card.cast::<HtmlElement>() {
                position_menu(&card, &ring, target);
            }
            if let Some(highlight) = highlight.cast::<HtmlElement>() {
                highlight_message(&highlight, &ring, highlighted_message_id);
            }
        };
        reposition();

        // Reposition the menu when the cluster view is resized, because its target moves.
        let observer = SizeObserver::new(&ring_element, reposition);
        move || drop(observer)
    });
}

/// The parts of the card that depend on the menu's target.
struct Content {
    /// The accessible name of the list of items.
    label: String,
    header: Html,
    items: Html,
}

fn message_list_content(page: &PageHandle, hovered_message_id: &UseStateHandle<Option<u32>>) -> Content {
    let lang = page.lang;
    let label = lang.text(phrase::MenuFlights);
    let (messages, hidden_count) =
        page.run.with_player(|player| flight::in_flight_rows(player, MAX_LISTED_MESSAGES, lang));
    let header = html! {
        <>
            <h2><span><b>{ label }</b></span></h2>
            if messages.is_empty() { <p>{ lang.text(phrase::FlightNone) }</p> }
        </>
    };
    Content { label: label.to_owned(), header, items: message_list(page, &messages, hidden_count, hovered_message_id) }
}

fn votes_content(page: &PageHandle, candidate: MonId) -> Content {
    let lang = page.lang;
    let (title, rows) = page.run.with_player(|player| match player.current_round(candidate) {
        Some(round) => (round_title(&round, player, lang), vote_rows(&round, player, lang)),
        None => (lang.owned(phrase::VotesRoundOver), Vec::new()),
    });
    Content {
        label: title.clone(),
        header: html! { <h2><b>{ title }</b></h2> },
        items: vote_buttons(page, &rows, true),
    }
}

/// Returns the actions for a monitor, link, message or selection, or a notice if the target no longer exists.
fn actions_content(page: &PageHandle, target: Menu) -> Content {
    let Some(menu) = build_menu(page, target) else {
        let header = html! { <p>{ page.lang.text(phrase::FlightGone) }</p> };
        return Content { label: String::new(), header, items: Html::default() };
    };

    let header = html! {
        <>
            <h2>{ menu.icon.map(|icon| glyph(icon, "14")) }<span>{ line(&menu.title) }</span></h2>
            if !menu.description.is_empty() {
                <p>{ &menu.description }</p>
            }
        </>
    };
    let items = html! {
        <>
            { render_groups(page, &menu.groups) }
            if let Menu::Monitor(id) = target {
                <div role="group">
                    if has_votes(page, id) {
                        { submenu_button(page, phrase::VotesLabel, Menu::Votes(id)) }
                    }
                    { submenu_button(page, phrase::NavMore, Menu::MonitorMore(id)) }
                </div>
            }
        </>
    };
    Content { label: menu.name, header, items }
}

/// Whether the monitor is a candidate. Its votes are hidden during a question, because they could give the answer.
fn has_votes(page: &PageHandle, id: MonId) -> bool {
    !page.run.story().is_question_open()
        && page.run.with_player(|player| player.world().monitor(id).elector.electing_me())
}

fn submenu_button(page: &PageHandle, label: Phrase, submenu: Menu) -> Html {
    html! {
        <button type="button" role="menuitem" tabindex="-1" aria-haspopup="menu"
            onclick={page.callback(move |page, event| switch_menu(page, &event, submenu))}>
            { page.lang.text(label) }{ icon::STEP.view() }
        </button>
    }
}

/// Renders the menu items. Each reason for disabling an item is shown once, in the first group that it applies to.
fn render_groups(page: &PageHandle, groups: &[Group]) -> Html {
    // Hide the "What if" items unless the full interface is shown, because they open a panel that exists only then.
    let is_what_if = |group: &Group| group.items.iter().any(|item| matches!(item.effect, ItemEffect::WhatIf(_)));
    let visible_groups = groups.iter().filter(|group| page.parts.has_all() || !is_what_if(group));

    let mut disabled_reasons = Vec::new();
    visible_groups.map(|group| render_group(page, group, &mut disabled_reasons)).collect()
}

/// Renders a group's items, followed by the reasons that are not yet in `disabled_reasons`, and adds those to it.
fn render_group<'a>(page: &PageHandle, group: &'a Group, disabled_reasons: &mut Vec<&'a LocalizedText>) -> Html {
    let shown_reason_count = disabled_reasons.len();
    for reason in group.items.iter().filter_map(|item| item.refused.as_ref()) {
        if !disabled_reasons.contains(&reason) {
            disabled_reasons.push(reason);
        }
    }
    let new_reasons = &disabled_reasons[shown_reason_count..];

    let reason_id = |reason: &LocalizedText| {
        let index = disabled_reasons.iter().position(|existing| *existing == reason)?;
        Some(format!("menu-why-{index}"))
    };
    let item_reason_id = |item: &Item| item.refused.as_ref().and_then(reason_id);
    let label = (!group.title.is_empty()).then_some(group.title);
    html! {
        <div role="group" aria-label={label}>
            if let Some(title) = label {
                <span aria-hidden="true">{ title }</span>
            }
            { for group.items.iter().map(|item| item_button(page, group, item, item_reason_id(item))) }
            { for new_reasons.iter().map(|reason| html! {
                <span class="reason" id={reason_id(reason)}>{ reason.text(page.lang) }</span>
            }) }
        </div>
    }
}

/// Renders a menu item. A disabled item has `reason_id`, the id of the element that gives the reason.
fn item_button(page: &PageHandle, group: &Group, item: &Item, reason_id: Option<String>) -> Html {
    let is_disabled = reason_id.is_some();
    let item_action = item.effect.clone();
    let onclick = page.callback(move |page, event: MouseEvent| {
        if !is_disabled {
            activate_item(page, &event, &item_action);
        }
    });

    let aria_label = (!group.title.is_empty()).then(|| [group.title, " ", &item.label].concat());
    let (role, checked) =
        if group.choice { ("menuitemradio", Some(item.is_checked.to_string())) } else { ("menuitem", None) };
    html! {
        <button type="button" {role} tabindex="-1" aria-label={aria_label} aria-checked={checked}
            aria-disabled={is_disabled.then_some("true")} aria-describedby={reason_id} {onclick}>
            { &item.label }
        </button>
    }
}

fn activate_item(page: &PageHandle, event: &MouseEvent, item_action: &ItemEffect) {
    match item_action {
        ItemEffect::Link(a, b) => switch_menu(page, event, Menu::Link(*a, *b, None)),
        ItemEffect::Act(action) => {
            page.dispatch(Change::CloseMenu);
            page.apply(action.clone());
        }
        ItemEffect::WhatIf(what_if_case) => {
            page.dispatch(Change::CloseMenu);
            what_if::show_case(page, what_if_case.clone());
        }
    }
}

/// Switches to another menu. The menu's container takes the focus first, because the focused item is about to be
/// removed.
fn switch_menu(page: &PageHandle, event: &MouseEvent, next_menu: Menu) {
    let item = event.target_dyn_into::<Element>();
    focus(item.and_then(|item| item.closest(".card").ok()?));
    page.dispatch(Change::OpenMenu(next_menu));
}

/// Renders the list of messages in flight. The hovered or focused message is highlighted in the cluster view.
fn message_list(
    page: &PageHandle,
    messages: &[InFlightRow],
    hidden_count: usize,
    hovered_message_id: &UseStateHandle<Option<u32>>,
) -> Html {
    let render_row = |message: &InFlightRow| {
        let id = message.id;
        let onclick = page.callback(move |page, event: MouseEvent| switch_menu(page, &event, Menu::Message(id)));
        let hovered_message_id = hovered_message_id.setter();
        let on_hover = Callback::from(move |()| hovered_message_id.set(Some(id)));
        let onfocus = on_hover.reform(|_: FocusEvent| ());
        let onmouseenter = on_hover.reform(|_: MouseEvent| ());
        html! {
            <button type="button" role="menuitem" tabindex="-1" {onclick} {onfocus} {onmouseenter}>
                { glyph(message.icon, "14") }<span>{ line(&message.text) }</span><span>{ &message.due }</span>
            </button>
        }
    };

    html! {
        <>
            { for messages.iter().map(render_row) }
            if hidden_count > 0 {
                <span class="reason">{ phrase::WhyMore.with("n", hidden_count as u64).text(page.lang) }</span>
            }
        </>
    }
}

/// Handles menu navigation, and keeps the keys from triggering the page's shortcuts.
fn on_key(page: &PageHandle, event: KeyboardEvent) {
    block_shortcut(&event);
    let Some(key) = plain_key(&event) else { return };
    let should_close = matches!(key.as_str(), "Escape" | "Tab");
    let next_item = event.target_dyn_into().and_then(|current_item: Element| item_for_key(&current_item, &key));

    if should_close || next_item.is_some() {
        event.prevent_default();
    }
    if should_close {
        // There is no need to move the focus here, because closing the menu restores it.
        page.dispatch(Change::CloseMenu);
    }
    focus(next_item);
}

/// Returns the menu item to focus after an arrow, Home or End key press.
fn item_for_key(current_item: &Element, key: &str) -> Option<Element> {
    let (items, current_index) = sibling_buttons(current_item)?;
    let count = items.len();
    let next_index = match key {
        "ArrowRight" => (current_index + 1) % count,
        "ArrowLeft" => (current_index + count - 1) % count,
        "ArrowDown" => nearest_in_adjacent_row(&items, current_index, Direction::Forward)?,
        "ArrowUp" => nearest_in_adjacent_row(&items, current_index, Direction::Back)?,
        "Home" => 0,
        "End" => count - 1,
        _ => return None,
    };
    items.into_iter().nth(next_index)
}

/// Returns the index of the horizontally nearest item in the next or previous row. The rows wrap around.
fn nearest_in_adjacent_row(items: &[Element], current_index: usize, direction: Direction) -> Option<usize> {
    // Detect rows from the rendered positions: items in the same row have the same top coordinate.
    let top_of = |index: usize| items[index].get_bounding_client_rect().top() as i32;
    let left_of = |index: usize| items[index].get_bounding_client_rect().left() as i32;
    let (top, left) = (top_of(current_index), left_of(current_index));

    let count = items.len();
    let other_items = (1..count).map(|distance| match direction {
        Direction::Forward => (current_index + distance) % count,
        Direction::Back => (current_index + count - distance) % count,
    });
    let mut other_rows = other_items.skip_while(|index| top_of(*index) == top).peekable();
    let row_top = top_of(*other_rows.peek()?);
    let adjacent_row = other_rows.take_while(|index| top_of(*index) == row_top);
    adjacent_row.min_by_key(|index| (left_of(*index) - left).abs())
}
