"""The metrics by which two runs of a load balancer are compared."""

from simulator.engine.measure import Measure
from simulator.engine.words import N_

MEASURES = (
    Measure("served", N_("Stable and within the error limit"), "yes", 1),
    Measure("stable", N_("No queue grows without bound"), "yes", 1),
    Measure("latency_ms.p99", N_("p99"), "ms", -1),
    Measure("failed", N_("Failed"), "", -1),
    Measure("latency_ms.mean", N_("Mean latency"), "ms", -1),
    Measure("latency_ms.p50", N_("p50"), "ms", -1),
    Measure("ok", N_("Succeeded"), "", 1),
    Measure("in_system", N_("Still in flight"), "", -1),
    Measure("utilisation", N_("Utilisation"), "share"),
    Measure("fairness", N_("Fairness (Jain)"), "", 1),
)
