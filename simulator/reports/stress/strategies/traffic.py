"""Reads from a cell's samples how much traffic the servers that its fault hits got."""

from collections.abc import Sequence
from math import ceil
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.reports.sentences import listed
from simulator.reports.stress.strategies.grid import Grid
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.stress.strategies.cells import CellResult
from simulator.scenarios.stress.strategies.plan import list_victims

MAX_NAMED = 2


class Traffic(NamedTuple):
    """Shares of all attempts: before the fault, during it, and in its last third. drop_s: until it first fell below half of `before`."""

    before: float
    during: float
    last: float
    drop_s: float | None


def measure_traffic(result: CellResult) -> Traffic:
    """For a test that hits some servers."""
    watched, attempts, step_s = result["series"]["watched"], result["series"]["attempts"], result["step_s"]
    first, end = round(result["from_s"] / step_s), round(result["until_s"] / step_s)

    def measure(start: int, stop: int) -> float:
        total = sum(attempts[start:stop])
        return sum(watched[start:stop]) / total if total else 0.0

    before = measure(0, first)
    drop = next((step for step in range(first, end) if attempts[step] and measure(step, step + 1) < before / 2), None)
    drop_s = None if drop is None else (drop + 1 - first) * step_s
    return Traffic(before, measure(first, end), measure(end - ceil((end - first) / 3), end), drop_s)


def name_victims(grid: Grid, test: int) -> str:
    """The servers that a test hits; empty if it singles out none."""
    return _name_servers(list_victims(grid.details["tests"][test], grid.setup["victims"]))


def _name_servers(servers: Sequence[int]) -> str:
    if len(servers) > MAX_NAMED:
        return Phrase(N_("{count} servers"), count=number(len(servers)))
    return listed(f"server-{server}" for server in servers)
