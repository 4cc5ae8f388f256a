"""The protective features of the consensus, commit and store systems against the faults they target, and options at ties and extreme
values.
"""

import pytest

from simulator.scenarios import play
from simulator.systems.replicated_store.designs.dynamo import preference
from simulator.systems.two_phase_commit.master import Master
from simulator.systems.two_phase_commit.messages import Outcome
from tests.systems.consensus.traces import Rows, scenario

pytestmark = pytest.mark.slow

STEADY = {"delay": {"law": "constant", "delay_ms": 10}}
LEADS = (0.02, "stand", "server-0")


def result(system: str, duration_s: float, *actions, violates=(), **config) -> dict:
    """The metrics of a run and the outcomes of its operations."""
    playing = play.prepare(scenario(system, duration_s, actions, **{"network": STEADY} | config), keep=False)
    playing.rush()
    summary = playing.summary()
    assert not playing.refused and {row["property"] for row in summary["breaches"]} == set(violates)
    return (
        {row["key"]: row["value"] for row in summary["metrics"]}
        | summary["operations"]
        | {"latency_ms": summary["latency_ms"], "nodes": playing._simulation.cluster.nodes}
    )


def crashes(role: str, *numbers: int, at_s: float = 0) -> list[tuple]:
    return [(at_s, "crash", f"{role}-{number}") for number in numbers]


def partition(at_s: float, groups: str) -> tuple:
    return at_s, "partition", "", {"groups": groups}


# Runs without progress


@pytest.mark.parametrize(
    ("system", "faults", "config", "expected"),
    [
        ("raft", crashes("server", 0, 1, 2), {}, {"committed": 0, "leaders": 0}),
        ("raft", [], {"election_timeout_max_ms": 150, "stagger_ms": 0}, {"committed": 0, "leaders": 0}),
        ("paxos", crashes("acceptor", 0, 1), {}, {"values": 0, "chosen_ms": None, "learned": 0}),
        ("multi_paxos", crashes("server", 0, 1), {}, {"slots": 0, "commit_ms": None}),
        (
            "two_phase_commit",
            [(0, "crash_at", f"coordinator-{number}", {"point": "all_voted_yes"}) for number in (0, 1)],
            {},
            {"committed": 0, "doubt_ms": None, "longest_doubt_ms": None, "decide_ms": None},
        ),
        ("replicated_store", crashes("replica", 0, 1, 2), {}, {"availability": 0, "majority_up": 0, "stale_share": None}),
        (
            "replicated_store",
            crashes("replica", 0, 1, 2, 3, 4),
            {"replication": {"name": "dynamo"}},
            {"availability": 0, "majority_up": 0, "divergent": None},
        ),
    ],
)
def test_a_run_without_progress_reports_no_latency_and_no_success(system, faults, config, expected):
    found = result(system, 3, *faults, **config)
    assert {key: found[key] for key in expected} == expected
    assert found["ok"] == 0 < found["fail"] + found["info"] + found["open"]
    assert found["latency_ms"]["p99"] is None and found["latency_ms"]["mean"] is None


def test_the_cost_of_no_progress_is_reported():
    assert result("paxos", 3, *crashes("acceptor", 0, 1), backoff_ms=0, stagger_ms=0)["numbers"] == 2 * 31
    blocked = result(
        "two_phase_commit",
        3,
        (0, "crash_at", "coordinator-0", {"point": "all_voted_yes"}),
        coordinators=1,
        transactions=1,
        clients={"law": "closed", "clients": 1, "think_ms": 0},
    )
    assert (blocked["undecided"], blocked["aborted"], blocked["in_doubt"]) == (1, 0, 3)
    assert blocked["open_doubt_ms"] == pytest.approx(3000 - 80, abs=10)  # eight messages in a row, after a staggered start


# Raft


@pytest.mark.parametrize(("check_quorum", "standing"), [(True, {"follower", "candidate"}), (False, {"leader"})])
def test_check_quorum_deposes_an_isolated_leader(check_quorum, standing):
    found = result("raft", 2, LEADS, (1, "isolate", "server-0"), check_quorum=check_quorum)
    assert found["nodes"]["server-0"].standing in standing


@pytest.mark.parametrize(("pre_vote", "leaders"), [(True, 1), (False, 2)])
def test_pre_vote_keeps_a_returning_server_from_deposing_the_leader(pre_vote, leaders):
    assert result("raft", 3, LEADS, (0.5, "isolate", "server-4"), (2, "heal", ""), pre_vote=pre_vote)["leaders"] == leaders


@pytest.mark.parametrize(("ppm", "violates"), [(-90_000, ()), (-500_000, {"reads_are_never_stale"})])
def test_a_lease_holds_within_its_drift_bound_and_not_beyond(ppm, violates):
    actions = [
        LEADS,
        (0.5, "drift", "server-0", {"ppm": ppm}),
        partition(1, "server-0,client-0|server-1,server-2,client-1"),
        *((1 + step / 100, "read", "client-0") for step in range(15)),
        (1.0, "write", "client-1", {"key": "x", "value": "new"}),
    ]
    config = {
        "servers": 3,
        "think_ms": None,
        "reads": {"name": "lease"},
        "check_quorum": False,
        "retry_pause_ms": 1,
        "client_timeout_ms": 5,
        "election_timeout_min_ms": 150,
        "election_timeout_max_ms": 170,
        "heartbeat_ms": 10,
        "network": {"delay": {"law": "constant", "delay_ms": 1}},
    }
    actions += [(1.15 + step / 100, "read", "client-0") for step in range(12)]
    assert result("raft", 1.5, *sorted(actions, key=lambda row: row[0]), violates=violates, **config)["ok"] > 10


@pytest.mark.parametrize(
    "config",
    [
        {"servers": 2},
        {"entries_per_message": 1},
        {"snapshot_after": 2, "snapshot_ms": 0},
        {"heartbeat_ms": 150},
        {"no_op": False},
        {"client_timeout_ms": 40},
        {"give_up_ms": 1},
        {"reads": {"name": "lease", "drift_bound": 1}},
        {"reads": {"name": "log"}},
    ],
    ids=str,
)
def test_raft_recovers_from_leader_crash_with_extreme_options(config):
    faults = LEADS, (0.5, "crash", "server-0"), (1, "restart", "server-0")
    assert result("raft", 3, *faults, **config)["ok"] > result("raft", 1.5, *faults, **config)["ok"] + 5


# Paxos and Multi-Paxos


@pytest.mark.parametrize(("backoff", "values"), [({}, 1), ({"backoff_ms": 0}, 0)])
def test_backoff_ends_a_livelock(backoff, values):
    slow = {"delay": {"law": "constant", "delay_ms": 40}}
    assert result("paxos", 10, network=slow, stagger_ms=0, client_gap_ms=50, **backoff)["values"] == values


@pytest.mark.parametrize(
    "config",
    [
        {"acceptors": 1},
        {"promise_quorum": 3, "accept_quorum": 1},
        {"promise_quorum": 1, "accept_quorum": 3},
        {"learners": 0},
        {"retry_ms": 40, "backoff_ms": 0, "clients": 1},
        {"retry_ms": 1},
        {"together": True, "acceptors": 1, "proposers": 1},
    ],
    ids=str,
)
def test_paxos_chooses_one_value_with_extreme_options(config):
    found = result("paxos", 5, **config)
    assert (found["values"], found["open"]) == (1, 0)


@pytest.mark.parametrize(
    "config",
    [
        {"servers": 1},
        {"servers": 2},
        {"log_kept": 1},
        {"heartbeat_ms": 150},
        {"client_timeout_ms": 40},
        {"client_timeout_ms": 10},
        {"election_maximum_ms": 150},
    ],
    ids=str,
)
def test_multi_paxos_recovers_from_crash_with_extreme_options(config):
    faults = (0.5, "crash", "server-0"), (1, "restart", "server-0")
    found = result("multi_paxos", 3, *faults, **config)
    assert found["ok"] > result("multi_paxos", 1.5, *faults, **config)["ok"] + 5
    assert found["ok"] <= found["executed"] <= found["ok"] + found["open"], "a retried command is executed once"


# Atomic commit

ONE = {"coordinators": 2, "participants": 3, "transactions": 1, "clients": {"law": "closed", "clients": 1, "think_ms": 0}}


@pytest.mark.parametrize(
    ("protocol", "point", "outcome"),
    [
        ({"name": "two_phase"}, "before_prepare", (0, 1, 0, 0)),
        ({"name": "two_phase"}, "all_voted_yes", (0, 0, 1, 3)),
        ({"name": "two_phase"}, "some_told", (1, 0, 0, 0)),
        ({"name": "two_phase", "cooperative": False}, "some_told", (1, 0, 0, 2)),
        ({"name": "three_phase"}, "all_voted_yes", (0, 1, 0, 0)),
        ({"name": "three_phase"}, "decision_logged", (1, 0, 0, 0)),
        ({"name": "paxos_commit"}, "all_voted_yes", (1, 0, 0, 0)),
        ({"name": "paxos_commit"}, "some_told", (1, 0, 0, 0)),
        ({"name": "paxos_commit", "faults": 0}, "all_voted_yes", (1, 0, 0, 0)),
    ],
    ids=str,
)
def test_outcome_after_permanent_coordinator_crash(protocol, point, outcome):
    found = result("two_phase_commit", 10, (0, "crash_at", "coordinator-0", {"point": point}), protocol=protocol, **ONE)
    assert tuple(found[key] for key in ("committed", "aborted", "undecided", "in_doubt")) == outcome


def test_a_commit_that_is_recovered_from_the_log_counts():
    found = result(
        "two_phase_commit",
        3,
        (0, "crash_at", "coordinator-0", {"point": "decision_logged"}),
        (2, "restart", "coordinator-0"),
        (1, "skew", "participant-0", {"ms": 60_000}),
        **ONE,
    )
    assert (found["committed"], found["undecided"]) == (1, 0)
    assert found["longest_doubt_ms"] < 2000, "a clock that jumps does not lengthen it"


@pytest.mark.parametrize(("faults", "lost", "committed"), [(1, (0,), 1), (1, (0, 1), 0), (0, (0,), 0)])
def test_paxos_commit_tolerates_as_many_acceptor_crashes_as_configured(faults, lost, committed):
    found = result("two_phase_commit", 5, *crashes("acceptor", *lost), protocol={"name": "paxos_commit", "faults": faults}, **ONE)
    assert (found["committed"], found["undecided"]) == (committed, 1 - committed)


@pytest.mark.proof
def test_partitioned_paxos_commit_leader_returns_other_leaders_outcome():
    """Meanwhile so many other transactions end that an acceptor that had forgotten this one would not recognise it."""
    cuts = [(0, "cut", f"acceptor-{number}->coordinator-0") for number in range(3)]
    run = Rows(
        scenario(
            "two_phase_commit",
            8,
            [*cuts, (4, "heal", "")],
            protocol={"name": "paxos_commit"},
            network=STEADY,
            keys=100,
            transactions=25,
            clients={"law": "closed", "clients": 2, "think_ms": 0},
        ),
        1,
    )
    assert any(row["value"].get("a1", {}).get("decision") == "commit" and row["at_ns"] < 4e9 for row in run.changed("decided"))
    assert {row["outcome"] for row in run.operations if row["client"] == "client-0"} - {None} == {"ok"}
    assert not run.summary["breaches"]


def test_reporting_a_commit_as_aborted_violates_the_invariant(monkeypatch):
    monkeypatch.setattr(Master, "answer", lambda self, t, committed: self.send(t.client, Outcome(t.request, False)))
    assert result("two_phase_commit", 1, violates={"clients_hear_the_truth"}, **ONE)["fail"] == 1


@pytest.mark.parametrize(("timeout_ms", "outcome"), [(20.001, (1, 0)), (20, (0, 1))])
def test_a_vote_timeout_around_one_round_trip(timeout_ms, outcome):
    found = result("two_phase_commit", 3, vote_timeout_ms=timeout_ms, **ONE)
    assert (found["committed"], found["aborted"]) == (found["ok"], found["fail"]) == outcome


@pytest.mark.proof_rows("paxos_commit-vote_timeout_ms")
@pytest.mark.parametrize(
    "option", ["vote_timeout_ms", "doubt_timeout_ms", "idle_timeout_ms", "resend_ms", "lock_timeout_ms", "work_timeout_ms"]
)
@pytest.mark.parametrize("protocol", ["two_phase", "paxos_commit"])
def test_one_round_trip_timeout_decides_all_or_reports_undecided(protocol, option):
    found = result("two_phase_commit", 12, protocol={"name": protocol}, transactions=3, keys=2, **{"work_timeout_ms": 500, option: 20})
    if (protocol, option) == ("paxos_commit", "vote_timeout_ms"):  # a ballot takes two round trips, so each is abandoned: livelock
        assert found["ok"] == found["committed"] == 0 < found["undecided"] and found["open_doubt_ms"] > 5000
        return
    assert (found["committed"], found["aborted"]) == (found["ok"], found["fail"])
    assert (found["ok"] + found["fail"], found["in_doubt"], found["waiting"]) == (12, 0, 0)


@pytest.mark.parametrize(
    ("config", "stuck"), [({}, False), ({"locking": "timeout"}, True), ({"locking": "timeout", "lock_timeout_ms": 100}, False)]
)
def test_lock_order_avoids_deadlocks_and_a_timeout_breaks_them(config, stuck):
    network = {"delay": {"law": "uniform", "minimum_ms": 1, "maximum_ms": 30}}
    found = result("two_phase_commit", 6, keys=1, participants=3, transactions=3, network=network, **config)
    assert bool(found["waiting"]) == stuck and bool(found["aborted"]) == ("lock_timeout_ms" in config)


# Replicated store

NO_REPAIR = {"name": "dynamo", "sloppy": False, "handoff_ms": None, "read_repair": False, "anti_entropy_s": None}


@pytest.mark.parametrize(
    ("repair", "counter"),
    [
        ({}, None),
        ({"read_repair": True}, "repaired"),
        ({"anti_entropy_s": 5}, "mended"),
        ({"sloppy": True, "handoff_ms": 500, "w": 3}, "given"),
    ],
    ids=str,
)
def test_each_repair_mechanism_fixes_a_stale_replica(repair, counter):
    owner = preference("x", tuple(f"replica-{number}" for number in range(4)))[0]
    found = result(
        "replicated_store",
        30,
        (0.1, "crash", owner),
        (0.2, "write", "client-0"),
        (1, "restart", owner),
        (2, "read", "client-0"),
        (28, "crash", "client-0"),
        (29, "restart", "client-0"),
        replicas=4,
        think_ms=None,
        replication=NO_REPAIR | repair,
    )
    assert found["divergent"] == (0 if counter else 1)
    assert {key for key in ("repaired", "mended", "given") if found[key]} == {counter} - {None}


@pytest.mark.parametrize(("sloppy", "refused"), [(True, False), (False, True)])
def test_a_sloppy_quorum_stays_available_when_two_owners_are_down(sloppy, refused):
    found = result("replicated_store", 3, *crashes("replica", 0, 1, 2), keys=5, replication={"name": "dynamo", "sloppy": sloppy})
    assert bool(found["refused"]) == refused


@pytest.mark.parametrize(("r", "w", "stale"), [(1, 1, True), (1, 2, True), (2, 2, False), (1, 3, False), (3, 1, False)])
@pytest.mark.parametrize("conflicts", ["lww", "siblings", "counter"])
def test_reads_are_stale_exactly_where_quorums_do_not_overlap(conflicts, r, w, stale):
    found = result(
        "replicated_store",
        2,
        replicas=3,
        keys=1,
        sessions="roaming",
        think_ms=30,
        replication=NO_REPAIR | {"r": r, "w": w, "conflicts": conflicts, "fan_out": "quorum"},
    )
    assert bool(found["stale"]) == stale


ISOLATED_PRIMARY = partition(1, "replica-0,client-0|replica-1,replica-2,client-1,client-2,master-0")


@pytest.mark.parametrize("acknowledge", ["async", "semi_sync", "sync"])
def test_only_asynchronous_replication_loses_acknowledged_writes_in_a_failover(acknowledge):
    run = Rows(
        scenario(
            "replicated_store",
            3,
            [ISOLATED_PRIMARY],
            replicas=3,
            clients=3,
            keys=1,
            think_ms=20,
            network=STEADY,
            replication={"name": "primary_backup", "acknowledge": acknowledge},
        ),
        1,
    )
    replicated = {row["value"]["x"]["value"] for row in run.changed("store") if row["node"] == "replica-1" and row["value"]}
    lost = [op for op in run.operations if (op["f"], op["outcome"]) == ("write", "ok") and op["value"] not in replicated]
    assert run.metrics["lost"] == len(lost) and (len(lost) > 1) == (acknowledge == "async")


@pytest.mark.parametrize("design", ["primary_backup", "chain"])
@pytest.mark.parametrize("edge", [{}, {"lease_ms": 999.999}, {"heartbeat_ms": 700}], ids=str)
def test_lease_prevents_split_brain_with_extreme_options(design, edge):
    settings = {"replicas": 3, "clients": 3, "sessions": "failover", "client_timeout_ms": 200, "replication": {"name": design} | edge}
    found = result("replicated_store", 5, ISOLATED_PRIMARY, **settings)
    assert found["stale"] == found["lost"] == 0
    assert found["ok"] > result("replicated_store", 2, ISOLATED_PRIMARY, **settings)["ok"] + 5


@pytest.mark.parametrize("design", ["abd", "consensus_log", "sequential", "causal", "primary_backup", "chain", "transactions"])
def test_a_single_replica_serves(design):
    found = result("replicated_store", 2, replicas=1, replication={"name": design})
    assert found["ok"] > 20 and found["nodes"]["replica-0"].store and found["divergent"] == 0
