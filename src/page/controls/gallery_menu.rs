//! The gallery, and the way to a document of one's own.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use monscope_core::scenario::gallery::{Entry, GALLERY, Group};
use monscope_core::view::still::sign;
use monscope_core::view::wording::Phrase;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::page::browser::icon;
use crate::page::state::{Change, Menu, PageHandle, use_page};
use crate::page::widgets::{along, focus, keep_focus, on_leave, siblings, use_borrowed_focus};

/// The button that shows the title of what is on the stage, and opens the gallery.
pub fn view(page: &PageHandle, title: &str) -> Html {
    let open = page.menu == Some(Menu::Picker);
    let toggle = if open { Change::CloseMenu } else { Change::Open(Menu::Picker) };
    html! {
        <div class="picker">
            <button type="button" class="pick line" aria-haspopup="menu" aria-expanded={open.to_string()}
                title={page.lang.say(Phrase::PageScenario)} onclick={page.press(toggle)}
                onmousedown={open.then(|| Callback::from(keep_focus))}>
                <span>{ title.to_owned() }</span>{ icon::DOWN.node() }
            </button>
            if open {
                <Gallery title={title.to_owned()} />
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct GalleryProps {
    /// That of the scenario on the stage.
    title: String,
}

#[component]
fn Gallery(props: &GalleryProps) -> Html {
    let page = &use_page();
    let GalleryProps { title } = props;
    let node = use_node_ref();
    use_borrowed_focus(&node, (), "[tabindex='0']");
    let pictures = use_pictures();
    let words = use_state(String::new);
    let search = {
        let words = words.setter();
        Callback::from(move |event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                words.set(field.value());
            }
        })
    };
    let found: Vec<_> = GALLERY.iter().filter(|e| e.speaks_of(&words, page.lang)).collect();
    // The Tab key comes to one of them.
    let is_here = |entry: &Entry| page.lang.told(entry.title()) == title;
    let here = found.iter().find(|entry| is_here(entry));
    let stop = here.or(found.first()).map(|entry| entry.slug);
    let item = |(place, entry): (usize, &'static Entry)| {
        let onclick = page.on(move |page, _: MouseEvent| {
            page.dispatch(Change::CloseMenu);
            page.tell(entry);
        });
        let tabindex = if stop == Some(entry.slug) { "0" } else { "-1" };
        let picture = pictures.get(place).cloned().unwrap_or_default();
        html! {
            <button type="button" role="menuitemradio" aria-checked={is_here(entry).to_string()} {tabindex}
                {onclick}>
                <i>{ Html::from_html_unchecked(picture) }</i>
                <span><b>{ page.lang.told(entry.headline()) }</b><small>{ page.lang.told(entry.line) }</small></span>
            </button>
        }
    };
    let group = |group: Group| {
        let listed = GALLERY.iter().enumerate();
        let mut items = listed.filter(|(_, entry)| entry.group == group && found.contains(entry)).peekable();
        items.peek()?;
        let title = page.lang.say(group.title());
        Some(html! {
            <div role="group" aria-label={title}>
                <h3 aria-hidden="true">{ title }</h3>
                { for items.map(item) }
            </div>
        })
    };
    let onmousedown = Callback::from(|event: MouseEvent| {
        if event.target_dyn_into::<HtmlInputElement>().is_none() {
            keep_focus(event);
        }
    });
    html! {
        <div class="menu gallery" ref={node} onkeydown={page.on(on_key)} onfocusout={on_leave(page, ".gallery")}
            {onmousedown}>
            <input type="search" aria-label={page.lang.say(Phrase::PickSearch)} oninput={search}
                placeholder={Phrase::PickSearchHint.with("n", GALLERY.len() as u64).text(page.lang)} />
            <p role="status">{ found.is_empty().then(|| page.lang.say(Phrase::PickNone)) }</p>
            <div role="menu" aria-label={page.lang.say(Phrase::PickGallery)}>
                <div class="all" role="presentation">{ for Group::ALL.into_iter().filter_map(group) }</div>
                <button type="button" role="menuitem" class="last" tabindex="-1"
                    onclick={page.press(Change::View(crate::page::state::View::Troubleshoot))}>
                    { page.lang.say(Phrase::PickPaste) }
                </button>
            </div>
        </div>
    }
}

thread_local! {
    /// The pictures of the gallery that were made so far, in its order.
    static PICTURES: RefCell<Vec<AttrValue>> = const { RefCell::new(Vec::new()) };
}

/// Makes one picture after the other, so that the gallery opens at once.
#[hook]
fn use_pictures() -> Vec<AttrValue> {
    let made = use_state(|| 0);
    let set = made.setter();
    use_effect_with(*made, move |_| {
        let next = GALLERY.get(PICTURES.with_borrow(Vec::len));
        let timer = next.map(|entry| {
            Timeout::new(0, move || {
                let picture = ["<svg width=48 height=48 viewBox='0 0 48 48' aria-hidden=true>", &sign(entry), "</svg>"];
                set.set(PICTURES.with_borrow_mut(|pictures| {
                    pictures.push(picture.concat().into());
                    pictures.len()
                }));
            })
        });
        move || drop(timer)
    });
    PICTURES.with_borrow(Clone::clone)
}

/// Arrow keys go through the list, and up to the search; whoever types, searches.
fn on_key(page: &PageHandle, event: KeyboardEvent) {
    event.stop_propagation();
    let target = event.target_dyn_into::<Element>();
    let gallery = target.and_then(|target| target.closest(".gallery").ok()?);
    let find = |what: &str| gallery.as_ref()?.query_selector(what).ok()?;
    let searches = event.target_dyn_into::<HtmlInputElement>().is_some();
    let key = event.key();
    match key.as_str() {
        "Escape" => page.dispatch(Change::CloseMenu),
        "ArrowDown" if searches => {
            event.prevent_default();
            focus(find("[tabindex='0'], .last"));
        }
        "Enter" if searches => {
            // The focus goes back to the button that opened the list, and would press it.
            event.prevent_default();
            let first = find("[role=menuitemradio]");
            if let Some(first) = first.and_then(|first| first.dyn_into::<HtmlElement>().ok()) {
                first.click();
            }
        }
        _ if searches => {}
        "ArrowDown" | "ArrowUp" => {
            event.prevent_default();
            focus(beside(&event, key == "ArrowDown").or_else(|| find("input")));
        }
        // What is typed arrives where the focus is then.
        letter if letter.chars().count() == 1 && letter != " " => {
            if letter == "/" {
                event.prevent_default();
            }
            focus(find("input"));
        }
        _ => focus(along(&event)),
    }
}

/// The next item below the one in focus, or above it.
fn beside(event: &KeyboardEvent, below: bool) -> Option<Element> {
    let (mut items, mut here) = siblings(&event.target_dyn_into()?)?;
    if !below {
        items.reverse();
        here = items.len() - 1 - here;
    }
    let bounds = items[here].get_bounding_client_rect();
    let mut next = items.into_iter().skip(here + 1);
    next.find(|item| {
        let item = item.get_bounding_client_rect();
        item.left() < bounds.right() && bounds.left() < item.right()
    })
}
