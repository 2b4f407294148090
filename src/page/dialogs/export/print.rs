//! The print layout: a handout that shows the run at the current playback position.

use monscope_core::text::{Lang, escape_xml};
use monscope_view::export::image::{ImageOptions, Window};
use web_sys::Element;
use yew::prelude::*;

use crate::browser::print::{fill_while_printing, scalable_svg};
use crate::browser::use_element;
use crate::dialogs::share;
use crate::stage::canvas::{measure_text_scale, read_palette};
use crate::stage::prose;
use crate::state::{PageHandle, use_page};
use crate::{phrase, story};

/// Each layout as (CSS class, image width, cluster view height), in pixels. All are rendered, and the style sheet shows
/// the one that matches the paper's orientation and the column's width.
const LAYOUTS: [(&str, f32, f32); 3] =
    [("upright", 720.0, 440.0), ("sideways", 1_000.0, 330.0), ("for-narrow", 440.0, 360.0)];

#[derive(PartialEq, Properties)]
pub(crate) struct PrintSheetProps {
    /// Whether this is the standalone page rather than an embedded element.
    pub standalone: bool,
}

/// The printed page, which is empty until the browser is about to print.
#[component]
pub(crate) fn PrintSheet(props: &PrintSheetProps) -> Html {
    let page = use_page();
    let standalone = props.standalone;
    let sheet_ref = use_node_ref();
    use_element(&sheet_ref, (page.clone(), standalone), move |sheet: Element| {
        fill_while_printing(sheet, move |sheet| sheet_markup(&page, sheet, standalone))
    });

    html! { <div class="sheet" ref={sheet_ref}></div> }
}

fn sheet_markup(page: &PageHandle, element: &Element, standalone: bool) -> String {
    let (title, _) = page.run.with_source(|source| source.caption(page.lang));
    let link = if page.run.is_recorded() { None } else { share::short_link(page, standalone) };
    let link = link.map(|link| link_markup(&link, page.lang));
    let paragraphs = prose::current_note(page).into_iter().chain(story::final_score(page));
    let note: String = paragraphs.map(|text| format!(r#"<p class="said">{}</p>"#, escape_xml(&text))).collect();
    // The note of a comparison describes both runs.
    let images = match page.for_second_run() {
        Some(second_page) => [page, &second_page].map(|page| labeled_images_markup(page, element)).concat(),
        None => images_markup(page, element),
    };

    format!("<h1>{}</h1>{note}{images}{}", escape_xml(&title), link.unwrap_or_default())
}

fn link_markup(url: &str, lang: Lang) -> String {
    let warning = if share::is_local_url(url) { lang.text(phrase::ShareLocal) } else { "" };
    format!(r#"<p><a href="{0}">{0}</a> <small>{1}</small></p>"#, escape_xml(url), escape_xml(warning))
}

fn labeled_images_markup(page: &PageHandle, element: &Element) -> String {
    let label = page.run_label().unwrap_or_default();
    format!("<section><h2>{}</h2>{}</section>", escape_xml(&label), images_markup(page, element))
}

/// Returns an image of the current instant for each of the [`LAYOUTS`].
fn images_markup(page: &PageHandle, element: &Element) -> String {
    let font_scale = read_palette(element).map_or(1.0, |palette| measure_text_scale(&palette.font));
    let render_image = |(class, width, height): (&'static str, f32, f32)| {
        let options = ImageOptions {
            width,
            height,
            text_scale: font_scale,
            window: Window::default(),
            reduced_motion: false,
            lang: page.lang,
        };
        let picture = super::render_picture(&page.run, &options);
        scalable_svg(class, &picture.shapes, picture.size)
    };
    LAYOUTS.map(render_image).concat()
}
