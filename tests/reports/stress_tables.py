"""A handmade result of a stress test, for the tests of its exports."""

from simulator.reports.model import Report, ReportFinding, Severity
from simulator.studies.stress.verdict.measures import LEGEND, MEASURES
from simulator.studies.stress.verdict.model import CellChart, Line, Slo, StressCell, StressResult, StressRow, StressTest, Value


def build_result(text: str) -> StressResult:
    """Two rows and two tests. `text` begins every text that a user can influence. The cells' numbers are 0.1, 0.2, 0.3 and 0.4."""
    chart = CellChart(text, "share", 1, (Line(text, (0.1, None, 0.3), "own"),), 1, 2, text)

    def build_cell(number: int) -> StressCell:
        values = {"failed_or_late": Value(number / 10, f"{number}0 %", 0.01), "p99": Value(number, f"{number} ms")}
        return StressCell("fail" if number > 1 else "pass", values, text, False, f"{text} cause {number}", text, text, chart)

    rows = (
        StressRow("own", text, (build_cell(1), build_cell(2)), text, "round_robin", is_own=True, passes="1 of 2"),
        StressRow(text, text, (build_cell(3), build_cell(4)), text, text, is_recommended=True, passes="0 of 2"),
    )
    tests = (StressTest("none", text, text, text), StressTest(text, text, text, text))
    report = Report("stress", Severity.WARNING, text, text, (text,), (ReportFinding("note", Severity.NOTE, text, text),), (), (text,))
    texts = {"basis": text, "caveat": text, "names": {text: text}, "slo": Slo(text, {}, False)}
    return StressResult(
        "strategies", text, {"title": text}, MEASURES, tests, rows, legend=LEGEND, report=report, focus=("own", text), **texts
    )
