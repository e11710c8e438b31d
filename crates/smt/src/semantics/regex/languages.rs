//! Brings the languages that values hold into a pool.

use super::{Form, Language, Regex, Regexes};

impl Regexes {
    /// The handle of a language. Those of its parts are remembered.
    pub fn handle(&mut self, language: &Language) -> Regex {
        let mut known = std::mem::take(&mut self.handles);
        let regex = language.fold(&mut known, |form, operands| made(self, form, operands));
        self.handles = known;
        regex
    }
}

/// The handle of a form over operands that have theirs. One that lacks an operand is the empty
/// language: nobody makes such an expression.
pub(super) fn made(pool: &mut Regexes, form: &Form, operands: &[Regex]) -> Regex {
    let first = operands.first().copied().unwrap_or(Regex::NONE);
    match form {
        Form::None => Regex::NONE,
        Form::All => Regex::ALL,
        Form::AllChar => Regex::ALLCHAR,
        Form::Word(word) => pool.literal(word),
        Form::Range(low, high) => pool.range(&[*low], &[*high]),
        Form::Concat => pool.concat(operands),
        Form::Union => pool.union(operands),
        Form::Intersection => pool.intersection(operands),
        Form::Difference => {
            operands.iter().skip(1).fold(first, |left, &right| pool.difference(left, right))
        }
        Form::Complement => pool.complement(first),
        Form::Star => pool.star(first),
        Form::Plus => pool.plus(first),
        Form::Optional => pool.optional(first),
        Form::Power(count) => pool.power(first, *count),
        Form::Loop(low, high) => pool.repeat(first, *low, *high),
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Budget, GaveUp};
    use super::*;

    fn matches(pool: &mut Regexes, word: &[u32], language: &Language) -> Result<bool, GaveUp> {
        let regex = pool.handle(language);
        pool.matches(word, regex, &mut Budget::default())
    }

    fn letters(count: u32) -> Vec<Language> {
        (0..count)
            .map(|letter| Language::new(Form::Range(97 + letter, 97 + letter), Vec::new()))
            .collect()
    }

    #[test]
    fn a_language_means_the_same_to_whoever_is_asked() {
        let letters = letters(26);
        // Asked in other orders, the two give other handles to the same letters.
        let (mut one, mut other) = (Regexes::new(), Regexes::new());
        for letter in &letters {
            assert_eq!(matches(&mut one, &[], letter), Ok(false));
        }
        for (place, letter) in letters.iter().enumerate().rev() {
            let word = [97 + place as u32];
            assert_eq!(matches(&mut other, &word, letter), Ok(true));
            assert_eq!(matches(&mut one, &word, letter), Ok(true));
            let [own, first] = [letter, &letters[0]].map(|it| one.handle(it));
            assert_eq!(one.equivalent(own, first, &mut Budget::default()), Ok(place == 0));
        }
    }

    #[test]
    fn a_language_outlives_whoever_was_asked_first() {
        let union = Language::new(Form::Union, letters(26));
        let mut first = Regexes::new();
        assert_eq!(matches(&mut first, &[122], &union), Ok(true));
        drop(first);
        assert_eq!(matches(&mut Regexes::new(), &[122], &union), Ok(true));
        assert_eq!(matches(&mut Regexes::new(), &[123], &union), Ok(false));
    }

    #[test]
    fn deep_expressions_have_handles() {
        let deep = (0..200_000).fold(Language::word("ab"), |inside, _| {
            Language::new(Form::Star, vec![Language::new(Form::Optional, vec![inside])])
        });
        let mut languages = Regexes::new();
        assert_eq!(matches(&mut languages, &[97, 98, 97, 98], &deep), Ok(true));
        assert_eq!(matches(&mut languages, &[97], &deep), Ok(false));
    }
}
