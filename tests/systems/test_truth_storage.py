"""TRUTH.md, "Storage, availability, consistency": the rows that the replicated store must give by its own messages."""

from math import comb, exp, sqrt

import numpy as np
import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.judges.statistics import mean_interval
from simulator.parts.availability import at_least, nines
from simulator.systems.replicated_store.history import divergent
from tests.systems.replicated_store.stores import breaches, built, outcomes, ran, verdicts
from tests.systems.truth import Truth, passes

SEEDS = range(1, 11)
AT_ONCE = {"law": "constant", "delay_ms": 0}
BARE = {"name": "dynamo", "n": 3, "sloppy": False, "read_repair": False, "anti_entropy_s": None, "handoff_ms": None}
QUIET = {"replicas": 3, "keys": 1, "sessions": "roaming", "client_timeout_ms": 60_000, "disk": {"fsync_ms": 0}}


def hold(name: str, estimates, value: float, tolerance: float) -> None:
    """The rule for numeric checks: near the truth, and an interval narrow enough to mean something."""
    interval = mean_interval(list(estimates))
    print(f"{name}: {interval}, truth {value:.6g}")
    assert passes(interval, Truth(name, None, value, tolerance)), (name, interval, value)


def metrics(protocol) -> dict:
    """The system's own numbers, by key."""
    return {key: value for key, _title, value, _unit in protocol.facts.reporting.metrics(protocol.cluster)}


# Waiting for a quorum


@pytest.mark.proof
@pytest.mark.soak_except("2-0.8-0.8333333333333333")
@pytest.mark.parametrize(("w", "seconds", "truth"), [
    (2, 0.8, 1 / 3 + 1 / 2), *(pytest.param(*one, marks=pytest.mark.proof) for one in ((1, 1.4, 1 / 3), (3, 0.8, 1 / 3 + 1 / 2 + 1)))])
def test_waiting_for_w_of_three_exponential_round_trips(w, seconds, truth):
    """W = 1, 2, 3 -> .3333, .8333, 1.8333 round trips of mean 1 ms: the w-th of three (half-width at most 3 %)."""
    legs = {"write": {"law": "exponential", "minimum_ms": 0, "mean_ms": 1}, "acknowledgement": AT_ONCE}
    config = QUIET | {"replication": BARE | {"w": w}, "network": legs, "read_share": 0, "think_ms": 5, "clients": 3}
    means = []
    for seed in SEEDS:
        latencies = ran(config, seed, int(seconds * S)).cluster.telling.latencies_ns
        means.append(sum(latencies) / len(latencies) / MS)
    hold(f"W = {w}", means, truth, 0.03)
    assert truth == pytest.approx([0.3333, 0.8333, 1.8333][w - 1], abs=5e-5)


# Probabilistically bounded staleness

LNKD_SSD = {"law": "pareto_or_exponential", "share": 0.9122, "minimum_ms": 0.235, "shape": 10, "rate_per_ms": 1.66}


def leg_is_longer(ms: float) -> float:
    """P(a leg of LNKD-SSD takes longer)."""
    pareto = (0.235 / ms) ** 10 if ms > 0.235 else 1.0
    return 0.9122 * pareto + 0.0878 * exp(-1.66 * max(ms, 0.0))


def there_and_back(ms: float, steps: int = 4000) -> float:
    """P(two legs take longer than `ms` together), by the trapezoid rule."""
    grid = np.linspace(0, ms, steps + 1)
    longer = np.array([leg_is_longer(one) for one in grid])
    density = -np.gradient(longer, grid)
    return longer[-1] + float(np.trapezoid(density * longer[::-1], grid))


def test_the_closed_form_of_lnkd_ssd_has_its_99_9th_percentile_at_66_hundredths():
    """The first of three answers is later than q with probability (P(two legs > q)) cubed; q = .655 rounds to the paper's .66."""
    assert there_and_back(0.650) ** 3 > 0.001 > there_and_back(0.660) ** 3


@pytest.mark.soak
def test_lnkd_ssd_reads_and_writes_have_their_99_9th_percentile_at_66_hundredths_of_a_millisecond():
    """Pooled over ten seeds; .66 lies between the order statistics between which the percentile lies with 95 % (7,000 each)."""
    legs = dict.fromkeys(("write", "acknowledgement", "read", "response"), LNKD_SSD)
    config = QUIET | {"replication": BARE | {"r": 1, "w": 1}, "network": legs, "think_ms": 20, "clients": 20, "keys": 20}
    took = {"read": [], "write": []}
    for seed in SEEDS:
        for one in ran(config, seed, int(1.4 * S)).cluster.operations:
            if one.outcome == "ok":
                took[one.f].append((one.completed_ns - one.invoked_ns) / MS)
    for f, found in took.items():
        found.sort()
        above, width = 0.001 * len(found), 1.96 * sqrt(0.001 * len(found))
        low, high = found[-round(above + width) - 1], found[-max(1, round(above - width))]
        print(f, len(found), low, found[-round(above) - 1], high)
        assert low <= 0.66 <= high and len(found) > 6500, (f, low, high)


@pytest.mark.proof
@pytest.mark.soak_except("3-1-1-0.9")
@pytest.mark.parametrize(("n", "r", "w", "seconds"), [(3, 1, 1, 0.9), pytest.param(5, 2, 2, 1.5, marks=pytest.mark.proof)])
def test_a_read_misses_the_last_k_writes_as_often_as_random_quorums_miss_each_other(n, r, w, seconds):
    """P = (C(N - W, R) / C(N, R)) ** k, for k = 1, 2 (half-width at most 12 %)."""
    replication = BARE | {"n": n, "r": r, "w": w, "fan_out": "quorum"}
    config = QUIET | {"replicas": n, "replication": replication, "network": {"delay": {"law": "constant", "delay_ms": 0.1}}, "clients": 1, "think_ms": 1}
    shares = {1: [], 2: []}
    for seed in SEEDS:
        behind = missed(ran(config, seed, int(seconds * S)).cluster.operations)
        for k, found in shares.items():
            found.append(sum(one >= k for one in behind) / len(behind))
    one = comb(n - w, r) / comb(n, r)
    for k, found in shares.items():
        hold(f"N = {n}, R = {r}, W = {w}, k = {k}", found, one**k, 0.12)


def missed(operations) -> list[int]:
    """For each read after the second write of a client alone: how many of the last writes it missed."""
    written, found = [None], []
    for one in operations:
        if one.f == "write":
            written.append(one.value)
        elif len(written) > 2 and one.outcome == "ok":
            found.append(len(written) - 1 - written.index(one.result))
    return found


# A cut network

SIDES = "master-0,replica-0,replica-1,replica-2,client-0,client-1,client-2|replica-3,replica-4,client-3,client-4"
MAJORITY, MINORITY = ("client-0", "client-1", "client-2"), ("client-3", "client-4")
CUT_NS, HEALED_NS = 5 * S, 65 * S
PERIOD_S = 5


def cut_for_a_minute(replication: dict, until_ns: int, **more):
    """A run in which 5 replicas are cut 3 | 2 for 60 s, each with a client beside it; clients stop to write when it heals."""
    config = {"replicas": 5, "clients": 5, "keys": 2, "think_ms": 150, "client_timeout_ms": 400, "replication": replication,
              "write_until_s": HEALED_NS / S} | more
    protocol = built(config, 1, until_ns)
    sides = SIDES if "master-0" in protocol.cluster.nodes else SIDES.removeprefix("master-0,")
    protocol.advance(CUT_NS)
    protocol.apply(Action(CUT_NS, "partition", "", {"groups": sides}))
    protocol.advance(HEALED_NS)
    protocol.apply(Action(HEALED_NS, "heal", "", {}))
    return protocol


@pytest.mark.proof
@pytest.mark.parametrize("name", ["abd", "consensus_log", "primary_backup", "chain"])
def test_a_consistent_design_refuses_everything_on_the_minority_side_and_shows_no_stale_read(name):
    protocol = cut_for_a_minute({"name": name}, HEALED_NS + 5 * S)
    protocol.advance(HEALED_NS + 5 * S)
    lease_ns = S if name == "chain" else 0  # for so long the tail may answer reads: nobody has taken its place yet
    refused = outcomes(protocol, CUT_NS + lease_ns, HEALED_NS - S, MINORITY)
    assert len(refused) > 200 and "ok" not in refused
    answered = outcomes(protocol, CUT_NS + 3 * S, HEALED_NS, MAJORITY)
    assert len(answered) > 300 and answered.count("ok") == len(answered)
    assert metrics(protocol)["stale"] == 0 and verdicts(protocol, "linearizable") == {"linearizable": "yes"} and not breaches(protocol)
    assert "ok" in outcomes(protocol, HEALED_NS + 2 * S, clients=MINORITY), "healed, it answers again"


@pytest.mark.proof
@pytest.mark.parametrize("replication", [
    {"name": "dynamo", "n": 5, "r": 1, "w": 1, "read_repair": False, "anti_entropy_s": PERIOD_S},
    {"name": "causal", "gossip_ms": 1000 * PERIOD_S}], ids=["dynamo", "causal"])
def test_an_available_design_answers_everything_shows_stale_reads_and_is_equal_one_period_after_healing(replication):
    protocol = cut_for_a_minute(replication, HEALED_NS + 10 * S)
    asked = outcomes(protocol, CUT_NS, HEALED_NS - S)
    assert len(asked) > 800 and asked.count("ok") == len(asked)
    assert metrics(protocol)["stale"] > 20 and divergent(protocol.cluster) > 0
    protocol.advance(HEALED_NS + PERIOD_S * S + S // 5)
    assert divergent(protocol.cluster) == 0
    protocol.advance(HEALED_NS + 10 * S)
    assert verdicts(protocol, "linearizable", "convergence") == {"linearizable": "no", "convergence": "yes"}


# Availability


@pytest.mark.proof
@pytest.mark.soak_except("3-0.99-60000-0.3")
@pytest.mark.parametrize(("replicas", "up", "seconds", "tolerance"), [(3, 0.99, 60_000, 0.3), pytest.param(5, 0.99, 80_000, 0.8, marks=pytest.mark.proof)])
def test_a_majority_is_up_as_often_as_the_binomial_law_says(replicas, up, seconds, tolerance):
    """2 of 3 at .99: .999702; 3 of 5: .99999015. What is compared is the share in which it is not up, with half-widths
    of 30 % and 80 % (an eighth and a third of a nine): of five at .99, three are down at once in 10 of 1,000,000 seconds."""
    config = {"replicas": replicas, "clients": 0, "replication": {"name": "abd"}, "mtbf_s": up / (1 - up), "mttr_s": 1}
    truth = at_least(replicas // 2 + 1, replicas, up)
    down = []
    for seed in SEEDS:
        found = metrics(ran(config, seed, seconds * S))
        assert found["majority_computed"] == truth
        assert found["majority_nines"] == nines(found["majority_up"])
        down.append(1 - found["majority_up"])
    hold(f"majority of {replicas} at {up}", down, 1 - truth, tolerance)
