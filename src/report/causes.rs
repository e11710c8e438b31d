//! The defects of all runs of a study, each cause once.

use std::path::PathBuf;

use super::history::{History, Sighting};
use super::study::{Distinct, Run, Study};
use crate::defects::cause::Identity;
use crate::defects::identity::{OfRun, group_across_runs};
use crate::defects::reports::{CauseReport, Doubt};
use crate::fuzzing::record::format::DefectState;
use msf_support::order::Order;

/// A defect of one run.
#[derive(Clone, Debug)]
pub(super) struct Reported<'a> {
    pub(super) run: &'a Run,
    pub(super) number: usize,
    /// The number of its cause on the page. Each of several runs counts from 1.
    pub(super) shown_as: usize,
    pub(super) script: &'a str,
    /// Where its report is.
    pub(super) folder: PathBuf,
    /// Its row in the run's triage, if there was one.
    pub(super) triaged: Option<&'a Distinct>,
    /// `None` in a run of format 1 or 2.
    pub(super) cause: Option<&'a CauseReport>,
}

impl Reported<'_> {
    pub(super) fn doubt(&self) -> Option<Doubt> {
        self.cause?.doubt
    }
}

/// Each cause, with the defects of all runs that found it.
pub(super) fn of(study: &Study) -> Vec<Vec<Reported<'_>>> {
    let mut defects: Vec<Reported<'_>> = study.runs().flat_map(of_run).collect();
    defects.order_by_key(|it| (it.doubt(), it.cause.map(|cause| cause.rank)));

    let compared: Vec<_> = defects
        .iter()
        .map(|it| OfRun {
            run: &it.run.root,
            target: &it.run.config.target,
            identity: Identity::of_defect(it.cause, it.script),
        })
        .collect();
    let is_single = study.runs().count() == 1;
    let show = |(cause, place): (&Vec<usize>, usize)| {
        let shown_as = if is_single { defects[cause[0]].number } else { place };
        cause.iter().map(|&it| Reported { shown_as, ..defects[it].clone() }).collect()
    };
    group_across_runs(&compared).iter().zip(1..).map(show).collect()
}

/// The slow causes of a history that are not fixed, under its numbers.
pub(super) fn of_history<'a>(history: &History<'a>) -> Vec<Vec<Reported<'a>>> {
    let mut causes = Vec::new();
    for cause in history.causes.iter().filter(|it| it.fixed.is_none()) {
        let find =
            |it: &Sighting<'a>| of_run(it.night).into_iter().find(|own| own.folder == it.folder);
        let defects = cause.sightings.iter().filter_map(find);
        causes.push(Vec::from_iter(defects.map(|it| Reported { shown_as: cause.number, ..it })));
    }

    causes.retain(|it| !it.is_empty());
    causes.order_by_key(|it| it[0].doubt());
    causes
}

/// The possible causes that triages list, but have not confirmed.
pub(super) fn unconfirmed(study: &Study) -> impl Iterator<Item = Reported<'_>> {
    study.runs().flat_map(|run| {
        let open = run.triaged.iter().flat_map(|it| &it.defects).filter(|it| !it.is_confirmed());
        open.map(move |it| Reported {
            run,
            number: it.number,
            shown_as: it.number,
            script: &it.script,
            folder: cluster(run, it),
            triaged: Some(it),
            cause: None,
        })
    })
}

fn cluster(run: &Run, defect: &Distinct) -> PathBuf {
    run.clusters.join(format!("{:03}", defect.number))
}

pub(super) fn of_run(run: &Run) -> Vec<Reported<'_>> {
    let listed: Vec<&Distinct> =
        run.triaged.iter().flat_map(|it| &it.defects).filter(|it| it.is_confirmed()).collect();
    let reported = |number: usize, script, folder| {
        let cause = run.causes.get(&number);
        let triaged = listed.iter().find(|it| it.number == number).copied();
        Reported { run, number, shown_as: number, script, folder, triaged, cause }
    };
    if run.counts_by_triage {
        return listed.iter().map(|it| reported(it.number, &it.script, cluster(run, it))).collect();
    }
    let folders = run.defects.iter().filter(|it| it.record.state == DefectState::Confirmed);
    let mut defects: Vec<_> = folders
        .map(|it| {
            reported(
                it.record.number as usize,
                it.reduced.as_ref().unwrap_or(&it.script),
                it.folder.clone(),
            )
        })
        .collect();
    defects.order_by_key(|defect| {
        // Before format 6, only the triage has the order.
        let in_triage = listed.iter().position(|it| it.number == defect.number);
        (defect.cause.map_or(0, |it| it.rank), in_triage.unwrap_or(usize::MAX))
    });
    defects
}
