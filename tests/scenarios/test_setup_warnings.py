"""A setting that has no effect produces a warning, and one that has an effect does not."""

import pytest

import distviz
from simulator.engine.system import system_named
from simulator.parts.balancing.strategies import strategies
from simulator.parts.forced_writes import NO_WRITEBACK
from simulator.scenarios.challenges.library import challenges
from simulator.scenarios.course.library import chapter_keys, page
from simulator.scenarios.document import configured, merged, parse
from simulator.scenarios.library import builtin
from simulator.scenarios.warnings import IGNORED, setup_warnings
from simulator.systems.load_balancer.config import ignored

pytestmark = pytest.mark.slow

WEIGHTS = {"servers": [{"count": 1, "weight": 4}, {"count": 2, "weight": 1}]}
UNWEIGHTED = {
    "random",
    "round_robin",
    "least_connections",
    "least_response_time",
    "peak_ewma",
    "prequal",
    "first",
    "join_idle_queue",
    "sticky_cookie",
    "client_side_weighted_round_robin",
}


def warned(config):
    document = parse({"format": "distviz-scenario/1", "system": "load_balancer", "config": config})
    return [warning.template for warning in setup_warnings(document)]


def test_exactly_the_unweighted_strategies_warn_about_weights():
    assert {name for name in strategies() if warned(WEIGHTS | {"strategy": {"name": name}})} == UNWEIGHTED


@pytest.mark.parametrize(
    ("config", "expected"),
    [
        ({}, []),
        ({"strategy": {"name": "round_robin"}, "servers": [{"count": 1, "speed": 2}, {"count": 2}]}, []),
        ({"slow_start": {"window_ms": 1000}}, [ignored.SLOW_START]),
        ({"slow_start": {"window_ms": 1000}, "equal_weights": True}, []),
        ({"slow_start": {"window_ms": 1000}, "strategy": {"name": "maglev"}}, [ignored.SLOW_START]),
        ({"zones": {"count": 2, "routing": "local"}, "strategy": {"name": "ring_hash"}}, [ignored.ZONES]),
        ({"retries": {"retries": 1, "retrier": "client", "target": "same"}}, [ignored.TARGET]),
        ({"servers": [{"count": 2, "max_fails": 0}]}, [ignored.PASSIVE]),
        ({"queue": {"timeout_ms": 10}}, [ignored.QUEUE]),
        ({"health": {"on": True, "fast_interval_ms": 100}}, [ignored.INTERVALS]),
    ],
)
def test_other_ignored_settings(config, expected):
    assert warned(config) == expected


def scenario(system, config):
    return parse({"format": "distviz-scenario/1", "system": system, "config": config})


SESSION = "consumers.session_s has no effect with consumers.protocol=consumer. Use coordinators.session_s instead."
SERVICES = [{"kind": "clients", "asks": [{"part": "api"}]}, {"kind": "service", "name": "api"}]


@pytest.mark.parametrize(
    ("system", "config", "expected"),
    [
        ("replicated_log", {"consumers": {"protocol": "consumer", "session_s": 10}}, [SESSION]),
        ("replicated_log", {"consumers": {"protocol": "consumer", "session_s": 45}}, []),
        ("replicated_log", {"consumers": {"protocol": "classic", "session_s": 10}}, []),
        ("replicated_log", {"coordinators": {"session_s": 10}}, ["coordinators.session_s has no effect with consumers.protocol=none."]),
        (
            "raft",
            {"network": {"reorder_ms": 3}, "nemesis": {"until_share": 1}},
            ["network.reorder_ms has no effect with network.reorder=0."],
        ),
        ("paxos", {"disk": {"flush_ms": 1}}, [NO_WRITEBACK]),
        ("replicated_log", {"disk": {"flush_ms": 1}, "brokers": {"power_cut": True}}, []),
        ("load_balancer", {"outliers": {"success_rate": False}}, []),
        ("load_balancer", {"health": {"rise": 4}}, ["health.rise has no effect with health.on=false."]),
        ("load_balancer", {"first_backup_only": True}, ["first_backup_only has no effect without servers.*.backup."]),
        (
            "load_balancer",
            {"classes": [{"name": name, "priority": 1} for name in "abc"]},
            ["classes.0.priority has no effect without servers.*.discipline=priority. Other items of the list that also ignore it: 2."],
        ),
        (
            "architecture",
            {"parts": SERVICES, "links": [{"source": "clients", "target": "api", "pool_timeout_ms": 5}]},
            ["links.0.pool_timeout_ms has no effect with links.0.pool_size=null."],
        ),
    ],
)
def test_an_option_whose_condition_fails_is_named_with_the_reason(system, config, expected):
    assert setup_warnings(scenario(system, config)) == expected


def test_a_presets_values_are_not_the_users_settings():
    for preset in system_named("load_balancer").presets:
        config = merged(preset.config, {"health": {"on": False}, "retries": {"retries": 0}})
        assert IGNORED not in warned(config), preset.key
        assert IGNORED in warned(merged(config, {"health": {"rise": 9}})), preset.key


def test_runs_and_comparisons_warn():
    new = scenario("replicated_log", {"consumers": {"protocol": "consumer"}}).document() | {"duration_s": 0.1}
    short = merged(new, {"config": {"consumers": {"session_s": 10}}})
    assert distviz.simulate(short).warnings == [SESSION]
    assert distviz.compare(new, {"a": {}, "b": {"consumers.session_s": 10}}).warnings == [f"b: {SESSION}"]


@pytest.mark.parametrize(
    ("axes", "expected"),
    [
        ({"health.rise": [2, 3, 4]}, ["health.rise has no effect with health.on=false."]),
        ({"health.on": [False, True], "health.rise": [2, 3]}, []),
    ],
)
def test_an_experiment_warns_about_an_axis_that_no_configuration_uses(axes, expected):
    document = scenario("load_balancer", {}).document() | {"duration_s": 0.1}
    assert distviz.experiment(document, axes, seeds=2, jobs=1).warnings == expected


def built_in_setups():
    questions = [page(concept).question for concept in chapter_keys()]
    for key, document in builtin().items():
        turn = document.beats[-1].turn if document.beats else None
        asked = [lane for question in questions if question.scenario == key for lane in question.resolved_lanes(document.compare)]
        yield key, document
        for number, lane in enumerate([*(document.compare or ()), *((turn and turn.compare) or ()), *asked]):
            yield f"{key}, lane {number}", configured(document, merged(document.config, lane.config))
    for key, challenge in challenges().items():
        yield f"challenge {key}", challenge.with_options({})
        yield f"solution of {key}", challenge.with_options(challenge.solution.options)


@pytest.mark.proof
def test_built_in_scenarios_lanes_and_challenges_set_no_ignored_option():
    found = [f"{key}: {warning}" for key, document in built_in_setups() for warning in setup_warnings(document) if "no effect" in warning]
    assert not found, "\n".join(found)
