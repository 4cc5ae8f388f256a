"""The search for a fix as one HTML page for readers. Texts are in the active language."""

import json
from collections.abc import Sequence

from simulator.rendering.markup import SafeString, format_html, format_html_join
from simulator.reports.language import gettext
from simulator.reports.model import Severity
from simulator.studies.fix.verdict.model import DiffLine, Fix, FixResult
from simulator.studies.stress.exports.chart import translate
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
from simulator.studies.stress.verdict.model import StressCell, StressRow, StressTest

_SIGNS = {"context": "  ", "add": "+ ", "remove": "- ", "place": "# ", "gap": "  …"}
_RULES = """
main{grid-template-columns:minmax(0,3fr) minmax(0,2fr)}.best th{color:var(--accent)}
.diff{margin:0 0 12px;padding:8px 0;border-radius:7px;background:var(--sunken)}
.diff span{display:block;box-sizing:border-box;width:max-content;min-width:100%;padding:2px 12px}
.diff .add{background:var(--ok-soft);font-weight:700}.diff .remove{background:var(--failed-soft)}.place,.gap{color:var(--ink-3)}
.card .caution{margin:8px 0;padding:6px 12px;border-radius:5px;background:var(--unknown-soft);color:var(--ink)}
@media print,(max-width:900px){main{grid-template-columns:minmax(0,1fr)}}
"""


def as_html(result: FixResult) -> str:
    """One page that loads nothing and runs no script. The result may be incomplete."""
    sections = [_render_verdict(result), _render_tables(result), *map(_render_fix, result.list_choices()), _render_notes(result)]
    return render_document(result.title, result.slo, _RULES, join(sections))


def format_line(line: DiffLine) -> str:
    """A line of a change after its sign."""
    return _SIGNS[line.kind] + ("" if line.kind == "gap" else translate(line.text))


def _render_verdict(result: FixResult) -> SafeString:
    report = result.report
    return format_html(
        '<section class="card wide verdict {}">{}{}{}{}</section>\n',
        (report.severity if report else Severity.UNDECIDED).value,
        render_text("h2", result.headline),
        render_text("p", result.caveat),
        render_text("pre", "\n".join(result.log_lines)),
        render_text("p", report.conditions) if report else _render_caution(gettext("Incomplete: no fix is confirmed.")),
    )


def _render_caution(text: str) -> SafeString:
    return format_html('<p class="caution">{}</p>', translate(text)) if text else NOTHING


def _render_tables(result: FixResult) -> SafeString:
    if not result.tests:
        return NOTHING
    checks = NOTHING
    if result.checks and result.check_rows:
        table = _render_table(result, result.checks, result.check_rows)
        checks = format_html("<details><summary>{}</summary>{}</details>", gettext("Checks that a fix must not make worse"), table)
    return format_html(
        '<section class="card wide">{}{}{}{}{}</section>\n',
        render_text("h3", result.measure.heading),
        _render_table(result, result.tests, result.rows),
        checks,
        render_legend(result.legend),
        render_text("p", result.basis),
    )


def _render_table(result: FixResult, tests: Sequence[StressTest], rows: Sequence[StressRow]) -> SafeString:
    return render_table(tests, (_render_row(result, row) for row in rows))


def _render_row(result: FixResult, row: StressRow) -> SafeString:
    return format_html(
        '<tr class="{}"><th scope="row">{}{}</th>{}<td>{}</td></tr>\n',
        "best" * (row.key == result.best),
        translate(row.title),
        render_text("small", row.note),
        join(_render_cell(cell, result.measure.key) for cell in row.cells),
        translate(row.passes),
    )


def _render_cell(cell: StressCell, measure: str) -> SafeString:
    missing = "…" if cell.state == "pending" else "–"
    return format_html(
        '<td class="{}">{}{}{}</td>',
        cell.state,
        "✓ " * (cell.state == "pass"),
        translate(cell.values[measure].text) if measure in cell.values else missing,
        render_text("small", cell.mark and "▲ " * cell.is_worse + translate(cell.mark)),
    )


def _render_fix(fix: Fix) -> SafeString:
    heading = gettext("{fix}: what to change").format(fix=translate(fix.title))
    lines = format_html_join("", '<span class="{}">{}</span>', ((line.kind, format_line(line)) for line in fix.lines))
    lists = {gettext("What it costs"): _render_sentences(fix.costs), gettext("What it assumes"): _render_sentences(fix.assumptions)}
    return format_html(
        '<section class="card">{}{}{}{}</section><section class="card">{}</section>\n',
        render_lists({heading: [render_item(change.title, change.reason) for change in fix.changes]}),
        format_html('<pre class="diff">{}</pre>', lines) if fix.lines else NOTHING,
        join(map(_render_caution, fix.warnings)),
        render_text("p", fix.remaining),
        render_lists(lists),
    )


def _render_sentences(sentences: Sequence[str]) -> list[SafeString]:
    return [render_text("li", sentence) for sentence in sentences]


def _render_notes(result: FixResult) -> SafeString:
    lists = {
        gettext("Withheld"): _render_sentences(result.withheld),
        gettext("Tried and rejected"): _render_sentences([rejected.text for rejected in result.rejected]),
        gettext("Warnings"): _render_sentences(result.report.warnings if result.report else ()),
        gettext("Tests"): [render_item(test.title, test.reason) for test in (*result.tests, *result.checks)],
    }
    return format_html(
        '<section class="card wide">{}<details><summary>{}</summary><pre>{}</pre></details></section>',
        render_lists(lists),
        gettext("Options of this search"),
        json.dumps(dict(result.request), ensure_ascii=False, indent=1),
    )
