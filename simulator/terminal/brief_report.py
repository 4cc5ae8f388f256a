"""The short form of a stress test and of a search in a load balancer: verdict, table, the worst harm, and the guesses that matter."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from simulator.python_api.fix_results import FixSearch
from simulator.python_api.stress_results import Stress, list_own_failures
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import counted
from simulator.studies.fix.verdict.model import SERVERS, Fix, FixResult
from simulator.studies.stress.verdict.measures import FAILED_OR_LATE
from simulator.studies.stress.verdict.model import Measure, StressCell, StressResult, StressRow
from simulator.terminal.fix_report import name_fix, write_diff
from simulator.terminal.page import Page, Tone
from simulator.terminal.report_page import TONES
from simulator.terminal.stress_report import STATES, format_legend, write_cells, write_log_lines

MAX_LINES = 25
MAX_WARNINGS = 8
POOLS_EXPLAINED, ROUTES_LISTED = 3, 4


def fit_warnings(write: Callable[[Sequence[str], int], Page], warnings: Sequence[str], extra_lines: int) -> Page:
    """The page with as many of the warnings as fit. write(shown, hidden): all of it. extra_lines: those that do not count."""
    counts = range(min(len(warnings), MAX_WARNINGS), -1, -1)
    pages = [write(warnings[:count], len(warnings) - count) for count in counts]
    return next((page for page in pages if len(page) - extra_lines <= MAX_LINES), pages[-1])


def count_pool_lines(result: StressResult | FixResult) -> int:
    """The further lines that several pools may take. What is not tested is among the warnings, and must be listed."""
    return len(result.rows) + MAX_LINES if result.subject == "pools" else 0


def write_brief_stress(page: Page, found: Stress, measure: Measure) -> None:
    """Strategies that the proxy lacks are left out."""
    result = found.result
    page.verdict(TONES[found.report.severity], found.report.headline, result.caveat)
    write_log_lines(page, result.log_lines)
    _write_table(page, found.scenario.document, result, [row for row in result.rows if row.is_offered and not row.is_folded], measure)
    page.section()
    worst: dict[str, tuple[str, StressCell]] = {}
    for row, test, cell in sorted(list_own_failures(result), key=lambda failure: _get_share(failure[2])):
        worst[row.key] = (test.title if row.is_own else f"{row.title}, {test.title}", cell)
    for place, cell in [worst[row.key] for row in result.rows if row.key in worst][:POOLS_EXPLAINED]:
        page.item(STATES[cell.state], f"Worst: {place}. {cell.cause}.")
        page.aside(_format_routes(cell) or cell.detail, indent=2)
    _write_guesses(page, result)


def write_brief_search(page: Page, found: FixSearch, fix: Fix | None) -> int:
    """With one of its fixes. Returns the number of lines in the diff."""
    result = found.result
    page.verdict(TONES[found.report.severity] if found.report else Tone.WARNING, result.headline, result.caveat)
    write_log_lines(page, result.log_lines)
    hides_servers = result.subject == "pools" and not (fix and fix.key == SERVERS)
    rows = [row for row in result.rows if not (hides_servers and row.key.endswith(f".{SERVERS}"))]
    _write_table(page, found.scenario.document, result, rows, result.measure)
    diff_lines = _write_fix(page, found, fix) if fix else 0
    page.section()
    for warning in fix.warnings if fix else ():
        page.item(Tone.WARNING, warning)
    if fix:
        page.item(Tone.BAD if fix.remaining else Tone.NOTE, " ".join(filter(None, [fix.remaining, *fix.costs[:1]])))
    _write_guesses(page, result)
    return diff_lines


def write_warnings(page: Page, shown: Sequence[str], hidden: int) -> None:
    """And where the rest is."""
    for warning in shown:
        page.item(Tone.WARNING, warning)
    more = f"{counted(hidden, 'more warning')}, all" if hidden else "All"
    page.item(Tone.NOTE, f"{more} causes and assumptions: add -v 2.")


def _write_table(
    page: Page, document: ScenarioDocument, result: StressResult | FixResult, rows: Sequence[StressRow], measure: Measure
) -> None:
    if not (result.tests and rows):
        return
    names = document.proxy.names if document.proxy and result.subject != "pools" else None
    page.section(f"{measure.heading} in {names.pool}" if names else measure.heading)
    write_cells(page, result.tests, [row if _needs_note(result, row) else replace(row, note="") for row in rows], measure)
    page.aside("   ".join(filter(None, [format_legend(page, result.legend, rows), result.slo.text if result.slo else ""])))


def _needs_note(result: StressResult | FixResult, row: StressRow) -> bool:
    """A strategy's directive would double the width of the first column."""
    return row.is_own or result.subject != "strategies"


def _write_fix(page: Page, found: FixSearch, fix: Fix) -> int:
    page.section(name_fix(found, fix) if found.is_confirmed else f"{fix.title}: the best so far, not confirmed")
    if found.result.subject != "pools":
        page.prose("; ".join(change.title.removesuffix(".") for change in fix.changes) + ".")
    before = len(page)
    write_diff(page, found, fix)
    return len(page) - before


def _write_guesses(page: Page, result: StressResult | FixResult) -> None:
    if guessed := [each.text for each in result.inputs if each.is_guessed]:
        page.item(Tone.NOTE, f"Inputs: {', '.join(guessed)}.")


def _format_routes(cell: StressCell) -> str:
    """The worst first."""
    routes = sorted((route for route in cell.routes if route.requests), key=lambda route: -(route.values[FAILED_OR_LATE].value or 0))
    listed = [f"{route.title} {route.values[FAILED_OR_LATE].text}" for route in routes[:ROUTES_LISTED]]
    rest = [f"{len(routes) - ROUTES_LISTED} more"] if routes[ROUTES_LISTED:] else []
    return f"By route: {', '.join([*listed, *rest])}." if listed else ""


def _get_share(cell: StressCell) -> float:
    return cell.values[FAILED_OR_LATE].value or 0
