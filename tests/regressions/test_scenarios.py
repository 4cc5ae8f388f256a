"""Scenarios that had a wrong figure or diagnosis."""

import re
from functools import cache

import pytest
from pytest import approx

import distviz
from simulator.engine.custom.node_warnings import NodeWarning
from tests.own_folder import opened
from tests.regressions import CASES

pytestmark = pytest.mark.slow

FIGURES = {
    "refused-is-not-served.json": {"served": False, "sent": 11_801, "failed": 8899},
    "long-answers-no-queue.json": {"served": True, "stable": True, "utilisation": approx(0.34, abs=0.01)},
    "hdfs-one-node.json": {"under_replicated": 10},
    "commit-one-way-cut.json": {"breaches": []},
    "verdicts/store-behind-threads.json": {"stable": False, "busiest": "db", "app.longest_queue": approx(1760, rel=0.01)},
    "verdicts/worker-behind-queue.json": {"stable": False, "busiest": "worker"},
    "verdicts/only-dead-letters.json": {"served": False, "worker.answered": 0},
    "verdicts/worker-down-for-a-while.json": {"served": False},
    "verdicts/store-hangs.json": {"stable": False, "db.longest_queue": 1476},
    "verdicts/function-at-its-limit.json": {"busiest": "resize", "resize.utilisation": approx(4.7 / 5, abs=0.01)},
    "verdicts/work-past-the-deadline.json": {"back.utilisation": approx(0.05, abs=0.001), "back.answered": 0},
    "verdicts/last-consumer-dies.json": {"lag": 2100},
    "verdicts/absent-subscriber.json": {"dropped": 201, "at_cloud": 199},
    "dropped/overload-that-passes.json": {"served": False, "api.longest_queue": 398},
}
DIAGNOSES = {
    "verdicts/store-behind-threads.json": r"db is saturated; [\d,]+ requests are queued at app",
    "verdicts/worker-behind-queue.json": r"worker is saturated; [\d,]+ messages are queued in jobs",
    "verdicts/only-dead-letters.json": r"2,907 dead-lettered",
    "verdicts/worker-down-for-a-while.json": r"(39|40)\d dead-lettered",
    "verdicts/store-hangs.json": r"The queue at db grows",
    "verdicts/function-at-its-limit.json": r"resize is at its concurrency limit and throttles 76 %",
    "dropped/overload-that-passes.json": r"api was overloaded from [\d.]+ s to [\d.]+ s",
    "dropped/kafka-session-new-protocol.json": r"Warning: consumers\.session_s has no effect.*coordinators\.session_s",
}


@cache
def simulate(name):
    return distviz.simulate(CASES / name)


def collect_figures(name):
    """The summary, with each metric under its key and each figure of a component under COMPONENT.KEY."""
    summary = simulate(name).summary
    metrics = {row["key"]: row["value"] for row in summary.get("metrics", [])}
    components = {f"{row['name']}.{key}": value for row in summary.get("parts", []) for key, value in row.items()}
    return summary | metrics | components


@pytest.mark.parametrize("name", FIGURES)
def test_figures(name):
    figures = collect_figures(name)
    assert {key: figures[key] for key in FIGURES[name]} == FIGURES[name]


@pytest.mark.parametrize("name", DIAGNOSES)
def test_report_names_the_cause(name):
    assert re.search(DIAGNOSES[name], repr(simulate(name)))


def test_retries_in_two_layers_fail_independently():
    figures = collect_figures("verdicts/retries-in-two-layers.json")
    requests = figures["users.answered"] + figures["users.failed"]
    assert figures["users.failed"] / requests == approx(0.3**4, rel=0.2)  # three standard deviations


def test_groups_of_clients_fail_independently():
    figures = collect_figures("verdicts/two-groups-of-clients.json")
    assert figures["users.failed"] != figures["others.failed"]


@pytest.mark.parametrize(
    "name", ["last-consumer-dies.json", "consumer-too-slow.json", "retention-overtakes-consumer.json", "lag-of-offline-partition.json"]
)
def test_lasting_consumer_lag_is_not_reported_as_cleared(name):
    figures = collect_figures(f"verdicts/{name}")
    assert figures["lag_peak"] >= figures["lag"] > 0
    assert (figures["lag_worked_off"], figures["lag_gone_in"]) == (None, None)


@pytest.mark.parametrize(
    ("name", "expected"), [("retention-overtakes-consumer.json", approx(3000, rel=0.05)), ("lag-of-offline-partition.json", 588)]
)
def test_every_unread_record_is_accounted_for(name, expected):
    figures = collect_figures(f"verdicts/{name}")
    unread = sum(figures[key] for key in ("lag", "deleted_unread", "skipped", "skipped_at_start"))
    assert unread == figures["acknowledged"] - figures["read"] == expected


def test_weight_changes_the_traffic_of_a_server_but_not_its_capacity():
    *others, raised = simulate("raised-weight.json").table("servers")
    for server in others:
        assert raised["sent"] > 1.2 * server["sent"]
        assert raised["utilisation"] / raised["sent"] == approx(server["utilisation"] / server["sent"], rel=0.1)


def test_nlb_preset_does_not_balance_across_zones():
    scenario = distviz.load_scenario(CASES / "dropped/nlb-uneven-zones.json", preset="nlb")
    sent = distviz.simulate(scenario).table("servers")["sent"]
    assert [count / sum(sent) for count in sent] == approx([0.25] * 2 + [0.0625] * 8, rel=0.15)


def test_removal_of_the_last_raft_server_is_refused_with_the_reason():
    messages = simulate("raft-removal-refused.json").messages
    replies = [message["values"] for message in messages if message["kind"] == "MembershipReply"]
    assert {reply["server"]: reply["status"] for reply in replies} == {"server-0": "ok", "server-1": "ok", "server-2": "last"}


@pytest.mark.parametrize("name", ["crash.json", "paused.json"])
def test_custom_node_with_a_field_called_state_stops_and_recovers(name, tmp_path):
    with opened(tmp_path) as folder:
        folder.save("lease_lock.py", (CASES / "own-system/lease_lock.py").read_text(encoding="utf-8"))
        with pytest.warns(NodeWarning, match="waiting was mutated in place"):
            run = distviz.simulate(CASES / "own-system" / name)
        sent_ns = [row["sent_ns"] for row in run.messages if row["src"] == "client-0"]
        assert run.ok
        stop_ns, recovery_ns = (action["at_ns"] for action in run.scenario.to_dict()["actions"])
    assert [at_ns for at_ns in sent_ns if stop_ns < at_ns < recovery_ns] == []
    assert max(sent_ns) > recovery_ns
