//! How long the solvers take on the result sets: the distribution of times (the paper's Fig. 3) and
//! the cactus plot.

use super::{LEAST, arm_stroke, distinct_limits, line_entry, pooled, seconds_list};
use crate::fuzzing::record::format::ResultRow;
use crate::report::figure::canvas::Drawing;
use crate::report::figure::chart::{Axis, Chart, Entry, Swatch};
use crate::report::figure::palette::{Ink, Stroke, dash};
use crate::report::figure::scale::{Layout, Scale, short};
use crate::report::figure::{Data, Figure};
use crate::report::series::{cactus, cdf, cdf_line};
use crate::report::study::{Arm, Run, Study};
use msf_solvers::evaluate::evaluation::SKIPPED;
use msf_support::number::counted;

/// The result sets of an arm's runs, pooled, and the longest limit at which they were measured.
struct Pool {
    members: Vec<ResultRow>,
    limit: f64,
}

impl Pool {
    fn of(arm: &Arm) -> Self {
        // Times at different limits do not pool: what is unsolved at the lower one might be solved
        // at the higher.
        let again = arm.runs.iter().any(|run| !run.result_set.is_empty());
        let runs = arm.runs.iter().filter(|run| !again || !run.result_set.is_empty());
        let members: Vec<ResultRow> = runs.flat_map(Run::results).collect();
        let limit = members.iter().map(|member| member.limit_seconds).fold(LEAST, f64::max);
        Pool { members, limit }
    }

    fn target(&self) -> Vec<f64> {
        let solved = self.members.iter().filter(|member| member.target_solved());
        solved.map(|member| member.target_seconds.max(LEAST)).collect()
    }

    fn reference(&self) -> Vec<f64> {
        let solved = self.members.iter().filter(|member| member.reference_solved());
        solved.map(|member| member.reference_seconds.max(LEAST)).collect()
    }
}

fn pools(study: &Study) -> Vec<Pool> {
    study.arms.iter().map(Pool::of).collect()
}

fn lack(pools: &[Pool]) -> Option<String> {
    let empty = pools.iter().all(|pool| pool.members.is_empty());
    empty.then(|| "No run has a population yet, so there is no result set to time.".into())
}

/// What a reader must know of the times of a search that gives scripts up early.
pub(in crate::report) fn given_up(study: &Study) -> &'static str {
    if study.runs().any(|run| run.config.screens) {
        "The search stops most solver runs early, and these count as unsolved. Its times may lack \
         a solver's start, and plots of both solvers have only the scripts that both ran."
    } else if study.runs().any(|run| run.config.variant.screens()) {
        "The search stopped the reference after an eighth of the limit, and then the target too: \
         such runs count as unsolved, although more time might have been enough."
    } else {
        ""
    }
}

/// Where the times come from, in words.
pub(in crate::report) fn source(study: &Study) -> String {
    let measured = study.runs().filter(|run| !run.result_set.is_empty()).count();
    let limits = seconds_list(&limits(&pools(study)));
    let whence = if measured == 0 {
        "the times are those of the search".to_owned()
    } else if measured == study.runs().count() {
        "both solvers ran again on every script of the result sets".to_owned()
    } else {
        format!(
            "both solvers ran again on the result sets of {}; arms without such a run use the \
             times of the search, and the other arms use only such runs",
            counted(measured, "run")
        )
    };
    let is_cut = study.runs().any(|run| run.result_set.is_empty() && run.config.variant.screens());
    let cut = if is_cut { given_up(study) } else { "" };
    format!(
        "The result sets are the final populations of {}. The limit is {limits} of CPU time, and \
         {whence}. {cut}",
        pooled(study)
    )
}

fn reference_stroke(arm: usize) -> Stroke {
    Stroke { opacity: 0.75, ..Stroke::solid(Ink::Series(arm), 1.1).dashed(dash(arm)) }
}

/// The distribution of the target's times.
pub(super) fn cdf_figure(study: &Study, width: f64) -> Figure {
    let pools = pools(study);
    let (target, _) = study.short_solvers();
    Figure {
        name: "cdf".into(),
        title: "Distribution of the target's solving times".into(),
        caption: format!(
            "The share of the result set that {target} answers within a given time, as in the \
             paper's Fig. 3. A lower curve means harder scripts, and what it lacks at the dashed \
             line is not answered within the limit."
        ),
        drawing: lack(&pools).map_or_else(|| Ok(draw_cdf(study, &pools, width)), Err),
        data: data(study, &pools),
    }
}

fn draw_cdf(study: &Study, pools: &[Pool], width: f64) -> Drawing {
    let times = pools.iter().flat_map(|pool| pool.target().into_iter().chain([pool.limit]));
    let x = Axis::new("CPU time of the target [s]", Scale::logarithmic(times));
    let y = Axis::new(
        "share of the result set solved",
        Scale { layout: Layout::Linear, low: 0.0, high: 1.0 },
    );
    let legend: Vec<Entry> =
        study.arms.iter().enumerate().map(|(number, arm)| line_entry(number, &arm.label)).collect();
    let start = x.scale.low;
    let chart = Chart::new(width, &x, &y, &legend);
    for limit in limits(pools) {
        chart.vertical(limit, &format!("limit {} s", short(limit)));
    }
    for (arm, pool) in pools.iter().enumerate().filter(|(_, pool)| !pool.members.is_empty()) {
        let line = cdf_line(&cdf(&pool.target(), pool.members.len()), start, pool.limit);
        chart.line(&line, arm_stroke(arm));
    }
    chart.finish()
}

fn limits(pools: &[Pool]) -> Vec<f64> {
    distinct_limits(pools.iter().map(|pool| pool.limit))
}

/// The cactus plot of both solvers.
pub(super) fn cactus_figure(study: &Study, width: f64) -> Figure {
    let mut pools = pools(study);
    let lack = lack(&pools);
    // A reference has not failed on what it was never asked.
    for pool in &mut pools {
        pool.members.retain(|member| member.reference_result != SKIPPED);
    }
    let (target, reference) = study.short_solvers();
    Figure {
        name: "cactus".into(),
        title: "Scripts solved by target and reference".into(),
        caption: format!(
            "A point at n gives the time within which a solver answers each of its n easiest \
             scripts of the result set. Thick lines are {target} and thin lines {reference}; a \
             line that ends early leaves more scripts unsolved."
        ),
        drawing: lack.map_or_else(|| Ok(draw_cactus(study, &pools, width)), Err),
        data: data(study, &pools),
    }
}

fn draw_cactus(study: &Study, pools: &[Pool], width: f64) -> Drawing {
    let times = pools
        .iter()
        .flat_map(|pool| pool.target().into_iter().chain(pool.reference()).chain([pool.limit]));
    let y = Axis::new("CPU time per script [s]", Scale::logarithmic(times));
    let counts = pools.iter().map(|pool| pool.members.len() as f64);
    let x = Axis::new("scripts solved [count]", Scale::linear_up_to(counts));

    let (target, reference) = study.short_solvers();
    let ink = if study.compares() { Ink::Text } else { Ink::Series(0) };
    let solvers =
        [(arm_stroke(0), target), (reference_stroke(0), reference)].map(|(stroke, name)| Entry {
            swatch: Swatch::Line(Stroke { ink, ..stroke }),
            label: name.to_owned(),
        });
    let arms = study.arms.iter().enumerate().filter(|_| study.compares());
    let legend: Vec<Entry> =
        arms.map(|(number, arm)| line_entry(number, &arm.label)).chain(solvers).collect();

    let chart = Chart::new(width, &x, &y, &legend);
    for limit in limits(pools) {
        chart.horizontal(limit, &format!("limit {} s", short(limit)));
    }
    for (arm, pool) in pools.iter().enumerate() {
        chart.line(&cactus(&pool.reference()), reference_stroke(arm));
        chart.line(&cactus(&pool.target()), arm_stroke(arm));
    }
    chart.finish()
}

fn data(study: &Study, pools: &[Pool]) -> Data {
    let arms = study.arms.iter().zip(pools);
    Data::default()
        .fill(arms.flat_map(|(arm, pool)| pool.members.iter().map(move |it| (arm, it))))
        .store("arm", |(arm, _)| &arm.name)
        .store("id", |(_, it)| it.id)
        .store("limit_seconds", |(_, it)| it.limit_seconds)
        .store("target_result", |(_, it)| &it.target_result)
        .store("target_seconds", |(_, it)| it.target_seconds)
        .store("reference_result", |(_, it)| &it.reference_result)
        .store("reference_seconds", |(_, it)| it.reference_seconds)
        .finish()
}
