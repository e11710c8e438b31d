//! The theory of strings: regular languages, and what asks about them.

use super::super::evaluate::{Open, Outcome};
use super::super::regex::{Budget, Form, GaveUp, Language, Regex, Regexes, ReplaceError};
use super::super::value::Value;
use super::super::work::Work;
use super::strings::{too_long, value};
use super::{Call, Rule};

pub(super) fn rule(name: &str) -> Option<Rule> {
    Some(Rule::Strict(match name {
        "str.in_re" => |call| {
            let (text, language) = (call.text(0)?, call.language(1)?);
            let found =
                call.work.ask(language, |pool, it, budget| pool.matches(text, it, budget))?;
            Ok(Value::Bool(found?))
        },
        "str.replace_re" => |call| replaced(call, Regexes::replace),
        "str.replace_re_all" => |call| replaced(call, Regexes::replace_all),
        "str.indexof_re" => |call| {
            let (text, language, start) = (call.text(0)?, call.language(1)?, call.integer(2)?);
            let found = call
                .work
                .ask(language, |pool, it, budget| pool.index_of(text, it, start, budget))?;
            Ok(Value::Int(found?))
        },
        "str.to_re" => |call| Ok(constant(Form::Word(call.text(0)?.into()))),
        "re.range" => |call| {
            Ok(constant(match (call.text(0)?, call.text(1)?) {
                (&[low], &[high]) => Form::Range(low, high),
                _ => Form::None,
            }))
        },
        "re.none" => |_| Ok(constant(Form::None)),
        "re.all" => |_| Ok(constant(Form::All)),
        "re.allchar" => |_| Ok(constant(Form::AllChar)),
        "re.++" => |call| of_all(call, Form::Concat),
        "re.union" => |call| of_all(call, Form::Union),
        "re.inter" => |call| of_all(call, Form::Intersection),
        "re.diff" => |call| of_all(call, Form::Difference),
        "re.*" => |call| of_first(call, Form::Star),
        "re.+" => |call| of_first(call, Form::Plus),
        "re.opt" => |call| of_first(call, Form::Optional),
        "re.comp" => |call| of_first(call, Form::Complement),
        "re.^" => |call| of_first(call, Form::Power(call.index(0)?)),
        "re.loop" => {
            |call| of_first(call, Form::Loop(call.index(0)?, call.indices.get(1).copied()))
        }
        _ => return None,
    }))
}

fn constant(form: Form) -> Value {
    Value::Regex(Language::new(form, Vec::new()))
}

fn of_first(call: &Call<'_>, form: Form) -> Outcome {
    Ok(Value::Regex(Language::new(form, vec![call.language(0)?.clone()])))
}

fn of_all(call: &Call<'_>, form: Form) -> Outcome {
    let operands: Vec<Language> = call.all(Call::language)?.into_iter().cloned().collect();
    if operands.is_empty() {
        Err(call.unsupported())
    } else {
        Ok(Value::Regex(Language::new(form, operands)))
    }
}

/// Whether two regular languages are the same.
pub(super) fn equal(left: &Language, right: &Language, work: &Work) -> Result<bool, Open> {
    let is_equal = work.ask(left, |pool, left, budget| {
        let right = pool.handle(right);
        pool.equivalent(left, right, budget)
    })?;
    Ok(is_equal?)
}

impl From<GaveUp> for Open {
    fn from(GaveUp: GaveUp) -> Self {
        Open::GaveUp("a regular language that takes too much work")
    }
}

type Replace =
    fn(&mut Regexes, &[u32], Regex, &[u32], &mut Budget) -> Result<Vec<u32>, ReplaceError>;

fn replaced(call: &Call<'_>, replace: Replace) -> Outcome {
    let (text, language, by) = (call.text(0)?, call.language(1)?, call.text(2)?);
    match call.work.ask(language, |pool, it, budget| replace(pool, text, it, by, budget))? {
        Ok(code_points) => Ok(value(&code_points)),
        Err(ReplaceError::GaveUp(error)) => Err(error.into()),
        Err(ReplaceError::TooLong(error)) => Err(too_long(error)),
    }
}
