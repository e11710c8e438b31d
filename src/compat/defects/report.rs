//! The released report of a defect, which has no cause.

use std::fmt::Write;

use serde::{Deserialize, Serialize};

use super::known::Known;
use crate::defects::explain::variants::Variant;
use crate::defects::explain::{Growth, WhereTime};
use crate::defects::matrix::Matrix;
use crate::defects::oracle::performance::{Confirmed, NotConfirmed};
use crate::defects::reduce::size::Size;
use crate::defects::reports::severity::{NO_ANSWER, Severity};
use crate::defects::reports::{DefectReport, markdown};
pub use crate::defects::reports::{Member, PatternReport};
use crate::support::markdown::plain_cell;

/// What the line begins with that names an earlier defect.
const LIKE: &str = "Probably the same as ";
/// The heading of the instances.
const FOUND_AS: &str = "## Found as";

/// All that is known of one defect: `report.json`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Defect {
    /// Its number, which stays once it is confirmed.
    pub number: usize,
    /// One line that says what is wrong.
    pub title: String,
    /// What decides its place in the list.
    pub severity: Severity,
    /// The reduced instance as the target reads it.
    pub instance: String,
    /// The instances that are this defect: the one that is reported, those that are equal to it up
    /// to names and literals when reduced, and those that its pattern explains.
    pub members: Vec<Member>,
    /// What makes the target slow, if it could be learned.
    #[serde(default)]
    pub pattern: Option<PatternReport>,
    /// An earlier defect that is probably the same.
    pub like: Option<Like>,
    /// The evidence, if it is confirmed.
    pub confirmed: Option<Known<Confirmed>>,
    /// Why not, if it is not.
    pub not_confirmed: Option<Known<NotConfirmed>>,
    /// Whether a run has confirmed one of the members as it was found.
    #[serde(default)]
    pub confirmed_by_run: bool,
    /// The same instance in other words.
    pub variants: Vec<Known<Variant>>,
    /// The limit of the runs of the variants, CPU seconds.
    pub limit_seconds: f64,
    /// Other versions of the target.
    pub versions: Option<Known<Matrix>>,
    /// Where the time goes.
    pub where_time_goes: Option<Known<WhereTime>>,
    /// How it grows.
    pub growth: Option<Known<Growth>>,
}

/// The list of all defects, `triage.md`, among `raw` instances. `dropped` has names and reasons;
/// `stopped` says of a triage that was stopped why, and how it goes on.
pub fn overview(
    defects: &[Defect],
    raw: usize,
    dropped: &[(String, String)],
    stopped: Option<&str>,
) -> String {
    use super::overview::{Dropped, Reason, Triage};
    let drop = |(instance, why): &(String, String)| Dropped {
        instance: instance.clone(),
        reason: Reason::Unfit(why.clone()),
        confirmed_by_run: false,
    };
    let dropped = dropped.iter().map(drop).collect();
    let list = Triage { instances: raw, defects: defects.to_vec(), dropped, ..Triage::default() }
        .markdown();
    stopped.map_or_else(|| list.clone(), |stopped| format!("{list}\n{stopped}\n"))
}

/// An earlier defect that is probably the same.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Like {
    /// Its number.
    pub number: usize,
    /// Why.
    pub because: String,
}

impl Defect {
    /// Whether somebody tried to confirm it.
    pub fn is_tried(&self) -> bool {
        self.confirmed.is_some() || self.not_confirmed.is_some()
    }

    /// Whether more was found out than that it is a defect.
    pub fn is_explained(&self) -> bool {
        !self.variants.is_empty()
            || self.versions.is_some()
            || self.where_time_goes.is_some()
            || self.growth.is_some()
    }

    /// The report of an earlier triage, as that of this defect: it may have another number now, and
    /// so may the one that it is probably the same as.
    pub fn renumbered(&self, earlier: &str) -> String {
        let lines: Vec<&str> = earlier.lines().collect();
        let mut out = String::new();
        let mut index = 0;
        while index < lines.len() {
            if lines[index].starts_with(LIKE) {
                // The empty line behind it, too.
                index += 2;
                continue;
            }
            if let (FOUND_AS, Some(like)) = (lines[index], &self.like) {
                let _ = write!(out, "{LIKE}{:03} ({}).\n\n", like.number, like.because);
            }
            out += lines[index];
            out.push('\n');
            index += 1;
        }
        out
    }

    /// The report in Markdown of what this triage found out; `evidence` is the confirmed defect's
    /// own (`oracle::evidence`), if it is confirmed.
    pub fn markdown(&self, evidence: Option<&str>) -> String {
        let mut out = match evidence {
            Some(evidence) => format!("{}\n", evidence.trim_end()),
            None => markdown::unconfirmed(
                &self.title,
                self.confirmed_by_run,
                now(self.not_confirmed.as_ref()),
                &self.instance,
            ),
        };
        out.extend(self.pattern.as_ref().map(markdown::pattern));
        if !self.variants.is_empty() {
            out += &markdown::variants(
                self.variants.iter().filter_map(Known::now),
                self.limit_seconds,
            );
        }
        out += &markdown::explanations(
            now(self.versions.as_ref()),
            now(self.where_time_goes.as_ref()),
            now(self.growth.as_ref()),
        );
        // A string cannot fail to be written to.
        let _ = self.write_members(&mut out);
        out
    }

    /// Whether the triage or a run has confirmed it.
    pub fn is_confirmed(&self) -> bool {
        self.confirmed.is_some() || self.confirmed_by_run
    }

    /// The word for what is known of it: its class, or that only a run has confirmed it, or that
    /// nobody tried.
    pub fn label(&self) -> &'static str {
        match (&self.confirmed, &self.not_confirmed) {
            (None, _) if self.confirmed_by_run => "by the run",
            (None, None) => "not tried",
            (confirmed, _) => self.name_class(now(confirmed.as_ref())),
        }
    }

    /// The released interface has two words for the class that lists call `no answer`.
    fn name_class(&self, confirmed: Option<&Confirmed>) -> &'static str {
        let has_no_seeds = confirmed.is_some_and(|it| it.profile.seeds == 0);
        match self.severity.label_by(confirmed) {
            NO_ANSWER if has_no_seeds => "confirmed",
            NO_ANSWER => self.severity.label(),
            label => label,
        }
    }

    fn write_members(&self, out: &mut String) -> std::fmt::Result {
        if let Some(Like { number, because }) = &self.like {
            writeln!(out, "\n{LIKE}{number:03} ({because}).")?;
        }
        writeln!(out, "\n{FOUND_AS}\n")?;

        if self.members.iter().filter(|member| member.reduced.is_some()).count() > 1 {
            let explained =
                if self.pattern.is_some() { ", or the pattern explains them" } else { "" };
            writeln!(
                out,
                "After reduction, all of them are equal up to names and literals{explained}.\n"
            )?;
        }
        writeln!(out, "| instance | bytes | bytes, reduced | complexity | complexity, reduced |")?;
        writeln!(out, "| --- | ---: | ---: | ---: | ---: |")?;
        for Member { name, found, reduced, unfinished, .. } in &self.members {
            let name = plain_cell(name);
            let so_far = if *unfinished { " so far" } else { "" };
            let Size { bytes, complexity, .. } = found;
            match reduced {
                Some(reduced) => writeln!(
                    out,
                    "| {name} | {bytes} | {}{so_far} | {complexity} | {}{so_far} |",
                    reduced.bytes, reduced.complexity
                )?,
                None => writeln!(out, "| {name} | {bytes} | by the pattern | {complexity} | |")?,
            }
        }
        Ok(())
    }
}

fn now<T>(known: Option<&Known<T>>) -> Option<&T> {
    known?.now()
}

impl From<DefectReport> for Defect {
    fn from(report: DefectReport) -> Self {
        Defect {
            number: report.number,
            title: report.title,
            severity: report.severity,
            instance: report.instance,
            members: report.members,
            pattern: report.pattern,
            like: None,
            confirmed: report.confirmed.map(Known::Now),
            not_confirmed: report.not_confirmed.map(Known::Now),
            confirmed_by_run: report.confirmed_by_run,
            variants: report.variants.into_iter().map(Known::Now).collect(),
            limit_seconds: report.limit_seconds,
            versions: report.versions.map(Known::Now),
            where_time_goes: report.where_time_goes.map(Known::Now),
            growth: report.growth.map(Known::Now),
        }
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::defects::reports::issue::tests::confirmed;

    /// A defect that nobody tried to confirm, found as `name`.
    pub(crate) fn untried(number: usize, name: &str) -> Defect {
        let size = |bytes| Size { complexity: 3, tokens: 3, commands: 2, bytes };
        let member = Member {
            name: name.into(),
            path: format!("in/{name}.smt2"),
            found: size(443),
            reduced: Some(size(97)),
            unfinished: true,
            text: Some(String::new()),
        };
        Defect {
            number,
            title: "z3str3 may be slow".into(),
            severity: Severity::of(None, 0, 3, 1),
            instance: "(assert true)\n".into(),
            members: vec![member],
            pattern: None,
            like: None,
            confirmed: None,
            not_confirmed: None,
            confirmed_by_run: false,
            variants: Vec::new(),
            limit_seconds: 5.0,
            versions: None,
            where_time_goes: None,
            growth: None,
        }
    }

    #[test]
    fn a_timeout_keeps_its_released_label() {
        for (seeds, label) in [(10, "stable"), (0, "confirmed")] {
            let mut confirmed = confirmed("z3@5.4.1");
            confirmed.profile.seeds = seeds;
            let severity = Severity::of(Some(&confirmed), 0, 3, 1);

            let defect =
                Defect { severity, confirmed: Some(Known::Now(confirmed)), ..untried(1, "a") };
            assert_eq!(defect.label(), label);
        }
    }

    #[test]
    fn a_report_says_what_was_not_tried_what_was_not_finished_and_what_is_probably_the_same() {
        let like = Like { number: 1, because: "the same operators: `str.substr`".into() };
        let mut defect = Defect { like: Some(like), ..untried(2, "b") };
        defect.members.push(Member {
            name: "c".into(),
            unfinished: false,
            ..defect.members[0].clone()
        });
        insta::assert_snapshot!(defect.markdown(None), @r"
        # z3str3 may be slow

        **Not tried**: the triage was stopped before its confirmation finished.

        ```smt2
        (assert true)
        ```

        Probably the same as 001 (the same operators: `str.substr`).

        ## Found as

        After reduction, all of them are equal up to names and literals.

        | instance | bytes | bytes, reduced | complexity | complexity, reduced |
        | --- | ---: | ---: | ---: | ---: |
        | b | 443 | 97 so far | 3 | 3 so far |
        | c | 443 | 97 | 3 | 3 |
        ");
    }

    #[test]
    fn the_report_of_an_earlier_triage_names_defects_by_their_numbers_now() {
        let like =
            |number| Some(Like { number, because: "the same operators: `str.substr`".into() });
        let earlier = Defect { like: like(1), ..untried(2, "b") };
        let now = Defect { like: like(3), ..untried(4, "b") };
        let report = earlier.markdown(Some("# Evidence"));
        assert_eq!(now.renumbered(&report), report.replace("as 001", "as 003"));
        let alone = Defect { like: None, ..now.clone() };
        assert_eq!(
            now.renumbered(&alone.markdown(Some("# Evidence"))),
            now.markdown(Some("# Evidence"))
        );
        assert_eq!(alone.renumbered(&report), alone.markdown(Some("# Evidence")));
    }
}
