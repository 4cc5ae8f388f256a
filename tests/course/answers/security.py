"""What the runs show for the chapter "Security"."""

from statistics import mean

from simulator.engine.clock import S
from tests.course.traffic import component, metric, near, node, total, utilisation


def _customers_served(run, start):
    ok = total(run, "honest_ok", start)
    return ok / (ok + total(run, "honest_failed", start))


def denial_of_service(run):
    assert total(run, "honest_failed", 0, 10) == 0 and near(utilisation(run, "login", 11, 18), 1, 0.01)
    share = _customers_served(run, 11)
    return {"all": share > 0.8, "half": near(share, 0.5, 0.4), "tenth": near(share, 0.1, 0.3), "none": share == 0}


def authentication(run):
    def accepted(start, end):
        return metric(run.summary_at(end * S), "stolen") - metric(run.summary_at(start * S), "stolen")

    assert accepted(1, 8) == 0 and accepted(8, 32) == 414 and accepted(8, 10) > 5 * total(run, "failed", 8, 10)
    quarters, later = [accepted(start, start + 5) for start in (8, 13, 18, 23)], accepted(28, 32)
    fading = quarters == sorted(quarters, reverse=True) and quarters[-1] < quarters[0] / 2
    return {"never": sum(quarters) == 0, "fading": fading and later == 0, "full": near(quarters[-1], quarters[0], 0.3), "always": later > 0}


def man_in_the_middle_attack(run):
    summary = run.summary_at(run.until_ns)
    assert not run.summary_at(run.pause_ns)["breaches"] and all(metric(summary, key) > 0 for key in ("forged", "changed", "twice"))
    failed, retries = total(run, "failed"), metric(summary, "retries")
    return {"errors": failed > 0, "retries": failed == 0 and retries > 0, "nothing": failed == retries == 0}


def byzantine_fault(run):
    summary = run.summary_at(run.until_ns)
    assert not run.summary_at(run.pause_ns)["breaches"]
    forged, reads = metric(summary, "lying"), summary["operations"]["ok"]
    assert (forged, reads) == (139, 559) and summary["breaches"][0]["node"] == "catalogue-3"
    return {"right": forged == 0, "errors": summary["operations"]["fail"] > 0, "forged": near(forged / reads, 0.25)}


def security(run):
    summary = run.summary_at(run.until_ns)
    falsified, denied = metric(summary, "forged") > 0 and metric(summary, "changed") > 0, total(run, "failed") > 0
    return {"availability": denied and not falsified, "integrity": falsified and not denied, "both": denied and falsified}


def syn_flood(run):
    assert node(run, "front_door-0", 22)["taken"] < 256 == node(run, "front_door-0", 24)["taken"]
    assert utilisation(run, "site", 25, 30) < 0.01
    early_failures, late = total(run, "honest_failed", 10, 20), _customers_served(run, 25)
    return {"nothing": late == 1, "half": early_failures > 0, "later": early_failures == 0 and late == 0}


def slowloris(run):
    taken = [node(run, "gateway-0", t_s)["taken"] for t_s in range(15, 33)]
    assert total(run, "honest_failed", 10, 60) == 0
    return {"same": max(taken[:13]) == 60, "later": max(taken[13:]) == 60, "never": max(taken) < 60 and near(mean(taken), 20, 0.2)}


def credential_stuffing(run):
    outcomes = run.summary_at(run.until_ns)["outcomes"]
    assert near(_customers_served(run, 11), 0.1, 0.3) and near(component(run, "login", 18)["failed"], outcomes["rejected"], 0.01)
    blocked = outcomes.get("limited", 0) / 8000
    return {"most": blocked > 0.8, "half": near(blocked, 0.5, 0.5), "none": blocked < 0.01}


def rate_limiting(run):
    served, customers = _customers_served(run, 11), total(run, "honest_ok", 11)
    bots = total(run, "ok", 11) - customers
    assert near(bots / 7, 40)
    return {"only": served == 1 and bots == 0, "both": served == 1 and near(bots, customers, 0.2), "few": served < 0.5}


def replay_attack(run):
    summary = run.summary_at(run.until_ns)
    replayed, falsified = metric(summary, "twice"), metric(summary, "forged") + metric(summary, "changed")
    assert (replayed, metric(summary, "refused")) == (10, 20) and not run.summary_at(run.pause_ns)["breaches"]
    return {"none": replayed + falsified == 0, "resent": replayed > 0 and falsified == 0, "all": replayed > 0 and falsified > 0}
