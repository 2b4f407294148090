//! Content that exists only while the page is being printed.

use gloo_events::EventListener;
use monscope_view::draw::Shape;
use monscope_view::draw::svg::{element, tenths};
use web_sys::{Element, window};

/// Fills `container` with the markup from `render` during printing, until the returned listeners are dropped.
///
/// This bypasses yew, which postpones rendering after 16 ms of work. The browser does not wait, so on a page with
/// several elements, the later ones would be blank.
pub(crate) fn fill_while_printing(
    container: Element,
    render: impl Fn(&Element) -> String + 'static,
) -> Option<[EventListener; 2]> {
    let window = window()?;
    let filled_container = container.clone();
    Some([
        EventListener::new(&window, "beforeprint", move |_| container.set_inner_html(&render(&container))),
        EventListener::new(&window, "afterprint", move |_| filled_container.set_inner_html("")),
    ])
}

/// Returns the markup of an image that scales to the width of the paper. `monscope-view` escapes the text in `shapes`.
pub(crate) fn scalable_svg(class: &str, shapes: &[Shape], (width, height): (f32, f32)) -> String {
    let shapes: String = shapes.iter().map(element).collect();
    format!(r#"<svg class="{class}" viewBox="0 0 {} {}">{shapes}</svg>"#, tenths(width), tenths(height))
}
