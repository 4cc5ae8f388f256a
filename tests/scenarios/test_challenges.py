"""Challenges: each goal and each rule can pass and fail, and the built-in challenges are solvable and not trivial."""

import json
import re
from dataclasses import replace

import pytest
from pydantic import TypeAdapter

from simulator.engine.action import Action
from simulator.judges.consistency.history import of_rows
from simulator.scenarios.challenges.document import Attempt, parse
from simulator.scenarios.challenges.evidence import Evidence
from simulator.scenarios.challenges.goal_checks import check_goal, describe_goal
from simulator.scenarios.challenges.goals import Goal
from simulator.scenarios.challenges.grading import grade_attempt, grade_run, validate_solution
from simulator.scenarios.challenges.library import challenges
from simulator.scenarios.challenges.options import placed, value_at
from simulator.scenarios.challenges.rules import check_rules
from simulator.scenarios.document import parse as parse_scenario
from simulator.scenarios.mistake import Mistake
from tests.builtin import systems

pytestmark = pytest.mark.slow

COSTLY = (
    "architecture-pays-twice",
    "login-under-attack",
    "survive-two-crashes",
    "store-quorums",
    "raft-never-committed",
    "raft-bug",
    "files-new-node",
    "remote-call-timeout",
    "store-weakest-isolation",
    "store-safe-failover",
    "log-promise-of-one",
)
"""The challenges that are graded in the soak. The system of each has a cheaper one."""
S = 10**9
RAFT = {"format": "distviz-scenario/1", "system": "raft", "duration_s": 6, "config": {"faulty": "reads_without_asking"}}
TRAFFIC = {"format": "distviz-scenario/1", "system": "load_balancer", "duration_s": 6, "config": {"servers": [{"count": 4}]}}
OK = {"key": "x", "result": None, "outcome": "ok"}
WRITE = OK | {"id": 0, "client": "a", "f": "write", "value": 1, "invoked_ns": 0, "completed_ns": 1}
STALE = OK | {"id": 1, "client": "b", "f": "read", "value": None, "invoked_ns": 2, "completed_ns": 3}
PROTOCOL_SUMMARY = {
    "breaches": [{"property": "reads_are_never_stale", "at_ns": 2 * S}],
    "reached": {"elected": S, "split_vote": None},
    "operations": {"ok": 98, "fail": 1, "info": 1, "open": 0},
    "metrics": [{"key": "elections", "title": "Elections", "value": 3, "unit": ""}],
}
TRAFFIC_SUMMARY = {
    "ok": 990,
    "failed": 10,
    "latency_ms": {"p99": 180.0},
    "servers": [{}] * 4,
    "objective": {"met": True, "template": "SLO met.", "values": {}},
}


def shown(scenario: dict, summary: dict, history: tuple = (), **more) -> Evidence:
    """Fake evidence of a run, as the checkers see it."""
    gauges = {"leaders": [(S, 1.0), (3 * S, 2.0), (4 * S, 1.0)]}
    return Evidence(parse_scenario(scenario), (), summary, gauges.get, lambda: of_rows(history), **more)


RUN = shown(RAFT, PROTOCOL_SUMMARY, (WRITE, STALE), answer="reads_without_asking")
LOAD = shown(TRAFFIC, TRAFFIC_SUMMARY)


def goal(kind: str, **facts):
    """Parse a goal from its document form."""
    return TypeAdapter(Goal).validate_python({"kind": kind, **facts})


@pytest.mark.parametrize(
    ("kind", "met", "missed", "says"),
    [
        ("promise", {"property": "reads_are_never_stale"}, {"property": "log_matching"}, "Holds: Log matching"),
        ("promise", {}, {"broken": False}, "Violated at 2.00 s: Linearizable reads"),
        ("event", {"property": "elected"}, {"property": "split_vote"}, "Did not happen: A split vote"),
        ("event", {"property": "split_vote", "happens": False}, {"property": "elected", "happens": False}, "Happened at 1.00 s"),
        ("gauge", {"gauge": "leaders", "at_least": 2}, {"gauge": "leaders", "at_least": 3}, "Leaders: peaked at 2 at 3.00 s"),
        ("gauge", {"gauge": "leaders", "at_most": 2}, {"gauge": "leaders", "at_most": 1}, "Leaders: peaked at 2 at 3.00 s"),
        ("consistency", {"model": "linearizable"}, {"model": "linearizable", "broken": False}, "Linearizable: violated"),
        ("measure", {"measure": "metrics.elections", "at_most": 3}, {"measure": "metrics.elections", "at_least": 4}, "Elections: 3"),
        ("failures", {"at_most": 0.02}, {"at_most": 0.01}, "Unsuccessful requests: 2 %"),
    ],
)
def test_protocol_goal_passes_or_fails_with_reason(kind, met, missed, says):
    verdict = check_goal(goal(kind, **missed), RUN)
    assert check_goal(goal(kind, **met), RUN).met and describe_goal(goal(kind, **met), RUN.document.facts)
    assert not verdict.met and says in verdict.sentence, verdict.sentence


@pytest.mark.parametrize(
    ("kind", "met", "missed", "says"),
    [
        ("measure", {"measure": "latency_ms.p99", "at_most": 200}, {"measure": "latency_ms.p99", "at_most": 150}, "p99: 180 ms"),
        ("failures", {"at_most": 0.01}, {"at_most": 0.001}, "Unsuccessful requests: 1 %"),
        ("servers", {"at_most": 4}, {"at_most": 3}, "Servers: 4"),
    ],
)
def test_load_balancer_goal_passes_or_fails_with_reason(kind, met, missed, says):
    verdict = check_goal(goal(kind, **missed), LOAD)
    assert check_goal(goal(kind, **met), LOAD).met and describe_goal(goal(kind, **met), LOAD.document.facts)
    assert not verdict.met and says in verdict.sentence, verdict.sentence


def test_bug_goal_needs_correct_name():
    named = {answer: check_goal(goal("bug"), replace(RUN, answer=answer)) for answer in ("reads_without_asking", "forgets_sessions", "")}
    assert [verdict.met for verdict in named.values()] == [True, False, False]
    assert "A leader serves reads without confirming" in named["reads_without_asking"].sentence


def test_slo_and_latency_goals_fail_without_measurements():
    assert check_goal(goal("objective"), LOAD).met
    assert not check_goal(goal("objective"), replace(LOAD, summary={**TRAFFIC_SUMMARY, "objective": None})).met
    growing = replace(LOAD, summary={**TRAFFIC_SUMMARY, "latency_ms": {"p99": None}})
    assert not check_goal(goal("measure", measure="latency_ms.p99", at_most=200), growing).met


def sentences_of(journal: list[Action], options: dict | None = None, **scenario) -> list[str]:
    """The findings of the "Two leaders" rules for this run; violations begin with "!"."""
    challenge = challenges()["raft-two-leaders"]
    document = parse_scenario({**challenge.played.document(), **scenario})
    config = document.config
    for path, value in (options or {}).items():
        config = placed(config, path, value)
    evidence = Evidence(parse_scenario({**document.document(), "config": config}), tuple(journal), {}, lambda _: [], lambda: of_rows(()))
    return [("" if finding.met else "!") + finding.sentence for finding in check_rules(challenge.rules, challenge.played, evidence)]


def test_each_rule_can_pass_and_fail():
    cut = Action(S, "isolate", "server-0")
    assert sentences_of([cut, Action(2 * S, "heal")]) == ["Faults used: 1 of 1"]
    assert sentences_of([cut, cut, cut]) == ["!Faults used: 3; allowed: 1."]
    assert sentences_of([Action(S, "stand", "server-1")])[0] == "!Not allowed here: Start an election"
    assert sentences_of([], {"heartbeat_ms": 500})[0] == "!A locked option was changed."
    assert sentences_of([], seed=3)[0] == "!This run's setup differs from the challenge's. Start a new run from the challenge page."


def test_only_unlocked_in_range_options_allowed():
    challenge = challenges()["store-quorums"]
    assert value_at(challenge.with_options({"replication.r": 2}).config, "replication.r") == 2
    for path, value in (("replication.r", 4), ("replication.r", "2"), ("replicas", 5)):
        with pytest.raises(Mistake) as slip:
            challenge.with_options({path: value})
        assert slip.value.field == f"options.{path}"
    sloppy = parse_scenario({**challenge.played.document(), "config": placed(challenge.played.config, "replication.sloppy", True)})
    free = Evidence(sloppy, (), PROTOCOL_SUMMARY | {"latency_ms": {"p99": 1.0}}, lambda _: [], lambda: of_rows((WRITE,)))
    assert "A locked option was changed." in [finding.sentence for finding in grade_run(challenge, free).findings]


def test_there_are_challenges_for_every_system_and_every_level():
    assert len(challenges()) >= 12
    assert {challenge.facts.key for challenge in challenges().values()} >= set(systems())
    assert {challenge.level for challenge in challenges().values()} == {1, 2, 3}


@pytest.mark.parametrize("key", challenges())
def test_a_built_in_challenge_is_complete_in_both_languages(key):
    challenge = challenges()[key]
    english, chinese = challenge.localized("en"), challenge.localized("zh-hans")
    assert len(challenge.hints) >= 2 and english["lesson"] and challenge.solution.why and all(failure.why for failure in challenge.failures)
    assert not re.search("[\u4e00-\u9fff]", json.dumps(english, ensure_ascii=False))
    assert all(re.search("[\u4e00-\u9fff]", text) for text in (chinese["title"], chinese["text"], chinese["lesson"], *chinese["hints"]))
    assert parse(json.dumps(challenge.document())) == challenge


@pytest.mark.proof
@pytest.mark.parametrize("key", [pytest.param(key, marks=pytest.mark.soak) if key in COSTLY else key for key in challenges()])
def test_builtin_challenge_passes_with_its_solution_and_not_untouched(key):
    challenge = challenges()[key]
    assert grade_attempt(challenge, challenge.solution).met
    untouched = grade_attempt(challenge, Attempt())
    assert untouched.untouched and not untouched.met


@pytest.mark.proof
@pytest.mark.soak_except("slow-server", "store-keep-a-doctor", "commit-bug")
@pytest.mark.parametrize("key", challenges())
def test_the_near_misses_of_a_built_in_challenge_fail(key):
    challenge = challenges()[key]
    assert [grade_attempt(challenge, failure).met for failure in challenge.failures] == [False, False]


@pytest.mark.proof
def test_fixed_retry_never_ends_duel():
    challenge = challenges()["paxos-duel"]
    assert not any(grade_attempt(challenge, Attempt(options={"retry_ms": wait})).met for wait in range(150, 321, 34))


@pytest.mark.proof
def test_failing_solution_or_trivial_goals_are_rejected():
    document = challenges()["commit-in-doubt"].document()
    with pytest.raises(Mistake, match="The solution does not pass the challenge: In doubt at the end: 0"):
        validate_solution(parse(document | {"solution": document["failures"][0]}))
    with pytest.raises(Mistake, match="These goals are trivial"):
        validate_solution(parse(document | {"goals": [{"kind": "promise", "broken": False}]}))


@pytest.mark.parametrize(
    ("change", "field"),
    [
        ({"goals": [{"kind": "promise", "property": "nonsense"}]}, "goals.0.property"),
        ({"goals": [{"kind": "gauge", "gauge": "leaders"}]}, "goals.0"),
        ({"goals": [{"kind": "bug"}]}, "goals.0"),
        ({"goals": [{"kind": "servers", "at_most": 3}]}, "goals.0"),
        ({"goals": [{"kind": "luck"}]}, "goals.0.kind"),
        ({"goals": []}, "goals"),
        ({"rules": {"actions": ["explode"]}}, "rules.actions.0"),
        ({"rules": {"options": [{"path": "nowhere", "title": "x", "least": 1, "most": 2}]}}, "rules.options.0.path"),
        ({"solution": {"journal": [{"at_ns": 0, "kind": "crash", "target": "server-99"}]}}, "solution.journal.0.target"),
        ({"scenario": "no-such-scenario"}, "scenario"),
        ({"scenario": {"system": "raft", "config": {"servers": -1}}}, "scenario.config.servers"),
    ],
)
def test_validation_error_names_the_field(change, field):
    with pytest.raises(Mistake) as slip:
        parse({**challenges()["raft-two-leaders"].document(), **change})
    assert slip.value.field == field
