"""The manual's recipe for a study works as it is written: on local cores, and on the workers."""

import re
import sys
from pathlib import Path
from textwrap import dedent
from types import ModuleType

import pytest

from simulator.runs.models import Experiment, State
from simulator.runs.scheduling import task_queue
from simulator.runs.studies.worker import take_step
from simulator.scenarios import play
from simulator.studies import registry
from tests.web.stress import post

pytestmark = pytest.mark.slow

RECIPE = (Path(__file__).parents[2] / "docs/internals/recipes.md").read_text(encoding="utf-8").split("\n## A study\n")[1]
STUDY, REGISTRATION, PROGRAM = map(dedent, re.findall(r"```\w+\n(.*?)```", RECIPE, re.DOTALL)[:3])


@pytest.mark.django_db
def test_one_folder_and_one_line_make_a_study_that_runs_locally_and_on_the_workers(visitor, monkeypatch, capsys):
    key, path = re.findall(r'"(.*?)"', REGISTRATION)
    module = ModuleType(path.partition(":")[0])
    monkeypatch.setitem(sys.modules, module.__name__, module)
    exec(STUDY, vars(module))
    monkeypatch.setitem(registry.STUDIES, key, path)

    names = {}
    exec(PROGRAM.replace("run_job(job)", "run_job(job, jobs=1)"), names)
    job, document = names["job"], names["document"]
    busiest = max(range(1, 6), key=lambda seed: play.simulate(document, seed)["events"])
    assert capsys.readouterr().out == f"{busiest}\n"

    monkeypatch.setattr(task_queue, "queue_experiment", lambda *arguments: None)
    monkeypatch.setattr("simulator.runs.studies.worker.announce", lambda *arguments: None)
    study_id = post(visitor, "/api/studies/", {"study": key, "document": document.document(), "request": job.request}).json()["id"]
    for _task in job.results:
        take_step(Experiment, study_id, 0)
    assert Experiment.objects.get(pk=study_id).state == State.DONE
    assert job.study.load(visitor.get(f"/api/studies/{study_id}/results/").json()["results"]) == job.results
