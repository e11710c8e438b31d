//! Reads the facts of `defects.jsonl` that earlier formats spelled otherwise.
//!
//! A resumed store has lines of several formats, so each value is recognised by its keys. These
//! types derive their current spelling with `serde(remote = "Self")`, and get serde's traits here.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::defects::oracle::judge::Symptom;
use crate::defects::oracle::verification::Verification;
use crate::defects::store::{Found, Origin, Pairing, Signature};

macro_rules! serialize_as_derived {
    ($($fact:ty),*) => {$(
        impl Serialize for $fact {
            fn serialize<S: Serializer>(&self, output: S) -> Result<S::Ok, S::Error> {
                Self::serialize(self, output)
            }
        }
    )*};
}
serialize_as_derived!(Found, Signature, Verification);

/// Before format 6 a candidate had only the flag `is_known`, and its name told the rest.
impl<'de> Deserialize<'de> for Found {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        struct Flagged {
            #[serde(flatten, with = "Found")]
            found: Found,
            #[serde(default)]
            is_known: bool,
        }

        let Flagged { mut found, is_known } = Flagged::deserialize(input)?;
        if is_known {
            found.origin = match found.name.split_once(' ') {
                Some(("defect", _)) => Origin::KnownDefect,
                Some(("candidate", _)) => Origin::KnownCandidate,
                _ => Origin::KnownScript,
            };
        }
        Ok(found)
    }
}

/// Before format 8 the symptom and the pairing were flags.
impl<'de> Deserialize<'de> for Signature {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        #[derive(Default, Deserialize)]
        #[serde(default)]
        #[expect(clippy::struct_excessive_bools, reason = "they are stored")]
        struct Flagged {
            #[serde(flatten, with = "Signature")]
            signature: Signature,
            takes_memory: bool,
            gives_up: bool,
            across_releases: bool,
            regression: bool,
        }

        let Flagged { mut signature, takes_memory, gives_up, across_releases, regression } =
            Flagged::deserialize(input)?;
        if takes_memory {
            signature.symptom = Symptom::Memory;
        } else if gives_up {
            signature.symptom = Symptom::GivesUp;
        }

        if across_releases {
            signature.pairing = Pairing::Releases;
        } else if regression {
            signature.pairing = Pairing::Builds;
        }
        Ok(signature)
    }
}

/// Before format 8 an unverified answer was one with which `nobody` agreed. Before format 9 smaller
/// sizes counted as another solver.
impl<'de> Deserialize<'de> for Verification {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        Ok(match Self::deserialize(input)? {
            Verification::Agreed { by } if by == "nobody" => Verification::Unverified,
            Verification::Agreed { by } if by.ends_with(" at smaller sizes") => {
                Verification::AtSmallerSizes
            }
            verification => verification,
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json, to_value};

    use super::*;
    use crate::defects::oracle::testimony::Testimony;
    use crate::defects::oracle::theory::Theory;

    #[test]
    fn the_flags_of_a_signature_become_its_enums() {
        let stored = json!({
            "missing_rewrites": ["bvor"], "sufficient": true, "regression": true,
            "across_releases": true, "gives_up": true, "theory": "bit-vectors",
            "changes": [{ "function": "f", "hash": u64::MAX }],
        });

        let signature: Signature = from_value(stored.clone()).unwrap();
        assert_eq!(signature.symptom, Symptom::GivesUp);
        assert_eq!(signature.pairing, Pairing::Releases);
        assert_eq!(signature.theory, Theory::BitVectors);

        let written = to_value(&signature).unwrap();
        for key in ["missing_rewrites", "sufficient", "changes"] {
            assert_eq!(written[key], stored[key], "{key}");
        }
        assert_eq!(from_value::<Signature>(written).unwrap(), signature);
    }

    #[test]
    fn an_answer_with_which_nobody_agreed_is_unverified() {
        let read = |by| from_value::<Verification>(json!({ "agreed": { "by": by } })).unwrap();

        assert_eq!(read("nobody"), Verification::Unverified);
        assert_eq!(read("z3@5.4.1 at smaller sizes"), Verification::AtSmallerSizes);
        assert_eq!(read("cvc5"), Verification::Agreed { by: "cvc5".into() });
        assert_eq!(to_value(Verification::Unverified).unwrap(), "unverified");
    }

    #[test]
    fn the_one_model_of_a_testimony_is_that_of_its_first_query() {
        let stored = json!({
            "solver": "z3", "version": "1", "command": "z3", "answers": ["sat"], "own_check": null,
            "timed": { "answer": { "result": "sat" }, "cpu_seconds": 0.1, "wall_seconds": 0.1, "peak_memory_bytes": 1 },
            "model": "((define-fun x () Int 0))", "verdict": { "refuted": ["(> x 0) is false"] },
            "check_seconds": 0.0,
        });

        let testimony: Testimony = from_value(stored.clone()).unwrap();
        assert!(testimony.has_wrong_model(0) && testimony.model(0) == stored["model"]);
        assert_eq!(from_value::<Testimony>(to_value(&testimony).unwrap()).unwrap(), testimony);
    }
}
