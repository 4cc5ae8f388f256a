"""What the runs show for the chapter "Security"."""

from simulator.engine.clock import S
from tests.course.traffic import metric, near, node, total, utilisation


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
    assert all(metric(summary, key) > 0 for key in ("forged", "changed", "twice"))
    failed, retries = total(run, "failed"), metric(summary, "retries")
    return {"errors": failed > 0, "retries": failed == 0 and retries > 0, "nothing": failed == retries == 0}


def byzantine_fault(run):
    summary = run.summary_at(run.until_ns)
    forged, reads = metric(summary, "lying"), summary["operations"]["ok"]
    assert (forged, reads) == (139, 559) and summary["breaches"][0]["node"] == "catalogue-3"
    return {"right": forged == 0, "errors": summary["operations"]["fail"] > 0, "forged": near(forged / reads, 0.25)}
