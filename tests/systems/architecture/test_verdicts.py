"""The verdicts report the bottleneck and where requests queue, and count all unfinished work."""

import pytest

from simulator.judges.objective import Objective
from simulator.scenarios.document import parse
from simulator.scenarios.replication import record
from simulator.studies.experiment import cell
from simulator.studies.experiment.verdict import verdicts
from tests.systems.architecture.diagrams import at_rate, built, clients, constant, go, link, service
from tests.systems.architecture.overloads import (
    APP,
    GATEWAY,
    OVERLOADS,
    REFUSALS,
    function,
    in_a_row,
    queue,
    store,
    summary,
    waits,
)

pytestmark = pytest.mark.slow


@pytest.mark.proof_rows("throttled events", "delayed at a rate limit", "single flight that times out", "single flight that never ends")
@pytest.mark.parametrize("case", OVERLOADS)
def test_an_overload_names_its_cause_and_its_queue(case):
    config, component, resource, queued_at, words = OVERLOADS[case]
    found = summary(config)
    details = found["bottleneck_details"]
    assert (found["stable"], found["served"], found["bottleneck"]) == (False, False, component)
    assert (details["resource"], details["queued_at"], details["saturated"]) == (resource, queued_at, True)
    assert component in found["stability"] and words in found["stability"] and f"{details['queued']:,}" in found["stability"]
    unfinished = found["operations"]["open"] + sum(row["pending"] for row in found["queues"])
    assert unfinished / 2 < details["queued"] <= unfinished
    assert next(part for part in found["parts"] if part["name"] == queued_at)["longest_queue"] >= details["queued"]


@pytest.mark.parametrize("case", REFUSALS)
def test_rejections_fail_the_verdict_and_report_their_cause(case):
    config, component, resource, refused_at = REFUSALS[case]
    found = summary(config)
    details, operations = found["bottleneck_details"], found["operations"]
    assert (found["stable"], found["served"]) == (True, False)
    assert (details["component"], details["resource"], details["refused_at"]) == (component, resource, refused_at)
    assert details["refused_share"] == pytest.approx(operations["fail"] / (operations["ok"] + operations["fail"]))


def test_function_exhausting_account_limit_is_reported_not_the_starved_one():
    asks = [{"part": "quick", "share": 3}, {"part": "slow"}]
    config = {"parts": [clients(100, asks=asks), function("quick", waits(20)), function("slow", waits(900))], "functions_at_work": 10}
    found = summary(config)
    assert (found["bottleneck"], found["bottleneck_details"]["resource"], found["busiest"]) == ("slow", "account", "slow")


def test_rejection_rate_excludes_attackers():
    found = summary({"parts": [clients(2), clients(1000, name="bots", hostile=True), service("app", at_rate(100), threads=5, backlog=0)]})
    operations = found["operations"]
    assert found["bottleneck_details"]["refused_share"] == pytest.approx(operations["fail"] / (operations["ok"] + operations["fail"]))


def test_function_utilisation_matches_erlang_b():
    """20 erlangs at 5 environments: 76.4 % are refused, and 4.71 environments are busy."""
    found = summary(REFUSALS["function at its limit"][0])
    assert (found["busiest"], found["parts"][-1]["utilisation"]) == ("app", pytest.approx(4.71 / 5, abs=0.01))


def test_a_rate_limit_that_stops_only_attackers_is_no_bottleneck():
    config = {
        "parts": [clients(10), clients(100, name="bots", people=1, hostile=True), GATEWAY | {"rate_per_s": 5}, service("app", at_rate(100))]
    }
    found = summary(config)
    assert (found["served"], found["bottleneck"], found["bottleneck_details"]["saturated"]) == (True, "app", False)


def test_late_overload_is_not_averaged_away():
    config = in_a_row(clients(100), service("app", at_rate(150), "db", threads=10), store(1000))
    found = summary(config, (50, "slower", "db-0", {"factor": 30}))
    assert (found["busiest"], found["bottleneck"], found["served"]) == ("app", "db", False)


@pytest.mark.parametrize("threads", [None, 10])
@pytest.mark.parametrize(("action", "resource"), [("pause", "paused"), ("isolate", "unreachable")])
def test_hung_requests_count_as_a_growing_queue(action, resource, threads):
    found = summary(in_a_row(clients(50), APP | {"threads": threads}, store(1000)), (30, action, "db-0"))
    assert (found["stable"], found["served"], found["bottleneck"], found["bottleneck_details"]["resource"]) == (
        False,
        False,
        "db",
        resource,
    )
    assert f"{found['operations']['open']:,} requests are waiting for it" in found["stability"]


def test_recently_hung_requests_count_as_a_growing_queue():
    found = summary(in_a_row(clients(50), APP, store(1000)), (59, "pause", "db-0"))
    assert (found["stable"], found["bottleneck"]) == (False, "db")


@pytest.mark.proof
def test_hung_requests_at_instance_without_new_traffic_are_not_a_growing_queue():
    balancer = {"kind": "balancer", "target": "app", "strategy": {"name": "least_connections"}}
    found = summary(in_a_row(clients(300), balancer, service("app", constant(100), instances=2, cores=64)), (50, "pause", "app-0"))
    assert (found["stable"], found["served"]) == (True, False) and found["parts"][2]["longest_queue"] > 30
    assert found["bottleneck_sentence"].startswith("app-0 is not responding") and found["overdue"] == int(found["service_values"]["failed"])


def test_calls_that_time_out_at_a_paused_instance_stay_in_its_queue():
    run = go(built(in_a_row(clients(50), store(1000), timeout_ms=100)), 20, (10, "pause", "db-0"))
    found, db = run.summary(), run.keyframe()["nodes"][1]["fields"]
    assert run.recording.recent.backlog.length.sum() == db["waiting"]
    assert db["waiting"] == found["parts"][1]["longest_queue"] == found["operations"]["fail"] + found["operations"]["open"] > 400


@pytest.mark.parametrize(("target", "start"), [("remote-0", "remote cannot reach db; "), ("db-0", "db is unreachable; ")])
def test_isolated_clients_do_not_mark_their_server_unreachable(target, start):
    config = {"parts": [clients(50), clients(50, name="remote"), store(1000)], "links": [link("clients", "db"), link("remote", "db")]}
    assert summary(config, (30, "isolate", target))["bottleneck_sentence"].startswith(start)


@pytest.mark.parametrize(("instances", "words"), [(1, "of its cores"), (3, "its busiest instance is at")])
def test_busiest_instance_is_reported_only_with_replicas(instances, words):
    assert words in summary(in_a_row(clients(50), store(1000, instances=instances)), seconds=5)["bottleneck_sentence"]


def test_a_load_that_ends_with_the_warm_up_is_not_measured():
    run = built(in_a_row(clients(50), store(1000)), seconds=20, keep=False, warm_up_s=10)
    assert go(run, 20, (5, "rate", "", {"factor": 0.0})).summary()["service"].startswith("Nothing was measured")


def test_hung_requests_count_after_an_earlier_longer_pause():
    actions = (1, "pause", "db-0"), (40, "resume", "db-0"), (58, "pause", "db-0")
    found = summary(in_a_row(clients(50), service("app", None, "db"), store(1000)), *actions)
    assert not found["served"] and found["service_values"]["failed"] == f"{found['operations']['open']:,}"


def test_all_closed_loop_users_hanging_is_an_outage():
    users = {"kind": "clients", "arrivals": {"law": "closed", "clients": 5, "think_ms": 5}}
    found = summary(in_a_row(users, store(1000)), (30, "pause", "db-0"))
    assert found["operations"]["ok"] > 10_000 and found["service"].startswith("Load not sustained: 5 of 5 users")


@pytest.mark.parametrize("action", ["pause", "isolate"])
def test_retries_mask_a_hung_instance(action):
    config = in_a_row(clients(20), service("app", at_rate(1000), instances=3), timeout_ms=100, tries=8)
    assert summary(config, (30, action, "app-0"))["served"]


def test_crashed_component_is_reported_but_a_bypassed_cache_is_not():
    config = {"parts": [clients(50), service("app", None, "cache"), {"kind": "cache", "target": "db"}, store(100)]}
    assert summary(config, (30, "crash", "db-0"))["bottleneck_sentence"] == "db is down."
    details = summary(config, (30, "crash", "cache-0"))["bottleneck_details"]
    assert (details["component"], details["saturated"]) == ("db", False)


WORKER, BROKEN = service("worker", at_rate(250)), service("worker", at_rate(250), errors=1.0)
UNDONE = {
    "only dead letters": (in_a_row(clients(50), queue(tries=3), BROKEN), (), "were dead-lettered"),
    "worker down for a while": (
        in_a_row(clients(50), queue(), WORKER),
        ((10, "crash", "worker-0"), (40, "restart", "worker-0")),
        "were dead-lettered",
    ),
    "events that will be retried in a minute": (in_a_row(clients(50), queue(events=True), BROKEN), (), "overdue"),
    "worker hangs": (in_a_row(clients(50), queue(), WORKER), ((30, "pause", "worker-0"),), "backlog keeps growing"),
    "queue forgets": (
        in_a_row(clients(50), queue(), WORKER) | {"faulty": "forgets_events"},
        ((5, "pause", "worker-0"), (10, "crash", "jobs-0"), (10, "restart", "jobs-0"), (10, "resume", "worker-0")),
        "were dead-lettered or lost",
    ),
}


@pytest.mark.proof_rows("events that will be retried in a minute")
@pytest.mark.parametrize("case", UNDONE)
def test_unprocessed_messages_fail_the_verdict(case):
    config, actions, words = UNDONE[case]
    run = built(config, keep=False)
    run.objective = Objective(below_ms=100)
    found = go(run, 60, *actions).summary()
    assert found["operations"]["fail"] == 0
    assert not found["served"] and words in found["service"] and not found["objective"]["met"]


@pytest.mark.parametrize("before", [(), (queue(),)], ids=["requests", "messages"])
def test_large_shrinking_backlog_fails_the_verdict(before):
    found = summary(in_a_row(clients(300), *before, service("worker", at_rate(100))), (30, "rate", "", {"factor": 0.0}))
    assert (found["stable"], found["served"]) == (True, False)


def test_function_cost_covers_calls_after_the_warm_up():
    """100 calls of 100 ms a second, with 0.5 GB, from the end of the warm-up on."""
    users = {"kind": "clients", "arrivals": {"law": "deterministic", "rate_per_s": 100}}
    run = built({"parts": [users, function("app", waits(100))]}, keep=False, warm_up_s=30)
    found = go(run, 60, (0, "rate", "", {"factor": 0.0}), (30, "rate", "", {"factor": 1.0})).summary()
    assert found["parts"][1]["cost"] == pytest.approx(3000 * (0.05 * 16.6667e-6 + 0.2e-6), rel=0.01)


def test_a_busy_queue_does_not_hide_one_that_loses_everything():
    steps = [{"do": "call", "part": "logs", "times": 20}, {"do": "call", "part": "jobs", "share": 0.01}]
    parts = [
        clients(50),
        {"kind": "service", "endpoints": [{"steps": steps}]},
        queue(name="logs", target="sink"),
        service("sink"),
        queue(tries=1),
        BROKEN,
    ]
    dead = (found := summary({"parts": parts}, seconds=20))["queues"][1]["dead_letters"]
    assert found["service"].startswith(f"Load not sustained: {dead} of {dead} messages in jobs")


def test_growing_backlog_outranks_a_few_dead_letters():
    found = summary(in_a_row(clients(50), queue(tries=1), service("worker", at_rate(5), errors=0.1)))
    jobs = found["queues"][0]
    assert jobs["dead_letters"] > 10 and found["service_values"]["pending"] == f"{jobs['accepted'] - jobs['processed']:,}"


def test_newly_unresponsive_worker_is_reported_with_its_backlog():
    found = summary(in_a_row(clients(50), queue(), WORKER), (58.5, "pause", "worker-0"))
    assert found["bottleneck_sentence"] == f"worker is not responding; {found['queues'][0]['pending'] - 10} messages are queued in jobs."


def test_passing_verdict_reports_processed_messages():
    found = summary(in_a_row(clients(50), queue(), WORKER))
    assert found["served"]
    assert "{processed:,} of {accepted:,} queued messages were processed".format(**found["queues"][0]) in found["service"]


def test_blocked_outbox_fails_the_verdict():
    orders = {"kind": "service", "endpoints": [{"steps": [{"do": "publish", "part": "db", "queue": "jobs", "way": "outbox"}]}]}
    found = summary({"parts": [clients(20), orders, store(1000), queue(), WORKER], "links": [link("db", "jobs")]}, (30, "crash", "jobs-0"))
    assert found["operations"]["fail"] == 0 and not found["served"]
    assert found["service_values"]["messages"] == f"{found['operations']['ok']:,}"


def test_experiments_and_sizings_count_hung_users():
    users = {"kind": "clients", "arrivals": {"law": "closed", "clients": 5, "think_ms": 1}}
    document = parse(
        {
            "format": "distviz-scenario/1",
            "system": "architecture",
            "title": "Users",
            "duration_s": 20,
            "config": in_a_row(users, store(5000)),
            "objective": {"below_ms": 100},
            "actions": [{"at_ns": 15 * 10**9, "kind": "pause", "target": "db-0"}],
        }
    )
    made, latencies = record(document, 1, 0, {})
    facts = cell.facts([made], latencies)
    assert verdicts.served(facts, None).sentence.startswith("Load not sustained: 5 of 5 users")
    assert not verdicts.meets(facts, document.objective) and cell.unanswered_share(made) == 1


@pytest.mark.parametrize(("worker", "served"), [(WORKER, True), (BROKEN, False)], ids=["works", "fails"])
def test_experiments_and_sizings_count_dead_letters_too(worker, served):
    document = parse(
        {
            "format": "distviz-scenario/1",
            "system": "architecture",
            "title": "Queue",
            "duration_s": 20,
            "config": in_a_row(clients(20), queue(tries=2), worker),
            "objective": {"below_ms": 100},
        }
    )
    made, latencies = record(document, 1, 0, {})
    facts = cell.facts([made], latencies)
    assert verdicts.served(facts, None).served == verdicts.meets(facts, document.objective) == served
    assert (cell.unanswered_share(made) > 0.9) != served
