"""What the stress test of a diagram stores: its plan and the results of its tasks. All of it is plain JSON."""

from typing import Literal, NotRequired, TypedDict, cast

from pydantic import JsonValue

from simulator.studies.stress.plan import PlanOf
from simulator.studies.stress.suite import PlannedTest
from simulator.studies.stress.tasks import SETUP, Results, Task
from simulator.systems.architecture.options.assumptions import Assumed

SYSTEM_ROW = 0
"""The row of the tests that are about no single component."""


class Timing(TypedDict):
    """A run is measured from warm_s to end_s, and has its fault from from_s to until_s."""

    warm_s: float
    from_s: float
    until_s: float
    end_s: float


class TimedTest(PlannedTest):
    """A column. The test of the scenario's own faults has `actions` too. is_lasting: they leave a fault in force."""

    timing: Timing
    is_lasting: bool


class PlannedRow(TypedDict):
    """kind: that of the component, or "" for the whole system. instances: 0 if it has none that could fail alone.

    assumed: the component's option, if it is set.
    """

    name: str
    kind: str
    instances: int
    holds_keys: bool
    assumed: NotRequired[Assumed]


class Details(TypedDict):
    """settle_s: until timeouts, detection and failover have acted. variants: of the guesses, starting with the diagram as drawn.

    horizon_units: for how many time units a recovery is followed. is_reduced: it has fewer seeds or shorter runs than usual.
    """

    rows: list[PlannedRow]
    tests: list[TimedTest]
    timing: Timing
    settle_s: float
    horizon_units: int
    seeds: list[int]
    variants: list[int]
    is_reduced: bool


ComponentsPlan = PlanOf[Details]


class Finding(TypedDict):
    """The bottleneck, with the sentence that names it."""

    component: str
    resource: str
    saturated: bool
    template: str
    values: dict[str, str]


class Recovery(TypedDict):
    """As in a recovery map. observed_s: for how long it was followed. retrying: retries are a large part of the load at the end."""

    state: Literal["recovers", "slow", "never", "unstable"]
    time_s: float | None
    observed_s: float
    retrying: bool


class RunRecord(TypedDict):
    """One seed. total, timely, missed: see RequestCounts. recovery: only of the first seeds, and of a fault that ends.

    unserved, bottleneck: in the last quarter of the fault. skipped: the indices of the actions that did not apply.
    hanging_users, users: of closed loops, at the end. attempts: the calls on all links for each request.
    """

    total: int
    timely: int
    missed: int
    stable: bool
    p99_ms: float | None
    messages: dict[str, list[int]]
    violated: list[str]
    hanging_users: int
    users: int
    unserved: float
    bottleneck: Finding | None
    recovery: Recovery | None
    skipped: list[int]
    attempts: NotRequired[float]  # not in the results of earlier releases


class CellRecord(TypedDict):
    """runs: by seed. goodput, queued: their means over time; goodput counts the requests per second that succeed in time."""

    runs: list[RunRecord]
    goodput: list[float | None]
    queued: list[float]


class Baseline(TypedDict):
    """A variant of the diagram without a fault. busy_cores: of its autoscaled services. instances: with those at their equilibrium.

    critical: the instance of each component whose loss hurts most. idle: the components that nothing calls after the warm-up.
    normal: the fields of recovery.Normal; None if the load is not sustained. rate: requests per second.
    """

    variant: int
    cell: CellRecord
    busy_cores: dict[str, float]
    instances: dict[str, int]
    critical: dict[str, str]
    idle: list[str]
    normal: tuple[int, float, list[float]] | None
    rate: float


class Setup(TypedDict):
    """rates: the mean rate of each client whose load varies. unit_s: about one timeout. baselines: one for each variant.

    capacity: if the diagram misses its SLO without a fault, the highest share of its load that meets it, or else 0.
    """

    slo: dict[str, JsonValue]
    rates: dict[str, float]
    load: float
    load_unit: str
    unit_s: float
    baselines: list[Baseline]
    capacity: float


def get_setup(results: Results) -> Setup:
    """The result of the first task, which must be done."""
    return cast(Setup, results[SETUP])


def find_cell(results: Results, task: Task) -> CellRecord | None:
    """The result of any other task; None until it is done."""
    return cast(CellRecord | None, results.get(task))


def find_baseline(setup: Setup, variant: int) -> Baseline:
    """That of a variant in the plan."""
    return next(baseline for baseline in setup["baselines"] if baseline["variant"] == variant)
