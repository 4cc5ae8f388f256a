"""Reads from a cell's samples how much traffic the servers that its fault hits got."""

from collections.abc import Sequence
from statistics import fmean
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.reports.sentences import listed
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.server_names import name_server
from simulator.studies.stress.balancer.cells import CellResult
from simulator.studies.stress.balancer.pilots import FULL_LOAD
from simulator.studies.stress.balancer.server_fault import measure_remaining
from simulator.studies.stress.verdict.balancer.grid import Grid

MAX_NAMED = 2
ATTRACTS, KEEPS = 1.25, 0.75
"""From these multiples of its usual share, a faulty server attracts traffic or keeps it."""


class Traffic(NamedTuple):
    """Shares of all attempts: before the fault and during it.

    drop_s: from when on the share stayed below half of `before`, on average; None if it did not. early: the share until then.
    """

    before: float
    during: float
    drop_s: float | None
    early: float


def measure_traffic(result: CellResult) -> Traffic:
    """For a test that hits some servers."""
    watched, attempts, step_s = result["series"]["watched"], result["series"]["attempts"], result["step_s"]
    first, end = round(result["from_s"] / step_s), round(find_end_s(result) / step_s)

    def measure(start: int, stop: int) -> float:
        total = sum(attempts[start:stop])
        return sum(watched[start:stop]) / total if total else 0.0

    before = measure(0, first)
    drop = next(
        (step for step in range(first, end) if attempts[step] and max(measure(step, step + 1), measure(step, end)) < before / 2), None
    )
    if drop is None or 2 * drop > first + end:  # a later dip may be chance
        return Traffic(before, measure(first, end), None, 0.0)
    return Traffic(before, measure(first, end), (drop + 1 - first) * step_s, measure(first, drop))


def find_shortfall(grid: Grid, row: int, test: int) -> float | None:
    """The load on the other servers, if the row sends them the faulty ones' traffic and it is too high for every strategy."""
    fault = grid.find_fault(test)
    if fault is None or fault.key == "slow" or not grid.is_unsolved(test):  # a slow server still helps
        return None
    traffic, remaining = measure_traffic(grid.cells[row, test].result), measure_remaining(grid.config, fault.servers)
    if not 0 < remaining < 1 or traffic.during >= KEEPS * traffic.before:
        return None
    load = grid.setup["load"] / remaining
    return load if load >= FULL_LOAD else None


def find_spared_share(grid: Grid, row: int) -> tuple[int, float] | None:
    """A test that the row passes, and its servers' usual share of the traffic, if the row sends them clearly less than the others."""
    servers = sum(grid.config.active_counts().values())
    for test in grid.list_passed(row):
        fault = grid.find_fault(test)
        if fault is None or grid.details["tests"][test]["key"] != fault.key:  # the user has chosen the server
            continue
        share = measure_traffic(grid.cells[row, test].result).before
        if ATTRACTS * share * servers <= len(fault.servers):
            return test, share
    return None


def find_end_s(result: CellResult) -> float:
    """A fault that begins with the last action lasts until the end of the run."""
    return result["until_s"] if result["until_s"] > result["from_s"] else result["step_s"] * len(result["series"]["attempts"])


def measure_retry_factor(result: CellResult) -> float:
    """The attempts in the last tenth of the run, as a multiple of the most in a step before the first action; 0 if there were none."""
    attempts, first = result["series"]["attempts"], int(result["from_s"] / result["step_s"])
    before = max(attempts[:first], default=0)
    return fmean(attempts[-len(attempts) // 10 :]) / before if before else 0.0


def name_victims(grid: Grid, test: int) -> str:
    """The servers that a test hits; empty if it singles out none."""
    fault = grid.find_fault(test)
    return _name_servers(grid, fault.servers) if fault else ""


def _name_servers(grid: Grid, servers: Sequence[int]) -> str:
    if len(servers) > MAX_NAMED:
        return Phrase(N_("{count} servers"), count=number(len(servers)))
    return listed(name_server(grid.document, server) for server in servers)
