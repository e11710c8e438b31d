//! `report.md` of a defect: which sections it has, and in which order.

use std::fmt::{self, Write};

use super::explanation::where_time_goes;
use super::{DefectReport, Evidence, Member, PatternReport, evidence};
use crate::defects::excerpts::MOST_OF_FURTHER_SCRIPT;
use crate::defects::explain::variants::Variant;
use crate::defects::explain::{Advice, WhereTime};
use crate::defects::known;
use crate::defects::matrix::Matrix;
use crate::defects::oracle::comparison::{Comparison, Conclusion};
use msf_support::duration::round_seconds;
use msf_support::markdown::{Table, code, fenced, plain, plain_cell};
use msf_support::number::counted;

const NO_REFERENCE: &str = "This shows **no defect**, because no quick reference was named or \
                            found. The script may be hard for every solver, and its reduction may \
                            have changed its answer.";

impl DefectReport {
    pub(crate) fn markdown(&self) -> String {
        let advice = self.advise().map_or_default(|it| it + "\n\n");
        let cause = advice + &self.cause.markdown();
        let mut out = match (&self.evidence, &self.confirmed) {
            (Some(Evidence::Inputs(inputs)), Some(confirmed))
                if let Some(growth) = &self.cause.growth =>
            {
                format!(
                    "# {}\n\n{}\n`reduced.smt2` is that script. `triage` plots the times in \
                     `growth.svg`.\n\n{cause}\n{}",
                    plain(&self.title),
                    growth.markdown(&confirmed.target, &confirmed.reference),
                    evidence::runs(confirmed, inputs).trim_end()
                ) + "\n"
            }
            (Some(Evidence::Inputs(inputs)), Some(confirmed)) => {
                evidence::markdown(confirmed, inputs, Some(&cause))
            }
            (Some(Evidence::Markdown(text)), _) => format!("{}\n\n{cause}", text.trim_end()),
            _ if !self.has_reference => {
                let script = fenced("smt2", self.script.trim_end());
                format!("# {}\n\n{NO_REFERENCE}\n\n{script}\n{cause}", plain(&self.title))
            }
            _ => format!("{}\n{cause}", self.describe_unconfirmed()),
        };
        let sections = self.find_advice().into_iter().flat_map(Advice::list_sections);
        out.extend(sections.map(|it| format!("\n{it}")));
        out += &self.examples_section("##");
        out.extend(self.comparison.as_ref().map(compared));
        out.extend(self.pattern.as_ref().map(pattern));
        if !self.variants.is_empty() {
            out += &variants(self.variants.iter(), self.limit_seconds);
        }
        out += &explanations(self.versions_to_show().as_ref(), self.where_time_goes.as_ref());
        // A string cannot fail to be written to.
        let _ = self.write_members(&mut out);
        if self.as_found.text != self.script && self.as_found.text.len() <= MOST_OF_FURTHER_SCRIPT {
            out += &evidence::as_found(&self.as_found);
        }
        out
    }

    /// The beginning of a report that has no confirmation to show.
    fn describe_unconfirmed(&self) -> String {
        let by_run = if self.confirmed_by_run {
            "**Confirmed by the run**: see its report there. For the reduced script:\n\n"
        } else {
            ""
        };
        let state = match &self.not_confirmed {
            Some(refusal) => format!("**Not confirmed**: {}.", refusal.reason),
            None => {
                "**Not tried**: the triage was stopped before its confirmation finished.".into()
            }
        };
        let script = fenced("smt2", self.script.trim_end());
        format!("# {}\n\n{by_run}{state}\n\n{script}", plain(&self.title))
    }

    fn find_advice(&self) -> Option<&Advice> {
        self.cause.location.as_ref()?.advice.as_ref()
    }

    /// Sentences of Markdown on the axioms and queries of the user's script. They are private.
    pub(crate) fn advise(&self) -> Option<String> {
        let advice = self.find_advice()?.describe()?;
        let name = code(&self.members.first()?.name);
        Some(format!("Defect {:03} in {name}: {advice}", self.number))
    }

    /// An older version's unverified answer shows no regression.
    fn versions_to_show(&self) -> Option<Matrix> {
        let mut versions = self.versions.clone()?;
        if self.answer_verified == Some(false) {
            versions.rows.iter_mut().for_each(|row| row.regressed_on = None);
        }
        Some(versions)
    }

    /// The further examples under a heading of this level; nothing if there are none.
    pub(super) fn examples_section(&self, level: &str) -> String {
        if self.examples.is_empty() {
            return String::new();
        }

        let mut out = format!(
            "\n{level} Further examples\n\n{} scripts seem to have this cause. Each example below \
             fails in another place, may need other operators, and had only short runs.\n",
            self.members.len()
        );
        for example in &self.examples {
            let state = if example.reduced { "" } else { " (not reduced)" };
            let _ = writeln!(out, "\n{}{state}: {}.", plain(&example.name), example.symptom);
            if (1..=MOST_OF_FURTHER_SCRIPT).contains(&example.text.len()) {
                let _ = write!(out, "\n{}", fenced("smt2", example.text.trim_end()));
            }
        }
        out
    }

    fn write_members(&self, out: &mut String) -> fmt::Result {
        writeln!(out, "\n## Found as\n")?;
        if self.members.len() > 1 {
            writeln!(
                out,
                "The first is the one above. The others are in `witnesses/`, and were not \
                 confirmed one by one.\n"
            )?;
        }

        let table = Table::of(self.members.iter().zip(&self.cause.joined))
            .left("script", |(Member { name, is_part, is_stray, .. }, _)| match plain_cell(name) {
                name if *is_stray => format!("a step in reducing {name}"),
                name if *is_part => format!("a part of {name}"),
                name => name,
            })
            .right("bytes", |(member, _)| member.found.bytes)
            .right("reduced", |(Member { reduced, unfinished, .. }, _)| {
                let bytes = reduced.map_or("-".to_owned(), |size| size.bytes.to_string());
                if *unfinished { bytes + " so far" } else { bytes }
            })
            .left("certainty", |(_, joined)| joined.certainty)
            .left("why it belongs here", |(_, joined)| &joined.because);
        write!(out, "{table}")?;

        if self.cause.probable > 0 {
            let scripts = counted(self.cause.probable, "further script");
            writeln!(
                out,
                "\nThis is probably also the cause of {scripts}, by the search's own runs. Nothing \
                 else has shown that, and the target may answer such a script within the limit. \
                 `probable/` has a varied sample."
            )?;
        }
        Ok(())
    }
}

fn compared(comparison: &Comparison) -> String {
    let verdict = match comparison.conclude() {
        Conclusion::Significant => "The difference is significant.",
        Conclusion::UnstableInBoth => "The script is **unstable in both**.",
        Conclusion::InEveryForm => "Every form shows the difference.",
        Conclusion::NotSignificant => "The difference is not significant.",
    };
    format!("\n## Is it luck?\n\n{} {verdict}\n", plain(&comparison.to_string()))
}

fn pattern(pattern: &PatternReport) -> String {
    let further = match pattern.explains {
        0 => String::new(),
        1 => " It occurs in 1 further script.".to_owned(),
        count => format!(" It occurs in {count} further scripts."),
    };
    format!("{}.{further}\n", known::section(&pattern.text, pattern.slow, pattern.tried))
}

pub(crate) fn variants<'a>(
    variants: impl Iterator<Item = &'a Variant>,
    limit_seconds: f64,
) -> String {
    let table = Table::of(variants)
        .left("form", |it| plain_cell(it.name))
        .left("answer", |it| it.timed.answer.name())
        .right("CPU", |it| format!("{:.2} s", it.timed.cpu_seconds));
    let limit_seconds = round_seconds(limit_seconds);
    format!("\n## Equivalent forms\n\n{table}\nOne run each, {limit_seconds} s at most.\n")
}

/// A section for each of these that was measured.
fn explanations(versions: Option<&Matrix>, place: Option<&WhereTime>) -> String {
    let versions = versions.map(|versions| format!("## Other versions\n\n{}", versions.markdown()));
    let sections = [versions, place.map(where_time_goes)].into_iter().flatten();
    sections.fold(String::new(), |all, section| format!("{all}\n{}\n", section.trim_end()))
}
