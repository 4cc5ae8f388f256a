"""The table of a comparison: one row for each pool, with the base's value beside the edit's."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from weakref import WeakKeyDictionary

from simulator.engine.words import N_
from simulator.importers.proxies.redaction import write_name
from simulator.reports.sentences import capitalised, counted
from simulator.reports.units import UNKNOWN, number
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Names
from simulator.studies.edit.cells import Outcome
from simulator.studies.edit.changes import Change
from simulator.studies.edit.comparison import Comparison, Pair
from simulator.studies.edit.model import EditCell, EditRow
from simulator.studies.edit.variants import PoolVariant
from simulator.studies.question.wording import significant
from simulator.studies.stress.balancer.faults import SUITE
from simulator.studies.stress.balancer.options import get_balancer
from simulator.studies.stress.balancer.pods.suite import OF_PODS
from simulator.studies.stress.balancer.server_fault import list_capacities
from simulator.studies.stress.tasks import SETUP, Task
from simulator.studies.stress.verdict.balancer.causes import explain_cell
from simulator.studies.stress.verdict.balancer.grid import OWN_ROW, Grid
from simulator.studies.stress.verdict.balancer.names import PODS, SERVERS, describe_tests
from simulator.studies.stress.verdict.measures import choose_state, describe_slo, format_share
from simulator.studies.stress.verdict.model import StressTest, Value
from simulator.studies.stress.verdict.pools.overview import merge_tests
from simulator.studies.study import TaskResult

_TRAFFIC = N_("Traffic: {source}, {rate} requests/s")
_POOL_TRAFFIC = N_("Traffic: {source}, {rate} requests/s to this pool")

Changes = Mapping[tuple[str, str], Change]
"""By the keys of the pool and the test."""

_own_tests: WeakKeyDictionary[PoolVariant, tuple[StressTest, ...]] = WeakKeyDictionary()
_unchanged_rows: WeakKeyDictionary[PoolVariant, EditRow] = WeakKeyDictionary()


def build_grid(pool: PoolVariant, outcomes: Sequence[Outcome | None] = ()) -> Grid:
    """The pool as the only row of a stress test, which explains its cells. outcomes: one for each test."""
    pilot = pool.planned.pilot
    capacity, base_capacity = sum(list_capacities(pool.config)), sum(list_capacities(get_balancer(pool.planned.document)))
    load = pool.traffic_factor * pilot["load"] * base_capacity / capacity if capacity else pilot["load"]
    results: dict[Task, TaskResult] = {SETUP: pilot | {"victims": pool.victims, "load": load}}
    results |= {Task(OWN_ROW, test): outcome.result for test, outcome in enumerate(outcomes) if outcome}
    return Grid(pool.document, pool.details, results)


def list_columns(comparison: Comparison) -> tuple[StressTest, ...]:
    """The tests of all pools, in the order of the suite, with what holds for all of them."""
    columns = merge_tests([_describe_own_tests(pool) for pool in comparison.base.pools.values()])
    order = [test.key for test in (*(OF_PODS if "pods" in comparison.baseline.pools[0].details else ()), *SUITE)]
    return tuple(sorted(columns, key=lambda test: order.index(test.key) if test.key in order else len(order)))


def describe_row(comparison: Comparison, key: str, columns: Sequence[StressTest], changes: Changes) -> EditRow:
    """key: that of a pool which both versions have. Most pools of a large file are unchanged, so their rows are worded once."""
    base, edited = comparison.base.pools[key], comparison.edited.pools[key]
    pairs = [pair for pair in comparison.tests if pair.pool == key]
    is_unchanged = base.signature == edited.signature and _get_names(base) == _get_names(edited)
    if not (is_unchanged and all(map(comparison.has_outcomes, pairs))):
        return _build_row(comparison, edited, pairs, columns, changes)
    if base not in _unchanged_rows:
        _unchanged_rows[base] = _build_row(comparison, base, pairs, columns, changes)
    return _unchanged_rows[base]


def describe_outcome(outcome: Outcome, budget: float) -> Value:
    """As a cell shows it. budget: the SLO's."""
    if not outcome.score.counted:
        return Value(None, UNKNOWN)
    return Value(outcome.score.share, outcome.drops.text if outcome.drops else format_share(outcome.score.share, budget))


def _describe_own_tests(base: PoolVariant) -> tuple[StressTest, ...]:
    if base not in _own_tests:
        _own_tests[base] = describe_tests(build_grid(base))[0]
    return _own_tests[base]


def _get_names(pool: PoolVariant) -> Names | None:
    return pool.document.proxy.names if pool.document.proxy else None


def _build_row(
    comparison: Comparison, pool: PoolVariant, pairs: Sequence[Pair], columns: Sequence[StressTest], changes: Changes
) -> EditRow:
    grid = build_grid(pool, [comparison.outcomes.get(pair.edited.key) for pair in pairs])
    cells = {pair.test["key"]: _describe_cell(comparison, pair, grid, index, changes) for index, pair in enumerate(pairs)}
    sizes = {test.key: test.detail for test in _describe_own_tests(comparison.base.pools[pool.planned.key])}
    rate = number(significant(pool.traffic_factor * pool.planned.pilot["rate_per_s"], 2))
    servers = counted(sum(group.count for group in pool.config.servers if not group.disabled), PODS if pool.config.deployment else SERVERS)
    source = comparison.baseline.log_name if pool.planned.inputs else Phrase(N_("as stated") if pool.planned.is_stated else N_("example"))
    return EditRow(
        pool.planned.key,
        write_name(pool.edited.setup.upstream),
        Phrase(N_("{servers} · {rate}/s"), servers=servers, rate=rate),
        describe_slo(pool.planned.objective, pool.details["has_default_slo"]),
        Phrase(_POOL_TRAFFIC if comparison.baseline.pools[1:] else _TRAFFIC, source=source, rate=rate),
        tuple(replace(cells[test.key], size=sizes[test.key]) if test.key in cells else EditCell("none") for test in columns),
    )


def _describe_cell(comparison: Comparison, pair: Pair, grid: Grid, index: int, changes: Changes) -> EditCell:
    outcomes, budget = comparison.outcomes, grid.objective.error_budget
    base = outcomes.get(pair.base.key)
    before = describe_outcome(base, budget) if base else None
    preview = next((other.edited for other in comparison.previews if other[:2] == pair[:2]), pair.edited)
    outcome = outcomes.get(pair.edited.key) or outcomes.get(preview.key)
    if outcome is None:
        return EditCell("pending", before=before)
    state = choose_state(outcome.score.passes, outcome.score.share, outcome.drops is not None)
    cell = EditCell(state, describe_outcome(outcome, budget), before, dropped=_get_dropped(outcome), dropped_before=_get_dropped(base))
    if pair.edited.key not in outcomes:
        return replace(cell, is_provisional=True)
    cause, change = explain_cell(grid, OWN_ROW, index), changes.get((pair.pool, pair.test["key"]))
    cell = replace(cell, cause=capitalised(cause.title), detail=cause.detail)
    return replace(cell, change=change.direction, mark=_name_part(change, cell)) if change else cell


def _name_part(change: Change, cell: EditCell) -> str:
    if change.measure != "share":  # a cell with drops does not show a stall
        return Phrase(N_("stalls")) if change.measure == "stalls" and change.direction == "worse" and cell.dropped else ""
    if change.share.route is not None:
        return Phrase(N_("on one route"))
    marks = {"failed": N_("more errors"), "unrepeatable": N_("for POSTs")}
    return Phrase(marks[change.share.kind]) if change.share.kind in marks else ""


def _get_dropped(outcome: Outcome | None) -> float | None:
    return outcome.drops.dropped if outcome and outcome.drops else None
