"""Restarts of consumers: what a crash, a clean shutdown and static membership cost, against theory."""

from random import Random

import pytest

from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import simulate
from simulator.systems.replicated_log.groups import classic_protocol, static_members
from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.assignors import Subscription
from simulator.systems.replicated_log.groups.coordination import Settings
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.replicated_log.groups.faults import BUSY, ROUGH, is_at_rest
from tests.systems.replicated_log.groups.running import NEW, PROTOCOLS, built, config, constant, consumers, go, group, measured
from tests.systems.replicated_log.recounting import assert_conserved

pytestmark = pytest.mark.slow

SESSION_S, HEARTBEAT_S, STOP_S, SLACK_S = 6, 0.5, 4.2, 0.1
STATIC = {"static_membership": True}
every_protocol = pytest.mark.parametrize("protocol", PROTOCOLS)


def settled(options, **more):
    return go(built(config(options, rate=30, **more)), STOP_S)


def shares(run):
    return [sorted(consumer.owned) if consumer.state == "up" else None for consumer in consumers(run)]


def outage_s(run, *actions):
    """The time from STOP_S until every partition has an owner again."""
    go(run, actions[-1][0] + 0.05, *actions)
    return next(step / 20 - STOP_S for step in range(round(actions[-1][0] * 20) + 2, 400) if not measured(go(run, step / 20))["unassigned"])


@pytest.mark.soak_except("classic", "new")
@every_protocol
def test_a_crash_costs_the_session_timeout_and_a_clean_leave_a_heartbeat(protocol):
    crash, leave = (outage_s(settled(PROTOCOLS[protocol]), (STOP_S, kind, "consumer-1")) for kind in ("crash", "shut_down"))
    assert SESSION_S - HEARTBEAT_S <= crash <= SESSION_S + HEARTBEAT_S + SLACK_S
    assert leave <= HEARTBEAT_S + SLACK_S


@pytest.mark.soak_except("crash-True-classic", "shut_down-False-classic", "shut_down-False-new", "shut_down-False-none")
@pytest.mark.parametrize("protocol", [*PROTOCOLS, "none"])
@pytest.mark.parametrize(("kind", "repeats"), [("crash", True), ("shut_down", False)])
def test_a_clean_shutdown_finishes_and_commits_the_polled_records(protocol, kind, repeats):
    options = PROTOCOLS.get(protocol, {"protocol": "none"}) | {"commit_s": 60, "work": constant(90), "records_a_poll": 5}
    run = settled(options, disk={"fsync_ms": 5})
    assert consumers(run)[1].tasks
    figures = measured(go(run, 16, (STOP_S, kind, "consumer-1"), (8, "restart", "consumer-1")))
    assert (figures["read_again"] > 0, figures["passed_over"]) == (repeats, 0)


def test_a_shutdown_waits_30_s_for_an_unreachable_coordinator():
    run = go(settled(NEW | {"commit_s": 60}), STOP_S + 29.9, (STOP_S, "isolate", "consumer-1"), (STOP_S, "shut_down", "consumer-1"))
    assert (consumers(run)[1].state, consumers(run)[1].standing) == ("up", "leaving")
    assert consumers(go(run, STOP_S + 30.1))[1].state == "down"


@pytest.mark.soak_except(
    "classic-shut_down-consumer-0",
    "classic-shut_down-consumer-1",
    "new-shut_down-consumer-1",
    "cooperative-crash-consumer-0",
)
@pytest.mark.parametrize("target", ["consumer-0", "consumer-1", "consumer-2"])  # one of them leads the classic group
@pytest.mark.parametrize(
    ("protocol", "kind"), [*((protocol, "shut_down") for protocol in PROTOCOLS), ("classic", "crash"), ("cooperative", "crash")]
)
def test_a_static_member_gets_its_partitions_back_without_a_rebalance(protocol, kind, target):
    run = settled(PROTOCOLS[protocol] | STATIC)
    before = shares(run), group(run).generation, measured(run)["moves"]
    assert outage_s(run, (STOP_S, kind, target), (STOP_S + 2, "restart", target)) == pytest.approx(2, abs=SLACK_S + 0.01)
    go(run, STOP_S + SESSION_S + 1)
    assert (shares(run), group(run).generation, measured(run)["moves"]) == before
    assert f"{target}.2" in group(run).members and group(run).phase == "Stable"


@every_protocol
def test_a_static_member_that_stays_away_costs_the_session_timeout(protocol):
    outage = outage_s(settled(PROTOCOLS[protocol] | STATIC), (STOP_S, "shut_down", "consumer-1"))
    assert outage == pytest.approx(SESSION_S, abs=HEARTBEAT_S + SLACK_S)


def test_the_new_protocol_keeps_a_crashed_members_instance_id_until_its_session_expires():
    run = settled(NEW | STATIC)
    outage = outage_s(run, (STOP_S, "crash", "consumer-1"), (STOP_S + 1, "restart", "consumer-1"))
    assert outage == pytest.approx(SESSION_S, abs=HEARTBEAT_S + SLACK_S)
    assert [len(share) for share in shares(go(run, 14))] == [2, 2, 2]


@every_protocol
def test_a_new_coordinator_knows_the_new_incarnation(protocol):
    run = settled(PROTOCOLS[protocol] | STATIC, brokers={"session_s": 1, "heartbeat_s": 0.2})
    generation, coordinator = group(run).generation, next(broker.id for broker in run.cluster.of("broker") if broker.groups)
    go(run, 15, (STOP_S, "shut_down", "consumer-1"), (5, "restart", "consumer-1"), (6, "crash", coordinator))
    assert (group(run).generation, sorted(group(run).members)) == (generation, ["consumer-0.1", "consumer-1.2", "consumer-2.1"])


def test_static_members_are_not_moved_in_the_rolling_restart_scenario():
    document = builtin()["log-group-rolling-restart"]
    summary = simulate(with_config(document, document.beats[-1].turn.compare[1].config))
    figures = {row["key"]: row["value"] for row in summary["metrics"]}
    assert figures["moves"] == 0 and figures["stopped"] < SLACK_S


def classic_group(owned=()):
    member = classic_protocol.Member("a", Subscription(("t0",), owned, 0), 60, 10, 5, 0, partitions=("t0-0",))
    return classic_protocol.ClassicGroup("Stable", 1, "a.1", {"a.1": member, "b.1": member._replace(node="b", partitions=("t0-1",))})


def joined(before, member, number):
    request = api.JoinGroup("g", member, number, Subscription(("t0",)), 60, 10)
    return static_members.join(before, request, member[0], 0, Settings(0, 60, "uniform", True)).group


def test_the_previous_incarnation_is_fenced():
    after = joined(classic_group(), "a.2", 9)
    late = (
        api.Heartbeat("g", "a.1", 6, 1),
        api.OffsetCommit("g", "a.1", 7, 1, ()),
        api.JoinGroup("g", "a.1", 4, Subscription(("t0",)), 60, 10),
    )
    assert [static_members.instance_error(after, m, "a") for m in late] == [api.FENCED_INSTANCE_ID] * 3
    assert static_members.instance_error(after, api.Heartbeat("g", "a.2", 10, 1), "a") == api.NONE


def test_a_restart_between_the_two_cooperative_rebalances_starts_the_second():
    assert joined(classic_group(("t0-0", "t0-1")), "a.2", 9).phase == "Stable"
    assert joined(classic_group(("t0-0", "t0-2")), "a.2", 9).phase == "PreparingRebalance"


@pytest.mark.parametrize(("static", "members"), [(False, ["c.1"]), (True, ["a.1", "b.1", "c.1"])])
def test_only_static_members_outlast_the_rebalance_timeout(static, members):
    after = classic_protocol.expired(joined(classic_group(), "c.1", 9), 10, Settings(0, 60, "uniform", static)).group
    assert (after.generation, after.leader, sorted(after.members)) == (2, "c.1", members)


@pytest.mark.soak_except("classic-True-seeds 1-1", "cooperative-False-seeds 1-1", "new-True-seeds 1-1")
@pytest.mark.parametrize("tried", [*proof_seeds(1), *fixed_soak_seeds(6)])
@pytest.mark.parametrize("static", [False, True])
@every_protocol
def test_invariants_hold_under_faults_and_random_restarts(protocol, static, tried):
    for seed in tried:
        check_under_faults(protocol, static, seed)


def check_under_faults(protocol, static, seed):
    rng = Random(seed)
    options = PROTOCOLS[protocol] | BUSY | {"static_membership": static, "poll_limit_s": rng.choice([1, 300])}
    if seed % 3 == 0:  # some polls exceed a limit of 1 s
        options |= {"work": {"law": "exponential", "minimum_ms": 0, "mean_ms": 40}}
    run = built(config(options, rate=30, **ROUGH[rng.choice(sorted(ROUGH))]), seed, 64)
    for at_s in range(2, 34):
        go(run, at_s)
        for consumer in [rng.choice(consumers(run))] if at_s < 30 else consumers(run):
            kind = {"up": "shut_down" if at_s < 22 and rng.random() < 0.5 else "", "down": "restart"}.get(consumer.state)
            if kind:
                go(run, at_s, (at_s, kind, consumer.id))
    assert any(is_at_rest(go(run, until_s)) for until_s in range(42, 64)), seed
    figures = measured(run)
    assert not run.summary()["breaches"], seed
    assert figures["passed_over"] == 0, seed
    assert_conserved(figures)
