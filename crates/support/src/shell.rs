//! Words for a POSIX shell, in the scripts and commands that we write. `shlex::split` reads them.

/// The word, in single quotes unless the shell takes it as it is.
///
/// `shlex` would also quote `=`, `,` and `%`. That would change the labels of solvers in stored
/// results, such as `z3 rewriter.flat=false`, and most commands that we print.
pub fn quote(word: &str) -> String {
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_./=:@+,%".contains(c);
    if !word.is_empty() && word.chars().all(plain) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_survive_the_shell() {
        assert_eq!(["/a/b-1.toml", "a=b/c.smt2"].map(quote), ["/a/b-1.toml", "a=b/c.smt2"]);
        assert_eq!(["a b", "it's", "$(x)", ""].map(quote), ["'a b'", r"'it'\''s'", "'$(x)'", "''"]);
    }

    #[test]
    fn quoted_words_are_read_back() {
        for word in ["a b", "it's", "$(x)", "", "\t", "a\\b", "\"", "ü", "#a"] {
            assert_eq!(shlex::split(&format!("x {} y", quote(word))).unwrap(), ["x", word, "y"]);
        }
    }
}
