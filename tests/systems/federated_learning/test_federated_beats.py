"""Each beat's claims hold at the time of that beat. test_federated_scenarios.py checks the metrics of whole runs and their comparisons."""

from collections import Counter

import pytest

from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare

CLAIMS = {
    "first-rounds": [{"round": 0, "doing": {"training": 20}}, {"answers": 20, "percent": 84}, {"round": 5, "percent": 90}],
    "two-digits": [{"answers": 5, "percent": 9}, {"before": 69, "percent": 57}, {"round": 20, "percent": 91}],
    "late-nine": [{"round": 1, "answers": 16, "doing": {"idle": 16, "training": 4}}, {"round": 1, "stale": 4}, {"percent": 84, "nine": 0}],
    "two-liars": [
        {"round": 1, "poisoning": []},
        {"poisoning": ["client-0", "client-1"], "before": 90, "percent": 86},
        {"round": 4 + 6, "percent": 50},
    ],
    "price-of-distrust": [{"answers": 20, "kept": 1}, {"round": 8, "kept": 1, "percent": 9}],
    "thin-uplink": [{"doing": {"sending": 20}}, {"round": 5, "percent": 87}, {"round": 14, "percent": 90, "megabytes": 2.9}],
    "server-dies": [
        {"state": "down", "round": 2, "answers": 7, "undelivered": 13},
        {"round": 2, "doing": {"training": 20}},
        {"round": 3, "answers": 20},
    ],
    "masked-sum": [{"phase": "shares"}, {"doing": {"training": 9, "down": 1}}, {"round": 2, "answers": 9, "reveals": 7}],
    "privacy-budget": [
        {"round": 1, "epsilon": 2.5},
        {"before": 86, "percent": 83},
        {"round": 19, "epsilon": 7.9, "phase": "spent", "percent": 90},
    ],
    "old-answer": [{"round": 1, "answers": 6}, {"round": 8, "percent": 91, "violated": []}],
}
"""Claims for each beat except the last, which only asks a question."""


def facts(world):
    server, clients = world.nodes["server-0"], world.of("client")
    percents = [round(100 * score.accuracy) for score in server.curve]
    return {
        "state": server.state,
        "phase": server.phase,
        "round": server.round,
        "answers": len(server.answered),
        "stale": server.stale,
        "percent": percents[-1],
        "before": percents[-2:][0],
        "nine": server.curve[-1].by_label[9],
        "reveals": len(server._reveals),
        "epsilon": server.epsilon and round(server.epsilon, 1),
        "kept": sum(arrow.kept for arrow in server.directions),
        "doing": Counter(client.doing if client.state == "up" else client.state for client in clients),
        "poisoning": [client.id for client in clients if client.lied_from],
        "undelivered": world.counts.down,
        "megabytes": round(world.facts.reporting.gauges["traffic"][2](world) / 1000, 1),
        "violated": [*world.telling.breaches],
    }


@pytest.mark.quick_rows("federated-masked-sum", "federated-old-answer")
@pytest.mark.soak_except(
    "federated-two-liars",
    "federated-server-dies",
    "federated-privacy-budget",
    "federated-masked-sum",
    "federated-old-answer",
)
@pytest.mark.parametrize("key", [key for key, scenario in builtin().items() if scenario.system == "federated_learning"])
def test_beat_claims_hold_at_beat_time(key):
    playing = prepare(builtin()[key], keep=False)
    for beat, claim in zip(builtin()[key].story("en")[:-1], CLAIMS[key.removeprefix("federated-")], strict=True):
        playing.live(beat["at_ns"] + 1)  # include the actions at that instant
        found = facts(playing._simulation.cluster)
        assert {name: found[name] for name in claim} == claim, beat["title"]
