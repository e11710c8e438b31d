//! What evaluation costs. A step is the work of visiting a small term, and work on large values
//! takes as many steps as it takes longer. Steps are rounded down, so small values take none.

use std::cell::{Cell, RefCell};

use super::evaluate::Open;
use super::regex::{Budget, DEFAULT_STEPS, Language, Regex, Regexes};
use super::sequence::MAX_LENGTH;
use super::value::Value;

/// Bytes that one step reads, writes or copies.
const BYTES_PER_STEP: u64 = 256;
/// Operations on the words of long numbers that make one step.
const WORD_OPERATIONS_PER_STEP: u64 = 64;
const BYTES_PER_WORD: u64 = 8;
const DIGITS_PER_WORD: u64 = 19;

/// The steps that are left, and what earlier steps have found out about regular languages.
#[derive(Debug, Default)]
pub(super) struct Work {
    steps: Cell<u64>,
    languages: RefCell<Regexes>,
}

impl Work {
    pub(super) fn allow(&self, steps: u64) {
        self.steps.set(steps);
    }

    pub(super) fn is_used_up(&self) -> bool {
        self.steps.get() == 0
    }

    /// Too many steps use up the rest, because it was work to count them.
    pub(super) fn take_steps(&self, count: u64) -> Result<(), Open> {
        let left = self.steps.get().checked_sub(count);
        self.steps.set(left.unwrap_or(0));
        left.map(drop).ok_or(Open::GaveUp("more steps than allowed"))
    }

    /// Only numbers are copied. Other values are shared.
    pub(super) fn pay_for_copy(&self, value: &Value) -> Result<(), Open> {
        self.take_steps(if value.is_number() { value.bytes() as u64 / BYTES_PER_STEP } else { 0 })
    }

    /// Pays for going through values and all their parts.
    pub(super) fn pay_for_reading<'v>(
        &self,
        values: impl IntoIterator<Item = &'v Value>,
    ) -> Result<(), Open> {
        self.take_steps(self.weigh(values) / BYTES_PER_STEP)
    }

    /// The bytes that reading values comes to, or some number for which the steps are too few. A
    /// shared part counts each time, so the whole may be exponential.
    fn weigh<'v>(&self, values: impl IntoIterator<Item = &'v Value>) -> u64 {
        let most = self.steps.get().saturating_add(1).saturating_mul(BYTES_PER_STEP);
        let mut bytes = 0;
        for value in values {
            add_weight(value, &mut bytes, most);
        }
        bytes
    }

    /// Pays for an operator before it is applied. Most read each argument once.
    pub(super) fn pay_for_operator(&self, name: &str, arguments: &[Value]) -> Result<(), Open> {
        match (name, arguments) {
            // These look up a part of their first argument.
            (
                "select" | "str.len" | "seq.len" | "str.at" | "seq.at" | "seq.nth" | "str.substr"
                | "seq.extract",
                [_, others @ ..],
            ) => return self.pay_for_reading(others),
            (
                "*" | "div" | "mod" | "bvmul" | "bvudiv" | "bvurem" | "bvsdiv" | "bvsrem"
                | "bvsmod" | "bvumulo" | "bvsmulo",
                [left, right],
            ) => self.pay_for_product(words(left), words(right))?,
            ("str.from_int", [number]) => self.pay_for_product(words(number), words(number))?,
            ("str.to_int", [digits]) => self.pay_for_decimal(length(digits))?,
            // Each character becomes an expression.
            ("str.to_re", [word]) => self.take_steps(length(word))?,
            // Each element may be replaced, until the result is too long.
            ("str.replace_all" | "str.replace_re_all" | "seq.replace_all", [text, _, by]) => {
                let copies = length(text).min(MAX_LENGTH as u64 / length(by).max(1));
                self.take_steps(copies.saturating_mul(self.weigh([by])) / BYTES_PER_STEP)?;
            }
            _ => {}
        }
        self.pay_for_reading(arguments)
    }

    /// Pays for making a number of decimal digits.
    pub(super) fn pay_for_decimal(&self, digits: u64) -> Result<(), Open> {
        self.pay_for_product(digits / DIGITS_PER_WORD, digits / DIGITS_PER_WORD)
    }

    /// Long multiplication and division combine each word of one number with each of the other.
    fn pay_for_product(&self, left_words: u64, right_words: u64) -> Result<(), Open> {
        self.take_steps(left_words.saturating_mul(right_words) / WORD_OPERATIONS_PER_STEP)
    }

    /// Asks about a regular language. Each derivative is a step. One question gets no more than
    /// the default budget, so that other arguments of a connective can still decide.
    pub(super) fn ask<T>(
        &self,
        language: &Language,
        question: impl FnOnce(&mut Regexes, Regex, &mut Budget) -> T,
    ) -> Result<T, Open> {
        // One more than is left, so that a question for which that is too little is out of steps.
        let allowed = self.steps.get().saturating_add(1).min(DEFAULT_STEPS.into());
        let mut budget = Budget::new(allowed as u32);
        let mut pool = self.languages.borrow_mut();
        let regex = pool.handle(language);
        let answer = question(&mut pool, regex, &mut budget);

        self.take_steps(allowed - budget.steps_left())?;
        Ok(answer)
    }
}

fn add_weight(value: &Value, bytes: &mut u64, most: u64) {
    if *bytes >= most {
        return;
    }
    *bytes += value.bytes() as u64;

    match value {
        // Cancelling or comparing a fraction passes over it once for each bit.
        Value::Real(_) => *bytes += words(value).pow(2) * BYTES_PER_STEP,
        Value::Sequence(sequence) => {
            sequence.items.iter().for_each(|item| add_weight(item, bytes, most));
        }
        Value::Constructed(value) => {
            value.fields.iter().for_each(|field| add_weight(field, bytes, most));
        }
        Value::Array(array) => {
            let parts = array.entries().keys().chain(array.entries().values());
            parts.chain([array.default()]).for_each(|part| add_weight(part, bytes, most));
        }
        _ => {}
    }
}

fn words(number: &Value) -> u64 {
    number.bytes() as u64 / BYTES_PER_WORD
}

fn length(value: &Value) -> u64 {
    match value {
        Value::String(text) => text.len() as u64,
        Value::Sequence(sequence) => sequence.items.len() as u64,
        _ => 0,
    }
}
