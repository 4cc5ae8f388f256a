"""More traffic like a Recording: its peak hour, more of it, the same day again and again, another such day.

Another day is made of blocks of the recording, each from about the same time of day: a block bootstrap (H. Künsch, Ann. Stat. 17,
1989) of a load that changes with the hour (E. Paparoditis, D. Politis, C. R. Math. 335, 2002). Within a block nothing
changes, so bursts stay what they are. A block is as long as the recording divided by twice the cube root of the number of
its requests, and comes from at most an eighth of the recording away, and at most an hour.

One recorded day cannot tell how much days differ as a whole. They do: each that is made has up to DIFFERING more or fewer requests.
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
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.recording import COLUMNS, REPLAYED, Recording

HOUR, DAY = 3600 * S, 86_400 * S
AWAY = 8
"""A block comes from at most this part of the recording before or after its place."""

DIFFERING = 0.1
"""Chosen: a typical difference between two weekdays of a site. As a standard deviation it is 6 %."""

REQUESTS_AT_MOST = 20_000_000
"""Of all that is made from one Recording: they are held in memory."""

Times = NDArray[np.int64]


class Day(NamedTuple):
    """When requests come, in order, within `span_ns`, and which request of the recording each of them is."""

    times_ns: Times
    picked: Times
    span_ns: int


def taken(recording: Recording, how: Mapping[str, Any], seed: int, until_ns: int) -> Recording:
    """`recording` as `how` wants it: "part" ("all" or "peak_hour"), "resampled", "growth" and "repeated", as far as they are there.

    What would come after `until_ns` may be missing. Mistake where it would be too much.
    """
    growth, again = how.get("growth", 1.0), how.get("repeated", False)
    if how.get("resampled"):
        growth *= 1 + DIFFERING * (2 * uniform(key(seed, "recording/load"), 0) - 1)
    if how.get("part", "all") == "all" and growth == 1.0 and not again and not how.get("resampled"):
        return recording
    expected = expected_requests(recording, how, until_ns)
    if expected > REQUESTS_AT_MOST:
        sentence = N_("The replay would have {count:,} requests, but the limit is {most:,}. Lower growth or duration_s.")
        raise Mistake("config.arrivals.growth", Phrase(sentence, count=round(expected), most=REQUESTS_AT_MOST), status=413)
    day = _part(recording, how)
    times, picked = [], []
    for cycle in range(ceil(until_ns / day.span_ns) if again else 1):
        for copy in range(ceil(growth)):
            name = f"recording/{cycle}/{copy}"
            made = another(day, key(seed, name), until_ns) if how.get("resampled") or copy else day
            if growth - copy < 1.0:
                there = uniforms(key(seed, f"{name}/there"), len(made.times_ns)) < growth - copy
                made = Day(made.times_ns[there], made.picked[there], day.span_ns)
            times.append(made.times_ns + cycle * day.span_ns)
            picked.append(made.picked)
    return _picked(recording, np.concatenate(times), np.concatenate(picked))


def expected_requests(recording: Recording, how: Mapping[str, Any], until_ns: int) -> float:
    """How many requests `taken` has until `until_ns`, on average."""
    day = _part(recording, how)
    whole, rest = divmod(until_ns, day.span_ns) if how.get("repeated") else (0, until_ns)
    growth: float = how.get("growth", 1.0)
    return growth * (whole * len(day.times_ns) + int(np.searchsorted(day.times_ns, rest, "right")))


def another(day: Day, stream: int, until_ns: int) -> Day:
    """Another such day as far as `until_ns`, by the stream of chance with this key."""
    length, away = block_ns(day), min(HOUR, day.span_ns // AWAY)
    begins = np.arange(0, min(day.span_ns, until_ns), length)
    draws = uniforms(stream, 2 * len(begins)).reshape(2, -1)
    alike = begins
    if day.span_ns >= 2 * DAY:  # the same time of any of its days
        hour = begins % DAY
        alike = hour + DAY * np.floor(draws[1] * -(-(day.span_ns - hour) // DAY)).astype(np.int64)
    lows, highs = (np.clip(alike + way, 0, max(0, day.span_ns - length)) for way in (-away, away))
    sources = lows + np.floor(draws[0] * (highs - lows + 1)).astype(np.int64)
    first = np.searchsorted(day.times_ns, sources)
    counts = np.searchsorted(day.times_ns, sources + np.minimum(length, day.span_ns - begins)) - first
    places = np.repeat(first - np.cumsum(counts) + counts, counts) + np.arange(counts.sum())
    return Day(day.times_ns[places] - np.repeat(sources - begins, counts), day.picked[places], day.span_ns)


def block_ns(day: Day) -> int:
    """How long the blocks are of which another day is made."""
    return max(1, round(day.span_ns / (2 * len(day.times_ns) ** (1 / 3))))


def _part(recording: Recording, how: Mapping[str, Any]) -> Day:
    """All of it, or its peak hour. It lasts until the next request would be due."""
    times, places = recording.arrival_ns, np.arange(recording.rows)
    if how.get("part", "all") == "peak_hour" and recording.span_ns > HOUR:
        peak = recording.peak_hour
        return Day(times[peak] - times[peak.start], places[peak], HOUR)
    gap = recording.span_ns // max(1, recording.rows - 1)
    return Day(times, places, recording.span_ns + max(1, gap))


def _picked(recording: Recording, times: Times, picked: Times) -> Recording:
    """These requests of `recording` at other times, with what a replay needs of each."""
    if (times[1:] < times[:-1]).any():
        order = np.argsort(times, kind="stable")
        times, picked = times[order], picked[order]
    known: dict[str, Any] = {name: getattr(recording, name) for name in COLUMNS}
    for name, column in known.items():
        known[name] = column[picked] if name in REPLAYED and column is not None else None
    return replace(recording, **known | {"arrival_ns": times})
