use std::rc::Rc;

use super::{DraftContent, DraftStore, TAB_KEY, has_edited_private_draft};
use crate::storage::Area::{Local, Session};
use crate::storage::test_tab::Tab;
use crate::storage::{Backend, Storage};

fn load(tab: Tab) -> DraftStore<Tab> {
    DraftStore::load(Rc::new(Storage::new(tab, "")))
}

fn content(text: &str) -> DraftContent {
    DraftContent {
        title: String::new(),
        text: text.to_owned(),
        run: 0,
        is_private: text.contains("secret"),
        is_copy: false,
    }
}

fn tab_with(text: &str) -> DraftStore<Tab> {
    let mut tab = load(Tab::default());
    tab.create(content(text));
    tab
}

fn reload(tab: &DraftStore<Tab>) -> DraftStore<Tab> {
    load(tab.storage.backend().clone())
}

fn new_tab(tab: &DraftStore<Tab>) -> DraftStore<Tab> {
    load(tab.storage.backend().new_tab())
}

fn open(tab: &mut DraftStore<Tab>, text: &str) {
    let draft = tab.drafts().find(|draft| draft.content.text == text).expect(text).clone();
    tab.open(&draft);
}

fn texts(tab: &DraftStore<Tab>) -> Vec<&str> {
    tab.drafts().map(|draft| draft.content.text.as_str()).collect()
}

#[test]
fn each_tab_keeps_its_text_in_any_order_of_edits_reloads_and_notifications() {
    const STEPS: u32 = 4;
    for sequence in 0..8_usize.pow(STEPS) {
        let first = tab_with("start");
        let mut tabs = [reload(&first), first].map(|tab| (tab, String::from("start")));
        for step in 0..STEPS {
            let choice = sequence >> (3 * step);
            let (tab, text) = &mut tabs[choice % 2];
            match choice / 2 % 4 {
                0 => *tab = reload(tab),
                1 => tab.refresh(),
                edit => {
                    *text = if edit == 2 { step.to_string() } else { String::new() };
                    tab.update(content(text));
                }
            }
            assert_eq!(texts(tab)[0], text, "{sequence:o}");
        }
        for (tab, _) in &mut tabs {
            tab.refresh();
        }
        let visit = new_tab(&tabs[0].0);
        assert!(tabs.iter().all(|(_, text)| text.is_empty() || texts(&visit).contains(&&**text)), "{sequence:o}");
        assert!(texts(&visit).len() <= 2, "{sequence:o}");
    }
}

#[test]
fn a_later_visit_edits_a_draft_without_copying_it() {
    let mut visit = new_tab(&tab_with("old"));
    open(&mut visit, "old");
    visit.update(content("new"));
    assert_eq!(texts(&new_tab(&visit)), ["new"]);
}

#[test]
fn drafts_are_kept_in_order_until_they_are_deleted() {
    let mut tab = tab_with("");
    (0..30).for_each(|number| tab.create(content(&number.to_string())));
    let mut duplicate = reload(&tab);
    tab.delete_current();
    duplicate.refresh();
    assert_eq!(texts(&reload(&tab)), (0..29).rev().map(|number| number.to_string()).collect::<Vec<_>>());
    assert_eq!(tab.storage.backend().keys(Local).len(), 29);
    assert_eq!(texts(&reload(&duplicate))[0], "29");
}

#[test]
fn a_private_draft_stays_in_its_tab() {
    let mut tab = tab_with("public");
    tab.update(content("secret"));
    tab.create(content("next"));
    assert_eq!(texts(&reload(&tab)), ["next", "secret", "public"]);
    assert_eq!(texts(&new_tab(&tab)), ["next", "public"]);
}

#[test]
fn a_private_draft_is_worth_a_question_from_its_first_edit_until_it_is_deleted() {
    let mut tab = tab_with("public");
    tab.create(DraftContent { is_copy: true, ..content("secret") });
    assert!(!has_edited_private_draft(&tab.storage));

    tab.update(content("secret, edited"));
    assert!(has_edited_private_draft(&tab.storage));
    assert_eq!(tab.storage.unstored_work(), [], "a stored draft gets no warning");

    open(&mut tab, "public");
    tab = reload(&tab);
    assert!(has_edited_private_draft(&tab.storage), "the draft need not be open");

    open(&mut tab, "secret, edited");
    tab.delete_current();
    assert!(!has_edited_private_draft(&tab.storage));
}

#[test]
fn a_draft_that_does_not_fit_is_stored_after_a_deletion() {
    let mut tab = tab_with("short");
    tab.storage.backend().is_local_full.set(true);
    tab.update(content("much longer"));
    tab = reload(&tab);
    assert!(tab.current().is_some_and(|draft| !tab.is_stored(draft)));
    open(&mut tab, "short");
    assert_eq!(texts(&tab), ["short", "much longer"]);
    tab.storage.backend().is_local_full.set(false);
    tab.delete_current();
    assert_eq!(texts(&new_tab(&tab)), ["much longer"]);
}

#[test]
fn format_1_is_migrated_even_if_the_storage_is_full_at_first() {
    let list = |texts: &[&str], is_private: bool| {
        let entry = |text| format!(r#"{{"title":"Title","text":{text:?},"run":7,"is_private":{is_private}}}"#);
        format!(r#"{{"version":1,"drafts":[{}]}}"#, texts.iter().map(entry).collect::<Vec<_>>().join(","))
    };
    // This text and its marker were stored by release 18415e13.
    let own = "title Thursday draft\nmonitors 4  # an even number\nat 9s partition a b | c d\nat 20s unfinished";
    for is_full in [false, true] {
        let storage = Tab::default();
        storage.set(Local, "monscope-drafts", &list(&["newer", own, "older"], false));
        storage.set(Session, "monscope-drafts", &list(&["secret"], true));
        storage.set(Session, TAB_KEY, "1 3265466296");
        storage.is_local_full.set(is_full);
        let tab = load(storage);
        assert_eq!(texts(&tab), [own, "secret", "newer", "older"]);
        assert_eq!(tab.storage.unstored_work(), [], "the old list still has what did not fit");
        assert_eq!(texts(&new_tab(&tab)), ["newer", own, "older"]);
        tab.storage.backend().is_local_full.set(false);
        let tab = reload(&tab);
        assert_eq!((texts(&tab)[0], texts(&tab).len()), (own, 4));
        assert!(
            tab.drafts().all(|draft| tab.is_stored(draft) && draft.content.run == 7 && draft.content.title == "Title")
        );
        assert_eq!(tab.storage.backend().get(Local, "monscope-drafts"), None);
    }
}

#[test]
fn an_unknown_format_is_not_overwritten() {
    let mut tab = tab_with("old");
    let (key, future) = (tab.storage.backend().keys(Local).remove(0), r#"{"version":3}"#);
    tab.storage.backend().set(Local, &key, future);
    tab.update(content("new"));
    assert_eq!(texts(&new_tab(&tab)), ["new"]);
    assert_eq!(tab.storage.backend().get(Local, &key).as_deref(), Some(future));
}
