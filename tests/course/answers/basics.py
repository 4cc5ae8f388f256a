"""What the runs show for the chapter "What a distributed system is"."""

from simulator.engine.clock import MS
from tests.course.traffic import mean_latency_ms, metric, near, node, operations, total


def distributed_system(run):
    ok, failed = total(run, "ok"), total(run, "failed")
    assert total(run, "failed", 0, 20) == 0 and failed == total(run, "failed", 20, 20.5) == 32
    assert [node(run, f"shop-{number}", 21)["state"] for number in range(8)] == ["down"] + ["up"] * 7
    return {"all": total(run, "ok", 21) == 0, "some": 0 < failed < ok / 20, "none": failed == 0}


def system_layers(run):
    assert total(run, "failed", 0, 10) == 0 and total(run, "failed") == 60
    assert not node(run, "ledger-1", 13.5).get("leads") and node(run, "ledger-1", 14.5)["leads"]
    assert node(run, "ledger-0", 24.5)["state"] == "down" and node(run, "ledger-0", 25.5)["state"] == "up"
    early, late = total(run, "failed", 10, 15), total(run, "failed", 15)
    return {"hidden": early + late == 0, "repair": late > 0, "briefly": early > 0 and late == 0 < total(run, "ok", 15)}


def message_passing(run):
    assert run.state("acceptor-0", 99 * MS)["promised"] is None and run.state("acceptor-0", 100 * MS)["promised"]
    assert run.state("proposer-0", 199 * MS) == run.state("proposer-0", run.pause_ns)
    knows_ms = next(t_ms for t_ms in range(0, run.until_ns // MS, 10) if run.state("proposer-0", t_ms * MS)["promises"])
    return {"sent": knows_ms * MS <= run.pause_ns, "arrival": knows_ms == 100, "reply": knows_ms == 200}


def remote_procedure_call(run):
    """A request that fails for good makes n attempts at the database, and 2 + 6 retries in the layers above."""
    failed = run.summary["operations"]["fail"]
    assert metric(run.summary_at(run.pause_ns), "retries") == 0 and failed > 20
    at_database = (metric(run.summary, "retries") / failed - 2 - 6) * 3 / 2
    return {"three": near(at_database, 3), "nine": near(at_database, 9), "product": near(at_database, 27)}


def middleware(run):
    before, after = mean_latency_ms(operations(run, 0, 10)), mean_latency_ms(operations(run))
    assert near(before, 15) and node(run, "mailer-0", 24)["state"] == "down" and node(run, "mails-0", 25)["pending"] > 500
    failed = total(run, "failed")
    return {"fail": failed > 0, "same": failed == 0 and near(after, before), "slow": after > 1.1 * before}
