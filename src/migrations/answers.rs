//! Before format 8, only `suspects.csv` had the suspects, and only `hunt.json` the findings.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::defects::hunt::findings::{Details, Fact, Report, Sighting};
use crate::defects::hunt::outcome::{Defect, Outcome, Seen, names as hunt_names, read_outcome};
use crate::defects::hunt::unchecked::SuspectRow;
use crate::defects::oracle::correctness::programs;
use crate::defects::oracle::model::remove_printing;
use crate::defects::shape::shape;
use crate::defects::store::{AnswerFact, Source, Store, Suspect};
use msf_smt::smtlib::parser::{ParseOptions, parse_lenient};
use msf_support::storage::{RecordError, names, read_rows};

/// Gives the store of a run the suspects and findings that only its folders have.
pub(crate) fn complete_answers(store: &mut Store, root: &Path) -> Result<(), RecordError> {
    if store.has_answers() {
        return Ok(());
    }

    let dialect = store.setting().dialect;
    for row in read_suspects(root)? {
        let name = row.name();
        let Ok(text) = fs::read_to_string(root.join(&name)) else { continue };

        let source = Source::Search(row);
        let suspect = Suspect { name, source, text, dialect, grown: None, is_generated: false };
        store.add_suspect(suspect);
    }

    let outcome = read_outcome(root)?;
    add_findings(store, &outcome, &root.join(names::HUNT));
    if !outcome.tally.asked.is_empty() {
        store.note_answer(AnswerFact::Counted(Box::new(outcome.tally)));
    }
    Ok(())
}

/// Adds the findings of the hunt in `folder`. Their files stay as they are, so an unfinished one
/// keeps its number too.
pub(crate) fn add_findings(store: &mut Store, outcome: &Outcome, folder: &Path) {
    let mut note = |fact| drop(store.note_answer(AnswerFact::Found(fact)));

    for (position, defect) in outcome.defects.iter().enumerate() {
        let sight = |kind, place, seed| Sighting {
            kind,
            programs: programs(&defect.solvers),
            place,
            seed,
            script: 0,
        };

        // Only `seen` has the place of a crash. The number keeps two findings of one seed apart.
        let kind = defect.found_as.unwrap_or(defect.kind);
        note(Fact::Reported(Box::new(Report {
            sighting: sight(kind, defect.number.clone(), defect.seed.clone()),
            defect: Defect { unfinished: false, ..with_shape(defect, folder) },
            files: BTreeMap::new(),
            details: Details::default(),
            progress: None,
        })));

        for seen in outcome.seen.iter().filter(|it| it.defect == defect.number) {
            let Seen { kind, place, seed, .. } = seen.clone();
            note(Fact::Repeated(sight(kind, place, seed), position));
        }
    }
}

/// Format 1 has no shapes, by which a defect is recognised when it is found again.
fn with_shape(defect: &Defect, folder: &Path) -> Defect {
    let mut defect = defect.clone();
    if defect.shape.is_empty()
        && let Ok(text) = fs::read_to_string(defect.folder(folder).join(hunt_names::REDUCED))
        && let Ok(mut script) = parse_lenient(&text, "", &ParseOptions::default())
    {
        remove_printing(&mut script);
        defect.shape = format!("{:032x}", shape(&script));
    }
    defect
}

/// Those of the run in `root`, in the order in which they were found.
pub(super) fn read_suspects(root: &Path) -> Result<Vec<SuspectRow>, RecordError> {
    read_rows(&root.join(names::SUSPECT_TABLE))
}
