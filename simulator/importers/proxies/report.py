"""The report on a configuration: each relevant directive as used, approximated or ignored."""

from collections.abc import Callable, Iterable, Sequence

from simulator.engine.words import N_
from simulator.importers.proxies.reasons import REASONS, finding
from simulator.importers.proxies.source import place_of
from simulator.importers.report import rows as shared
from simulator.importers.report.proxy_report import Report, Row, Text
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import MAX_DIRECTIVES, MAX_FINDINGS, PRODUCT_NAMES, Finding, ProxyOrigin

MAX_WARNINGS = 12


def condensed(findings: Iterable[Finding]) -> list[Finding]:
    """One row for equal findings, in the order of the files, with defaults last. If there are too many, warnings are kept first."""
    rows: dict[tuple[str, str, str, str], tuple[Finding, dict[int, None]]] = {}
    for found in findings:
        values = {name: value for name, value in found.values.items() if f"{{{name}}}" in REASONS[found.reason].template}
        identity = (found.directive, found.file, found.reason, repr(values))
        if identity not in rows:
            rows[identity] = found.model_copy(update={"values": values}), {}
        rows[identity][1].update(dict.fromkeys(found.lines))
    merged = [found.model_copy(update={"lines": sorted(lines)[:MAX_DIRECTIVES]}) for found, lines in rows.values()]
    if len(merged) > MAX_FINDINGS:
        merged.sort(key=lambda found: (not REASONS[found.reason].warns, found.reason in ("server", "other_upstream", "same_route")))
        merged[MAX_FINDINGS - 1 :] = [finding("…", "truncated", count=len(merged) - MAX_FINDINGS + 1)]
    return sorted(merged, key=lambda found: (not found.lines, found.file, found.lines[:1]))


def note_of(found: Finding) -> Phrase:
    """The explanation of a finding. A scenario may come from anywhere, so its reason and values may be unknown or missing."""
    return shared.explanation(REASONS.get(found.reason, REASONS["unknown"]), found.values)


def warnings_in(findings: Sequence[Finding]) -> list[Phrase]:
    """The findings that belong beside the results."""
    warnings = []
    for found in filter(_warns, findings):
        note = note_of(found)
        warnings.append(
            Phrase(N_("{place}, {directive}: {note}"), place=place_of(found.file, found.lines[0]), directive=found.directive, note=note)
            if found.lines
            else note
        )
    if len(warnings) > MAX_WARNINGS:
        warnings[MAX_WARNINGS - 1 :] = [
            Phrase(N_("The configuration report has {count} more warnings."), count=len(warnings) - MAX_WARNINGS + 1)
        ]
    return warnings


def warnings_of(document: ScenarioDocument) -> list[Phrase]:
    """The warnings about the configuration that a scenario was made from."""
    return warnings_in(document.proxy.report) if document.proxy else []


def report_of(document: ScenarioDocument, render: Callable[[Phrase], Text]) -> Report[Text] | None:
    """The report that a scenario keeps; None if it was not made from a configuration."""
    return report_on(document.proxy, render) if document.proxy else None


def report_on(origin: ProxyOrigin, render: Callable[[Phrase], Text]) -> Report[Text]:
    """The report with its sentences rendered, in the order of the files."""
    rows: list[Row[Text]] = [
        {
            "directive": found.directive,
            "file": found.file,
            "line": found.lines[0] if found.lines else None,
            "lines": found.lines,
            "status": found.status,
            "important": _warns(found),
            "note": render(note_of(found)),
        }
        for found in origin.report
    ]
    return {
        "product": origin.product,
        "product_name": PRODUCT_NAMES[origin.product],
        "upstream": origin.upstream,
        "servers": origin.servers,
        "strategy": origin.strategy,
        "directives": rows,
        "warnings": [render(warning) for warning in warnings_in(origin.report)],
    }


def important_first(report: Report[str]) -> list[Row[str]]:
    """The rows in the order in which people see them."""
    return sorted(report["directives"], key=lambda row: not row["important"])


def as_rows(report: Report[str]) -> list[shared.Row[str]]:
    """The report in the form that the other importers give theirs."""
    return [
        {"field": row["directive"], "place": _place(row), "status": row["status"], "important": row["important"], "note": row["note"]}
        for row in important_first(report)
    ]


def report_text(report: Report[str]) -> list[str]:
    """The report as lines for a terminal."""
    rows = as_rows(report)
    width = max((len(row["place"]) for row in rows), default=0)
    return [f"{row['place']:>{width}}  {row['status']:<12}  {row['field']}  # {row['note']}" for row in rows]


def _place(row: Row[str]) -> str:
    lines = row["lines"]
    span = "-" if not lines else str(lines[0]) if len(lines) == 1 else f"{lines[0]}..{lines[-1]} (x{len(lines)})"
    return f"{row['file']}:{span}" if row["file"] else span


def _warns(found: Finding) -> bool:
    return found.reason in REASONS and REASONS[found.reason].warns
