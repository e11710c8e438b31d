//! Files as people save them, in every reader.

use crate::support::folder::{Folder, has};

const SCRIPT: &str = "; a script\n(declare-const n Int)\n(assert (> n 1))\n(check-sat)\n";

fn as_windows_saves(text: &str) -> Vec<u8> {
    format!("\u{feff}{}", text.replace('\n', "\r\n"))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect()
}

#[test]
fn every_reader_takes_compression_and_utf_16_with_its_mark_only() {
    let folder = Folder::new(SCRIPT, &["z3str3", "cvc4"]);
    for (text, code, command) in [
        (SCRIPT, 0, "convert --dialect smtlib-2.6 file"),
        (SCRIPT, 0, "similarity a.smt2 file"),
        ("sat\n((n 2))\n", 0, "eval a.smt2 --model file"),
        ("(define-fun p ((x Int)) Bool (> x 1))\n", 2, "reduce a.smt2 --keep crash --known file"),
        ("seed = 1\nlimit = \"soon\"\n", 2, "fuzz --config file --out r"),
        ("title = \"t\"\nnosuch = 1\n", 2, "experiment run ./file"),
        ("[[solver]]\nlike = \"nosuch\"\n", 2, "solvers --profiles file"),
    ] {
        folder.write("file", text);
        let clean = folder.ends(code, command);

        folder.write("file", as_windows_saves(text));
        assert_eq!(folder.ends(code, command).replace('\r', ""), clean);

        folder.write("file.zst", zstd::encode_all(text.as_bytes(), 1).expect("bytes"));
        let of_compressed = folder.ends(code, &format!("{command} ").replace("file ", "file.zst "));
        assert_eq!(of_compressed.replace("file.zst", "file"), clean);

        folder.write("file", &as_windows_saves(text)[2..]);
        let refused = folder.command(command).output().expect("the program starts");
        assert_eq!(refused.status.code(), Some(2), "{command}");
        has(
            &String::from_utf8_lossy(&refused.stderr),
            &["file:1:2: found a zero byte", "as UTF-8"],
        );
    }
}

#[test]
fn a_folder_gives_all_its_scripts_and_their_names_stay_text() {
    let folder = Folder::new(SCRIPT, &["z3str3"]);
    for name in ["B.SMT2", "c.smt", "=2+3.smt2", "notes.txt", "._c.smt"] {
        folder.write(&format!("in/{name}"), SCRIPT);
    }
    folder.write("in/d.smt2.zst", zstd::encode_all(SCRIPT.as_bytes(), 1).expect("bytes"));
    has(
        &folder.run("matrix in --solver z3str3 --limit '1 min' --out m"),
        &["| B | sat", "| c | sat", "| d | sat", "1 file skipped", "60 s"],
    );
    for table in ["m/matrix.csv", "m/runs.csv"] {
        has(&folder.read(table), &["\n'=2+3,"]);
    }
    folder.run("convert in --dialect smtlib-2.6 --out plain");
    assert_eq!(folder.read("plain/d.smt2"), folder.read("plain/c.smt"));
}

#[test]
fn a_conversion_that_can_change_the_meaning_warns() {
    for (literal, warning) in [("ü", "non-ASCII"), ("\\x41", "--from")] {
        let folder = Folder::new(&format!("(assert (= 1 (str.len \"{literal}\")))"), &[]);
        has(&folder.run("convert -q a.smt2 --dialect smtlib-2.6"), &["warning: a.smt2", warning]);
    }
}
