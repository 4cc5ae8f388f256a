"""What one open editor has in memory: its log, its base, the latest edit, and the cells that have been computed. Nothing is stored."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from pkgutil import resolve_name
from typing import NamedTuple, cast

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.cells import Cell, Outcome, compute_cell
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.editor.kept_log import KeptLog
from simulator.studies.edit.variants import Variant
from simulator.studies.fix.tasks import Task
from simulator.studies.study import Beat, TaskResult
from simulator.systems.load_balancer.observation import Observation

Body = Mapping[str, object]
Replies = Iterator[Mapping[str, object] | None]
"""JSON for the page, in the active language. None marks a moment at which the caller may drop the work or turn to another request."""
Runs = Mapping[str, list[Observation]]
"""By the key of a cell, the runs of its first seeds. Computing it appends the others."""

HANDLERS = {
    "warm": "comparing:warm_up",
    "open": "comparing:open_base",
    "edit": "comparing:compare_edit",
    "strategies": "bridge.strategies:prepare_strategies",
    "lanes": "bridge.lanes:prepare_lanes",
    "play": "playback_lanes:play_cell",
    "note": "notes:report_note",
    "fix": "fixing:find_fix",
    "patch": "patches:make_patch",
}
"""By the kind of request: a function of this package that takes the session and the body, and returns Replies."""
KEPT_CELLS = 2000
"""Enough to undo many edits without a run."""


class Allowance(NamedTuple):
    """The largest log, and the most work for the table of one version. The defaults are those of a browser."""

    log_bytes: int = 64 << 20
    runs: int = 100_000
    requests: int = 100_000_000


class Session:
    """beat: is called often during a run, and may raise to cancel it."""

    def __init__(self, beat: Beat = lambda: None, allowance: Allowance | None = None) -> None:
        self.beat = beat
        self.allowance = allowance or Allowance()
        self.log: KeptLog | None = None
        self.baseline: Baseline | None = None
        self.base: Variant | None = None
        self.comparison: Comparison | None = None
        self.outcomes: dict[str, Outcome] = {}
        self.searches: dict[str, dict[Task, TaskResult]] = {}

    def answer(self, kind: str, body: Body) -> Replies:
        """The replies to one request. Raises Mistake, also between them."""
        if kind not in HANDLERS:
            raise Mistake("kind", N_("The editor has no such request."))
        handle = cast(Callable[[Session, Body], Replies], resolve_name(f"{__package__}.{HANDLERS[kind]}"))
        return handle(self, body)

    def get_comparison(self) -> Comparison:
        """That of the latest edit that could be read. Raises Mistake if there is none."""
        if self.comparison is None:
            raise Mistake("", N_("Open a configuration first."), status=409)
        return self.comparison

    def compute(self, cells: Iterable[Cell], runs: Runs | None = None) -> Iterator[None]:
        """Add the outcomes of those that have none yet."""
        for cell in cells:
            if cell.key not in self.outcomes:
                self.outcomes[cell.key] = compute_cell(cell, self.beat, runs.get(cell.key) if runs else None)
                yield

    def drop_old_cells(self) -> None:
        """Between two edits. An earlier comparison keeps its own."""
        if len(self.outcomes) > 2 * KEPT_CELLS:
            self.outcomes = dict(list(self.outcomes.items())[-KEPT_CELLS:])
