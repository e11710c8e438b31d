//! The released reasons for which an instance is in no defect. Most of them are only text.

use std::fmt;

use serde::Serialize;

use crate::defects::reports::{self, Stopped};

/// An instance that is in no defect.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Dropped {
    /// Its name.
    pub instance: String,
    /// Why.
    pub reason: Reason,
    /// Whether a run has confirmed it.
    pub confirmed_by_run: bool,
}

/// Why an instance is in no defect.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The triage was stopped before its turn.
    NotTried(Stopped),
    /// It is the same script as the instance of this name.
    SameAs(String),
    /// It cannot be read, or is not slow.
    Unfit(String),
    /// The program itself failed on it.
    Internal(String),
}

impl Reason {
    /// What the text of one begins with that was not tried.
    pub const NOT_TRIED: &str = "not tried";

    fn to_engine(&self) -> reports::Reason {
        match self.clone() {
            Reason::NotTried(stopped) => reports::Reason::NotTried(stopped),
            Reason::SameAs(name) => reports::Reason::SameAs(name),
            Reason::Unfit(why) => reports::Reason::Unfit(why),
            Reason::Internal(message) => reports::Reason::Internal(message),
        }
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_engine().fmt(f)
    }
}

impl Serialize for Reason {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl Dropped {
    pub(super) fn from_engine(dropped: reports::Dropped) -> Self {
        let reason = match dropped.reason {
            reports::Reason::NotTried(stopped) => Reason::NotTried(stopped),
            reports::Reason::SameAs(name) => Reason::SameAs(name),
            reports::Reason::Internal(message) => Reason::Internal(message),
            open if open.is_open() => Reason::NotTried(Stopped::Budget),
            other => Reason::Unfit(other.to_string()),
        };
        Dropped { instance: dropped.instance, reason, confirmed_by_run: dropped.confirmed_by_run }
    }

    pub(super) fn to_engine(&self) -> reports::Dropped {
        reports::Dropped {
            instance: self.instance.clone(),
            reason: self.reason.to_engine(),
            confirmed_by_run: self.confirmed_by_run,
        }
    }
}
