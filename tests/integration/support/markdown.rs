//! The parts of a Markdown page that tests check: code, links and headings.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

#[derive(Default)]
pub(crate) struct Page {
    pub(crate) path: PathBuf,
    /// The language and the text of each fenced block.
    pub(crate) blocks: Vec<(String, String)>,
    /// Code in running text and tables.
    pub(crate) spans: Vec<String>,
    pub(crate) links: Vec<String>,
    pub(crate) anchors: BTreeSet<String>,
}

impl Page {
    pub(crate) fn read(path: &Path) -> Self {
        let markdown = fs::read_to_string(path).expect("a page");
        Page { path: path.to_owned(), ..Page::parse(&markdown) }
    }

    pub(crate) fn parse(markdown: &str) -> Self {
        let mut page = Page::default();
        let mut text = String::new();
        let mut language = None;

        for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
            match event {
                Event::Start(Tag::Heading { .. }) => text.clear(),
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(name))) => {
                    text.clear();
                    language = Some(name);
                }
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    page.links.push(dest_url.to_string());
                }
                Event::Text(part) => text.push_str(&part),
                Event::Code(part) => {
                    text.push_str(&part);
                    page.spans.push(part.to_string());
                }
                Event::End(TagEnd::Heading(_)) => drop(page.anchors.insert(anchor(&text))),
                Event::End(TagEnd::CodeBlock) => {
                    page.blocks.extend(language.take().map(|it| (it.to_string(), text.clone())));
                }
                _ => {}
            }
        }
        page
    }

    /// The texts of the fenced blocks in a language.
    pub(crate) fn blocks_in(&self, language: &str) -> Vec<&str> {
        let blocks = self.blocks.iter().filter(|(name, _)| name == language);
        blocks.map(|(_, text)| text.as_str()).collect()
    }
}

/// The anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    heading
        .to_lowercase()
        .chars()
        .filter(|c| c.is_alphanumeric() || " -_".contains(*c))
        .collect::<String>()
        .replace(' ', "-")
}
