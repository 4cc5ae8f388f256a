"""The title and kernel of every system. The home page needs no more, and importing all systems would delay it by half a second."""

from simulator.engine.system import find_system, system_keys

BUILTIN = {
    "architecture": ("Architecture", "actors"),
    "edge": ("Edge and IoT", "actors"),
    "federated_learning": ("Federated learning", "actors"),
    "load_balancer": ("Load balancer", "traffic"),
    "map_reduce": ("MapReduce", "actors"),
    "multi_paxos": ("Multi-Paxos", "actors"),
    "paxos": ("Paxos", "actors"),
    "raft": ("Raft", "actors"),
    "replicated_log": ("Replicated log (Kafka)", "actors"),
    "replicated_store": ("Replicated store", "actors"),
    "sharded_files": ("Distributed file system", "actors"),
    "two_phase_commit": ("Two-phase commit", "actors"),
}
"""A test compares these with the systems' own declarations. A system that is missing here is imported."""


def list_headings() -> list[dict[str, str]]:
    """The key, untranslated title and kernel of every system, sorted by key."""
    headings = []
    for key in system_keys():
        if key in BUILTIN:
            title, kernel = BUILTIN[key]
        elif system := find_system(key):  # a module among the systems may be only a helper
            title, kernel = system.title, system.kernel
        else:
            continue
        headings.append({"key": key, "title": title, "kernel": kernel})
    return headings
