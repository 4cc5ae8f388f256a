"""The random faults of a test. They depend only on the seed and the options, so another run with that seed has the same ones."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from simulator.engine.action import Action
from simulator.engine.chance import Stream
from simulator.engine.clock import S, ns_from_s
from simulator.maelstrom.config import Config, Fault

SHARES = (0.1, 0.3, 0.5)
DELAYS_MS = (50.0, 200.0, 1000.0)


class _Step(NamedTuple):
    kind: str
    target: str
    params: dict[str, object]


_Episode = tuple[list[_Step], list[_Step]]
"""The steps that start a fault, and those that stop it."""


def schedule(config: Config, seed: int, start_ns: int) -> list[Action]:
    """The actions from `start_ns` to the time limit, in order.

    As in Jepsen, each kind of fault starts and stops in turn, after uniformly distributed waits, and the first partition comes at once.
    """
    rate, limit_ns = config.nemesis.rate_per_s, ns_from_s(config.time_limit_s)
    actions: list[Action] = []
    for fault in dict.fromkeys(config.nemesis.faults if rate else ()):
        random = Stream(seed, f"nemesis/{fault}")
        at_ns = 1 if fault == "partition" else 1 + int(random.uniform() * min(S / rate, limit_ns / 2))
        while at_ns < limit_ns:
            for steps in _EPISODES[fault](config.nodes, random):
                actions += [Action(start_ns + at_ns, *step) for step in steps if at_ns < limit_ns]
                at_ns += 1 + int(random.uniform() * min(2 * S / rate, 1e18))
    return sorted(actions, key=lambda action: action.at_ns)


def _partition(nodes: Sequence[str], random: Stream) -> _Episode:
    """One of Jepsen's shapes: one node, a third or a minority against the rest, or a ring in which each node sees another majority."""
    count, order = len(nodes), _shuffled(nodes, random)
    if count < 2:
        return [], []
    size = (1, max(1, (count - 1) // 3), count // 2, 0)[random.below(4 if count > 3 else 3)]
    if size:
        groups = [order[:size], order[size:]]
    else:
        reach = (count // 2 + 1) // 2
        groups = [[order[(first + step) % count] for step in range(reach + 1)] for first in range(count)]
    text = "|".join(",".join(sorted(group, key=nodes.index)) for group in groups)
    return [_Step("partition", "", {"groups": text})], [_Step("heal", "", {})]


def _of_nodes(start: str, stop: str) -> Callable[[Sequence[str], Stream], _Episode]:
    def episode(nodes: Sequence[str], random: Stream) -> _Episode:
        chosen = _shuffled(nodes, random)[: 1 + random.below(max(1, (len(nodes) - 1) // 2))]
        return [_Step(start, node, {}) for node in chosen], [_Step(stop, node, {}) for node in chosen]

    return episode


def _of_links(kind: str, name: str, values: Sequence[float]) -> Callable[[Sequence[str], Stream], _Episode]:
    return lambda _nodes, random: ([_Step(kind, "", {name: values[random.below(len(values))]})], [_Step(kind, "", {name: 0.0})])


def _shuffled(nodes: Sequence[str], random: Stream) -> list[str]:
    return [node for _draw, node in sorted([(random.uniform(), node) for node in nodes])]


_EPISODES: dict[Fault, Callable[[Sequence[str], Stream], _Episode]] = {
    "partition": _partition,
    "kill": _of_nodes("crash", "restart"),
    "pause": _of_nodes("pause", "resume"),
    "loss": _of_links("loss", "share", SHARES),
    "duplication": _of_links("duplication", "share", SHARES),
    "delay": _of_links("extra_delay", "ms", DELAYS_MS),
}
