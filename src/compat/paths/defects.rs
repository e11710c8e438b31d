//! The released paths of `defects`.

pub use crate::defects::{hunt, known, matrix, reduce};

/// Why a defect is slow.
pub mod explain {
    pub use crate::defects::explain::*;
    pub use crate::defects::reports::explanation as markdown;
}

/// What is slow or wrong, and its confirmation.
pub mod oracle {
    pub use crate::compat::defects::evidence;
    pub use crate::compat::defects::evidence as report;
    pub use crate::defects::oracle::*;

    /// What one solver says about one script.
    pub mod testimony {
        pub use crate::defects::oracle::model::questions_only;
        pub use crate::defects::oracle::testimony::*;
        pub use crate::defects::oracle::worth::{ModelVerdict, shown_evidence, worth};
    }
}

/// What the reports on defects say, and their order.
pub mod triage {
    pub use crate::compat::defects::{
        cluster, core, expenses, issue, known, overview, peel, report,
    };
    pub use crate::defects::reports::{benchexec, severity};

    /// The same script in other words.
    pub mod variants {
        pub use crate::defects::explain::variants::*;

        /// The name of the smallest known logic that has a script's sorts and functions.
        pub fn logic_name(script: &crate::smt::smtlib::script::Script) -> Option<&'static str> {
            crate::smt::smtlib::logic::likely_logic(script)
        }
    }

    /// A reduced script of bit-vectors, made slow enough to be confirmed.
    pub mod widening {
        pub use crate::defects::store::session::widening::Widening;
    }
}
