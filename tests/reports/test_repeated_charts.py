"""A report shows no chart twice."""

from simulator.reports.model import Chart, ReportFinding, Series, Severity
from simulator.reports.repeated_charts import without_repeated_charts


def test_only_the_first_finding_keeps_an_equal_chart():
    charts = [Chart("bars", "Failed", "", (Series(0, values=(value,)),)) for value in (1, 2, 1)]
    findings = [ReportFinding("count", Severity.WARNING, title, chart=chart) for title, chart in zip("abc", charts, strict=True)]
    shown = [(finding.title, finding.chart) for finding in without_repeated_charts(findings)]
    assert shown == [("a", charts[0]), ("b", charts[1]), ("c", None)]


def test_a_pass_leaves_its_chart_to_what_the_system_achieved():
    chart = Chart("bars", "Nodes that learned the value", "", (Series(0, values=(4,)),))
    findings = [ReportFinding(kind, Severity.OK, kind, chart=chart) for kind in ("no_violation", "choice")]
    assert [finding.chart for finding in without_repeated_charts(findings)] == [None, chart]
