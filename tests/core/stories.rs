//! Stories of whole clusters, with everything that must come of them.

use std::fs;

use monscope_test_support::transcript;

#[test]
fn every_script_has_its_transcript() {
    let mut wrong = Vec::new();
    for file in transcript::files() {
        let stories = transcript::read(&file);
        let told = stories.iter().map(transcript::Story::told);
        let told = told.collect::<Vec<_>>().join("\n");
        if std::env::var_os("UPDATE").is_some() {
            fs::write(&file, &told).expect("the file can be written");
        }
        let written = fs::read_to_string(&file).expect("a file with stories");
        let differs = |(one, other): &(&str, &str)| one != other;
        if let Some((is, was)) = told.lines().zip(written.lines()).find(differs) {
            wrong.push(format!("{}\n  was: {was}\n   is: {is}", file.display()));
        } else if told != written {
            wrong.push(format!("{}: its length differs", file.display()));
        }
    }
    let hint = "`UPDATE=1 cargo test --test core stories` writes the transcripts: review them as a diff";
    assert!(wrong.is_empty(), "{}\n{hint}", wrong.join("\n"));
}
