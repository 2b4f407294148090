//! Converts JSON-like values to and from JavaScript.

use js_sys::{Array, BigInt, Object};
use monscope_core::scenario::syntax::{DEPTH_MAX, Data, DocError, Field, Number, Position, Value};
use monscope_core::text::LocalizedText;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

use crate::phrase;

/// Serializes to a JSON-compatible value: maps become plain objects, and `None` becomes `null`.
pub(crate) fn to_js(value: &impl Serialize) -> JsValue {
    // The `null` fallback is never used: serialization fails only for maps with non-string keys, and callers pass none.
    let result = value.serialize(&Serializer::json_compatible());
    result.unwrap_or(JsValue::NULL)
}

/// Converts a JavaScript value to the scenario parser's `Value`. Serde is not used because it cannot distinguish
/// `undefined` (an omitted field) from `null` (an explicit "none").
pub(crate) fn from_js(value: &JsValue) -> Result<Value, DocError> {
    convert_at_path(value, "", 0)
}

/// Converts a value recursively. `path`, such as `monitors[0].name`, identifies it in errors.
fn convert_at_path(value: &JsValue, path: &str, depth: usize) -> Result<Value, DocError> {
    if depth > DEPTH_MAX {
        return Err(error_at(path, phrase::DocTooDeep.with("most", DEPTH_MAX as u64)));
    }

    if let Some(text) = value.as_string() {
        return Ok(Data::Text(text).into());
    }
    if let Some(flag) = value.as_bool() {
        return Ok(Data::Bool(flag).into());
    }
    if let Some(number) = value.as_f64() {
        return convert_number(number, path);
    }
    if let Some(number) = value.dyn_ref::<BigInt>() {
        let digits = number.to_string(10).map(String::from).unwrap_or_default();
        let parsed_number = Number::parse(&digits).map(Data::Number);
        return Ok(parsed_number.unwrap_or(Data::Digits(digits)).into());
    }
    if value.is_null() {
        return Ok(Data::Null.into());
    }
    if let Some(array) = value.dyn_ref::<Array>() {
        return convert_array(array, path, depth);
    }
    if value.is_object() && !value.is_function() {
        return convert_object(value.unchecked_ref(), path, depth);
    }

    let type_name = value.js_typeof().as_string().unwrap_or_default();
    Err(error_at(path, phrase::CallPlain.with("kind", type_name)))
}

fn convert_number(number: f64, path: &str) -> Result<Value, DocError> {
    // Round to the six decimal places that the scenario format supports.
    let number = js_sys::Number::from((number * 1e6).round() / 1e6);
    // Format in JavaScript, because Rust's float formatting adds 5 kB to the wasm.
    let number_text = number.to_string_with_radix(10).map(String::from).unwrap_or_default();
    let parsed_number = Number::parse(&number_text).map(Value::from);
    parsed_number.ok_or_else(|| error_at(path, phrase::CallNumber.with("number", number_text)))
}

fn convert_array(array: &Array, path: &str, depth: usize) -> Result<Value, DocError> {
    let convert_item = |(index, item): (usize, JsValue)| {
        let item = if item.is_undefined() { JsValue::NULL } else { item };
        convert_at_path(&item, &format!("{path}[{index}]"), depth + 1)
    };
    let items: Result<Vec<Value>, DocError> = array.iter().enumerate().map(convert_item).collect();
    items.map(Value::from)
}

fn convert_object(object: &Object, path: &str, depth: usize) -> Result<Value, DocError> {
    let mut fields = Vec::new();
    for entry in Object::entries(object).iter() {
        let entry: Array = entry.unchecked_into();
        let name = entry.get(0).as_string().unwrap_or_default();
        let value = entry.get(1);
        if !value.is_undefined() {
            let field_path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
            fields.push(Field::new(&name, convert_at_path(&value, &field_path, depth + 1)?));
        }
    }
    Ok(fields.into())
}

fn error_at(path: &str, message: LocalizedText) -> DocError {
    DocError::new(Position::NOWHERE, message).with_path(path.to_owned())
}
