"""Derives traffic from a Recording: its peak hour, scaled load, repeated days and resampled days.

A resampled day consists of blocks from about the same time of day: a block bootstrap (H. Künsch, Ann. Stat. 17, 1989) for a time-varying
load (E. Paparoditis, D. Politis, C. R. Math. 335, 2002). Blocks are copied unchanged, which preserves bursts. The block length is the
recording's span divided by twice the cube root of its request count. A block moves by at most an eighth of the span and at most an hour.

One recorded day cannot show day-to-day variation, so the volume of each resampled day varies by up to DIFFERING.
"""

from collections.abc import Mapping
from dataclasses import replace
from math import ceil
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.engine.chance import key, uniform
from simulator.engine.clock import S
from simulator.engine.draws import uniforms
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase, TooMuchWork
from simulator.scenarios.recordings.recording import COLUMNS, KEPT_REQUESTS, REPLAYED, Recording

HOUR, DAY = 3600 * S, 86_400 * S
SHIFT_DIVISOR = 8
"""A block moves by at most the recording's span divided by this."""

DIFFERING = 0.1
"""An assumed, typical difference between two weekdays of a site. It gives a standard deviation of 6 %."""

MAX_REQUESTS = 20_000_000
"""The limit on the requests derived from one Recording, which are held in memory."""

KEPT_REPLAYS = 128
"""The cells of a study have their seeds, and so their traffic, in common."""

OPTIONS = ("part", "resampled", "growth", "repeated")

Times = NDArray[np.int64]


class Day(NamedTuple):
    """Sorted arrival times within `span_ns`, and the index of each request in the recording."""

    times_ns: Times
    picked: Times
    span_ns: int


def taken(recording: Recording, options: Mapping[str, object], seed: int, until_ns: int) -> Recording:
    """Apply the replay `options` to `recording`: "part" ("all" or "peak_hour"), "resampled", "growth" and "repeated", all optional.

    Requests after `until_ns` may be omitted. Raises Mistake if there would be too many."""
    wanted = seed, until_ns, *(options.get(name) for name in OPTIONS)
    replay = recording.replays.get(wanted) or _derive(recording, options, seed, until_ns)
    if replay is not recording and wanted not in recording.replays:
        _remember(recording.replays, wanted, replay)
    return replay


def expected_requests(recording: Recording, options: Mapping[str, object], until_ns: int) -> float:
    """The expected number of requests in the replay up to `until_ns`."""
    day = _part(recording, options)
    whole, rest = divmod(until_ns, day.span_ns) if options.get("repeated") else (0, until_ns)
    return _growth(options) * (whole * len(day.times_ns) + int(np.searchsorted(day.times_ns, rest, "right")))


def bootstrapped(day: Day, stream: int, until_ns: int) -> Day:
    """Bootstrap a day up to `until_ns`, using the random stream with the key `stream`."""
    length, away = block_ns(day), min(HOUR, day.span_ns // SHIFT_DIVISOR)
    begins = np.arange(0, min(day.span_ns, until_ns), length)
    draws = uniforms(stream, 2 * len(begins)).reshape(2, -1)
    anchors = begins
    if day.span_ns >= 2 * DAY:  # the same time of day on any recorded day
        hour = begins % DAY
        anchors = hour + DAY * np.floor(draws[1] * -(-(day.span_ns - hour) // DAY)).astype(np.int64)
    lows, highs = (np.clip(anchors + way, 0, max(0, day.span_ns - length)) for way in (-away, away))
    sources = lows + np.floor(draws[0] * (highs - lows + 1)).astype(np.int64)
    first = np.searchsorted(day.times_ns, sources)
    counts = np.searchsorted(day.times_ns, sources + np.minimum(length, day.span_ns - begins)) - first
    indices = np.repeat(first - np.cumsum(counts) + counts, counts) + np.arange(counts.sum())
    return Day(day.times_ns[indices] - np.repeat(sources - begins, counts), day.picked[indices], day.span_ns)


def block_ns(day: Day) -> int:
    """The bootstrap's block length."""
    return max(1, round(day.span_ns / (2 * len(day.times_ns) ** (1 / 3))))


def _remember(replays: dict[tuple[object, ...], Recording], wanted: tuple[object, ...], replay: Recording) -> None:
    """Forget the oldest until the rest fit. Other threads may do the same meanwhile."""
    replays[wanted], room = replay, KEPT_REQUESTS
    for age, (known, kept) in enumerate(reversed(replays.copy().items())):
        room -= kept.rows
        if room < 0 or age >= KEPT_REPLAYS:
            replays.pop(known, None)


def _derive(recording: Recording, options: Mapping[str, object], seed: int, until_ns: int) -> Recording:
    growth, repeated = _growth(options), options.get("repeated", False)
    if options.get("resampled"):
        growth *= 1 + DIFFERING * (2 * uniform(key(seed, "recording/load"), 0) - 1)
    if options.get("part", "all") == "all" and growth == 1.0 and not repeated and not options.get("resampled"):
        return recording
    expected = expected_requests(recording, options, until_ns)
    if expected > MAX_REQUESTS:
        sentence = N_("The replay would have {count:,} requests, but the limit is {most:,}. Lower growth or duration_s.")
        raise TooMuchWork("config.arrivals.growth", Phrase(sentence, count=round(expected), most=MAX_REQUESTS))
    day = _part(recording, options)
    times, picked = [], []
    for cycle in range(ceil(until_ns / day.span_ns) if repeated else 1):
        for copy in range(ceil(growth)):
            name = f"recording/{cycle}/{copy}"
            resampled = bootstrapped(day, key(seed, name), until_ns) if options.get("resampled") or copy else day
            if growth - copy < 1.0:
                retained = uniforms(key(seed, f"{name}/there"), len(resampled.times_ns)) < growth - copy
                resampled = Day(resampled.times_ns[retained], resampled.picked[retained], day.span_ns)
            times.append(resampled.times_ns + cycle * day.span_ns)
            picked.append(resampled.picked)
    return _picked(recording, np.concatenate(times), np.concatenate(picked))


def _growth(options: Mapping[str, object]) -> float:
    growth = options.get("growth", 1.0)
    assert isinstance(growth, int | float), "the options have been validated"
    return growth


def _part(recording: Recording, options: Mapping[str, object]) -> Day:
    """The whole recording or its peak hour. The span extends to when the next request would be due."""
    times = recording.arrival_ns
    if options.get("part", "all") == "peak_hour" and recording.span_ns > HOUR:
        peak = recording.peak_hour
        return Day(times[peak] - times[peak.start], np.arange(peak.start, peak.stop), HOUR)
    gap = recording.span_ns // max(1, recording.rows - 1)
    return Day(times, np.arange(recording.rows), recording.span_ns + max(1, gap))


def _picked(recording: Recording, times: Times, picked: Times) -> Recording:
    """A Recording of the picked requests at new times, with only the columns that a replay needs."""
    if (times[1:] < times[:-1]).any():
        order = np.argsort(times, kind="stable")
        times, picked = times[order], picked[order]
    known: dict[str, Any] = {name: getattr(recording, name) for name in COLUMNS}
    for name, column in known.items():
        known[name] = column[picked] if name in REPLAYED and column is not None else None
    return replace(recording, **known | {"arrival_ns": times})
