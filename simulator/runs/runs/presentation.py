"""What is shown of a Run and of its Segments, as JSON."""

from uuid import UUID

from django.utils.translation import gettext

from simulator.engine.measure import compared
from simulator.engine.system import find_system
from simulator.standalone import codec
from simulator.runs.access import Who, can_change, can_see, may_create
from simulator.runs.privacy.redaction import redact
from simulator.runs.models import Run, Segment
from simulator.standalone.custom_systems.folder import engine_of
from simulator.runs.program_runs.storage import is_recorded
from simulator.runs.runs.await_compiler import compiled_share
from simulator.standalone.systems import chosen_of, nodes_of
from simulator.standalone.advice.imported import calibration_of, calibration_warnings
from simulator.standalone.told import in_language, told, told_each, told_summary
from simulator.runs.scheduling.workers import unattended


CHANGE = "change"
"""Where a summary keeps what the Action of a Branch changed."""


def run_json(run: Run, who: Who) -> dict:
    """The Run as REST and sockets send it; texts in the language in force.

    Asks the database nothing but what redaction.py needs, and that once.
    """
    return redact({
        "id": str(run.id), "state": run.state, "compiled": compiled_share(run), "unattended": unattended(run),
        "title": in_language(run.document["title"]),
        "system": run.document["system"], "seed": run.seed,
        "duration_ns": run.duration_ns, "window_ns": run.window_ns, "sample_ns": run.sample_ns,
        "segments": run.segment_count, "progress_ns": run.progress_ns,
        "parent": run.parent_id and str(run.parent_id), "branch_at_ns": run.branch_at_ns,
        "journal": run.journal, "actions": run.document["actions"], "config": run.document["config"],
        "positions": run.document.get("positions"), "calibration": calibration_of(run.document),
        "nodes": nodes_of(run.document), "chosen": told_each(chosen_of(run.document)),
        "comparison": run.comparison_id and str(run.comparison_id), "lane": run.lane, "lane_title": run.lane_title,
        "digest": run.digest or None, "summary": summary(run), "error": told(run.error) or None,
        "engine_version": run.engine_version, "outdated": run.engine_version != engine_of(run.document), "older": older(run), "change": change(run),
        "visibility": run.visibility, "kept": run.kept is not None, "mine": can_change(who, run), "can_act": may_create(who) and can_see(who, run),
        "recorded": is_recorded(run), "created": run.created.isoformat(),
    }, run, who)


def older(run: Run) -> dict | None:
    """What an older engine had made of the same, as JSON; None where none had: {"engine_version", "digest", "same": whether today's
    Trace is the same, null where that is not known, "measures": its numbers beside today's, once there are some}."""
    if run.older is None:
        return None
    return {"engine_version": run.older["engine_version"], "digest": run.older["digest"], "same": run.older.get("same"),
            "measures": _rows(run, run.older["summary"], run.summary) if run.older["summary"] and run.summary else []}


def change(run: Run) -> dict | None:
    """What the Action of a Branch changed, as JSON: {"from_ns", "disturbed", "recovered_ns", see scenarios/action_effect.py, "measures":
    numbers of the time from then on, without the Action and with it, "requests": [{"name", "before", "after": what became of each kind of
    request, where there are several}]}; None where that was not measured."""
    found = (run.summary or {}).get(CHANGE)
    if not found:
        return None
    from simulator.scenarios.action_effect import stored_recovery  # loads NumPy

    return {"from_ns": found["from_ns"], **stored_recovery(found)} | {
        "measures": _rows(run, found["before"], found["after"]), "requests": _kinds(found["before"], found["after"])}


def _kinds(before: dict, after: dict) -> list[dict]:
    """The kinds of requests that a system tells apart, by name; [] where all are alike."""
    both = list(zip(before.get("requests", ()), after.get("requests", ()), strict=True))
    return [{"name": old["name"], "before": old, "after": new} for old, new in both] if len(both) > 1 else []


def _rows(run: Run, before: dict | None, after: dict | None) -> list[dict]:
    facts = find_system(run.document["system"])
    return [row | {"title": gettext(row["title"])} for row in compared(facts.measures, before, after)] if facts else []


def summary(run: Run) -> dict | None:
    """The Run's numbers, its sentence in the language in force; None until it has some."""
    found = told_summary(run.summary)
    if found and (calibration := calibration_of(run.document)):
        found = found | {"calibration": calibration, "warnings": [*found.get("warnings", ()), *calibration_warnings(run.document)]}
    return found and {name: value for name, value in found.items() if name != CHANGE}


def segment_payload(run: Run, number: int) -> bytes | None:
    """The packed Segment, wherever in the lineage it is stored; None where it is not stored (yet)."""
    if not 0 <= number < run.segment_count:
        return None
    return payload_of(run.holder(number), number)


def operations(run: Run) -> list[dict]:
    """Every operation of a protocol's clients, in the order of invocation, as the stored Segments tell."""
    found: dict[int, dict] = {}
    for number in range(run.segment_count):
        found |= {row["id"]: row for row in codec.table(segment_payload(run, number), "operations")}
    return [found[id] for id in sorted(found)]


def payload_of(holder: UUID, number: int) -> bytes | None:
    """The packed Segment `number` stored for the Run `holder` itself."""
    found = Segment.objects.filter(run=holder, number=number).values_list("payload", flat=True).first()
    return None if found is None else bytes(found)
