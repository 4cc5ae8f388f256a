"""The standard faults of a diagram's components, with the reason for each."""

from collections.abc import Mapping

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.studies.stress.diagram.records import PlannedRow, TimedTest
from simulator.studies.stress.suite import NO_FAULT, OWN, Parameter, SuiteTest

ONE_DOWN, ALL_DOWN, SLOW, ERRORS, FLUSH = "one_down", "all_down", "slow", "errors", "flush"

SUITE = (
    SuiteTest(NO_FAULT, N_("No fault"), N_("The reference: the same requests without a fault.")),
    SuiteTest(
        ONE_DOWN,
        N_("One down"),
        N_("Any machine can crash. This test hits a database's primary, or else the busiest instance, and finds single points of failure."),
    ),
    SuiteTest(
        ALL_DOWN,
        N_("All down"),
        N_("A bad release takes all instances down. No SLO survives that if the component is needed, so the test is passed by recovering."),
    ),
    SuiteTest(
        SLOW,
        N_("Slow"),
        N_("A slow component stays in rotation. It holds its callers' threads and connections, and provokes retries."),
        (Parameter("factor", N_("Slowdown factor"), 5, 1, 100),),
    ),
    SuiteTest(
        ERRORS,
        N_("Errors"),
        N_("Retries and fallbacks should hide a component that fails some of its calls."),
        (Parameter("share", N_("Error rate"), 0.1, 0.001, 1, "share"),),
    ),
    SuiteTest(
        FLUSH, N_("Flush"), N_("An empty cache sends all lookups to a backend that may be sized only for the misses: a cache stampede.")
    ),
    SuiteTest(OWN, N_("Your faults"), N_("The actions of the scenario, at their own times.")),
)


def applies(test: TimedTest, row: PlannedRow, instances: int, keys: list[str]) -> bool:
    """Whether a row has this test. keys: of all selected tests. Losing all of a single instance would repeat another test."""
    if test["key"] == NO_FAULT or test["actions"]:
        return not row["kind"]
    if row.get("assumed") == "component":
        return False
    if row.get("assumed") == "instances":
        instances = 0  # like a managed service, it fails only as a whole
    if test["key"] == ONE_DOWN:
        return instances > 0
    if test["key"] == ALL_DOWN and instances == 1:
        return ONE_DOWN not in keys
    return row["holds_keys"] if test["key"] == FLUSH else bool(row["kind"])


def list_faults(key: str, params: Mapping[str, float], instances: list[str], critical: str) -> list[Action]:
    """The actions that begin a test on a component with these instances. A flush is a crash that ends at once."""
    if key == SLOW:
        return [Action(0, "slower", instance, {"factor": params["factor"]}) for instance in instances]
    if key == ERRORS:
        return [Action(0, "errors", critical.rpartition("-")[0], {"share": params["share"]})]
    return [Action(0, "crash", instance) for instance in ([critical] if key == ONE_DOWN else instances)]
