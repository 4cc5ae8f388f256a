"""Assembles the result of a comparison from the cells that have been computed so far."""

from collections.abc import Iterator
from dataclasses import replace
from typing import cast

from simulator.engine.words import N_
from simulator.reports.headline import headline
from simulator.reports.model import Severity
from simulator.reports.sentences import capitalised
from simulator.reports.units import duration, number
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Fact
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.model import EditResult
from simulator.studies.edit.variants import PoolVariant
from simulator.studies.edit.verdict.findings import list_findings
from simulator.studies.edit.verdict.headline import decide_verdict
from simulator.studies.edit.verdict.places import list_places
from simulator.studies.edit.verdict.table import build_grid, describe_row, list_columns
from simulator.studies.edit.verdict.unsimulated import list_unsimulated, list_untested
from simulator.studies.stress.balancer.plan import Details
from simulator.studies.stress.verdict.balancer import conditions
from simulator.studies.stress.verdict.balancer.grid import Grid
from simulator.studies.stress.verdict.guesses import describe_inputs, format_fact
from simulator.studies.stress.verdict.measures import LEGEND
from simulator.studies.stress.verdict.model import Input

_BASIS = N_("Both versions get the same requests: {count} runs a cell, in which a fault lasts {fault}.")
_GUESS = N_("{value} (a guess)")
_NOT_REPRODUCED = N_("a replay that does not reproduce the log")


def describe_comparison(comparison: Comparison) -> EditResult:
    """The table so far, and from the stage "checks" on the verdict so far."""
    changes, columns = comparison.list_changes(), list_columns(comparison)
    by_cell = {(pair.pool, pair.test["key"]): change for pair, change in changes}
    rows = tuple(describe_row(comparison, key, columns, by_cell) for key in comparison.edited.pools)
    details = comparison.baseline.pools[0].details
    result = EditResult(
        comparison.stage,
        columns,
        rows,
        list_places(comparison.suspects.hunks),
        Phrase(_BASIS, count=number(details["seeds"]), fault=duration(1000 * details["fault_s"])),
        LEGEND,
        _describe_inputs(details),
    )
    if comparison.stage in ("preview", "table"):
        return result
    findings = list_findings(comparison, changes, columns, rows)
    return _add_verdict(comparison, replace(result, findings=findings, unsimulated=tuple(list_unsimulated(comparison))))


def _add_verdict(comparison: Comparison, result: EditResult) -> EditResult:
    base, edited = comparison.base, comparison.edited
    is_edited = sorted(base.version.texts.values()) != sorted(edited.version.texts.values())
    is_simulated = any(signature != base.signatures[key] for key, signature in edited.signatures.items())
    verdict = decide_verdict(result, is_edited, is_simulated)
    pools = list(base.pools.values())
    general = list(dict.fromkeys(text for pool in pools for text in _list_general(pool)))
    is_regression = any(finding.change == "worse" for finding in result.findings)
    is_doubtful = verdict.severity is Severity.OK and any(map(_misses_log, pools))
    grids = [build_grid(pool) for pool in pools]
    assumptions = [*general, *(text for grid in grids for text in _list_assumptions(grid))]
    warnings = [text for grid in grids for text in (*conditions.list_setup_warnings(grid), *conditions.list_input_warnings(grid))]
    return replace(
        result,
        headline=headline(general, [verdict.claim]),
        detail=verdict.detail,
        severity=Severity.UNDECIDED if is_doubtful else verdict.severity,
        is_regression=is_regression or (None if comparison.stage == "checks" else False),
        assumptions=tuple(map(capitalised, dict.fromkeys(assumptions))),
        warnings=tuple(dict.fromkeys([*list_untested(comparison), *warnings])),
        focus=verdict.focus,
    )


def _describe_inputs(details: Details) -> tuple[Input, ...]:
    """Unlike a stress test, a comparison does not vary its guesses."""
    inputs = []
    for item in describe_inputs(details.get("guesses")):
        text = format_fact(cast(Fact, item.key), item.value)
        inputs.append(replace(item, low=item.value, high=item.value, text=Phrase(_GUESS, value=text) if item.is_guessed else text))
    return tuple(inputs)


def _list_assumptions(grid: Grid) -> Iterator[str]:
    yield from (item.text for item in _describe_inputs(grid.details))
    certain = grid.details.copy()
    certain.pop("guesses", None)
    yield from conditions.list_setup_assumptions(replace(grid, details=certain))


def _list_general(pool: PoolVariant) -> Iterator[str]:
    """The conditions that the headline has to mark."""
    yield from conditions.list_general(build_grid(pool))
    if _misses_log(pool):
        yield Phrase(_NOT_REPRODUCED)


def _misses_log(pool: PoolVariant) -> bool:
    log = pool.planned.pilot["log"]
    return bool(log and log["withheld"])
