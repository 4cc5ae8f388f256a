"""The simulation engine: the contract that every kernel keeps, and the actor kernel, which runs protocols.

A run is a pure function of its system, config, seed and actions. Time is integer nanoseconds (clock.py), randomness comes from named
streams (chance.py), and nothing here reads a wall clock or a file. simulation.py defines what a kernel must offer and cuts a run into
segments. trace.py hashes each table separately, so the digest does not depend on where the cuts fall. system.py is the registry through
which the layers above find a system.

In the actor kernel, protocol.py builds a system's nodes (actor.py) into a cluster, whose event loop is cluster.py. For each event:

1. The loop takes the earliest message or timer from its heap, and calls the node's handler.
2. The handler replaces fields of its own node, and asks for sends, timers and writes (network.py, timers.py, disk.py). Each message
   and timer gets a packed row in the ledger with the event that caused it, so a million deliveries fit in 40 MB.
3. The node's fields are compared with their previous values, and the changes go into the trace (telling.py, tracing/). Values are
   immutable for this reason. State in `__slots__` is not compared.
4. Invariants and coverage checks (properties.py) look at the result through the read-only view in world.py.

Actions are applied between events. faults.py defines those that all protocols share, and the nemesis (nemesis.py, fault_search/)
chooses them at random. Afterwards, chronicle.py, causality.py and why.py follow the recorded causes backwards to explain an event.
Hunts run the same loop without a trace, and custom systems run it with extra checks (custom/).
"""

ENGINE_VERSION = "11"
"""Part of every digest. Bump it in the commit that changes what any built-in scenario computes."""
