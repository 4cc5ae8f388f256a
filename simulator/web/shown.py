"""What pages, REST and sockets show of the things in the database: JSON, texts in the language in force."""

import logging
from base64 import b64encode
from functools import cache
from typing import Any

from django.urls import reverse
from django.utils.translation import get_language

from simulator.runs import Mistake, access, service
from simulator.standalone import told
from simulator.standalone.advice.changes import comparison_changes
from simulator.standalone.advice.warnings import lane_warnings, scenario_notes
from simulator.runs.models import Comparison, Recording, Run, Scenario
from simulator.runs.recordings.uploads import NO_SETUP, LogSetup
from simulator.standalone.systems import chosen_of, derived, nodes_of, with_validation
from simulator.standalone.words import translated

log = logging.getLogger(__name__)

WITH_PAGE_AT_MOST = 32 * 1024
"""Bytes of a Segment that may travel inside the page."""


def language() -> str:
    """The language in force: "en" or "zh-hans"."""
    return (get_language() or "en").lower()


def systems() -> list[dict]:
    """Every SYSTEM (see pages.py)."""
    return [_system(found["key"], language()) for found in service.systems()]


def system(key: str) -> dict | None:
    """The SYSTEM called `key`; None where there is none."""
    return _system(key, language()) if service.system(key) else None


@derived
@cache
def _system(key: str, _language: str) -> dict:
    """The same for all who read this language, so it is translated once: that takes longer than the rest of a stage's page."""
    found = service.system(key)
    return {**with_validation(translated(found)), "url": reverse("system", args=[key])}


def card(scenario: Scenario, who) -> dict:
    """A CARD (see pages.py)."""
    document = service.parsed(scenario)
    return service.redact({
        "key": scenario.key, **document.told(language()),
        "system": document.system, "system_title": translated(document.facts.title, visible=True),
        "kernel": document.facts.kernel, "nodes": nodes_of(document.document()),
        "chosen": told.told_each(chosen_of(document.document())),
        "seed": document.seed, "duration_s": document.duration_s,
        "builtin": scenario.builtin, "mine": not scenario.builtin and access.can_change(who, scenario),
        "visibility": scenario.visibility, "needs": missing(document, who),
        "recordings": document.recordings(), "config": document.config, "actions": [action.model_dump() for action in document.actions],
        "url": reverse("scenario", args=[scenario.key]),
        "compare_url": f"{reverse('compare-new')}?scenario={scenario.key}",
        "hunt_url": f"{reverse('hunt-new')}?scenario={scenario.key}" if document.facts.properties else None,
        "experiment_url": f"{reverse('experiment-new')}?scenario={scenario.key}" if document.facts.has_experiments else None,
    }, scenario, who)


def cards(rows, who) -> list[dict]:
    """The CARDs of `rows`. A Scenario that a newer version no longer understands is left out, and logged."""
    made = []
    for row in rows:
        try:
            made.append(card(row, who))
        except Mistake as slip:
            log.warning("scenario %s is not understood: %s", row.key, slip)
    return made


def whole_card(scenario: Scenario, who) -> dict:
    """A CARD with "document": the whole Scenario, every default spelled out; its "warnings", and "proxy": its directive report."""
    parsed = service.parsed(scenario)
    document = parsed.document()
    whole = {"document": document, "recording": told.told_reading(service.traffic_of(document, scenario)), **scenario_notes(parsed)}
    return {**card(scenario, who), **service.redact(whole, scenario, who)}


def missing(document, who) -> str | None:
    """The key of the first Recording that a checked document names and `who` may not see; None where all are there."""
    keys = document.recordings()
    rows = Recording.objects.defer("arrays").filter(key__in=keys) if keys else ()
    seen = {row.key for row in rows if access.can_see(who, row)}
    return next((key for key in keys if key not in seen), None)


def run(run: Run, who) -> dict:
    """A RUN (see pages.py)."""
    return {**service.run_json(run, who), "url": reverse("run", args=[run.pk]),
            "scenario": scenario_key(run, who)}


def scenario_key(thing, who) -> str | None:
    """The key of the Scenario that `thing` was made from; None where there is none that `who` may see."""
    scenario = service.known_scenario(thing, who)
    return scenario and scenario.key


def scenario_card(thing, who) -> dict | None:
    """The CARD of that Scenario."""
    scenario = service.known_scenario(thing, who)
    return next(iter(cards([scenario] if scenario else [], who)), None)


def story(run: Run) -> list[dict[str, Any]]:
    """The BEATs (see pages.py) of a Run: none where its seed is not the one that they tell of."""
    told_of = run.document.get("beats") and run.seed == run.document["seed"]
    return service.parsed(run.document).story(language()) if told_of else []


def told_by(run: Run, who) -> dict[str, Any] | None:
    """What a Run itself says of what there is to see: {"text", "watch_for"}. Its scenario may have changed, or be nobody's business."""
    try:
        told = service.parsed(run.document).told(language())
    except Mistake:  # an older version made it, and today's no longer understands it
        return None
    return {name: service.redact(told[name], run, who) for name in ("text", "watch_for")}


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
    payload = service.segment_payload(run, number)
    if payload is None or len(payload) > WITH_PAGE_AT_MOST:
        return None
    return {"number": number, "payload": b64encode(payload).decode()}


def comparison(comparison: Comparison, who) -> dict:
    """A COMPARISON (see pages.py) with its "runs", by lane, their "warnings", and the "changes" to its proxy configuration."""
    runs = [run(lane, who) for lane in sorted(comparison.runs.all(), key=lambda lane: lane.lane)]
    summaries = [(lane["lane_title"], lane["summary"]) for lane in runs]
    warnings = lane_warnings([(title, summary.get("warnings", [])) for title, summary in summaries if summary])
    return {**brief_comparison(comparison, who), "runs": runs, "warnings": warnings, "changes": comparison_changes(summaries)}


def brief_comparison(comparison: Comparison, who) -> dict:
    """A COMPARISON (see pages.py)."""
    return {
        "id": str(comparison.pk), "title": service.redact(told.in_language(comparison.title), comparison, who),
        "parent": str(comparison.parent_id) if comparison.parent_id else None,
        "branch_at_ns": comparison.branch_at_ns, "visibility": comparison.visibility, "kept": comparison.kept is not None,
        "mine": access.can_change(who, comparison),
        "can_act": access.may_create(who) and access.can_see(who, comparison),
        "created": comparison.created.isoformat(), "url": reverse("compare", args=[comparison.pk]),
    }


def recording(recording: Recording, who) -> dict:
    """A RECORDING (see pages.py)."""
    return {
        "key": recording.key, "name": recording.name, "rows": recording.rows, "span_ns": recording.span_ns,
        "demand": recording.demand, "mean_demand_ms": (recording.figures.get("demand") or {}).get("mean_ms"),
        "endpoints": service.endpoints_of(recording),
        "warnings": [told.told(warning) for warning in recording.warnings],
        "refused_total": recording.refused_total, "visibility": recording.visibility,
        "mine": access.can_change(who, recording), "created": recording.created.isoformat(),
        "url": reverse("recording", args=[recording.key]),
    }


def whole_recording(row: Recording, who) -> dict:
    """A RECORDING with "preview" (its figures) and "document" (a Scenario that replays it)."""
    found = service.described(row)
    found["preview"]["reading"] = told.told_reading(found["preview"]["reading"])
    return {**recording(row, who), **found}


def preview(file, mapping: dict | None, who, servers: int | None = None, setup: LogSetup = NO_SETUP) -> dict:
    """What an uploaded file holds, without keeping it."""
    return service.preview_recording(file, file.name, mapping, who, servers, setup)
