"""Architectures: diagrams of services, gateways, balancers, caches, queues, databases and functions that call each other.

A request carries its deadline and its attempt number through all components. Work occupies a core of an instance, and waiting for a
response does not; if threads are limited, a call holds one until it responds. Each request's critical path is known to the nanosecond.
Sources: gRPC, proposals A6 (retries) and A9 (deadlines); H. Garcia-Molina, K. Salem, Sagas, SIGMOD 1987; L. Kleinrock, Queueing Systems,
volume 1, 1975.

    registration     facts.py, actions.py, presets.py, messages.py, story.py, measures.py
    options          config.py, diagram.py, steps.py, empirical.py, policies.py, threats.py, and the files named *_options.py
    validation       validation.py, names.py, wiring.py
    size estimate    costs.py, call_graph.py, flow.py
    translation      program.py, with forwarding.py, caching.py, gateways.py, outbox.py, sample_tables.py and attacks.py
    initial state    state.py, with breakers.py, functions.py, recorded.py and zones.py
    execution        simulation.py, run.py, world.py, replicate.py, and kernel/, whose docstring explains the model
    control loops    replicas.py, pods.py, autoscaling.py: autoscaling and rolling deploys
    traces           segment_writer.py, call_messages.py, recent.py, invariants.py
    verdicts         verdicts.py, guess_note.py, evidence.py, backlog.py, queues.py
    bottleneck       diagnosis.py, usage.py, bottleneck.py, bottleneck_text.py, failures.py, failure_origins.py, link_use.py, deadlock.py
    results          summary.py, span.py, result_types.py

Options, JSON keys and stored traces keep their released names: a *part* is a component, a *store* a database, a *deed* a side effect,
*asks* are request types, *things* keys, *people* users, *patience* the client timeout, and *promises* invariants.
"""

from simulator.engine.system import enlist
from simulator.systems.architecture.facts import ARCHITECTURE

enlist(ARCHITECTURE)
