"""Every feature through each interface, on a small input and one ten times as large, ranked by waiting time against the work it needs.

`python -m tests.bench.features [WORD ...] [--through INTERFACE ...] [--beside COMMIT] [--repeats N]` measures the features whose name has
one of the words. Commands start cold. Everything else has done the same job once before, on another input. _features/floors.py defines
the work that a job needs. Waiting times need an idle machine, and memory needs Linux.
"""

import argparse
import os
import sys
import tempfile
from collections.abc import Sequence
from contextlib import AbstractContextManager, ExitStack
from functools import cache
from pathlib import Path
from typing import NamedTuple

from simulator.browser_engine.runtime import downloads
from tests.bench import _release
from tests.bench._features import inputs
from tests.bench._features.catalogue import FEATURES, Feature
from tests.bench._release import Worker
from tests.tools import chromium

INTERFACES = ("python", "command", "rest", "page", "site")
SEED, GROWTH = 20, 10
UNNOTICED_S = 0.1
"""Added to each floor, so that a job which is over at once does not rank first for having almost nothing to do."""
RANKED = 15
HEADER = f"{'':44}{'wait s':>13}{'CPU s':>13}{'MB':>11}{'growth: CPU':>13}{'MB':>5}{'floor s':>9}{'× floor':>9}"


class Cost(NamedTuple):
    wait_s: float
    cpu_s: float
    memory_mb: float


class Row(NamedTuple):
    title: str
    small: Cost
    large: Cost
    floor_s: float

    @property
    def times_floor(self) -> float:
        return self.large.wait_s / (self.floor_s + UNNOTICED_S)

    def __str__(self) -> str:
        small, large = self.small, self.large
        growths = large.cpu_s / small.cpu_s, large.memory_mb / small.memory_mb
        return (
            f"{self.title:44}{small.wait_s:7.2f}{large.wait_s:6.2f}{small.cpu_s:7.2f}{large.cpu_s:6.2f}{small.memory_mb:6.0f}"
            f"{large.memory_mb:5.0f}{growths[0]:12.1f}{'!' if max(growths) > GROWTH else ' '}{growths[1]:5.1f}"
            f"{self.floor_s:9.2f}{self.times_floor:9.1f}"
        )


class MeasurementError(Exception):
    pass


def main(arguments: Sequence[str] = ()) -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("words", nargs="*")
    parser.add_argument("--through", nargs="+", choices=INTERFACES, default=INTERFACES)
    parser.add_argument("--beside", metavar="COMMIT")
    parser.add_argument("--repeats", type=int, default=1, help="of each measurement; the best counts")
    options = parser.parse_args(arguments)
    features = [feature for name, feature in FEATURES.items() if not options.words or any(word in name for word in options.words)]
    with ExitStack() as resources:
        earlier = resources.enter_context(_release.unpacked(options.beside)) if options.beside else None
        folder = Path(resources.enter_context(tempfile.TemporaryDirectory(prefix="distviz-bench-")))
        table = Table(folder, resources.enter_context(_start_worker(_release.CURRENT, "floor")), earlier, options.repeats)
        print(f"Each pair is the small and the large input. The floor is that of the large one. ! marks growth above {GROWTH}.\n{HEADER}")
        for interface in filter(_is_available, options.through):
            offered = [feature for feature in features if feature.is_offered(interface)]
            for group in [[feature] for feature in offered] if interface == "python" else [offered] * bool(offered):
                table.add(interface, group)  # Python keeps memory, so each feature gets a new process
    print(f"\nThe longest waits against the floor\n{HEADER}")
    print(*sorted(table.rows, key=lambda row: (-row.times_floor, row.title))[:RANKED], sep="\n")


class Table:
    """Measures rows and prints them. `rows` has those of the current code."""

    def __init__(self, folder: Path, floor_worker: Worker, earlier: Path | None, repeats: int) -> None:
        self.rows: list[Row] = []
        self._folder, self._repeats = folder, repeats
        self._products = [_release.CURRENT, earlier] if earlier else [_release.CURRENT]
        self._find_floor_s = cache(lambda name: self._ask(floor_worker, FEATURES[name], GROWTH * FEATURES[name].size)["floor_s"])

    def add(self, interface: str, features: Sequence[Feature]) -> None:
        with ExitStack() as resources:
            workers = [resources.enter_context(_start_worker(product, interface)) for product in self._products]
            for feature in features:
                try:
                    self._add_row(f"{feature.name}, {interface}", feature, workers)
                except MeasurementError as error:
                    print(f"{feature.name}, {interface} failed: {error}", flush=True)

    def _add_row(self, title: str, feature: Feature, workers: Sequence[Worker]) -> None:
        """The versions take turns. Each repeat has another seed, because a server keeps results."""
        self._ask(workers[0], feature, feature.size - 1)
        try:
            for worker in workers[1:]:
                self._ask(worker, feature, feature.size - 1)
        except MeasurementError as error:
            print(f"The earlier commit cannot do the next: {error}")
            workers = workers[:1]
        small, large = (self._measure(workers, feature, size) for size in (feature.size, GROWTH * feature.size))
        row = Row(title, small[0], large[0], self._find_floor_s(feature.name))
        self.rows.append(row)
        print(row, flush=True)
        if len(workers) > 1:
            earlier = Row("  earlier", small[1], large[1], row.floor_s)
            print(f"{earlier}   {large[1].cpu_s / large[0].cpu_s:.1f} times the CPU time", flush=True)

    def _measure(self, workers: Sequence[Worker], feature: Feature, size: int) -> list[Cost]:
        rounds = [[Cost(**self._ask(worker, feature, size, repeat)) for worker in workers] for repeat in range(self._repeats)]
        return [Cost(*map(min, zip(*costs, strict=True))) for costs in zip(*rounds, strict=True)]

    def _ask(self, worker: Worker, feature: Feature, size: int, repeat: int = 0) -> dict[str, float]:
        path = self._folder / f"{feature.writer}-{size}-{repeat}" / feature.file
        if not path.exists():
            content = getattr(inputs, feature.writer)(size, SEED + repeat)
            path.parent.mkdir()
            path.write_bytes(content if isinstance(content, bytes) else content.encode())
        answer = worker(feature.name, str(path))
        if "error" in answer:
            raise MeasurementError(answer["error"])
        return answer


def _start_worker(product: Path, interface: str) -> AbstractContextManager[Worker]:
    """The benchmark's own modules come from the current code."""
    extra = {"PYTHONPATH": os.pathsep.join([str(product), str(_release.CURRENT)])}
    return _release.converse(product, "-m", "tests.bench._features.worker", interface, extra=extra | _release.ONE_BACKEND)


def _is_available(interface: str) -> bool:
    if interface == "page" and chromium.find() is None:
        print(f"skipped the pages: {chromium.SENTENCE}")
        return False
    if interface == "site" and downloads.missing():
        print("skipped the site: run `make browser-runtime`.")
        return False
    return True


if __name__ == "__main__":
    main(sys.argv[1:])
