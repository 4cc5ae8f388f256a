"""The limits of a run in the browser."""

import sys
from importlib import import_module
from math import ceil

from simulator.engine.cost import MB
from simulator.engine.words import N_
from simulator.inputs.simulation_inputs import Inputs
from simulator.scenarios.limits import INTERPRETER_MB, Limits, check_limits
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.size import expected_work

MAX_PROTOCOL_EVENTS = 1_500_000
MAX_COMPILED_EVENTS = {"architecture": 5_000_000, "load_balancer": 20_000_000}
"""These kernels run as WebAssembly, and protocols as Python."""
EVENTS_PER_REQUEST = 6
"""A load balancer estimates requests. Each is sent, crosses the network four times, and is served."""
ROUNDING = 100_000
"""An estimate is reported as a multiple of this."""
MAX_TRACE_BYTES = 48_000_000
"""Less than a page keeps of one run (trace/store.js), so that it never asks for a segment again."""
MAX_MEMORY_MB = 400
LIMITS = Limits(INTERPRETER_MB + MAX_MEMORY_MB, 600)


def max_events(system: str) -> int:
    """The number of events after which a run of this system is stopped."""
    return MAX_COMPILED_EVENTS.get(system, MAX_PROTOCOL_EVENTS)


def check_budget(inputs: Inputs) -> None:
    """Raise Mistake if the run is expected to be too large for a browser."""
    document, most = inputs.document, max_events(inputs.document.system)
    expected = expected_work(document, [*document.deeds(), *inputs.journal], inputs.replayed)
    if document.facts.kernel == "traffic":
        expected *= EVENTS_PER_REQUEST
    if expected > most:
        sentence = N_(
            "This run needs about {count:,} events, but the limit in the browser is {most:,}. Reduce the load or the duration, or use an "
            "installed distviz."
        )
        raise Mistake("duration_s", Phrase(sentence, count=ceil(expected / ROUNDING) * ROUNDING, most=most), status=413)
    check_limits(document, inputs.replayed, LIMITS, bool(inputs.journal))


def memory_bytes() -> int:
    """The size of Pyodide's memory, which never shrinks; 0 outside the browser."""
    return int(import_module("pyodide_js")._module.HEAP8.length) if sys.platform == "emscripten" else 0


def max_memory_bytes() -> int:
    """The limit for work that begins now. It may reuse memory beyond MAX_MEMORY_MB that earlier work has caused."""
    return max(MAX_MEMORY_MB * MB, memory_bytes())


class Budget:
    """What one run has left."""

    def __init__(self, system: str) -> None:
        self._max_events, self._max_memory = max_events(system), max_memory_bytes()
        self._events = 0  # at the last look at the memory, which costs as much as a few events
        self.trace_bytes = 0

    def exceeded(self, events: int) -> Phrase | None:
        """The reason to stop a run that has processed this many events, if there is one."""
        if events > self._max_events:
            return Phrase(N_("Limit reached: {most:,} events."), most=self._max_events)
        if self.trace_bytes > MAX_TRACE_BYTES:
            return Phrase(N_("Trace size limit reached: {most:,} bytes."), most=MAX_TRACE_BYTES)
        if events - self._events > self._max_events // 1000:
            self._events = events
            if memory_bytes() > self._max_memory:
                return Phrase(N_("Memory limit reached: {most:,} MB."), most=MAX_MEMORY_MB)
        return None
