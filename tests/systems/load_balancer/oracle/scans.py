"""The reference implementation of the strategies that keep an index: each looks at every candidate for every request."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from itertools import accumulate

from simulator.engine.chance import below, uniform
from simulator.parts.balancing.hashing import hashed, successor
from simulator.parts.balancing.strategies import LOAD, SLOTS, Strategy, named
from simulator.parts.balancing.strategies import join_idle_queue as idle
from simulator.parts.balancing.strategies.bounded_ring_hash import JUMPS_AT_MOST
from simulator.parts.balancing.strategies.least_request import fewest_of_some, wait
from simulator.parts.balancing.strategies.least_response_time import UNKNOWN
from simulator.parts.balancing.strategies.traefik_round_robin import TIE
from simulator.parts.rendezvous import score

SCANS: dict[str, Callable] = {}
OTHER_MEMORY = ("smooth_weighted_round_robin", "weighted_least_connections", "least_request", "rendezvous")
"""These keep other numbers in `memory` than their scans do."""


@dataclass
class Call:
    """The arguments of `pick`."""

    k: int
    now_ns: int
    source: int
    servers: list
    count: int
    in_flight: list
    weight: list
    truth: object
    table: list
    memory: object
    shared: list
    params: list
    key: int


def find_reference(name: str) -> Strategy:
    """A strategy, with a scan in place of its index."""
    strategy = named(name)
    return replace(strategy, pick=lambda *arguments: SCANS[name](Call(*arguments)), index=None) if strategy.index else strategy


def scan(function):
    SCANS[function.__name__] = function
    return function


def take_turn(call, servers):
    total = 0.0
    for server in servers:
        call.memory[server, 0] += call.weight[server]
        total += call.weight[server]
    best = max(servers, key=lambda server: call.memory[server, 0])
    call.memory[best, 0] -= total
    return best


def rotate(call, servers):
    return next((server for server in servers if server >= call.shared[0]), servers[0])


@scan
def smooth_weighted_round_robin(call):
    return take_turn(call, call.servers)


@scan
def weighted_least_connections(call):
    load, weight, least = call.in_flight, call.weight, call.servers[0]
    for server in call.servers:
        if load[server] * weight[least] < load[least] * weight[server]:
            least = server
    tied = [server for server in call.servers if load[server] * weight[least] == load[least] * weight[server]]
    return take_turn(call, tied) if len(tied) > 1 else least


@scan
def least_connections(call):
    fewest = min(call.in_flight[server] for server in call.servers)
    tied = [server for server in call.servers if call.in_flight[server] == fewest]
    best = (tied[0], tied[below(call.key, call.k * 64, len(tied))], rotate(call, tied))[int(call.params[0])]
    call.shared[0] = best + 1.0
    return best


@scan
def haproxy_leastconn(call):
    def rank(server):
        return (call.in_flight[server] + 1) / call.weight[server] if call.in_flight[server] else 0.0, call.memory[server, 0]

    best = min(call.servers, key=rank)
    call.shared[0] += 1.0
    call.memory[best, 0] = call.shared[0]
    return best


@scan
def least_response_time(call):
    def cost(server):
        average, load = call.memory[server, 0], call.in_flight[server]
        return UNKNOWN + load if average == 0.0 and load else average * (load + 1)

    return min(call.servers, key=cost)


@scan
def least_request(call):
    if call.table[0] == 1:
        return fewest_of_some(call.k, call.servers, call.count, call.in_flight, int(call.params[0]), call.key)

    def schedule(server):
        call.shared[1] += 1.0
        call.memory[server, :2] = call.shared[0] + wait(call.weight[server], call.in_flight[server], call.params[1]), call.shared[1]

    for server in call.servers:
        if call.memory[server, 1] == 0.0 or call.memory[server, 0] < call.shared[0]:
            schedule(server)
    best = min(call.servers, key=lambda server: tuple(call.memory[server, :2]))
    call.shared[0] = call.memory[best, 0]
    schedule(best)
    return best


@scan
def traefik_round_robin(call):
    for server in call.servers:
        if call.memory[server, 0] <= call.shared[0]:
            turns = int(call.shared[0] * call.weight[server]) + 1
            call.memory[server, 0] = (turns + TIE * uniform(call.key, -1 - server)) / call.weight[server]
    best = min(call.servers, key=lambda server: call.memory[server, 0])
    call.shared[0] = call.memory[best, 0]
    call.memory[best, 0] += 1.0 / call.weight[best]
    return best


@scan
def caddy_weighted_round_robin(call):
    for server in call.servers:
        call.memory[server, 0] = call.weight[server]
    weights = [weight for weight in call.memory[:, 0].tolist() if weight > 0.0]
    ends = list(accumulate(weights))
    call.shared[0] += min(1.0, *weights)
    if call.shared[0] >= ends[-1]:
        call.shared[0] = 0.0
    return call.servers[sum(end <= call.shared[0] for end in ends) % call.count]


@scan
def rendezvous(call):
    return max(call.servers, key=lambda server: score(call.key, hashed(call.key, call.source), server, call.weight[server]))


@scan
def sticky_cookie(call):
    has_cookie = call.source < len(call.table)
    if has_cookie and call.table[call.source] - 1 in call.servers:
        return call.table[call.source] - 1
    if call.params[0] == 0.0:
        best = rotate(call, call.servers)
        call.shared[0] = best + 1.0
    elif call.params[0] == 1.0:
        best = call.servers[below(call.key, call.k * 64, call.count)]
    else:
        best = min(call.servers, key=lambda server: call.in_flight[server])
    if has_cookie:
        call.table[call.source] = best + 1
    return best


@scan
def power_of_two(call):
    if call.params[1] < 2.0:  # without weights it uses no index
        return named("power_of_two").pick(*vars(call).values())
    left, best, replacement = list(call.servers), -1, call.params[1] == 3.0
    total = list(accumulate(call.weight[server] for server in left))[-1]
    for j in range(int(call.params[0]) if replacement else min(int(call.params[0]), call.count)):
        remaining = uniform(call.key, call.k * 64 + j) * total
        for server in left:
            remaining -= call.weight[server]
            if remaining < 0.0:
                break
        if not replacement:
            left.remove(server)
            total -= call.weight[server]
        if best < 0 or call.in_flight[server] * call.weight[best] <= call.in_flight[best] * call.weight[server]:
            best = server
    return best


@scan
def bounded_ring_hash(call):
    requests = 1 + sum(call.in_flight[server] for server in call.servers)
    bound = call.params[3] * requests / list(accumulate(call.weight[server] for server in call.servers))[-1]
    points, place = call.table[0], hashed(call.key, call.source)
    at = successor(call.table, place)
    for step in range(JUMPS_AT_MOST * int(call.params[4]) + points):
        server = call.table[1 + points + at]
        if call.in_flight[server] < bound * call.weight[server]:
            return server
        jumps = step < JUMPS_AT_MOST * call.params[4]
        at = successor(call.table, hashed(call.key, (place << 8) + step)) if jumps else (at + 1) % points
    return call.table[1 + points + at]


@scan
def join_idle_queue(call):
    where, since = call.truth[:, idle.WHERE], call.memory[:, idle.SINCE]
    new = [server for server in call.servers if where[server] == idle.EVERYWHERE]
    listed = [server for server in call.servers if where[server] == idle.IN_A_LIST and since[server] > 0.0]
    if not new and not listed:
        return call.servers[below(call.key, call.k * 64, call.count)]
    best = new[0] if new else min(listed, key=lambda server: since[server])
    stays_idle = call.truth[best, LOAD] + 1.0 < call.truth[best, SLOTS]
    where[best], since[best] = (idle.IN_A_LIST, call.now_ns + 1.0) if stays_idle else (idle.CHOSEN, 0.0)
    return best
