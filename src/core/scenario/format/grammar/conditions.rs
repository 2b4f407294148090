//! The grammar table for the conditions of an `expect` statement.

use super::terms::{
    BRANCH, DURATION, ELECTIONS, EPOCH, INSTANT, INVARIANT, KIND, LEADER, LEADERS, LEASE, MESSAGES, MON, MON_OR_NONE,
    MONMAP_EPOCH, OPTIONAL_MON, RANKS, STATE, VERSION, VICTORIES,
};
use super::{Form, Row, Shape, Syntax};
use crate::scenario::Condition;
use crate::scenario::format::print::Names;
use crate::scenario::format::read::{MonResolver, check_time_order, read_time};
use crate::scenario::format::text::{Line, TokenKind, object, push_field};
use crate::scenario::syntax::{Data, DocError, Field, Node, Value};
use crate::text::phrase;

/// Defines the condition table. Each row gives the JSON shape, the condition's name, its text template, and the
/// `Condition` variant with its fields in validation order.
///
/// For example, `0: mon = MON` means that the variant's field 0 is called `mon` and is parsed as a `MON` term. A `Once`
/// condition with one argument is stored in a JSON field named after that argument.
macro_rules! conditions {
    ($($shape:ident $name:ident $form:literal => $variant:ident { $($member:tt: $field:ident = $term:expr),* };)*) => {
        /// The condition keywords of the text format, in table order.
        pub(crate) const CONDITIONS: &[&str] = &[$(keyword(stringify!($name))),*];

        static ROWS: &[&Row<Condition>] = &[$(&rows::$variant),*];

        #[allow(non_upper_case_globals, reason = "each row is named like its variant")]
        mod rows {
            use super::*;

            $(pub(super) static $variant: Row<Condition> = Row {
                name: stringify!($name),
                shape: Shape::$shape,
                syntax: Syntax { form: $form, terms: &[$((stringify!($field), $term.form)),*] },
                read: |_node, _mons| Ok(Condition::$variant {
                    $($member: $term.field(_node, stringify!($field), _mons)?),*
                }),
            };)*
        }

        /// Returns a condition's row, and its values in the order of the row's fields.
        fn values(condition: &Condition, names: &Names<'_>) -> (&'static Row<Condition>, Vec<Value>) {
            match condition {
                $(Condition::$variant { $($member: $field),* } => {
                    (&rows::$variant, vec![$(($term.to_value)($field, names)),*])
                })*
            }
        }
    };
}

conditions! {
    Once leader "{leader}" => Leader { 0: leader = LEADER };
    Once quorum "{quorum}" => Quorum { 0: quorum = RANKS };
    Objects state "{mon} {state}" => State { 1: state = STATE, 0: mon = MON };
    Once epoch "{epoch}" => Epoch { 0: epoch = EPOCH };
    Once victories ">= {victories}" => Victories { 0: victories = VICTORIES };
    Shorthand branch "{id} [mon {mon}]" => BranchTaken { 1: mon = OPTIONAL_MON, 0: id = BRANCH };
    Once two_leaders "" => TwoLeaders {};
    Once leaders ">= {leaders}" => Leaders { 0: leaders = LEADERS };
    Once outage "<= {outage_ms}" => Outage { 0: outage_ms = DURATION };
    Once unwritable "<= {unwritable_ms}" => Unwritable { 0: unwritable_ms = DURATION };
    Once serving "" => Serving {};
    Objects elections "== {count} from {from_ms} to {to_ms}" => Elections {
        count: count = ELECTIONS, from: from_ms = INSTANT, to: to_ms = INSTANT
    };
    Objects messages "{message} <= {count} from {from_ms} to {to_ms}" => Messages {
        kind: message = KIND, max_count: count = MESSAGES, from: from_ms = INSTANT, to: to_ms = INSTANT
    };
    Values violation "{violation}" => Violation { 0: violation = INVARIANT };
    Objects monmap_epoch "{mon} {epoch}" => MonmapEpoch { 1: epoch = MONMAP_EPOCH, 0: mon = MON };
    Objects last_committed "{mon} >= {version}" => LastCommitted { 1: version = VERSION, 0: mon = MON };
    Objects lease "{mon} {state}" => Lease { 1: state = LEASE, 0: mon = MON };
    Values clock_warning "{clock_warning}" => ClockWarning { 0: clock_warning = MON_OR_NONE };
    Once all_up "" => AllUp {};
    Once left_out "" => LeftOut {};
    Objects min_elections ">= {count} from {from_ms} to {to_ms}" => ElectionsAtLeast {
        count: count = ELECTIONS, from: from_ms = INSTANT, to: to_ms = INSTANT
    };
}

/// Returns a condition's keyword in the text format. This is the row's name, except that `min_elections` shares the
/// keyword `elections` and is distinguished by its `>=` operator.
const fn keyword(name: &'static str) -> &'static str {
    if matches!(name.as_bytes(), b"min_elections") { "elections" } else { name }
}

impl Row<Condition> {
    /// Returns the name of the condition's JSON field.
    fn field_name(&self) -> &'static str {
        match (self.shape, self.syntax.terms) {
            (Shape::Once, [(argument_name, _)]) => argument_name,
            _ => self.name,
        }
    }

    /// Reads one occurrence of a condition that may be repeated.
    fn read_item(&self, node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Condition, DocError> {
        match self.shape {
            Shape::Shorthand if node.as_text().is_some() => {}
            Shape::Values if node.fields().is_ok() => return Err(node.mismatch_error(phrase::DocText)),
            Shape::Values => {}
            Shape::Once | Shape::Objects | Shape::Shorthand => {
                node.check_fields_of(self.name, &self.syntax.field_names())?
            }
        }

        let condition = (self.read)(node, mons)?;
        if node.get("from_ms").is_some() {
            check_time_order(node, read_time(node, "from_ms")?, read_time(node, "to_ms")?)?;
        }
        Ok(condition)
    }
}

/// Returns the keyword and argument template of each condition.
pub(crate) fn templates() -> impl Iterator<Item = (&'static str, &'static str)> {
    ROWS.iter().map(|row| (keyword(row.name), row.syntax.form))
}

pub(crate) fn field_names() -> impl Iterator<Item = &'static str> {
    ROWS.iter().map(|row| row.field_name())
}

/// Reads the conditions from a JSON object. Returns them in table order, because objects are unordered.
pub(crate) fn read(node: &Node<'_>, mons: &MonResolver<'_>) -> Result<Vec<Condition>, DocError> {
    let mut conditions = Vec::new();
    for row in ROWS {
        let Some(value) = node.get_including_null(row.field_name()) else { continue };
        // Null means that the condition is absent, unless it stands for `none`, as in `"leader": null`.
        let is_nullable = row.syntax.terms.iter().any(|(_, form)| form.is_nullable());
        if value.value.data == Data::Null && !is_nullable {
            continue;
        }

        if row.shape != Shape::Once {
            for item in value.items_or_self() {
                conditions.push(row.read_item(&item, mons)?);
            }
            continue;
        }
        // Reject `false` for a condition without arguments, because the way to negate a condition is `never`.
        if row.syntax.terms.is_empty() {
            let is_true = value.bool()?;
            if !is_true {
                return Err(value.error(phrase::ExpectNever.with("name", row.name)));
            }
        }
        // Pass the whole object, because the condition's field is also its argument: see `Row::field_name`.
        conditions.push((row.read)(node, mons)?);
    }
    Ok(conditions)
}

pub(crate) fn parse_expect(line: &mut Line<'_>) -> Result<Vec<Field>, DocError> {
    let time_field = if line.eat("at") {
        "at_ms"
    } else if line.eat("by") {
        "by_ms"
    } else {
        return Err(line.expected_error(phrase::DocWhen));
    };
    let mut fields = vec![Field::new(time_field, line.parse_time(phrase::DocTime)?)];

    let position = line.position();
    let is_negated = line.eat("never");
    let claims = parse_conditions(line, &mut fields)?;
    if is_negated {
        // Keep the claims, one on each line, so that `mistakes::negations` can report a `;` between them.
        let never = Value::new(position, Data::Bool(true)).with_source_text(&claims.join("\n"));
        fields.insert(1, Field::new("never", never));
    }
    Ok(fields)
}

/// Parses the rest of the line. Returns its text, split at each `;` between two conditions.
fn parse_conditions<'a>(line: &mut Line<'a>, fields: &mut Vec<Field>) -> Result<Vec<&'a str>, DocError> {
    let mut claims = Vec::new();
    let mut claim_start = line.rest();
    loop {
        parse_condition(line, fields)?;

        let (claim, has_semicolon) = line.text_since(claim_start);
        if has_semicolon || line.at_end() {
            claims.push(claim);
            claim_start = line.rest();
        }
        if line.at_end() {
            return Ok(claims);
        }
    }
}

fn parse_condition(line: &mut Line<'_>, fields: &mut Vec<Field>) -> Result<(), DocError> {
    let keyword_token = line.next_word(phrase::DocConditionSuch)?;
    let position = keyword_token.position;
    let name = keyword_token.keyword();
    let Some(row) = find_row(&name, line) else {
        return Err(if keyword_token.kind == TokenKind::Unquoted {
            keyword_token.unknown_error(phrase::DocCondition, CONDITIONS)
        } else {
            keyword_token.expected_error(phrase::DocConditionSuch)
        });
    };

    let mut arguments = row.syntax.parse(line)?;
    match row.shape {
        Shape::Once => {
            // Such a condition has at most one argument. Without one, its value is `true`.
            let value = match arguments.pop() {
                Some(argument) => argument.value,
                None => Value::new(position, Data::Bool(true)),
            };
            push_field(fields, row.field_name(), position, value);
        }
        Shape::Values => {
            for argument in arguments {
                push_to_list(fields, &name, argument.value);
            }
        }
        Shape::Objects | Shape::Shorthand => push_to_list(fields, row.name, object(position, arguments)),
    }
    Ok(())
}

/// Finds the row of a condition's keyword. If several rows share it, prefers the one whose operator is next in `line`.
fn find_row(name: &str, line: &Line<'_>) -> Option<&'static Row<Condition>> {
    let candidates = || ROWS.iter().copied().filter(|row| keyword(row.name) == name);
    let next_word = line.peek().map(|token| token.text.as_str());
    let row_with_operator = candidates().find(|row| row.syntax.form.split(' ').next() == next_word);
    row_with_operator.or_else(|| candidates().next())
}

/// Appends `value` to the list field called `name`, creating the field if necessary.
pub(crate) fn push_to_list(fields: &mut Vec<Field>, name: &str, value: Value) {
    let position = value.at;
    let list_field = fields.iter_mut().find(|field| field.name == name);
    match list_field.map(|field| &mut field.value.data) {
        Some(Data::List(list)) => list.push(value),
        _ => push_field(fields, name, position, Value::new(position, Data::List(vec![value]))),
    }
}

pub(crate) fn format_expect(fields: &[Field]) -> Option<String> {
    let mut parts = Vec::new();
    for field in fields {
        let text = match field.name.as_str() {
            "at_ms" => ["at ", &Form::Time(phrase::DocTime).format(&field.value)].concat(),
            "by_ms" => ["by ", &Form::Time(phrase::DocTime).format(&field.value)].concat(),
            "never" => "never".to_owned(),
            name => {
                let row = ROWS.iter().find(|row| row.field_name() == name)?;
                format_condition(row, &field.value)
            }
        };
        parts.push(text);
    }
    Some(parts.join(" "))
}

fn format_condition(row: &Row<Condition>, value: &Value) -> String {
    let items = match &value.data {
        Data::List(items) if row.shape != Shape::Once => &items[..],
        _ => std::slice::from_ref(value),
    };
    // An item that is not an object is the value of the first argument.
    let first_field_name = row.syntax.field_names().first().copied().unwrap_or_default();
    let parts = items.iter().map(|item| match &item.data {
        Data::Object(fields) => row.syntax.format(keyword(row.name), fields),
        _ => row.syntax.format(row.name, &[Field::new(first_field_name, item.clone())]),
    });
    parts.collect::<Vec<_>>().join(" ")
}

pub(crate) fn to_field(condition: &Condition, names: &Names<'_>) -> Field {
    let (row, values) = values(condition, names);
    let mut fields = row.values_to_fields(values);
    let value = match (row.shape, fields.len()) {
        (_, 0) => true.into(),
        (Shape::Once | Shape::Values | Shape::Shorthand, 1) => fields.remove(0).value,
        _ => fields.into(),
    };
    Field::new(row.field_name(), value)
}
