"""The Scenario that replays a Recording."""

import json
from collections.abc import Iterable
from functools import cache
from pathlib import Path

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.importers.path_ids import OTHER
from simulator.scenarios.recordings.logged_setup import busy_workers, groups_of, guess_service_ms, replay_duration_s, replay_options
from simulator.scenarios.recordings.recording import SEAL, UNNAMED, Recording

SERVERS_AT_MOST = 1000
CLASSES = 8
"""Into how many classes the requests are put: the endpoints asked for most, and the rest."""

_DEMAND = {
    "recorded": {"en": "The only randomness is in the load balancing strategy. Service times are taken from the recording.",
                 "zh-hans": "唯一的随机性来自负载均衡策略。服务时间取自流量记录。"},
    "estimated": {"en": "The only randomness is in the load balancing strategy. Service times were estimated from request durations.",
                  "zh-hans": "唯一的随机性来自负载均衡策略。服务时间由请求时长估算而来。"},
    "drawn": {"en": "The recording has no service times, so they are exponentially distributed, with a guessed mean of {:,g} ms.",
              "zh-hans": "流量记录不含服务时间，因此采用指数分布，其均值为推测值 {:,g} ms。"},
}
ESTIMATED = ("fitted", "quiet", "reconstructed")
"""Sources of work (work.py) that made it out of response times."""


def scenario(recording: Recording, servers: int | None = None) -> dict:
    """A Scenario document (for `parse`) that replays `recording` on `servers` servers, with today's workers and strategy.

    servers: None for today's or, if they are unknown, as many as make the mean load about 70 %. Lasts as long as the recording,
    rounded up to whole seconds, and ends with a graceful stop. Without recorded demands the mean of an exponential law makes
    that load, or is 10 s if that is less. Each of the busiest endpoints is a class of requests.
    """
    if servers is not None and not 1 <= servers <= SERVERS_AT_MOST:
        raise Mistake("servers", Phrase(N_("servers must be an integer between 1 and {most:,}."), most=SERVERS_AT_MOST))
    seconds = max(recording.span_ns / S, 1e-3)
    work = busy_workers(recording.arrival_ns, recording.demand_ns) if recording.demand_ns is not None else None
    groups = groups_of(recording, servers)
    capacity = sum(group.count * group.workers * group.speed for group in groups)
    mean_ms = guess_service_ms(recording, capacity)
    load = (recording.rows / seconds * mean_ms / 1000 if work is None else work) / capacity
    document = _filled(recording, sum(group.count for group in groups), load, mean_ms)
    document["duration_s"] = replay_duration_s(recording)
    document["config"] = replay_options(recording, groups) | {"classes": _classes(recording)}
    if work is None:
        document["config"]["service"] = {"law": "exponential", "mean_ms": mean_ms}
    return document


def _classes(recording: Recording) -> list[dict]:
    """The classes of requests, of which results tell one by one; none where all ask for the same, or nobody knows for what."""
    names = readable(recording.endpoints)
    if len(recording.endpoints) < 2 or not names:
        return []
    whole = len(names) == len(recording.endpoints) <= CLASSES
    return [{"endpoint": name} for name in names[:CLASSES - (not whole)]] + [{"name": OTHER}] * (not whole)


def readable(endpoints: Iterable[str]) -> list[str]:
    """Those that a class of requests can be given."""
    return [name for name in endpoints if name != OTHER and not name.startswith((SEAL, UNNAMED))]


def _filled(recording: Recording, servers: int, load: float, mean_ms: float) -> dict:
    """The template with its texts about this recording."""
    document = json.loads(_template())
    known = "drawn" if recording.demand_ns is None else "estimated" if recording.work_is in ESTIMATED else "recorded"
    values = {"name": recording.name[:100], "rows": f"{recording.rows:,}", "servers": servers, "load": f"{100 * load:.0f} %",
              "demand_en": _DEMAND[known]["en"].format(mean_ms), "demand_zh": _DEMAND[known]["zh-hans"].format(mean_ms)}
    for part in ("title", "text"):
        document[part] = {language: text.format(**values) for language, text in document[part].items()}
    return document


@cache
def _template() -> str:
    return (Path(__file__).parent / "replay.json").read_text(encoding="utf-8")
