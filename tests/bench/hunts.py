"""CPU time until a hunt finds a planted bug, beside the hunt of the release fccde2f, on seeds that nothing was tuned on.

    python -m tests.bench hunts                   a sample of the hardest bugs, in about 2 minutes
    python -m tests.bench.hunts --full            every planted bug, in about 12 minutes
    python -m tests.bench.hunts CASE [CASE ...]   these rows of the table, with three times the usual time

Each version has one process, and the two take turns, so that both meet the same load on the machine. Where the release rejects a
scenario, the peer is the uniform nemesis of the current code.

The time to find a bug is the CPU time of all seeds divided by the number of those that violate an invariant. If none does within the
cap, the time is censored: it is shown as "> cap" and counts as the cap, which understates it.
"""

import json
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import geometric_mean
from subprocess import Popen
from typing import NamedTuple

from tests.bench import _release
from tests.bench._hunt_cases import HARDEST, Case, cases

FIRST_SEED = 1_000_000
"""Tuning used seeds below 10,000."""
SAMPLE = [name for name in HARDEST if name.startswith("plain/")][::3] + [name for name in HARDEST if name.startswith("tuned/")][3::5]
"""Without architectures, whose kernel the release would have to compile."""
RUN_KEYS = ("format", "system", "config", "duration_s", "warm_up_s", "actions")
"""The keys of a scenario that decide a run. The release does not know all of the others."""
HEADER = f"| case | {_release.RELEASE}: found / seeds | CPU s | now: found / seeds | CPU s | speedup |\n|---|---|---|---|---|---|"
LEGEND = "* hardest quarter. (uniform): the release rejects the scenario, so the peer is the uniform nemesis of the current code."


@dataclass
class Search:
    """The hunt of one version for one bug, so far."""

    process: Popen[str]
    strategy: str = ""
    """Empty for the version's default."""
    found: int = 0
    seeds: int = 0
    cpu_s: float = 0.0

    def run_seed(self, case: Case) -> bool:
        """Run the next seed. False if the version rejects the scenario."""
        seed = FIRST_SEED + self.seeds
        scenario = {key: value for key, value in case.scenario(case.bug, seed).document().items() if key in RUN_KEYS}
        overrides = {"nemesis": {"strategy": self.strategy}} if self.strategy else {}
        print(json.dumps([scenario, overrides, seed]), file=self.process.stdin, flush=True)
        reply = json.loads(self.process.stdout.readline())
        if reply:
            self.found, self.seeds, self.cpu_s = self.found + reply[0], self.seeds + 1, self.cpu_s + reply[1]
        return bool(reply)

    @property
    def to_find_s(self) -> float:
        return self.cpu_s / max(self.found, 1)

    def __str__(self) -> str:
        return f"{self.found} / {self.seeds} | {'' if self.found else '> '}{self.to_find_s:.2f}"


class Pair(NamedTuple):
    """Both hunts for one bug."""

    peer: Search
    now: Search


def main(names: Sequence[str] = SAMPLE, effort: int = 1) -> None:
    """Print a row for each case, then the totals. effort: multiplies the finds and the time that a case gets."""
    worker = ("-P", str(Path(__file__).with_name("_hunt_worker.py")))
    with _release.unpacked() as folder:
        if folder is None:
            return
        with _release.start(folder, *worker) as old, _release.start(_release.CURRENT, *worker) as new:
            print(HEADER)
            results = {}
            for name in names:
                results[name] = measure(name, old, new, effort)
                print(row(name, results[name]), flush=True)
    print("", LEGEND, "", *totals(results), sep="\n")


def measure(name: str, old: Popen[str], new: Popen[str], effort: int) -> Pair:
    """Both versions on one case. Hard cases get more time."""
    finds, cap_s = (3, 1.5) if name not in HARDEST else (20, 10) if name.startswith("plain/") else (20, 7)
    case, peer = cases()[name], Search(old)
    if not peer.run_seed(case):
        peer = Search(new, "uniform")
    pair = Pair(peer, Search(new))
    while unfinished := [search for search in pair if search.found < finds * effort and search.cpu_s < cap_s * effort]:
        search = min(unfinished, key=lambda search: search.cpu_s)
        if not search.run_seed(case):
            raise ValueError(f"The scenario of {name} was rejected for seed {FIRST_SEED + search.seeds}.")
    return pair


def row(name: str, pair: Pair) -> str:
    """A row of the Markdown table."""
    peer, now = pair
    bound = "" if peer.found and now.found else "> " if now.found else "< "
    speedup = f"{bound}{peer.to_find_s / now.to_find_s:.1f}" if peer.found or now.found else "-"
    return f"| {name}{' *' * (name in HARDEST)}{' (uniform)' * bool(peer.strategy)} | {peer} | {now} | {speedup} |"


def totals(results: dict[str, Pair]) -> Iterator[str]:
    """A line for each group of cases, and the bugs that only one version found."""
    for title, is_hard in (("hardest quarter", True), ("others", False)):
        for kind in ("plain", "tuned", ""):
            pairs = [
                pair
                for name, pair in results.items()
                if name.startswith(kind) and (name in HARDEST) == is_hard and (is_hard or pair.peer.found or pair.now.found)
            ]
            if pairs:
                before_s, after_s = sum(pair.peer.to_find_s for pair in pairs), sum(pair.now.to_find_s for pair in pairs)
                mean = geometric_mean(peer.to_find_s / now.to_find_s for peer, now in pairs)
                yield (
                    f"- {title}, {kind or 'together'} ({len(pairs)} cases): {before_s:.1f} s before, {after_s:.1f} s now, "
                    f"{before_s / after_s:.1f} times as fast in total, {mean:.1f} as a geometric mean"
                )
    for title, pattern in (("the current code only", (False, True)), ("the peer only", (True, False)), ("neither", (False, False))):
        names = [name for name, pair in results.items() if tuple(bool(search.found) for search in pair) == pattern]
        yield f"- found within the cap by {title}: {', '.join(names) or 'none'}"


if __name__ == "__main__":
    if sys.argv[1:] == ["--full"]:
        main(list(cases()))
    elif unknown := [name for name in sys.argv[1:] if name not in cases()]:
        sys.exit(f"Unknown case: {unknown[0]}. A case is named like {HARDEST[0]}.")
    else:
        main(sys.argv[1:] or SAMPLE, 3 if sys.argv[1:] else 1)
