//! Random expressions with the meaning that the standard's definitions give them, word by word.

use proptest::prelude::*;

use super::super::languages::made;
use super::*;

/// An expression as terms have it.
#[derive(Clone, Debug)]
pub(super) struct Expression(Form, Vec<Expression>);

pub(super) fn expression() -> impl Strategy<Value = Expression> {
    let letter = || u32::from('a')..=u32::from('c');
    let leaf = prop_oneof![
        1 => Just(Form::None),
        1 => Just(Form::All),
        2 => Just(Form::AllChar),
        6 => "[abc]{0,2}".prop_map(|text| Form::Word(word(&text).into())),
        2 => (letter(), letter()).prop_map(|(low, high)| Form::Range(low, high)),
    ];
    leaf.prop_map(|form| Expression(form, Vec::new())).prop_recursive(4, 24, 3, |inner| {
        let of_several = prop_oneof![
            4 => Just(Form::Concat),
            3 => Just(Form::Union),
            2 => Just(Form::Intersection),
            2 => Just(Form::Difference),
        ];
        let of_one = prop_oneof![
            2 => Just(Form::Complement),
            2 => Just(Form::Star),
            1 => Just(Form::Plus),
            1 => Just(Form::Optional),
            1 => (0_u32..4).prop_map(Form::Power),
            2 => (0_u32..4, 0_u32..4).prop_map(|(low, high)| Form::Loop(low, Some(high))),
        ];
        let operands =
            |count: std::ops::Range<usize>| proptest::collection::vec(inner.clone(), count);
        prop_oneof![11 => (of_several, operands(2..4)), 9 => (of_one, operands(1..2))]
            .prop_map(|(form, operands)| Expression(form, operands))
    })
}

impl Expression {
    /// The expression in a pool.
    pub(super) fn build(&self, pool: &mut Regexes) -> Regex {
        let operands: Vec<Regex> = self.1.iter().map(|each| each.build(pool)).collect();
        made(pool, &self.0, &operands)
    }

    /// Whether a word is in the language, by definition.
    pub(super) fn has(&self, word: &[u32]) -> bool {
        let Expression(form, operands) = self;
        let has_word = |operand: &Expression| operand.has(word);
        match *form {
            Form::None => false,
            Form::All => true,
            Form::AllChar => word.len() == 1,
            Form::Word(ref own) => *word == **own,
            Form::Range(low, high) => matches!(word, [one] if (low..=high).contains(one)),
            Form::Concat => concatenation(operands, word),
            Form::Union => operands.iter().any(has_word),
            Form::Intersection => operands.iter().all(has_word),
            Form::Difference => operands[0].has(word) && !operands[1..].iter().any(has_word),
            Form::Complement => !operands[0].has(word),
            Form::Star => operands[0].repeated(word, 0, u32::MAX),
            Form::Plus => operands[0].repeated(word, 1, u32::MAX),
            Form::Optional => word.is_empty() || operands[0].has(word),
            Form::Power(count) => operands[0].repeated(word, count, count),
            Form::Loop(low, high) => operands[0].repeated(word, low, high.unwrap_or(u32::MAX)),
        }
    }

    /// Whether a word is from `low` to `high` words of this language.
    fn repeated(&self, word: &[u32], low: u32, high: u32) -> bool {
        if low > high {
            return false;
        }
        if low == 0 && word.is_empty() {
            return true;
        }
        // An empty first part serves only to reach the lower bound.
        let first = usize::from(low == 0);
        high > 0
            && (first..=word.len()).any(|cut| {
                self.has(&word[..cut])
                    && self.repeated(&word[cut..], low.saturating_sub(1), high - 1)
            })
    }
}

fn concatenation(operands: &[Expression], word: &[u32]) -> bool {
    match operands {
        [] => word.is_empty(),
        [first, rest @ ..] => {
            (0..=word.len()).any(|cut| first.has(&word[..cut]) && concatenation(rest, &word[cut..]))
        }
    }
}

/// All words over `abc` of at most this length.
pub(super) fn words(length: usize) -> Vec<Vec<u32>> {
    let mut words = vec![vec![]];
    let mut first = 0;
    for _ in 0..length {
        let last = words.len();
        for at in first..last {
            for letter in ['a', 'b', 'c'] {
                let mut longer = words[at].clone();
                longer.push(u32::from(letter));
                words.push(longer);
            }
        }
        first = last;
    }
    words
}
