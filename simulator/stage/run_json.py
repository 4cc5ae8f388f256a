"""A run, a comparison and a system as JSON, in the active language. The server adds ownership, URLs and redaction."""

from collections.abc import Sequence
from functools import cache

from simulator.engine.custom.hot_reload import derived
from simulator.engine.measure import OF_SYSTEM, compared
from simulator.engine.system import find_system
from simulator.reports.declared import unpromised
from simulator.reports.language import get_language, gettext
from simulator.reports.server_names import rename_servers
from simulator.advice.imported import calibration_of, import_rows, import_warnings
from simulator.advice.warnings import lane_warnings, reading_warnings
from simulator.custom_systems.folder import engine_of
from simulator.stage.data import ComparisonData, RunData
from simulator.stage.lane_titles import lane_title
from simulator.stage.limit_note import limit_note
from simulator.stage.run_names import name_changes, names_json, read_named
from simulator.stage.run_reports import TIMELINE, corrections
from simulator.stage.systems import chosen_of, nodes_of, system, with_validation
from simulator.rendering.told import in_language, said, told, told_each, told_summary
from simulator.rendering.words import translated

NOBODYS = {"visibility": "private", "kept": False, "mine": False, "can_act": False}
"""The ownership of what no server stores."""

CHANGE = "change"
"""Where a summary keeps what the Action of a Branch changed."""


def run_json(run: RunData) -> dict:
    """A RUN, as REST, sockets and page data have it."""
    facts, label = find_system(run.document["system"]), lane_title(run.lane_title, run.document["config"])
    named = read_named(run.document)
    label = rename_servers(label, named) if named else label
    unchecked = sorted(unpromised(run.document["system"], run.document["config"], run.summary or {}))
    return {
        "id": str(run.id), "state": run.state, "compiled": None, "unattended": False,
        "title": in_language(run.document["title"]),
        "system": run.document["system"], "seed": run.seed,
        "duration_ns": run.duration_ns, "window_ns": run.window_ns, "sample_ns": run.sample_ns,
        "segments": run.segment_count, "progress_ns": run.progress_ns,
        "parent": run.parent_id and str(run.parent_id), "branch_at_ns": run.branch_at_ns,
        "journal": run.journal, "actions": run.document["actions"], "config": run.document["config"],
        "positions": run.document.get("positions"), "calibration": calibration_of(run.document), "import_report": import_rows(run.document),
        "nodes": nodes_of(run.document), "chosen": told_each(chosen_of(run.document)),
        "comparison": run.comparison_id and str(run.comparison_id), "lane": run.lane,
        "lane_title": run.lane_title, **({"lane_label": label} if label != run.lane_title else {}),
        "digest": run.digest or None, "summary": name_changes(summary(run), named), "error": told(run.error) or None,
        "engine_version": run.engine_version, "outdated": run.engine_version != engine_of(run.document), "older": older(run), "change": change(run),
        **({"unpromised": unchecked} if unchecked else {}), **({"names": names_json(named)} if named else {}),
        **NOBODYS, "recorded": facts is not None and facts.replays_program, "created": run.created.isoformat(),
    }


def comparison_json(comparison: ComparisonData, runs: Sequence[dict]) -> dict:
    """A COMPARISON, as REST and page data have it. runs: the RUN of each lane, as the viewer may see it."""
    return {
        "id": str(comparison.id), "title": in_language(comparison.title),
        "parent": comparison.parent_id and str(comparison.parent_id), "branch_at_ns": comparison.branch_at_ns,
        **NOBODYS, "created": comparison.created.isoformat(),
        "warnings": lane_warnings([(run.get("lane_label", run["lane_title"]), run["summary"].get("warnings", [])) for run in runs if run["summary"]]),
    }


def system_json(key: str) -> dict | None:
    """A SYSTEM, or None if there is none with this key."""
    return _system_in(key, get_language()) if system(key) else None


@derived
@cache
def _system_in(key: str, _language: str) -> dict:
    """Cached, because translating takes longer than the rest of a stage's page."""
    return with_validation(translated(system(key)))


def older(run: RunData) -> dict | None:
    """What an older engine had made of the same, as JSON; None where none had: {"engine_version", "digest", "same": whether today's
    Trace is the same, null where that is not known, "measures": its numbers beside today's, once there are some}."""
    if run.older is None:
        return None
    return {"engine_version": run.older["engine_version"], "digest": run.older["digest"], "same": run.older.get("same"),
            "measures": _rows(run, run.older["summary"], run.summary) if run.older["summary"] and run.summary else []}


def change(run: RunData) -> dict | None:
    """What the Action of a Branch changed, as JSON: {"from_ns", "disturbed", "recovered_ns", see scenarios/action_effect.py, "measures":
    numbers of the time from then on, without the Action and with it, "requests": [{"name", "before", "after": what became of each kind of
    request, where there are several}]}; None where that was not measured."""
    found = (run.summary or {}).get(CHANGE)
    if not found:
        return None
    from simulator.scenarios.action_effect import stored_recovery  # loads NumPy

    return {"from_ns": found["from_ns"], **stored_recovery(found)} | {
        "measures": _effect_rows(run, found["before"], found["after"]), "requests": _kinds(found["before"], found["after"])}


def _effect_rows(run: RunData, before: dict, after: dict) -> list[dict]:
    """Of a system's own metrics, only the counters are measured from the action on. An architecture measures all from then on."""
    facts = None if run.document["system"] == "architecture" else find_system(run.document["system"])
    whole = {measure.at for measure in facts.reporting.measures if measure.at.startswith(OF_SYSTEM) and not measure.grows} if facts else set()
    return [row | {"title": gettext("{title} (final value)").format(title=row["title"])} if row["key"] in whole else row
            for row in _rows(run, before, after)]


def _kinds(before: dict, after: dict) -> list[dict]:
    """The kinds of requests that a system tells apart, by name; [] where all are alike."""
    both = list(zip(before.get("requests", ()), after.get("requests", ()), strict=True))
    return [{"name": old["name"], "before": old, "after": new} for old, new in both] if len(both) > 1 else []


def _rows(run: RunData, before: dict | None, after: dict | None) -> list[dict]:
    facts = find_system(run.document["system"])
    return [row | {"title": gettext(row["title"])} for row in compared(facts.reporting.measures, before, after)] if facts else []


def summary(run: RunData) -> dict | None:
    """The Run's numbers, its sentence in the language in force; None until it has some."""
    found = told_summary(run.summary)
    if not found:
        return found
    reading, calibration = found.get("recording"), calibration_of(run.document)
    of_log = map(said, reading_warnings(reading)) if reading else ()
    warnings = list(dict.fromkeys([*of_log, *import_warnings(run.document), *found.get("warnings", ())]))
    added = {name: value for name, value in (("calibration", calibration), ("warnings", warnings)) if value}
    added |= {"limit_note": note} if (note := limit_note(run.document, found)) else {}
    added |= {name: said(text) for name, text in corrections(run).items()}
    return {name: value for name, value in found.items() if name not in (CHANGE, TIMELINE)} | added
