"""What pages, REST and sockets show of the things in the database: JSON, texts in the language in force."""

import logging
from base64 import b64encode
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from django.urls import reverse
from django.utils.translation import get_language

from simulator.runs import Mistake, access, shelf
from simulator.runs.privacy import redaction
from simulator.runs.privacy.proxy_names import copy_document, show_to
from simulator.runs.recordings.storage import described, endpoints_of, traffic_of
from simulator.runs.recordings.uploads import preview_recording
from simulator.runs.runs.presentation import run_json, segment_payload
from simulator.stage import systems as stage_systems
from simulator.rendering import told
from simulator.advice.changes import comparison_changes
from simulator.advice.warnings import scenario_notes
from simulator.runs.models import Comparison, Recording, Run, Scenario
from simulator.runs.revisions import revision_of
from simulator.runs.recordings.uploads import NO_SETUP, LogSetup
from simulator.stage.systems import chosen_of, nodes_of
from simulator.runs.runs import timelines
from simulator.runs.runs.presentation import ownership
from simulator.stage.page_data import Viewer
from simulator.stage.run_json import comparison_json, system_json
from simulator.stage.run_reports import report_of
from simulator.rendering.words import translated


log = logging.getLogger(__name__)

RECORDINGS_SHOWN = 200

WITH_PAGE_AT_MOST = 32 * 1024
"""Bytes of a Segment that may travel inside the page."""


def language() -> str:
    """The language in force: "en" or "zh-hans"."""
    return (get_language() or "en").lower()


def systems() -> list[dict]:
    """Every SYSTEM (see pages.py)."""
    return [system(found["key"]) for found in stage_systems.systems()]


def system(key: str) -> dict | None:
    """The SYSTEM called `key`; None where there is none."""
    found = system_json(key)
    return found and {**found, "url": reverse("system", args=[key])}


def card(scenario: Scenario, who) -> dict:
    """A CARD (see pages.py)."""
    document = shelf.parse_first_pool(scenario)
    recordings = sorted({*document.recordings(), *shelf.list_other_recordings(scenario)})
    return redaction.redact({
        "key": scenario.key, **document.told(language()),
        "system": document.system, "system_title": translated(document.facts.title, visible=True),
        "kernel": document.facts.kernel, "nodes": nodes_of(document.document()),
        "chosen": told.told_each(chosen_of(document.document())),
        "seed": document.seed, "duration_s": document.duration_s,
        "builtin": scenario.builtin, "mine": not scenario.builtin and access.can_change(who, scenario),
        "visibility": scenario.visibility, "needs": missing(document, who),
        "recordings": recordings, "config": document.config, "actions": [action.model_dump() for action in document.actions],
        "url": reverse("scenario", args=[scenario.key]),
        "compare_url": f"{reverse('compare-new')}?scenario={scenario.key}",
        "hunt_url": f"{reverse('hunt-new')}?scenario={scenario.key}" if document.facts.actors.properties else None,
        "experiment_url": f"{reverse('experiment-new')}?scenario={scenario.key}" if document.facts.has_experiments else None,
    }, scenario, who)


def readable(rows: Iterable, show: Callable[..., dict]) -> list[dict]:
    """`show` of each row. A row that can no longer be read, such as one of a custom system that is gone, is left out and logged."""
    made = []
    for row in rows:
        try:
            made.append(show(row))
        except Mistake as error:
            log.warning("%s %s was omitted from a list: %s", type(row).__name__, getattr(row, "key", row.pk), error)
    return made


def cards(rows, who) -> list[dict]:
    """The CARDs of the `readable` rows."""
    return readable(rows, lambda row: card(row, who))


def whole_card(scenario: Scenario, who) -> dict:
    """A CARD with "document": the whole Scenario, every default spelled out; its "warnings", and "proxy": its directive report."""
    parsed = shelf.parsed(copy_document(scenario, who))
    document = parsed.document()
    whole = {"document": document, "recording": told.told_reading(traffic_of(document, scenario)), **scenario_notes(parsed)}
    brief = card(scenario, who)
    return {**brief, **redaction.redact(whole, scenario, who), "revision": revision_of(scenario.document) if brief["mine"] else None}


def missing(document, who) -> str | None:
    """The key of the first Recording that a checked document names and `who` may not see; None where all are there."""
    keys = document.recordings()
    rows = Recording.objects.defer("arrays").filter(key__in=keys) if keys else ()
    seen = {row.key for row in rows if access.can_see(who, row)}
    return next((key for key in keys if key not in seen), None)


def run(run: Run, who) -> dict:
    """A RUN (see pages.py)."""
    return {**run_json(run, who), "url": reverse("run", args=[run.pk]),
            "scenario": scenario_key(run, who)}


def scenario_key(thing, who) -> str | None:
    """The key of the Scenario that `thing` was made from; None where there is none that `who` may see."""
    scenario = redaction.known_scenario(thing, who)
    return scenario and scenario.key


def scenario_card(thing, who) -> dict | None:
    """The CARD of that Scenario."""
    scenario = redaction.known_scenario(thing, who)
    return next(iter(cards([scenario] if scenario else [], who)), None)


def segments(run: Run) -> list[dict]:
    """Where each stored Segment of a Run lies, the shared ones included."""
    return [{
        "number": number, "from_ns": number * run.window_ns,
        "until_ns": min((number + 1) * run.window_ns, run.duration_ns),
        "url": reverse("api-segment", args=[run.pk, number]),
    } for number in range(run.segment_count)]


def first_segment(run: Run, t_ns: int) -> dict[str, Any] | None:
    """The Segment that a stage opened at `t_ns` shows first, as a SEGMENT (see pages.py): it need not be asked for. None where
    it is not there yet, or so long that the page would wait for it."""
    number = min(t_ns, run.duration_ns - 1) // run.window_ns
    payload = segment_payload(run, number)
    if payload is None or len(payload) > WITH_PAGE_AT_MOST:
        return None
    return {"number": number, "payload": b64encode(payload).decode()}


def comparison(comparison: Comparison, who) -> dict:
    """A COMPARISON (see pages.py) with its "runs", by lane, their "warnings", and the "changes" to its proxy configuration."""
    runs = [run(lane, who) for lane in sorted(comparison.runs.all(), key=lambda lane: lane.lane)]
    summaries = [(lane["lane_title"], lane["summary"]) for lane in runs]
    return {**brief_comparison(comparison, who, runs), "runs": runs, "changes": comparison_changes(summaries)}


def brief_comparison(comparison: Comparison, who, runs: Sequence[dict] = ()) -> dict:
    """A COMPARISON (see pages.py) whose lanes are the RUNs `runs`."""
    found = comparison_json(comparison, runs)
    return found | ownership(comparison, who) | {
        "title": redaction.redact(found["title"], comparison, who), "url": reverse("compare", args=[comparison.pk])}


class Visitor(Viewer):
    """`who` as the viewer of stored runs."""

    def __init__(self, who):
        self.who = who

    def run(self, row: Run) -> dict:
        """See Viewer."""
        return run(row, self.who)

    def comparison(self, row: Comparison, runs: Sequence[dict]) -> dict:
        """See Viewer."""
        return brief_comparison(row, self.who, runs)

    def report(self, rows: Sequence[Run]) -> dict | None:
        """See Viewer."""
        for row in rows:
            timelines.complete(row)
        return self.stored_report(rows)

    def stored_report(self, rows: Sequence[Run]) -> dict | None:
        """The report from what is stored. `report` first simulates a run of an earlier release again, which may take minutes."""
        report = report_of([show_to(row, self.who) for row in rows], [self.run(row) for row in rows])
        return report.document() if report else None

    def redact(self, value, item):
        """See Viewer."""
        return redaction.redact(value, item, self.who)


def recording(recording: Recording, who) -> dict:
    """A RECORDING (see pages.py)."""
    return {
        "key": recording.key, "name": recording.name, "rows": recording.rows, "span_ns": recording.span_ns,
        "demand": recording.demand, "mean_demand_ms": (recording.figures.get("demand") or {}).get("mean_ms"),
        "endpoints": endpoints_of(recording),
        "warnings": [told.told(warning) for warning in recording.warnings],
        "refused_total": recording.refused_total, "visibility": recording.visibility,
        "mine": access.can_change(who, recording), "created": recording.created.isoformat(),
        "url": reverse("recording", args=[recording.key]),
    }


def recordings(who) -> list[dict]:
    """The newest RECORDINGs that a page may offer to `who`."""
    rows = access.visible(who, Recording.objects.defer("arrays").order_by("-created"))[:RECORDINGS_SHOWN]
    return [recording(row, who) for row in rows]


def whole_recording(row: Recording, who) -> dict:
    """A RECORDING with "preview" (its figures) and "document" (a Scenario that replays it)."""
    found = described(row)
    found["preview"]["reading"] = told.told_reading(found["preview"]["reading"])
    return {**recording(row, who), **found}


def preview(file, mapping: dict | None, who, servers: int | None = None, setup: LogSetup = NO_SETUP) -> dict:
    """What an uploaded file holds, without keeping it."""
    return preview_recording(file, file.name, mapping, who, servers, setup)
