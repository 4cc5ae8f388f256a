"""The verdict of a study, from the browser's engine and from the local runner."""

import csv
import io
import re

import pytest

from simulator.browser_engine.studies.computation import LIMITS
from simulator.python_api.job import Job
from simulator.python_api.studies import run_job
from simulator.studies.registry import load_study
from tests.studies.cases import CASES, show


def start_study(worker, case):
    key, document, request = CASES[case]
    return worker.ask("POST", "studies/", {"study": key, "document": document.document(), "request": request})


def finish_study(worker, study):
    while study["state"] == "running":
        study = worker.ask("POST", f"studies/{study['id']}/advance/")
    assert (study["state"], study["error"], study["done"]) == ("done", None, study["total"])
    return study


def compute_in_browser(worker, case):
    """It concludes from the plan and the results, as a server's client does."""
    key, document, _request = CASES[case]
    sent = worker.ask("GET", f"studies/{finish_study(worker, start_study(worker, case))['id']}/results/")
    study = load_study(key)(document, sent["plan"])
    return show(study.conclude(study.load(sent["results"])))


def compute_locally(case):
    """With the browser's limits."""
    key, document, request = CASES[case]
    kind = load_study(key)
    job = Job(kind, document, request, {})
    job.study = kind(document, kind.make_plan(document, request, {}, LIMITS))
    return show(run_job(job, jobs=1))


def assert_same_cells(text, expected):
    """Compares two CSV files. The logarithms behind a percentile may differ in the last digit between platforms."""

    def read_field(field):
        return float(field) if re.fullmatch(r"[\d.]+(e-\d+)?", field) else field

    def read_fields(table):
        return [read_field(field) for line in csv.reader(io.StringIO(table)) for field in line]

    assert read_fields(text) == pytest.approx(read_fields(expected), rel=1e-9)
