"""The planned tables of HAProxy, against the same algorithms written with Python's lists and heap."""

import random
from heapq import heappop, heappush
from math import gcd

import pytest

from simulator.parts.balancing.haproxy_orders import fill_cycle, fill_map
from simulator.parts.balancing.proxy_tables import haproxy_cycle, haproxy_map


def list_map(servers, weights):
    shares = [weight // gcd(*weights) for weight in weights]
    total, scores = sum(shares), [0] * len(servers)
    for _ in range(total):
        scores = [score + share for score, share in zip(scores, shares, strict=True)]
        multiples = [max(score + total, 0) // total for score in scores]
        best = multiples.index(max(multiples))
        scores[best] -= total
        yield servers[best]


def list_cycle(servers, weights):
    turns = [16 * weight for weight in weights]
    total, unused, scheduled, now = sum(turns), sorted(range(len(servers)), key=lambda index: -turns[index]), [], 0
    while scheduled or unused:
        if scheduled and (scheduled[0][3] <= now or not unused):
            _priority, _inserted, index, due, remainder = heappop(scheduled)
        else:
            index, due, remainder = unused.pop(0), now, 0
        yield servers[index]
        step, remainder = divmod(total + remainder, turns[index])
        if due + step < total:
            heappush(scheduled, (256 * (due + step) + (remainder - turns[index]) // 16, now, index, due + step, remainder))
        now += 1


@pytest.mark.parametrize(("plan", "fill", "expected"), [(haproxy_map, fill_map, list_map), (haproxy_cycle, fill_cycle, list_cycle)])
@pytest.mark.parametrize("seed", range(6))
def test_a_filled_plan_has_the_order_of_haproxy(plan, fill, expected, seed):
    draw = random.Random(seed)
    servers = tuple(sorted(draw.sample(range(50), draw.randint(2, 30))))
    weights = (draw.choice([4, 200]), *(draw.choice([1, 2, 3, 10]) for _ in servers[1:]))
    table = plan(servers, weights).tolist()
    fill(table)
    assert table[1 : 1 + table[0]] == list(expected(servers, weights))
