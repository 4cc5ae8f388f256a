"""Which servers a sizing takes down: those whose loss leaves the others with the most to do."""

from collections.abc import Mapping
from math import inf

from simulator.systems.load_balancer.config import Config


def choose_lost_servers(config: Config, sized: int, count: int) -> list[int]:
    """The numbers of `count` servers of any active group. Of equal losses, that in the group with the index `sized` is taken."""
    running = config.active_counts()
    lost = []

    def weigh_loss(index: int) -> tuple[float, float, bool]:
        remaining = running | {index: running[index] - 1}
        return _find_highest_load(config, remaining), config.servers[index].weight or _get_capacity(config, index), index == sized

    for _loss in range(min(count, sum(running.values()))):
        index = max((index for index in running if running[index]), key=weigh_loss)
        first = sum(group.count for group in config.servers[:index])
        lost.append(first + config.servers[index].count - running[index])
        running[index] -= 1
    return lost


def _find_highest_load(config: Config, running: Mapping[int, int]) -> float:
    """The work for each unit of capacity: of the whole pool, or of a group that has classes of requests routed to it."""
    capacities = {index: count * _get_capacity(config, index) for index, count in running.items()}
    loads = [(sum(kind.share * kind.demand for kind in config.classes) or 1, sum(capacities.values()))]
    for index, capacity in capacities.items():
        loads.append((sum(kind.share * kind.demand for kind in config.classes if kind.group == index + 1), capacity))
    # Rounded, so that equal servers in different groups tie.
    return max(float(f"{work / capacity:.12g}") if capacity else inf for work, capacity in loads if work)


def _get_capacity(config: Config, index: int) -> float:
    return config.servers[index].speed * config.servers[index].slots
