"""The manual's typical pools. `python -m tests.tools.which_strategy` runs their stress tests, stores the numbers and rewrites PAGES.

`make docs` only writes the pages from the stored numbers. tests/test_which_strategy.py reports when those are stale.
"""

import json
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple, TypedDict

import distviz
from simulator.scenarios.document import FORMAT
from simulator.studies.stress.balancer.rows import RARE
from simulator.studies.stress.verdict.measures import FAILED_OR_LATE, format_share
from simulator.studies.stress.verdict.model import StressResult, StressRow

NUMBERS = Path(__file__).with_suffix(".json")
PAGES = [Path(__file__).parents[2] / "docs" / page for page in ("guides/which-strategy.md", "reference/typical-pools.md")]
SEEDS, DIGITS = 10, 5
BASELINE = "own"
"""The row of round robin, with which every pool is set up."""
EQUAL: dict[str, object] = {
    "arrivals": {"law": "poisson", "rate_per_s": 140},
    "service": {"law": "exponential", "mean_ms": 50},
    "servers": [{"count": 10}],
    "sources": {"population": 10_000},
    "strategy": {"name": "round_robin"},
}


class Pool(NamedTuple):
    """config: what differs from EQUAL. strategies: rows besides the usual ones."""

    title: str
    description: str
    config: Mapping[str, object]
    strategies: tuple[str, ...] = ()
    warm_up_s: float = 5


POOLS = (
    Pool("Equal servers", "Ten servers behind one balancer. Service times are exponential, with a mean of 50 ms.", {}),
    Pool(
        "Mixed speeds",
        "Five servers take 75 ms on average, and five are twice as fast. Their weights are 1 and 2.",
        {"service": {"law": "exponential", "mean_ms": 75}, "servers": [{"count": 5}, {"count": 5, "speed": 2}]},
    ),
    Pool(
        "Heavy tails",
        "Service times follow a bounded Pareto distribution from 16 ms to 5 s, still with a mean of 50 ms.",
        {"service": {"law": "bounded_pareto", "minimum_ms": 16, "maximum_ms": 5000, "shape": 1.4}},
    ),
    Pool(
        "Many balancers",
        "Requests arrive at 16 balancers at random, and each balancer sees only its own.",
        {"balancers": {"count": 16, "placement": "at_random"}},
    ),
    Pool(
        "Caches",
        "Each server caches 150 of the 1,000 keys. A hit takes 20 ms on average, and a miss 45 ms more.",
        {
            "service": {"law": "exponential", "mean_ms": 20},
            "sources": {"population": 1000},
            "server_cache": {"on": True, "capacity": 150, "miss_ms": 45},
        },
        ("bounded_ring_hash",),
        warm_up_s=30,
    ),
)


class Row(TypedDict):
    """shares: of the requests that failed or were late, in each test."""

    title: str
    shares: list[float]
    passes: list[bool]


class Conditions(TypedDict):
    """What is known before a cell is computed. tests: their titles."""

    tests: list[str]
    seeds: int
    fault_s: float
    late_ms: float


class Numbers(TypedDict):
    """A pool's stress test, with its rows by key."""

    conditions: Conditions
    rows: dict[str, Row]


def build_scenario(pool: Pool) -> dict[str, object]:
    """The scenario document of a pool."""
    times = {"duration_s": 60, "warm_up_s": pool.warm_up_s}
    return {"format": FORMAT, "system": "load_balancer", "title": pool.title, **times, "config": EQUAL | dict(pool.config)}


def read_conditions(result: StressResult) -> Conditions:
    """The result may be incomplete."""
    tests, late_ms = [str(test.title) for test in result.tests], result.slo.objective["below_ms"]
    return Conditions(tests=tests, seeds=result.seeds, fault_s=result.fault_s, late_ms=late_ms)


def measure_pool(pool: Pool) -> Numbers:
    """Run its stress test."""
    result = distviz.stress(build_scenario(pool), strategies=pool.strategies, seeds=SEEDS).result
    return Numbers(conditions=read_conditions(result), rows={row.key: _read_row(row) for row in result.rows})


def load_numbers() -> dict[str, Numbers]:
    """The stored numbers, by the title of the pool."""
    return json.loads(NUMBERS.read_bytes())


def choose_best(rows: Iterable[Row]) -> list[Row]:
    """Those that pass the most tests, in the order of the stress test's own table."""
    ranked = sorted(rows, key=_rank)
    return [row for row in ranked if sum(row["passes"]) == sum(ranked[0]["passes"])]


def list_unsolved(numbers: Numbers) -> list[str]:
    """The tests that no row passes."""
    tests, rows = numbers["conditions"]["tests"], numbers["rows"].values()
    return [title for test, title in enumerate(tests) if not any(row["passes"][test] for row in rows)]


def write_answers(_argument: str) -> str:
    """The guide's table, which links to each pool's section."""
    stored, lines = load_numbers(), []
    for pool in POOLS:
        rows = stored[pool.title]["rows"]
        best = choose_best(_list_offered(rows))
        link = f"[{pool.title}](../reference/typical-pools.md#{pool.title.lower().replace(' ', '-')})"
        lines.append([link, _list_titles(best, "or"), _count_passes(best[0]), _count_passes(rows[BASELINE])])
    table = _write_table(["Pool", "Use", "Tests passed", "With round robin"], lines)
    first, *others = map(list_unsolved, stored.values())
    unsolved = [f"“{test}”" for test in first if all(test in other for other in others)]
    return f"{table}\nNone of the tested strategies passes {' or '.join(unsolved)} in any pool.\n" if unsolved else table


def write_pools(_argument: str) -> str:
    """A section for each pool."""
    stored = load_numbers()
    return "\n".join(_write_pool(pool, stored[pool.title]) for pool in POOLS)


def explain_pool(numbers: Numbers) -> list[str]:
    """Sentences on the best strategies that proxies offer, on the first one's worst test, and on those that beat them."""
    rows, tests = numbers["rows"], numbers["conditions"]["tests"]
    equals = choose_best(_list_offered(rows))
    best, baseline = equals[0], rows[BASELINE]
    sentences = [f"**{_list_titles(equals, 'and')} {'pass' if equals[1:] else 'passes'} {_count_passes(best)} tests.**"]
    if not all(best["passes"]):
        worst = max(range(len(tests)), key=best["shares"].__getitem__)
        share, other = format_share(best["shares"][worst]), format_share(baseline["shares"][worst])
        sentences.append(f"{best['title']} does worst in “{tests[worst]}”: {share} fail or are late, against {other} with round robin.")
    if better := [row for row in sorted(rows.values(), key=_rank) if sum(row["passes"]) > sum(best["passes"])]:
        counts = [f"{row['title']} ({sum(row['passes'])})" for row in better]
        sentences.append(f"More tests are passed by {' and '.join(counts)}.")
    return sentences


def _read_row(row: StressRow) -> Row:
    shares = [round(cell.values[FAILED_OR_LATE].value, DIGITS) for cell in row.cells]
    return Row(title=str(row.title), shares=shares, passes=[cell.state == "pass" for cell in row.cells])


def _rank(row: Row) -> tuple[int, float]:
    return -sum(row["passes"]), sum(row["shares"])


def _list_offered(rows: Mapping[str, Row]) -> list[Row]:
    return [row for key, row in rows.items() if key not in RARE]


def _list_titles(rows: Sequence[Row], conjunction: str) -> str:
    first, *others = (row["title"] for row in rows)
    return f" {conjunction} ".join([first, *(title[0].lower() + title[1:] for title in others)])


def _count_passes(row: Row) -> str:
    return f"{sum(row['passes'])} of {len(row['passes'])}"


def _write_pool(pool: Pool, numbers: Numbers) -> str:
    conditions, lines = numbers["conditions"], []
    for key, row in sorted(numbers["rows"].items(), key=lambda item: _rank(item[1])):
        cells = [format_share(share, 0.01) + " ✓" * passes for share, passes in zip(row["shares"], row["passes"], strict=True)]
        lines.append([row["title"] + " †" * (key in RARE), *cells])
    limits = f"A request is late after {conditions['late_ms']:,g} ms, and a fault lasts {conditions['fault_s']:,g} s."
    table = _write_table(["Strategy", *conditions["tests"]], lines)
    return "\n\n".join([f"## {pool.title}", "\n".join(explain_pool(numbers)), f"{pool.description}\n{limits}", table])


def _write_table(head: Sequence[str], lines: Iterable[Sequence[str]]) -> str:
    return "".join(f"| {' | '.join(line)} |\n" for line in (head, ["---"] * len(head), *lines))


def main() -> None:
    """Measure all pools, with one line of the file for each, and rewrite the pages."""
    from tests.tools.doc_tables import generated  # it imports this module

    lines = [f"{json.dumps(pool.title)}: {json.dumps(measure_pool(pool))}" for pool in POOLS]
    NUMBERS.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    for page in PAGES:
        page.write_text(generated(page.read_text(encoding="utf-8")), encoding="utf-8")


TABLES = {"strategy-answers": write_answers, "strategy-pools": write_pools}

if __name__ == "__main__":
    main()
