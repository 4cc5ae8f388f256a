"""Building blocks that several systems share. Systems never import each other, so whatever two of them need is here.

Every system declares its config with options.py, which gives each option its bounds, unit and source. Beyond that there are three groups:

- Protocols use small pieces, most of them pure functions over immutable values that fit in a node's fields: quorums, ballots, locks, and
  the client loop of asking.py.
- Placement decides which nodes hold a key: ring.py, rendezvous.py, maglev.py and ranges.py, which placement.py puts side by side, and
  replicas.py and copysets.py for racks. hashing.py has the products' own hash functions.
- The two compiled kernels share load/, which generates arrivals and service times, balancing/, which picks a server, and jit/, which
  compiles or interprets a kernel. With the same options and seed, both therefore see the same requests. The source of these modules
  is part of the kernels' cache key.

plugins.py finds the systems and strategies of installed packages.
"""
