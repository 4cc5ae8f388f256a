"""The local search over settings: screen all neighbours in the tests that go badly, and measure the most promising in all tests."""

from collections.abc import Iterator, Sequence

from simulator.studies.fix.search.evidence import ORIGINAL, Evidence
from simulator.studies.fix.search.harm import require_any_harm
from simulator.studies.fix.search.loss import CHANGE_COST, measure_benefit, measure_loss, measure_test
from simulator.studies.fix.search.menu import Menu, remove
from simulator.studies.fix.tasks import Candidate

SCREENED_TESTS, SINGLES, MERGES = 5, 3, 3
"""In one round: the tests in which neighbours are screened, and the finalists that are neighbours or combine several."""
RESCREENED, HARMED_TESTS = 10, 4
NOTICEABLE = 2 * CHANGE_COST
"""A test with a smaller loss is not worth screening, and a round with a smaller gain is the last."""
NOISE = CHANGE_COST / 3

Gains = dict[str, float]
"""For each remedy, by how much it lowered the loss of some test when it was last screened."""


def improve(evidence: Evidence, menu: Menu, start: Candidate, rounds: int, finalists: list[Candidate]) -> Iterator[Candidate]:
    """The best harmless candidate after each round. start: measured in all tests. finalists: gets all that were measured in the goals."""
    best = centre = start
    harmed, gains = list[int](), Gains()
    for _round in range(rounds):
        tests = _choose_tests(evidence, centre, harmed)
        screened = _screen(evidence, menu, centre, tests, gains) if tests else []
        contenders = evidence.require("search", _choose_contenders(evidence, menu, centre, tests, screened, finalists), evidence.goals)
        finalists += contenders
        winner, harmful = _choose_winner(evidence, best, contenders)
        gain = measure_benefit(evidence, "search", winner) - measure_benefit(evidence, "search", best)
        # Later rounds also screen where these did harm, so that their like do not become the contenders again.
        harmed = [*dict.fromkeys([*harmful.values(), *harmed])][:HARMED_TESTS]
        was_repair, best = centre != best, winner
        yield best
        if gain < NOTICEABLE and not harmful and not was_repair:
            return
        # Every other round can look for a change that removes the harm of the most helpful contender.
        centre = best if was_repair else next(iter(harmful), best)


def _choose_tests(evidence: Evidence, centre: Candidate, harmed: Sequence[int]) -> list[int]:
    evidence.require("search", [centre], evidence.tests)
    losses = {test: measure_test(evidence, "search", centre, test) for test in evidence.tests}
    curable = [test for test in evidence.tests if not evidence.setup["tests"][test].get("needs_server")]
    bad = sorted((test for test in curable if losses[test] > NOTICEABLE), key=lambda test: -losses[test])
    return sorted({*bad[:SCREENED_TESTS], *harmed}) if bad else []


def _screen(evidence: Evidence, menu: Menu, best: Candidate, tests: Sequence[int], gains: Gains) -> list[Candidate]:
    """The neighbours that are better than `best` in these tests, the best first. It updates `gains`."""
    neighbours = _list_hopeful(menu, best, gains, has_checks=any(test in evidence.checks for test in tests))
    valid = evidence.require("screen", [ORIGINAL, best, *(neighbour for _key, neighbour in neighbours)], tests)
    latest = Gains()
    for key, neighbour in neighbours:
        if neighbour in valid:
            drops = [measure_test(evidence, "screen", best, test) - measure_test(evidence, "screen", neighbour, test) for test in tests]
            latest[key] = max(latest.get(key, 0.0), *drops)
    gains |= latest
    losses = {candidate: measure_loss(evidence, "screen", candidate, tests) for candidate in valid}
    return sorted((other for other in valid if other and losses[other] < losses[best]), key=lambda other: _blur(losses[other]))


def _choose_contenders(
    evidence: Evidence, menu: Menu, best: Candidate, tests: Sequence[int], screened: Sequence[Candidate], tried: Sequence[Candidate]
) -> list[Candidate]:
    """The most promising neighbours that have not been tried, and combinations of them."""
    fresh = [candidate for candidate in screened if candidate not in tried]
    merged = list(_merge(evidence, menu, best, fresh, tests)) if fresh else []
    return [candidate for candidate in (*fresh[:SINGLES], *merged) if candidate not in tried]


def _list_hopeful(menu: Menu, best: Candidate, gains: Gains, has_checks: bool) -> list[tuple[str, Candidate]]:
    """The neighbours of the remedies that are new or did best last time. Against harm in a check, any remedy may be of use."""
    neighbours = list(menu.list_neighbours(best))
    known = sorted(dict.fromkeys(key for key, _neighbour in neighbours if key in gains), key=lambda key: -gains[key])
    hopeless = [] if has_checks else known[RESCREENED:]
    return [(key, neighbour) for key, neighbour in neighbours if key not in hopeless]


def _merge(evidence: Evidence, menu: Menu, best: Candidate, ranked: Sequence[Candidate], tests: Sequence[int]) -> Iterator[Candidate]:
    """Adds to the first of `ranked` whichever helps most where the others do not, assuming that their benefits add up."""
    losses = {other: [measure_test(evidence, "screen", other, test) for test in tests] for other in ranked}
    merged, hoped = ranked[0], losses[ranked[0]]

    def estimate_gain(other: Candidate) -> float:
        added = remove(other, *best, *merged)
        if len(menu.combine(merged, added)) < len(merged) + len(added):  # it would replace one that has been chosen
            return 0.0
        return sum(max(0.0, now - then) for now, then in zip(hoped, losses[other], strict=True)) - CHANGE_COST * len(added)

    for step in range(MERGES):
        other, *rest = sorted(ranked, key=estimate_gain, reverse=True)
        if estimate_gain(other) <= CHANGE_COST:
            return
        # The first addition may rule out a better one later, so it gets a rival that shares no remedy with it.
        rivals = [rival for rival in rest if set(rival) & set(other) <= set(merged) and estimate_gain(rival) > CHANGE_COST]
        yield from (menu.combine(merged, remove(rival, *best)) for rival in rivals[: step == 0])
        merged, hoped = menu.combine(merged, remove(other, *best)), list(map(min, hoped, losses[other]))
        yield merged


def _choose_winner(evidence: Evidence, best: Candidate, contenders: Sequence[Candidate]) -> tuple[Candidate, dict[Candidate, int]]:
    """The best harmless candidate, and the better ones with the test that each harms most. Worse contenders need no checks."""
    harmful: dict[Candidate, int] = {}
    least = measure_benefit(evidence, "search", best) + NOISE
    for contender in sorted(contenders, key=lambda other: -_blur(measure_benefit(evidence, "search", other))):
        if measure_benefit(evidence, "search", contender) <= least:
            continue
        harms = require_any_harm(evidence, "search", contender)
        if not harms:
            return contender, harmful
        harmful[contender] = max(harms, key=lambda harm: harm.after - harm.before).test
    return best, harmful


def _blur(loss: float) -> int:
    """A sort key that lets the order of the menu decide between candidates that differ only by noise."""
    return round(loss / CHANGE_COST)
