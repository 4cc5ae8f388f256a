"""Distributions in place of a log, for a link. They keep the rate, each class's share and mean service time, and the variance."""

import numpy as np
from pydantic import JsonValue

from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.importers.proxies.logged_traffic import select_rows
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.question.wording import significant
from simulator.systems.load_balancer.config import Config

DIGITS = 4
MOST_STAGES, MOST_SCV, LEAST_DEMAND = 50, 10_000, 0.000_1
"""The ranges of the options."""
_HASHES_KEYS = N_("This pool hashes the log's addresses or paths, which a link cannot contain. Open it in an installed distviz.")


def fit_traffic(config: Config, log: Recording) -> dict[str, JsonValue]:
    """The options that replace `log` in `config`. The rate is that of the busiest hour, as in a stress test. Raises Mistake."""
    assert config.arrivals.law == "recorded" and log.demand_ns is not None, "the base refuses a log without service times"
    if config.recorded_sources:
        raise Mistake("", _HASHES_KEYS, status=409)
    peak_ns = log.arrival_ns[log.peak_hour]
    rate_per_s = config.arrivals.growth * len(peak_ns) * S / max(int(peak_ns[-1] - peak_ns[0]), S)
    demands_ms = np.maximum(log.demand_ns, 1) / MS
    mean_ms = float(demands_ms.mean())
    classes: list[JsonValue] = []
    for request_class in config.classes:
        rows = select_rows(log, request_class, config.classes)
        demand = max(float(demands_ms[rows].mean()) / mean_ms, LEAST_DEMAND) if rows.any() else 1.0
        demands_ms[rows] /= demand  # the distribution is left with the variance within the classes
        fitted = {"share": significant(float(rows.mean()), DIGITS), "demand": significant(demand, DIGITS)}
        classes.append(request_class.model_dump(mode="json", exclude={"kind", "endpoint"}) | fitted)
    return {
        "arrivals": {"law": "poisson", "rate_per_s": significant(rate_per_s, DIGITS)},
        "service": _choose_distribution(significant(mean_ms, DIGITS), float(demands_ms.var()) / mean_ms**2),
        "classes": classes,
    }


def _choose_distribution(mean_ms: float, scv: float) -> dict[str, JsonValue]:
    """scv: the squared coefficient of variation."""
    if scv > 1:
        return {"law": "hyperexponential", "mean_ms": mean_ms, "scv": significant(min(scv, MOST_SCV), DIGITS)}
    return {"law": "erlang", "mean_ms": mean_ms, "stages": round(1 / max(scv, 1 / MOST_STAGES))}
