//! A hook that loads a value asynchronously.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// Runs `load` whenever `key` changes. Returns `None` until the result for the current key has arrived.
#[hook]
pub fn use_loaded<K, T, F>(key: K, load: fn(K) -> F) -> Option<T>
where
    K: Clone + PartialEq + 'static,
    T: Clone + 'static,
    F: Future<Output = T> + 'static,
{
    let loaded = use_state(|| None::<(K, T)>);
    let setter = loaded.setter();
    use_effect_with(key.clone(), move |key| {
        // The cleanup clears this flag, so that a slow load cannot overwrite the result for a newer key.
        let is_current = Rc::new(Cell::new(true));
        spawn_local({
            let key = key.clone();
            let is_current = is_current.clone();
            async move {
                let value = load(key.clone()).await;
                if is_current.get() {
                    setter.set(Some((key, value)));
                }
            }
        });
        move || is_current.set(false)
    });

    loaded.as_ref().filter(|(loaded_key, _)| *loaded_key == key).map(|(_, value)| value.clone())
}
