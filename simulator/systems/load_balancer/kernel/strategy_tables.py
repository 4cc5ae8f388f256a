"""Builds each balancer's lookup table, if its strategy has one."""

import numpy as np

from simulator.parts.balancing.strategies import Strategy
from simulator.systems.load_balancer.layout import State


class TableBuilder:
    """The tables of one run. Most changes of a server, such as a crash that no balancer has noticed, leave them as they are."""

    def __init__(self, strategy: Strategy) -> None:
        self._strategy = strategy
        self._inputs: list[bytes] = []

    def update(self, state: State) -> State:
        """`state` with what the strategy builds of the servers that each balancer may choose now."""
        build = self._strategy.build
        if build is None:
            return state
        if self._strategy.table_use == "fixed":
            lists = [np.arange(len(state.full_weight))] * len(state.choice)
        else:
            lists = [servers[:count] for servers, count in zip(state.eligible, state.choice.tolist(), strict=True)]
        inputs = [array.tobytes() for array in (state.full_weight, *lists)]
        if inputs == self._inputs:
            return state
        self._inputs = inputs
        key = int(state.rules["strategy_key"][0])
        tables = [np.asarray(build(servers, state.full_weight, state.params, key), np.int64) for servers in lists]
        table = np.zeros((len(tables), max(map(len, tables))), np.int64)
        for row, built in zip(table, tables, strict=True):
            row[: len(built)] = built
        return state._replace(table=table)
