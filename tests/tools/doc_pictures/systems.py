"""The recipe for the pictures of built-in scenarios on the stage."""

from tests.tools.doc_pictures.visit import Visit

MOMENTS = {
    "load-balancer": ("one-slow-server", 21),
    "raft": ("raft-log-repair", 2.02),
    "paxos": ("paxos-duel", 5.07),
    "multi-paxos": ("multi-paxos-gap", 3.2),
    "two-phase-commit": ("commit-crash-all-voted-yes", 4.5),
    "replicated-store": ("store-cut-available", 40),
    "replicated-log": ("log-group-one-dies", 55),
    "sharded-files": ("hdfs-lost-rack", 698),
    "map-reduce": ("mapreduce-slow-disk", 33),
    "architecture": ("architecture-shop-checkout", 12),
    "workbench": ("architecture-autoscaling", 50),
    "edge": ("edge-uplink-hour", 1500),
    "federated-learning": ("federated-two-liars", 10.75),
}
"""The scenario and the simulated second shown on each page of docs/systems, and in the guide to the workbench."""


def show_moment(name: str, visit: Visit) -> bytes:
    scenario, at_s = MOMENTS[name]
    run = visit.compute("runs", scenario=scenario)
    visit.open_stage(run["url"], at_s)
    return visit.photograph()
