"""A component that exceeds its callers' timeouts or returns errors is reported as the cause, instead of the pool that it fills."""

import random
import re

import pytest

from simulator.systems.architecture.bottlenecks.bottleneck import RESOURCES
from tests.proof import fixed_soak_seeds, proof_seeds, seeds
from tests.systems.architecture.diagrams import ROUGH, at_rate, built, clients, constant, go, link, service, shop
from tests.systems.architecture.overloads import function, queue, summary, waits
from tests.systems.architecture.random_trees import diagram

pytestmark = pytest.mark.slow


def external(ms, **more):
    return {"kind": "service", "name": "ext", "endpoints": [{"steps": [waits(ms)], **more}]}


def behind_app(ext, users=None, threads=10, **to_ext):
    return {
        "parts": [users or clients(100), service("app", at_rate(1000), "ext", threads=threads), ext],
        "links": [link("clients", "app"), link("app", "ext", **to_ext)],
    }


IMPATIENT, BACKOFF = clients(100, patience_ms=100), {"tries": 4, "backoff_ms": 200}
JITTERY = {"law": "exponential", "minimum_ms": 0, "mean_ms": 6}
CASES = {
    "timeouts fill a pool": (
        behind_app(external(2000), timeout_ms=200),
        r"ext is too slow: 100 % of the calls to ext time out, and \S+ requests are queued at app\.",
    ),
    "timeouts without a pool": (
        behind_app(external(2000), threads=None, timeout_ms=200),
        r"ext is too slow: 100 % of the calls to ext time out\.",
    ),
    "deadline": (behind_app(external(500), IMPATIENT), r"ext is too slow: 100 % of the calls to ext time out.*"),
    "deadline behind few threads": (behind_app(external(500), IMPATIENT, threads=2), r"ext is too slow: .*"),
    "timeout further up": (
        behind_app(external(500), threads=None) | {"links": [link("clients", "app", timeout_ms=100), link("app", "ext")]},
        r"ext is too slow: 100 % of the calls to app time out\.",
    ),
    "slow caller of a quick one": (
        {
            "parts": [clients(10), service("app", constant(2000), "ext", cores=64), external(60)],
            "links": [link("clients", "app", timeout_ms=100)],
        },
        r"app is too slow: .*",
    ),
    "slow link": (
        behind_app(external(1), threads=None, timeout_ms=200, delay={"law": "constant", "delay_ms": 150}),
        r"Because of the network delay to ext, 100 % of the calls to ext time out\.",
    ),
    "timeout of a function": ({"parts": [clients(10), function("app", waits(2000), timeout_s=0.5)]}, r"app is too slow: 100 % .*"),
    "back-off fills a pool": (
        behind_app(external(1, errors=1.0), **BACKOFF),
        r"ext returns errors for 100 % of its calls, and \S+ requests are queued at app\.",
    ),
    "back-off fills a queue": (
        {
            "parts": [clients(100), queue(tries=4), service("worker", None, "ext"), external(1, errors=1.0)],
            "links": [link("jobs", "worker", backoff_ms=200)],
        },
        r"ext returns errors for 100 % of its calls, and \S+ messages are queued in jobs\.",
    ),
    "too few threads for the deadline": (
        behind_app(external(50), clients(100, patience_ms=1000), threads=2),
        r"app is saturated: all its threads are in use, .*",
    ),
    "a few errors in a full pool": (behind_app(external(200, errors=0.1)), r"app is saturated: all its threads are in use, .*"),
    "retries make up for timeouts": (
        behind_app(service("ext"), threads=None, timeout_ms=30, tries=6, backoff_ms=1, delay=JITTERY),
        r"No component is saturated\. .*",
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_diagnosis_names_the_cause(case):
    config, pattern = CASES[case]
    found = summary(config, seconds=20)
    assert re.fullmatch(pattern, found["bottleneck_sentence"])
    assert found["stable"] or found["bottleneck"] in found["stability"]


OPTIONAL = [{"do": "call", "part": "ads", "needed": False}, {"do": "call", "part": "ext"}]
ORIGINS = {
    "errors": (behind_app(external(1, errors=0.3), tries=2), (), "100 % of the failures are errors returned by ext."),
    "crash that is over": (
        behind_app(external(1)),
        ((2, "crash", "ext-0"), (6, "restart", "ext-0")),
        "100 % of the failures are calls to ext that reached no running instance or were lost in a crash.",
    ),
    "pause that is over": (
        behind_app(external(1), IMPATIENT, threads=None),
        ((2, "pause", "ext-0"), (6, "resume", "ext-0")),
        "100 % of the failures are timeouts while waiting for ext.",
    ),
    "beside an optional overload": (
        {
            "parts": [
                clients(100),
                {"kind": "service", "endpoints": [{"steps": OPTIONAL}]},
                service("ads", at_rate(50)),
                external(1, errors=0.5),
            ],
            "links": [link("clients", "service")],
        },
        (),
        "100 % of the failures are errors returned by ext.",
    ),
    "dead letters": (
        {"parts": [clients(5), queue(tries=2), service("worker", None, "ext"), external(1, errors=1.0)]},
        (),
        "100 % of the failures are errors returned by ext.",
    ),
    "explained by the bottleneck": (CASES["too few threads for the deadline"][0], (), None),
}


@pytest.mark.parametrize("case", ORIGINS)
def test_failures_are_traced_to_their_origin(case):
    config, actions, sentence = ORIGINS[case]
    found = summary(config, *actions, seconds=20)
    assert not found["served"] and found.get("failures") == sentence


@pytest.mark.parametrize("some", seeds(2, 8, soak=40))
def test_every_failed_request_and_dead_letter_has_one_origin(some):
    runs = [go(built(shop(nemesis=ROUGH), seed, 20, keep=False), 20).summary() for seed in some]
    failed = [found["operations"]["fail"] + found["queues"][0]["dead_letters"] for found in runs]
    assert any(failed) and [sum(row["count"] for row in found["failure_origins"]) for found in runs] == failed


@pytest.mark.proof
def test_backlog_after_pause_is_not_diagnosed_as_slow_component():
    config = {"parts": [clients(80), service("app", at_rate(100))], "links": [link("clients", "app", timeout_ms=500, tries=3)]}
    run = go(built(config, seconds=20), 16.5, (10, "pause", "app-0"), (16, "resume", "app-0"))
    assert RESOURCES.index("slow") not in run.recording.recent.take()["bottleneck_resource"]


def with_timeouts(config, dice):
    """Add either a timeout on each link, shorter downstream, or a deadline."""
    if dice.random() < 0.5:
        return config | {"links": [edge | {"timeout_ms": 2000 - 150 * int(edge["target"][1:])} for edge in config["links"]]}
    return config | {"parts": [config["parts"][0] | {"patience_ms": 2000}, *config["parts"][1:]]}


def with_a_slow_component(seed):
    """(diagram, name): at a tenth of the load nothing is saturated, but one component pauses for longer than any timeout."""
    dice, config = random.Random(-seed), diagram(seed)
    names = [part["name"] for part in config["parts"][1:] if part["kind"] in ("service", "function")]
    if not names or config["parts"][1]["kind"] == "queue":
        return None
    name = dice.choice(names)
    slow = {"kind": "service", "name": name, "endpoints": [{"steps": [waits(5000)]}]}
    parts = [clients(10), *(slow if part["name"] == name else part for part in config["parts"][1:])]
    return with_timeouts({"parts": parts, "links": [edge for edge in config["links"] if edge["source"] != name]}, dice), name


@pytest.mark.parametrize("some", [*seeds(4, 10), *fixed_soak_seeds(200)])
def test_a_planted_slow_component_is_named_in_a_random_diagram(some):
    planted = {seed: found for seed in some if (found := with_a_slow_component(seed))}
    named = {seed: summary(config, seconds=40)["bottleneck_details"] for seed, (config, _name) in planted.items()}
    assert planted and {seed: (found["component"], found["resource"]) for seed, found in named.items()} == {
        seed: (name, "slow") for seed, (_config, name) in planted.items()
    }


@pytest.mark.parametrize("some", [*proof_seeds(10), *fixed_soak_seeds(200)])
def test_overload_timeouts_are_not_diagnosed_as_slow_component(some):
    found = {seed: summary(with_timeouts(diagram(seed), random.Random(-seed)), seconds=20) for seed in some}
    assert any(result["outcomes"].get("timeout") for result in found.values())
    assert [seed for seed, run in found.items() if run["bottleneck_details"]["resource"] in ("slow", "errors", "network")] == []
