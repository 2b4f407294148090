//! The labels and descriptions of the settings.

use monscope_core::scenario::settings::{Group, Kind, Setting};
use monscope_core::text::Lang;
use monscope_view::wording::settings::{setting_description, setting_label};

#[test]
fn every_setting_is_listed_once_with_a_one_line_description() {
    let mut shown: Vec<Setting> = Group::ALL.into_iter().flat_map(Group::settings).collect();
    for setting in Setting::all() {
        let index = shown.iter().position(|candidate| *candidate == setting);
        shown.remove(index.unwrap_or_else(|| panic!("{setting:?} is not shown")));
        let (name, description) = (setting_label(setting, Lang::En), setting_description(setting, Lang::En));
        assert!(!name.is_empty(), "{setting:?}");
        assert!(description.len() > 10 && description.ends_with('.'), "{name}: {description}");
        // The description must fit on one line of the panel, beside the default if there is one.
        let shows_default = setting.kind() == Kind::Number && setting.default_text().is_some();
        let max_chars = if shows_default { 50 } else { 62 };
        assert!(description.chars().count() <= max_chars, "{name}: {description}");
        if let Some(option) = setting.option() {
            assert_eq!(option.name, name);
            let idle = Group::Idle.settings().contains(&setting);
            assert!(idle || !option.idle, "{name} has no effect, so it should be in the Idle group");
        }
    }
    assert_eq!(shown, []);
}
