//! `mark`: records a decision on a defect, or takes it back.

use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context, bail, ensure};

use super::decisions::{self, DecisionsFile};
use crate::defects::cause::Identity;
use crate::defects::decisions::{Decision, Decisions, Original};
use crate::defects::results::{PathKind, name_of, parts_at};
use crate::report::history::History;
use crate::report::study::Study;
use crate::report::triages;
use msf_support::number::counted;
use msf_support::storage::RunDirectory;

#[derive(Clone, Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("decision").multiple(true).requires("path"), after_help = "\
Examples:
  mulstringfuzz mark nights/4/defects/001 --wont-fix \"bit-blasting is deliberate\"
  mulstringfuzz mark nights 7 --same-as 3      # the numbers of `report nights`
  mulstringfuzz mark                           # list all decisions")]
pub(crate) struct Mark {
    /// The folder of a defect or finding; or a run, triage, hunt or folder of nights
    #[arg(requires = "decision")]
    path: Option<PathBuf>,
    /// The defect's number in that run, triage, hunt or folder of nights
    number: Option<String>,
    /// Nobody will fix it, for this reason
    #[arg(long, value_name = "REASON", group = "decision")]
    #[arg(value_parser = clap::builder::NonEmptyStringValueParser::new())]
    wont_fix: Option<String>,
    /// It has the cause of this defect: a folder, or another number of the same list
    #[arg(long, value_name = "DEFECT", group = "decision")]
    same_as: Option<String>,
    /// It is reported at this address
    #[arg(long, value_name = "URL", group = "decision")]
    filed: Option<String>,
    /// Take back all decisions on it
    #[arg(long, group = "decision", conflicts_with_all = ["wont_fix", "same_as", "filed"])]
    undo: bool,
    #[command(flatten)]
    file: DecisionsFile,
}

impl Mark {
    pub(crate) fn run(&self, output: &mut dyn Write) -> anyhow::Result<()> {
        let file = self.file.locate();
        let is_url = |it: &str| it.starts_with("https://") || it.starts_with("http://");
        ensure!(
            self.filed.as_deref().is_none_or(is_url),
            "--filed needs a URL that begins with https://"
        );

        // The file is replaced as a whole, so its folder holds the lock against a second `mark`.
        let folder = File::open(file.with_file_name("."));
        let folder = folder.with_context(|| format!("{} is in no folder", file.display()))?;
        folder.lock()?;
        let decisions = if file.exists() {
            decisions::read(&file)
        } else {
            Decisions::parse(&file, String::new())
        }?;

        let Some(path) = &self.path else {
            for decision in decisions.all() {
                writeln!(output, "{}: {decision}", decision.title)?;
            }
            return Ok(writeln!(
                output,
                "{} in {}",
                counted(decisions.all().len(), "decision"),
                file.display()
            )?);
        };

        let defect = find_defect(path, self.number.as_deref())?;
        let (cause, title) = identify(&defect)?;
        let earlier = decisions.find(&cause).cloned();
        ensure!(
            !self.undo || earlier.is_some(),
            "{} has no decision on {}",
            file.display(),
            defect.display()
        );

        // A decision excuses what its own build fails on, so one on another build stays beside this.
        let old =
            earlier.as_ref().filter(|it| cause.build.is_none() || it.cause.build == cause.build);
        let mut decision = match old {
            Some(old) => old.clone(),
            None => Decision { title, cause: cause.clone(), ..earlier.clone().unwrap_or_default() },
        };
        decision.wont_fix =
            self.wont_fix.as_ref().map(|it| it.replace(['\r', '\n'], " ")).or(decision.wont_fix);
        decision.filed = self.filed.clone().or(decision.filed);
        decision.same_as = self.find_original(path, &cause, &decisions)?.or(decision.same_as);

        match old {
            _ if self.undo => decisions.remove(&cause),
            Some(old) => decisions.change(old, &decision),
            None => decisions.add(&decision),
        }?;
        let verb = if self.undo { "removed from" } else { "recorded in" };
        Ok(writeln!(output, "{}: {decision}\n{verb} {}", decision.title, file.display())?)
    }

    fn find_original(
        &self,
        path: &Path,
        cause: &Identity,
        decisions: &Decisions,
    ) -> anyhow::Result<Option<Original>> {
        let Some(other) = self.same_as.as_deref() else { return Ok(None) };
        let folder = match other.parse::<u32>() {
            Ok(number) if self.number.is_none() => path.with_file_name(format!("{number:03}")),
            Ok(_) => find_defect(path, Some(other))?,
            Err(_) => other.into(),
        };

        let (original, title) = identify(&folder)?;
        ensure!(
            !original.is_same_as(cause) && !decisions.find_original(&original).is_same_as(cause),
            "{} has this cause already: mark only one of the two, or --undo the other",
            folder.display()
        );
        Ok(Some(Original { title, cause: original }))
    }
}

/// The folder of the defect with this number in a list; without a number, the path itself.
fn find_defect(path: &Path, number: Option<&str>) -> anyhow::Result<PathBuf> {
    let Some(number) = number else { return Ok(path.to_owned()) };
    let number: usize =
        number.parse().with_context(|| format!("{number} is no defect's number"))?;

    let found = match PathKind::of(path) {
        PathKind::Folder if let Some(causes) = triages::list_causes(path) => {
            number.checked_sub(1).and_then(|it| Some(causes.get(it)?[0].folder.clone()))
        }
        PathKind::Folder => {
            let study = Study::read_defects(path)?;
            ensure!(
                !study.runs().any(|it| RunDirectory::is_in_use(&it.root)),
                "the numbers of {} may change while a night is running: name the defect's folder",
                path.display()
            );

            let none = Decisions::default();
            let history = History::of(&study, &none);
            history.causes.iter().find(|it| it.number == number).map(|it| it.first().folder.clone())
        }
        PathKind::Run | PathKind::Triage | PathKind::Hunt => {
            // A finding's number counts where no defect has it.
            let result = &parts_at(path)?[0];
            let mut parts = result.contents()?;
            for hunt in result.hunt()? {
                parts.extend(hunt.contents()?);
            }
            parts.into_iter().map(|it| it.path).find(|it| name_of(it).parse() == Ok(number))
        }
        _ => bail!("{} is no run, triage, hunt or folder of nights", path.display()),
    };
    found.with_context(|| format!("{} has no defect or finding {number:03}", path.display()))
}

fn identify(folder: &Path) -> anyhow::Result<(Identity, String)> {
    let is_defect = PathKind::of(folder) == PathKind::Defect;
    Identity::read_titled(folder).filter(|_| is_defect).with_context(|| {
        format!(
            "{} is not the folder of a defect or finding: name one, such as RUN/defects/001, or a \
             run and a number",
            folder.display()
        )
    })
}
