//! The rules that make a place of any script grow.

use super::Template;
use super::tree::Span;
use super::word::{Number, Part, Word, fill, put_within};
use msf_support::random::{FuzzRng, below, chance, pick};

/// Places that are tried for a rule. Most fail the sort check.
const ATTEMPTS: usize = 24;
/// How likely a repeated assertion is a query of its own, and how likely that is popped again.
const QUERY: f64 = 0.25;
const POPPED: f64 = 0.6;
/// How likely a level that has a name uses the level below twice.
const TWICE: f64 = 0.6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// Commands, with an index and with links to the next copy.
    Repeat,
    /// A term in itself.
    Nest(Sharing),
    /// A list of arguments, constructors or bound variables.
    Widen,
    /// A literal, a numeral, a loop bound or a bit width.
    Lengthen,
}

/// How a level of a nested term refers to the level below.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sharing {
    /// It contains that level.
    None,
    Let,
    Definitions,
    /// Each level is a function that calls the one below.
    Calls,
    Equations,
}

impl Rule {
    /// The rules that a search draws from. Those with many kinds of places stand twice.
    pub const ALL: [Rule; 12] = [
        Rule::Repeat,
        Rule::Repeat,
        Rule::Repeat,
        Rule::Nest(Sharing::None),
        Rule::Nest(Sharing::Let),
        Rule::Nest(Sharing::Let),
        Rule::Nest(Sharing::Definitions),
        Rule::Nest(Sharing::Calls),
        Rule::Nest(Sharing::Equations),
        Rule::Widen,
        Rule::Widen,
        Rule::Lengthen,
    ];
}

impl Template {
    /// Lets one more place grow; `None` if the rule fits none of those that were tried.
    pub fn with_rule(&self, rule: Rule, rng: &mut FuzzRng) -> Option<Template> {
        // The choice comes before the attempts, or the easier form would nearly always win.
        let uses = if chance(rng, TWICE) { 2 } else { 1 };

        (0..ATTEMPTS).find_map(|_| {
            let grown = match rule {
                Rule::Repeat => self.repeat(rng),
                Rule::Nest(Sharing::None) => self.nest(Sharing::None, 1, rng),
                Rule::Nest(sharing) => self.nest(sharing, uses, rng),
                Rule::Widen => self.widen(rng),
                Rule::Lengthen => self.lengthen(rng),
            };
            grown?.checked()
        })
    }

    fn repeat(&self, rng: &mut FuzzRng) -> Option<Template> {
        let commands = self.commands();
        let first = below(rng, commands.len().max(1));
        let last = first + below(rng, 2);
        let span = commands.get(first)?.start..commands.get(last)?.end;

        let is_repeatable = |command: &Span| {
            let name = self.head(command);
            ["assert", "minimize", "maximize", "check-sat"].iter().any(|it| name.starts_with(it))
        };
        if !commands[first..=last].iter().all(is_repeatable) || !self.is_outside_loops(&span) {
            return None;
        }

        let form = match chance(rng, QUERY) {
            true if chance(rng, POPPED) => "(push 1) ? (check-sat) (pop 1)",
            true => "(push 1) ? (check-sat)",
            false => "?",
        };
        Some(self.with_loop(&span, fill(form, &[self.words_of(&span)]), rng))
    }

    /// Puts a loop with varied copies of `body` in place of `span`.
    fn with_loop(&self, span: &Span, body: Vec<Word>, rng: &mut FuzzRng) -> Template {
        let in_loop = self.new_loop();
        self.replaced(span, put_within(body, Some(in_loop))).vary_loop(in_loop, rng)
    }

    fn widen(&self, rng: &mut FuzzRng) -> Option<Template> {
        let named = self.named_items();
        let terms = self.terms();
        let choice = below(rng, (named.len() + terms.len()).max(1));
        let item = named.iter().chain(&terms).nth(choice).filter(|it| self.is_outside_loops(it))?;
        let mut copy = self.words_of(item).to_vec();

        if choice < named.len() {
            // Each copy introduces its own name, and a constructor also those of its selectors.
            let lists = self.items(item).into_iter().chain([item.clone()]);
            for list in lists.filter(|it| !["", "_", "Array", "Seq"].contains(&self.head(it))) {
                let name = format!("{}_", self.head(&list));
                copy[list.start + 1 - item.start] =
                    Word::numbered(&name, Number::index_plus(0), "");
            }
        }
        Some(self.with_loop(&(item.end..item.end), copy, rng))
    }

    /// The constructors, their selectors, and the variables of quantifiers.
    fn named_items(&self) -> Vec<Span> {
        let mut named = Vec::new();
        for list in self.descend(self.commands()) {
            let items = self.items(&list);
            let constructors = match (self.head(&list), &items[..]) {
                ("declare-datatypes", [_, _, sorts]) => {
                    self.items(sorts).iter().flat_map(|it| self.items(it)).collect()
                }
                ("declare-datatype", [_, _, constructors]) => self.items(constructors),
                ("forall" | "exists", [_, variables, _]) => {
                    named.extend(self.items(variables));
                    continue;
                }
                _ => continue,
            };
            named.extend(constructors.iter().flat_map(|it| self.items(it).into_iter().skip(1)));
            named.extend(constructors);
        }
        named
    }

    /// Nests a term in the place of one or two of its subterms. The first of those becomes level 0.
    fn nest(&self, sharing: Sharing, uses: usize, rng: &mut FuzzRng) -> Option<Template> {
        let terms = self.terms();
        let term = pick(rng, &terms).filter(|it| self.is_outside_loops(it))?;
        let inner = self.subterms(term).split_off(1);

        let mut holes: Vec<&Span> = (0..uses).map(|_| pick(rng, &inner)).collect::<Option<_>>()?;
        holes.sort_by_key(|it| it.start);
        if holes.array_windows().any(|[one, next]| one.end > next.start) {
            return None;
        }

        let in_loop = self.new_loop();
        let nested = match sharing {
            Sharing::None => self.nest_directly(term, holes[0], in_loop),
            Sharing::Let => self.nest_by_let(term, &holes, in_loop),
            _ => self.nest_by_commands(term, &holes, sharing, rng)?,
        };
        // Equal levels are worth a try too, and the parts around a hole are two loops.
        Some(if chance(rng, 0.5) { nested } else { nested.vary_loop(in_loop, rng) })
    }

    fn nest_directly(&self, term: &Span, hole: &Span, in_loop: u32) -> Template {
        let mut nested = self.clone();
        for position in term.clone().filter(|it| !hole.contains(it)) {
            nested.words[position].in_loop = Some(in_loop);
        }
        nested
    }

    fn nest_by_let(&self, term: &Span, holes: &[&Span], in_loop: u32) -> Template {
        let level = |number| [name_level(in_loop, number)];
        let step = self.with_holes_filled(term, holes, &level(Number::index_plus(0)));

        let words = [
            fill("(let ((? ?))", &[&level(Number::constant(0)), self.words_of(holes[0])]),
            put_within(
                fill("(let ((? ?))", &[&level(Number::index_plus(1)), &step]),
                Some(in_loop),
            ),
            level(Number::size_plus(0)).into(),
            put_within(fill(")", &[]), Some(in_loop)),
            fill(")", &[]),
        ];
        self.replaced(term, words.concat())
    }

    /// The sorts are guessed among those of the script.
    fn nest_by_commands(
        &self,
        term: &Span,
        holes: &[&Span],
        sharing: Sharing,
        rng: &mut FuzzRng,
    ) -> Option<Template> {
        let in_loop = self.new_loop();
        let command = self.command_at(term.start)?;
        let sort = match pick(rng, &self.declared_sorts()) {
            Some(sort) if chance(rng, 0.7) => self.words_of(sort).to_vec(),
            _ => fill(["Bool", "Int"][below(rng, 2)], &[]),
        };

        let (parameter, argument) = match sharing {
            Sharing::Calls => self.draw_parameter(term, rng)?,
            _ => Default::default(),
        };
        let refer = |number| {
            let name = [name_level(in_loop, number)];
            if argument.is_empty() { name.into() } else { fill("(? ?)", &[&name, &argument]) }
        };
        let introduce = |number, value: &[Word]| {
            let name = [name_level(in_loop, number)];
            match sharing {
                Sharing::Equations => {
                    fill("(declare-fun ? () ?) (assert (= ? ?))", &[&name, &sort, &name, value])
                }
                _ => fill("(define-fun ? (?) ? ?)", &[&name, &parameter, &sort, value]),
            }
        };

        let step = self.with_holes_filled(term, holes, &refer(Number::index_plus(0)));
        let levels = [
            introduce(Number::constant(0), self.words_of(holes[0])),
            put_within(introduce(Number::index_plus(1), &step), Some(in_loop)),
        ];
        let with_top = self.replaced(term, refer(Number::size_plus(0)));
        Some(with_top.inserted(command.start, levels.concat()))
    }

    /// A variable of a term, as a parameter with its sort and as an argument.
    fn draw_parameter(&self, term: &Span, rng: &mut FuzzRng) -> Option<(Vec<Word>, Vec<Word>)> {
        let variable = self.words_of(pick(rng, &self.subterms(term))?);
        let declaration = self.declaration_of(variable[0].as_text()?)?;
        let sort = self.items(&declaration).pop()?;

        Some((fill("(? ?)", &[variable, self.words_of(&sort)]), variable.to_vec()))
    }

    fn with_holes_filled(&self, term: &Span, holes: &[&Span], filling: &[Word]) -> Vec<Word> {
        let mut words = self.words_of(term).to_vec();
        for hole in holes.iter().rev() {
            words.splice(hole.start - term.start..hole.end - term.start, filling.iter().cloned());
        }
        words
    }

    /// Equal literals grow together, because a width must be the same in all sorts and literals.
    fn lengthen(&self, rng: &mut FuzzRng) -> Option<Template> {
        let is_literal = |word: &&Word| {
            word.as_text()
                .is_some_and(|it| it.starts_with(|c: char| c == '"' || c.is_ascii_digit()))
        };
        let literals: Vec<&Word> = self.words.iter().filter(is_literal).collect();
        let literal = pick(rng, &literals)?.as_text()?;
        let longer = lengthen_literal(literal, rng);

        let mut grown = self.clone();
        for command in self.commands() {
            if ["push", "pop", "set-option"].contains(&self.head(&command)) {
                continue;
            }
            for word in grown.words[command].iter_mut().filter(|it| it.is(literal)) {
                *word = longer.clone().within(word.in_loop);
            }
        }
        Some(grown)
    }
}

fn name_level(in_loop: u32, number: Number) -> Word {
    Word::numbered(&format!("t{}", "t".repeat(in_loop as usize)), number, "")
}

fn lengthen_literal(literal: &str, rng: &mut FuzzRng) -> Word {
    let text = |text: &str| Part::Text(text.to_owned());
    let copies = |text: &str| Part::Copies { copies: text.to_owned() };

    let Some(inside) = literal.strip_circumfix('"', '"') else {
        return match literal.split_once('.') {
            Some(_) => Word::of(vec![text(literal), copies("3")]),
            None if chance(rng, 0.25) => Word::of(vec![text("1"), copies("7")]),
            None => Word::numbered("", Number::size_plus(0), ""),
        };
    };

    // A match that fails only at the last letter makes a solver backtrack.
    let unit = inside.chars().next().filter(char::is_ascii_alphanumeric).unwrap_or('a');
    let unit = if inside.is_empty() || chance(rng, 0.5) { unit.to_string() } else { inside.into() };
    let end = ["\"", "z\""][below(rng, 2)];
    Word::of(vec![text("\""), copies(&unit), text(end)])
}
