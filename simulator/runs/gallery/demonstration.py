"""The comparison that plays on the home page: recording it, and opening it as a real comparison."""

import zlib
from collections.abc import Iterator
from dataclasses import replace

import numpy as np
from django.utils.translation import get_language

from simulator.browser_engine.links import link_to
from simulator.engine import ENGINE_VERSION
from simulator.engine.clock import ns_from_s
from simulator.engine.simulation import Segment
from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Scenario
from simulator.runs.privacy.proxy_names import copy_document
from simulator.runs.runs.creation import branch_comparison, create_comparison
from simulator.runs.runs.playback import Playback, PlaybackLane
from simulator.scenarios.document import Lane, ScenarioDocument, parse, with_config
from simulator.scenarios.home import home
from simulator.scenarios.library import builtin_named
from simulator.scenarios.play import prepare
from simulator.stage import codec

REQUESTS = 4
"""Keep one request in this many, which is enough for a small picture."""

SAMPLES = 4
"""Merge this many samples into one."""

COUNTS = ("sent", "ok", "failed")
"""Sample columns that count events since the previous sample."""

SUMMARY_FIELDS = ("sent", "stable", "latency_ms")
"""The fields of a lane's summary that are included."""


def recorded() -> Playback:
    """The playback (playback.py) of the demonstration, computed by the current engine."""
    chosen = home().demonstration
    document = builtin_named(chosen.scenario)
    return {
        "engine_version": ENGINE_VERSION,
        "scenario": chosen.scenario,
        "until_ns": ns_from_s(chosen.until_s),
        "lanes": [_lane(document, (document.compare or [])[place], ns_from_s(chosen.until_s)) for place in chosen.lanes],
    }


def start(who: Who, at_ns: int = 0, server: str = "") -> Comparison:
    """Create the demonstration as a comparison owned by `who`. With `server`, branch it by crashing that server at `at_ns`."""
    scenario = Scenario.objects.filter(key=home().demonstration.scenario, builtin=True).first()
    if scenario is None:
        raise Mistake("scenario", N_("Scenario not found."), status=404)
    lanes = [{"title": title, "config": config} for title, config in _lanes_of(parse(scenario.document))]
    comparison = create_comparison(copy_document(scenario, who), lanes, who, scenario)
    return branch_comparison(comparison, at_ns, {"kind": "crash", "target": server}, who) if server else comparison


def link() -> str:
    """The demonstration's id on an interactive site."""
    key = home().demonstration.scenario
    document = builtin_named(key)
    lanes = [(title, with_config(document, config)) for title, config in _lanes_of(document)]
    return link_to(document, scenario=key).with_lanes(lanes).encoded()


def _lanes_of(document: ScenarioDocument) -> list[tuple[str, dict[str, object]]]:
    """The title, in the current language, and the changed options of each lane. `document` is the demonstration's scenario."""
    suggested = document.lanes(get_language() or "en")
    return [(suggested[place]["title"], suggested[place]["config"]) for place in home().demonstration.lanes]


def _lane(document: ScenarioDocument, lane: Lane, until_ns: int) -> PlaybackLane:
    playing = prepare(with_config(document, lane.config))
    payloads = list(_payloads(playing.segments(), until_ns))
    summary = playing.summary()
    return {
        "title": lane.model_dump(mode="json", by_alias=True)["title"],
        "system": document.system,
        "duration_ns": playing.plan.duration_ns,
        "window_ns": playing.plan.window_ns,
        "sample_ns": playing.plan.sample_ns * SAMPLES,
        "summary": {name: summary[name] for name in SUMMARY_FIELDS},
        "segments": payloads,
    }


def _payloads(segments: Iterator[Segment], until_ns: int) -> Iterator[bytes]:
    """The payloads up to `until_ns`, uncompressed because the whole file is compressed. Later segments still run, for the summary."""
    for segment in segments:
        if segment.until_ns <= until_ns:
            yield zlib.compress(zlib.decompress(codec.pack(thinned(segment))), 0)


def thinned(segment: Segment) -> Segment:
    """Downsample the requests and samples of a load balancer's segment."""
    tables = dict(segment.tables)
    requests, samples, meta = tables["requests"], tables["samples"], tables["meta"]
    kept = np.asarray(requests["k"]) % REQUESTS == 0
    tables["requests"] = {name: np.asarray(column)[kept] for name, column in requests.items()}
    tables["meta"] = {**meta, "requests": {**meta["requests"], "kept": int(kept.sum()), "stride": meta["requests"]["stride"] * REQUESTS}}
    count = len(samples["t_ns"])
    first = np.arange(0, count, SAMPLES)
    last = np.minimum(first + SAMPLES, count) - 1
    tables["samples"] = {
        name: np.add.reduceat(column, first).astype(column.dtype) if name in COUNTS else np.asarray(column)[last]
        for name, column in samples.items()
    }
    tables["servers"] = {name: np.asarray(column).reshape(count, -1)[last].ravel() for name, column in tables["servers"].items()}
    return replace(segment, tables=tables)
