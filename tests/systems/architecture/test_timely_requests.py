"""The number of requests that succeeded within a latency limit."""

import numpy as np
import pytest

from simulator.engine.clock import MS
from simulator.systems.architecture.results.verdicts import Requests
from tests.systems.architecture.diagrams import at_rate, built, clients, go, service


def run_two_types(other):
    users = clients(200) | {"asks": [{"part": "app"}, {"part": "other"}]}
    return go(built({"parts": [users, service("app", at_rate(200)), other]}, keep=False), 5)


def test_instant_responses_are_within_any_limit():
    run = run_two_types({"kind": "service", "name": "other", "endpoints": [{"steps": []}]})
    requests = Requests(run)
    assert run.state.request_types["latency_max"][1] == 0
    assert requests.latencies().within(1000 * MS) == requests.ok > 900


@pytest.mark.parametrize("share", [0.01, 0.5, 0.99, 1])
def test_count_from_the_slow_buckets_equals_that_from_all(share):
    requests = Requests(run_two_types(service("other", at_rate(500))))
    latencies = requests.latencies()
    limits = [0.5, *latencies.quantile(share) * np.linspace(0.99, 1.01, 41)]
    assert [requests.count_within(ns) for ns in limits] == [latencies.within(ns) for ns in limits]
