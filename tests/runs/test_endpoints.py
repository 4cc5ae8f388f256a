"""The endpoints of an imported log become request classes in runs, branches and documents."""

import io
import json
from dataclasses import replace

import pytest

from simulator.engine.clock import S
from simulator.runs.access import Who
from simulator.runs.challenges import guarded
from simulator.runs.models import Recording, Run
from simulator.runs.recordings.storage import described, endpoints_of, inputs_of
from simulator.runs.runs import worker as run_worker
from simulator.runs.runs.creation import create_run
from simulator.runs.runs.exports import import_document
from simulator.scenarios.document import parse
from tests.runs.conftest import CRASH
from tests.runs.files import export_document, store_recording

pytestmark = [pytest.mark.proof, pytest.mark.django_db]
PATHS = ("/", "/orders/7", "/secret")
LOG = "time,work,path\n" + "".join(f"{number / 10},{number % 7 + 1},{PATHS[number % 3]}\n" for number in range(90))


@pytest.fixture
def recording(who: Who) -> Recording:
    """Ninety requests for three endpoints in turn."""
    return store_recording(
        io.BytesIO(LOG.encode()),
        "log.csv",
        {"format": "csv", "time": "time", "demand": "work", "demand_factor": 0.02, "path": "path"},
        "A log",
        who,
    )


def ended(run: Run) -> Run:
    run_worker.execute(run.pk, "task")
    run.refresh_from_db()
    assert run.state == "done"
    return run


def test_imported_log_reports_results_by_endpoint(recording: Recording, who: Who) -> None:
    assert endpoints_of(recording) == ["/", "/orders/{id}", "/secret"]
    run = ended(create_run(described(recording)["document"], who))
    assert [(row["name"], row["sent"]) for row in run.summary["classes"]] == [("/", 30), ("/orders/{id}", 30), ("/secret", 30)]


def test_export_round_trips_and_reveals_only_reported_endpoints(recording: Recording, who: Who, other: Who) -> None:
    document = described(recording)["document"]
    document["config"]["classes"] = [{"endpoint": "/orders/{id}", "priority": 1}, {"name": "rest"}]
    run = ended(create_run(document, who))
    assert [(row["name"], row["sent"]) for row in run.summary["classes"]] == [("/orders/{id}", 30), ("rest", 60)]
    branch = ended(guarded.branch(run, 3 * S, CRASH, who))
    assert [row["sent"] for row in branch.summary["classes"]] == [30, 60] and branch.digest != run.digest
    text = json.dumps(export_document(branch))
    assert "/orders/{id}" in text and "/secret" not in text
    again = ended(import_document(json.loads(text), other))
    assert again.digest == branch.digest and Recording.objects.filter(key=recording.key).count() == 2


def test_export_round_trips_when_recording_key_omits_endpoints(recording: Recording, who: Who, other: Who) -> None:
    document = described(recording)["document"]
    loaded = inputs_of(parse(document))[recording.key]
    key = replace(loaded, endpoint=None, endpoints=()).key
    Recording.objects.filter(pk=recording.pk).update(key=key)
    document["config"] |= {"classes": [], "arrivals": document["config"]["arrivals"] | {"recording": key}}
    run = ended(create_run(document, who))
    again = ended(import_document(json.loads(json.dumps(export_document(run))), other))
    assert again.summary | {"digest": "", "recording": None} == run.summary | {"digest": "", "recording": None}
