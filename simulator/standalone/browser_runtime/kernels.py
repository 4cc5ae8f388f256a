"""Compiles the load balancer's and the architecture's kernel to WebAssembly, with the built-in strategies, for the browser's bundle."""

from collections.abc import Callable
from types import FunctionType
from typing import NamedTuple

import numpy as np

from simulator.parts.balancing import strategies
from simulator.parts.jit.wasm.compiler import Compiler
from simulator.parts.jit.wasm.loading import Binary
from simulator.parts.jit.wasm.values import FLOAT, INT, Array
from simulator.systems.architecture.config import Config as ArchitectureConfig
from simulator.systems.architecture.kernel import loop
from simulator.systems.architecture.kernel.strategy_calls import adapt
from simulator.systems.architecture.translation.program import Program
from simulator.systems.architecture.translation.recorded import recorded
from simulator.systems.architecture.translation.state import new_state
from simulator.systems.load_balancer.config import Config as LoadBalancerConfig
from simulator.systems.load_balancer.expected import NOTHING_RECORDED, recorded_keys
from simulator.systems.load_balancer.kernel import event_loop, initial_state, server_truth
from simulator.systems.load_balancer.kernel.strategy_calls import called


def load_balancer() -> Binary:
    """The kernel that load_balancer/kernel/webassembly.py calls."""
    config = LoadBalancerConfig.model_validate({})
    compiler = _with_strategies(initial_state.new_state(config, 1, NOTHING_RECORDED, recorded_keys(config, {}), 0, True), called, None)
    vector, matrix = Array(np.dtype(np.int64), 1), Array(np.dtype(np.int64), 2)
    compiler.add_entry_point("run", event_loop.run, vector, matrix, vector, INT)
    compiler.add_entry_point("note_condition", server_truth.note_condition, INT, INT, INT)
    return compiler.binary()


def architecture() -> Binary:
    """The kernel that architecture/kernel/webassembly.py calls. Each link has its own strategy."""
    config = ArchitectureConfig.model_validate({})
    compiler = _with_strategies(new_state(Program(config, 1), 1, 0, True, recorded(config, {})), adapt, 1)
    compiler.add_entry_point("run", loop.run, INT, INT, INT, FLOAT)
    return compiler.binary()


def _with_strategies(state: NamedTuple, adapter: Callable[[FunctionType, str], FunctionType], owner: int | None) -> Compiler:
    compiler = Compiler(state, owner)
    for strategy in strategies.strategies().values():
        if strategy.pick.__module__ == f"{strategies.__name__}.{strategy.name}":
            methods = {name: adapter(getattr(strategy, name), name) for name in ("pick", "observe", "served")}
            compiler.add_methods(strategy.pick.__module__, methods)
    return compiler
