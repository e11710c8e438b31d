use std::io::{Read, Write};

use super::*;

const CLEAN: &str = "; café\n(assert (= s \"a;\r\u{a0}b\"))\n(check-sat)\n";

/// `(check-sat)` and a line end, as liblzma compresses them.
const XZ: &[u8] = b"\
    \xfd\x37\x7a\x58\x5a\x00\x00\x04\xe6\xd6\xb4\x46\x02\x00\x21\x01\x16\x00\x00\x00\x74\x2f\xe5\
    \xa3\x01\x00\x0b\x28\x63\x68\x65\x63\x6b\x2d\x73\x61\x74\x29\x0a\x00\x6e\xc4\xcf\xb4\x89\x33\
    \xd8\xa6\x00\x01\x24\x0c\xa6\x18\xd8\xd8\x1f\xb6\xf3\x7d\x01\x00\x00\x00\x00\x04\x59\x5a";

fn read(file: &str, bytes: &[u8]) -> Result<String, String> {
    let syntax = if file == "settings" { Syntax::Settings } else { Syntax::SmtLib };
    let bytes = read_bytes(Path::new(file), bytes).map_err(|it| it.to_string())?;
    decode(&bytes, file, syntax).map_err(|it| it.to_string())
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn assert_refused(file: &str, bytes: &[u8], cause: &str) {
    let refusal = read(file, bytes).unwrap_err();
    assert!(refusal.contains(cause), "{refusal}");
}

#[test]
fn every_saved_form_gives_the_clean_text() {
    let marked = format!("\u{feff}{CLEAN}");
    let forms: [Vec<u8>; 4] = [
        CLEAN.into(),
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        marked.into(),
    ];

    for form in forms {
        assert_eq!(read("f", &form).as_deref(), Ok(CLEAN));
        assert_eq!(read("f.GZ", &gzip(&form)).as_deref(), Ok(CLEAN));
        assert_eq!(read("f.zst", &zstd::encode_all(&form[..], 1).unwrap()).as_deref(), Ok(CLEAN));
    }
}

#[test]
fn all_streams_of_an_xz_file_are_read() {
    assert_eq!(read("f.xz", &XZ.repeat(2)), Ok("(check-sat)\n".repeat(2)));
}

#[test]
fn a_large_file_is_refused_unread_and_an_endless_stream_at_the_limit() {
    let file = tempfile::NamedTempFile::new().unwrap();
    file.as_file().set_len(MOST_BYTES + 1).unwrap();

    let of_file = read_bytes(file.path(), io::empty());
    let of_stream = read_bytes(Path::new("-"), io::repeat(b' '));
    for refusal in [of_file, of_stream] {
        assert!(refusal.is_err_and(|it| it.to_string().contains("256 MiB")));
    }
}

#[test]
fn a_log_is_refused_at_its_first_script_beyond_the_limit() {
    let log = "(check-sat)( exit ) ; exit\n".repeat(log::MOST_SCRIPTS);

    assert!(read("f", log.as_bytes()).is_ok());
    assert_refused("f", (log + "(exit)").as_bytes(), "f:100001:2: found the end of one script");
}

#[test]
fn an_odd_byte_in_a_comment_is_harmless() {
    for (file, bytes) in [
        ("f", &b"(echo \"\\\") ; \"caf\xe9\r\n(check-sat)"[..]),
        ("settings", b"a = \"\\\"\" # it's \xe9\r\nb = 1"),
    ] {
        assert_eq!(read(file, bytes).unwrap(), String::from_utf8_lossy(bytes));
    }
}

#[test]
fn an_odd_byte_elsewhere_is_refused() {
    assert_refused(
        "f",
        b"; caf\xe9\n(assert \";\xe9\")",
        "f:2:11: found a byte that is not UTF-8, expected text; save the file as UTF-8",
    );
    for (file, bytes) in [
        ("f", &b"(assert |;\xe9|)"[..]),
        ("f", b"(assert caf\xe9)"),
        ("f", b"(assert (Contains x \"\\\";\xe9\"))"),
        ("settings", b"a = \"\"\"a \" # \xe9\"\"\""),
        ("settings", b"caf\xe9 = 1"),
    ] {
        assert_refused(file, bytes, "not UTF-8");
    }
    assert_refused("f", b"\xff\xfe(\0a", "not UTF-16LE");
}

#[test]
fn a_replacement_character_that_was_saved_so_is_text() {
    let text = "(assert |\u{fffd}|)";
    assert_eq!(read("f", text.as_bytes()).as_deref(), Ok(text));
}

#[test]
fn wide_encodings_are_never_guessed() {
    for (file, text) in [("f", "; (check-sat)"), ("f", "(check-sat)"), ("settings", "# a = 1")] {
        let marked = format!("\u{feff}{text}");
        let forms: [Vec<u8>; 5] = [
            text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            text.chars().map(u32::from).flat_map(u32::to_le_bytes).collect(),
            marked.chars().map(u32::from).flat_map(u32::to_le_bytes).collect(),
            marked.chars().map(u32::from).flat_map(u32::to_be_bytes).collect(),
        ];

        for form in forms {
            assert_refused(file, &form, "found a zero byte");
        }
    }
}

#[test]
fn a_refusal_names_its_cause() {
    let blanks = io::repeat(b' ').take(MOST_BYTES + 1);
    let too_large = zstd::encode_all(blanks, 1).unwrap();

    for (file, bytes, cause) in [
        ("f", "\n(= s “a”)".as_bytes(), "f:2:6: found a smart quote"),
        ("f", "(=\u{a0}s t)".as_bytes(), "f:1:3: found the invisible character U+00A0"),
        ("f", b"; a\r(check-sat)\r", "f:1:4: found a CR"),
        ("settings", b"# a\rb = 1\r", "settings:1:4: found a CR"),
        ("f", &gzip(CLEAN.as_bytes()), "must end in .gz"),
        ("f.gz", CLEAN.as_bytes(), "not compressed as its name says"),
        ("f.gz", &gzip(CLEAN.as_bytes())[..20], "cut off"),
        ("f.xz", CLEAN.as_bytes(), "not compressed as its name says"),
        ("f.xz", &XZ[..XZ.len() - 1], "cut off"),
        ("f.zst", &too_large, "256 MiB"),
    ] {
        assert_refused(file, bytes, cause);
    }
}
