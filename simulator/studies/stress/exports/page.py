"""A stress test as one HTML page. Radio buttons select the measure and the cell, so it also works where scripts are blocked."""

import json
import re
from collections.abc import Iterator, Mapping

from simulator.rendering.markup import SafeString, format_html, format_html_join, mark_safe
from simulator.rendering.series_colours import series_colours
from simulator.reports.language import gettext
from simulator.studies.stress.exports.chart import render_chart, translate
from simulator.studies.stress.exports.parts import (
    NOTHING,
    join,
    render_document,
    render_item,
    render_legend,
    render_lists,
    render_table,
    render_text,
)
from simulator.studies.stress.verdict.model import StressCell, StressResult, StressRow, StressTest

Colours = Mapping[str, str]
"""The CSS variable of each row that is a strategy, by its key."""


def render_page(result: StressResult) -> SafeString:
    """The page in the active language. The result may be incomplete."""
    colours = _choose_colours(result)
    figures = NOTHING
    if result.tests or not result.report:
        template = '{}\n<aside class="card"><div class="causes">{}</div></aside>\n'
        figures = format_html(template, _render_tables(result, colours), _render_causes(result, colours))
    main = format_html("{}\n{}{}", _render_verdict(result, colours), figures, _render_notes(result))
    return render_document(result.title, result.slo, "".join(_list_selection_rules(result)), main)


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
        '<section class="card wide verdict {}"><h2>{}</h2>{}{}</section>',
        report.severity.value,
        join(_colour(part, named.get(part)) for part in parts),
        render_text("p", result.caveat),
        render_text("pre", "\n".join(result.log_lines)),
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
    return format_html(
        '<section class="card"><div class="top"><h3>{}</h3><div class="switch">{}</div></div>{}{}{}{}</section>',
        format_html_join("", '<span class="m{}">{}</span>', ((index, translate(measure.heading)) for index, measure in measures)),
        format_html_join("", '<input type="radio" name="measure" id="m{0}"{1}><label for="m{0}">{2}</label>', switches),
        _render_table(result, shown, colours),
        more,
        render_legend(result.legend),
        render_text("p", result.basis),
    )


def _render_table(result: StressResult, rows: list[tuple[int, StressRow]], colours: Colours) -> SafeString:
    return render_table(result.tests, (_render_row(result, index, row, colours) for index, row in rows))


def _render_row(result: StressResult, index: int, row: StressRow, colours: Colours) -> SafeString:
    return format_html(
        '<tr><th scope="row">{}{}</th>{}<td>{}</td></tr>\n',
        _colour(translate(row.title), colours.get(row.key) if row.is_own or row.is_recommended else None),
        render_text("small", row.note),
        join(_render_cell(result, f"c{index}-{test_index}", cell) for test_index, cell in enumerate(row.cells)),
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
        render_text("small", cell.mark and "▲ " * cell.is_worse + translate(cell.mark)),
    )


def _render_causes(result: StressResult, colours: Colours) -> SafeString:
    explained = list(_list_explained(result))
    focused = [name for name, row, test, _cell in explained if (row.key, test.key) == result.focus]
    return join(
        format_html(
            '<input type="radio" name="cell" id="{id}" aria-label="{place}"{checked}>'
            '<section class="cause{own}"><small>{place}</small>{cause}{detail}{chart}{comparison}</section>\n',
            id=name,
            place=f"{translate(row.title)} · {translate(test.title)}",
            checked=mark_safe(" checked" * (name in focused or (not focused and position == 0))),
            own=" own" * (cell.state in ("near", "fail") and (row.is_own or result.subject == "components")),
            cause=render_text("h3", cell.cause),
            detail=render_text("p", cell.detail),
            chart=render_chart(cell.chart, colours),
            comparison=render_text("p", cell.comparison),
        )
        for position, (name, row, test, cell) in enumerate(explained)
    )


def _render_notes(result: StressResult) -> SafeString:
    report = result.report
    lists = {gettext("Tests"): [render_item(test.title, test.reason) for test in result.tests]}
    if report:
        lists = {
            gettext("Findings"): [render_item(finding.title, finding.detail) for finding in report.findings],
            gettext("Warnings"): [render_text("li", warning) for warning in report.warnings],
            gettext("Assumptions"): [render_text("li", assumption) for assumption in report.assumptions],
            **lists,
        }
    return format_html(
        '<section class="card wide">{}<details><summary>{}</summary><pre>{}</pre></details></section>',
        render_lists(lists),
        gettext("Options of this stress test"),
        json.dumps(dict(result.request), ensure_ascii=False, indent=1),
    )
