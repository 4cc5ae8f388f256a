"""The page, the terminal and Python show the same import report, and every result of an imported diagram warns about it."""

from io import StringIO

import pytest
import yaml
from django.core.management import call_command

import distviz
from simulator.runs.models import Run
from simulator.stage.run_json import run_json
from tests.importers.kubernetes.written import SHOP, manifest
from tests.studies.questions import report, single
from tests.web.architecture_uploads import upload
from tests.web.test_experiments import post

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

RULE = manifest("DestinationRule", "orders", spec={"host": "orders", "trafficPolicy": {"outlierDetection": {"interval": "1s"}}})
WARNING = "could change the result: trafficPolicy.outlierDetection (DestinationRule orders)."


@pytest.fixture
def file(tmp_path):
    (tmp_path / "shop.yaml").write_text(yaml.safe_dump_all([*SHOP, RULE]))
    return tmp_path / "shop.yaml"


def test_all_interfaces_show_the_same_rows(visitor, file):
    rows = list(distviz.read_compose(file).import_report)
    assert [row["important"] for row in rows] == [True] + [False] * (len(rows) - 1)
    key = upload(visitor, file.read_text(), file.name).json()["key"]
    run = post(visitor, "/api/runs/", {"scenario": key}).json()
    assert visitor.get(f"/api/scenarios/{key}/").json()["import_report"] == run_json(Run.objects.get(pk=run["id"]))["import_report"] == rows
    printed = StringIO()
    call_command("import", str(file), "-o", str(file.with_suffix(".json")), stdout=printed)
    lines = printed.getvalue().partition("Import report")[2].splitlines()[2 : 2 + len(rows)]
    assert [line.split() for line in lines] == [
        f"{row['status']} {'!' * row['important']} {row['field']} {row['place']} {row['note']}".split() for row in rows
    ]


def test_a_run_and_a_comparison_warn(file):
    scenario = distviz.read_compose(file)
    compared = distviz.compare(scenario, {"as is": {}, "slow detection": {"detection_ms": 900}})
    assert all(WARNING in "".join(result.report.warnings) for result in (distviz.simulate(scenario), compared))
    file.write_text(yaml.safe_dump_all(SHOP))
    assert not distviz.simulate(distviz.read_compose(file)).warnings


@pytest.mark.proof
def test_the_answer_to_a_question_and_an_experiment_warn(file):
    scenario = distviz.read_compose(file)
    answer = report(single(20) | {"import_report": scenario.to_dict()["import_report"]}, "slower", "api")
    experiment = distviz.experiment(scenario, {"detection_ms": [100, 900]}, seeds=2)
    assert WARNING in "".join(answer.warnings) and WARNING in "".join(experiment.warnings)
