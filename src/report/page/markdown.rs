//! A report in Markdown, as a part of a page that opens on a click.

use std::path::Path;

use maud::{Html, html};
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};

/// Nothing if the file does not exist.
pub(super) fn render_report(file: &Path) -> Html {
    let Ok(text) = std::fs::read_to_string(file) else { return html! {} };
    html! { details.report { summary { "report" } (convert(&text)) } }
}

/// The file may have been edited, so it keeps no HTML and no links of its own.
fn convert(text: &str) -> Html {
    let events = Parser::new_ext(text, Options::ENABLE_TABLES).filter_map(|event| match event {
        Event::Html(text) | Event::InlineHtml(text) => {
            let tags = ["<details>", "</details>", "<summary>", "</summary>"];
            Some(Event::Text(
                tags.iter().fold(text.into_string(), |it, tag| it.replace(tag, "")).into(),
            ))
        }
        Event::Start(Tag::Link { .. } | Tag::Image { .. })
        | Event::End(TagEnd::Link | TagEnd::Image) => None,
        // The page's own headings stand above it.
        Event::Start(Tag::Heading { id, classes, attrs, .. }) => {
            Some(Event::Start(Tag::Heading { level: HeadingLevel::H4, id, classes, attrs }))
        }
        Event::End(TagEnd::Heading(_)) => Some(Event::End(TagEnd::Heading(HeadingLevel::H4))),
        event => Some(event),
    });

    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events);
    Html::from_already_escaped(html)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_becomes_one_and_markup_stays_text() {
        let html = convert("| a |\n| - |\n| <img src=x> [b](javascript:c) |\n\n<script>d</script>")
            .into_string();

        assert!(html.contains("<td>&lt;img src=x&gt; b</td>"), "{html}");
        assert!(!html.contains("<script"), "{html}");
    }
}
