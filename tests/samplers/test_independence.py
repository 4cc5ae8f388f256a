"""Pairwise independence of random streams."""

from itertools import combinations

import numpy as np
import pytest

from simulator.engine import chance, draws
from simulator.engine.clock import MS
from simulator.engine.network import Link, Network, shifted_exponential
from simulator.engine.setup import Setup
from tests.samplers import fit, traffic
from tests.tools.toys import start

COUNTS = [
    pytest.param(3000, id="few"),
    pytest.param(20_000, id="more", marks=pytest.mark.proof),
    pytest.param(50_000, id="many", marks=pytest.mark.soak),
]
DELAY = {"law": "exponential"}


def dependent_pairs(streams):
    found = {(first, second): fit.dependence(streams[first], streams[second]) for first, second in combinations(streams, 2)}
    return {pair: how for pair, how in found.items() if how}


def test_the_check_catches_shared_shifted_and_uncorrelated_but_dependent_draws():
    a, b = np.random.default_rng(1).random((2, 3000))
    assert not fit.dependence(a, b)
    for dependent in (a, a[1:], np.abs(a - 0.5), a < 0.3, np.where(b < 0.2, a, b)):
        assert fit.dependence(a, dependent)


@pytest.mark.proof
@pytest.mark.parametrize("count", COUNTS)
def test_links_nodes_and_seeds_of_a_protocol_draw_independently(count):
    streams, network = {}, Network(shifted_exponential(0, MS))
    for seed in (1, 2):
        a, b, c = start(seed, peers=3).cluster.ordered[:3]
        for sender, receiver in ((a, b), (b, a), (a, c)):
            link = Link(sender, receiver, network, seed, False)
            streams[seed, sender.id, receiver.id] = [link.arrival_ns(0) for _ in range(count)]
        streams |= {(seed, node.id): [node.uniform() for _ in range(count)] for node in (a, b)}
    streams["nemesis"] = draws.uniforms(chance.Stream(1, "nemesis").key, count)
    assert dependent_pairs(streams) == {}


@pytest.mark.parametrize("count", COUNTS)
def test_the_first_draws_of_consecutive_seeds_are_independent(count):
    setup, seeds = Setup(stagger_ns=10 * MS, skew_ns=MS, drift_ppm=1), range(count // 2)
    skews, drifts = zip(*(setup.clock(seed, "a") for seed in seeds), strict=True)
    starts = {node: [setup.stagger(seed, node) for seed in seeds] for node in "ab"}
    assert dependent_pairs(starts | {"skew": skews, "drift": drifts}) == {}
    assert fit.dependence(starts["a"][: len(seeds) // 2], starts["a"][len(seeds) // 2 :]) == []
    assert abs(np.corrcoef(starts["a"][1:], starts["a"][:-1])[0, 1]) < fit.SIGMAS / len(seeds) ** 0.5


@pytest.mark.parametrize("count", COUNTS)
def test_all_draws_for_a_request_are_independent(count):
    options = {
        "client_delay": DELAY,
        "server_delay": DELAY,
        "classes": [{}, {}, {}],
        "sources": {"population": 1000, "skew": 1},
        "balancers": {"count": 4, "placement": "at_random"},
    }
    rows, other = (traffic.attempts(options, count, seed) for seed in (1, 2))
    legs = [("sent", "at_balancer"), ("at_balancer", "at_server"), ("start", "depart"), ("depart", "back"), ("back", "done")]
    streams = {leg: traffic.between(rows, *leg) for leg in legs} | {name: rows[name] for name in ("kind", "source", "balancer", "server")}
    streams |= {
        "gap": np.diff(rows["sent"]),
        "gap of seed 2": np.diff(other["sent"]),
        "work of seed 2": traffic.between(other, "start", "depart"),
    }
    assert dependent_pairs(streams) == {}


@pytest.mark.parametrize("count", COUNTS)
@pytest.mark.parametrize("more", [{"hedging": {"after_ms": 0, "hedges": 2}}, {"fan_out": 3}], ids=["hedges", "parts"])
def test_the_attempts_of_a_request_draw_independently(more, count):
    """A hedge repeats its request, so it has the same work; the parts of a request do not."""
    rows = traffic.attempts({"server_delay": DELAY} | more, count)
    whole = np.bincount(rows["k"])[rows["k"]] == 3
    columns = {"server": rows["server"], "delay": traffic.between(rows, "depart", "back")}
    columns |= {"work": traffic.between(rows, "start", "depart")} if "fan_out" in more else {}
    assert dependent_pairs({(name, attempt): values[whole][attempt::3] for name, values in columns.items() for attempt in range(3)}) == {}


@pytest.mark.parametrize("count", COUNTS)
def test_the_back_offs_of_a_request_are_independent(count):
    assert dependent_pairs(dict(enumerate(traffic.back_offs(count).T))) == {}


@pytest.mark.parametrize("count", COUNTS)
def test_balancers_and_attacks_draw_independently(count):
    rows = traffic.attempts({"balancers": {"count": 3}}, 3 * count)
    assert dependent_pairs({balancer: rows["server"][rows["balancer"] == balancer] for balancer in range(3)}) == {}
    rows = traffic.attempts({"attacks": [{"start_s": 0, "length_s": count, "rate_per_s": 100}] * 2}, count)
    streams = {(kind, "gap"): np.diff(rows["sent"][rows["kind"] == kind]) for kind in range(3)}
    assert (
        dependent_pairs(streams | {(kind, "work"): traffic.between(rows, "start", "depart")[rows["kind"] == kind] for kind in range(3)})
        == {}
    )


def test_servers_stop_independently():
    run = traffic.started(
        {
            "arrivals": {"law": "poisson", "rate_per_s": 0.001},
            "servers": [{"count": 2, "stops": {"every_s": 0.1, "length": {"law": "exponential"}}}],
        },
        100,
    )
    run.advance(run.cut.duration_ns)
    changes = run.tables()["changes"]
    lengths = [np.diff([row["at_ns"] for row in changes if row["server"] == server]) for server in range(2)]
    assert dependent_pairs({(server, part): lengths[server][part::2] for server in range(2) for part in range(2)}) == {}
