"""Every documented maximum size, run to completion with all segments under the default memory limit.

Prints the CPU time, the peak memory of the whole process, and the lower bounds that the system declares for both.
"""

import multiprocessing
import resource
import time

from simulator.engine.cost import MB
from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.play import prepare
from tests.extremes.maxima import MAXIMA, Maximum

MEMORY_MB = 2048


def main() -> None:
    """Each maximum runs in a separate process, forked after its system's code is loaded."""
    for maximum in MAXIMA:
        next(prepare(parse({"format": FORMAT, "system": maximum.system, "duration_s": 1})).segments())
        process = multiprocessing.get_context("fork").Process(target=_measure, args=(maximum,))
        process.start()
        process.join()
        if process.exitcode:
            print(f"{maximum.system:19}{maximum.label:48} MISSED", flush=True)


def _measure(maximum: Maximum) -> None:
    resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_MB * MB, MEMORY_MB * MB))
    document = parse(maximum.document())
    run = prepare(document)
    for _segment in run.segments():
        pass
    run.summary()
    costs = list(document.facts.admission.costs(document.options, document.duration_ns, {})) if document.facts.admission.costs else []
    print(
        f"{maximum.system:19}{maximum.label:48}{maximum.duration_s:5g} s: {time.process_time():5.1f} CPU-s "
        f"{resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024:6,.0f} MB {run.events:10,} events; estimated minimum "
        f"{sum(cost.cpu_s for cost in costs):.1f} s, {sum(cost.memory_bytes for cost in costs) / MB:,.0f} MB",
        flush=True,
    )
