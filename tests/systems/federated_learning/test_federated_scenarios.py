"""Checks the claims in the built-in scenarios' texts."""

from functools import cache

import pytest

from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from simulator.studies.hunt.search import hunted, search
from tests.systems.federated_learning.learning import server

pytestmark = pytest.mark.proof


class Played:
    """The state of a Scenario at its end or at one of its beats."""

    def __init__(self, document, until_ns: int | None = None):
        playing = prepare(document, keep=False)
        playing.live(until_ns or document.duration_ns)
        self.world, self.breaches = playing._simulation.cluster, set(playing.breaches)
        self.server, self.clients = self.world.nodes["server-0"], self.world.of("client")
        self.metrics = {key: value for key, _title, value, _unit in document.facts.reporting.metrics(self.world)}
        self.curve = [round(100 * score.accuracy) for score in self.server.curve]

    def rounds_by(self, at_ns: int) -> int:
        return sum(operation.outcome == "ok" and operation.completed_ns <= at_ns for operation in self.world.operations)


def scenario(key: str):
    return builtin()[f"federated-{key}"]


@cache
def played(key: str) -> Played:
    return Played(scenario(key))


def at_beat(key: str, number: int) -> Played:
    return Played(scenario(key), scenario(key).story("en")[number]["at_ns"])


def rounds_at_beats(key: str) -> list[int]:
    return [played(key).rounds_by(beat["at_ns"]) for beat in scenario(key).story("en")[:-1]]


def lanes(key: str) -> list[Played]:
    """The runs compared in the scenario's last beat."""
    compared = scenario(key).story("en")[-1]["turn"]["compare"]
    return [Played(with_config(scenario(key), lane["config"])) if lane["config"] else played(key) for lane in compared]


def first_rounds():
    federated, central = lanes("first-rounds")
    assert rounds_at_beats("first-rounds") == [0, 1, 5] and [federated.curve[number] for number in (1, 5, 8)] == [84, 90, 91]
    assert {client.examples for client in federated.clients} == {67, 68} and federated.metrics["bytes"] == 8 * 20 * 2 * 5200
    assert central.curve[-1] > federated.curve[-1]


def two_digits():
    fedavg, fedprox, scaffold, alike = found = lanes("two-digits")
    assert rounds_at_beats("two-digits") == [1, 12, 20] and [fedavg.curve[number] for number in (1, 11, 12, 20)] == [9, 69, 57, 91]
    assert sum(sum(map(bool, client.labels)) == 2 for client in fedavg.clients) > 10
    assert [run.metrics["target_round"] for run in found] == [20, None, 11, 6] and fedprox.curve[-1] < fedavg.curve[-1] < alike.curve[-1]
    assert scaffold.metrics["bytes"] == 2 * fedavg.metrics["bytes"]


def late_nine():
    hasty, patient = found = lanes("late-nine")
    assert rounds_at_beats("late-nine") == [1, 1, 10] and at_beat("late-nine", 1).server.stale > 0
    assert hasty.curve[-1] == 84 and {(score.by_label[9], score.answers) for score in hasty.server.curve[1:]} == {(0, 16)}
    assert [round(run.world.operations[9].completed_ns / 1e9) for run in found] == [13, 23] and round(patient.metrics["digit"], 2) == 0.64


def two_liars():
    found = lanes("two-liars")
    assert rounds_at_beats("two-liars") == [1, 5, 10] and found[0].curve[4:6] == [90, 86]
    assert found[0].server.curve[4].by_label[5] > 0.9 and found[0].server.curve[10].by_label[5] == 0
    assert [client.lied_from for client in found[0].clients] == [5, 5, *[0] * 18]
    assert [run.curve[10] for run in found] == [50, 91, 91, 89]


def price_of_distrust():
    krum, *_others = found = lanes("price-of-distrust")
    assert rounds_at_beats("price-of-distrust") == [1, 8] and [run.curve[8] for run in found] == [9, 88, 64, 41]
    assert [arrow.client for arrow in krum.server.directions if arrow.kept] == ["client-14"]
    assert [bool(count) for count in krum.clients[14].labels] == [*krum.server.curve[8].by_label] == [label == 3 for label in range(10)]


def thin_uplink():
    found = lanes("thin-uplink")
    assert rounds_at_beats("thin-uplink") == [0, 5, 14] and found[0].curve[5] == 87
    assert {client.doing for client in at_beat("thin-uplink", 0).clients} == {"sending"}
    costs = [
        (metrics["target_round"], round(metrics["target_s"]), round(metrics["bytes"] / 1e6, 1), round(metrics["energy_j"]))
        for metrics in (run.metrics for run in found)
    ]
    assert costs == [(14, 23, 2.9, 435), (5, 11, 1.0, 255)]


def server_dies():
    lost, kept = lanes("server-dies")
    assert rounds_at_beats("server-dies") == [2, 2, 3] and len(at_beat("server-dies", 0).server.answered) == 7
    assert (lost.world.counts.down, lost.server.curve[3].answers, lost.metrics["bytes"]) == (13, 20, 7 * 20 * 2 * 5200)
    assert lost.server.weights == server({"rounds": 6}).weights and not lost.breaches and "nobody_counts_twice" in kept.breaches


def masked_sum():
    masked, plain, spoilt = lanes("masked-sum")
    assert rounds_at_beats("masked-sum") == [0, 1, 2] and (masked.world.options.threshold, masked.server.curve[2].answers) == (7, 9)
    assert masked.server.curve == plain.server.curve and round(masked.metrics["bytes"] / plain.metrics["bytes"], 2) == 1.06
    assert spoilt.breaches == {"average_is_weighted"} and spoilt.curve[-1] < 20 and not masked.breaches


def privacy_budget():
    usual, *_others = found = lanes("privacy-budget")
    assert rounds_at_beats("privacy-budget") == [1, 10, 19] and usual.curve[9:11] == [86, 83] and usual.server.phase == "spent"
    assert [round(usual.server.curve[number].epsilon, 1) for number in (1, 19)] == [2.5, 7.9]
    assert [(run.server.round, run.curve[-1]) for run in found[:3]] == [(19, 90), (2, 64), (30, 84)]


def old_answer():
    assert rounds_at_beats("old-answer") == [1, 8] and (played("old-answer").curve[8], played("old-answer").breaches) == (91, set())
    assert "no_stale_answer" in search(hunted(scenario("old-answer")), range(1, 6))["properties"]


CHECKS = {
    check.__name__.replace("_", "-"): check
    for check in (
        first_rounds,
        two_digits,
        late_nine,
        two_liars,
        price_of_distrust,
        thin_uplink,
        server_dies,
        masked_sum,
        privacy_budget,
        old_answer,
    )
}


@pytest.mark.soak_except("thin-uplink", "masked-sum")
@pytest.mark.parametrize(
    "key", [key.removeprefix("federated-") for key, scenario in builtin().items() if scenario.system == "federated_learning"]
)
def test_scenario_claims_hold(key):
    CHECKS[key]()
