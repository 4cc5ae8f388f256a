"""Compares a stable latency with its target, allowing for the lag of a real-time host."""

from collections.abc import Iterator, Mapping
from math import ceil

from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.config import Config
from simulator.maelstrom.outputs import Lag
from simulator.maelstrom.workloads.counterexamples import Sentence

NOTICEABLE_MS, NOTICEABLE_SHARE = 100, 0.2


def latency_verdict(key: str, value_ms: float | None, limit_ms: float, config: Config, lag: Lag | None, is_maximum: bool) -> Verdict:
    """Whether `value_ms` is below `limit_ms`; unknown if the host's lag could have decided that."""
    if value_ms is None:
        return Verdict(key, UNKNOWN, N_("This run has no stable latency to compare with the target."))
    values = {"value": f"{value_ms:g}", "limit": f"{limit_ms:g}"}
    added_ms, hidden_ms = lag_bounds_ms(value_ms, config, lag, is_maximum)
    if value_ms + hidden_ms < limit_ms:
        return Verdict(key, YES, N_("{value} ms is below the target of {limit} ms."), values)
    if value_ms - added_ms >= limit_ms:
        return Verdict(key, NO, N_("{value} ms is not below the target of {limit} ms."), values)
    sentence = N_(
        "No verdict: {value} ms is within {lag} ms of the target of {limit} ms, and the host's own lag could account for that. "
        "Close other programs and run again."
    )
    return Verdict(key, UNKNOWN, sentence, values | {"lag": ceil(added_ms if value_ms >= limit_ms else hidden_ms)})


def lag_warning(quantiles_ms: Mapping[str, float], config: Config, lag: Lag | None) -> Iterator[Sentence]:
    """A sentence, if the lag matters for the stable latencies, whether or not they have a target."""
    value_ms = quantiles_ms.get("1", 0)
    added_ms = min(value_ms, lag_bounds_ms(value_ms, config, lag, True)[0])
    if added_ms > max(NOTICEABLE_MS, NOTICEABLE_SHARE * value_ms):
        sentence = N_("The host's lag may account for up to {lag} ms of the maximum stable latency of {value} ms.")
        yield {"template": sentence, "values": {"lag": ceil(added_ms), "value": f"{value_ms:g}"}}


def lag_bounds_ms(value_ms: float, config: Config, lag: Lag | None, is_maximum: bool) -> tuple[float, float]:
    """How much of a stable latency the host may have added, and how much it may have hidden.

    Each hop can be late twice: when the host reads the message, and when it delivers it. The median is charged the mean lag for each,
    and the maximum the p99, and once the worst. A late acknowledgement or read shortens a latency by one lag.
    """
    if lag is None:
        return 0.0, 0.0
    latency_ms = config.network.latency_ms
    hops = min(len(config.nodes), ceil(value_ms / latency_ms) + 1) if latency_ms else len(config.nodes)
    if is_maximum:
        return 2 * hops * lag.p99_ms + lag.max_ms, lag.p99_ms
    return 2 * hops * lag.mean_ms + lag.p99_ms, lag.mean_ms
