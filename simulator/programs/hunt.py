"""Searches seeds for a failing test of a deterministic program, and shrinks it."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Protocol

from simulator.judges.consistency.verdict import NO, UNKNOWN, YES
from simulator.maelstrom.results import PROGRESS, WORKLOAD
from simulator.programs.runner import Trial
from simulator.programs.search.coverage_report import HuntCoverage
from simulator.programs.search.seeds import SeedResult, run_seed
from simulator.programs.search.shrinking import shrink
from simulator.programs.search.space import Space
from simulator.python_api.pool import Pool
from simulator.studies.hunt import search
from simulator.studies.hunt.results import Tally


class StepProgress(Protocol):
    """Reports how far a step of a hunt is."""

    def __call__(self, done: int, total: int | None = None, /) -> None:
        """Shrinking has no `total`."""


@dataclass(frozen=True)
class Found:
    """`tally` is as in studies/hunt. If a seed failed, it had `actions` in `time_limit_s`, and `minimal` is the shrunk test."""

    tally: Tally
    actions: int
    minimal: Trial | None
    coverage: HuntCoverage = field(default_factory=HuntCoverage)
    time_limit_s: float = 0.0
    is_minimal: bool = True
    warned: Trial | None = None
    """If no seed failed, the first with a suspicious reply."""


def hunt(
    trial: Trial,
    seeds: range,
    jobs: int | None,
    stop_at_first: bool,
    step: Callable[[str, str], StepProgress | None],
    space: Space | None = None,
) -> Found:
    """Run `trial` with each seed; see `run_seed`. `step(title, unit)` announces a step, and returns where to report its progress."""
    tally, coverage, progress = search.nothing(), HuntCoverage(), step("Searching", "seeds")
    cheapest: SeedResult | None = None
    warned: Trial | None = None
    with Pool(jobs) as pool:
        if not pool.fork():  # only forked workers share the reaper
            pool.jobs = 1
        for result in pool.map(run_seed, ((replace(trial, seed=seed), space) for seed in seeds)):
            tally = search.merged(tally, _tally_of(result))
            coverage.add(result.trial.seed, result.trial.config, result.results, result.check)
            warned = warned or (result.trial if _passes_with_wrong_reply(result) else None)
            if progress:
                progress(tally["done"], len(seeds))
            if result.results.valid == NO:
                cheapest = min(cheapest or result, result, key=lambda failing: failing.inputs)
                if stop_at_first:
                    break
        if cheapest is None:
            return Found(tally, 0, None, coverage, warned=warned)
        extends_recovery = space is not None and space.extends_recovery(trial.config, cheapest.trial.seed)
        shrunk = shrink(cheapest, extends_recovery, pool, step("Shrinking", "attempts"))
    return Found(tally, len(cheapest.trial.actions), shrunk.trial, coverage, cheapest.trial.config.time_limit_s, shrunk.is_minimal)


def _passes_with_wrong_reply(result: SeedResult) -> bool:
    """A seed whose progress only a longer test has shown lacks that check, and would not pass if it were saved."""
    results = result.results
    has_progress = any(check.group == PROGRESS for check in results.checks)
    return results.valid == YES and has_progress and any(warning.conflict for warning in results.anomalies)


def _tally_of(result: SeedResult) -> Tally:
    breaches = [
        {
            "at_ns": check.spans_ns[-1][1] if check.spans_ns else 0,
            "property": result.trial.config.workload.replace("-", "_") if check.group == WORKLOAD else check.group,
            "template": check.verdict.template,
            "values": check.verdict.values,
            "node": check.verdict.values.get("node"),
        }
        for check in result.results.checks
        if check.verdict.verdict == NO
    ]
    tally = search.tally_of(result.trial.seed, {"events": result.inputs, "breaches": breaches, "reached": {}})
    return tally | ({"unchecked": 1} if result.results.valid == UNKNOWN else {})
