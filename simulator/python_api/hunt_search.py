"""Spreads the seeds of a hunt over local cores. The result does not depend on how they are divided."""

import json
from collections.abc import Iterator
from functools import lru_cache
from time import process_time
from typing import cast

from simulator.python_api.pool import Pool, Progress
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.hunts import search

Tally = dict[str, object]
"""See scenarios/hunts/search.py."""
Shrinking = dict[str, object]
"""See scenarios/hunts/minimization.py."""

MANY_SEEDS = 100
CHUNK_S = 0.1
"""The CPU time of one task: far above the cost of sending it, and short enough that the cores finish together."""


def search_seeds(document: ScenarioDocument, seeds: range, model: str = "", jobs: int | None = None, progress: Progress | None = None,
                 stop_at_first: bool = False) -> Tally:
    """The tally of `seeds` for a hunted document. With `stop_at_first`, of the seeds up to the first one that violates."""
    text, tally, spent_s = json.dumps(document.document()), search.nothing(), 0.0

    def chunks() -> Iterator[tuple[str, range, str, bool]]:
        start = 0
        while start < len(seeds):
            done = tally["done"]
            count = max(1, min(done, int(CHUNK_S * done / spent_s))) if spent_s else 1
            yield text, seeds[start:start + count], model, stop_at_first
            start += count

    _parsed.cache_clear()  # the system may have been redefined
    with Pool(jobs, at_once=len(seeds) >= MANY_SEEDS and not stop_at_first) as pool:
        for found, cpu_s in pool.map(_search, chunks()):
            tally, spent_s = search.merged(tally, found), spent_s + cpu_s
            if progress:
                progress(tally["done"], len(seeds))
            if stop_at_first and tally["violations"]:
                break
    return cast(Tally, tally)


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
