//! A user's label or title, in which `$…$` is math: as LaTeX, and as plain text.

/// Letters that `pdflatex` sets only as commands of math.
const SYMBOLS: [(char, &str); 24] = [
    ('α', "alpha"),
    ('β', "beta"),
    ('γ', "gamma"),
    ('δ', "delta"),
    ('Δ', "Delta"),
    ('ε', "epsilon"),
    ('η', "eta"),
    ('θ', "theta"),
    ('λ', "lambda"),
    ('μ', "mu"),
    ('π', "pi"),
    ('ρ', "rho"),
    ('σ', "sigma"),
    ('τ', "tau"),
    ('φ', "phi"),
    ('ω', "omega"),
    ('≤', "le"),
    ('≥', "ge"),
    ('≠', "ne"),
    ('≈', "approx"),
    ('∞', "infty"),
    ('→', "to"),
    ('×', "times"),
    ('±', "pm"),
];

/// The parts of a text, and whether each is math. Math stands between two `$`, and neither begins
/// nor ends with a space.
fn split_math(mut text: &str) -> Vec<(&str, bool)> {
    let mut parts = Vec::new();
    while let Some((before, rest)) = text.split_once('$')
        && let Some((math, after)) = rest.split_once('$')
        && !math.is_empty()
        && math.trim() == math
    {
        parts.extend([(before, false), (math, true)]);
        text = after;
    }
    parts.push((text, false));
    parts
}

/// A label for where LaTeX does not set it.
pub(crate) fn without_math(text: &str) -> String {
    let spell = |(part, is_math): (&str, bool)| {
        let spelled = if is_math { spell_math(part) } else { None };
        spelled.unwrap_or_else(|| part.to_owned())
    };
    split_math(text).into_iter().map(spell).collect()
}

/// `None` if it has a command that is no letter, such as `\frac`.
fn spell_math(math: &str) -> Option<String> {
    let mut pieces = math.split('\\');
    let mut plain = pieces.next()?.to_owned();

    for piece in pieces {
        let rest = piece.trim_start_matches(|it: char| it.is_ascii_alphabetic());
        let name = &piece[..piece.len() - rest.len()];
        if !name.is_empty() {
            plain.push(SYMBOLS.iter().find(|it| it.1 == name)?.0);
        } else if let Some(after_space) = rest.strip_prefix([',', ':', ';', '!']) {
            plain.extend([" ", after_space]);
            continue;
        }
        plain.push_str(rest);
    }
    Some(plain.replace(['{', '}'], ""))
}

pub(crate) fn escape(text: &str) -> String {
    let escape_part = |(part, is_math): (&str, bool)| {
        if is_math { format!("${}$", escape_math(part)) } else { escape_text(part) }
    };
    let latex: String = split_math(text).into_iter().map(escape_part).collect();

    // After the end of a row, these would be its options.
    if latex.starts_with(['[', '*']) { format!("{{}}{latex}") } else { latex }
}

/// Two hyphens would become a dash, which spoils a solver's option.
fn escape_text(text: &str) -> String {
    let escape_piece = |piece: &str| piece.chars().map(escape_letter).collect::<String>();
    text.split("--").map(escape_piece).collect::<Vec<_>>().join("-{}-")
}

fn escape_math(math: &str) -> String {
    let mut latex = String::new();
    for letter in math.chars() {
        if letter.is_ascii() && !"%#&".contains(letter) || latex.ends_with('\\') {
            latex.push(letter);
        } else {
            latex.extend([r"\mbox{", &escape_letter(letter), "}"]);
        }
    }
    latex
}

fn escape_letter(letter: char) -> String {
    if let Some((_, name)) = SYMBOLS.iter().find(|it| it.0 == letter) {
        return format!("$\\{name}$");
    }

    match letter {
        '\\' => r"\textbackslash{}",
        '~' => r"\textasciitilde{}",
        '^' => r"\textasciicircum{}",
        '|' => r"\textbar{}",
        '&' | '%' | '$' | '#' | '_' | '{' | '}' => return format!("\\{letter}"),
        '<' | '>' => return format!("${letter}$"),
        '–' => "--",
        '−' => "$-$",
        '\u{a0}' => r"\,",
        '\n' => " ",
        // LaTeX's default fonts lack these, and any letter that is not listed below.
        _ if "«»ÐðÞþĄąĐđĘęĦħĮįĸĿŀŉŊŋŦŧŲų".contains(letter) => "?",
        ..='ž' | '—' | '‘' | '’' | '“' | '”' | '…' => return letter.to_string(),
        _ => "?",
    }
    .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn math_stays_math_and_money_stays_text() {
        assert_eq!(escape(r"rate $p_m=\frac{1}{4}$ & a_b"), r"rate $p_m=\frac{1}{4}$ \& a\_b");
        assert_eq!(escape("$5 or $6"), r"\$5 or \$6");
    }

    #[test]
    fn no_letter_stops_latex_or_hides_the_rest_of_a_row() {
        assert_eq!(escape("τ ≥ 5 é ą 漢"), r"$\tau$ $\ge$ 5 é ? ?");
        assert_eq!(escape(r"$5%$ $5\%$"), r"$5\mbox{\%}$ $5\%$");
        assert_eq!(escape("cvc5 --strings-exp"), "cvc5 -{}-strings-exp");
    }

    #[test]
    fn a_plot_shows_symbols_and_leaves_other_commands_as_they_are() {
        assert_eq!(without_math("$p_{m}=0.25$ {a}"), "p_m=0.25 {a}");
        assert_eq!(without_math(r"$\tau\le1\%$"), "τ≤1%");
        assert_eq!(without_math(r"$5\,s$"), "5 s");
        assert_eq!(without_math(r"$\frac{1}{4}$"), r"\frac{1}{4}");
    }
}
