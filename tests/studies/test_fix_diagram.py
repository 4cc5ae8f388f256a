"""The search for a diagram's fix: its tests, its locks and permissions, and its measurements."""

import json
from functools import cache
from typing import NamedTuple

import numpy as np
import pytest

from simulator.scenarios import library
from simulator.scenarios.document import ScenarioDocument, bare, parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.fix.diagram import plan as sizing
from simulator.studies.fix.diagram import subject as diagram
from simulator.studies.fix.plan import Plan
from simulator.studies.fix.request import read_request
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.tasks import Setup, Task
from simulator.studies.stress.study import StressStudy
from simulator.studies.study import Limits
from tests.bench.fix_diagrams import search_fix
from tests.quick import outcome
from tests.studies.computing import compute_all, compute_stage, plan_study
from tests.systems.architecture.diagrams import at_rate, clients, constant, link, service

pytestmark = pytest.mark.slow


class Prepared(NamedTuple):
    """A search after its setup, which has been through JSON."""

    document: ScenarioDocument
    plan: Plan
    setup: Setup

    @property
    def menu(self) -> set[str]:
        return {item["key"] for item in self.setup["menu"]}

    @property
    def roles(self) -> dict[str, str]:
        return {test["key"]: test["role"] for test in self.setup["tests"]}

    def measure(self, *candidate: str, tests: tuple[str, ...] = ("none",)) -> list | None:
        task = Task("confirm", candidate, tuple(map([*self.roles].index, tests)))
        return diagram.measure(*self, task, {}, lambda: None).result


def prepare(raw: dict, **request: object) -> Prepared:
    document = parse(raw)
    plan = json.loads(json.dumps(diagram.plan(document, read_request({"seeds": 2, **request}), {}, Limits())))
    return Prepared(document, plan, json.loads(json.dumps(diagram.set_up(document, plan, {}, lambda: None).result)))


def builtin(name: str) -> dict:
    return bare(library.builtin()[f"architecture-{name}"].document())


def scenario(*parts: dict, **config: object) -> dict:
    return builtin("retry-storm") | {"config": {"parts": parts, **config}, "actions": [], "duration_s": 20}


@cache
def prepare_builtin(name: str) -> Prepared:
    return prepare(builtin(name))


@pytest.mark.soak_except("retry-storm-candidate0")
@pytest.mark.parametrize(("name", "candidate"), [("retry-storm", ("retry_budget",)), ("stolen-passwords", ("rate_limit", "instances_3_2"))])
def test_every_measurement_agrees_with_an_ordinary_run_of_the_watched_scenario(name, candidate):
    prepared = prepare_builtin(name)
    for index, measured in enumerate(prepared.measure(*candidate, tests=tuple(prepared.roles))):
        watched = parse(diagram.watch(*prepared, candidate, index).document)
        shares = [1 - outcome(watched, seed)["objective"]["timely_share"] for seed in prepared.plan["seeds"]["confirm"]]
        assert shares == pytest.approx([harmed / counted for harmed, counted in zip(measured["harmed"], measured["counted"], strict=True)])


CHAIN = (clients(20), service("web", constant(1), "shop"), service("shop", constant(1), "stock"), service("stock", constant(1)))
CURVE = {"kind": "clients", "arrivals": {"law": "curve", "points": [[0, 5], [10, 30], [20, 5]]}}
CRASH = {"at_ns": 5 * 10**9, "kind": "crash", "target": "shop-0"}


@pytest.mark.soak_except("raw1-choices1", "raw2-choices2")
@pytest.mark.parametrize(
    ("raw", "choices"),
    [
        (scenario(*CHAIN), {}),
        (scenario(*CHAIN), {"tests": ["all_down"]}),
        (scenario(CURVE, service("shop", constant(1), instances=2)) | {"actions": [CRASH]}, {"tests": ["none", "own"]}),
    ],
)
def test_the_table_has_every_cell_of_the_stress_test_with_its_numbers(raw, choices):
    document, limits = parse(raw), Limits(seeds=4)
    stress_test = plan_study(StressStudy, document, choices, limits=limits)
    shown = stress_test.conclude(compute_all(stress_test))
    cells = {(test.key, row.key): cell for row in shown.rows for test, cell in zip(shown.tests, row.cells, strict=True) if cell.values}

    search, found = plan_study(FixStudy, document, choices, limits=limits), {}
    for _stage in ("setup", "the user's setup in all tests"):
        compute_stage(search, found, search.list_tasks(found).tasks)
    result = search.conclude(found)
    own = {test.key: cell for test, cell in zip(result.tests, result.rows[0].cells, strict=True)}
    for (test, row), cell in cells.items():
        same = own[{"none": "none", "own": "own:steady"}.get(test, f"{test}:{row}")]
        share, expected = same.values["failed_or_late"], cell.values["failed_or_late"]
        assert (share.value, share.text, same.state == "pass") == (expected.value, expected.text, cell.state == "pass")
    assert result.seeds == shown.seeds and not set(search.plan["seeds"]["search"]) & set(search.plan["seeds"]["confirm"])


@pytest.mark.proof
def test_every_single_point_of_failure_is_a_goal_and_the_headline_counts_what_is_not(monkeypatch):
    monkeypatch.setattr(sizing, "SIZES", (sizing.Size(True, 1, 0),))
    request = {"tests": ["one_down", "errors"], "seeds": 2, "fault_s": 20, "locks": ["limits"]}
    roles = prepare(scenario(*CHAIN), **request).roles
    assert [roles[f"one_down:{name}"] for name in ("web", "shop", "stock")] == ["goal"] * 3

    result = search_fix(parse(scenario(*CHAIN)), request)
    [best] = (row for row in result.rows if row.key == result.best)
    failed = [test for test, cell in zip(result.tests, best.cells, strict=True) if cell.state != "pass" and roles[test.key] == "rest"]
    assert all(part["instances"] > 1 for part in result.fixes[-1].config["parts"][1:])
    assert len(failed) == 1 and "one failing test" in result.headline and failed[0].title in result.caveat


def test_the_own_test_keeps_a_varying_load_and_the_nemesis():
    curve = {"kind": "clients", "arrivals": {"law": "curve", "points": [[0, 5], [10, 90], [20, 5]]}}
    raw = scenario(curve, service("shop", at_rate(60)), nemesis={"rate_per_s": 0.2})
    prepared = prepare(raw, tests=["own"])
    watched = parse(diagram.watch(*prepared, (), [*prepared.roles].index("own")).document)
    assert (watched.options, watched.duration_s) == (prepared.document.options, 20)
    assert [key for key, role in prepared.roles.items() if role != "check"] == ["own"] and prepared.roles["none"] == "check"


def test_unprocessed_messages_fail_a_test_in_which_every_request_succeeds():
    prepared = prepare(builtin("hidden-outage"), tests=["slow"])
    [before], [after] = (prepared.measure(*candidate, tests=("slow:mailer",)) for candidate in ((), ("instances_3_5",)))
    assert (before["harmed"], before["passes"], after["passes"]) == ([0, 0], False, True)


@pytest.mark.soak_except("retries-retry_budget-deadline", "parts.checkout.instances-instances_1_2-load_shedding")
@pytest.mark.parametrize(
    ("lock", "gone", "kept"),
    [
        ("retries", "retry_budget", "deadline"),
        ("timeouts", "deadline", "retry_budget"),
        ("links.tries", "no_retries", "retry_budget"),
        ("parts.checkout.instances", "instances_1_2", "load_shedding"),
        ("detection_ms", "detection", "breakers"),
    ],
)
def test_a_lock_removes_the_remedies_that_change_it(lock, gone, kept):
    assert {gone, kept} <= prepare_builtin("retry-storm").menu
    assert {gone, kept} & prepare(builtin("retry-storm"), locks=[lock]).menu == {kept}


def test_a_lock_holds_for_a_value_that_another_component_has_and_for_a_link_that_is_not_listed():
    parts = (
        clients(20),
        service("web", constant(1), "shop"),
        service("shop", constant(1), "stock"),
        service("stock", constant(1), instances=2),
    )
    free, locked = (prepare(scenario(*parts), locks=locks) for locks in ([], ["parts.instances", "links.timeout_ms"]))
    assert {"instances_1_2", "timeouts", "retries"} <= free.menu
    assert "retries" in locked.menu and "timeouts" not in locked.menu and not any(item["added"] for item in locked.setup["menu"])
    assert locked.measure("instances_1_2") is None
    with pytest.raises(Mistake, match="no setting"):
        prepare(scenario(*parts), locks=["parts.nobody.instances"])


def test_writes_are_retried_only_with_permission_and_a_warning():
    raw = scenario(clients(20, asks=[{"part": "db", "endpoint": "write"}]), {"kind": "store", "name": "db"})
    careful, allowed = prepare(raw, tests=["errors"]), prepare(raw, tests=["errors"], allow=["unsafe_retries"])
    assert not any("retries" in key for key in careful.menu) and "unsafe_retries" in allowed.menu
    assert [(choice.key, choice.is_chosen) for choice in diagram.describe_setup(*careful).permissions] == [("unsafe_retries", False)]
    assert "twice" in diagram.describe_candidate(*allowed, ("unsafe_retries",)).warnings[0]


def test_the_lines_list_each_changed_option():
    texts = diagram.describe_candidate(*prepare_builtin("retry-storm"), ("retry_budget", "instances_1_3"))
    assert [(line.kind, line.text) for line in texts.lines] == [
        ("place", "component checkout"),
        ("remove", "instances: 1"),
        ("add", "instances: 3"),
        ("place", "link customers → checkout"),
        ("remove", "budget: 0"),
        ("add", "budget: 10"),
    ]
    assert (texts.size, texts.added) == ("3 instances", "2 more instances")
    assert prepare_builtin("retry-storm").measure("no_retries", "long_backoff") is None


def test_a_diagram_with_guesses_is_marked_and_checked_with_worse_ones():
    prepared = prepare(scenario(clients(60), service("shop", at_rate(100), guessed=["cores"], cores=2), links=[link("clients", "shop")]))
    assert diagram.describe_setup(*prepared).marks
    usual, worse = prepared.measure(tests=("none", "check:guesses"))
    assert worse["p99_ms"] > usual["p99_ms"]


def test_the_load_is_measured_beyond_the_capacity():
    assert prepare(scenario(clients(150), service("shop", at_rate(100))), tests=["none"]).setup["load"] == pytest.approx(1.5, rel=0.05)


def test_a_diagram_that_would_take_hours_is_refused():
    with pytest.raises(Mistake, match="too large"):
        prepare(scenario(clients(500_000), service("shop", constant(0.1), cores=100)), seeds=None)


def test_the_search_finds_the_pre_stop_sleep_and_it_holds_on_another_seed():
    document = parse(builtin("rolling-deploy"))
    result = search_fix(document, {"tests": ["own"], "seeds": 2, "fault_s": 4, "locks": ["retries"]})
    [fix] = result.fixes
    assert [change.key for change in fix.changes] == ["pre_stop"] and result.is_solved and not result.passed
    fixed = parse(builtin("rolling-deploy") | {"config": fix.config})
    assert outcome(document, 777)["operations"]["fail"] > outcome(fixed, 777)["operations"]["fail"] == 0


def test_the_users_of_a_closed_loop_get_no_spike():
    users = {"kind": "clients", "arrivals": {"law": "closed", "clients": 5, "think_ms": 100}}
    prepared = prepare(scenario(users, service("shop", at_rate(100))), tests=["none"])
    assert "check:spike" not in prepared.roles and prepared.measure(tests=("none", "check:slow"))[0]["passes"]


def test_the_own_test_replays_a_recording():
    key = "a" * 16
    document = parse(scenario({"kind": "clients", "arrivals": {"law": "recorded", "recording": key}}, service("shop", constant(1))))
    inputs = {key: Recording("log", np.arange(777, dtype=np.int64) * 20_000_000, None)}
    plan = diagram.plan(document, read_request({"seeds": 2, "tests": ["own"], "fault_s": 4}), inputs, Limits())
    setup = diagram.set_up(document, plan, inputs, lambda: None).result
    [measured] = diagram.measure(document, plan, setup, Task("confirm", (), (0,)), inputs, lambda: None).result
    assert measured["counted"] == [777, 777]
