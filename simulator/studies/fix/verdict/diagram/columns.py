"""The columns of the search for a diagram's fix, and what it leaves out."""

from collections.abc import Iterator
from dataclasses import replace

from simulator.engine.words import N_
from simulator.reports.sentences import counted, listed, quoted
from simulator.reports.units import number, percent
from simulator.scenarios.mistake import Phrase
from simulator.studies.fix.diagram import checks
from simulator.studies.fix.diagram.records import Column, Findings, Layout
from simulator.studies.stress.diagram import suite
from simulator.studies.stress.suite import OWN
from simulator.studies.stress.verdict.diagram.table import describe_column
from simulator.studies.stress.verdict.model import StressTest
from simulator.studies.stress.verdict.tables import describe_test

MAX_NAMED = 4
NOT_RUN = N_("To save time, the search leaves out other tests that your diagram fails: {tests}. Run the stress test on the fix.")
"""For a search that an earlier release stored."""
CELL_TITLES = {
    suite.ONE_DOWN: N_("{name}: one down"),
    suite.ALL_DOWN: N_("{name}: all down"),
    suite.SLOW: N_("{name}: slow"),
    suite.ERRORS: N_("{name}: errors"),
    suite.FLUSH: N_("{name}: flush"),
}
CHECK_DETAILS = {
    checks.SPIKE: Phrase(N_("{factor}× the load"), factor=number(checks.SPIKE_FACTOR)),
    checks.ALL_SLOW: Phrase(N_("all instances, {factor}×"), factor=number(checks.SLOW_FACTOR)),
    checks.ALL_ERRORS: Phrase(N_("{share} of calls to backends"), share=percent(checks.ERROR_SHARE, 0)),
    checks.LONGER: Phrase(N_("all instances, {factor}×"), factor=number(checks.LONGER_FACTOR)),
}


def describe_search_test(layout: Layout, column: Column) -> StressTest:
    """Its parameters can be edited only in the stress test."""
    test = layout["stress"]["tests"][column["test"]]
    if test["key"] in checks.CHECKS:
        return describe_test(checks.CHECKS[test["key"]], {}, CHECK_DETAILS.get(test["key"], ""))
    if column["key"] == OWN:
        reason = N_("The scenario as it is: with its load, its actions and its nemesis.")
        return StressTest(OWN, Phrase(N_("Your scenario")), reason=Phrase(reason))
    described = describe_column(test, suite.SUITE)
    if test["key"] not in CELL_TITLES or test["actions"]:
        return replace(described, key=column["key"])
    title = Phrase(CELL_TITLES[test["key"]], name=layout["stress"]["rows"][column["row"]]["name"])
    return replace(described, key=column["key"], title=title, params=())


def list_omissions(layout: Layout, findings: Findings) -> Iterator[str]:
    """Sentences on the tests of the stress test that the search of an earlier release did not run."""
    if "table" not in layout and (left_out := findings["left_out"]):
        titles: list[str] = [quoted(describe_search_test(layout, column).title) for column in left_out[:MAX_NAMED]]
        titles += [Phrase(N_("{count} more"), count=len(left_out) - MAX_NAMED)] if left_out[MAX_NAMED:] else []
        yield Phrase(NOT_RUN, tests=listed(titles))
    if findings.get("unscouted"):
        forms = (
            N_("To save time, {count} test of a less busy component was not run."),
            N_("To save time, {count} tests of less busy components were not run."),
        )
        yield counted(findings["unscouted"], forms)
