"""What pages and REST show of Experiments: JSON, texts in the language in force.

EXPERIMENT: as runs/experiments/presentation.py gives it, with "url" and "scenario" (key or null); ENTRY: the same without "cells", "answer" and
"assumptions"; CELL: one of its "cells"; WHOLE_CELL: with "config", "actions", "tail" and "replications". shapes.py
says what is in them.
"""

from collections.abc import Iterable

import orjson
from django.urls import reverse
from django.utils.translation import gettext

from simulator.runs.experiments.creation import proposed_experiment, run_cell
from simulator.runs.experiments.presentation import cell_json, experiment_entry, experiment_json, experiment_status
from simulator.runs.privacy.redaction import redact
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Experiment, ExperimentCell
from simulator.web import shown
from simulator.web.experiments.question_serializers import TaskExperiment

S = 1_000_000_000
SMALL_DOCUMENT = 16 * 1024


def experiment(row: Experiment, who, since: int = -1) -> dict:
    """An EXPERIMENT; of its Cells those that changed after the stamp `since`."""
    return experiment_json(row, who, since) | _beside(row, who)


def entry(row: Experiment, who) -> dict:
    """An ENTRY."""
    return experiment_entry(row, who) | _beside(row, who)


def task_entry(row: Experiment, who, report) -> dict:
    """The fields of a TaskExperiment: what the route of a TaskStudy shows besides its result."""
    found = experiment_status(row, who) | {"url": reverse("experiment", args=[row.pk]), "report": report}
    return {name: found[name] for name in TaskExperiment().fields}


def entries(rows: Iterable[Experiment], who) -> list[dict]:
    """The ENTRYs of `rows`. One of a system or a strategy that is not there any more is left out, and logged."""
    return shown.readable(rows, lambda row: entry(row, who))


def cell(row: ExperimentCell, who) -> dict:
    """A WHOLE_CELL."""
    return redact(cell_json(row, who), row.experiment, who)


def proposal(document: dict, who) -> dict:
    """What a form begins with. It validates the document once for each choice of each option, so a large one is a job."""
    return web_jobs.call(_proposal, document, who, small=len(orjson.dumps(document)) <= SMALL_DOCUMENT)


def _proposal(document: dict, who) -> dict:
    made = proposed_experiment(document, who)
    return {**made, "paths": [_path(option) for option in made["paths"]]}


def ran(row: ExperimentCell, who, seed: int | None = None) -> dict:
    """A new Run of a Cell: {"run": RUN, "url" of its stage at the Cell's worst moment}."""
    run, at_ns = run_cell(row, who, seed)
    url = reverse("run", args=[run.pk])
    return {"run": shown.run(run, who), "url": url if at_ns is None else f"{url}?t={at_ns / S:.9f}"}


def _path(option: dict) -> dict:
    choices = option["choices"] and [{**choice, "label": choice["label"].say(gettext)} for choice in option["choices"]]
    return {**option, "title": option["title"].say(gettext), "choices": choices}


def _beside(row: Experiment, who) -> dict:
    return {"url": reverse("experiment", args=[row.pk]), "scenario": shown.scenario_key(row, who)}
