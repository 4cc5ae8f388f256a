"""`simulate` and `compare`: the same results as the command, tables that agree with the summary, and clear errors."""

from collections import Counter

import numpy as np
import pytest

import distviz
from simulator.engine.system import registered
from simulator.scenarios.library import builtin
from tests.python_api.commands import command_json

pytestmark = pytest.mark.slow

SHORT = {"duration_s": 5, "warm_up_s": 0}


@pytest.mark.soak_except("multi_paxos", "paxos", "raft", "load_balancer", "architecture", "map_reduce")
@pytest.mark.quick_rows("multi_paxos", "paxos", "raft")
@pytest.mark.parametrize("system", sorted(registered()))
def test_every_table_of_every_system_converts(system):
    run = distviz.simulate(system, {"duration_s": 1})
    assert run.verdict.endswith(".") and run.verdict in repr(run)
    for name in run.table_names:
        table = run.table(name)
        assert table.to_pandas().shape == table.to_polars().shape == (len(table), len(table.columns)), name
    assert len(run.series) > 100 and len(run.metrics) > 3
    assert run.scenario.to_dict()["system"] == system


def test_the_summary_is_the_commands_json():
    run = distviz.simulate("raft-first-election", {"clients": 1, "duration_s": 11}, seed=np.int64(7))
    assert run.summary == command_json("simulate", "raft-first-election", "--seed", "7", "--set", "clients=1", "--set", "duration_s=11")
    assert run.seed == 7 and run.ok and run.digest != distviz.simulate("raft-first-election", {"clients": 1, "duration_s": 11}).digest


@pytest.mark.proof
def test_requests_recount_to_the_summary():
    run = distviz.simulate("calm", SHORT, actions=[(1, "crash", "server-1")])
    requests = run.requests.to_pandas()
    ok = requests[requests.outcome == "ok"]
    assert (len(requests), len(ok)) == (run.summary["sent"], run.summary["ok"]) and run.summary["failed"] > 0
    assert ok.latency_ms.mean() == pytest.approx(run.metric("latency_ms.mean"))
    assert ok.groupby("server").size().to_dict() == {row["id"]: row["ok"] for row in run.table("servers")}
    assert sum(run.series["ok"]) == run.summary["ok"]


def test_messages_and_operations_recount_to_the_summary():
    run = distviz.simulate("raft-figure-8-broken")
    fates = Counter(run.messages["fate"])
    assert [len(run.messages), fates["delivered"], fates["cut"]] == [run.metric(f"messages.{key}") for key in ("sent", "delivered", "cut")]
    assert run.messages[0]["kind"] == "RequestVote" and run.messages[0]["values"]["term"] == 1
    assert run.operations["outcome"].count("ok") == run.metric("operations.ok") == 4


def test_a_violation_fails_the_assertion_and_is_explained():
    run = distviz.simulate("raft-figure-8-broken")
    first = run.violations[0]
    assert (run.ok, first.invariant, first.at_ns) == (False, "leader_completeness", 4_120_000_000)
    with pytest.raises(
        AssertionError,
        match=r"(?s)seed 1: An invariant.*\nAssumptions: A planted bug.*"
        r"\nInvariant leader_completeness violated at 4\.12 s: server-4 is leader in term 5",
    ):
        run.assert_ok()
    chain = run.explain()
    assert chain["at_s"] == sorted(chain["at_s"]) and first.message in chain[-1]["event"] and "server-0 crashes." in chain["event"]


@pytest.mark.parametrize(
    ("key", "slo", "ok"),
    [("calm", None, True), ("calm", "p99 <= 5 s", True), ("calm", "p99 <= 1 ms", False), ("one-slow-server", None, False)],
)
def test_ok_covers_load_and_slo(key, slo, ok):
    assert distviz.simulate(key, objective=slo).ok is ok


def test_a_scenario_may_be_a_key_a_file_a_document_or_a_scenario(tmp_path):
    scenario = distviz.load_scenario("paxos-duel", seed=3, actions=[(0.5, "crash", "acceptor-0")])
    scenario.save(tmp_path / "saved.json")
    sources = (scenario, scenario.to_dict(), tmp_path / "saved.json", str(tmp_path / "saved.json"))
    digests = {distviz.simulate(source).digest for source in sources}
    assert digests == {command_json("simulate", str(tmp_path / "saved.json"))["digest"]}
    assert digests != {distviz.simulate("paxos-duel", seed=3).digest}


@pytest.mark.proof
def test_an_exported_run_keeps_its_seed_and_actions_unless_overridden():
    crash = {"at_ns": 10**9, "kind": "crash", "target": "server-1"}
    exported = {
        "format": "distviz-run/1",
        "engine_version": "6",
        "scenario": distviz.load_scenario("calm", SHORT).to_dict(),
        "seed": 9,
        "journal": [crash],
    }
    assert distviz.simulate(exported).digest == distviz.simulate("calm", SHORT, seed=9, actions=[crash]).digest
    assert distviz.simulate(exported, seed=2).seed == distviz.simulate(exported, {"seed": 2}).seed == 2


def test_a_skipped_action_is_reported():
    run = distviz.simulate("raft", {"duration_s": 1}, actions=[(0.5, "crash", "server-0"), (0.6, "crash", "server-0")])
    assert len(run.warnings) == 1 and "crash at 0.6 s was skipped" in run.warnings[0] and run.warnings[0] in repr(run)


@pytest.mark.proof
def test_progress_reaches_the_total():
    seen = []
    distviz.compare("calm", ["random", "round_robin"], options=SHORT, progress=lambda done, total: seen.append((done, total)))
    assert seen == sorted(seen) and seen[-1] == (10**10, 10**10)


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda: distviz.simulate("paxos-dual"), "Did you mean paxos-duel"),
        (lambda: distviz.simulate("calm", {"arivals.rate_per_s": 5}), "Did you mean arrivals"),
        (lambda: distviz.simulate("calm", {"servers.9.count": 5}), "^options: 9 must be a number"),
        (lambda: distviz.simulate("calm", ["a"]), "options must map dotted paths"),
        (lambda: distviz.simulate("calm", {"duration_s": object()}), "duration_s contains a value of type object"),
        (lambda: distviz.simulate("calm", {"duration_s": float("nan")}), "NaN|duration_s"),
        (lambda: distviz.simulate("calm", seed=-1), "seed must be"),
        (lambda: distviz.simulate("calm", actions=(1, "crash", "server-0")), "actions must be a list of"),
        (lambda: distviz.simulate("calm", actions=[(1, "crash", "server-99")]), "target must be a node that exists"),
        (lambda: distviz.simulate(7), "scenario must be a key"),
        (lambda: distviz.simulate("calm", SHORT).messages, "has no table messages. Its tables are: metrics, series, requests"),
        (lambda: distviz.simulate("calm", SHORT).metric("latency_ms.p9"), r"Did you mean latency_ms\.p9"),
        (lambda: distviz.simulate("calm", SHORT).explain(), "No invariant was violated"),
        (lambda: distviz.simulate("calm", SHORT).save("run.json"), r"must end in \.html"),
        (lambda: distviz.compare("calm", ["random", "random"]), "at least two different lanes"),
        (lambda: distviz.compare("calm", ["random", "round_robbin"]), "^Lane round_robbin: .*Did you mean round_robin"),
        (lambda: distviz.compare("calm", {"a": {}, "b": {"seed": 5}}), "all lanes share one seed"),
        (lambda: distviz.compare("paxos-duel", "random"), "options by label"),
        (lambda: distviz.simulate("raft-first-election", actions=[(1, "crsh", "server-1")]), r"^actions\.0\.kind"),
        (lambda: distviz.simulate("raft-first-election", actions=[(1000, "crash", "server-1")]), "is at 1000 s, but the run lasts"),
        (lambda: distviz.load_systems(__file__), "Pass the folder that holds it"),
        (lambda: distviz.list_scenarios("rafts"), "Did you mean raft"),
    ],
)
def test_bad_arguments_get_one_sentence(call, message):
    with pytest.raises(distviz.DistvizError, match=message):
        call()


@pytest.mark.proof
def test_lanes_share_their_traffic_and_equal_single_runs():
    comparison = distviz.compare("one-slow-server", ["round_robin", "least_conn", "peak_ewma"], seed=4)
    arrivals = [sorted(run.requests["sent_ns"]) for run in comparison.runs.values()]
    assert arrivals[0] == arrivals[1] == arrivals[2]
    assert comparison["least_conn"].digest == distviz.simulate("one-slow-server", {"strategy.name": "least_conn"}, seed=4).digest
    p99 = dict(zip(comparison.table["lane"], comparison.table["latency_ms.p99"], strict=True))
    assert p99["round_robin"] is None and p99["least_conn"] < p99["peak_ewma"]
    assert comparison.verdict.startswith("least_conn keeps up, unlike round_robin: ")


@pytest.mark.proof
def test_a_comparison_defaults_to_the_suggested_lanes_and_names_a_violating_one():
    assert list(distviz.compare("one-slow-server", options=SHORT).runs)[-1] == "Peak EWMA"
    comparison = distviz.compare("raft-figure-8-broken", np.array(["current", "none"]))
    assert "“current” violates “Leader completeness" in comparison.verdict and comparison.table["breaches"] == [5, 0]


def test_the_list_has_every_builtin_scenario():
    assert sorted(distviz.list_scenarios()["key"]) == sorted(builtin())
    assert set(distviz.list_scenarios("raft")["system"]) == {"raft"}


@pytest.mark.proof
def test_a_run_is_headed_by_the_options_that_were_changed():
    scenario = distviz.load_scenario("one-slow-server", SHORT | {"strategy.name": "random"})
    run = distviz.simulate(scenario, {"strategy.name": "peak_ewma", "seed": 4})
    heading = "Round robin with one slow server (strategy.name=peak_ewma)"
    assert repr(run).startswith(f"{heading}, seed 4:") and f"<title>{heading}" in run.html()
    assert run.scenario.to_dict()["title"] == builtin()["one-slow-server"].document()["title"]


@pytest.mark.proof
def test_a_comparison_displays_percentages_and_words():
    comparison = distviz.compare("calm", ["random", "round_robin"], options=SHORT)
    rows = {row["metric"]: row for row in comparison.metrics}
    lines = [line.split() for line in repr(comparison).splitlines()]
    assert rows["Stable and within the error limit"]["random"] is True
    assert ["Utilisation", *(word for lane in comparison.runs for word in (f"{100 * rows['Utilisation'][lane]:.1f}", "%"))] in lines
