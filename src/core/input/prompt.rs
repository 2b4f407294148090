//! Recognizes the prompt in a line of a shell session.

/// The characters with which prompts end.
const SIGILS: [char; 5] = ['#', '$', '❯', '%', '>'];

/// Returns the command that follows a prompt, which is empty for a bare prompt. Returns `None` if there is no prompt.
pub fn strip_prompt(line: &str) -> Option<&str> {
    if let Some(rest) = line.strip_prefix('➜') {
        return Some(strip_directory(rest));
    }

    let (offset, sigil) = line.match_indices(SIGILS).find(|(offset, sigil)| {
        let after = &line[offset + sigil.len()..];
        after.is_empty() || after.starts_with(' ')
    })?;
    let command = line[offset + sigil.len()..].trim_start();
    is_prompt(&line[..offset], sigil).then_some(command)
}

/// Whether `text` and `sigil` form a prompt such as `bash-5.1$`, `[root@host ~]#` or `(venv) user@host ~ %`.
fn is_prompt(text: &str, sigil: &str) -> bool {
    const MAX_WORDS: usize = 3;
    let is_bracketed = text.starts_with('[') && text.trim_end().ends_with(']');
    let is_location = |word: &str| {
        let has_host = word.contains('@') || word.trim_end_matches(':').contains(':');
        has_host || word == "/" || word.starts_with('~')
    };
    let is_user_or_directory = text.split_whitespace().any(is_location)
        && text.split_whitespace().count() <= MAX_WORDS
        && !text.contains(['<', '"']);

    match sigil {
        // These also end percentages, tags and arrows.
        "%" => text.is_empty() || is_user_or_directory,
        ">" => is_user_or_directory && !text.ends_with(['-', '=']),
        _ => !text.contains(' ') || is_bracketed || is_user_or_directory,
    }
}

/// Removes the `dir git:(main) ✗` that follows the arrow in Oh My Zsh's prompt.
fn strip_directory(text: &str) -> &str {
    let after_word = |text: &str| text.trim_start().find(' ').map_or(0, |end| text.trim_start().len() - end);
    let mut rest = &text[text.len() - after_word(text)..];
    while rest.trim_start().starts_with("git:(") || rest.trim_start().starts_with('✗') {
        rest = &rest[rest.len() - after_word(rest)..];
    }
    rest.trim_start()
}

#[cfg(test)]
mod tests {
    use super::strip_prompt;

    #[test]
    fn prompts_are_told_from_text() {
        for prompt in [
            "$",
            "root@pve1:~#",
            "[ceph: root@node1 /]#",
            "sh-4.4$",
            "node1:~ #",
            "node1 ~ #",
            "/ #",
            "%",
            "laptop:ceph me$",
            "(venv) me@node1:~/ceph$",
            "me@laptop ~ %",
            r"PS C:\Users\me>",
            "➜  ~",
            "➜  ceph git:(main) ✗",
        ] {
            assert_eq!(strip_prompt(prompt), Some(""), "{prompt}");
            assert_eq!(strip_prompt(&format!("{prompt} kill 7 #")), Some("kill 7 #"), "{prompt}");
        }
        for text in ["the disk is at 100%", "100%", "<b>failed</b>", "Ann <ann@example.com> wrote:", "it costs 5$"] {
            assert_eq!(strip_prompt(text), None, "{text}");
        }
    }
}
