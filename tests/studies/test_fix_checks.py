"""Each check with ordinary traffic rejects a change that did that harm on a real proxy, and lets a harmless one pass."""

import json
from functools import cache

import pytest

from simulator.scenarios.document import with_config
from simulator.studies.fix.search.evidence import Evidence
from simulator.studies.fix.search.harm import find_harm
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import SETUP, Task
from tests.studies.computing import perform
from tests.studies.fix_searches import imported, set_up
from tests.studies.stress_tables import pool

pytestmark = pytest.mark.slow

POOL = pool(50, [{"count": 6, "slots": 2}], service={"law": "exponential", "mean_ms": 120})
RETRIED = {"retries": {"statuses": [500], "retries": 2}}
UNSKIPPED = {"passive": {"max_fails": 0}}
LEAST = {"strategy": {"name": "weighted_least_connections"}}
LIMITED = {"servers": [{"count": 6, "slots": 2, "max_connections": 4}]}


@cache
def prepare(options_json):
    document = with_config(imported("nginx", POOL), json.loads(options_json))
    return document, *set_up(document, seeds=4, fault_s=30, objective={"below_ms": 2000, "failure_share": 0.01})


@cache
def measure(test, change_json, options_json):
    document, plan, setup = prepare(options_json)
    return perform(FixStudy(with_config(document, json.loads(change_json)), plan), Task("confirm", (), (test,)), setup)


def judge(check, change, options=None):
    """The kind of harm that other options do to NGINX's defaults in a check. options: those of both sides."""
    options_json = json.dumps(options or {})
    _document, _plan, setup = prepare(options_json)
    test = [planned["key"] for planned in setup["tests"]].index(check)
    results = {SETUP: setup}
    for candidate, changed in (((), {}), (("change",), change)):
        results[Task("confirm", candidate, (test,))] = measure(test, json.dumps(changed), options_json)
    harm = find_harm(Evidence(results), "confirm", ("change",), test)
    return harm and harm.kind


@pytest.mark.parametrize(
    ("check", "harmful", "kind", "harmless"),
    [
        ("streams", LIMITED, "failed_or_late", LEAST),
        ("burst", LIMITED, "failed_or_late", LEAST),
        ("broken_url", RETRIED, "failed_or_late", RETRIED | UNSKIPPED),
        ("broken_burst", RETRIED | {"passive": {"max_fails": 5}}, "failed_or_late", RETRIED | UNSKIPPED),
        ("dead_host", UNSKIPPED, "failed_or_late", UNSKIPPED | {"retries": {"connect_timeout_ms": 500}}),
        ("brief_errors", RETRIED | UNSKIPPED | LEAST, "unrepeatable", RETRIED | LEAST),
        ("several_down", UNSKIPPED | {"retries": {"retries": 1}}, "failed_or_late", UNSKIPPED),
    ],
)
def test_a_check_tells_a_harmful_change_from_a_harmless_one(check, harmful, kind, harmless):
    assert judge(check, harmful) == kind
    assert judge(check, harmless) is None


def test_too_few_attempts_to_reach_the_backup_are_harm():
    servers = {"servers": [{"count": 4, "slots": 2}, {"count": 1, "slots": 2, "backup": True}]}
    assert judge("backup_only", UNSKIPPED | {"retries": {"retries": 2}}, servers)
    assert judge("backup_only", UNSKIPPED, servers) is None


def test_a_health_check_that_queues_behind_a_burst_is_harm():
    health = {"on": True, "interval_ms": 200, "timeout_ms": 200, "fall": 1, "rise": 3}
    assert judge("burst", {"health": health}) and not judge("longer_service", {"health": health})


def test_the_checks_do_not_depend_on_the_selected_tests():
    document = imported("nginx", POOL)
    (whole_plan, whole), (narrow_plan, narrow) = set_up(document), set_up(document, tests=["errors", "none"])
    assert sorted(map(str, whole["details"]["tests"])) == sorted(map(str, narrow["details"]["tests"]))
    assert (whole["menu"], whole["details"]["scale"]) == (narrow["menu"], narrow["details"]["scale"])
    assert (whole_plan["seeds"], whole_plan["details"]["fault_s"]) == (narrow_plan["seeds"], narrow_plan["details"]["fault_s"])
