"""Hands the inputs that all tasks share to worker processes. Each reads them once: a recording is too large to send with every task."""

import pickle
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Generic, TypeVar

from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.recordings.recording import Recording

PlanT = TypeVar("PlanT")
WorkT = TypeVar("WorkT")


class SharedWork(Generic[PlanT, WorkT]):
    """The inputs of the jobs in this process. build: makes what a task works with."""

    def __init__(self, build: Callable[[ScenarioDocument, PlanT, Mapping[str, Recording]], WorkT]) -> None:
        self._build = build
        self._works: dict[Path, WorkT] = {}

    @contextmanager
    def share(self, document: ScenarioDocument, plan: PlanT, recordings: Mapping[str, Recording], jobs: int) -> Iterator[Path]:
        """The path by which tasks name these inputs."""
        with TemporaryDirectory(prefix="distviz-") as folder:
            path = Path(folder, "work.pickle")
            if jobs > 1:
                with path.open("wb") as file:
                    pickle.dump((document.document(), plan, dict(recordings)), file)
            self._works[path] = self._build(document, plan, recordings)
            try:
                yield path
            finally:
                del self._works[path]

    def read(self, path: Path) -> WorkT:
        """The inputs that were shared under this path, in any process."""
        if path not in self._works:
            with path.open("rb") as file:
                document, plan, recordings = pickle.load(file)
            # A copy makes the arrays read-only again, which is the type that the kernels are compiled for.
            self._works[path] = self._build(parse(document), plan, {key: replace(recording) for key, recording in recordings.items()})
        return self._works[path]
