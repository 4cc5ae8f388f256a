"""The searches and indexes of strategies, against plain scans."""

import random
from bisect import bisect_left
from collections import Counter
from itertools import product

import numpy as np
import pytest

from simulator.engine import chance
from simulator.parts.balancing import changes, ranking
from simulator.parts.balancing.hashing import POSITIONS, successor
from simulator.parts.balancing.proxy_hashes import count_before, is_among
from simulator.parts.balancing.strategies import SHARED_CELLS, named
from simulator.parts.balancing.strategies.caddy_random_choose import fill_slots
from tests.systems.load_balancer.oracle.scans import find_reference

pytestmark = pytest.mark.slow

KEY = chance.key(1, "strategy")


class Caller:
    """A strategy with state of its own."""

    def __init__(self, strategy, servers, params):
        self.strategy, self.params = strategy, params
        self.memory, self.shared = np.zeros((servers, 4)), [0.0] * (SHARED_CELLS + strategy.count_index_cells(servers))
        self.shared[changes.IS_KEPT] = float(strategy.index is not None)

    def pick(self, k, servers, in_flight, weight):
        return self.strategy.pick(
            k, 0, k % 50, servers, len(servers), in_flight, weight, None, [0], self.memory, self.shared, self.params, KEY
        )


def test_searches_in_a_list_of_servers():
    for members in product((False, True), repeat=7):
        servers = [server for server, is_member in enumerate(members) if is_member]
        for server in range(9):
            assert count_before([*servers, 0], len(servers), server) == bisect_left(servers, server)
            assert is_among([*servers, server], len(servers), server) == (server in servers)


@pytest.mark.parametrize("span", [POSITIONS, 1000], ids=["even", "clustered"])
@pytest.mark.parametrize("points", [1, 2, 500])
def test_interpolation_search_finds_the_next_point_of_a_ring(points, span):
    draw = random.Random(points)
    positions = sorted(draw.randrange(span) for _ in range(points))
    for position in (0, POSITIONS - 1, *positions, *(draw.randrange(span) for _ in range(200))):
        assert successor([points, *positions], position) == bisect_left(positions, position) % points


@pytest.mark.parametrize(
    ("name", "params"),
    [
        ("smooth_weighted_round_robin", []),
        ("weighted_least_connections", []),
        ("haproxy_leastconn", []),
        ("least_connections", [1.0]),
        ("least_connections", [2.0]),
        ("least_request", [2.0, 1.0]),
        ("power_of_two", [3.0, 2.0]),
        ("traefik_round_robin", []),
        ("caddy_weighted_round_robin", []),
        ("rendezvous", []),
    ],
)
def test_an_index_follows_any_change_also_if_the_log_overflows(name, params):
    draw, size = random.Random(name), 75
    indexed, scanning = Caller(named(name), size, params), Caller(find_reference(name), size, params)
    in_flight, weight, members = [0] * size, [float(draw.randint(1, 9)) for _ in range(size)], set(range(20))
    for k in range(600):
        for server in draw.choices(range(size), k=SHARED_CELLS if k == 400 else draw.choice([0, 0, 0, 1, 3])):
            members = members - {server} or members if draw.random() < 0.2 else members | {server}
            in_flight[server] = draw.choice([0, 0, 1, 2])
            weight[server] = draw.choice([weight[server], draw.randint(1, 36) / 4])
            changes.note_change(indexed.shared, server)
        assert indexed.pick(k, sorted(members), in_flight, weight) == scanning.pick(k, sorted(members), in_flight, weight)


def test_a_change_costs_one_comparison_for_each_level_and_further_root(monkeypatch):
    caller, merges, merge = Caller(named("least_connections"), 1000, [1.0]), [], ranking.merge
    arguments = list(range(1000)), [0] * 1000, [1.0] * 1000
    caller.pick(0, *arguments)
    monkeypatch.setattr(ranking, "merge", lambda *values: merges.append(1) or merge(*values))
    changes.note_change(caller.shared, 567)
    caller.pick(1, *arguments)
    assert len(merges) == 6 + 15


def test_smooth_round_robin_keeps_the_shares_of_weights_that_round():
    weight, caller = [0.7, 2.1, 0.3] * 15, Caller(named("smooth_weighted_round_robin"), 45, [])
    turns = Counter(caller.pick(k, list(range(45)), [0] * 45, weight) for k in range(15 * 31 * 4))
    assert [turns[server] for server in range(45)] == [28, 84, 12] * 15


@pytest.mark.parametrize("servers", [range(40), [1, 3, 17, 18, 30, 31, 32, 45]], ids=["all", "few"])
def test_skipping_draws_gives_the_slots_of_caddy_their_exact_distribution(servers):
    """In Caddy, server i overwrites each of the slots 0 to i with probability 1 / (i + 1)."""
    exact = Counter({(-1, -1): 1.0})
    for server in servers:
        before, exact = exact, Counter()
        for (first, second), probability in before.items():
            outcomes = [(server, second), (first, server), *[(first, second)] * server][: server + 1]
            for outcome in outcomes:
                exact[outcome] += probability / len(outcomes)
    samples, seen, slots = 20_000, Counter(), [0.0, 0.0]
    for sample in range(samples):
        fill_slots(servers, len(servers), slots, 2, KEY, sample << 16)
        seen[tuple(slots)] += 1
    assert set(seen) <= set(exact)
    chi_square = sum((seen[outcome] - samples * probability) ** 2 / (samples * probability) for outcome, probability in exact.items())
    assert chi_square < len(exact) + 4 * (2 * len(exact)) ** 0.5
