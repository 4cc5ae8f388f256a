"""Architectures: diagrams of services, gateways, balancers, caches, queues, databases and functions that call each other.

A request carries its deadline and its attempt number through all components. Work occupies a core of an instance, and waiting for a
response does not; if threads are limited, a call holds one until it responds. Each request's critical path is known to the nanosecond.
Sources: gRPC, proposals A6 (retries) and A9 (deadlines); H. Garcia-Molina, K. Salem, Sagas, SIGMOD 1987; L. Kleinrock, Queueing Systems,
volume 1, 1975.

A diagram passes through the subpackages in this order:

    options/       what the user wrote, and its validation. config.py is the root model
    estimates/     whether the run fits the limits, before anything is built
    translation/   a program for each endpoint, and the arrays for time 0
    kernel/        the compiled event loop, whose docstring explains the model
    control/       autoscaling and rolling deploys, which act between the kernel's events
    tracing/       segments for the viewer
    bottlenecks/   what limits throughput, or why calls fail
    results/       verdicts and the summary
    remedies/      the changes that an operator can make, for advice and for the search for a fix

simulation.py drives these steps behind the interface of run.py, and world.py presents the instances as nodes to the engine's faults.
replicate.py and probe.py run it without a trace, for experiments and questions. facts.py registers the system, with the actions,
invariants, measures, messages, presets and story beside it.

Options, JSON keys and stored traces keep their released names: a *part* is a component, a *store* a database, a *deed* a side effect,
*asks* are request types, *things* keys, *people* users, *patience* the client timeout, and *promises* invariants.
"""

from simulator.engine.system import enlist
from simulator.systems.architecture.facts import ARCHITECTURE

PRELOAD = (f"{__name__}.simulation", "numpy.ma")
"""The browser's worker imports these while the reader is still choosing an action."""

enlist(ARCHITECTURE)
