"""The two remedies against metastable failures that a recovery map can show: a retry budget and load shedding."""

from __future__ import annotations

from typing import TYPE_CHECKING

from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies import shedding
from simulator.systems.architecture.remedies.calls import LINK
from simulator.systems.architecture.remedies.draft import Draft, apply_remedy
from simulator.systems.architecture.remedies.menu import list_remedies
from simulator.systems.architecture.remedies.shedding import Limits, timeouts_s

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement

RETRY_BUDGET, LOAD_SHEDDING = MITIGATIONS = ("retry_budget", "load_shedding")
"""The keys of their remedies."""


def queue_limits(config: Config, busy: Measurement) -> Limits:
    """Limits for services, databases and pools at which calls are rejected instead of timing out. `busy`: a trial near the capacity."""
    called = {name: shedding.Throughput(usage.calls / busy.span_s, usage.present) for name, usage in busy.usage.items() if usage.calls}
    timeout_s = min(timeouts_s(config))
    return shedding.choose_pool_timeouts(config, measure_held_s(busy), timeout_s) | shedding.choose_queue_limits(config, called, timeout_s)


def measure_held_s(measured: Measurement) -> dict[str, float]:
    """By pooled link, the mean time for which a call holds a connection."""
    return {LINK.join(ends): pool.used * measured.span_s / pool.acquired for ends, pool in measured.pools.items() if pool.acquired}


def mitigated(config: Config, mitigation: str, limits: Limits) -> Config:
    """`config` with a retry budget on every link that retries, or with `limits`."""
    remedies = list_remedies(config) if mitigation == RETRY_BUDGET else shedding.offer_limits(Draft(config), limits)
    remedy = next((remedy for remedy in remedies if remedy.key in MITIGATIONS), None)
    return apply_remedy(config, remedy) if remedy else config
