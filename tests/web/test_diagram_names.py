"""A run of a diagram with unusual names is exported with its names intact."""

import csv
import io
import json
import re

import pytest

from simulator.judges.telling.shiviz import PARSER
from simulator.runs.models import Run, State
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from tests.systems.architecture.unusual_names import NAMES, scenario

pytestmark = pytest.mark.proof


@pytest.mark.django_db
def test_run_with_faults_is_exported_with_its_names(visitor):
    made = visitor.post("/api/runs/", {"document": scenario()}, content_type="application/json").json()
    Run.objects.filter(pk=made["id"]).update(state=State.DONE, summary=simulate(parse(scenario()), 1))

    def exported(name):
        response = visitor.get(f"/api/runs/{made['id']}/{name}")
        assert response.status_code == 200, name
        return response.getvalue().decode("utf-8-sig")

    instances = {f"{name}-0" for name in NAMES}
    cells = {cell for row in csv.reader(io.StringIO(exported("messages.csv"))) for cell in row}
    assert instances - cells == {"=1+1-0"} and "'=1+1-0" in cells
    trace = json.loads(exported("chrome-trace.json"))["traceEvents"]
    assert instances <= {event["args"].get("name") for event in trace if event["ph"] == "M"}
    log = exported("shiviz.log")
    events = list(re.finditer(PARSER.replace("?<", "?P<"), log))
    assert 2 * len(events) == log.count("\n") and all(event["host"] in json.loads(event["clock"]) for event in events)
    exported("history.edn")
