//! A solver's models in JSON. Most scripts have one query, so its model has keys of its own.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::worth::{CheckedModel, ModelVerdict};

#[derive(Serialize, Deserialize)]
struct Keys {
    model: String,
    verdict: ModelVerdict,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    later_models: Vec<CheckedModel>,
}

pub(super) fn serialize<S: Serializer>(all: &[CheckedModel], to: S) -> Result<S::Ok, S::Error> {
    let first = all.first().filter(|it| it.query == 0);
    let keys = Keys {
        model: first.map_or_default(|it| it.text.clone()),
        verdict: first.map_or(ModelVerdict::None, |it| it.verdict.clone()),
        later_models: all[usize::from(first.is_some())..].to_vec(),
    };
    keys.serialize(to)
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(
    from: D,
) -> Result<Vec<CheckedModel>, D::Error> {
    let Keys { model, verdict, later_models } = Keys::deserialize(from)?;
    let first = Some(CheckedModel { query: 0, text: model, verdict });
    Ok(first
        .into_iter()
        .filter(|it| it.verdict != ModelVerdict::None)
        .chain(later_models)
        .collect())
}
