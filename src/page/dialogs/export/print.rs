//! The print layout: a handout of the current moment.

use gloo_events::EventListener;
use monscope_core::view::draw::svg;
use monscope_core::view::draw::svg::tenths;
use monscope_core::view::still::{Still, Window};
use web_sys::{Element, window};
use yew::prelude::*;

use crate::page::dialogs::share;
use crate::page::stage::canvas::{text_scale, theme_of};
use crate::page::stage::prose;
use crate::page::state::{PageHandle, use_page};

/// The CSS class, image width and stage height in pixels, for portrait and landscape. The style sheet shows one.
const PAPERS: [(&str, f32, f32); 2] = [("upright", 720.0, 440.0), ("sideways", 1_000.0, 330.0)];

#[derive(PartialEq, Properties)]
pub struct SheetProps {
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
}

/// The printed page, which is empty until the browser is about to print.
#[component]
pub fn Sheet(props: &SheetProps) -> Html {
    let page = &use_page();
    let SheetProps { standalone } = props;
    let node = use_node_ref();
    let prints = use_state(|| false);
    {
        let prints = prints.setter();
        use_effect_with((), move |()| {
            let on = |event: &'static str, now: bool| {
                let prints = prints.clone();
                let window = window()?;
                Some(EventListener::new(&window, event, move |_| prints.set(now)))
            };
            let listeners = [on("beforeprint", true), on("afterprint", false)];
            move || drop(listeners)
        });
    }
    let element = node.cast::<Element>().filter(|_| *prints);
    html! {
        <div class="sheet" ref={node}>{ element.map(|element| sheet(page, &element, *standalone)) }</div>
    }
}

fn sheet(page: &PageHandle, element: &Element, standalone: bool) -> Html {
    let text = theme_of(element).map_or(1.0, |theme| text_scale(&theme.font));
    let drawn = |(class, width, height): (&'static str, f32, f32)| {
        let still = Still { width, height, text, window: Window::default(), calm: false, lang: page.lang };
        let picture = super::picture(&page.run, &still);
        let (width, height) = picture.size;
        let shapes: String = picture.shapes.iter().map(svg::element).collect();
        let svg = ["<svg viewBox='0 0 ", &tenths(width), " ", &tenths(height), "'>", &shapes, "</svg>"].concat();
        html! { <div {class}>{ Html::from_html_unchecked(svg.into()) }</div> }
    };
    let (title, _) = page.run.with_source(|source| source.caption(page.lang));
    let link = if page.run.is_recorded() { None } else { share::short_link(page, standalone) };
    html! {
        <>
            <h1>{ title }</h1>
            if let Some(note) = prose::note(page) { <p class="said">{ note }</p> }
            { for PAPERS.into_iter().map(drawn) }
            if let Some(link) = link { <p><a href={link.clone()}>{ link }</a></p> }
        </>
    }
}
