"""The pages besides the stage, compared with a recording: what they show at first, and after each of their controls is used."""

import pytest
from django.contrib.auth import get_user_model

from simulator.runs.models import Scenario
from tests.studies.questions import single
from tests.web.proxy_files import access_log

pytestmark = pytest.mark.slow

STRATEGIES = {"path": "strategy", "values": [{"name": "random"}, {"name": "round_robin"}]}
FOUR_SERVERS = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "title": "Four servers",
    "duration_s": 5,
    "config": {
        "arrivals": {"law": "poisson", "rate_per_s": 200},
        "service": {"law": "exponential", "mean_ms": 10},
        "servers": [{"count": 4}],
    },
}


def try_out(visitor, fields: int, controls: int, skip: str = "^$"):
    visitor.press_each("main", skip, controls)
    visitor.change_each("main", skip, fields)


def test_setup_forms(visitor):
    visitor.open("/scenarios/crash-at-the-peak/")
    try_out(visitor, 6, 10)
    visitor.open("/scenarios/flash-crowd/")
    try_out(visitor, 4, 5)
    visitor.open("/compare/new/?scenario=one-slow-server")
    try_out(visitor, 3, 5)
    visitor.assert_as_recorded()


def test_experiments(visitor):
    visitor.open("/experiments/new/?scenario=one-slow-server")
    try_out(visitor, 8, 14)
    grid = {"axes": [STRATEGIES, {"path": "arrivals.rate_per_s", "values": [100, 300, 600]}], "seeds": 3}
    sizing = {"kind": "sizing", "axes": [STRATEGIES], "seeds": 5, "sizing": {"low": 2, "high": 6, "below_ms": 100}}
    for wanted in (grid, sizing):
        experiment = visitor.server.post("/api/experiments/", {"document": FOUR_SERVERS, **wanted})
        visitor.server.work()
        visitor.open(experiment["url"], wanted.get("kind", "grid"))
        try_out(visitor, 4, 10, "^(Delete|For notebooks|Save this chart)")  # the sandbox cannot encode a PNG
    visitor.assert_as_recorded()


def test_imports_and_checker(visitor):
    visitor.open("/judge/")
    visitor.press("Show an example")
    visitor.press_each("main", "^Show a", 6)
    visitor.press("Show a transaction example")
    visitor.press_each("main", "^Show a", 4)
    visitor.open("/recordings/")
    visitor.upload("input[type=file]", "access.log", access_log(300).decode())
    try_out(visitor, 3, 4)
    visitor.assert_as_recorded()


def test_home_and_course(visitor):
    visitor.open("/")
    visitor.wait(2)
    visitor.press("Pause")
    visitor.fill("", "leader election", "form[data-index]")
    visitor.open("/learn/paxos/")
    try_out(visitor, 1, 8)
    for system in ("load_balancer", "edge", "federated_learning"):
        visitor.open(f"/systems/{system}/")
    visitor.assert_as_recorded()


def test_questions_and_hunts(visitor):
    question = visitor.server.post("/api/questions/", {"document": single(60, duration_s=5), "question": "size", "component": "api"})
    visitor.server.work()
    visitor.open(question["url"])
    hunt = visitor.server.post("/api/hunts/", {"scenario": "paxos-lost-disk", "seeds": 2})
    visitor.open(hunt["url"])
    visitor.wait(1)
    visitor.assert_as_recorded()


def test_administration(visitor):
    server = visitor.server
    server.call(lambda: server.client.force_login(get_user_model().objects.create_superuser("boss")))
    scenario = server.call(lambda: Scenario.objects.get(key="paxos-learner").pk)
    visitor.open(f"/admin/runs/scenario/{scenario}/change/")
    try_out(visitor, 3, 6)
    visitor.assert_as_recorded()
