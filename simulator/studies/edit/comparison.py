"""The comparison of an edit with its base, stage by stage. It has no I/O and no clock; its caller computes the cells.

comparison = Comparison(baseline, edited, outcomes)
for cells in comparison.list_stages():
    for cell in cells:
        outcomes[cell.key] = compute_cell(cell)
result = describe_comparison(comparison)
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Literal, NamedTuple

from simulator.importers.proxies.edits.versions import Version
from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.cells import Cell, Outcome, Outcomes, plan_cell
from simulator.studies.edit.changes import Change, compare_outcomes, is_undone, measure_reverted
from simulator.studies.edit.error_lines import read_edited
from simulator.studies.edit.rollouts import BoundsSearch
from simulator.studies.edit.suspects import Suspect, Suspects
from simulator.studies.edit.variants import PoolVariant, Variant
from simulator.studies.stress.balancer.pods.bounds import Bounds
from simulator.studies.stress.balancer.pods.suite import is_rollout
from simulator.studies.stress.suite import NO_FAULT, PlannedTest

Stage = Literal["preview", "table", "checks", "lines", "done"]
"""What is being computed: one seed of each cell, all seeds, the checks with ordinary traffic, and the reverted lines and bounds."""
MAX_ROLLOUTS = 3
"""So many Deployments get a sentence on their rollout. The bounds of a safe one take about as long as its row."""


class Pair(NamedTuple):
    """One test or check of one pool, in both versions. pool: its key."""

    pool: str
    test: PlannedTest
    base: Cell
    edited: Cell


class Blamed(NamedTuple):
    """Lines that are responsible for a change. reverted: its share without them. outcome: the test's without them."""

    suspect: Suspect
    reverted: float
    outcome: Outcome


class Comparison:
    """outcomes: may have those of earlier edits. Raises Mistake if the edited files cannot be read.

    base: of `baseline.version`, if the caller has kept it.
    """

    def __init__(self, baseline: Baseline, version: Version, outcomes: Outcomes, base: Variant | None = None) -> None:
        self.baseline, self.outcomes = baseline, outcomes
        self.base = base or Variant(baseline, baseline.version)
        self.edited = self.base if version == baseline.version else read_edited(baseline, version)
        self.suspects = Suspects(baseline, self.base, self.edited)
        self.stage: Stage = "table"
        self.tests = [self._pair(key, test) for key, pool in self.edited.pools.items() for test in pool.details["tests"]]
        self.previews: list[Pair] = []
        self.checks: list[Pair] = []
        self.bounds: dict[str, Bounds | None] = {}
        self._reverts: dict[tuple[str, str], list[tuple[Suspect, Cell]]] = {}

    def list_stages(self, has_preview: bool = False) -> Iterator[list[Cell]]:
        """The cells that are missing, which must be in `outcomes` before the next list is asked for. A list may be empty."""
        if has_preview:
            self.stage = "preview"
            self.previews = [self._pair(pair.pool, pair.test, 1) for pair in self.tests if not self.has_outcomes(pair)]
            yield self._list_missing(pair.edited for pair in self.previews)
        self.stage = "table"
        yield self._list_missing(cell for pair in self.tests for cell in (pair.edited, pair.base))
        self.stage = "checks"
        self.checks = [self._pair(key, check) for key, pool in self._list_changed_pools() for check in pool.planned.checks]
        yield self._list_missing(cell for pair in self.checks for cell in (pair.edited, pair.base))
        self.stage = "lines"
        for _reading in self.suspects.search():
            yield []
        changed = [pair for pair, _change in self.list_changes()]
        for suspect in self.suspects.simulated:
            self._plan_reverts(suspect, changed)
            yield []
        yield self._list_missing(cell for reverts in self._reverts.values() for _suspect, cell in reverts)
        yield from self._find_bounds()
        self.stage = "done"

    def has_outcomes(self, pair: Pair) -> bool:
        """Whether both versions have been run."""
        return pair.base.key in self.outcomes and pair.edited.key in self.outcomes

    def get_outcomes(self, pair: Pair) -> tuple[Outcome, Outcome]:
        """Of the base, and of the edit."""
        return self.outcomes[pair.base.key], self.outcomes[pair.edited.key]

    def list_changes(self) -> list[tuple[Pair, Change]]:
        """The tests and checks that are known to be better or worse."""
        changes = []
        differing = [pair for pair in (*self.tests, *self.checks) if pair.base.key != pair.edited.key]
        for pair in filter(self.has_outcomes, differing):
            base, edited = self.get_outcomes(pair)
            objective = self.base.pools[pair.pool].planned.objective
            if change := compare_outcomes(base, edited, objective, pair.test["key"] == NO_FAULT):
                changes.append((pair, change))
        return changes

    def blame(self, pair: Pair, change: Change) -> list[Blamed]:
        """The lines whose reverting undoes a change, the most effective first. Empty if only several together do, or until it is done."""
        if self.stage != "done":
            return []
        base, objective = self.outcomes[pair.base.key], self.base.pools[pair.pool].planned.objective
        reverts = [(suspect, self.outcomes[cell.key]) for suspect, cell in self._reverts.get((pair.pool, pair.test["key"]), ())]
        measured = [Blamed(suspect, measure_reverted(change, base, outcome, objective), outcome) for suspect, outcome in reverts]
        blamed = [each for each in measured if is_undone(change, each.reverted)]
        return sorted(blamed, key=lambda each: each.reverted, reverse=change.direction == "better")

    def list_suspects(self, pool: str) -> list[Suspect]:
        """Those that may matter to a pool."""
        signature = self.edited.signatures[pool]
        return [each for each in self.suspects.simulated if each.reverted is None or each.reverted[pool] != signature]

    def list_rollouts(self) -> list[Pair]:
        """Those that the verdict describes: first the ones that the edit affects, then the failing ones. The table must be final."""
        rollouts = [pair for pair in self.tests if is_rollout(pair.test)]
        rollouts.sort(key=lambda pair: (pair.base.key == pair.edited.key, self.outcomes[pair.edited.key].score.passes))
        return rollouts[:MAX_ROLLOUTS]

    def _find_bounds(self) -> Iterator[list[Cell]]:
        safe = [pair.pool for pair in self.list_rollouts() if self.outcomes[pair.edited.key].score.passes]
        searches = {key: BoundsSearch(self.edited.pools[key], self.outcomes) for key in safe}
        while cells := self._list_missing(cell for search in searches.values() for cell in search.advance()):
            yield cells
        self.bounds = {key: search.bounds for key, search in searches.items()}

    def _pair(self, pool: str, test: PlannedTest, most_seeds: int | None = None) -> Pair:
        base = plan_cell(self.base.pools[pool], test, most_seeds)
        is_changed = self.edited.signatures[pool] != self.base.signatures[pool]
        return Pair(pool, test, base, plan_cell(self.edited.pools[pool], test, most_seeds) if is_changed else base)

    def _list_changed_pools(self) -> list[tuple[str, PoolVariant]]:
        return [(key, pool) for key, pool in self.edited.pools.items() if pool.signature != self.base.signatures[key]]

    def _plan_reverts(self, suspect: Suspect, changed: Sequence[Pair]) -> None:
        """Only the cells are kept of the version without these lines."""
        affected = [pair for pair in changed if suspect.reverted and suspect.reverted[pair.pool] != self.edited.signatures[pair.pool]]
        if not affected:
            return
        pools = self.suspects.read_reverted(suspect.hunks).pools
        for pair in affected:
            self._reverts.setdefault((pair.pool, pair.test["key"]), []).append((suspect, plan_cell(pools[pair.pool], pair.test)))

    def _list_missing(self, cells: Iterable[Cell]) -> list[Cell]:
        return list({cell.key: cell for cell in cells if cell.key not in self.outcomes}.values())
