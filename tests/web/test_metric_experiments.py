"""Experiments on system-specific metrics: in workers, over REST, on the page without JavaScript, and in exports."""

import csv
import io
import json
import re
from datetime import timedelta
from statistics import fmean

import pytest
from django.utils import timezone

from simulator.runs.models import Experiment, Run
from simulator.runs.scheduling import leased_work
from simulator.scenarios.document import parse, with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import simulate
from simulator.studies.experiment import metric_replication
from tests.runs.study_steps import step_experiment
from tests.web.parquet import columns_of
from tests.web.test_experiments import finish, post, steps  # noqa: F401
from tests.web.test_schemathesis import CHECKS, loaded

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
DOCUMENT = builtin()["mapreduce-two-attempts"].document()
AXES = [{"path": "faulty", "values": ["none", "output_is_not_renamed"]}, {"path": "slowness", "values": [5, 6]}]
OF_LOAD = re.compile(r"latenc|warm.up|stab(le|ility)|sizing|goodput|served", re.IGNORECASE)


@pytest.fixture
def begun(visitor) -> str:
    """The URL of the visitor's Experiment, before any of it is computed."""
    made = post(visitor, "/api/experiments/", {"document": DOCUMENT, "axes": AXES, "seeds": 3})
    assert made.status_code == 201, made.json()
    return f"/api/experiments/{made.json()['id']}/"


@pytest.fixture
def done(begun) -> str:
    """The same Experiment, finished."""
    finish(Experiment.objects.get().pk)
    return begun


def rows_of(client, url: str) -> list[dict]:
    """The rows of a CSV file."""
    return list(csv.DictReader(io.StringIO(client.get(url).content.decode())))


@pytest.mark.proof
def test_a_cell_is_the_mean_of_the_runs_of_its_seeds(visitor, done):
    said = visitor.get(done).json()
    runs = [simulate(with_config(parse(DOCUMENT), {"slowness": 6}), seed) for seed in (1, 2, 3)]
    assert (said["state"], said["done"], said["total"], said["compared"]) == ("done", 12, 12, 0)
    assert said["metrics"][0] == {"key": "job_s", "title": "Job duration", "unit": "s", "better": -1}
    assert said["cells"][1]["metrics"]["job_s"]["mean"] == pytest.approx(fmean(run["metrics"][0]["value"] for run in runs))
    assert [cell["broken"] for cell in said["cells"]] == [0, 0, 3, 3] and said["answer"]["broken"] == 6
    assert "Planted bug = output_is_not_renamed violates " in said["answer"]["sentence"]
    assert list(said["answer"]["sentences"]) == [metric["key"] for metric in said["metrics"]]
    assert not OF_LOAD.search(json.dumps([said["cells"], said["answer"], said["assumptions"]]))


@pytest.mark.proof
def test_responses_match_schema(visitor, begun):
    key, cookies = Experiment.objects.get().pk, {name: cookie.value for name, cookie in visitor.cookies.items()}
    for _state in ("begun", "done"):
        for path, more in (("", {}), ("cells/{number}/", {"number": 2})):
            case = loaded()["/api/experiments/{id}/" + path]["GET"].Case(path_parameters={"id": str(key), **more})
            assert case.call_and_validate(cookies=cookies, checks=CHECKS).status_code == 200
        finish(key)


@pytest.mark.proof
def test_cell_opens_as_run_at_invariant_violation(visitor, done):
    cell = visitor.get(f"{done}cells/2/").json()
    made = post(visitor, f"{done}cells/2/run/", {}).json()
    run = Run.objects.get(pk=made["run"]["id"])
    breach = simulate(parse(run.document), run.seed)["breaches"][0]
    assert run.seed == cell["worst"]["seed"] and made["url"].endswith(f"?t={breach['at_ns'] / 1e9:.9f}")
    assert breach["property"] in [breach["property"] for breach in cell["breaches"]]
    assert "?t=" not in post(visitor, f"{done}cells/0/run/", {"seed": 2}).json()["url"]


@pytest.mark.proof
def test_table_columns_are_the_same_before_and_after_completion(visitor, begun):
    def columns() -> list[list[str]]:
        return [list(columns_of(visitor.get(f"{begun}{name}.parquet").content)) for name in ("results", "replications")]

    before = columns()
    finish(Experiment.objects.get().pk)
    cells, seeds = rows_of(visitor, f"{begun}results.csv"), rows_of(visitor, f"{begun}replications.csv")
    assert before == columns() == [list(cells[0]), list(seeds[0])] and not OF_LOAD.search(str(before))
    assert float(cells[0]["metrics.job_s"]) == pytest.approx(fmean(float(row["metrics.job_s"]) for row in seeds[:3]))
    assert [row["broken_seeds"] for row in cells] == ["0", "0", "3", "3"]
    assert [bool(row["breaches"]) for row in seeds] == [False] * 6 + [True] * 6


@pytest.mark.proof
def test_resubmitted_export_reproduces_results(visitor, done):
    export = visitor.get(f"{done}results.json").json()
    again = post(visitor, "/api/experiments/", {"document": export["document"], **export["plan"]}).json()["id"]
    finish(again)
    assert export["format"] == "distviz-experiment/1"
    assert rows_of(visitor, f"/api/experiments/{again}/results.csv") == rows_of(visitor, f"{done}results.csv")


@pytest.mark.proof
def test_report_and_page_show_metrics_without_load_terms(visitor, begun):
    assert "result is shown once" in visitor.get(f"{begun}report.html").content.decode()
    finish(Experiment.objects.get().pk)
    mean = visitor.get(begun).json()["cells"][0]["metrics"]["job_s"]["mean"]
    report = visitor.get(f"{begun}report.html").content.decode().partition("<body>")[2].partition("Modelled")[0]
    page = visitor.get(begun.removeprefix("/api")).content.decode().partition("<noscript>\n")[2].partition("</noscript>")[0]
    assert f"{mean:.1f}" in report and "Paired differences" in report and "<svg" in report
    assert f"{mean:.1f}" in page and "Job duration" in page
    assert not OF_LOAD.search(re.sub("<[^>]*>", " ", report + page))


def test_sizing_is_rejected_with_a_message(visitor):
    refused = post(visitor, "/api/experiments/", {"document": DOCUMENT, "kind": "sizing"})
    assert (refused.status_code, refused.json()["field"]) == (400, "kind") and "has no request load" in refused.json()["error"]


def test_too_many_events_are_refused(visitor):
    axes = [{"path": "splits", "values": [90_000, 100_000]}]
    refused = post(visitor, "/api/experiments/", {"document": DOCUMENT, "axes": axes, "seeds": 1000})
    assert refused.status_code == 413 and "events" in refused.json()["error"]


def test_replication_renews_lease_and_stops_when_cancelled(visitor, begun, monkeypatch):
    monkeypatch.setattr(leased_work, "HEARTBEAT_S", 0)
    experiment, record, kept = Experiment.objects.get(), metric_replication.record, []

    def slowly(document, seed, beat):
        def lived() -> None:
            experiment.chunks.update(lease_until=timezone.now() - timedelta(hours=1))
            if len(kept) == 5:
                post(visitor, f"{begun}cancel/", {})
            beat()
            kept.append(experiment.chunks.get().lease_until > timezone.now())

        return record(document, seed, lived)

    monkeypatch.setattr(metric_replication, "record", slowly)
    step_experiment(experiment.pk, experiment.generation)
    experiment.refresh_from_db()
    assert kept == [True] * 5 and (experiment.state, experiment.done) == ("cancelled", 0)
