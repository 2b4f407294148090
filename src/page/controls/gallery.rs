//! The list of stories, with its search.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use monscope_core::scenario::gallery::{Entry, GALLERY, Group};
use monscope_core::view::still::sign;
use monscope_core::view::wording::Phrase;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::page::browser::{has_coarse_pointer, use_element};
use crate::page::dialogs::share::page_url;
use crate::page::state::{Change, use_page};
use crate::page::widgets::{focus, link};

#[derive(PartialEq, Properties)]
pub struct GalleryProps {
    pub standalone: bool,
}

#[component]
pub fn Gallery(props: &GalleryProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    let field = use_node_ref();
    let query = page.query.clone();
    use_element(&field, (), move |field: HtmlInputElement| {
        field.set_value(&query);
        // On a phone, the keyboard would cover the list.
        if !has_coarse_pointer() {
            focus(Some(field.clone().into()));
            field.select();
        }
    });
    let pictures = use_pictures();
    let oninput = page.on(|page, event: InputEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
            page.dispatch(Change::Search(field.value()));
        }
    });
    let found: Vec<_> = GALLERY.iter().enumerate().filter(|(_, entry)| entry.speaks_of(&page.query, lang)).collect();
    let first = found.first().map(|(_, entry)| *entry);
    let onsubmit = page.on(move |page, event: SubmitEvent| {
        event.prevent_default();
        first.into_iter().for_each(|entry| page.tell(entry));
    });
    let current = page.run.with_player(|player| player.built_in().map(|entry| entry.slug));
    let item = |&(index, entry): &(usize, &'static Entry)| {
        let url = page_url(props.standalone, &format!("scenario={}&notes=wait", entry.slug));
        let content = html! {
            <>
                <i>{ Html::from_html_unchecked(pictures.get(index).cloned().unwrap_or_default()) }</i>
                <span><b>{ lang.told(entry.headline()) }</b>{ " " }<small>{ lang.told(entry.line) }</small></span>
            </>
        };
        let (open, is_current) = (page.on(move |page, ()| page.tell(entry)), current == Some(entry.slug));
        html! { <li key={entry.slug}>{ link(url, is_current.then_some("true"), open, content) }</li> }
    };
    let group = |group: Group| {
        let mut entries = found.iter().filter(|(_, entry)| entry.group == group).peekable();
        entries.peek()?;
        Some(html! { <><h3>{ lang.say(group.title()) }</h3><ul>{ for entries.map(item) }</ul></> })
    };
    html! {
        <section class="gallery" aria-label={lang.say(Phrase::NavStories)} onkeydown={Callback::from(on_key)}>
            <form {onsubmit}>
                <h2>{ lang.say(Phrase::NavStories) }</h2>
                <input type="search" ref={field} aria-label={lang.say(Phrase::PickSearch)} {oninput}
                    placeholder={Phrase::PickSearchHint.with("n", GALLERY.len() as u64).text(lang)} />
            </form>
            <p role="status">{ found.is_empty().then(|| lang.say(Phrase::PickNone)) }</p>
            <div>{ for Group::ALL.into_iter().filter_map(group) }</div>
        </section>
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

/// Up and Down move between the search field and the stories. Typing anywhere searches.
fn on_key(event: KeyboardEvent) {
    let Some(target) = event.target_dyn_into::<Element>() else { return };
    let stops = target.closest(".gallery").ok().flatten().and_then(|it| it.query_selector_all("input, li > *").ok());
    let Some(stops) = stops else { return };
    let stop = |index: u32| stops.item(index)?.dyn_into::<Element>().ok();
    let here = (0..stops.length()).find(|index| stop(*index).as_ref() == Some(&target)).unwrap_or(0);
    match event.key().as_str() {
        key @ ("ArrowDown" | "ArrowUp") => {
            event.prevent_default();
            focus(stop(if key == "ArrowDown" { here + 1 } else { here.saturating_sub(1) }));
        }
        key if key.chars().count() == 1 && key != " " && !event.ctrl_key() && !event.meta_key() => {
            event.stop_propagation();
            focus(stop(0));
        }
        _ => {}
    }
}
