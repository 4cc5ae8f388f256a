"""The headline, the stars and the table of a comparison agree, over seeded random faults, times and strategies."""

from random import Random

import pytest

import distviz
from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.judges.ordering import Verdict
from simulator.reports.comparison import comparison_report
from simulator.reports.lanes import Lanes
from simulator.scenarios import library
from simulator.scenarios.document import with_config
from tests.proof import single_seeds
from tests.reports.compared import balancer, run

pytestmark = pytest.mark.slow

STRATEGIES = ("random", "round_robin", "least_connections", "power_of_two", "peak_ewma")


def compare(document, strategies, journal, seed) -> Lanes:
    return Lanes(strategies, [run(with_config(document, {"strategy": {"name": name}}), seed, journal) for name in strategies])


def draw_fault(rng: Random, server: int) -> Action:
    kind, params = rng.choice((("errors", {"share": rng.choice((0.2, 0.5, 1))}), ("slow", {"factor": rng.choice((2, 5))}), ("crash", {})))
    return Action(rng.randrange(1, 25) * S, kind, f"server-{server}", params)


def assert_agreement(lanes: Lanes) -> None:
    report, conclusion = comparison_report(lanes), lanes.contest.conclusion
    winners = {lanes.titles[lane] for lane in conclusion.winners}
    deciding = [lanes.contest.measures[index] for index in conclusion.evidence]
    table = report.table("measures")
    if conclusion.verdict is Verdict.BETTER:
        (measured,) = deciding
        cells = {row.name: row.cells[table.columns.index(measured.column)] for row in table.rows}
        best = min((cell for cell in cells.values() if cell.value is not None), key=lambda cell: cell.value)
        assert best.text in {cells[name].text for name in winners}, report.headline
        assert table.rows[0].name in winners
        assert {name for name, cell in cells.items() if cell.best} == winners
    for shown in report.tables:
        starred = [(row.name, of) for row in shown.rows for of, cell in zip(shown.columns, row.cells, strict=True) if cell.best]
        assert all(name in winners and of in [measured.column for measured in deciding] for name, of in starred), report.headline


@pytest.mark.parametrize("seed", single_seeds(8, soak=40))
def test_the_winner_has_the_stars_and_the_best_value(seed):
    rng = Random(seed)
    document = distviz.load_scenario(balancer(rng.choice((20, 30, 42)))).document
    faults = [draw_fault(rng, server) for server in rng.sample(range(6), rng.randint(0, 3))]
    journal = sorted(faults, key=lambda action: action.at_ns)
    assert_agreement(compare(document, rng.sample(STRATEGIES, rng.randint(2, 4)), journal, seed))


@pytest.mark.parametrize("seed", range(1, 4))
def test_a_lane_with_a_growing_queue_may_have_the_fewest_failures(seed):
    journal = [Action(10 * S, "errors", "server-2", {"share": 1}), Action(20 * S, "slow", "server-5", {"factor": 5})]
    assert_agreement(compare(library.builtin_scenario("calm"), ["round_robin", "least_connections", "peak_ewma"], journal, seed))
