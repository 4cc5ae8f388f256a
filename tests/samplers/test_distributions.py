"""Every sampler against its closed form: support, mean, goodness of fit, and both tails to 1 in 10,000.

The quick run finds gross errors; the `proof` run has enough draws for p99.99, except in rows with a high `cost`. Those use a function that
a cheaper row checks in full.
"""

from collections.abc import Callable
from functools import partial
from math import exp, log, pi, sqrt
from typing import NamedTuple

import numpy as np
import pytest

from simulator.engine import chance, draws
from simulator.engine.clock import MS, S
from simulator.engine.network import DELAY_AT_MOST_NS
from simulator.engine.setup import Setup
from simulator.parts import options as protocols
from simulator.parts.balancing import hashing
from simulator.parts.load import options as load
from simulator.parts.load.workload import zipf
from simulator.parts.rendezvous import score
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.systems.architecture.options.empirical import Empirical
from simulator.systems.federated_learning import arithmetic
from simulator.systems.load_balancer.config import balancers, servers
from simulator.systems.map_reduce import config as map_reduce
from simulator.systems.sharded_files import config as files
from simulator.systems.two_phase_commit import config as commit
from tests.samplers import fit, traffic
from tests.samplers.drawing import (
    KEY,
    ORDERS,
    arrival_gaps,
    attack,
    cache_keys,
    column,
    delays,
    demands,
    dirichlet_shares,
    distinct_pair,
    episodes,
    fault_gaps,
    fault_lengths,
    fault_sizes,
    file_sizes,
    map_keys,
    map_work,
    message_delays,
    node,
    numbered,
    privacy_noise,
    reconnect_pauses,
    repeated,
    rescaled_gaps,
    shuffled_nodes,
    spread_times,
    stops,
    think_times,
    transaction_gaps,
)

pytestmark = pytest.mark.slow

NOT_DRAWN = {load.RecordedArrivals, load.RecordedService, balancers.RecordedKeys, Empirical}
"""Their values come from a recording, or from a list (tests/systems/architecture/test_empirical.py)."""


class Row(NamedTuple):
    """draw(count) returns about `count` draws. option: the option that the row covers, if any. cost: the relative cost of one draw."""

    name: str
    draw: Callable
    expected: fit.Distribution
    option: object = None
    cost: float = 1


def of_option(option, draw, expected, cost=1):
    """draw(option, count)"""
    values = ",".join(f"{value}" for field, value in option.model_dump().items() if field != "points")
    return Row(f"{type(option).__name__}({values})", lambda count: draw(option, count), expected, option, cost)


def rounded_log_uniform():
    """From 1 to 1,000 with three digits, as hundredths above 1."""
    values = np.array([*range(100, 1000), *range(1000, 10_000, 10), *range(10_000, 100_001, 100)])
    edges = np.array([100, *((values[1:] + values[:-1]) / 2), 100_000])
    weights = np.zeros(99_901)
    weights[values - 100] = np.diff(np.log(edges))
    return fit.discrete(weights)


def markov_modulated(rates, lengths):
    """The gap after an arrival is phase-type: start exp(D t) 1, where D is the generator of the two states less their rates."""
    rates, leave = np.array(rates), 1 / np.array(lengths)
    values, vectors = np.linalg.eig(np.array([[-leave[0], leave[0]], [leave[1], -leave[1]]]) - np.diag(rates))
    arrivals = rates * lengths
    weights = (arrivals / arrivals.sum() @ vectors) * np.linalg.solve(vectors, np.ones(2))
    return fit.Distribution(lambda x: np.exp(np.outer(x, values)) @ weights, sum(lengths) / arrivals.sum())


def balanced_means(mean, scv):
    share = (1 + sqrt((scv - 1) / (scv + 1))) / 2
    assert 2 * (1 / (4 * share) + 1 / (4 * (1 - share))) - 1 == pytest.approx(scv)
    return fit.mixture(share, fit.exponential(mean / 2 / share), fit.exponential(mean / 2 / (1 - share)))


DAY = [[0.0, 20.0], [1.0, 250.0], [1.5, 0.0], [2.0, 0.0], [3.0, 200.0]]
ROWS = [
    Row("uniform", numbered(lambda k: chance.uniform(KEY, k)), fit.uniform(0, 1)),
    Row("uniform, every 64th", numbered(lambda k: chance.uniform(KEY, 64 * k)), fit.uniform(0, 1)),
    Row("uniforms", lambda count: draws.uniforms(KEY, count), fit.uniform(0, 1), cost=0.2),
    Row("below", numbered(lambda k: chance.below(KEY, k, 7)), fit.discrete([1] * 7)),
    Row("Stream.exponential", repeated(lambda: partial(chance.Stream(1, "test").exponential, 3)), fit.exponential(3)),
    Row("Node.uniform", repeated(lambda: node().uniform), fit.uniform(0, 1)),
    Row("Node.below", repeated(lambda: partial(node().below, 13)), fit.discrete([1] * 13)),
    Row("Node.exponential", repeated(lambda: partial(node().exponential, 3)), fit.exponential(3), cost=0.2),
    Row("start of a node", numbered(lambda k: Setup(stagger_ns=10 * MS).stagger(k, "a") / MS), fit.uniform(0, 10), cost=4),
    Row("clock skew", numbered(lambda k: Setup(skew_ns=S).clock(1, f"node-{k}")[0] / S), fit.uniform(-1, 1), cost=4),
    Row("clock drift", numbered(lambda k: Setup(drift_ppm=50).clock(k, "a")[1]), fit.uniform(-50, 50), cost=4),
    of_option(protocols.ConstantDelay(delay_ms=3.0), message_delays, fit.constant(3)),
    of_option(protocols.UniformDelay(), message_delays, fit.uniform(0.5, 5)),
    of_option(protocols.ExponentialDelay(), message_delays, fit.exponential(1.5, minimum=0.5), cost=0.06),
    of_option(protocols.MixedDelay(), message_delays, fit.mixture(0.9122, fit.pareto(0.235, 10), fit.exponential(1 / 1.66))),
    of_option(protocols.MixedDelay(share=1.0, shape=1.5), message_delays, fit.pareto(0.235, 1.5)),
    Row("nemesis: time between faults", fault_gaps, fit.exponential(250)),
    Row("nemesis: length of a fault", fault_lengths, fit.exponential(protocols.NemesisOptions().mean_duration_ms), cost=2),
    Row("nemesis: size of a fault", fault_sizes, rounded_log_uniform(), cost=2),
    of_option(commit.OpenClients(), transaction_gaps, fit.exponential(50)),
    of_option(commit.OpenClients(spacing="even"), transaction_gaps, fit.constant(50)),
    of_option(commit.ClosedClients(), transaction_gaps, fit.exponential(20)),
    Row("MQTT: reconnect jitter", reconnect_pauses, fit.uniform(0, 4)),
    of_option(map_reduce.ConstantWork(), map_work, fit.constant(4000), cost=40),
    of_option(map_reduce.UniformWork(), map_work, fit.uniform(2000, 6000), cost=2),
    of_option(map_reduce.ExponentialWork(), map_work, fit.exponential(2000, minimum=2000), cost=2),
    of_option(map_reduce.MixedWork(), map_work, fit.mixture(0.9, fit.pareto(3000, 3), fit.exponential(5000)), cost=2),
    Row("MapReduce: keys", map_keys, fit.zipf(50, 1.2)),
    of_option(files.ConstantSize(), file_sizes, fit.constant(200)),
    of_option(files.ExponentialSize(), file_sizes, fit.exponential(200)),
    of_option(files.ParetoSize(least_mb=1000.0, most_mb=128_000.0), file_sizes, fit.bounded_pareto(1000, 128_000, 1.1)),
    Row("privacy noise", privacy_noise, fit.normal(1.5 * 2 / 10)),
    Row("Dirichlet, alpha 0.5", dirichlet_shares(0.5), fit.Distribution(lambda x: 1 - 2 / pi * np.arcsin(np.sqrt(x)), 0.5), cost=4),
    Row("Dirichlet, alpha 2", dirichlet_shares(2.0), fit.Distribution(lambda x: 1 - 3 * x**2 + 2 * x**3, 0.5), cost=4),
    Row(
        "shuffle of examples",
        lambda count: [ORDERS[tuple(order)] for order in arithmetic.shuffled(KEY, 4, count).tolist()],
        fit.discrete([1] * 24),
    ),
    Row("shuffle of nodes", shuffled_nodes, fit.discrete([1] * 24)),
    Row("distinct choices", numbered(distinct_pair), fit.discrete([1] * 20), cost=3),
    Row("hash of a source", numbered(lambda k: hashing.hashed(KEY, k)), fit.uniform(0, hashing.POSITIONS)),
    Row(
        "rendezvous",
        numbered(lambda k: max(range(3), key=lambda n: score(KEY, k, n, (1, 2, 5)[n]))),
        fit.discrete([1, 2, 5]),
        cost=3,
    ),
    Row("times within a tick", spread_times, fit.uniform(0, 1)),
    of_option(load.Poisson(rate_per_s=100.0), arrival_gaps, fit.exponential(10)),
    of_option(load.Deterministic(rate_per_s=100.0), arrival_gaps, fit.constant(10)),
    # Gaps of a modulated process depend on each other: only every fourth is taken.
    of_option(
        load.Bursty(low_rate_per_s=25.0, high_rate_per_s=400.0, low_mean_s=0.02, high_mean_s=0.005),
        lambda option, count: arrival_gaps(option, 4 * count)[::4],
        markov_modulated([0.025, 0.4], [20, 5]),
        cost=2,
    ),
    of_option(load.Curve(points=DAY, repeat_s=4.0), rescaled_gaps, fit.exponential(1)),
    of_option(load.Curve(points=DAY, repeat_s=4.0, shape="steps"), rescaled_gaps, fit.exponential(1)),
    of_option(load.Closed(think_ms=10.0), think_times, fit.exponential(10)),
    of_option(load.Closed(think_ms=10.0, think="constant"), think_times, fit.constant(10)),
    of_option(load.Exponential(), demands, fit.exponential(10)),
    of_option(load.DeterministicService(), demands, fit.constant(10)),
    of_option(load.Erlang(), demands, fit.erlang(10, 4)),
    of_option(load.Erlang(stages=50), demands, fit.erlang(10, 50)),
    of_option(load.Hyperexponential(), demands, balanced_means(10, 4)),
    of_option(load.BoundedPareto(), demands, fit.bounded_pareto(2, 2000, 1.2)),
    of_option(load.BoundedPareto(shape=1.0), demands, fit.bounded_pareto(2, 2000, 1)),
    of_option(load.NoDelay(), delays, fit.constant(0)),
    of_option(load.ConstantDelay(), delays, fit.constant(1)),
    of_option(load.UniformDelay(), delays, fit.uniform(0.5, 1.5)),
    of_option(load.ExponentialDelay(minimum_ms=1.0, mean_ms=2.0), delays, fit.exponential(2, minimum=1)),
    of_option(servers.ConstantLength(), lambda option, count: stops(option, count)[0], fit.constant(100), cost=40),
    of_option(servers.ExponentialLength(), lambda option, count: stops(option, count)[0], fit.exponential(100), cost=40),
    of_option(servers.ParetoLength(), lambda option, count: stops(option, count)[0], fit.bounded_pareto(10, 2000, 1.5), cost=40),
    Row("time between stops", lambda count: stops(servers.ConstantLength(), count)[1], fit.exponential(100), cost=40),
    Row("length of a slow episode", lambda count: episodes(count)[0], fit.exponential(50), cost=40),
    Row("time between slow episodes", lambda count: episodes(count)[1], fit.exponential(150), cost=40),
    of_option(balancers.ZipfKeys(), cache_keys, fit.zipf(10_000, 0.99)),
    of_option(balancers.UniformKeys(), cache_keys, fit.zipf(10_000, 0)),
    *(
        Row(f"sources, {count} with skew {skew}", column("source", {"sources": {"population": count, "skew": skew}}), fit.zipf(count, skew))
        for count, skew in ((1000, 0), (20, 0.7), (1000, 1), (100_000, 1.001), (50, 5))
    ),
    Row("keys of an architecture", numbered(lambda k: zipf(KEY, k, 1000, 0.8)), fit.zipf(1000, 0.8), cost=4),
    Row("classes", column("kind", {"classes": [{"share": 5}, {"share": 0}, {"share": 1}, {"share": 0.01}]}), fit.discrete([5, 0, 1, 0.01])),
    Row("random balancer", column("balancer", {"balancers": {"count": 5, "placement": "at_random"}}), fit.discrete([1] * 5)),
    Row("random strategy", column("server", {}), fit.discrete([1] * 4)),
    Row("attack: gaps", lambda count: np.diff(attack(count)["sent"]) / MS, fit.exponential(10)),
    Row("attack: sources", lambda count: attack(count)["source"] % (1 << 40), fit.discrete([1] * 7)),
    *(
        Row(
            f"back-off before retry {retry}",
            lambda count, retry=retry: traffic.back_offs(count)[:, retry - 1],
            fit.uniform(0, longest),
            cost=3,
        )
        for retry, longest in ((1, 25), (2, 75), (3, 100))
    ),
]


CHEAP = ("ConstantDelay", "ConstantWork", "Node.below", "Node.uniform", "times within a tick", "uniforms")
WORKLOAD = ("Poisson", "Bursty", "Closed", "Exponential", "Erlang", "Hyperexponential", "BoundedPareto", "MixedDelay", "ZipfKeys")


def list_sample_sizes(row):
    """The largest sample is drawn in the soak, unless the sampler is cheap. The proofs have a medium one for the workload's laws."""
    few = pytest.param(row, 6000, id=f"{row.name}-few")
    if row.name.partition("(")[0] in CHEAP:
        return [few, pytest.param(row, 400_000, id=f"{row.name}-many")]
    many = pytest.param(row, 400_000, id=f"{row.name}-many", marks=pytest.mark.soak)
    if row.name.partition("(")[0] in WORKLOAD:
        return [few, pytest.param(row, 80_000, id=f"{row.name}-more", marks=pytest.mark.proof), many]
    return [few, many]


@pytest.mark.parametrize(("row", "count"), [case for row in ROWS for case in list_sample_sizes(row)])
def test_a_sampler_follows_its_closed_form(row, count):
    wanted = round(count / row.cost)
    drawn = row.draw(wanted)
    assert len(drawn) > 0.8 * wanted
    assert fit.misfits(drawn, row.expected) == []


def test_every_distribution_has_a_row():
    def with_law(option):
        own = {option} if "law" in option.model_fields and option.__module__.startswith("simulator.") else set()
        return own.union(*map(with_law, option.__subclasses__()))

    assert with_law(protocols.Option) == {type(row.option) for row in ROWS if row.option} | NOT_DRAWN


@pytest.mark.parametrize(
    "wrong",
    [
        lambda x: np.minimum(x, 8.5),
        lambda x: x * 1.02,
        lambda x: np.where(x > 9, 0.5, x),
        lambda x: np.maximum(x, 0.001),
        lambda x: np.round(x, 1),
    ],
    ids=["capped", "scaled", "no tail", "no small values", "coarse"],
)
def test_the_check_catches_a_slightly_wrong_sampler(wrong):
    right = np.random.default_rng(1).exponential(size=200_000)
    assert fit.misfits(right, fit.exponential(1)) == [] and fit.misfits(wrong(right), fit.exponential(1))


@pytest.mark.parametrize("shape", [0.01, 0.1])
def test_extreme_pareto_delay_does_not_overflow(shape):
    delay = protocols.MixedDelay(shape=shape)
    assert message_delays(delay, 5000).max() == DELAY_AT_MOST_NS / MS
    assert play.simulate(
        parse({"format": "distviz-scenario/1", "system": "raft", "duration_s": 2, "config": {"network": {"delay": delay.model_dump()}}})
    )


@pytest.mark.parametrize("x", [1e-300, 2**-53, 0.3, 1.0, 1.5, 700.0])
def test_the_portable_logarithm_and_exponential_agree_with_the_c_library(x):
    assert (chance.log(x), chance.exp(x), chance.exp(-x)) == pytest.approx((log(x), exp(x), exp(-x)), rel=1e-15)
