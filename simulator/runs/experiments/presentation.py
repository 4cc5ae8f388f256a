"""Experiments as JSON, as pages and REST show them; texts in the language in force."""

from functools import partial
from uuid import UUID

from django.utils import timezone
from django.utils.translation import gettext

from simulator.engine.clock import MS, ns_from_s
from simulator.judges.tail import unpacked
from simulator.runs.scheduling import compiler
from simulator.runs.access import Who, can_change
from simulator.runs.advice.changes import experiment_changes
from simulator.runs.advice.warnings import grid_warnings
from simulator.runs.privacy.redaction import redact
from simulator.runs.experiments.kinds import ExperimentKind, kind_of
from simulator.runs.experiments.questions import is_question
from simulator.runs.experiments.stages import phase, probes
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment, ExperimentCell
from simulator.runs.recordings.storage import traffic_of
from simulator.runs.deduplication.single_flight import SingleFlight
from simulator.runs.advice.guesses import guess_warnings
from simulator.runs.advice.imported import calibration_of, calibration_warnings
from simulator.runs.told import in_language, said, told, told_reading, with_log_warnings
from simulator.runs.scheduling.workers import unattended
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.experiments import sizing
from simulator.scenarios.experiments.axes import label_of, title_of
from simulator.scenarios.experiments.cell import estimate
from simulator.scenarios.experiments.plan import cell_document, load_axis, needs_pilot
from simulator.scenarios.experiments.prediction_interval import widened, widening
from simulator.scenarios.experiments.server_groups import pool_size
from simulator.scenarios.questions.plan import title as question_title

PARTLY = 100
"""An Experiment of more Cells is summed up only once it is over: to do so takes a moment."""

SMALL_REPLICATIONS, SMALL_CELLS = 2_000, 60
"""The web server sums up an experiment of this size itself; a larger one is a job."""

_answers: SingleFlight[tuple[UUID, int], tuple | None] = SingleFlight(4)
"""By experiment and stamp: the stamp decides what is in the database."""

_warnings: SingleFlight[UUID, list] = SingleFlight(64)


def experiment_entry(row: Experiment, who: Who) -> dict:
    """An Experiment as a list shows it."""
    document, plan = parse(row.document), row.plan
    return redact({
        "id": str(row.pk), "state": row.state, "phase": phase(row), "kind": plan["kind"], "title": in_language(row.document["title"]),
        "system": row.document["system"], "config": row.document["config"], "duration_ns": ns_from_s(row.document["duration_s"]),
        "warm_up_s": plan["warm_up_s"], "first_seed": plan["first_seed"], "seeds": plan["seeds"],
        "axes": axes_json(document, plan), "sizing": plan["sizing"], "objective": row.document.get("objective"),
        "cells_total": row.cells.count(), "done": row.done, "total": row.total, "compiled": _compiled(row),
        "unattended": unattended(row),
        "engine_version": row.engine_version, "events": row.events, "requests": row.requests, "seconds": _seconds(row), "stamp": row.stamp,
        "error": told(row.error) or None, "visibility": row.visibility, "mine": can_change(who, row), "created": row.created.isoformat(),
        **({"heading": said(question_title(plan["question"]))} if is_question(row) else {}),
    }, row, who)


def _compiled(row: Experiment) -> float | None:
    """How much is compiled of what `row` waits for, from 0 to 1; None where it waits for nothing of that kind."""
    waits = row.unfinished and row.chunks.filter(done=False, lease_until=compiler.WAITING).exists()
    return compiler.done() if waits else None


def experiment_json(row: Experiment, who: Who, since: int = -1) -> dict:
    """An Experiment whole; of its Cells those that changed after the stamp `since`."""
    if is_question(row):  # question_results.py has its answer
        return experiment_entry(row, who) | {"cells": [], "answer": None, "assumptions": [], "recording": None, "changes": [],
                                             "calibration": calibration_of(row.document), "warnings": calibration_warnings(row.document)}
    document = parse(row.document)
    kind = kind_of(document)
    cells = row.cells.filter(stamp__gt=since).order_by("number").defer("records", "tail")
    answer, reading = answer_json(row, document), told_reading(traffic_of(row.document, row))
    warnings = _warnings.do(row.pk, partial(grid_warnings, document, row.plan))
    return experiment_entry(row, who) | redact({
        "remaining_s": _remaining(row), **kind.experiment_fields(row, document),
        "cells": [_cell(cell, row, document, kind) for cell in cells], "answer": answer,
        "assumptions": [sentence.say(gettext) for sentence in kind.assumptions(row, document)],
        "recording": reading, "calibration": calibration_of(row.document),
        "warnings": with_log_warnings(reading, [*calibration_warnings(row.document), *guess_warnings(document), *map(said, warnings)]),
        "changes": experiment_changes(row, document, answer),
    }, row, who)


def cell_json(cell: ExperimentCell) -> dict:
    """A Cell with its whole Config, its replications, and the tail of its latencies where it has such."""
    row = cell.experiment
    whole = parse(row.document)
    document = cell_document(whole, row.plan, tuple(cell.at), cell.servers)
    kind = kind_of(whole)
    found = _cell(cell, row, whole, kind) | {"config": document.config, "actions": [action.model_dump() for action in document.actions]}
    return found | kind.cell_details(cell)


def axes_json(document: ScenarioDocument, plan: dict) -> list[dict]:
    """The axes with what they and their values are called."""
    load, kind = load_axis(document, plan), kind_of(document)
    return [{
        "path": axis["path"], "title": title_of(document, axis["path"]).say(gettext), "unit": kind.axis_unit(document, axis["path"]), "load": number == load,
        "values": [{"value": value, "label": label_of(document, axis["path"], value).say(gettext), **kind.value_fields(document, axis["path"], value)}
                   for value in axis["values"]],
    } for number, axis in enumerate(plan["axes"])]


def answer_json(row: Experiment, document: ScenarioDocument) -> dict | None:
    """What an Experiment says as a whole; None while a Cell has fewer than two seeds, or many of them are not finished."""
    if row.plan["kind"] == "sizing":
        return web_jobs.call(_sized, row, document) if row.done > SMALL_REPLICATIONS else _sized(row, document)
    cells = row.cells.count()
    if row.unfinished and (cells > PARTLY or row.done < 2 * cells):
        return None
    if row.done > SMALL_REPLICATIONS or cells > SMALL_CELLS:
        found = web_jobs.shared(_answers, (row.pk, row.stamp), _answer, row)
    else:
        found = _answers.do((row.pk, row.stamp), partial(_answer, row))
    if found is None:
        return None
    sentences = {measure: sentence.say(gettext) for measure, sentence in found[1].items()}
    return {**found[0], "sentence": next(iter(sentences.values()), ""), "sentences": sentences}


def _answer(row: Experiment) -> tuple | None:
    """(ANSWER, its sentences by the measure that they are about) of a grid."""
    cells = list(row.cells.order_by("number").values("facts"))
    if any(cell["facts"] is None or cell["facts"]["done"] < 2 for cell in cells):
        return None
    document = parse(row.document)
    return kind_of(document).conclusion(row, document)


def _sized(row: Experiment, document: ScenarioDocument) -> dict:
    known = probes(row)
    found = sizing.sizes(row.plan, known)
    pools = [pool_size(document, row.plan, size["at"], size["servers"]) for size in found]
    rows = [{**size, **({"pool": pool} if pool else {}), "said": sizing.said(row.plan, size, pool).say(gettext),
             "probes": [_probe(one, known[tuple(size["at"])], row) for one in size["probes"]]}
            for size, pool in zip(found, pools, strict=True)]
    return {"sizes": rows, "sentence": sizing.sentence(document, row.plan, found).say(gettext)}


def _probe(probe: dict, known: dict, row: Experiment) -> dict:
    """A probe with its Cell, the share answered in time, and the latency that the share asked for stays below, failed requests being endless."""
    records = known[probe["servers"]]["records"]
    tail = unpacked(bytes(row.cells.values_list("tail", flat=True).get(number=known[probe["servers"]]["number"])))
    stable = bool(records) and all(record["stable"] for record in records)
    limit = tail.quantile(row.plan["sizing"]["percentile"], sum(record["failed"] for record in records)) if stable else None
    return {**probe, "cell": known[probe["servers"]]["number"], "share": widened(estimate([record["within"] for record in records]), widening(records)),
            "percentile_ms": None if limit is None else limit / MS}


def _cell(cell: ExperimentCell, row: Experiment, document: ScenarioDocument, kind: ExperimentKind) -> dict:
    found = {"number": cell.number, "at": cell.at, "stamp": cell.stamp, "done": cell.facts["done"] if cell.facts else 0, "seeds": row.plan["seeds"]}
    return found | kind.cell_fields(row, document, cell)


def _remaining(row: Experiment) -> float | None:
    """How long it may still take if it goes on as it went so far; None where nothing says so."""
    seconds = _seconds(row)
    if not row.unfinished or not row.done or not seconds or _compiled(row) is not None:
        return None
    left = row.total - row.done
    if row.plan["kind"] == "sizing":
        left = web_jobs.call(_probes_left, row) if row.done > SMALL_REPLICATIONS else _probes_left(row)
    return round(seconds / row.done * left, 1)


def _probes_left(row: Experiment) -> int:
    return sizing.remaining(row.plan, needs_pilot(row.plan), probes(row))


def _seconds(row: Experiment) -> float | None:
    if row.started is None:
        return None
    return round(((row.finished or timezone.now()) - row.started).total_seconds(), 3)
