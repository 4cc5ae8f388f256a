"""Checks the claims in the built-in scenarios' texts."""

import pytest

from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import simulate


def lanes(name: str) -> list[dict]:
    """The summaries of a scenario and of the variants that its last beat compares it with, with the system-specific metrics by key."""
    scenario = builtin()[f"mapreduce-{name}"]
    others = scenario.story("en")[-1]["turn"].get("compare", [])[1:]
    found = [simulate(variant) for variant in (scenario, *(with_config(scenario, lane["config"]) for lane in others))]
    return [summary | {metric["key"]: metric["value"] for metric in summary["metrics"]} for summary in found]


def test_one_slow_disk():
    helped, alone = lanes("slow-disk")
    assert (round(helped["job_s"]), round(alone["job_s"]), helped["won"]) == (43, 85, 2)


@pytest.mark.proof
def test_the_skewed_key():
    ten, forty, combined = lanes("skewed-key")
    assert (ten["copies"], ten["won"], ten["pairs"]) == (2, 0, 20_000), "a copy has the same records"
    assert ten["largest"] == pytest.approx(0.291, abs=0.0005) and round(ten["job_s"]) == 48
    assert ten["value"] / ten["pairs"] == 0.194 < forty["largest"]
    assert ten["top_key"] == pytest.approx(1 / sum(1 / rank for rank in range(1, 101)))
    assert ten["job_s"] > forty["job_s"] > 1.5 * combined["job_s"]
    assert combined["records"] == pytest.approx(20 * sum(1 - (1 - ten["top_key"] / rank) ** 1000 for rank in range(1, 101)), rel=0.01)


def test_lost_map_output():
    right, wrong = lanes("lost-output")
    assert (right["again"], round(right["job_s"])) == (2, 61)
    assert wrong["job_s"] is None and [breach["property"] for breach in wrong["breaches"]] == ["lost_output_is_made_again"]


def test_crashing_record():
    given_up, skipped = lanes("crashing-record")
    assert [(metrics["failed"], metrics["skipped"], metrics["operations"]["ok"]) for metrics in (given_up, skipped)] == [
        (4, 0, 0),
        (2, 1, 1),
    ]


def test_the_mean_as_a_combiner():
    assert [lane["value"] for lane in lanes("mean-combiner")] == [6, 4, 4]


def test_duplicate_attempt_output():
    doubled, right = lanes("two-attempts")
    assert {breach["property"] for breach in doubled["breaches"]} == {"output_as_in_sequence", "each_part_once"} and right["breaches"] == []


def test_master_crash():
    followed, alone = lanes("master-dies")
    assert (round(followed["job_s"]), followed["again"], alone["job_s"]) == (28, 0, None)
    assert round(lanes("word-count")[0]["job_s"]) == 24


def test_unreachable_map_output():
    assert lanes("out-of-reach")[0]["again"] >= 1
