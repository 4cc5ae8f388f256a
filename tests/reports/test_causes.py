"""A fault or a mechanism is named as a cause only if the run without it is better, which these tests simulate themselves."""

import subprocess
import sys

import pytest

import distviz
from simulator.engine.clock import S
from simulator.scenarios import play
from simulator.scenarios.document import merged, with_config
from simulator.scenarios.files import builtin_files
from simulator.scenarios.library import builtin_scenario
from simulator.studies.causes import tasks as search
from simulator.studies.causes.plan import list_single_faults
from simulator.studies.causes.recovery_time import find_recovery_ns
from tests.proof import seeds
from tests.regressions import CASES
from tests.terminal.screens import as_json, flat, piped, shown

pytestmark = pytest.mark.slow

INCIDENTS = CASES / "incidents"
CUSTOM_SYSTEM = """
from simulator.engine.actor import Node
from simulator.engine.properties import Breach, always
from simulator.engine.protocol import actors
from simulator.engine.suspect import Suspect
from simulator.parts.options import ActorConfig, quantity

class Config(ActorConfig):
    workers: int = quantity(2, "Workers", ge=1, le=5)

class Worker(Node):
    role = "worker"

    def begin(self):
        self.is_writing = False
        self.set_timer("write", 1000)

    def on_write_timeout(self):
        self.is_writing = True

@always("At most one worker writes.", watch=("is_writing",))
def one_writer(world):
    if sum(worker.is_writing for worker in world.of("worker")) > 1:
        return Breach("Two write.")

@actors(title="Pool", summary="Workers.", config=Config, roles={"worker": "Worker"}, timers=("write",), properties=(one_writer,),
        sources=(), modelled=(), left_out=(),
        suspects=lambda config: [Suspect("fewer", "With {count} worker", {"workers": 1}, {"count": "1"})])
def cast(config):
    return {f"worker-{number}": Worker for number in range(config.workers)}
"""


def act(at_s, kind, target="", **params):
    return {"at_ns": round(at_s * S), "kind": kind, "target": target, "params": params}


def balancer(*actions, **config):
    """Four servers, of which a crash goes unnoticed."""
    base = {"arrivals": {"law": "poisson", "rate_per_s": 50}, "servers": [{"count": 4}], "strategy": {"name": "round_robin"}}
    config = base | {"detection_ms": 60_000} | config
    return {"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 10, "config": config, "actions": [*actions]}


CRASH = act(2, "crash", "server-0"), act(6, "restart", "server-0")


def simulate_alternative(run, cause):
    raw = run.scenario.to_dict()
    changed = {"config": merged(raw["config"], cause.config), "actions": raw["actions"] if cause.actions is None else [*cause.actions]}
    return distviz.simulate({name: raw[name] for name in ("format", "system", "duration_s", "warm_up_s")} | changed, seed=run.seed)


def keys(causes):
    return [cause.key for cause in causes]


@pytest.fixture
def prepared(monkeypatch):
    """The documents that were simulated."""
    documents, prepare = [], play.prepare
    monkeypatch.setattr(play, "prepare", lambda document, *rest, **named: documents.append(document) or prepare(document, *rest, **named))
    return documents


@pytest.mark.proof_rows("retry-storm", "scale-down-in-outage", "sticky-scale-out", "pinned-connections")
@pytest.mark.parametrize(
    ("name", "key", "metric"),
    [
        pytest.param(name, key, metric, id=name)
        for name, key, metric in [
            ("retry-storm", "no_retries", "failed"),
            ("architecture-retry-storm", "no_retries", "operations.fail"),
            ("scale-down-in-outage", "no_autoscaler", "operations.fail"),
            ("sticky-scale-out", "no_affinity", "failed"),
            ("pinned-connections", "no_pinning", "operations.fail"),
            ("range-assignor", "assignor", "metrics.lag"),
            ("raft-flaky-link", "pre_vote", "metrics.elections"),
            ("hidden-link-timeout", "link_timeout", "operations.fail"),
        ]
    ],
)
def test_an_incident_has_its_published_cause(name, key, metric):
    run = distviz.simulate(name if "retry-storm" in name else INCIDENTS / f"{name}.json")
    cause = next(cause for cause in run.causes.causes if cause.key == key)
    assert simulate_alternative(run, cause).metric(metric) < 0.7 * run.metric(metric)
    assert not run.causes.untried


def test_a_causes_numbers_are_those_of_its_requests():
    run = distviz.simulate(balancer(*CRASH))
    assert run.causes.causes[0].sentence.startswith("Without “server-0 down from 2 s to 6 s”: 0 % of requests failed or late instead of ")
    assert [cause.after for cause in run.causes.causes] == sorted(cause.after for cause in run.causes.causes)
    for cause in run.causes.causes:
        for lane, share in ((run, cause.before), (simulate_alternative(run, cause), cause.after)):
            assert lane.metric("latency_ms.max") < 1000
            assert share == pytest.approx(lane.metric("failed") / (lane.metric("failed") + lane.metric("ok")))


def test_the_time_to_recover_is_that_of_the_last_failure():
    run = distviz.simulate("architecture-retry-storm")
    [cause] = [cause for cause in run.causes.causes if cause.kind == "mechanism"]
    assert cause.sentence.startswith("Without retries, it recovers 14 s after the fault ends: ")
    timeline = simulate_alternative(run, cause).result.timeline
    last_ns = min(at_ns for at_ns, failed in zip(timeline["t_ns"], timeline["failed"], strict=True) if failed == timeline["failed"][-1])
    assert last_ns / S - 16 == pytest.approx(14, abs=1.5)


@pytest.mark.parametrize("tried", seeds(1, 0, soak=100))
def test_a_harmless_fault_is_never_blamed(tried):
    pause = act(1, "pause", "server-1"), act(1.01, "resume", "server-1")
    follower = act(0.05, "stand", "server-0"), act(1, "crash", "server-4"), act(1.5, "restart", "server-4")
    majority = [act(3, "crash", f"server-{number}") for number in range(3)]
    raft = {"format": "distviz-scenario/1", "system": "raft", "duration_s": 8, "actions": [*follower, *majority]}
    for seed in tried:
        for document in (balancer(*pause, *CRASH), raft):
            found = distviz.simulate(document, seed=seed).causes
            assert "fault_1" in keys(found.causes)
            assert "fault_0" in keys(found.notes) and "pre_vote" not in keys(found.causes), found


def test_a_fault_that_changes_nothing_is_said_to():
    found = distviz.simulate(balancer(*CRASH, act(3, "slow", "server-0", factor=2), act(4, "slow", "server-0", factor=1))).causes
    assert [note.sentence for note in found.notes] == [
        "Without “server-0 2× slower from 3 s to 4 s”: no difference in any compared measure."
    ]


def test_faults_that_are_each_enough_are_named_together():
    found = distviz.simulate(balancer(act(2, "slow", "server-0", factor=1000), act(2, "pause", "server-0"), servers=[{"count": 1}])).causes
    assert keys(found.causes) == ["all_faults"]


def test_the_action_that_ends_a_fault_goes_with_it_unless_another_needs_it():
    def list_remaining(system, *actions):
        result = distviz.simulate({"format": "distviz-scenario/1", "system": system, "duration_s": 0.5, "actions": [*actions]}).result
        return [[action.at_ns * 10 // S for action in alternative.actions] for alternative in list_single_faults(result)]

    assert list_remaining("raft", act(0.1, "crash", "server-0"), act(0.2, "restart", "server-0")) == [[]]
    assert list_remaining("raft", act(0.1, "isolate", "server-0"), act(0.2, "isolate", "server-1"), act(0.3, "heal")) == [[2, 3], [1, 3]]
    steps = [act(at_s, "rate", factor=factor) for at_s, factor in ((0.1, 2), (0.2, 3), (0.3, 1))]
    assert list_remaining("load_balancer", *steps) == [[2, 3], [1, 3]]


def test_a_planted_bug_is_the_cause_of_its_violation():
    found = distviz.simulate("mapreduce-mean-combiner").causes
    assert [cause.sentence for cause in found.causes] == ["Without the planted bug, no invariant is violated."]


def test_the_suspects_of_a_custom_system_are_tried(tmp_path):
    (tmp_path / "pool.py").write_text(CUSTOM_SYSTEM)
    command = [sys.executable, "-m", "distviz", "simulate", "pool", "--systems", tmp_path, "--causes"]
    printed = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    assert printed.endswith("cause: With 1 worker, no invariant is violated.\n")


def test_the_limits_hold_and_the_rest_is_named(prepared, monkeypatch):
    pauses = [act(1 + number / 10 + end, kind, "server-1") for number in range(6) for end, kind in ((0, "pause"), (0.01, "resume"))]
    run = distviz.simulate(balancer(*pauses, *CRASH))
    monkeypatch.setattr(search, "MAX_RUNS", 5)
    assert run.causes.causes[0].title == "Without “server-0 down from 2 s to 6 s”", "the longest fault is tried first"
    assert len(prepared) == 1 + 5
    assert [text.count("With") for text in run.causes.untried] == [3, 4]
    monkeypatch.setattr(search, "MAX_COMPILED_EVENTS", round(2.5 * run.summary["events"]))
    found = search.find_causes(run.result, run.seed, {})
    assert len(found.causes + found.notes) == 2 and "events in all" in found.untried[-1]


def test_an_alternative_that_cannot_run_is_named():
    found = distviz.simulate(balancer(act(1, "add_server"), act(2, "crash", "server-4"))).causes
    assert found.untried[0].startswith("Without “a server added at 1 s”, the scenario cannot run: ")


def test_nothing_else_pays_for_alternatives(prepared, monkeypatch):
    healthy, troubled = distviz.simulate(balancer()), distviz.simulate(balancer(*CRASH))
    assert "causes" not in troubled.summary and repr(troubled) and not healthy.causes.causes
    assert len(prepared) == 2
    monkeypatch.setattr(search, "search_causes", None)
    assert distviz.experiment(balancer(*CRASH), {"strategy": ["random", "round_robin"]}, seeds=2, jobs=1).report.severity.is_problem
    assert distviz.hunt("architecture-false-payments", seeds=1, jobs=1).report.severity.is_problem


def test_the_command_prints_them_after_the_report_or_when_asked(tmp_path):
    file = tmp_path / "crash.json"
    distviz.load_scenario(balancer(*CRASH)).save(file)
    found = distviz.simulate(file).causes
    without = shown("simulate", file, "--no-causes")
    assert "Causes" not in without
    after = flat(shown("simulate", file)).removeprefix(flat(without).replace(" --no-causes", ""))
    assert after.startswith(f" █ Causes ! {found.causes[0].sentence}")
    added = piped("simulate", file, "--causes").removeprefix(piped("simulate", file))
    assert added.startswith(f"cause: {found.causes[0].sentence}\n")
    assert as_json("simulate", file, "--causes") == as_json("simulate", file) | {"causes": found.document()}


@pytest.mark.proof
def test_every_suspect_of_a_built_in_scenario_is_a_valid_change():
    for key in builtin_files():
        document = builtin_scenario(key)
        suspects = [*document.facts.reporting.suspects(document.options)]
        assert len({suspect.key for suspect in suspects}) == len(suspects), key
        for suspect in suspects:
            assert with_config(document, suspect.config).config != document.config, (key, suspect.key)


@pytest.mark.parametrize(
    "key, config",
    [
        ("more_servers", {"arrivals": {"law": "poisson", "rate_per_s": 260}}),
        ("no_rate_limit", {"rate_limit": {"rate_per_s": 20, "burst": 1}}),
        ("no_shedding", {"shedding": {"after_ms": 1}}),
        ("no_queue_limit", {"servers": [{"count": 2, "queue_limit": 0}]}),
    ],
)
def test_too_few_servers_or_a_limit_is_a_cause(key, config):
    run = distviz.simulate(balancer(service={"law": "exponential", "mean_ms": 20}, **config))
    best = run.causes.causes[0]
    assert best.key == key and best.after < 0.01 < best.before
    assert ("more_servers" in [cause.key for cause in (*run.causes.causes, *run.causes.others)]) == (key == "more_servers")


def test_a_later_pause_does_not_delay_the_recovery():
    """By chance, nothing succeeds for 50 ms, 9 s after the restart."""
    config = {"arrivals": {"law": "poisson", "rate_per_s": 150}, "service": {"law": "exponential", "mean_ms": 30}, "detection_ms": 500}
    config |= {"servers": [{"count": 5}, {"count": 2, "speed": 0.5}], "strategy": {"name": "least_connections"}}
    run = distviz.simulate(balancer(act(10, "crash", "server-1"), act(18, "restart", "server-1"), **config) | {"duration_s": 40})
    assert any(stall["from_ns"] > 20 * S for stall in run.result.timeline["stalls"])
    assert find_recovery_ns(run.result, 18 * S) < 20 * S


def test_too_few_instances_are_a_cause_and_a_sizing_varies_them():
    scenario = INCIDENTS / "overloaded-backend.json"
    assert distviz.simulate(scenario).causes.causes[0].sentence.startswith("With 4 instances of price instead of 2: 0 %")
    assert "instances of price" in distviz.experiment(scenario, sizing={"high": 6}, seeds=5, jobs=1).verdict


def test_a_crash_is_the_cause_of_the_few_requests_that_it_cost():
    run = distviz.simulate(balancer(act(2, "crash", "server-0"), detection_ms=200))
    (cause,) = run.causes.causes
    assert 0 < run.metric("failed") <= 5 and "crash_losses" in [finding.kind for finding in run.report.findings]
    assert (cause.before, cause.after) == (run.metric("failed"), simulate_alternative(run, cause).metric("failed"))
