"""Keeps a report from showing the same chart twice."""

from collections.abc import Sequence
from dataclasses import replace

from simulator.reports.model import ReportFinding, Severity


def without_repeated_charts(findings: Sequence[ReportFinding]) -> tuple[ReportFinding, ...]:
    """`findings` in their order. One whose chart equals an earlier one's has none.

    `no_violation` only borrows the chart of what the system achieved, so it leaves it to that finding.
    """
    kept: list[ReportFinding] = []
    for finding in findings:
        owners = [other for other in findings if other is not finding and other.severity is Severity.OK]
        rivals = [*kept, *(owners if finding.kind == "no_violation" else ())]
        is_repeated = any(other.chart == finding.chart for other in rivals)
        kept.append(replace(finding, chart=None) if is_repeated else finding)
    return tuple(kept)
