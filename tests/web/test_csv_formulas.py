"""An experiment's CSV files escape formulas, and its notebook reads the original values."""

import csv
import io
import sys

import pytest

from simulator.runs.scheduling import task_queue
from tests.web.conftest import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
NAMES = ["=1+1", " @b", "'c"]


@pytest.fixture
def url(visitor, monkeypatch):
    """An experiment over the name of a request class."""
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *arguments, **named: None)
    monkeypatch.setattr("simulator.runs.scheduling.leased_work.announce", lambda *arguments: None)
    made = visitor.post(
        "/api/experiments/",
        {
            "document": DOCUMENT | {"config": DOCUMENT["config"] | {"classes": [{"name": "a"}]}},
            "seeds": 3,
            "duration_s": 4,
            "axes": [{"path": "classes.0.name", "values": NAMES}],
        },
        content_type="application/json",
    )
    assert made.status_code == 201, made.content
    return f"/api/experiments/{made.json()['id']}/"


def rows(response):
    return list(csv.DictReader(io.StringIO(response.content.decode())))


def test_results_escape_axis_values(visitor, url):
    assert [row["classes.0.name"] for row in rows(visitor.get(f"{url}results.csv"))] == ["'=1+1", "' @b", "'c"]


def test_replications_escape_headers_and_cells_but_not_numbers(visitor, url, monkeypatch):
    monkeypatch.setattr("simulator.studies.experiment.exports.tables.replication_rows", lambda row: [[{"=a": "+b", "n": -1.5}]] * 2)
    assert rows(visitor.get(f"{url}replications.csv")) == [{"'=a": "'+b", "n": "-1.5"}] * 2


def test_the_notebook_reads_the_original_values(visitor, url, monkeypatch):
    monkeypatch.setattr("simulator.studies.experiment.exports.tables.replication_rows", lambda row: [[{"=a": "+b"}]])
    monkeypatch.setattr("urllib.request.urlopen", lambda request: io.BytesIO(visitor.get(request.full_url).content))
    monkeypatch.setitem(sys.modules, "pandas", None)
    script = {"__name__": "notebook"}
    exec(visitor.get(f"{url}notebook.py").content.decode(), script)
    assert [row["classes.0.name"] for row in script["cells"]] == NAMES and script["replications"] == [{"=a": "+b"}]
