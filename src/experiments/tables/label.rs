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

/// The further commands that math may have. Others could read or write files.
const COMMANDS: &str = "frac sqrt sum prod int log ln exp min max lim sup inf sin cos \
    tan cdot cdots ldots dots div mp leq geq neq ll gg sim simeq equiv propto in notin subset \
    subseteq cup cap setminus emptyset land lor neg wedge vee forall exists mid circ star ast \
    dagger prime partial nabla ell rightarrow leftarrow Rightarrow leftrightarrow uparrow \
    downarrow langle rangle lfloor rfloor lceil rceil bar hat tilde vec dot overline mathrm \
    mathit mathbf mathsf mathtt mathcal textrm quad zeta iota kappa nu xi upsilon chi psi \
    varepsilon varphi vartheta Gamma Theta Lambda Xi Pi Sigma Phi Psi Omega";

/// Whether LaTeX sets this text as math, and does nothing else.
fn is_only_math(math: &str) -> bool {
    let is_allowed = |piece: &str| {
        let (name, rest) = split_command(piece);
        if name.is_empty() {
            return rest.starts_with([',', ':', ';', '!', ' ', '%', '#', '&', '_', '{', '}', '|']);
        }
        SYMBOLS.iter().any(|it| it.1 == name) || COMMANDS.split(' ').any(|it| it == name)
    };

    // `^^5c` is a backslash to LaTeX.
    !math.contains("^^") && has_matching_braces(math) && math.split('\\').skip(1).all(is_allowed)
}

/// The name at the start of what follows a backslash, and the rest.
fn split_command(piece: &str) -> (&str, &str) {
    piece.split_at(piece.find(|it: char| !it.is_ascii_alphabetic()).unwrap_or(piece.len()))
}

fn has_matching_braces(math: &str) -> bool {
    let groups = math.replace(r"\{", "").replace(r"\}", "");
    let depth = groups.chars().try_fold(0_usize, |depth, letter| match letter {
        '{' => Some(depth + 1),
        '}' => depth.checked_sub(1),
        _ => Some(depth),
    });
    depth == Some(0)
}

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
        let (name, rest) = split_command(piece);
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
    let escape_part = |(part, is_math): (&str, bool)| match is_math {
        true if is_only_math(part) => format!("${}$", escape_math(part)),
        true => escape_text(&format!("${part}$")),
        false => escape_text(part),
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
        if letter.is_ascii() && !"%#&\"`".contains(letter) || latex.ends_with('\\') {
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
        // In the text font, these are curly quotes, and halves of ligatures.
        '"' => r"\texttt{\char34}",
        '`' => r"\textasciigrave{}",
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

    #[test]
    fn math_that_could_do_more_than_set_symbols_is_text() {
        assert_eq!(escape(r"$\input{f}$"), r"\$\textbackslash{}input\{f\}\$");
        for label in [r"$^^5cinput f$", r"$}\alpha{$", r"$\\input f$", r"$a\$", r"$\csname a$"] {
            assert!(escape(label).starts_with(r"\$"), "{label}");
        }
        assert_eq!(escape(r#""a"?`"#), r"\texttt{\char34}a\texttt{\char34}?\textasciigrave{}");
    }
}
