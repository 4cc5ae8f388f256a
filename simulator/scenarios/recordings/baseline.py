"""The baseline of a prediction: the unchanged replay of a log on today's setup, which must have the logged latencies."""

from collections.abc import Iterator, Mapping
from contextlib import suppress

import numpy as np
from pydantic import JsonValue

from simulator.engine.clock import MS
from simulator.engine.words import N_
from simulator.scenarios.document import FORMAT, ScenarioDocument, parse
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings import fit_notes
from simulator.scenarios.recordings.concurrency import Times
from simulator.scenarios.recordings.fitted import Fitted
from simulator.scenarios.recordings.logged_setup import groups_of, replay_duration_s, replay_options
from simulator.scenarios.recordings.recording import Recording
from simulator.systems.load_balancer.config import Config

LATENCIES = ("p50_ms", "p99_ms", "mean_ms")
COMPARED = ("p50_ms", "p99_ms")

TOLERANCE = 0.25
"""The fraction by which a baseline may be off, as far as the interval of a trusted prediction may extend."""

RESOLUTION_MS = 1.0
"""Most logs round durations to this, so a smaller difference is no miss."""

_ENTER = {
    "servers_from": N_("Enter today's number of servers (--today), or add the proxy configuration."),
    "workers_from": N_("Enter today's number of workers per server (--workers)."),
    "strategy_from": N_("Enter today's strategy (--today-strategy), or add the proxy configuration."),
}
_CHECK = N_(
    "Check that the servers, workers and strategy that you entered (--today, --workers, --today-strategy) or configured are "
    "those that wrote the log."
)
_SUCCESSES = N_("Failed requests are replayed with the service times of others. Use a period without failures.")


def logged_latencies(recording: Recording) -> dict[str, float] | None:
    """LATENCIES of the log's successful requests; None if they are unknown."""
    durations, failed = recording.duration_ns, recording.failures
    if durations is None:
        kept = recording.fitted.logged_ms if recording.fitted else None
        return dict(zip(LATENCIES, kept, strict=True)) if kept else None
    durations = durations[(durations >= 0) & (True if failed is None else ~failed)]
    return latencies_of(durations) if len(durations) else None


def latencies_of(times_ns: Times) -> dict[str, float]:
    """LATENCIES of at least one request."""
    values = (*np.quantile(times_ns, (0.5, 0.99), method="inverted_cdf"), times_ns.mean())
    return {name: float(value) / MS for name, value in zip(LATENCIES, values, strict=True)}


def baseline_of(document: ScenarioDocument, recording: Recording) -> ScenarioDocument:
    """The replay of `recording` without the changes in `document`.

    Its proxy configuration is part of today's setup, unless the log contradicts it or it was added or patched after the fit.
    """
    if document.proxy and not document.proxy.reports("patched"):
        with suppress(Mistake):  # its options may depend on others that only `document` has
            traffic = {"streamed_above_ms": document.config.get("streamed_above_ms")} | _keep_routes(document)
            configured = _scenario(recording, traffic | dict(_drop_cookie(document.proxy.options)))
            if _is_fitted_to(configured, recording.fitted or Fitted()):
                return configured
    return _scenario(recording, {})


def misses(replayed: Mapping[str, float], logged: Mapping[str, float]) -> list[str]:
    """Those of p50 and p99 that are off by more than TOLERANCE. A replay without a success has no latencies, and misses both."""
    return [
        name for name in COMPARED if name not in replayed or abs(replayed[name] - logged[name]) > TOLERANCE * logged[name] + RESOLUTION_MS
    ]


def remedies(recording: Recording) -> Iterator[Phrase]:
    """What the user can supply so that the baseline reproduces the log."""
    fitted = recording.fitted or Fitted()
    origins = {name: getattr(fitted, name) for name in _ENTER}
    shown = {"servers_from", "strategy_from"} if fitted.named else set()
    yield from (Phrase(_ENTER[name]) for name, origin in origins.items() if origin == "guessed" or (origin == "log" and name not in shown))
    if "given" in origins.values():
        yield Phrase(_CHECK)
    if recording.failures is not None and recording.failures.any():
        yield Phrase(_SUCCESSES)
    yield fit_notes.remedy(fitted)


def _scenario(recording: Recording, options: Mapping[str, JsonValue]) -> ScenarioDocument:
    config = replay_options(recording, groups_of(recording)) | dict(options)
    return parse({"format": FORMAT, "system": "load_balancer", "duration_s": replay_duration_s(recording), "config": config})


def _keep_routes(document: ScenarioDocument) -> dict[str, JsonValue]:
    """The classes that send requests to several routes, without what else the user may have set for them."""
    config = document.options
    assert isinstance(config, Config)
    kept = {"endpoint", "kind", "route", "method", "non_idempotent_share", "streamed_above_ms"}
    return {"classes": [each.model_dump(mode="json", include=kept) for each in config.classes]} if config.routes else {}


def _drop_cookie(options: Mapping[str, JsonValue]) -> Mapping[str, JsonValue]:
    """A log shows no sessions, so it was fitted to the strategy that places new clients."""
    strategy = options.get("strategy")
    if not isinstance(strategy, dict) or strategy.get("name") != "sticky_cookie":
        return options
    return {name: value for name, value in options.items() if name not in ("strategy", "recorded_sources")}


def _is_fitted_to(document: ScenarioDocument, fitted: Fitted) -> bool:
    """Whether `document` has the strategy that the user gave for the fit, and its servers."""
    config = document.options
    assert isinstance(config, Config)
    active = [group for group in config.servers if not (group.backup or group.disabled)]
    configured = [(group.slots, group.speed) for group in active for _ in range(group.count)]
    found = [(group.workers, group.speed) for group in fitted.groups for _ in range(group.count)]
    return fitted.strategy_from == "given" and config.strategy.name == fitted.strategy and configured == found
