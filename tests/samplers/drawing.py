"""Draws many values from each sampler, through the code that uses it in a run."""

from itertools import permutations
from types import SimpleNamespace

import numpy as np

from simulator.engine import chance
from simulator.engine.clock import MS, S
from simulator.engine.nemesis import PALETTE, Nemesis
from simulator.importers.logs import ticks
from simulator.parts import copysets
from simulator.parts import options as protocols
from simulator.parts.balancing import distinct
from simulator.systems.edge.mqtt import client as mqtt
from simulator.systems.federated_learning import rounds, splits
from simulator.systems.load_balancer.kernel.response_cache import key_of
from simulator.systems.map_reduce import config as map_reduce
from simulator.systems.map_reduce.plan import Plan
from simulator.systems.sharded_files.files import first_sizes
from simulator.systems.two_phase_commit.client import Client
from tests.samplers import fit, traffic
from tests.tools.toys import start

KEY = chance.key(1, "test")


def repeated(make):
    """make() gives a function that returns the next draw."""

    def draw(count):
        following = make()
        return [following() for _ in range(count)]

    return draw


def numbered(function):
    return lambda count: [function(number) for number in range(count)]


def python(function):
    return getattr(function, "py_func", function)


def node():
    return start(1).cluster.ordered[0]


# Protocols


def message_delays(option, count):
    delay, random = protocols.NetworkOptions(delay=option).law().delay, chance.dice(1, "link").random
    return np.array([delay(random) for _ in range(count)]) / MS


def nemesis():
    return Nemesis(protocols.NemesisOptions(rate_per_s=4.0), 1, 2**62, {"crash", "restart"})


def fault_gaps(count):
    drawing, gaps = nemesis(), []
    for _ in range(count):
        drawing._draw_time(0)
        gaps.append(drawing.next_ns / MS)
    return gaps


def fault_lengths(count):
    drawing = nemesis()
    for _ in range(count):
        drawing._wound(SimpleNamespace(now_ns=0, cut=()), SimpleNamespace(), ())
    return [at_ns / MS for at_ns, _order, _wound in drawing._mends]


def fault_sizes(count):
    """As hundredths above 1."""
    drawing = nemesis()
    sizes = np.array([drawing._params(None, PALETTE["skew"], "")[0]["ms"] for _ in range(count)])
    assert not fit.is_unlikely(int((sizes < 0).sum()), count, 0.5)
    return np.round(np.abs(sizes) * 100) - 100


def transaction_gaps(option, count):
    client = SimpleNamespace(options=SimpleNamespace(clients=option), exponential=node().exponential)
    return [(Client.gap_ns if option.law == "open" else Client.thought_ns)(client) / MS for _ in range(count)]


def reconnect_pauses(count):
    """After the third failed attempt, with a first pause of 1 s."""
    pauses, options = [], SimpleNamespace(reconnect=SimpleNamespace(pause_s=1.0, longest_pause_s=60.0))
    device = SimpleNamespace(
        options=options, uniform=node().uniform, set_timer=lambda _name, after_ns, _client: pauses.append(after_ns / S)
    )
    for _ in range(count):
        mqtt.abandon_attempt(device, SimpleNamespace(attempts=3, client=0))
    return pauses


def map_work(option, count):
    plan = Plan(map_reduce.Config(map_work=option), 1)
    return [plan.map_ns(split) / MS for split in range(count)]


def map_keys(count):
    plan = Plan(map_reduce.Config.model_validate({"input": {"name": "drawn", "keys": 50, "exponent": 1.2, "records": 100}}), 1)
    return [int(record[1]) - 1 for split in range(count // 100) for record in plan.records(split)]


def file_sizes(option, count):
    return first_sizes(SimpleNamespace(size=option, files=count), 1)


def dirichlet_shares(alpha):
    def draw(count):
        stream = chance.Stream(1, "dirichlet")
        return [pair[0] / pair.sum() for pair in (splits._proportions(2, alpha, stream) for _ in range(count))]

    return draw


def privacy_noise(count):
    config, stream = SimpleNamespace(privacy=SimpleNamespace(noise=1.5, clip=2.0), clients_per_round=10), chance.Stream(1, "noise")
    return np.concatenate([rounds.noise(config, stream) for _ in range(count // rounds.WEIGHTS + 1)])


ORDERS = {order: number for number, order in enumerate(permutations(range(4)))}
PAIRS = {pair: number for number, pair in enumerate(permutations(range(5), 2))}


def shuffled_nodes(count):
    below = node().below
    return [ORDERS[tuple(copysets.shuffled(range(4), below))] for _ in range(count)]


def distinct_pair(number):
    drawn = np.zeros(2)
    return PAIRS[tuple(int(distinct.another(KEY, 2 * number + j, drawn, j, 5)) for j in range(2))]


def spread_times(count):
    times = np.repeat(np.arange(100) * S, count // 100)
    ticks.spread(times, S)
    return times % S / S


# Load


def arrival_gaps(option, count):
    return traffic.gaps({"arrivals": option.model_dump()}, count)


def rescaled_gaps(option, count):
    """The integral of the rate between two arrivals is exponential with mean 1 (the time-rescaling theorem)."""
    times, rates = np.array([*option.points, [option.repeat_s, option.points[0][1]]]).T
    grid = np.linspace(0, option.repeat_s, 1_000_001)
    middles = (grid[1:] + grid[:-1]) / 2
    rate = np.interp(middles, times, rates) if option.shape == "linear" else rates[np.searchsorted(times, middles) - 1]
    integral = np.concatenate([[0], np.cumsum(rate * np.diff(grid))])
    turns, within = np.divmod(traffic.attempts({"arrivals": option.model_dump()}, count)["sent"] / S, option.repeat_s)
    return np.diff(turns * integral[-1] + np.interp(within, grid, integral))


def demands(option, count):
    return traffic.demands(option.model_dump(), count)


def delays(option, count):
    return traffic.delays(option.model_dump(), count)


def think_times(option, count):
    return traffic.think_times(option.model_dump(), count)


def stops(option, count):
    return traffic.periods({"stops": {"every_s": 0.1, "length": option.model_dump()}}, "state", "up", count)


def episodes(count):
    return traffic.periods({"slowness": {"every_s": 0.15, "mean_s": 0.05}}, "slow", 1.0, count)


def cache_keys(option, count):
    state = traffic.started({"balancers": {"cache": {"on": True, "keys": option.model_dump()}}}, 1).state
    proxy = SimpleNamespace(keys_recorded=0, keys=int(state.proxy["keys"][0]), keys_key=int(state.proxy["keys_key"][0]))
    view = SimpleNamespace(proxy=[proxy], popularity=state.popularity.tolist())
    return [python(key_of)(view, k) for k in range(count)]


def column(name, options):
    return lambda count: traffic.attempts(options, count)[name]


def attack(count):
    options = {
        "arrivals": {"law": "poisson", "rate_per_s": 0.001},
        "attacks": [{"start_s": 0, "length_s": count, "rate_per_s": 100, "sources": 7}],
    }
    rows = traffic.attempts(options, count)
    return {name: values[rows["kind"] == 1] for name, values in rows.items()}
