"""The traffic kernel: request processing as functions over arrays, compiled to WebAssembly or by Numba.

All state is in the arrays of a State (initial_state.py). event_loop.py takes the earliest event from five sources, each in the structure
that is cheapest for it, and can stop between any two events without changing the result. A request passes through these modules:

    arrivals, sessions               the client sends it
    routing, discovery               it finds a balancer
    balancers, admission             the balancer's own work, cache and limits
    selection, assignment, zones     the candidate servers, among which the strategy picks (strategy_calls.py)
    connections, proxy_queue         waiting in the balancer for a connection
    keep_alive                       the reuse of an idle connection, which the server may have closed
    unreachable, server_errors       a server that cannot be reached, or that answers with an error
    server_cache                     the extra work of a cache miss
    server_queues, servers           waiting for a slot, and service
    completion, attempts             the response or failure, and any retry (retry_rules) or hedge

Retries, hedges and fan-out parts are rows that point to attempt 0. In that row only `outcome` and `done` describe the whole request.
Timers are cancelled by forgetting their event number; alarms.py keeps cancelled timeouts out of the heap. An event may write only a
bounded number of rows, which is why a server sheds one request per event.

The same source runs in three forms with the same trace: compiled in full, compiled without the features that a config does not use
(lean.py), and interpreted. Tests compare it request by request with the reference implementation in
tests/systems/load_balancer/oracle.
"""
