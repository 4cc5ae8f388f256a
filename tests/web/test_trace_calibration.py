"""The calibration of imported traces, and the guesses behind a verdict, appear wherever a result does."""

import json
from io import StringIO

import pytest
from django.core.management import call_command

from simulator.runs.models import Run
from simulator.scenarios.document import parse
from simulator.scenarios.play import simulate
from tests.importers.traces.documents import edited
from tests.importers.traces.workloads import steady
from tests.importers.traces.written import numbered, otlp
from tests.runs.import_inputs import QUERIES
from tests.web.architecture_uploads import upload
from tests.web.test_experiments import post

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

FEW = "Too few traces to measure p99"
NOTE = "This rests on guessed values: the cores of orders; the load from clients."


@pytest.fixture
def imported(visitor):
    return upload(visitor, otlp(numbered(*steady(count=30, rate_per_s=30))), "shop.json").json()


def test_the_route_takes_cores_and_a_sampling_rate(visitor, imported):
    export = otlp(numbered(*steady(count=30, rate_per_s=30)))
    given = upload(visitor, export, "shop.json", cores="orders=12", sampling_rate="50%").json()
    (before, *_), (after, _shop, orders) = (card["document"]["config"]["parts"] for card in (imported, given))
    assert after["arrivals"]["rate_per_s"] == pytest.approx(2 * before["arrivals"]["rate_per_s"], rel=1e-4) and orders["cores"] == 12
    assert (given["file_kind"], given["accepts"]) == ("traces", ["cores", "sampling_rate", "threads", "pools"])
    assert given["warnings"][0].startswith(FEW)
    refused = upload(visitor, export, "shop.json", cores="ordres=12")
    assert (refused.status_code, refused.json()["field"]) == (400, "cores") and "orders, shop" in refused.json()["error"]


def test_the_route_takes_threads_and_pools_and_a_run_lists_the_origins_of_its_limits(visitor):
    card = upload(visitor, QUERIES, "shop.json", threads="shop=7", pools="3").json()
    assert {(limit["option"], limit["target"], limit["value"], limit["origin"]) for limit in limits(visitor, card, "shop")} == {
        ("threads", "", 7, "given"),
        ("pool_size", "postgresql", 3, "given"),
        ("cores", "", 1, "unknown"),
    }
    card["document"] = edited(card["document"], "shop", inferred=["threads"])
    assert limits(visitor, card, "shop")[0] == {"option": "threads", "name": "shop", "target": "", "value": 7, "origin": "inferred"}
    for field in ("threads", "pools"):
        refused = upload(visitor, QUERIES, "shop.json", **{field: "sohp=3"})
        assert (refused.status_code, refused.json()["field"]) == (400, field)


def limits(visitor, card, name):
    run = post(visitor, "/api/runs/", {"document": card["document"]}).json()
    return [limit for limit in run["calibration"]["limits"] if limit["name"] == name]


@pytest.mark.proof
def test_the_calibration_does_not_affect_the_run(imported):
    document = imported["document"] | {"duration_s": 2}
    assert simulate(parse(document)) == simulate(parse(document | {"calibration": None}))


@pytest.mark.proof
def test_simulate_prints_it(imported, tmp_path):
    def output(document, *flags):
        (tmp_path / "shop.json").write_text(json.dumps(document | {"duration_s": 2}))
        call_command("simulate", str(tmp_path / "shop.json"), *flags, stdout=(text := StringIO()))
        return text.getvalue()

    text = output(imported["document"])
    assert f"\ncalibration: {FEW}" in text and "calibration.endpoint: shop GET / (traces: 30): p50 measured " in text
    assert "This rests on an unknown limit: the cores of orders. " in text and NOTE.removeprefix("This ") in text
    assert "guess_note_" not in text and "calibration.note" not in text
    assert json.loads(output(edited(imported["document"], "orders", cores=1), "--json"))["calibration"]["changed"] is True


@pytest.mark.proof
def test_a_run_has_it_and_its_verdicts_are_translated_with_their_note(visitor, imported):
    document = edited(imported["document"], "orders", speed=0.01) | {"duration_s": 5}
    made = post(visitor, "/api/runs/", {"document": document}).json()
    Run.objects.filter(pk=made["id"]).update(state="done", summary=(stored := simulate(parse(document))))
    run = visitor.get(f"/api/runs/{made['id']}/").json()
    summary = run["summary"]
    assert run["calibration"] == summary["calibration"] and run["calibration"]["changed"] and summary["warnings"][0].startswith(FEW)
    assert summary["service"] == stored["service"] and summary["service"].endswith(NOTE)
    chinese = visitor.get(f"/api/runs/{made['id']}/", headers={"accept-language": "zh-hans"}).json()["summary"]
    assert chinese["service"] != summary["service"] and chinese["service"].endswith(chinese["guess_note"])
    assert not post(visitor, "/api/runs/", {"scenario": imported["key"]}).json()["calibration"]["changed"]


@pytest.mark.proof
def test_an_experiment_and_its_report_have_it(visitor, imported):
    axes = [{"path": "parts.2.cores", "values": [2, 4]}]
    made = post(visitor, "/api/experiments/", {"scenario": imported["key"], "axes": axes, "seeds": 2, "duration_s": 2}).json()
    experiment = visitor.get(f"/api/experiments/{made['id']}/").json()
    few, guessed, unknown = experiment["warnings"]
    assert "some limits are unknown: the threads of shop, orders" in unknown.replace(" and ", ", ")
    assert experiment["calibration"]["sentence"] == few and "the cores of shop, orders" in guessed
    report = visitor.get(f"/api/experiments/{made['id']}/report.html").content.decode()
    assert report.count(FEW) == 1 and guessed in report and "p50 measured (ms)" in report and "shop GET /" in report
