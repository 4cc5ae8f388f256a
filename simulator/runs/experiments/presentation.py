"""Experiments as JSON, as pages and REST show them; texts in the language in force."""

from uuid import UUID

from django.utils import timezone

from simulator.runs.access import Who, can_change
from simulator.scenarios.proxy_names import drop_names
from simulator.studies.experiment.exports.warnings import grid_warnings
from simulator.runs.privacy.proxy_names import copy_document, show_to
from simulator.runs.privacy.redaction import redact
from simulator.runs.studies.stores.opening import name_task_study
from simulator.studies.experiment.exports.presentation import answer_of, results_json, settings_json, whole_cell_json
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment, ExperimentCell
from simulator.runs.recordings.storage import traffic_of
from simulator.studies.single_flight import SingleFlight
from simulator.advice.imported import calibration_of, import_warnings
from simulator.rendering.told import in_language, said, told, told_reading
from simulator.runs.scheduling.workers import unattended
from simulator.scenarios.document import ScenarioDocument, parse, without_pools
from simulator.studies.experiment.plan import needs_pilot

PARTLY = 100
"""An Experiment of more Cells is summed up only once it is over: to do so takes a moment."""

SMALL_REPLICATIONS, SMALL_CELLS = 2_000, 60
"""The web server sums up an experiment of this size itself; a larger one is a job."""

_answers: SingleFlight[tuple[UUID, int], dict | None] = SingleFlight(4)
"""By experiment and stamp: the stamp decides what is in the database."""

_warnings: SingleFlight[UUID, list] = SingleFlight(64)


def experiment_entry(row: Experiment, who: Who) -> dict:
    """An Experiment as a list shows it."""
    settings = settings_json(row, parse(without_pools(copy_document(row, who))))
    return redact({**settings, "cells_total": row.cells.count()}, row, who) | experiment_status(row, who)


def experiment_status(row: Experiment, who: Who) -> dict:
    """The fields of an entry that need neither its cells nor its parsed scenario."""
    heading = name_task_study(row)
    return redact({
        "id": str(row.pk), "state": row.state, "phase": phase(row), "title": in_language(row.document["title"]),
        "done": row.done, "total": row.total, "compiled": None,
        "unattended": unattended(row),
        "engine_version": row.engine_version, "events": row.events, "requests": row.requests, "seconds": _seconds(row), "stamp": row.stamp,
        "error": told(row.error) or None, "visibility": row.visibility, "mine": can_change(who, row), "created": row.created.isoformat(),
        **({"heading": said(heading)} if heading else {}),
    }, row, who)


def experiment_json(row: Experiment, who: Who, since: int = -1) -> dict:
    """An Experiment whole; of its Cells those that changed after the stamp `since`."""
    if not row.has_configurations:  # its own route has its result
        return experiment_entry(row, who) | {"cells": [], "answer": None, "assumptions": [], "recording": None, "changes": [],
                                             "calibration": calibration_of(row.document), "warnings": import_warnings(row.document)}
    document = parse(copy_document(row, who))
    cells = row.cells.filter(stamp__gt=since).order_by("number").defer("records", "tail")
    answer, reading = answer_json(row, document), told_reading(traffic_of(row.document, row))
    warnings = _warnings.do(row.pk, lambda: grid_warnings(parse(drop_names(row.document)), row.plan))  # for all viewers
    results = results_json(row, document, cells, answer, reading, warnings)
    return experiment_entry(row, who) | redact({"remaining_s": _remaining(row), **results}, row, who)


def phase(row: Experiment) -> str | None:
    """What an unfinished Experiment is at: "warm_up", "replications" or "probes"; None where it is over."""
    if not row.unfinished:
        return None
    if row.plan["kind"] != "grid":
        return "probes"
    return "warm_up" if row.stage == 0 and needs_pilot(row.plan) else "replications"


def cell_json(cell: ExperimentCell, who: Who) -> dict:
    """A Cell with its whole Config, its replications, and the tail of its latencies where it has such."""
    return whole_cell_json(show_to(cell.experiment, who), cell)


def answer_json(row: Experiment, document: ScenarioDocument) -> dict | None:
    """The numbers of an Experiment as a whole; None while a Cell has fewer than two seeds, or many of them are not finished."""
    if row.plan["kind"] == "sizing":
        return web_jobs.call(answer_of, row, small=row.done <= SMALL_REPLICATIONS)
    cells = row.cells.count()
    if row.unfinished and (cells > PARTLY or row.done < 2 * cells):
        return None
    small = row.done <= SMALL_REPLICATIONS and cells <= SMALL_CELLS
    return web_jobs.shared(_answers, (row.pk, row.stamp), answer_of, row, small=small)


def _remaining(row: Experiment) -> float | None:
    """How long it may still take if it goes on as it went so far; None where nothing says so."""
    seconds = _seconds(row)
    if not row.unfinished or not row.done or not seconds:
        return None
    done, total = row.count_progress()
    return round(seconds / row.done * (total - done), 1)


def _seconds(row: Experiment) -> float | None:
    if row.started is None:
        return None
    return round(((row.finished or timezone.now()) - row.started).total_seconds(), 3)
