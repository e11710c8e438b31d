//! Drawing → SVG. Inks are classes, so that a page's theme colours an inlined plot; a file of its
//! own brings its styles.

use std::fmt::Write;

use maud::{Html, html};
use plotters_backend::BackendCoord;

use super::canvas::{Align, Drawing, Mark, STEPS, What};
use super::palette::Ink;
use crate::report::escape::finish;

const NAMESPACE: &str = "http://www.w3.org/2000/svg";
const FONTS: &str = "Ubuntu, 'DejaVu Sans', Helvetica, Arial, sans-serif";

/// Whether a drawing brings its own styles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Styles {
    /// A file of its own, in the light theme.
    Own,
    /// A part of a page, whose style sheet has [`style_sheet`] with its variables.
    OfThePage,
}

/// The style sheet for inks, with their colours or the page's variables.
pub(crate) fn style_sheet(styles: Styles) -> String {
    Ink::all().fold(String::new(), |mut sheet, ink| {
        let name = ink.name();
        let colour = match styles {
            Styles::Own => ink.hex().0,
            Styles::OfThePage => format!("var(--{name})"),
        };
        // A string cannot fail to be written to.
        let _ = writeln!(sheet, ".f-{name}{{fill:{colour}}}.k-{name}{{stroke:{colour};fill:none}}");
        sheet
    })
}

/// The drawing as SVG. `title` and `description` are for those who do not see it.
pub(crate) fn write(
    drawing: &Drawing,
    name: &str,
    title: &str,
    description: &str,
    styles: Styles,
) -> String {
    finish(render(drawing, name, title, description, styles))
}

/// The same as a part of a larger document.
pub(in crate::report) fn render(
    drawing: &Drawing,
    name: &str,
    title: &str,
    description: &str,
    styles: Styles,
) -> Html {
    let Drawing { width, height, .. } = drawing;
    let is_file = styles == Styles::Own;
    html! {
        svg viewBox={ "0 0 " (width) " " (height) } class="plot" role="img"
            aria-labelledby={ (name) "-t " (name) "-d" } xmlns=[is_file.then_some(NAMESPACE)]
            width=[is_file.then_some(width)] height=[is_file.then_some(height)]
            font-family=[is_file.then_some(FONTS)]
        {
            @if is_file { style { (style_sheet(styles)) } }
            title id={ (name) "-t" } { (title) }
            desc id={ (name) "-d" } { (description) }
            @if is_file { rect width=(width) height=(height) class="f-paper" {} }
            @for group in drawing.groups() { "\n" (render_group(group)) }
        }
        "\n"
    }
}

fn render_group(group: &[Mark]) -> Html {
    let Mark { what, ink, opacity, title } = &group[0];
    let fill = format!("f-{}", ink.name());
    let stroke = format!("k-{}", ink.name());
    let opacity = (*opacity < 1.0).then_some(opacity);
    let tooltip = html! { @if !title.is_empty() { title { (title) } } };

    match what {
        What::Line { width, .. } => html! {
            path class=(stroke) stroke-width=(number(*width)) opacity=[opacity]
                stroke-linejoin="round" d=(data(group)) {}
        },
        What::Area { .. } => html! {
            path class=(fill) opacity=[opacity] d={ (data(group)) "z" } { (tooltip) }
        },
        What::Disc { radius, .. } if group.len() > 1 => html! {
            path class=(stroke) stroke-linecap="round" stroke-width=(2.0 * number(*radius))
                opacity=[opacity] d=(data(group)) {}
        },
        What::Disc { centre: (x, y), radius } => html! {
            circle class=(fill) opacity=[opacity] cx=(number(*x)) cy=(number(*y))
                r=(number(*radius)) { (tooltip) }
        },
        What::Text { at, text, size, align, upwards } => {
            let anchor = match align {
                Align::Start => "start",
                Align::Middle => "middle",
                Align::End => "end",
            };
            let x = number(at.0);
            let y = number(at.1);
            let turn = upwards.then(|| format!("rotate(-90 {x} {y})"));
            html! {
                text class=(fill) x=(x) y=(y) font-size=(size) text-anchor=(anchor)
                    transform=[turn] { (text) }
            }
        }
    }
}

/// Path data: horizontal and vertical steps are written as such.
fn data(group: &[Mark]) -> String {
    let mut data = String::new();
    for mark in group {
        let points: &[BackendCoord] = match &mark.what {
            What::Line { points, .. } | What::Area { corners: points } => points,
            What::Disc { centre, .. } => &[*centre, *centre],
            What::Text { .. } => &[],
        };
        let mut before: Option<BackendCoord> = None;
        for &(x, y) in points {
            let (right, down) = (number(x), number(y));
            let next = match before {
                None => format!("M{right} {down}"),
                // A dot: a line without length.
                Some(old) if old == (x, y) && points.len() == 2 => "h0".to_owned(),
                Some(old) if old == (x, y) => String::new(),
                Some((old, _)) if old == x => format!("V{down}"),
                Some((_, old)) if old == y => format!("H{right}"),
                Some(_) => format!("L{right} {down}"),
            };
            data.push_str(&next);
            before = Some((x, y));
        }
    }
    data
}

/// Steps as figure units.
fn number(steps: impl Into<f64>) -> f64 {
    steps.into() / STEPS
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::figure::canvas::Canvas;
    use crate::report::figure::palette::{Shape, Stroke};

    #[test]
    fn steps_are_written_short_and_text_is_escaped() {
        let canvas = Canvas::new(100.0, 50.0);
        canvas.path(
            vec![(0.0, 0.0), (10.04, 0.0), (10.04, 5.0), (20.0, 7.5)],
            Stroke::solid(Ink::Series(0), 1.5),
        );
        canvas.path(
            vec![(0.0, 9.0), (5.0, 9.0)],
            Stroke::solid(Ink::Series(0), 1.5).dashed(Some((2.0, 1.0))),
        );
        canvas.marker((30.0, 30.0), Shape::Diamond, 10.0, Ink::Alarm, "a & b");
        canvas.text((1.0, 2.0), "<a> & b", Align::End, Ink::Text);
        let drawing = canvas.finish();
        let svg = write(&drawing, "p", "t", "d", Styles::Own);
        assert!(
            svg.contains("stroke-linejoin=\"round\" d=\"M0 0H10V5L20 7.5M0 9H2M3 9H5\""),
            "{svg}"
        );
        assert!(
            svg.contains("d=\"M30 17L43 30L30 43L17 30z\"><title>a &amp; b</title></path>"),
            "{svg}"
        );
        assert!(svg.contains(">&lt;a&gt; &amp; b</text>"), "{svg}");
        roxmltree::Document::parse(&svg).unwrap();
        assert!(!write(&drawing, "p", "t", "d", Styles::OfThePage).contains("<style>"));
    }
}
