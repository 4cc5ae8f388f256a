"""Every study gives one verdict, however its tasks are scheduled and wherever its results are kept."""

import json
import random
from functools import cache

import pytest

from simulator.python_api.job import Job
from simulator.python_api.studies import run_job
from simulator.studies.hunt import minimization
from simulator.studies.registry import STUDIES, load_study
from tests.studies.cases import BROKEN_PAXOS, CASES, show
from tests.studies.computing import compute_all, perform, plan_study

pytestmark = pytest.mark.slow
each_case = pytest.mark.parametrize("case", CASES)


def start(case):
    key, document, request = CASES[case]
    return plan_study(load_study(key), document, request)


@cache
def compute_in_order(case):
    study = start(case)
    results = compute_all(study)
    return results, show(study.conclude(results))


def test_each_study_is_registered_under_its_key():
    assert [load_study(key).key for key in STUDIES] == list(STUDIES)


@each_case
def test_the_order_of_tasks_and_the_number_of_workers_do_not_matter(case):
    study, rng = start(case), random.Random(1)
    study.workers, results = 3, study.start()
    while tasks := list(study.list_tasks(results).tasks):
        setup = study.find_setup(results)
        rng.shuffle(tasks)
        while tasks:
            count = rng.randint(1, 3)
            study.add(results, [(task, perform(study, task, setup)) for task in tasks[:count]])
            del tasks[:count]
    assert show(study.conclude(results)) == compute_in_order(case)[1]


@each_case
def test_results_that_were_sent_as_json_give_the_same_verdict(case):
    results, expected = compute_in_order(case)
    study = start(case)
    received = study.load(json.loads(json.dumps(study.dump(results))))
    assert show(study.conclude(received)) == expected
    assert not study.list_tasks(received).tasks


@each_case
def test_the_local_runner_gives_the_same_verdict_and_its_progress_reaches_the_total(case):
    key, document, request = CASES[case]
    seen = []
    job = Job(load_study(key), document, request, {}, lambda done, total: seen.append((done, total)))
    assert show(run_job(job, jobs=1)) == compute_in_order(case)[1]
    assert [done for done, _total in seen] == sorted(done for done, _total in seen)
    assert seen[-1][0] == seen[-1][1]


def test_shrinking_that_runs_ahead_makes_the_attempts_of_plain_delta_debugging():
    results, _verdict = compute_in_order("hunt")
    violation = results["tally"]["earliest"][0]
    expected = minimization.begin(BROKEN_PAXOS, violation["seed"], violation["property"])
    while expected["state"] not in minimization.OVER:
        expected = minimization.step(BROKEN_PAXOS, expected)
    assert results["shrinking"] == expected
    assert expected["tried"] > 3
