//! The print layout: a handout that shows the run at the current playback position.

use gloo_events::EventListener;
use monscope_core::view::draw::svg;
use monscope_core::view::draw::svg::tenths;
use monscope_core::view::still::{Still, Window};
use web_sys::{Element, window};
use yew::prelude::*;

use crate::page::dialogs::share;
use crate::page::stage::canvas::{measure_text_scale, read_palette};
use crate::page::stage::prose;
use crate::page::state::{PageHandle, use_page};

/// Each paper orientation as (CSS class, image width, cluster view height), in pixels. Both are rendered, and the style
/// sheet shows the one that matches the paper.
const ORIENTATIONS: [(&str, f32, f32); 2] = [("upright", 720.0, 440.0), ("sideways", 1_000.0, 330.0)];

#[derive(PartialEq, Properties)]
pub struct PrintSheetProps {
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
}

/// The printed page, which is empty until the browser is about to print.
#[component]
pub fn PrintSheet(props: &PrintSheetProps) -> Html {
    let page = &use_page();
    let PrintSheetProps { standalone } = props;
    let sheet_ref = use_node_ref();
    let is_printing = use_state(|| false);
    {
        let is_printing = is_printing.setter();
        use_effect_with((), move |()| {
            let set_printing_on = |event_name: &'static str, value: bool| {
                let is_printing = is_printing.clone();
                let window = window()?;
                Some(EventListener::new(&window, event_name, move |_| is_printing.set(value)))
            };
            let listeners = [set_printing_on("beforeprint", true), set_printing_on("afterprint", false)];
            move || drop(listeners)
        });
    }
    let element = sheet_ref.cast::<Element>().filter(|_| *is_printing);
    html! {
        <div class="sheet" ref={sheet_ref}>{ element.map(|element| sheet_content(page, &element, *standalone)) }</div>
    }
}

fn sheet_content(page: &PageHandle, element: &Element, standalone: bool) -> Html {
    let font_scale = read_palette(element).map_or(1.0, |theme| measure_text_scale(&theme.font));
    let render_image = |(class, width, height): (&'static str, f32, f32)| {
        let options =
            Still { width, height, text: font_scale, window: Window::default(), calm: false, lang: page.lang };
        let picture = super::render_picture(&page.run, &options);
        let (width, height) = picture.size;
        let shapes_markup: String = picture.shapes.iter().map(svg::element).collect();
        let svg = ["<svg viewBox='0 0 ", &tenths(width), " ", &tenths(height), "'>", &shapes_markup, "</svg>"].concat();
        html! { <div {class}>{ Html::from_html_unchecked(svg.into()) }</div> }
    };
    let (title, _) = page.run.with_source(|source| source.caption(page.lang));
    let link = if page.run.is_recorded() { None } else { share::short_link(page, standalone) };
    html! {
        <>
            <h1>{ title }</h1>
            if let Some(note) = prose::current_note(page) { <p class="said">{ note }</p> }
            { for ORIENTATIONS.into_iter().map(render_image) }
            if let Some(link) = link { <p><a href={link.clone()}>{ link }</a></p> }
        </>
    }
}
