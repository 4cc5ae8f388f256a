"""The parts that the exported pages of a stress test and of a search for a fix share."""

from collections.abc import Iterable, Mapping, Sequence

from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.reports.language import get_language, gettext
from simulator.studies.stress.exports.chart import translate
from simulator.studies.stress.exports.style import build_style
from simulator.studies.stress.verdict.model import Slo, StressTest

NAME_PX, COLUMN_PX = 190, 96
"""The least room for the names and the passes together, and for a test. A narrower window scrolls the table."""
NOTHING = mark_safe("")


def render_document(title: str, slo: Slo | None, rules: str, main: SafeString) -> SafeString:
    """The whole page. rules: CSS besides the common style sheet."""
    return format_html(
        '<!doctype html>\n<html lang="{language}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
        "<title>{title}</title><style>{style}</style></head><body>\n<header><h1>{title}</h1>{slo}</header>\n"
        "<main>{main}</main></body></html>\n",
        language=get_language(),
        title=translate(title),
        style=mark_safe(build_style() + rules),
        slo=format_html('<span class="slo">{}</span>', translate(slo.text)) if slo else NOTHING,
        main=main,
    )


def join(parts: Iterable[SafeString]) -> SafeString:
    """The parts in a row."""
    return format_html_join("", "{}", ((part,) for part in parts))


def render_text(tag: str, text: str) -> SafeString:
    """An element with the translated text, or nothing without a text."""
    return format_html("<{0}>{1}</{0}>", tag, translate(text)) if text else NOTHING


def render_table(tests: Sequence[StressTest], rows: Iterable[SafeString]) -> SafeString:
    """The rows below a column for each test and one for the passes."""
    titles = ((translate(test.title), render_text("small", test.detail)) for test in tests)
    return format_html(
        '<div class="scroll"><table style="min-width:{}px"><thead><tr><td></td>{}<th scope="col" class="passes">{}</th></tr></thead>\n'
        "<tbody>{}</tbody></table></div>",
        NAME_PX + COLUMN_PX * len(tests),
        format_html_join("", '<th scope="col">{}{}</th>', titles),
        gettext("Passes"),
        join(rows),
    )


def render_legend(legend: Mapping[str, str]) -> SafeString:
    """The meaning of each state of a cell, in its colour."""
    items = ((state, "✓ " * (state == "pass"), translate(text)) for state, text in legend.items())
    return format_html('<p class="legend">{}</p>', format_html_join("", '<span class="{}">{}{}</span>', items))


def render_lists(lists: Mapping[str, Sequence[SafeString]]) -> SafeString:
    """Each list that has items, below its title."""
    return format_html_join("", "<h3>{}</h3><ul>{}</ul>", ((title, join(items)) for title, items in lists.items() if items))


def render_item(title: str, detail: str) -> SafeString:
    """An item of a list."""
    return format_html("<li>{}<br>{}</li>", render_text("b", title), translate(detail))
