//! Everything that is needed to run it again: commands, configurations, versions, seeds, and where
//! the raw files are.

use std::path::Path;

use maud::{Html, html};

use super::defects::copyable;
use crate::defects::reports::links::link_between;
use crate::report::escape::join;
use crate::report::study::{Experiment, Run, Study};
use msf_support::shell::quote;
use msf_support::storage::names;

/// Files of a run that a reader may want.
const FILES: [&str; 14] = [
    names::CONFIG,
    names::ENVIRONMENT,
    names::EVALUATIONS,
    names::GENERATIONS,
    names::FRONT,
    names::RESULT_SET,
    names::CENSUS,
    names::SUMMARY,
    names::COVERAGE,
    names::TRACEFILE,
    names::POPULATION,
    names::DEFECTS,
    names::CANDIDATES,
    names::LOG,
];

/// The section's content. `page` is the folder of the page, to which links are relative.
pub(super) fn render(study: &Study, page: &Path) -> Html {
    html! {
        @for Experiment { path, text, .. } in &study.experiments {
            h3 { (path.display()) }
            (copyable("toml", text))
        }
        @for run in study.runs() { (render_run(run, page)) }
    }
}

fn render_run(run: &Run, page: &Path) -> Html {
    let state = run.summary.as_ref().map_or("not finished", |summary| summary.stop_reason.as_str());
    let files = FILES.iter().filter_map(|name| link_to(page, &run.root, name, name));
    // The file of an earlier format may lack the variant and the further references.
    let whole = run.config.screening.and_then(|_| run.config.to_toml().ok());

    html! {
        details.fold {
            summary {
                b { (run.label) } ": " (run.variant()) ", seed " (run.config.seed)
                ", stopped by: " (state)
            }
            p { "Files: " (join(files, " ")) " " }
            p { "Command line:" }
            @if let Some(environment) = &run.environment {
                (copyable("shell", join(environment.command.iter().map(|word| quote(word)), " ")))
                p { "Versions and machine (environment.json):" }
                (copyable("json", serde_json::to_string_pretty(environment).unwrap_or_default()))
            } @else {
                p.missing {
                    "It was not recorded: the run was killed before it wrote environment.json."
                }
            }
            p {
                "Configuration; saved as config.toml, "
                code { "mulstringfuzz fuzz --config config.toml --out NEW" } " runs it again:"
            }
            (copyable("toml", whole.as_ref().unwrap_or(&run.config_text)))
        }
    }
}

/// A link from the page in the folder `page` to a file in `folder`, if that exists.
pub(super) fn link_to(page: &Path, folder: &Path, file: &str, text: &str) -> Option<Html> {
    let target = || link_between(page, folder, file);
    folder.join(file).exists().then(|| html! { a href=(target()) { (text) } })
}
