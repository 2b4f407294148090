use monscope_core::lesson::Progress;

use super::Area::{Local, Session};
use super::test_tab::Tab;
use super::{Backend, LAST_RUN_KEY, PROGRESS_KEY, Policy, Storage, Work};

const RUN: Policy = Policy { work: Some(Work::Run), is_private: false };

fn open(tab: Tab) -> Storage<Tab> {
    Storage::new(tab, "")
}

#[test]
fn a_refused_value_stays_in_memory_and_leaves_the_older_one_stored() {
    let storage = open(Tab::default());
    assert!(storage.set(Local, "run", "old".into(), RUN));
    storage.backend().is_local_full.set(true);
    assert!(!storage.set(Local, "run", "longer".into(), RUN));
    assert_eq!(storage.get(Local, "run").as_deref(), Some("longer"));
    assert_eq!(storage.backend().get(Local, "run").as_deref(), Some("old"));
    assert_eq!(storage.unstored_work(), [RUN]);

    storage.backend().is_local_full.set(false);
    storage.remove(Local, "other");
    assert_eq!(storage.backend().get(Local, "run").as_deref(), Some("longer"));
    assert_eq!(storage.unstored_work(), []);
}

#[test]
fn a_late_write_does_not_replace_the_newer_run_of_another_tab() {
    let first = open(Tab::default());
    let second = open(first.backend().new_tab());
    first.backend().is_local_full.set(true);
    first.set(Local, "run", "older".into(), RUN);
    first.backend().is_local_full.set(false);
    second.set(Local, "run", "newer".into(), RUN);
    first.retry();
    assert_eq!(first.backend().get(Local, "run").as_deref(), Some("newer"));
}

#[test]
fn a_new_position_in_an_older_tab_does_not_replace_an_unstored_run() {
    let saved_run =
        |at_us: u64, text: &str| serde_json::json!({ "run": { "at_us": at_us }, "texts": [text] }).to_string();
    let older = open(Tab::default());
    let newer = open(older.backend().new_tab());
    older.set(Local, LAST_RUN_KEY, saved_run(1, "old"), RUN);
    older.backend().is_local_full.set(true);
    newer.set(Local, LAST_RUN_KEY, saved_run(1, "longer"), RUN);
    assert!(older.set(Local, LAST_RUN_KEY, saved_run(2, "old"), RUN));
    newer.retry();
    assert_eq!(newer.unstored_work(), [RUN]);
}

#[test]
fn two_tabs_keep_all_progress_whenever_the_storage_is_full() {
    const STEPS: u32 = 5;
    for sequence in 0..4_usize.pow(STEPS) {
        let first = open(Tab::default());
        let tabs = [open(first.backend().new_tab()), first];
        let mut expected = Progress::default();
        for step in 0..STEPS {
            let choice = sequence >> (2 * step);
            let tab = &tabs[choice % 2];
            tab.backend().is_local_full.set(choice / 2 % 2 == 1);
            let mut progress = Progress::parse(&tab.get(Local, PROGRESS_KEY).unwrap_or_default(), "");
            progress.record_finished(&step.to_string());
            expected.record_finished(&step.to_string());
            tab.set(Local, PROGRESS_KEY, progress.to_json(), Policy::default());
        }

        tabs[0].backend().is_local_full.set(false);
        tabs.iter().for_each(Storage::retry);
        assert_eq!(tabs[0].backend().get(Local, PROGRESS_KEY), Some(expected.to_json()), "{sequence:b}");
    }
}

#[test]
fn a_private_value_on_disk_is_handed_over_but_never_stored() {
    let mut tab = Tab::default();
    tab.is_on_disk = true;
    let policy = Policy { is_private: true, ..RUN };
    let storage = open(tab.clone());
    storage.set(Session, "run", "secret".into(), policy);

    let reloaded = Storage::new(tab, &storage.handover());
    reloaded.retry();
    assert_eq!((reloaded.get(Session, "run").as_deref(), reloaded.unstored_work()), (Some("secret"), vec![policy]));
    assert_eq!(reloaded.backend().get(Session, "run"), None);
}
