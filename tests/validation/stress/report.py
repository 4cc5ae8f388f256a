"""The section of docs/validation.md about the stress test."""

from collections.abc import Mapping, Sequence
from statistics import median
from string import Template

from simulator.studies.stress.verdict.measures import format_share
from tests.validation.edits.report import HEADING as NEXT_HEADING
from tests.validation.measure import LATE_MS, REPEATS
from tests.validation.services.report import TEMPLATE
from tests.validation.stress import store
from tests.validation.stress.cases import OWN, TESTS
from tests.validation.stress.compare import ALLOWED_SHARE, Comparison

HEADING = "## Stress test tables\n"
PRODUCTS = {"nginx": "NGINX", "haproxy": "HAProxy"}


def write_section(comparisons: Sequence[Comparison], measurements: Mapping[str, store.Measurement]) -> str:
    late_ms = [run for cell in measurements.values() for run in cell["late_ms"]]
    return Template(cut_section(TEMPLATE.read_text(encoding="utf-8"))).substitute(
        stress_scores="\n".join(format_score(comparison, measurements) for comparison in comparisons),
        stress_tables="\n\n".join(map(format_table, comparisons)),
        stress_runs=len(late_ms),
        stress_late_median=f"{median(late_ms):.0f}",
        stress_late_most=f"{max(late_ms):.0f}",
        stress_late_limit=LATE_MS,
        stress_late_kept=sum(run > LATE_MS for run in late_ms),
        stress_repeats=REPEATS,
        stress_repeated=sum(cell["repeated"] for cell in measurements.values()),
    )


def cut_section(page: str) -> str:
    """From the page or its template."""
    return page[page.index(HEADING) : page.index(NEXT_HEADING)]


def format_score(comparison: Comparison, measurements: Mapping[str, store.Measurement]) -> str:
    table, pairs, cells = comparison.table, comparison.pairs, len(comparison.real)
    versions = {measurements[store.name_cell(table, *place)]["version"] for place in comparison.real}
    one_sided = [pair for pair in pairs if pair.real.is_clear != pair.simulated.is_clear]
    agreeing = cells - len(comparison.disagreeing)
    return _format_row(
        f"{PRODUCTS[table.proxy]} {' and '.join(sorted(versions))}",
        f"{agreeing} of {cells} ({100 * agreeing // cells} %)",
        f"{sum(pair.is_reversed for pair in pairs)} of {sum(pair.is_clear_in_both for pair in pairs)}",
        f"{sum(pair.is_opposed for pair in one_sided)} of {len(one_sided)}",
        "yes" if comparison.meets_targets else "**no**",
    )


def format_table(comparison: Comparison) -> str:
    lines = [_format_row(PRODUCTS[comparison.table.proxy], *(f"`{test}`" for test in TESTS)), "|---" * (1 + len(TESTS)) + "|"]
    for row, directive in comparison.table.directives.items():
        title = ", ".join(f"`{line.strip(' ;')}`" for line in directive.splitlines()) or "round robin"
        cells = [_format_cell(comparison, (row, test)) for test in TESTS]
        lines.append(_format_row(f"{title} (imported)" if row == OWN else title, *cells))
    return "\n".join(lines)


def _format_cell(comparison: Comparison, place: tuple[str, str]) -> str:
    shares = (format_share(cells[place].share, ALLOWED_SHARE) for cells in (comparison.real, comparison.simulated))
    text = " / ".join(share.rstrip("%").strip() for share in shares)
    return f"**{text}**" if place in comparison.disagreeing else text


def _format_row(*cells: str) -> str:
    return f"| {' | '.join(cells)} |"
