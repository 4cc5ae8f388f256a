"""What the runs show for the chapter "Failures and fault tolerance"."""

import numpy as np

from simulator.engine.clock import MS, S
from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import simulate
from tests.course.traffic import (
    Requests,
    component,
    mean_latency_ms,
    metric,
    near,
    node,
    operations,
    queues,
    requests,
    samples,
    total,
    utilisation,
)


def crash_failure(run):
    failed = Requests.of(run).failed
    held, new = failed.where(failed.outcome == "crashed"), failed.where(failed.outcome == "refused")
    assert set(failed.server) == {"server-3"} and (len(held), len(new), len(failed)) == (6, 17, 23)
    assert failed.done_ns.min() >= run.pause_ns
    last_ns = new.sent_ns.max()
    return {"held": len(new) == 0, "both": len(held) > 0 and 26 * S < last_ns < 27 * S, "share": last_ns > 28 * S}


def timeout(run):
    rows = Requests.of(run)
    finished = rows.where((rows.depart_ns > 23 * S) & (rows.depart_ns <= run.until_ns))
    assert total(run, "failed", 15, 17) == 0 and near(len(requests(run)) / 8, 270) and near(len(finished), 400)
    busy, in_time = samples(run, "busy", 23).mean(), total(run, "ok", 23) / len(finished)
    return {"wasted": busy == 20 and in_time < 0.02, "skip": in_time > 0.5, "idle": busy < 10}


def grey_failure(run):
    sent = requests(run)
    there, late = sent.to("server-3"), sent.during(25, 30)
    assert total(run, "failed", 0, 15) == 0 and near(len(there) / 15, 23) and near(len(there.failed), 350)
    assert set(there.outcome) == {"timeout", "rejected"}
    stays = near(len(late.to("server-3")) / len(late), 0.1)
    return {"moved": not stays, "slow": stays and len(there.ok) > len(there) / 2, "fail": stays and len(there.ok) == 0}


def single_point_of_failure(run):
    assert total(run, "failed", 0, 6) == 0
    assert [node(run, f"{name}-0", 8)["state"] for name in ("web", "orders", "stock", "database")] == ["up", "up", "up", "down"]
    share = np.mean([row["outcome"] == "fail" for row in operations(run)])
    return {"none": share < 0.1, "quarter": near(share, 0.25, 0.5), "all": share == 1}


def fault_tolerance(run):
    rows = operations(run)
    assert near(mean_latency_ms(operations(run, 1, 3.9)), 40, 0.15) and node(run, "server-0", 5)["state"] == "down"
    slow = [row for row in rows if row["completed_ns"] - row["invoked_ns"] > 100 * MS]
    assert len(slow) == 2 and near(mean_latency_ms(slow), 260)
    served = all(row["outcome"] == "ok" and row["completed_ns"] < 6 * S for row in rows)
    return {"delayed": served and slow, "same": served and not slow, "stop": all(row["completed_ns"] > 8 * S for row in rows)}


def process_pause(run):
    there = requests(run, 20, 24).to("server-6")
    assert len(there) == queues(run, 24)[6] == 26 and 3700 < there.latency_ms(100) < 4000
    return {"fail": len(there.failed) > 0, "moved": len(there) == 0, "late": len(there.ok) == len(there) and there.done_ns.min() > 24 * S}


def failure_detector(run):
    def leaders(t_ns):
        return {number for number in range(5) if run.state(f"server-{number}", t_ns)["standing"] == "leader"}

    assert leaders(run.pause_ns) == {0} and 2 in leaders(2300 * MS)
    found = leaders(run.until_ns)
    return {"wait": found == {0}, "replace": found == {0, 2}, "handover": 0 not in found}


def availability(run):
    services = [component(run, name, 6) for name in ("stock", "payment", "shipping")]
    assert all(near(service["failed"] / (service["answered"] + service["failed"]), 0.1, 0.15) for service in services)
    measured = total(run, "ok") / (total(run, "ok") + total(run, "failed"))
    return {"product": near(measured, 0.73, 0.02), "weakest": near(measured, 0.9, 0.05), "redundant": measured > 0.99}


def availability_zone(run):
    before, after = utilisation(run, "shop", 2, 10), utilisation(run, "shop", 15, 24) * 3 / 2
    assert near(before, 0.57, 0.03)
    assert near(mean_latency_ms(operations(run, 2, 9.5)), 33) and near(mean_latency_ms(operations(run, 15)), 58)
    return {"same": near(after, before), "higher": 0.8 < after < 0.9, "over": after > 0.98}


def disaster_recovery(run):
    assert not node(run, "database-1", 11.5).get("leads") and node(run, "database-1", 12.5)["leads"]
    assert node(run, "database-0", 24.5)["state"] == "down"
    is_down = total(run, "ok", 10.2, 11.8) == 0
    return {"never": not is_down, "failover": is_down and total(run, "failed", 12.5, 25) == 0, "zone": total(run, "ok", 11, 25) == 0}


def crash_recovery(run):
    assert node(run, "acceptor-1", 1.2)["state"] == "down" and run.state("learner-1", run.pause_ns)["learned"] is None
    assert run.state("acceptor-2", 2 * S)["accepted"] is None and metric(simulate(builtin()["paxos-lost-disk"]), "values") == 2
    learned = run.state("learner-1", run.until_ns)["learned"]
    return {"b": learned == "B", "a": learned == "A", "neither": learned is None}


def checkpoint(run):
    """The field `round` counts completed rounds."""
    before, after = run.state("server-0", 2940 * MS), run.state("server-0", 4510 * MS)
    assert (before["round"], len(before["answered"]), len(after["picked"])) == (2, 7, 20)
    kept = len(after["answered"])
    return {"start": after["round"] == 0, "round": after["round"] == 2 and kept == 0, "middle": after["round"] == 2 and kept == 7}


def idempotency(with_keys, without_keys):
    lanes = (with_keys, without_keys)
    assert all(component(run, "payment", 17)["answered"] > component(run, "orders", 17)["answered"] + 2 for run in lanes)
    assert not any(run.summary_at(run.pause_ns)["breaches"] for run in lanes)
    twice = [any(row["property"] == "once" for row in run.summary_at(run.until_ns)["breaches"]) for run in lanes]
    return {"both": all(twice), "without": twice == [False, True], "neither": not any(twice)}


def fault_injection(run):
    without_faults = simulate(with_config(run.document, {"nemesis": {"rate_per_s": 0}}))
    assert not without_faults["breaches"] and near(without_faults["operations"]["ok"], 200)
    faults = [
        (row["kind"], row["target"])
        for segment in run.segments_until(run.pause_ns)
        for row in segment.tables["actions"]
        if row["at_ns"] < run.pause_ns
    ]
    assert [kind for kind, _target in faults] == ["cut", "mend", "crash", "restart", "crash"] and faults[-1][1] == "participant-0"
    assert not run.summary_at(run.pause_ns)["breaches"] and run.document.config["faulty"] == "forgets_too_early"
    violations = run.summary_at(run.until_ns)["breaches"]
    return {"delay": not violations, "wrong": any(row["values"].get("aborts") == "participant-0" for row in violations)}


def safety(run):
    assert 6000 < metric(run.summary, "chosen_ms") < 7000
    chosen = metric(run.summary_at(run.until_ns), "values")
    return {"safety": chosen > 1, "liveness": chosen == 0, "neither": chosen == 1}


def service_level_objective(round_robin, two_choices):
    shares = []
    for sent in (requests(round_robin), requests(two_choices)):
        latency_ns = sent.ok.done_ns - sent.ok.sent_ns
        assert len(sent.failed) < len(sent) / 100 and latency_ns.mean() < S
        shares.append(sum(latency_ns <= 1.5 * S) / len(sent))
    assert near(shares[0], 0.87, 0.01) and near(shares[1], 0.99, 0.005)
    met = [share >= 0.98 for share in shares]
    return {"both": all(met), "two": met == [False, True], "neither": not any(met)}


def error_budget(run):
    assert near(run.summary["sent"], 9000) and total(run, "failed") == run.summary["failed"] == 23
    spent = total(run, "failed") / (run.summary["sent"] / 1000)
    assert near(spent, 2.5)
    return {"little": spent < 0.2, "half": near(spent, 0.5, 0.5), "over": spent > 1}


def rolling_update(run):
    assert total(run, "failed", 0, 30) == 33 and len(requests(run, 30.1, 33.5).to("server-4")) == 0
    failed = total(run, "failed", 30, 60)
    return {"same": failed > 20, "fewer": 0 < failed <= 20, "none": failed == 0}


def canary_release(run):
    paused, ended = run.summary_at(run.pause_ns), run.summary_at(run.until_ns)
    assert (metric(paused, "ever_broken"), metric(paused, "installing"), metric(run.summary_at(100 * S), "updated")) == (0, 10, 0)
    assert metric(ended, "installing") == 0 and metric(run.summary_at(61 * S), "installing") == 10
    assert metric(simulate(with_config(run.document, {"updates": {"first_share": 1}})), "ever_broken") == 115
    broken = metric(ended, "ever_broken")
    assert broken == metric(run.summary, "ever_broken") == 5
    return {"none": broken == 0, "few": 0 < broken <= 10, "most": broken > 100}
