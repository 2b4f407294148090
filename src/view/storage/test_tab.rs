//! The storage of a browser tab, for tests.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Area, Backend};

type Entries = RefCell<BTreeMap<String, String>>;

/// A clone is a reloaded or duplicated tab.
#[derive(Clone, Default)]
pub(crate) struct Tab {
    session: Entries,
    local: Rc<Entries>,
    pub(crate) is_local_full: Rc<Cell<bool>>,
    pub(crate) is_on_disk: bool,
    last_id: Rc<Cell<u64>>,
}

impl Tab {
    pub(crate) fn new_tab(&self) -> Self {
        Self { session: Entries::default(), ..self.clone() }
    }

    fn entries(&self, area: Area) -> &Entries {
        if area == Area::Local { &self.local } else { &self.session }
    }
}

impl Backend for Tab {
    fn keys(&self, area: Area) -> Vec<String> {
        self.entries(area).borrow().keys().cloned().collect()
    }

    fn get(&self, area: Area, key: &str) -> Option<String> {
        self.entries(area).borrow().get(key).cloned()
    }

    fn set(&self, area: Area, key: &str, value: &str) -> bool {
        let grows = value.len() > self.get(area, key).unwrap_or_default().len();
        if area == Area::Local && self.is_local_full.get() && grows {
            return false;
        }
        self.entries(area).borrow_mut().insert(key.to_owned(), value.to_owned());
        true
    }

    fn remove(&self, area: Area, key: &str) {
        self.entries(area).borrow_mut().remove(key);
    }

    fn new_id(&self) -> u64 {
        self.last_id.replace(self.last_id.get() + 1)
    }

    fn accepts_private(&self) -> bool {
        !self.is_on_disk
    }
}
