"""The course of the search: the user's setup, the best fix with settings only, and the smallest with more servers.

It is a function of the results so far. Each call starts over, and runs until it needs a measurement that is not there yet.
"""

from dataclasses import dataclass, field

from simulator.scenarios.fix import capacity
from simulator.scenarios.fix.evidence import ORIGINAL, Evidence, Losses, Pending
from simulator.scenarios.fix.improvement import improve
from simulator.scenarios.fix.loss import measure_harm, measure_loss
from simulator.scenarios.fix.menu import Menu
from simulator.scenarios.fix.necessity import Need, confirm, prune
from simulator.scenarios.fix.tasks import Candidate, Phase, Results, Task

ROUNDS, FEW_ROUNDS = 4, 2
"""Of the search over settings. It gets fewer where little is left to find: beyond the capacity, or after an earlier search."""
REJECTED, MUCH_HARM = 2, 0.5
"""How many rejected candidates are shown, and the harm that makes one worth showing."""


@dataclass
class Found:
    """A fix. needs: why it has each change; None until it has been confirmed."""

    candidate: Candidate
    needs: dict[str, Need] | None = None


@dataclass
class Outcome:
    """rejected: harmful candidates, each with the test that shows it. tasks: the next stage; none at the end."""

    evidence: Evidence
    settings: Found | None = None
    servers: Found | None = None
    rejected: list[tuple[Candidate, int]] = field(default_factory=list)
    tasks: list[Task] = field(default_factory=list)
    progress: float = 0.02

    @property
    def is_overloaded(self) -> bool:
        """Whether the usual load exceeds the capacity, which no setting can change."""
        return self.evidence.setup["load"] >= 1


def search(results: Results, losses: Losses | None = None) -> Outcome:
    """results: with that of the setup. losses: see Evidence."""
    outcome = Outcome(Evidence(results, losses))
    try:
        _Search(outcome).run()
    except Pending as pending:
        outcome.tasks = pending.tasks
    else:
        outcome.progress = 1.0
    return outcome


class _Search:
    """Keeps `outcome` up to date, so that it has the best fixes so far wherever the search is interrupted."""

    def __init__(self, outcome: Outcome) -> None:
        self._outcome, self._evidence = outcome, outcome.evidence
        self._menu = Menu(outcome.evidence.setup["menu"])
        self._finalists: list[Candidate] = []

    def run(self) -> None:
        evidence, outcome = self._evidence, self._outcome
        evidence.require("confirm", [ORIGINAL], evidence.goals)
        if self._passes_all(ORIGINAL) or not evidence.setup["menu"]:
            return
        evidence.require("search", [ORIGINAL], evidence.tests)
        if outcome.is_overloaded:
            self._find_servers(ORIGINAL, ROUNDS)
            self._find_settings(FEW_ROUNDS)
        else:
            unpruned = self._find_settings(ROUNDS)
            if not (outcome.settings and self._passes_all(outcome.settings.candidate)):
                self._find_servers(unpruned, FEW_ROUNDS)
        if outcome.servers and not self._is_worth_servers(outcome.servers.candidate):
            outcome.servers = None
        self._list_rejected()

    def _find_settings(self, rounds: int) -> Candidate:
        """Returns the best candidate before pruning: a change that only eases a failure may save servers."""
        evidence, outcome, best = self._evidence, self._outcome, ORIGINAL
        for best in improve(evidence, self._menu, ORIGINAL, rounds, self._finalists):
            outcome.settings = Found(best) if best else None
            self._advance()
        candidate, needs = confirm(evidence, *prune(evidence, best))
        outcome.settings = Found(candidate, needs) if self._is_better(candidate, ORIGINAL) else None
        self._advance(2)
        return best

    def _find_servers(self, settings: Candidate, rounds: int) -> None:
        evidence, outcome, menu = self._evidence, self._outcome, self._menu
        ample = capacity.add_ample(menu, settings)
        if ample == settings or not evidence.require("search", [ample], evidence.tests):
            return
        for improved in improve(evidence, menu, ample, rounds, self._finalists):
            ample = improved
            self._advance()
        smallest, suspects = prune(evidence, self._shrink(ample))
        self._advance()
        outcome.servers = Found(smallest) if menu.count_added(smallest) else None
        candidate, needs = confirm(evidence, capacity.top_up(evidence, menu, smallest, ample), suspects)
        has_servers = bool(menu.count_added(candidate))
        outcome.servers = Found(candidate, needs) if has_servers else None
        # Ample servers can lead to settings that do without them.
        if not has_servers and self._is_better(candidate, self._cheapest):
            outcome.settings = Found(candidate, needs)
        self._advance(2)

    def _shrink(self, ample: Candidate) -> Candidate:
        """If the smaller pool loses a test, another setting is tried before more servers."""
        evidence, menu = self._evidence, self._menu
        smallest = capacity.shrink(evidence, menu, ample)
        lost = capacity.list_lost(evidence, smallest, ample)
        if not lost:
            return smallest
        improved = next(improve(evidence, menu, smallest, 1, self._finalists), smallest)
        return capacity.shrink(evidence, menu, ample, lost) if capacity.list_lost(evidence, improved, ample) else improved

    def _list_rejected(self) -> None:
        """Those with settings only that pass as many tests as the fix, but do harm where it does not."""
        evidence, fix = self._evidence, self._cheapest
        evidence.require("search", [fix], evidence.tests)
        least = max(len(evidence.list_passed("search", fix)), len(evidence.list_passed("search", ORIGINAL)) + 1)
        rivals = [
            rival for rival in self._finalists if not self._menu.count_added(rival) and len(evidence.list_passed("search", rival)) >= least
        ]
        rivals = sorted(rivals, key=lambda rival: (-len(evidence.list_passed("search", rival)), len(rival)))[: 2 * REJECTED]
        evidence.require("search", rivals, evidence.tests)
        by_test: dict[int, Candidate] = {}
        # One that beats the fix here was not dropped for its harm: the fresh seeds took away some of its passes.
        for rival in (rival for rival in rivals if self._is_better(fix, rival, "search")):
            harm, test = max(
                (measure_harm(evidence, "search", rival, test) - measure_harm(evidence, "search", fix, test), test)
                for test in evidence.tests
            )
            if harm > MUCH_HARM and len(by_test) < REJECTED:
                by_test.setdefault(test, rival)
        evidence.require_each("confirm", [(row, [test]) for test, rival in by_test.items() for row in (rival, ORIGINAL)])
        for test, rival in by_test.items():
            if evidence.get("confirm", rival, test).is_worse_than(evidence.get("confirm", ORIGINAL, test)):
                self._outcome.rejected.append((rival, test))

    @property
    def _cheapest(self) -> Candidate:
        """The best candidate without more servers."""
        return self._outcome.settings.candidate if self._outcome.settings else ORIGINAL

    def _is_worth_servers(self, candidate: Candidate) -> bool:
        """Servers cost money, so they have to pass more tests, or one that is certain to happen."""
        with_them, without = (self._evidence.list_passed("confirm", row) for row in (candidate, self._cheapest))
        has_gain = len(with_them) > len(without) or any(self._evidence.is_first(test) for test in with_them if test not in without)
        return has_gain and self._is_better(candidate, self._cheapest)

    def _passes_all(self, candidate: Candidate) -> bool:
        return self._evidence.list_passed("confirm", candidate) == self._evidence.goals

    def _is_better(self, candidate: Candidate, other: Candidate, phase: Phase = "confirm") -> bool:
        """With its harm counted."""
        evidence = self._evidence
        return measure_loss(evidence, phase, candidate, evidence.tests) < measure_loss(evidence, phase, other, evidence.tests)

    def _advance(self, steps: int = 1) -> None:
        """The number of steps is not known in advance, so each covers a part of what remains."""
        self._outcome.progress = 1 - (1 - self._outcome.progress) * 0.8**steps
