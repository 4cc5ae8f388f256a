"""A stress test as one HTML page. Radio buttons select the measure and the cell, so it also works where scripts are blocked."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping

from simulator.reports.language import get_language, gettext
from simulator.reports.stress.model import StressCell, StressResult, StressRow, StressTest
from simulator.standalone.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.standalone.series_colours import series_colours
from simulator.standalone.stress.export_chart import render_chart, translate
from simulator.standalone.stress.export_style import build_style

NAME_PX, COLUMN_PX = 190, 96
"""The least room for the names and the passes together, and for a test. A narrower window scrolls the table."""
NOTHING = mark_safe("")

Colours = Mapping[str, str]
"""The CSS variable of each row that is a strategy, by its key."""


def render_page(result: StressResult) -> SafeString:
    """The page in the active language. The result may be incomplete."""
    colours = _choose_colours(result)
    slo = format_html('<span class="slo">{}</span>', translate(result.slo.text)) if result.slo else NOTHING
    return format_html(
        '<!doctype html>\n<html lang="{language}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
        "<title>{title}</title><style>{style}</style></head><body>\n<header><h1>{title}</h1>{slo}</header>\n"
        '<main>{verdict}\n{tables}\n<aside class="card"><div class="causes">{causes}</div></aside>\n{notes}</main></body></html>\n',
        language=get_language(),
        title=translate(result.title),
        style=mark_safe(build_style() + "".join(_list_selection_rules(result))),
        slo=slo,
        verdict=_render_verdict(result, colours),
        tables=_render_tables(result, colours),
        causes=_render_causes(result, colours),
        notes=_render_notes(result),
    )


def _join(parts: Iterable[SafeString]) -> SafeString:
    return format_html_join("", "{}", ((part,) for part in parts))


def _tag(name: str, text: str) -> SafeString:
    return format_html("<{0}>{1}</{0}>", name, translate(text)) if text else NOTHING


def _choose_colours(result: StressResult) -> Colours:
    """A chart shows a row beside the user's setup, so only those two must differ."""
    own = next((row for row in result.rows if row.is_own and row.strategy), None)
    if own is None:
        return {}
    colours = {own.key: series_colours([own.strategy])[0]}
    for row in result.rows:
        if row is not own:
            pair = series_colours([row.strategy, own.strategy])
            colours[row.key] = next(colour for colour in pair if colour != colours[own.key])
    return colours


def _colour(text: str, colour: str | None) -> SafeString:
    return format_html('<span style="color:var({})">{}</span>', colour, text) if colour else format_html("{}", text)


def _list_explained(result: StressResult) -> Iterator[tuple[str, StressRow, StressTest, StressCell]]:
    """The cells that can be selected, each after its id. Ids are made of indices, because keys may be a user's text."""
    for row_index, row in enumerate(result.rows):
        for test_index, (test, cell) in enumerate(zip(result.tests, row.cells, strict=True)):
            if cell.state != "pending":
                yield f"c{row_index}-{test_index}", row, test, cell


def _list_selection_rules(result: StressResult) -> Iterator[str]:
    for index in range(len(result.measures)):
        yield f".m{index}{{display:none}}main:has(#m{index}:checked) .m{index}{{display:inline}}"
    yield "@supports not selector(:has(a)){.m0{display:inline}}"
    selected = [f"main:has(#{name}:checked) [for={name}]" for name, *_cell in _list_explained(result)]
    if selected:
        yield f"{','.join(selected)}{{outline:2px solid var(--ink)}}"


def _render_verdict(result: StressResult, colours: Colours) -> SafeString:
    report = result.report
    if report is None:
        return format_html('<section class="card wide verdict"><h2>{}</h2></section>', gettext("Incomplete: there is no verdict yet."))
    named = {translate(name): colours.get(key) for key, name in result.names.items() if name}
    pattern = "|".join(map(re.escape, sorted(named, key=len, reverse=True)))
    headline = translate(report.headline)
    parts = re.split(f"({pattern})", headline) if named else [headline]
    return format_html(
        '<section class="card wide verdict {}"><h2>{}</h2>{}</section>',
        report.severity.value,
        _join(_colour(part, named.get(part)) for part in parts),
        _tag("p", result.caveat),
    )


def _render_tables(result: StressResult, colours: Colours) -> SafeString:
    measures = list(enumerate(result.measures))
    computed = [(index, row) for index, row in enumerate(result.rows) if any(cell.state != "pending" for cell in row.cells)]
    shown = [(index, row) for index, row in enumerate(result.rows) if not row.is_folded]
    folded = [(index, row) for index, row in computed if row.is_folded]
    more = NOTHING
    if folded:
        summary = gettext("More rows: {count}").format(count=len(folded))
        more = format_html("<details><summary>{}</summary>{}</details>", summary, _render_table(result, folded, colours))
    switches = ((index, mark_safe(" checked" * (index == 0)), translate(measure.title)) for index, measure in measures)
    legend = ((state, "✓ " * (state == "pass"), translate(text)) for state, text in result.legend.items())
    return format_html(
        '<section class="card"><div class="top"><h3>{}</h3><div class="switch">{}</div></div>{}{}<p class="legend">{}</p>{}</section>',
        format_html_join("", '<span class="m{}">{}</span>', ((index, translate(measure.heading)) for index, measure in measures)),
        format_html_join("", '<input type="radio" name="measure" id="m{0}"{1}><label for="m{0}">{2}</label>', switches),
        _render_table(result, shown, colours),
        more,
        format_html_join("", '<span class="{}">{}{}</span>', legend),
        _tag("p", result.basis),
    )


def _render_table(result: StressResult, rows: list[tuple[int, StressRow]], colours: Colours) -> SafeString:
    titles = ((translate(test.title), _tag("small", test.detail)) for test in result.tests)
    return format_html(
        '<div class="scroll"><table style="min-width:{}px"><thead><tr><td></td>{}<th scope="col" class="passes">{}</th></tr></thead>\n'
        "<tbody>{}</tbody></table></div>",
        NAME_PX + COLUMN_PX * len(result.tests),
        format_html_join("", '<th scope="col">{}{}</th>', titles),
        gettext("Passes"),
        _join(_render_row(result, index, row, colours) for index, row in rows),
    )


def _render_row(result: StressResult, index: int, row: StressRow, colours: Colours) -> SafeString:
    return format_html(
        '<tr><th scope="row">{}{}</th>{}<td>{}</td></tr>\n',
        _colour(translate(row.title), colours.get(row.key) if row.is_own or row.is_recommended else None),
        _tag("small", row.note),
        _join(_render_cell(result, f"c{index}-{test_index}", cell) for test_index, cell in enumerate(row.cells)),
        translate(row.passes),
    )


def _render_cell(result: StressResult, name: str, cell: StressCell) -> SafeString:
    if cell.state == "pending":
        return mark_safe('<td class="pending">…</td>')
    texts = (translate(cell.values[measure.key].text) if measure.key in cell.values else "–" for measure in result.measures)
    return format_html(
        '<td class="{}"><label for="{}"><span>{}{}</span>{}</label></td>',
        cell.state,
        name,
        "✓ " * (cell.state == "pass"),
        format_html_join("", '<span class="m{}">{}</span>', enumerate(texts)),
        _tag("small", cell.mark and "▲ " * cell.is_worse + translate(cell.mark)),
    )


def _render_causes(result: StressResult, colours: Colours) -> SafeString:
    explained = list(_list_explained(result))
    focused = [name for name, row, test, _cell in explained if (row.key, test.key) == result.focus]
    return _join(
        format_html(
            '<input type="radio" name="cell" id="{id}" aria-label="{place}"{checked}>'
            '<section class="cause{own}"><small>{place}</small>{cause}{detail}{chart}{comparison}</section>\n',
            id=name,
            place=f"{translate(row.title)} · {translate(test.title)}",
            checked=mark_safe(" checked" * (name in focused or (not focused and position == 0))),
            own=" own" * (cell.state in ("near", "fail") and (row.is_own or result.subject == "components")),
            cause=_tag("h3", cell.cause),
            detail=_tag("p", cell.detail),
            chart=render_chart(cell.chart, colours),
            comparison=_tag("p", cell.comparison),
        )
        for position, (name, row, test, cell) in enumerate(explained)
    )


def _render_notes(result: StressResult) -> SafeString:
    report = result.report
    lists = {gettext("Tests"): [_render_item(test.title, test.reason) for test in result.tests]}
    if report:
        lists = {
            gettext("Findings"): [_render_item(finding.title, finding.detail) for finding in report.findings],
            gettext("Warnings"): [_tag("li", warning) for warning in report.warnings],
            gettext("Assumptions"): [_tag("li", assumption) for assumption in report.assumptions],
            **lists,
        }
    return format_html(
        '<section class="card wide">{}<details><summary>{}</summary><pre>{}</pre></details></section>',
        format_html_join("", "<h3>{}</h3><ul>{}</ul>", ((title, _join(items)) for title, items in lists.items() if items)),
        gettext("Options of this stress test"),
        json.dumps(dict(result.request), ensure_ascii=False, indent=1),
    )


def _render_item(title: str, detail: str) -> SafeString:
    return format_html("<li>{}<br>{}</li>", _tag("b", title), translate(detail))
