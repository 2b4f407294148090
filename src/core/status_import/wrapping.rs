//! Reads monitor names from a line that was wrapped or cut off.
//!
//! Terminals wrap a line inside words, and email clients between words, so a line break may or may not end a name. A
//! name is joined across lines only if the text after it, or a similar name, confirms that. Otherwise there is no name.

/// Enough lines for a long list of monitors in a narrow terminal.
pub(super) const MAX_LINES: usize = 40;
/// Enough characters for the names of the largest monmap.
const MAX_CHARS: usize = 8 << 10;
/// The text that Ceph prints directly after a list of monitors.
const LIST_ENDS: [&str; 8] = ["(age", "[leader:", ", out of quorum", ";", "mgr:", "mds:", "osd:", "rgw:"];

/// Joins the lines with `\n`, without their indentation, quote markers and repeated spaces.
pub(super) fn join_lines(first_line: &str, lines_below: &[&str]) -> String {
    let mut text = String::new();
    for line in [first_line].iter().chain(lines_below).take(MAX_LINES) {
        let words: Vec<&str> = line.trim_start_matches(['>', ' ']).split_whitespace().take(MAX_CHARS).collect();
        text.push_str(&words.join(" "));
        text.push('\n');
    }
    text.chars().take(MAX_CHARS).collect()
}

/// Returns the text after `label`, if `text` starts with it. Ignores whitespace in both.
pub(super) fn strip_label<'a>(mut text: &'a str, label: &str) -> Option<&'a str> {
    for c in label.chars().filter(|c| *c != ' ') {
        text = text.trim_start().strip_prefix(c)?;
    }
    Some(text)
}

pub(super) fn remove_whitespace(text: &str) -> String {
    text.split_whitespace().collect()
}

/// Completes `name` if it is at the end of `lines[0]`. `peers` are names of monitors in the same cluster. Returns
/// `None` if the name may be cut, and its end is unknown.
pub fn complete_name(name: &str, lines: &[&str], peers: &[String]) -> Option<String> {
    let line = lines.first()?.trim_end();
    // The caller may have taken a hyphen or a dot inside the name for punctuation.
    let Some(before_name) = line.trim_end_matches(['-', '.']).strip_suffix(name) else { return Some(name.to_owned()) };

    let text = join_lines(&line[before_name.len()..], &lines[1..]);
    let (names, _) = read_names(&text, peers)?;
    Some(names.first()?.trim_end_matches('.').to_owned())
}

/// Reads the list `a,b` or `a, b` at the start of `text`, which is from [`join_lines`]. Returns the names and the text
/// after them, or `None` if a name may be cut, or joined to other text.
pub(super) fn read_names<'a>(text: &'a str, peers: &[String]) -> Option<(Vec<String>, &'a str)> {
    let (mut list, rest) = text.split_at(list_length(text));
    let is_end_confirmed = is_list_end(rest);
    if !is_end_confirmed {
        list = without_prose(list, rest, peers);
    }
    let list = list.trim_end();
    let rest = &text[list.len()..];

    let entries: Vec<&str> = list.split(',').map(|entry| entry.trim_start_matches(' ').trim_end()).collect();
    let (last_entry, earlier_entries) = entries.split_last()?;
    let whole_entries = earlier_entries.iter().copied().filter(|entry| !entry.is_empty() && !entry.contains('\n'));
    let peers: Vec<&str> = peers.iter().map(String::as_str).chain(whole_entries).collect();

    if !is_end_confirmed && entries.iter().any(|entry| is_doubtful_join(entry, &peers)) {
        return None;
    }
    if rest.starts_with('\n') && looks_cut(&remove_whitespace(last_entry), &peers, is_end_confirmed) {
        return None;
    }

    let names = entries.into_iter().map(remove_whitespace).filter(|name| !name.is_empty());
    Some((names.collect(), rest))
}

fn is_list_end(text: &str) -> bool {
    LIST_ENDS.iter().any(|label| strip_label(text, label).is_some())
}

/// Returns the length of the longest start of `text` that can be a list of names.
fn list_length(text: &str) -> usize {
    let mut is_first_line = true;
    for (offset, c) in text.char_indices() {
        let (list, rest) = text.split_at(offset);
        let is_in_list = match c {
            '\n' => !is_list_end(rest) && !rest.starts_with("\n.."),
            ',' => !is_list_end(rest),
            ' ' => list.is_empty() || list.ends_with(','),
            '(' | '[' | ']' | ';' => false,
            // Keep an invalid name on the first line, so that the error can quote it.
            _ => is_first_line || c.is_ascii_alphanumeric() || "-_.+".contains(c),
        };
        if !is_in_list {
            return offset;
        }
        is_first_line &= c != '\n';
    }
    text.len()
}

/// Drops the lines of `list` that are other text: a line that goes on in `rest`, and everything from a blank line or a
/// capitalized word on.
fn without_prose<'a>(mut list: &'a str, rest: &str, peers: &[String]) -> &'a str {
    let is_last_line_whole = rest.is_empty() || rest.starts_with('\n');
    if !is_last_line_whole && let Some((whole_lines, _)) = list.rsplit_once('\n') {
        list = whole_lines;
    }

    let has_capital = |text: &str| text.contains(char::is_uppercase);
    let names_have_capitals = list.lines().take(1).any(has_capital) || peers.iter().any(|peer| has_capital(peer));
    let is_prose =
        |line: &str| line.starts_with('\n') || (line.starts_with(char::is_uppercase) && !names_have_capitals);
    match list.match_indices('\n').find(|(offset, _)| is_prose(&list[offset + 1..])) {
        Some((offset, _)) => &list[..offset],
        None => list,
    }
}

/// Whether `entry` continues on another line, and does not resemble the name of a peer.
fn is_doubtful_join(entry: &str, peers: &[&str]) -> bool {
    let Some((start, _)) = entry.split_once('\n') else { return false };
    let name = remove_whitespace(entry);
    let resembles = |peer: &&str| peer.len() == name.len() && (start.is_empty() || stem(peer) == stem(&name));
    !peers.iter().any(resembles)
}

/// Removes the characters in which the names of one cluster usually differ: the last one, and all digits.
fn stem(name: &str) -> String {
    let mut chars = name.chars();
    chars.next_back();
    chars.filter(|c| !c.is_ascii_digit()).collect()
}

/// Whether a name at the end of a line seems to be only the start of one like those of its peers.
fn looks_cut(name: &str, peers: &[&str], is_end_confirmed: bool) -> bool {
    if name.is_empty() || peers.contains(&name) {
        return false;
    }
    if name.ends_with('-') {
        return true;
    }
    if !is_end_confirmed {
        // Accept `ceph1` beside `ceph2` and `ceph10`.
        let has_usual_length = peers.iter().any(|peer| peer.len() == name.len());
        return !has_usual_length && peers.iter().any(|peer| peer.starts_with(name));
    }

    // The output goes on, but `watch` and `less -S` can truncate each line. Accept `pve` beside `pve2`, and Rook's `a`
    // beside `aa`.
    let ends_inside_word =
        |peer: &&str| peer.strip_prefix(name).is_some_and(|rest| rest.starts_with(char::is_alphabetic));
    name.len() > 2 && peers.len() > 1 && peers.iter().all(ends_inside_word)
}
