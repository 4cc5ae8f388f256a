"""Errors and delays are independent across attempts in several layers, client groups, and different paths to one endpoint."""

from itertools import pairwise
from math import sqrt

import numpy as np
import pytest

from simulator.systems.architecture.kernel.enums import Outcome
from tests.systems.architecture.diagrams import at_rate, built, chain, clients, constant, go, link, service
from tests.systems.architecture.observed import watch_calls

pytestmark = pytest.mark.slow


def assert_fails_with(probability, config, seconds=200):
    """Within four standard deviations of the binomial distribution."""
    operations = go(built(config, seconds=seconds, keep=False), seconds).summary()["operations"]
    count = operations["ok"] + operations["fail"]
    assert count > 10_000
    assert abs(operations["fail"] / count - probability) < 4 * sqrt(probability * (1 - probability) / count)


def calls(config, seconds):
    """The finished calls, as columns."""
    run = built(config, seconds=seconds)
    blocks = watch_calls(run)
    go(run, seconds).recording.drain()
    return {name: np.array(column) for name, column in run.columns("calls", np.concatenate(blocks)).items()}


def layers(attempts, last, **each_link):
    names = ["clients", *[f"layer_{number}" for number in range(len(attempts) - 1)], last["name"]]
    links = [edge | {"tries": tries, "backoff_ms": 0} for edge, tries in zip(chain(names), attempts, strict=True)]
    links[-1] |= each_link
    return {"parts": [clients(200), *[service(name, None, after) for name, after in pairwise(names[1:])], last], "links": links}


@pytest.mark.parametrize(("attempts", "errors"), [((2, 2), 0.3), ((1, 4), 0.3), ((3, 2), 0.6), ((2, 2, 2), 0.7), ((2, 1, 3), 0.5)], ids=str)
def test_a_request_fails_if_all_attempts_of_all_layers_do(attempts, errors):
    assert_fails_with(errors ** np.prod(attempts), layers(attempts, service("api", errors=errors)))


def test_each_attempt_draws_its_own_delays():
    """Two delays that are uniform up to 10 ms add up to more than 10 ms half of the time."""
    assert_fails_with(0.5**4, layers((2, 2), service("api"), timeout_ms=10, delay={"law": "uniform", "minimum_ms": 0, "maximum_ms": 10}))


def test_four_paths_to_one_endpoint_fail_independently():
    """The second service's first call and the first service's second call must not share a random stream."""
    assert_fails_with(
        1 - 0.8**4,
        {
            "parts": [
                clients(200),
                service("front", None, "left", "right"),
                service("left", None, "api", "api"),
                service("right", None, "api", "api"),
                service("api", errors=0.2),
            ]
        },
    )


def test_repeated_calls_in_two_layers_fail_independently():
    parts = [clients(200), service("front", None, "middle"), service("middle", None, "api"), service("api", errors=0.1)]
    for part in parts[1:3]:
        part["endpoints"][0]["steps"][0]["times"] = 3
    assert_fails_with(1 - 0.9**9, {"parts": parts})


@pytest.mark.proof
def test_groups_of_clients_draw_independently():
    groups = [{"kind": "clients", "name": name, "arrivals": {"law": "deterministic", "rate_per_s": 100}} for name in ("a", "b", "c")]
    found = calls({"parts": [*groups, service("app", at_rate(1000), errors=0.5, cores=100)]}, 20)
    served = np.flatnonzero(found["instance"] == "app-0")
    served = served[np.argsort(found["request"][served])][: 3 * 1900]
    for values in ((found["left_ns"] - found["began_ns"])[served], found["outcome"][served] == "ok"):
        correlations = np.corrcoef(values.astype(float).reshape(-1, 3).T)
        assert np.abs(correlations[np.triu_indices(3, 1)]).max() < 4 / sqrt(1900)


@pytest.mark.proof
def test_client_groups_do_not_share_user_identities():
    """One group only writes and the other only reads, so read-your-writes cannot be violated."""
    groups = [
        clients(50, name=endpoint + "rs", people=5, things=1, asks=[{"part": "store", "endpoint": endpoint}])
        for endpoint in ("write", "read")
    ]
    store = {"kind": "store", "instances": 3, "reads": "any", "lag": constant(200)}
    assert go(built({"parts": [*groups, store]}, seconds=5), 5).summary()["breaches"] == []


@pytest.mark.proof
def test_sticky_cookie_is_per_user_and_group():
    groups = [clients(50, name=name, people=1) for name in ("a", "b")]
    balancer = {"kind": "balancer", "target": "app", "strategy": {"name": "sticky_cookie", "first": "round_robin"}}
    run = go(built({"parts": [*groups, balancer, service("app", instances=2)]}, seconds=5), 5)
    assert sorted(run.state.nodes["responses"][-2:]) == sorted(run.state.outcomes[:, Outcome.OK])


@pytest.mark.proof
@pytest.mark.parametrize(("options", "low", "high"), [({}, 0.0, 1.0), ({"grpc_jitter": True}, 0.8, 1.2)], ids=["full", "grpc"])
def test_backoff_jitter_is_uniform_in_its_range(options, low, high):
    """Back-offs of 100, 200 and, at the limit, 300 ms."""
    retried = link("clients", "api", tries=4, backoff_ms=100, backoff_most_ms=300, **options)
    found = calls({"parts": [clients(100), service("api", errors=1.0)], "links": [retried]}, 20)
    attempts = np.flatnonzero((found["instance"] == "api-0") & (found["request"] < 1500))
    sent = found["sent_ns"][attempts[np.lexsort((found["attempt"][attempts], found["request"][attempts]))]].reshape(-1, 4)
    shares = (np.diff(sent.astype(float)) / [100e6, 200e6, 300e6] - low) / (high - low)
    assert np.abs(np.sort(shares, axis=0) - np.linspace(0, 1, 1500)[:, None]).max() < 1.95 / sqrt(1500), "Kolmogorov's test, at 0.1 %"
    assert 0 <= shares.min() <= shares.max() <= 1
    assert np.abs(np.corrcoef(shares.T)[np.triu_indices(3, 1)]).max() < 4 / sqrt(1500)
