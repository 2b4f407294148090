//! The search for the articles that Learn links to.

use monscope_core::text::Lang;
use monscope_view::learn::article::Article;

fn search(query: &str, lang: Lang) -> Vec<String> {
    Article::search(query, lang).into_iter().map(|article| article.path(lang)).collect()
}

#[test]
fn articles_are_listed_in_the_language_of_the_page() {
    assert_eq!(search("", Lang::En), ["primer.html", "manual/election.html"]);
    assert_eq!(search("工作原理", Lang::Zh), ["manual/election.zh.html"]);
    assert_eq!(search("源码", Lang::Zh), ["manual/election.zh.html"]);
    assert!(search("handle_zebra", Lang::En).is_empty());
}

#[test]
fn the_election_guide_is_found_by_its_function_names() {
    let links = include_str!("../../../../docs/election.md").lines().filter(|line| line.contains("listings.txt"));
    let names: Vec<_> = links.flat_map(|line| line.split('`').skip(1).step_by(2)).collect();
    assert!(names.contains(&"handle_propose"));
    for name in names.into_iter().chain([
        "handle_command",
        "call_election",
        "handle_collect",
        "handle_lease",
        "Elector::handle_ack()",
    ]) {
        assert!(search(name, Lang::En).contains(&"manual/election.html".into()), "{name}");
    }
}
