"""Events per CPU-second of every built-in protocol scenario with its trace, as a ratio to the release fccde2f.

Each version has one process, and the two take turns, so that both meet the same load on the machine. A figure is the best of up to
seven runs. `simulate` checks every invariant and hashes the whole trace. The scenarios of protocols.py are also measured with all
segments built and packed, as a worker stores them, and without a trace, as in a hunt.
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import geometric_mean
from subprocess import Popen

from tests.bench import _release
from tests.bench.protocols import SCENARIOS

SYSTEMS = ("paxos", "multi_paxos", "raft", "two_phase_commit", "replicated_store", "sharded_files", "replicated_log", "map_reduce", "edge")
TARGET = 1.5
MAX_ROUNDS = 7
ENOUGH_S = 0.5
"""A scenario gets no further round once both versions together have spent this much CPU time on it."""


class Version:
    """A process that runs scenarios with one version of the product. systems: scenario -> its system."""

    def __init__(self, process: Popen[str]) -> None:
        self._process = process
        self.systems: dict[str, str] = json.loads(process.stdout.readline())

    def run(self, mode: str, name: str) -> tuple[int, float]:
        """(events, CPU-seconds) of one run."""
        print(mode, name, file=self._process.stdin, flush=True)
        events, seconds = self._process.stdout.readline().split()
        return int(events), float(seconds)


@contextmanager
def version(folder: Path) -> Iterator[Version]:
    """The product in `folder`, ready to run scenarios."""
    with _release.start(folder, "-P", str(Path(__file__).with_name("_speed_worker.py"))) as process:
        yield Version(process)


def rates(old: Version, new: Version, mode: str, name: str) -> tuple[float, float]:
    """The best events per CPU-second of each version."""
    best, spent_s = {old: 0.0, new: 0.0}, 0.0
    for number in range(MAX_ROUNDS):
        for one in (old, new) if number % 2 else (new, old):
            events, seconds = one.run(mode, name)
            best[one], spent_s = max(best[one], events / seconds), spent_s + seconds
        if spent_s > ENOUGH_S:
            break
    return best[old], best[new]


def compare(old: Version, new: Version, mode: str, names: list[str]) -> dict[str, float]:
    """Print a line for each scenario, and return the ratios."""
    print(f"\n{mode + ', events per CPU-second':40} {_release.RELEASE:>9} {'now':>9} {'ratio':>6}")
    ratios = {}
    for name in names:
        before, now = rates(old, new, mode, name)
        ratios[name] = now / before
        print(f"{name:40} {before:9,.0f} {now:9,.0f} {ratios[name]:6.2f}", flush=True)
    return ratios


def main() -> None:
    """Measure and print the ratios and their geometric means."""
    with _release.unpacked() as folder:
        if folder is None:
            return
        with version(folder) as old, version(_release.CURRENT) as new:
            names = [name for name, system in new.systems.items() if system in SYSTEMS and name in old.systems]
            ratios = compare(old, new, "simulate", names)
            others = {mode: compare(old, new, mode, list(SCENARIOS)) for mode in ("segments", "no-trace")}
    print("\ngeometric means")
    for system in SYSTEMS:
        print(f"{'simulate, ' + system:53} {geometric_mean(ratios[name] for name in names if new.systems[name] == system):13.2f}")
    for mode, found in ({"simulate": ratios} | others).items():
        print(f"{f'{mode}, the {len(SCENARIOS)} scenarios of protocols.py':53} {geometric_mean(found[name] for name in SCENARIOS):13.2f}")
    print(f"{f'simulate, all {len(names)} scenarios (target: {TARGET})':53} {geometric_mean(ratios.values()):13.2f}")


if __name__ == "__main__":
    main()
