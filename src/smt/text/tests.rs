use std::io::{Read, Write};

use super::*;

const CLEAN: &str = "; café\n(assert (= s \"a;\r\u{a0}b\"))\n(check-sat)\n";

fn read(bytes: impl Into<Vec<u8>>, syntax: Syntax) -> Result<String, String> {
    cleaned(&unpacked(bytes.into()).map_err(|it| it.to_string())?, "f", syntax)
        .map_err(|it| it.to_string())
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn every_saved_form_gives_the_clean_text() {
    let mut forms: Vec<Vec<u8>> = vec![
        CLEAN.replace('\n', "\r").into(),
        CLEAN.replace("= s", "=\u{a0}\u{200b}s").into(),
        [b"; caf\xe9", &CLEAN.as_bytes()[7..]].concat(),
    ];
    for text in [CLEAN.to_owned(), format!("\u{feff}{CLEAN}")] {
        forms.push(text.encode_utf16().flat_map(u16::to_le_bytes).collect());
        forms.push(text.encode_utf16().flat_map(u16::to_be_bytes).collect());
        forms.push(text.chars().map(u32::from).flat_map(u32::to_le_bytes).collect());
        forms.push(text.into());
    }
    for form in forms {
        for saved in [gzip(&form), zstd::encode_all(&form[..], 1).unwrap(), form] {
            assert_eq!(read(saved, Syntax::SmtLib).as_deref(), Ok(CLEAN));
        }
    }
}

#[test]
fn a_fence_goes_and_the_lines_keep_their_numbers() {
    assert_eq!(
        read(format!("It “hangs”:\n```smt2\n{CLEAN}```\nThanks"), Syntax::SmtLib),
        Ok(format!("\n\n{CLEAN}"))
    );
    assert_eq!(
        read(*b"```toml\ra = \"\\\"\" # \xe9\r```", Syntax::Settings).unwrap(),
        "\na = \"\\\"\" # é\n"
    );
    let in_literal = "(echo \"\n```\n\")";
    assert_eq!(read(in_literal, Syntax::SmtLib).unwrap(), in_literal);
}

#[test]
fn a_refusal_names_its_cause() {
    let too_large =
        zstd::encode_all(io::repeat(b' ').take((compression::MOST_MEBIBYTES << 20) + 1), 1)
            .unwrap();
    for (bytes, cause) in [
        ("\n(= s “a”)".as_bytes(), "f:2:6: found a smart quote"),
        (b"(= s \"\xe9\")", "Latin-1"),
        (b"```\na\n```\n```\nb\n```", "f:4:1: found a second Markdown code block"),
        (b"\xff\xfe(\0a", "UTF-16"),
        (b"\xfd7zXZ\0", "xz"),
        (&gzip(CLEAN.as_bytes())[..20], "cut off"),
        (&too_large, "256 MiB"),
    ] {
        let refusal = read(bytes, Syntax::SmtLib).unwrap_err();
        assert!(refusal.contains(cause), "{refusal}");
    }
}
