"""Declares the kernel to the backends (parts/backends), and connects it to a run."""

from functools import cache

from simulator.parts.backends.choice import load_kernel
from simulator.parts.backends.definition import Backend, KernelDefinition, NumbaCost
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.address_table import taking_state
from simulator.parts.jit.interface import FLOAT, INT, EntryPoint, Method
from simulator.parts.load import compilable  # noqa: F401  (marks the distributions for the compilers)
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel import loop, strategy_calls
from simulator.systems.architecture.kernel.interpretation import interpreted
from simulator.systems.architecture.kernel.layout import RunKernel, State
from simulator.systems.architecture.translation.program import Program
from simulator.systems.architecture.translation.recorded import recorded
from simulator.systems.architecture.translation.state import new_state


def connect_kernel(state: State, strategies: list[Strategy], events: float) -> tuple[Backend, State, RunKernel]:
    """The backend for a run of about so many events, its form of the State, and its `loop.run`. strategies: one for each link."""
    kernel = load_kernel(KERNEL, (), strategies, events)
    if kernel is None:
        return Backend.PYTHON, *interpreted(state, strategies)
    functions = tuple(function for strategy in strategies for function in kernel.methods[strategy])
    return kernel.backend, state, taking_state(kernel.entry_points["run"], state, functions)


@cache
def _create_example_state() -> State:
    config = Config.model_validate({})
    return new_state(Program(config, 1), 1, 0, True, recorded(config, {}))


KERNEL = KernelDefinition(
    system="architecture",
    example_state=_create_example_state,
    entry_points={"run": EntryPoint(loop.run, (INT, INT, INT, FLOAT), has_result=True)},
    # The second argument is the link, and each link has its own strategy.
    methods={"pick": Method(4, has_result=True, owner=1), "observe": Method(4, owner=1), "served": Method(5, owner=1)},
    adapt=strategy_calls.adapt,
    variants={(): NumbaCost(compile_s=35, saved_s=0.2e-6)},  # the unit of work is an event
    direct_records=True,
)
