"""Declares the kernel to the backends (parts/backends)."""

from functools import cache

from simulator.parts.backends.definition import KernelDefinition, NumbaCost
from simulator.parts.jit.interface import FLOAT_VECTOR, INT, INT_MATRIX, INT_VECTOR, EntryPoint, Method
from simulator.systems.load_balancer import measurement
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.expected import NOTHING_RECORDED, recorded_keys
from simulator.systems.load_balancer.kernel import event_loop, initial_state, lean, sampling, server_truth, strategy_calls
from simulator.systems.load_balancer.layout import State


@cache
def _create_example_state() -> State:
    config = Config.model_validate({})
    return initial_state.new_state(config, 1, NOTHING_RECORDED, recorded_keys(config, {}), 0, keep=True)


KERNEL = KernelDefinition(
    system="load_balancer",
    example_state=_create_example_state,
    entry_points={
        "run": EntryPoint(event_loop.run, (INT_VECTOR, INT_MATRIX, INT_VECTOR, INT), has_result=True),
        "note_condition": EntryPoint(server_truth.note_condition, (INT, INT, INT)),
        "note_sample": EntryPoint(sampling.note_sample, (INT_VECTOR,)),
        "measure": EntryPoint(measurement.measure, (INT, INT, FLOAT_VECTOR, INT_MATRIX, INT_VECTOR)),
    },
    methods={"pick": Method(5, has_result=True), "observe": Method(5), "served": Method(5)},
    adapt=strategy_calls.called,
    variants={  # the unit of work is a request
        tuple((lean.PLAIN | lean.SINGLE_CLASS).items()): NumbaCost(compile_s=10, saved_s=0.1e-6),
        tuple(lean.PLAIN.items()): NumbaCost(compile_s=10, saved_s=0.1e-6),
        (): NumbaCost(compile_s=60, saved_s=0.12e-6),
    },
)
