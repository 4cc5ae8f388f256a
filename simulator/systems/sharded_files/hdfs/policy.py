"""Where replicas go, as HDFS decides it; see simulator/parts/replicas.py."""

from simulator.parts.replicas import MAX_DRAWS as TRIES, Topology, choose, surplus  # noqa: F401  what else looks for them here finds them
