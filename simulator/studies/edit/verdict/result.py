"""Assembles the result of a comparison from the cells that have been computed so far."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.reports.headline import headline
from simulator.reports.model import Severity
from simulator.reports.sentences import capitalised, joined, listed, shortlist
from simulator.reports.units import duration, number
from simulator.scenarios.mistake import Phrase
from simulator.studies.edit.baseline import PlannedPool
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.model import EditResult
from simulator.studies.edit.verdict.conditions import describe_conditions, describe_inputs, describe_moves
from simulator.studies.edit.verdict.deployments import describe_migrations, describe_rollouts
from simulator.studies.edit.verdict.findings import list_findings
from simulator.studies.edit.verdict.headline import decide_verdict
from simulator.studies.edit.verdict.places import list_places
from simulator.studies.edit.verdict.table import describe_row, list_columns
from simulator.studies.edit.verdict.unsimulated import list_unsimulated, list_untested, warn_of_front_ends
from simulator.studies.stress.balancer.pods.suite import counts_drops
from simulator.studies.stress.verdict.application import describe_application
from simulator.studies.stress.verdict.measures import choose_legend

_BASIS = N_("Both versions get the same requests: {count} runs a cell, in which a fault lasts {fault}.")
_IN_POOLS = N_("{time} in {pools}")


def describe_comparison(comparison: Comparison) -> EditResult:
    """The table so far, and from the stage "checks" on the verdict so far."""
    changes, columns = comparison.list_changes(), list_columns(comparison)
    by_cell = {(pair.pool, pair.test["key"]): change for pair, change in changes}
    rows = tuple(describe_row(comparison, key, columns, by_cell) for key in comparison.edited.pools)
    pools = comparison.baseline.pools
    result = EditResult(
        comparison.stage,
        columns,
        rows,
        list_places(comparison.suspects.hunks),
        _describe_basis(pools),
        choose_legend(has_undecided=False, counts_drops=any(counts_drops(pair.test) for pair in comparison.tests)),
        describe_inputs(pools[0].details),
        application=describe_application(pools[0].document),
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
    pools = [describe_conditions(pool) for pool in base.pools.values()]
    general = list(dict.fromkeys(text for pool in pools for text in pool.general))
    named = list(zip((pool.planned.name for pool in base.pools.values()), pools, strict=True))
    assumptions = [*general, *_name_pools({name: pool.assumptions for name, pool in named})]
    moves = describe_moves(edited)
    warnings = _name_pools({name: pool.warnings for name, pool in named})
    is_regression = any(finding.change == "worse" for finding in result.findings)
    is_doubtful = verdict.severity is Severity.OK and any(pool.misses_log for pool in pools)
    return replace(
        result,
        headline=headline(general, [verdict.claim]),
        detail=joined(verdict.detail, *moves[:1]),
        severity=Severity.UNDECIDED if is_doubtful else verdict.severity,
        is_regression=is_regression or (None if comparison.stage == "checks" else False),
        assumptions=tuple(map(capitalised, dict.fromkeys(assumptions))),
        warnings=tuple(dict.fromkeys([*moves, *warn_of_front_ends(comparison), *list_untested(comparison), *warnings])),
        focus=verdict.focus,
        deployments=(*describe_migrations(comparison), *describe_rollouts(comparison, result.findings)),
    )


def _describe_basis(pools: Sequence[PlannedPool]) -> Phrase:
    """Each pool has its own number of seeds and duration of a fault."""
    seeds = sorted({pool.details["seeds"] for pool in pools})
    count = Phrase(N_("{low} to {high}"), low=number(seeds[0]), high=number(seeds[-1])) if seeds[1:] else number(seeds[0])
    names: dict[str, list[str]] = {}
    for pool in pools:
        names.setdefault(duration(1000 * pool.details["fault_s"]), []).append(pool.name)
    faults = [Phrase(_IN_POOLS, time=time, pools=shortlist(own)) if len(names) > 1 else time for time, own in names.items()]
    return Phrase(_BASIS, count=count, fault=listed(faults))


def _name_pools(texts: Mapping[str, Sequence[str]]) -> list[str]:
    """texts: by pool. One that holds for only some pools names them."""
    pools: dict[str, dict[str, None]] = {}
    for name, own in texts.items():
        for text in own:
            pools.setdefault(text, {})[name] = None
    template = N_("{lanes}: {warning}")
    return [
        text if len(names) == len(texts) else Phrase(template, lanes=shortlist(list(names)), warning=text) for text, names in pools.items()
    ]
