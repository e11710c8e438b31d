//! Names of files, symbols, literals and a solver's messages that look like markup and commands: in
//! every page that a verb writes they stay text, and no shell runs them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};

use crate::support::shell_solver::{EXPERIMENT, program_without_real_solvers, solver_that};

/// A tag, a link, and two commands that leave a file in the folder where they run.
const EVIL: &str = "<evil>[a](evil)$(touch broken)`touch broken`";

fn files(folder: &Path) -> Vec<PathBuf> {
    let paths =
        fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// What of [`EVIL`] a reader of Markdown takes for markup. The page's commands are run in `folder`,
/// with `touch` as the only program on the path.
fn markup_in(page: &str, folder: &Path) -> Vec<String> {
    let (mut found, mut is_shell) = (Vec::new(), false);
    for event in Parser::new_ext(page, Options::ENABLE_TABLES) {
        match event {
            Event::Html(text) | Event::InlineHtml(text) if text.contains("<evil") => {
                found.push(text.to_string());
            }
            Event::Start(Tag::Link { dest_url, .. }) if &*dest_url == "evil" => {
                found.push("a link".to_owned());
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                is_shell = &*language == "sh";
            }
            Event::Text(commands) if is_shell => {
                let script = format!("PATH=/nowhere; touch() {{ : >\"$1\"; }}\n{commands}");
                Command::new("/bin/sh")
                    .args(["-c", &script])
                    .current_dir(folder)
                    .output()
                    .expect("a shell");
            }
            _ => is_shell = false,
        }
    }
    found
}

/// Runs the program with the words of `verb`, followed by `names` as they are.
fn succeed(folder: &Path, verb: &str, names: &[String]) {
    let mut command = program_without_real_solvers();
    command.current_dir(folder).args(verb.split_whitespace()).args(names);
    let ended = command.output().expect("the program starts");
    assert!(ended.status.success(), "{verb}: {}", String::from_utf8_lossy(&ended.stderr));
}

#[test]
fn hostile_text_stays_text_in_every_file_that_is_written() {
    let scratch = tempfile::tempdir().expect("a scratch folder");
    let folder = scratch.path();
    assert_eq!(markup_in(&format!("{EVIL}\n```sh\necho \"{EVIL}\"\n```\n"), folder).len(), 2);
    fs::remove_file(folder.join("broken")).expect("the test notices a command that is run");

    let ready = "echo sat; if grep -q get-model \"$1\"; then echo '()'; fi";
    let mine = format!(
        "if grep -q 'str.prefixof' \"$1\" && grep -qF '<evil>' \"$1\"; then echo 'out of memory'; \
         exit 1; fi
         if grep -q str.suffixof \"$1\"; then printf '%s\\n' 'Fatal failure {EVIL}' '```' '{EVIL}' \
         >&2; kill -SEGV $$; fi
         if grep -q str.contains \"$1\"; then echo '(error \"{EVIL}\")'; exit; fi
         if grep -q 'str.<=' \"$1\"; then echo unsat; exit; fi
         {ready}"
    );
    let profiles = solver_that(folder, "mine", &mine) + &solver_that(folder, "other", ready);
    fs::write(folder.join("own.toml"), profiles).expect("a file");
    fs::create_dir(folder.join("seeds")).expect("a folder");
    let symbol = format!("|{EVIL}\n```\n{EVIL}|");
    for (number, operator) in
        ["str.prefixof", "str.suffixof", "str.contains", "str.<=", "unknown"].iter().enumerate()
    {
        let text = format!(
            "(declare-const {symbol} String)\n(assert ({operator} {symbol} \"{EVIL}\"))\n\
             (check-sat)\n"
        );
        fs::write(folder.join(format!("seeds/{number}'{EVIL}.smt2")), text).expect("a file");
    }
    let pair = "--profiles own.toml --target mine --reference other --limit 5s --confirm-limit 5s";
    let both = "--profiles own.toml --solver mine --solver other --limit 5s";
    for (name, verb) in [
        (
            "run",
            format!(
                "fuzz {pair} --seeds seeds --variant no-coverage --pop 4 --generations 0 \
                 --no-learn --no-triage"
            ),
        ),
        ("triage", format!("triage seeds {pair} --no-explain")),
        ("hunt", format!("hunt --seeds seeds --strategy none {both}")),
        ("matrix", format!("matrix seeds {both}")),
        ("report", "report".to_owned()),
    ] {
        let input = (name == "report").then(|| format!("run{EVIL}"));
        let names: Vec<String> =
            input.into_iter().chain(["--out".to_owned(), format!("{name}{EVIL}")]).collect();
        succeed(folder, &verb, &names);
    }

    assert!(folder.join(format!("run{EVIL}/defects/001/report.md")).is_file());

    let arms = format!(
        "name = \"only\", label = \"{EVIL}\" }}, {{ name = \"second\", label = \"2{EVIL}\""
    );
    let experiment = EXPERIMENT
        .replace("Tiny", EVIL)
        .replace("name = \"only\"", &arms)
        .replace("[\"results\"]", "[\"results\", \"comparison\", \"relative\"]")
        .replace("\"1s\"", "\"80ms\"");
    fs::write(folder.join("tiny.toml"), experiment).expect("a file");
    for verb in
        ["experiment run tiny.toml --profiles own.toml --out", "experiment tables --out", "report"]
    {
        succeed(folder, verb, &[format!("experiment{EVIL}")]);
    }

    let (mut pages, mut wrong) = (0, Vec::new());
    for file in files(folder) {
        let text = fs::read_to_string(&file).unwrap_or_default();
        let is_markup = match file.extension().and_then(|ending| ending.to_str()) {
            Some("md") => !markup_in(&text, folder).is_empty(),
            Some("html" | "svg" | "xml") => text.contains("<evil"),
            _ => continue,
        };
        pages += usize::from(text.contains("evil"));
        if fs::remove_file(folder.join("broken")).is_ok() || is_markup {
            let lines: Vec<&str> = text.lines().filter(|line| line.contains("<evil")).collect();
            wrong.push(format!("== {}\n{}", file.display(), lines.join("\n")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(pages > 5, "{pages}");
}
