"""What the runs show for the chapter "What a distributed system is"."""

from collections import Counter

from simulator.engine.clock import MS
from tests.course.actors import messages
from tests.course.traffic import component, mean_latency_ms, metric, near, node, operations, requests, total


def distributed_system(run):
    ok, failed = total(run, "ok"), total(run, "failed")
    assert total(run, "failed", 0, 20) == 0 and failed == total(run, "failed", 20, 20.5) == 32
    assert [node(run, f"shop-{number}", 21)["state"] for number in range(8)] == ["down"] + ["up"] * 7
    return {"all": total(run, "ok", 21) == 0, "some": 0 < failed < ok / 20, "none": failed == 0}


def system_layers(run):
    assert total(run, "failed", 0, 10) == 0 and total(run, "failed", 10, 25) == 60
    assert not node(run, "ledger-1", 13.5).get("leads") and node(run, "ledger-1", 14.5)["leads"]
    assert node(run, "ledger-0", 24.5)["state"] == "down" and node(run, "ledger-0", 25.5)["state"] == "up"
    early, late = total(run, "failed", 10, 15), total(run, "failed", 15, 25)
    return {"hidden": early + late == 0, "repair": late > 0, "briefly": early > 0 and late == 0 < total(run, "ok", 14)}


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


def parallel_computing(run):
    assert near(node(run, "cache-0", 8.4)["misses"] - node(run, "cache-0", 8)["misses"], 80) and node(run, "articles-0", 9)["busy"] == 8
    took_s = next(step / 5 for step in range(1, 14) if node(run, "articles-0", 8 + step / 5)["busy"] == 0)
    return {"once": took_s < 0.5, "divided": near(took_s, 2, 0.25), "serial": took_s > 8}


def microservices(run):
    rows = operations(run)
    assert node(run, "payment-0", 11)["state"] == "down" and sum(row["f"] == "frontend.checkout" for row in rows) > 20
    assert metric(run.summary_at(run.until_ns), "retries") > metric(run.summary_at(run.pause_ns), "retries")
    failing = {row["f"] for row in rows if row["outcome"] != "ok"}
    return {"all": len(failing) == 3, "half": failing == {"frontend.checkout"}, "none": not failing}


def critical_path(run):
    before, after = mean_latency_ms(operations(run, 2, 10)), mean_latency_ms(operations(run))
    assert near(before, 50) and near(after, 100) and component(run, "geo", 19)["longest_queue"] > component(run, "geo", 10)["longest_queue"]
    return {"same": near(after, before), "adds": 1.2 * before < after < 4 * before, "six": after > 4 * before}


def fan_out(run):
    calls = requests(run, 0)
    is_slow = calls.depart_ns - calls.start_ns > 460 * MS
    share = len(set(calls.k[is_slow])) / len(set(calls.k))
    assert near(is_slow.mean(), 0.01, 0.25) and near(share, 1 - 0.99**100, 0.15)
    p99 = run.summary_at(run.until_ns)["latency_ms"]["p99"]
    return {"same": near(p99, 460, 0.2), "longer": near(p99, 900), "sum": p99 >= 10_000}


def message_queue(run):
    before, after = (node(run, "mails-0", t_s)["pending"] for t_s in (35, 52))
    assert near(before, 1000) and near(after, 500) and near((before - after) / 17, 27)
    return {"gone": after < 20, "half": near(after / before, 0.5, 0.2), "more": after > before}


def publish_subscribe(run):
    published = [message for message in messages(run, kind="Publish") if run.from_ns < message.sent_ns < message.at_ns <= run.until_ns]
    assert Counter(message.src.split("-")[0] for message in published if message.sent_ns <= run.pause_ns) == {"cloud": 1}
    received = Counter(message.dst for message in published)
    assert [received[f"device-{number}"] for number in range(12)] == [1] * 12
    [count] = {received[f"site-{number}"] for number in range(3)}
    return {"one": count == 1, "devices": count == 4, "all": count == 12}
