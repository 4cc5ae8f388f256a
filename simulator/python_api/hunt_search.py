"""Spreads a hunt over local cores. The result does not depend on how the work is divided."""

import json
from collections.abc import Callable, Iterator
from functools import lru_cache, partial
from time import process_time

from simulator.python_api.parallel_shrinking import Reproduced, Schedule, finish
from simulator.python_api.pool import Pool, Progress
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.studies.hunt import minimization, search
from simulator.studies.hunt.results import HuntJson
from simulator.studies.hunt.results import Shrinking as Shrinking
from simulator.studies.hunt.results import Tally as Tally
from simulator.studies.hunt.seed_note import note_seed

MANY_SEEDS = 100
CHUNK_S = 0.1
"""The CPU time of one task: far above the cost of sending it. The last tasks are shorter, so that the cores finish together."""


def search_seeds(
    document: ScenarioDocument,
    seeds: range,
    model: str = "",
    jobs: int | None = None,
    progress: Progress | None = None,
    stop_at_first: bool = False,
) -> Tally:
    """The tally of `seeds` for a hunted document. With `stop_at_first`, of the seeds up to the first one that violates."""
    with pool_for(seeds, jobs, stop_at_first) as pool:
        return search_with(pool, document, seeds, model, progress, stop_at_first)


def pool_for(seeds: range, jobs: int | None, stop_at_first: bool) -> Pool:
    """A pool for `search_with` and then `shrink_with`."""
    return Pool(jobs, at_once=len(seeds) >= MANY_SEEDS and not stop_at_first)


def search_with(pool: Pool, document: ScenarioDocument, seeds: range, model: str, progress: Progress | None, stop_at_first: bool) -> Tally:
    """`search_seeds` in an open pool."""
    text, tally, spent_s = json.dumps(document.document()), search.nothing(), 0.0

    def chunks() -> Iterator[tuple[str, range, str, bool]]:
        start = 0
        while start < len(seeds):
            done, share = tally["done"], (len(seeds) - start) // (2 * pool.jobs)
            count = max(1, min(done, share, int(CHUNK_S * done / spent_s))) if spent_s else 1
            yield text, seeds[start : start + count], model, stop_at_first
            start += count

    _parsed.cache_clear()  # the system may have been redefined
    for found, cpu_s in pool.map(_search, chunks()):
        tally, spent_s = search.merged(tally, found), spent_s + cpu_s
        if progress:
            progress(tally["done"], len(seeds))
        if stop_at_first and tally["violations"]:
            break
    return tally


def shrink_with(pool: Pool, document: ScenarioDocument, tally: Tally, attempted: Callable[[int], None] | None = None) -> Shrinking | None:
    """The result of `minimization.shrink`, computed on all cores if the pool can fork."""
    if not tally["earliest"]:
        return None
    earliest = tally["earliest"][0]
    case = json.dumps(document.document()), earliest["seed"], earliest["property"]
    try:
        (shrinking,) = pool.map(_begin, [case])  # in a forked worker if there is one, since it has loaded the system's kernel
        return finish(shrinking, partial(_attempt, *case), pool.forked, attempted)
    except Exception as error:
        note_seed(error, case[1], shrinking=True)
        raise


def hunt_json(tally: Tally, model: str, shrinking: Shrinking | None) -> HuntJson:
    """The result of a finished hunt, which has run at least one seed."""
    violations, seeds = tally["violations"], tally["done"]
    return {**tally, "model": model, "rate": violations / seeds, "interval": search.interval(violations, seeds), "shrunk": shrinking}


def _begin(text: str, seed: int, invariant: str) -> Shrinking:
    return minimization.begin(_parsed(text), seed, invariant)


def _attempt(text: str, seed: int, invariant: str, schedule: Schedule) -> Reproduced:
    return minimization.attempt(_parsed(text), seed, schedule, invariant)


def _search(text: str, seeds: range, model: str, stop_at_first: bool) -> tuple[Tally, float]:
    document = _parsed(text)
    began, tally = process_time(), search.nothing()
    for seed in seeds:
        tally = search.merged(tally, search.search(document, [seed], model=model))
        if stop_at_first and tally["violations"]:
            break
    return tally, process_time() - began


@lru_cache(maxsize=1)
def _parsed(text: str) -> ScenarioDocument:
    return parse(text)
