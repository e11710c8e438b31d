//! Decides whether `--fail-on-defect` and `--fail-on-regression` pass. A pass means that something
//! was checked, and that nothing which the user gave was left unchecked.

use super::exit::Status;
use msf_support::number::counted;
use msf_support::stderr::say;

/// What a subcommand has checked.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gate {
    /// Whether it has found what the flag asks about.
    pub(crate) has_found: bool,
    /// Whether any script has come to a result.
    pub(crate) has_checked: bool,
    /// What it has left unchecked, in words.
    pub(crate) gaps: Vec<String>,
}

/// Such as "2 scripts left unsettled"; `None` if there are none.
pub(crate) fn describe_gap(count: usize, state: &str) -> Option<String> {
    (count > 0).then(|| format!("{} {state}", counted(count, "script")))
}

impl Gate {
    /// Why it is no pass even without a defect, if that is so.
    pub(crate) fn why_incomplete(&self) -> Option<String> {
        let gaps = self.gaps.join("; ");
        match (self.has_checked, gaps.is_empty()) {
            (true, true) => None,
            (true, false) => Some(format!("the check is incomplete: {gaps}")),
            (false, true) => Some("nothing was checked".to_owned()),
            (false, false) => Some(format!("nothing was checked: {gaps}")),
        }
    }

    /// How the subcommand ends. Call it last, so that the reason is the last line.
    pub(crate) fn close(&self, is_asked: bool, is_interrupted: bool) -> Status {
        if is_interrupted {
            return Status::Interrupted;
        }
        if !is_asked {
            return Status::Done;
        }

        match (self.has_found, self.why_incomplete()) {
            (false, None) => Status::Done,
            (true, None) => Status::DefectsFound,
            (true, Some(why)) => {
                say!("warning: {why}");
                Status::DefectsFound
            }
            (false, Some(why)) => {
                say!("error: {why}");
                Status::Incomplete
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_check_passes_and_a_defect_outranks_a_gap() {
        let code = |has_found, has_checked, unsettled| {
            let gaps = describe_gap(unsettled, "left unsettled").into_iter().collect();
            Gate { has_found, has_checked, gaps }.close(true, false).code()
        };

        assert_eq!(code(false, true, 0), 0);
        assert_eq!([code(false, true, 1), code(false, false, 0)], [5, 5]);
        assert_eq!([code(true, true, 0), code(true, true, 1), code(true, false, 0)], [1, 1, 1]);
        assert_eq!(Gate::default().close(false, false), Status::Done);
        assert_eq!(Gate::default().close(true, true), Status::Interrupted);
    }
}
