//! The page's colors, for pictures that are rendered without a browser.

use monscope_page::THEME_CSS;
use monscope_view::draw::{HUES, Palette};

/// Returns the default value of a CSS custom property in the theme's style sheet.
fn default_value(name: &str) -> &'static str {
    let prefix = format!("--{name}: var(--monscope-{name},");
    let declaration = THEME_CSS.split_once(&prefix).and_then(|(_, rest)| rest.split_once(");"));
    let Some((value, _)) = declaration else { panic!("the style sheet does not define --{name}") };
    value.trim()
}

/// Returns the default value of a color property in the light or dark theme.
pub fn color(name: &str, is_dark: bool) -> &'static str {
    let value = default_value(name);
    let Some(light_dark_args) = value.strip_prefix("light-dark(") else {
        let referenced_property = value.trim_start_matches("var(--").trim_end_matches(')');
        return color(referenced_property, is_dark);
    };
    let (light_value, dark_value) = light_dark_args.split_once(',').expect("a colour for each theme");
    if is_dark { dark_value.trim_end_matches(')').trim() } else { light_value }
}

/// Returns the colors and font of the light or dark theme.
pub fn palette(is_dark: bool) -> Palette {
    Palette {
        colors: HUES.map(|color_name| color(color_name, is_dark).to_owned()).to_vec(),
        font: default_value("font").split_whitespace().collect::<Vec<_>>().join(" "),
    }
}
