use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use super::StorageArea::{Local, Session};
use super::{DraftContent, DraftStorage, DraftStore, StorageArea, TAB_KEY};

type Entries = RefCell<BTreeMap<String, String>>;

/// A clone is a reloaded or duplicated tab.
#[derive(Clone, Default)]
struct Tab {
    session: Entries,
    local: Rc<Entries>,
    is_local_full: Rc<Cell<bool>>,
    last_id: Rc<Cell<u64>>,
}

impl Tab {
    fn entries(&self, area: StorageArea) -> &Entries {
        if area == Local { &self.local } else { &self.session }
    }
}

impl DraftStorage for Tab {
    fn keys(&self, area: StorageArea) -> Vec<String> {
        self.entries(area).borrow().keys().cloned().collect()
    }

    fn get(&self, area: StorageArea, key: &str) -> Option<String> {
        self.entries(area).borrow().get(key).cloned()
    }

    fn set(&self, area: StorageArea, key: &str, value: &str) -> bool {
        let grows = value.len() > self.get(area, key).unwrap_or_default().len();
        if area == Local && self.is_local_full.get() && grows {
            return false;
        }
        self.entries(area).borrow_mut().insert(key.to_owned(), value.to_owned());
        true
    }

    fn remove(&self, area: StorageArea, key: &str) {
        self.entries(area).borrow_mut().remove(key);
    }

    fn new_id(&self) -> u64 {
        self.last_id.replace(self.last_id.get() + 1)
    }
}

fn content(text: &str) -> DraftContent {
    DraftContent { title: String::new(), text: text.to_owned(), run: 0, is_private: text.contains("secret") }
}

fn tab_with(text: &str) -> DraftStore<Tab> {
    let mut tab = DraftStore::load(Tab::default());
    tab.create(content(text));
    tab
}

fn reload(tab: &DraftStore<Tab>) -> DraftStore<Tab> {
    DraftStore::load(tab.storage.clone())
}

fn new_tab(tab: &DraftStore<Tab>) -> DraftStore<Tab> {
    DraftStore::load(Tab { session: Entries::default(), ..tab.storage.clone() })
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
    assert_eq!(tab.storage.keys(Local).len(), 29);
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
fn a_draft_that_does_not_fit_is_stored_after_a_deletion() {
    let mut tab = tab_with("short");
    tab.storage.is_local_full.set(true);
    tab.update(content("much longer"));
    tab = reload(&tab);
    assert!(tab.current().is_some_and(|draft| !draft.is_stored));
    open(&mut tab, "short");
    assert_eq!(texts(&tab), ["short", "much longer"]);
    tab.storage.is_local_full.set(false);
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
        let tab = DraftStore::load(storage);
        assert_eq!(texts(&tab), [own, "secret", "newer", "older"]);
        assert_eq!(texts(&new_tab(&tab)), ["newer", own, "older"]);
        tab.storage.is_local_full.set(false);
        let tab = reload(&tab);
        assert_eq!((texts(&tab)[0], texts(&tab).len()), (own, 4));
        assert!(tab.drafts().all(|draft| draft.is_stored && draft.content.run == 7 && draft.content.title == "Title"));
        assert_eq!(tab.storage.get(Local, "monscope-drafts"), None);
    }
}

#[test]
fn an_unknown_format_is_not_overwritten() {
    let mut tab = tab_with("old");
    let (key, future) = (tab.storage.keys(Local).remove(0), r#"{"version":3}"#);
    tab.storage.set(Local, &key, future);
    tab.update(content("new"));
    assert_eq!(texts(&new_tab(&tab)), ["new"]);
    assert_eq!(tab.storage.get(Local, &key).as_deref(), Some(future));
}
