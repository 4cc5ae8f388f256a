"""CPU time until a hunt finds a planted bug: the guided nemesis against the uniform one, on seeds that it was not tuned on.

    python -m tests.bench hunts           a sample of the hardest bugs, in under 3 minutes
    python -m tests.bench.hunts --full    every planted bug, in about 10 minutes

The time to find a bug is the CPU time of all seeds divided by the number of those that violate an invariant. If none does within the
cap, the time is censored: it is shown as "> cap" and counts as the cap, which understates it.
"""

import sys
from collections.abc import Iterator
from statistics import geometric_mean
from typing import NamedTuple

from tests.bench._hunt_cases import HARDEST, cases, trials

FIRST_SEED = 1_000_000
"""Tuning used seeds below 10,000."""
SAMPLE = [name for name in HARDEST if name.startswith("plain/")][::2] + [name for name in HARDEST if name.startswith("tuned/")][::6]
HEADER = "| case | uniform: found / seeds | CPU s | guided: found / seeds | CPU s | speedup |\n|---|---|---|---|---|---|"


class Result(NamedTuple):
    """One strategy on one case."""

    found: int
    seeds: int
    cpu_s: float

    @property
    def to_find_s(self) -> float:
        return self.cpu_s / max(self.found, 1)

    def __str__(self) -> str:
        return f"{self.found} / {self.seeds} | {'' if self.found else '> '}{self.to_find_s:.2f}"


Pair = tuple[Result, Result]
"""Uniform, guided."""


def main(full: bool = False) -> None:
    """Print a row for each case, then the totals."""
    print(HEADER)
    results = {}
    for name in cases() if full else SAMPLE:
        results[name] = measure(name)
        print(row(name, results[name]), flush=True)
    print("", *totals(results), sep="\n")


def measure(name: str) -> Pair:
    """Both strategies on one case. Hard cases get more time."""
    finds, cap_s = (3, 2) if name not in HARDEST else (10, 8) if name.startswith("plain/") else (10, 4)
    runs = [list(trials(cases()[name], {"nemesis": {"strategy": strategy}}, FIRST_SEED, finds, cap_s))
            for strategy in ("uniform", "guided")]
    uniform, guided = (Result(sum(one.found for one in run), len(run), sum(one.cpu_s for one in run)) for run in runs)
    return uniform, guided


def row(name: str, pair: Pair) -> str:
    """A row of the Markdown table. An asterisk marks the hardest quarter."""
    uniform, guided = pair
    bound = "" if uniform.found and guided.found else "> " if guided.found else "< "
    speedup = f"{bound}{uniform.to_find_s / guided.to_find_s:.1f}" if uniform.found or guided.found else "-"
    return f"| {name}{' *' * (name in HARDEST)} | {uniform} | {guided} | {speedup} |"


def totals(results: dict[str, Pair]) -> Iterator[str]:
    """A line for each group of cases, and the bugs that only one strategy found."""
    for kind in ("plain", "tuned"):
        for title, is_hard in (("hardest quarter", True), ("others", False)):
            pairs = [pair for name, pair in results.items()
                     if name.startswith(kind) and (name in HARDEST) == is_hard and (is_hard or pair[0].found or pair[1].found)]
            if pairs:
                before_s, after_s = (sum(pair[side].to_find_s for pair in pairs) for side in (0, 1))
                mean = geometric_mean(uniform.to_find_s / guided.to_find_s for uniform, guided in pairs)
                yield (f"- {kind}, {title} ({len(pairs)} bugs): {before_s:.1f} s uniform, {after_s:.1f} s guided, "
                       f"{before_s / after_s:.1f} times as fast in total, {mean:.1f} as a geometric mean")
    for title, pattern in (("guided only", (False, True)), ("uniform only", (True, False)), ("neither", (False, False))):
        names = [name for name, pair in results.items() if tuple(bool(one.found) for one in pair) == pattern]
        yield f"- found within the cap by {title}: {', '.join(names) or 'none'}"


if __name__ == "__main__":
    main(full="--full" in sys.argv[1:])
