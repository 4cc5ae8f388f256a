"""Over REST, a replayed log has the verdict of the command line, also when it is repeated, exported or imported."""

import pytest

from simulator.runs.models import Run, Scenario
from simulator.runs.runs.creation import create_run
from tests.importers.logs.verdicts import ERRORS, IN_STEP, NO_PREDICTION, WITH_FAILURES, simulated
from tests.web.conftest import who_of
from tests.web.proxy_uploads import LOG, created, file
from tests.web.repeats import finished, repeated
from tests.web.test_experiments import finish, post, steps  # noqa: F401  steps is an autouse fixture

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

LOGS = {"failed": (ERRORS, {}, WITH_FAILURES), "missed": (IN_STEP, {"servers": 1, "workers": 1}, NO_PREDICTION)}


def run_of(client, name: str) -> Run:
    path, setup, _headline = LOGS[name]
    created(client.post(LOG, {"file": file(path.read_bytes(), path.name), **setup}))
    return create_run(Scenario.objects.latest("created").document, who_of(client))


def headline_of(client, run: Run) -> str:
    finished(run)
    return client.get(f"/api/runs/{run.pk}/report/").json()["headline"]


@pytest.mark.parametrize("name", LOGS)
def test_run_and_its_export_have_the_verdict(visitor, client_of, tmp_path, name):
    run, headline, other = run_of(visitor, name), LOGS[name][-1], client_of()
    assert headline_of(visitor, run) == headline
    exported = tmp_path / "run.json"
    exported.write_bytes(visitor.get(f"/api/runs/{run.pk}/document.json?confirm=true").getvalue())
    assert simulated(str(exported))["report"]["headline"] == headline
    imported = created(other.post("/api/runs/import/", exported.read_bytes(), content_type="application/json"))
    assert headline_of(other, Run.objects.get(pk=imported["id"])) == headline


@pytest.mark.parametrize(
    ("name", "headline"), [("failed", "The verdict holds in 10 of 10 seeds; 12 of 60 logged requests failed."), ("missed", NO_PREDICTION)]
)
def test_repeats_keep_the_verdict(visitor, name, headline):
    assert repeated(visitor, run_of(visitor, name))["report"]["headline"] == headline


def test_experiment_from_a_missed_baseline_gives_its_reasons_in_the_readers_language(visitor):
    axes = [{"path": "strategy", "values": [{"name": "random"}, {"name": "least_connections"}]}]
    started = created(post(visitor, "/api/experiments/", {"document": run_of(visitor, "missed").document, "axes": axes, "seeds": 2}))
    finish(started["id"])
    address = f"/api/experiments/{started['id']}/"
    assert visitor.get(address).json()["report"]["headline"] == NO_PREDICTION
    (finding,) = visitor.get(address, headers={"Accept-Language": "zh-hans"}).json()["report"]["findings"]
    assert "22 ms" in finding["detail"] and "instead of" not in finding["detail"]
