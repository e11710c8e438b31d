//! Converts a signature's enums to the flags that `defects.jsonl` has for them.

#![expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]

pub(super) mod symptom {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use crate::defects::oracle::judge::Symptom;

    #[derive(Default, Serialize, Deserialize)]
    #[serde(default)]
    struct Flags {
        gives_up: bool,
        takes_memory: bool,
        /// Releases up to 0.5.0 have only the flags.
        symptom: Option<Symptom>,
    }

    pub(crate) fn serialize<S: Serializer>(symptom: &Symptom, out: S) -> Result<S::Ok, S::Error> {
        let gives_up = *symptom == Symptom::GivesUp;
        let takes_memory = *symptom == Symptom::Memory;
        Flags { gives_up, takes_memory, symptom: Some(*symptom) }.serialize(out)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(input: D) -> Result<Symptom, D::Error> {
        Ok(match Flags::deserialize(input)? {
            Flags { symptom: Some(symptom), .. } => symptom,
            Flags { takes_memory: true, .. } => Symptom::Memory,
            Flags { gives_up: true, .. } => Symptom::GivesUp,
            Flags { .. } => Symptom::NoAnswer,
        })
    }
}

pub(super) mod pairing {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use crate::defects::store::signature::Pairing;

    #[derive(Default, Serialize, Deserialize)]
    #[serde(default)]
    struct Flags {
        regression: bool,
        across_releases: bool,
    }

    pub(crate) fn serialize<S: Serializer>(pairing: &Pairing, out: S) -> Result<S::Ok, S::Error> {
        let regression = *pairing != Pairing::Solvers;
        let across_releases = *pairing == Pairing::Releases;
        Flags { regression, across_releases }.serialize(out)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(input: D) -> Result<Pairing, D::Error> {
        Ok(match Flags::deserialize(input)? {
            Flags { across_releases: true, .. } => Pairing::Releases,
            Flags { regression: true, .. } => Pairing::Builds,
            Flags { .. } => Pairing::Solvers,
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::defects::oracle::judge::Symptom;
    use crate::defects::oracle::theory::Theory;
    use crate::defects::store::signature::{Pairing, Signature};

    #[test]
    fn the_keys_of_format_5_are_read_and_written() {
        let stored = serde_json::json!({
            "missing_rewrites": ["bvor"], "sufficient": true, "regression": true,
            "across_releases": true, "gives_up": true, "theory": "bit-vectors",
            "changes": [{ "function": "f", "hash": u64::MAX }],
        });

        let signature: Signature = serde_json::from_value(stored.clone()).expect("a signature");
        assert_eq!(signature.symptom, Symptom::GivesUp);
        assert_eq!(signature.pairing, Pairing::Releases);
        assert_eq!(signature.theory, Theory::BitVectors);

        let written = serde_json::to_value(&signature).expect("JSON");
        for (key, value) in stored.as_object().expect("an object") {
            assert_eq!(&written[key], value, "{key}");
        }
    }
}
