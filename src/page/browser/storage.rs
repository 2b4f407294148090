//! Connects `monscope_view::storage` to the browser's.

use std::cell::{Cell, RefCell};
use std::ops::Deref;
use std::rc::Rc;

use js_sys::{Math, Number, Object};
use monscope_view::storage::{Area, Backend, FORMER_PROGRESS_KEY, PROGRESS_KEY, Storage};
use wasm_bindgen::JsValue;
use web_sys::window;
use yew::Callback;

use super::site;

#[derive(Default)]
pub(crate) struct BrowserBackend {
    /// False for an embedded element, which keeps only course progress in its host page's storage.
    pub is_standalone: bool,
    /// Is called when the unstored work may have changed.
    pub observer: RefCell<Callback<()>>,
    /// The cases that are only in memory, as `troubleshoot::handover` encodes them.
    pub case_handover: RefCell<JsValue>,
    /// Whether the page is reloading itself with a [`Handover`], so that leaving loses nothing.
    pub is_reloading: Cell<bool>,
}

/// The data that is only in memory, which the page passes on when it reloads itself.
#[derive(Default)]
pub(crate) struct Handover {
    /// See [`Storage::handover`].
    pub values: String,
    pub cases: JsValue,
}

impl BrowserBackend {
    fn open(&self, area: Area, key: &str) -> Option<web_sys::Storage> {
        let is_progress = area == Area::Local && [PROGRESS_KEY, FORMER_PROGRESS_KEY].contains(&key);
        if !self.is_standalone && !is_progress {
            return None;
        }

        let window = window()?;
        let storage = if area == Area::Session { window.session_storage() } else { window.local_storage() };
        storage.ok().flatten()
    }
}

impl Backend for BrowserBackend {
    fn keys(&self, area: Area) -> Vec<String> {
        let Some(storage) = self.open(area, "") else { return Vec::new() };
        Object::keys(&Object::from(storage)).iter().filter_map(|key| key.as_string()).collect()
    }

    fn get(&self, area: Area, key: &str) -> Option<String> {
        self.open(area, key)?.get_item(key).ok()?
    }

    fn set(&self, area: Area, key: &str, value: &str) -> bool {
        self.open(area, key).is_some_and(|storage| storage.set_item(key, value).is_ok())
    }

    fn remove(&self, area: Area, key: &str) {
        if let Some(storage) = self.open(area, key) {
            let _ = storage.remove_item(key);
        }
    }

    fn new_id(&self) -> u64 {
        (Math::random() * Number::MAX_SAFE_INTEGER) as u64
    }

    /// On disk, other local files can read the page's storage.
    fn accepts_private(&self) -> bool {
        !site::is_on_disk()
    }

    fn on_unstored_change(&self) {
        self.observer.borrow().emit(());
    }
}

/// A shared handle to the storage of one page or element.
#[derive(Clone, Default)]
pub(crate) struct StorageHandle(pub Rc<Storage<BrowserBackend>>);

impl StorageHandle {
    pub(crate) fn new(is_standalone: bool, handover: &Handover) -> Self {
        let case_handover = RefCell::new(handover.cases.clone());
        let backend = BrowserBackend { is_standalone, case_handover, ..BrowserBackend::default() };
        Self(Rc::new(Storage::new(backend, &handover.values)))
    }

    pub(crate) fn is_standalone(&self) -> bool {
        self.backend().is_standalone
    }

    /// Whether the page has the browser tab to itself, unlike an element or a frame.
    pub(crate) fn owns_tab(&self) -> bool {
        self.is_standalone() && site::is_top_level()
    }
}

impl Deref for StorageHandle {
    type Target = Storage<BrowserBackend>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl PartialEq for StorageHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
