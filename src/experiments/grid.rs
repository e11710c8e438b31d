//! A sweep: lists of values for settings, of which each combination is an arm.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use toml::{Table, Value};

use super::Arm;
use msf_support::order::Order;

const MOST_ARMS: usize = 1000;
/// The experiment sets these itself in every run.
const FIXED: [&str; 2] = ["seed", "confirm.enabled"];

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Grid(Table);

impl Grid {
    /// Its keys are those of `hunt` if the experiment `hunts`, and else those of `settings`.
    pub(super) fn arms(&self, hunts: bool) -> Result<Vec<Arm>, String> {
        let mut keys = flatten(&self.0);
        // Stored hunts have folders such as `depth-4-assertions-16`.
        keys.order_by_key(|(key, _)| key != "depth");
        if keys.is_empty() {
            return Err("[grid] is empty: give it a list, such as `mutation = [0.1, 0.5]`".into());
        }

        let mut points: Vec<Vec<(&str, &Value)>> = vec![Vec::new()];
        for (key, values) in &keys {
            let values = values.as_array().filter(|it| !it.is_empty());
            let values = values.ok_or(format!("`{key}` of [grid] needs a list of values"))?;
            if FIXED.contains(&key.as_str()) {
                return Err(format!("[grid] cannot sweep `{key}`, which the experiment sets"));
            }
            if points.len() * values.len() > MOST_ARMS {
                return Err(format!(
                    "[grid] has over {MOST_ARMS} combinations: sweep fewer values"
                ));
            }

            let extend = |point: &Vec<_>| -> Vec<_> {
                values.iter().map(|value| [&point[..], &[(key.as_str(), value)]].concat()).collect()
            };
            points = points.iter().flat_map(extend).collect();
        }
        points.iter().map(|point| make_arm(point, hunts)).collect()
    }
}

fn make_arm(point: &[(&str, &Value)], hunts: bool) -> Result<Arm, String> {
    let swept: Vec<_> =
        point.iter().map(|&(key, value)| (key.to_owned(), in_words(value))).collect();
    let pairs = || swept.iter().map(|(key, value)| (key, value));
    let label = join_settings(pairs(), ", ");
    let name = join_settings(pairs(), " ")
        .replace(|it: char| !it.is_ascii_alphanumeric() && it != '.', "-");

    let lines: Vec<String> = point.iter().map(|(key, value)| format!("{key} = {value}")).collect();
    let text = lines.join("\n");
    let refuse = |error: toml::de::Error| format!("{label} of [grid]: {}", error.message());

    let arm = Arm { swept: swept.into_iter().collect(), ..Arm::named(name) };
    Ok(if hunts {
        Arm { hunt: toml::from_str(&text).map_err(refuse)?, ..arm }
    } else {
        Arm { settings: toml::from_str(&text).map_err(refuse)?, label: Some(label), ..arm }
    })
}

/// Such as `mutation 0.5, population 40`.
pub(crate) fn join_settings<'a>(
    settings: impl Iterator<Item = (&'a String, &'a String)>,
    separator: &str,
) -> String {
    settings.map(|(key, value)| format!("{key} {value}")).collect::<Vec<_>>().join(separator)
}

/// The settings that any of the arms has swept.
pub(crate) fn swept_keys<'a>(
    arms: impl Iterator<Item = &'a BTreeMap<String, String>>,
) -> BTreeSet<&'a String> {
    arms.flat_map(BTreeMap::keys).collect()
}

/// The values of a table and of those in it, with keys such as `confirm.limit`.
pub(crate) fn flatten(table: &Table) -> Vec<(String, &Value)> {
    let mut all = Vec::new();
    for (key, value) in table {
        match value {
            Value::Table(inner) => {
                all.extend(flatten(inner).into_iter().map(|it| (format!("{key}.{}", it.0), it.1)));
            }
            _ => all.push((key.clone(), value)),
        }
    }
    all
}

pub(crate) fn in_words(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(values) => values.iter().map(in_words).collect::<Vec<_>>().join(" + "),
        _ => value.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn arms(text: &str, hunts: bool) -> Result<Vec<Arm>, String> {
        toml::from_str::<Grid>(text).unwrap().arms(hunts)
    }

    #[test]
    fn each_combination_is_an_arm() {
        let all = arms("mutation = [0.1, 0.5]\nconfirm.limit = ['2s']", false).unwrap();
        let names: Vec<&str> = all.iter().map(|arm| arm.name.as_str()).collect();
        assert_eq!(names, ["confirm.limit-2s-mutation-0.1", "confirm.limit-2s-mutation-0.5"]);
        assert_eq!(all[1].settings.mutation, Some(0.5));
        assert_eq!(all[1].settings.confirm.limit.map(|it| it.as_secs()), Some(2));

        let hunt = &arms("assertions = [16]\ndepth = [4]", true).unwrap()[0];
        assert_eq!((hunt.name.as_str(), hunt.hunt.depth), ("depth-4-assertions-16", Some(4)));
    }

    #[test]
    fn what_cannot_be_swept_is_named() {
        let many = format!("population = {0:?}\ntimings = {0:?}", [1; 40]);
        for (text, cause) in [
            ("mutaton = [0.1]", "unknown field `mutaton`"),
            ("mutation = 0.1", "needs a list"),
            ("mutation = ['a']", "mutation a of [grid]: invalid type"),
            ("seed = [1]", "cannot sweep `seed`"),
            (&many, "over 1000"),
        ] {
            let error = arms(text, false).unwrap_err();
            assert!(error.contains(cause), "{error}");
        }
    }
}
