"""The local search over settings: screen all neighbours in the tests that go badly, and measure the most promising in all tests."""

from collections.abc import Iterator, Sequence

from simulator.scenarios.fix.evidence import ORIGINAL, Evidence
from simulator.scenarios.fix.loss import CHANGE_COST, measure_harm, measure_loss, measure_test
from simulator.scenarios.fix.menu import Menu, remove
from simulator.scenarios.fix.tasks import Candidate

SCREENED_TESTS, SINGLES, MERGES = 5, 2, 3
"""In one round: the tests in which neighbours are screened, and the finalists that are neighbours or combine several."""
NOTICEABLE = 2 * CHANGE_COST
"""A test with a smaller loss is not worth screening."""
NOISE = CHANGE_COST / 3


def improve(evidence: Evidence, menu: Menu, start: Candidate, rounds: int, finalists: list[Candidate]) -> Iterator[Candidate]:
    """The best candidate after each round. start: measured in all tests. finalists: gets all that have been measured in the goals."""
    best, harmed = start, list[int]()
    for _round in range(rounds):
        tests = _choose_tests(evidence, best, harmed)
        contenders = evidence.require("search", _screen(evidence, menu, best, tests, finalists), evidence.goals) if tests else []
        if not contenders:
            return
        finalists += contenders
        winner, checked = _choose_winner(evidence, best, contenders)
        # If the best screened candidates failed elsewhere, the next round looks there too.
        harmed = _list_harmed(evidence, contenders, checked) if winner == best else []
        best = winner
        yield best


def _choose_tests(evidence: Evidence, best: Candidate, harmed: Sequence[int]) -> list[int]:
    losses = {test: measure_test(evidence, "search", best, test) for test in evidence.tests}
    bad = sorted((test for test in evidence.tests if losses[test] > NOTICEABLE), key=lambda test: -losses[test])
    return sorted({*bad[:SCREENED_TESTS], *harmed}) if bad else []


def _screen(evidence: Evidence, menu: Menu, best: Candidate, tests: Sequence[int], tried: Sequence[Candidate]) -> list[Candidate]:
    """The most promising neighbours that have not been tried, and combinations of them."""
    screened = evidence.require("screen", [ORIGINAL, best, *menu.list_neighbours(best)], tests)
    losses = {candidate: measure_loss(evidence, "screen", candidate, tests) for candidate in screened}
    better = sorted((other for other in screened if other and losses[other] < losses[best]), key=lambda other: _blur(losses[other]))
    fresh = [candidate for candidate in better if candidate not in tried]
    merged = list(_merge(evidence, menu, best, fresh, tests)) if fresh else []
    return [candidate for candidate in (*fresh[:SINGLES], *merged) if candidate not in tried]


def _merge(evidence: Evidence, menu: Menu, best: Candidate, ranked: Sequence[Candidate], tests: Sequence[int]) -> Iterator[Candidate]:
    """Adds to the first of `ranked` whichever helps most where the others do not, assuming that their benefits add up."""
    losses = {other: [measure_test(evidence, "screen", other, test) for test in tests] for other in ranked}
    merged, hoped = ranked[0], losses[ranked[0]]

    def estimate_gain(other: Candidate) -> float:
        added = remove(other, *best, *merged)
        if len(menu.combine(merged, added)) < len(merged) + len(added):  # it would replace one that has been chosen
            return 0.0
        return sum(max(0.0, now - then) for now, then in zip(hoped, losses[other], strict=True)) - CHANGE_COST * len(added)

    for _merge_number in range(MERGES):
        other = max(ranked, key=estimate_gain)
        if estimate_gain(other) <= CHANGE_COST:
            return
        merged, hoped = menu.combine(merged, remove(other, *best)), list(map(min, hoped, losses[other]))
        yield merged


def _choose_winner(evidence: Evidence, best: Candidate, contenders: Sequence[Candidate]) -> tuple[Candidate, list[Candidate]]:
    """The winner, and those that were measured in the checks. Checks only add to a loss, so most contenders need none."""
    checked: list[Candidate] = []
    for contender in sorted(contenders, key=lambda other: _blur(measure_loss(evidence, "search", other, evidence.goals))):
        least = measure_loss(evidence, "search", best, evidence.tests) - NOISE
        if measure_loss(evidence, "search", contender, evidence.goals) >= least:
            continue
        checked += evidence.require("search", [contender], evidence.checks)
        if measure_loss(evidence, "search", contender, evidence.tests) < least:
            best = contender
    return best, checked


def _blur(loss: float) -> int:
    """A sort key that lets the order of the menu decide between candidates that differ only by noise."""
    return round(loss / CHANGE_COST)


def _list_harmed(evidence: Evidence, contenders: Sequence[Candidate], checked: Sequence[Candidate]) -> list[int]:
    """For each contender, the test that it harms most."""
    harmed = []
    for contender in contenders:
        tests = evidence.tests if contender in checked else evidence.goals
        harm, test = max((measure_harm(evidence, "search", contender, test), test) for test in tests)
        harmed += [test] if harm > NOTICEABLE else []
    return harmed
