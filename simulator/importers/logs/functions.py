"""Builds the serverless scenario that replays recorded function invocations under several keep-alive policies."""

import json
import re
from pathlib import Path
from typing import Any

from simulator.engine.clock import MAX_NS, S
from simulator.engine.words import N_
from simulator.importers.logs.vocabulary import FUNCTION, plain
from simulator.scenarios.recordings.recording import Recording

DRAIN_S = 1200
"""The run continues this long after the last invocation ends, so that every fixed keep-alive has expired."""

POLICIES: dict[str, tuple[str, dict[str, float | bool]]] = {
    "none": (N_("No keep-alive"), {"keep_alive_s": 0.0}),
    "fixed_1": (N_("1-minute keep-alive"), {"keep_alive_s": 60.0}),
    "fixed_10": (N_("10-minute keep-alive"), {"keep_alive_s": 600.0}),
    "fixed_20": (N_("20-minute keep-alive"), {"keep_alive_s": 1200.0}),
    "histogram": (N_("Adaptive keep-alive"), {"learns": True}),
}
"""Keep-alive policies by key: the title and the options of the function component."""


def is_function_log(recording: Recording) -> bool:
    """Whether the log records function invocations."""
    mapping = recording.reading.mapping if recording.reading else {}
    return bool(re.search(FUNCTION, plain(str(mapping.get("key") or ""))))


def functions_scenario(recording: Recording) -> dict[str, Any]:
    """A scenario document (for `parse`) with one function per key of `recording` and one lane per policy."""
    document: dict[str, Any] = json.loads(Path(__file__).with_suffix(".json").read_bytes())
    count = 1 if recording.asked is None else len(set(recording.asked.tolist()))
    values = {"name": recording.name[:100], "rows": f"{recording.rows:,}", "functions": f"{count:,}"}
    for part in ("title", "text"):
        document[part] = {language: text.format(**values) for language, text in document[part].items()}
    last_ns = recording.span_ns if recording.demand_ns is None else int((recording.arrival_ns + recording.demand_ns).max())
    document["duration_s"] = min(last_ns // S + 1 + DRAIN_S, MAX_NS // S)
    clients, function = document["config"]["parts"]
    clients["arrivals"]["recording"] = recording.key
    if recording.demand_ns is None:
        function["steps"][0]["time"] = {"law": "exponential", "mean_ms": 1000.0}
    for lane in document["compare"]:
        lane["config"] = policy_config(document, lane.pop("policy"))
    return document


def policy_config(document: dict[str, Any], policy: str) -> dict[str, object]:
    """The config override for one of POLICIES."""
    clients, function = document["config"]["parts"]
    return {"parts": [clients, function | POLICIES[policy][1]]}
