//! The Embed dialog: a snippet to paste into another page, and a live preview.

use monscope_core::scenario::links::page_options::Panel;
use monscope_core::text::{Lang, Phrase};
use monscope_view::page_url::PageUrl;
use monscope_view::page_url::embed::snippet;
use monscope_view::page_url::hosting::{EMBED_FOLDER, Host, embed_command};
use monscope_view::share::{Opening, Shared};
use web_sys::Element;
use yew::prelude::*;
use yew::virtual_dom::{VTag, VText};

use super::{
    ShareProps, base_url, is_local_url, link_options, names, omissions, select_on_focus, shared, use_copy_button,
    use_link,
};
use crate::browser::{listen, site, use_element};
use crate::phrase;
use crate::state::{Dialog, PageHandle, View, use_page, use_run};
use crate::widgets::{Modal, copyable_command, toggle_group};

/// The kinds of page that a snippet can be generated for, each with its label and usage hint.
const HOSTS: [(Host, Phrase, Phrase); 4] = [
    (Host::Html, phrase::EmbedHtml, phrase::EmbedHtmlHint),
    (Host::Sphinx, phrase::EmbedSphinx, phrase::EmbedSphinxHint),
    (Host::MdBook, phrase::EmbedMdBook, phrase::EmbedMdBookHint),
    (Host::Frame, phrase::EmbedFrame, phrase::EmbedFrameHint),
];

/// Returns the options for an element that starts at the current moment, and plays if this run is playing.
fn element_options(page: &PageHandle, shared: &Shared) -> PageUrl {
    let options = link_options(page, shared);
    let opens_at_first_step = shared.moment.is_none() && shared.scenario.has_steps();
    PageUrl {
        // Embedded elements start paused by default, so set `autoplay` only to turn it on.
        autoplay: (page.run.is_playing() && !opens_at_first_step).then_some(true),
        // The host page has its own text, so default to a minimal layout.
        show: options.show.or_else(|| Some(vec![Panel::Stage, Panel::Transport])),
        // Omit the start time while editing, so that the whole draft is embedded regardless of the playhead.
        at: if page.is_editing() { None } else { options.at },
        panel: None,
        mon: None,
        event: None,
        events: None,
        ..options
    }
}

/// Returns the options for a `<mon-figure>`. Omits the start time if the election is already over, because a figure
/// cannot rewind past its start and would never show the election.
fn figure_options(page: &PageHandle, shared: &Shared) -> PageUrl {
    let is_election_over = page.run.phases(|phases, player| {
        phases.all()[phases.current_index(player)].kind.is_steady() && player.last_action().is_some()
    });

    let mut options = element_options(page, shared);
    if is_election_over {
        options.at = None;
    }
    options
}

/// Returns the URL for an `<iframe>` that shows the same as an element with `options`.
fn frame_url(options: &PageUrl) -> PageUrl {
    PageUrl { embed: true, autoplay: Some(options.autoplay.is_some()), ..options.clone() }
}

/// Whether `<mon-figure>` is an option. It is not for an `<iframe>`, a report, a lesson or a comparison.
fn supports_figure(page: &PageHandle, shared: &Shared, host: Host) -> bool {
    host != Host::Frame
        && page.view == View::Run
        && shared.scenario.questions.is_empty()
        && shared.scenario.compare.is_empty()
}

/// The URLs that a snippet refers to.
struct SnippetUrls {
    /// The folder with monscope's files.
    assets: String,
    /// The page that an `<iframe>` shows.
    page: String,
    /// Whether this site works only on this computer. The URLs then refer to a copy of its files next to the host page.
    is_local: bool,
}

impl SnippetUrls {
    fn new(site_folder_url: &str, props: &ShareProps) -> Self {
        if is_local_url(site_folder_url) {
            Self { assets: format!("{EMBED_FOLDER}/"), page: format!("{EMBED_FOLDER}/index.html"), is_local: true }
        } else {
            Self { assets: site_folder_url.to_owned(), page: base_url(props.standalone), is_local: false }
        }
    }

    fn figure_snippet(&self, host: Host, options: &PageUrl) -> String {
        // `monscope embed --figures` writes no preview images.
        let has_previews = !self.is_local;
        host.figure_snippet(&self.assets, options, has_previews)
    }
}

/// The DOM events that `<mon-scope>` dispatches to the page that embeds it.
const ELEMENT_EVENTS: [&str; 6] = [
    "monscope-ready",
    "monscope-events",
    "monscope-victory",
    "monscope-violation",
    "monscope-answer",
    "monscope-error",
];

/// Stops the preview's events from bubbling, so that the host page does not mistake them for this element's.
#[hook]
fn use_event_isolation(node: &NodeRef) {
    use_element(node, (), |node: Element| listen(&node, &ELEMENT_EVENTS, Event::stop_propagation));
}

fn render_preview(options: &PageUrl, is_figure: bool, lang: Lang) -> Html {
    let (tag_name, attributes) =
        if is_figure { ("mon-figure", options.figure_attributes()) } else { ("mon-scope", options.to_pairs()) };

    let mut tag = VTag::new(tag_name);
    tag.add_attribute("lang", lang.tag());
    for (name, value) in attributes {
        tag.add_attribute(name, value);
    }
    if let Some(text) = &options.text {
        tag.add_child(VText::new(text.clone()).into());
    }
    tag.into()
}

/// Explains how to use a snippet. Unless it loads monscope's files from this site, adds the command that writes them.
fn render_instructions(host: Host, is_figure: bool, is_local: bool, lang: Lang) -> Html {
    let has_urls = matches!(host, Host::Html | Host::Frame);
    let host_hint = HOSTS.iter().find(|(candidate, ..)| *candidate == host).map(|(.., hint)| *hint);
    let local_hint = (is_local && has_urls).then_some(phrase::EmbedLocalHint);
    let hints = host_hint.into_iter().chain(local_hint);

    html! {
        <div>
            { for hints.map(|hint| html! { <p>{ hint.with("folder", EMBED_FOLDER).text(lang) }</p> }) }
            if is_local || !has_urls {
                { copyable_command(&embed_command(host, is_figure), phrase::EmbedCopyCommand) }
            }
        </div>
    }
}

/// Shows the embed snippet for the moment at which the dialog was opened.
#[component]
pub(crate) fn EmbedDialog(props: &ShareProps) -> Html {
    let page = &use_page();
    let lang = page.lang;
    // Anonymizing loads another run.
    let load_count = use_run(&page.run, |run| run.revision().loads);
    let shared = use_memo(load_count, |_| shared(page, Opening::Now));
    let element_options = use_memo(load_count, |_| element_options(page, &shared));
    let frame_url = use_memo(load_count, |_| frame_url(&element_options));
    let folder_url = site::folder_url().unwrap_or_default();
    let urls = SnippetUrls::new(&folder_url, props);
    let link = use_link(&frame_url, &urls.page);
    let host = use_state(Host::default);
    let prefers_figure = use_state(|| true);
    let figure_options = use_memo(load_count, |_| figure_options(page, &shared));

    let supports_figure = supports_figure(page, &shared, *host);
    let is_figure = supports_figure && *prefers_figure;
    let options = if is_figure { figure_options } else { element_options };
    let embed_code =
        if is_figure { urls.figure_snippet(*host, &options) } else { snippet(*host, &urls.assets, &link, &options) };

    // Real names reach the clipboard only after the user has seen the offer to replace them.
    let copies_on_open = page.dialog == Some(Dialog::CopyEmbed) && !names::has_real_names(page, &shared);
    let copy_button = use_copy_button(page, &embed_code, copies_on_open);
    let preview_node = use_node_ref();
    use_event_isolation(&preview_node);

    let host_choices = HOSTS.map(|(host, name, _)| (host, lang.text(name)));
    let element_choices = [(true, lang.text(phrase::EmbedFigure)), (false, lang.text(phrase::EmbedApplication))];

    let on_choose_host = {
        let host = host.setter();
        Callback::from(move |new_host| host.set(new_host))
    };
    let on_choose_element = Callback::from(move |is_figure| prefers_figure.set(is_figure));

    let children = html! {
        <div class="paste embed">
            <div class="embed-choices">
                { toggle_group(&host_choices, *host, &on_choose_host) }
                if supports_figure {
                    { toggle_group(&element_choices, is_figure, &on_choose_element) }
                    <script type="module" src={folder_url + "monscope-figure.js"}></script>
                }
            </div>
            { render_instructions(*host, is_figure, urls.is_local, lang) }
            { names::notice(page, &shared, Dialog::Embed) }
            { omissions(page, &shared, None) }
            <textarea rows="6" readonly=true spellcheck="false" autofocus=true
                aria-label={lang.text(phrase::EmbedLines)} value={embed_code}
                onfocus={Callback::from(select_on_focus)} />
            { copy_button }
            <div role="group" aria-label={lang.text(phrase::EmbedPreview)} ref={preview_node}>
                <div key={load_count}>{ render_preview(&options, is_figure, lang) }</div>
            </div>
        </div>
    };
    html! { <Modal title={lang.text(phrase::EmbedTitle)} is_sticky=false>{ children }</Modal> }
}
