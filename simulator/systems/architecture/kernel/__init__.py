"""The discrete-event kernel of architectures: calls through components with threads, cores and queues.

Model
-----
`../program.py` translates every endpoint of a diagram into a list of operations (`Opcode`). A *task* executes such a list: it is a call
at an instance, or one parallel branch of a call, and its `pc` is its position in the list. A client's request is the root of a tree of
tasks. A *component* of the diagram has one or more instances, called *nodes*. Because the diagram is data, one compiled kernel runs all
diagrams.

`loop.run` alternates between two queues. The *ready list* holds tasks that continue at the current time, and is always emptied first.
The *event heap* holds everything that happens later, but timeouts wait in a timing wheel until shortly before they expire. A call goes
through these steps:

    calls.start_attempt       the caller allocates a task, picks a node and sends the call
    instances.arrive          the node refuses it, or gives it a thread or a function environment, possibly after queueing
    operations.execute        it runs its operations, one per step; WORK queues for a core, and CALL starts the next level
    instances.respond         it releases what it holds and sends the response
    calls.receive_response    the caller continues, retries or fails

Files
-----
    data          enums.py, records.py, client_records.py, feature_records.py, layout.py (all arrays)
    core          loop.py, operations.py, events.py, clients.py, calls.py, instances.py, network.py, draws.py, faults.py, timeouts.py
    statistics    counters.py, call_log.py, call_checksums.py, paths.py
    empirical     samples.py
    health        injected_errors.py, probes.py, slow_start.py
    balancing     connections.py, strategy_calls.py, instance_load.py, branching.py (routes), breakers.py, connection_pools.py
    storage       caches.py, databases.py, redelivery.py (queues), side_effects.py (idempotency and sagas)
    gateways      gateways.py, rate_limits.py
    serverless    admission.py, environments.py, available_environments.py, keep_alive_policy.py, autoscaler.py, function_timeouts.py
    attacks       threats.py
    execution     ../compiled_kernel.py (WebAssembly or Numba), interpretation.py (plain Python)

Conventions
-----------
- `s` is the state and `c` is `s.cells[0]`, its scalar variables. `row` is an index of `s.tasks`, `node_id` one of `s.nodes`, and so on.
- Functions take a task itself rather than its row, because every indexing is checked in WebAssembly.
- Times are integer nanoseconds. -1 means "none" or "not yet".
- An index of a table of records is never negative: compiled code does not count it from the end.
- Task rows are reused, so a reference that may outlive its task is a pair of row and `id`.
- Events are never removed from the heap. Their owner stores the event's sequence number, and an event whose number differs is stale.
- A field named `*_area` is the integral of a counter over time, minus the counter's current value times `now`. An increment subtracts
  `now` from it and a decrement adds `now`, so the integral is `area + counter * now`.

Changing the kernel
-------------------
- The same source runs compiled and interpreted, with identical results. Use only numbers, records, indexing and calls of module-level
  functions marked `@plain` or `@inline`. Allocate nothing: when an array is nearly full, `loop.run` returns and its caller grows it.
- A new field is one line in its record class, and mypy checks its uses. A new array goes into `layout.State` and `../state.py`.
- A new operation needs an `Opcode`, a branch in `operations.execute`, and code in `../program.py` that emits it.
- Every change recompiles the kernel, which is slow only with Numba. Results are pinned by tests/scenarios/golden.json: they depend on the
  order in which events are scheduled, and on the numeric values of `Opcode` and `Outcome`.
"""
