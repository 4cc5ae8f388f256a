"""Load-balancing strategies, the request outcomes that they observe, and the config option that selects one.

Each file in strategies/ registers one strategy; that package's docstring defines the interface. choice.py combines their configs into
the `strategy` option, and rebuilds it when hot_reload.py adds or removes a user's strategies. compiled_strategies.py compiles a strategy's
functions, whose argument types are in signatures.py. A kernel calls `pick` to choose a server, and reports the result (outcomes.py)
to `observe`.

Kernels call these functions by address, so a kernel is compiled once for all strategies. Whatever `pick` calls must stay within the
Python that Numba compiles, as distinct.py, hashing.py and weighted_draw.py do. proxy_hashes.py and proxy_tables.py reproduce
the hashing of NGINX and HAProxy, and haproxy_orders.py its orders. planned_tables.py lets compiled code fill a table.

A strategy that compares all servers keeps an index, so that its cost hardly grows with their number. changes.py tells it which servers to
look at again. ranking.py, credits.py and weighted_draw.py are such indexes, laid out by forest.py.
"""
