//! The top bar, with the navigation links, the run's title and settings, and the share, language, theme and help
//! buttons.

use std::rc::Rc;

use monscope_core::text::Phrase;
use monscope_view::page_url::{Mode, PageUrl};
use monscope_view::session::store::SavedPage;
use monscope_view::wording::caption::{facts, title};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::overlays;
use crate::browser::{Icon, icon};
use crate::dialogs::share;
use crate::state::{Change, Dialog, Menu, PageHandle, Theme, View, use_page, use_run};
use crate::widgets::{MenuButton, icon_button, link, menu_item, with_shortcut};
use crate::{navigation, phrase};

/// Renders a button that summarizes the run and opens its settings.
fn settings_button(page: &PageHandle) -> Html {
    let lang = page.lang;
    let run_details = page.run.with_player(|player| facts(player.scenario(), lang));
    let label = phrase::SetOpen.with("facts", run_details.join(" · ")).text(lang);
    let [summary @ .., _seed] = run_details;
    html! {
        <button type="button" class="facts" aria-label={label.clone()} title={label}
            aria-expanded={page.shows_settings.to_string()}
            onclick={page.on_click(Change::ShowSettings(!page.shows_settings))}>
            { icon::SETTINGS.view() }<span>{ summary.join(" · ") }</span>
        </button>
    }
}

/// Renders the simulated release. The style sheet hides it while the settings button shows its summary.
fn release_label(page: &PageHandle) -> Html {
    let name = page.run.with_player(|player| player.scenario().release_name());
    let title = phrase::SimulatedRelease.with("release", &name).text(page.lang);
    html! { <span class="release" {title}>{ name }</span> }
}

#[derive(PartialEq, Properties)]
pub(crate) struct TopBarProps {
    pub standalone: bool,
    /// Whether a story or lesson is shown. If so, the bar omits the run's title, because the story has its own.
    pub in_story: bool,
    /// The run saved on a previous visit, which the user can choose to resume.
    pub last_run: Option<Rc<SavedPage>>,
}

#[component]
pub(crate) fn TopBar(props: &TopBarProps) -> Html {
    let page = &use_page();
    use_run(&page.run, |run| run.revision().commands);

    let lang = page.lang;
    let shows_title = page.view == View::Run && !props.in_story;
    let shows_settings_button = page.view == View::Run && (!props.in_story || page.shows_all_tools);
    let shows_simulation = page.view == View::Run && !page.run.is_recorded();
    let shows_experiments = shows_simulation && !props.in_story && page.parts.has_all();
    let (theme_label, theme_icon) = theme_label_and_icon(page.theme);
    let help = lang.text(phrase::PageHelp);
    let other_lang_tag = lang.text(phrase::PageSwitchTag);

    let toggled_experiment = if page.experiment.is_some() { None } else { Some(page.last_experiment) };
    let toggle_experiments = page.on_click(Change::Experiment(toggled_experiment));
    let cycle_theme = page.on_click(Change::Theme(page.next_theme()));
    let open_help = page.on_click(Change::Dialog(Dialog::Help));
    let switch_language = page.callback(move |page, _: MouseEvent| {
        spawn_local(navigation::switch_language(page.clone(), other_lang_tag, share::reload_url(page)));
    });
    let resume_item = props.last_run.clone().map(|saved_page| resume_label_and_callback(page, saved_page));

    // On a narrow screen, the More menu replaces the controls that have the class `wide`.
    html! {
        <header class="bar" part="bar">
            <span class="brand">{ home_link(page, props.standalone) }</span>
            { mode_links(page, props.standalone) }
            if shows_title {
                <b class="title">{ page.run.with_player(|player| title(player.scenario(), lang).to_owned()) }</b>
            }
            if shows_settings_button {
                <span class="wide">{ settings_button(page) }</span>
            }
            if shows_simulation {
                { release_label(page) }
            }
            <span class="grow"></span>
            if let Some((label, onclick)) = resume_item.clone() {
                <button type="button" class="wide last-run" {onclick}><span>{ label }</span></button>
            }
            if shows_experiments {
                <button type="button" class="wide unfold" aria-expanded={page.experiment.is_some().to_string()}
                    onclick={toggle_experiments.clone()}>{ lang.text(phrase::ExperimentsTitle) }</button>
            }
            if shows_simulation {
                <MenuButton menu={Menu::Overlays} name={lang.text(phrase::OverlayMenu)} icon={icon::LAYERS}
                    class="wide overlays">{ overlays::menu_items(page) }</MenuButton>
            }
            { share::menu(page) }
            <span class="wide">
                if props.standalone {
                    <button type="button" lang={other_lang_tag} onclick={switch_language.clone()}>
                        { lang.text(phrase::PageSwitchName) }</button>
                }
                { icon_button(theme_icon, lang.text(theme_label), cycle_theme.clone()) }
                <button type="button" class="icon-only" aria-label={help} title={with_shortcut(lang, help, "?")}
                    aria-keyshortcuts="?" onclick={open_help.clone()}>{ icon::HELP.view() }</button>
            </span>
            <MenuButton menu={Menu::More} name={lang.text(phrase::NavMore)} icon={icon::MORE} class="narrow">
                { resume_item.map(|(label, onclick)| menu_item(&label, onclick)) }
                if shows_settings_button {
                    { menu_item(lang.text(phrase::SetTitle), page.on_click(Change::ShowSettings(true))) }
                }
                if shows_experiments {
                    { menu_item(lang.text(phrase::ExperimentsTitle), toggle_experiments) }
                }
                if props.standalone {
                    { menu_item(lang.text(phrase::PageSwitchName), switch_language) }
                }
                { menu_item(lang.text(theme_label), cycle_theme) }
                { menu_item(help, open_help) }
                if shows_simulation {
                    <div role="group" aria-label={lang.text(phrase::OverlayMenu)}>
                        <span aria-hidden="true">{ lang.text(phrase::OverlayMenu) }</span>
                        { overlays::menu_items(page) }
                    </div>
                }
            </MenuButton>
        </header>
    }
}

fn resume_label_and_callback(page: &PageHandle, saved_page: Rc<SavedPage>) -> (String, Callback<MouseEvent>) {
    let label = phrase::NavLastRun.with("title", title(&saved_page.run.scenario, page.lang)).text(page.lang);
    let onclick = page.callback(move |page, _| navigation::open_last_run(page, &saved_page));
    (label, onclick)
}

fn home_link(page: &PageHandle, standalone: bool) -> Html {
    let url = share::page_url(standalone, &PageUrl::default());
    let go_home = page.callback(|page, ()| navigation::go_home(page));
    let brand = html! { <>{ icon::logo() }<span>{ page.lang.text(phrase::PageName) }</span></> };
    link(url, None, go_home, brand)
}

fn mode_links(page: &PageHandle, standalone: bool) -> Html {
    let current_mode = navigation::current_mode(page);
    let render_link = |mode: Mode| {
        let url = share::page_url(standalone, &mode.into());
        let on_open = page.callback(move |page, ()| navigation::open_mode(page, mode));
        let label = page.lang.text(mode.label()).into();
        html! {
            <li data-mode={mode.name()}>{ link(url, (mode == current_mode).then_some("page"), on_open, label) }</li>
        }
    };
    let items = html! { <ul class="modes">{ for Mode::ALL.map(render_link) }</ul> };

    // Use `<nav>` only on the standalone page: an embedded element must not add a landmark to its host page.
    if standalone {
        html! { <nav aria-label={page.lang.text(phrase::NavLabel)}>{ items }</nav> }
    } else {
        items
    }
}

const fn theme_label_and_icon(theme: Theme) -> (Phrase, Icon) {
    match theme {
        Theme::Auto => (phrase::PageThemeAuto, icon::THEME),
        Theme::Light => (phrase::PageThemeLight, icon::SUN),
        Theme::Dark => (phrase::PageThemeDark, icon::MOON),
    }
}
