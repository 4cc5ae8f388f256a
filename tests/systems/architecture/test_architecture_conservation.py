"""Every request, call and queued message ends in exactly one outcome, and a naive recount of the exported calls gives the summary."""

from collections import Counter

import numpy as np
import pytest

from simulator.engine.clock import S
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.diagram import instance_count
from tests.proof import proof_seeds, soak_seeds
from tests.systems.architecture.diagrams import ROUGH, at_rate, built, clients, constant, fortress, go, pooled, service, shop
from tests.systems.architecture.observed import watch_calls

SECONDS = 10


def serverless():
    """Events for a function that is throttled and times out, and a second queue whose worker fails."""
    work = [{"do": "work", "time": at_rate(10)}, {"do": "call", "part": "mails"}]
    return {
        "parts": [
            clients(30, patience_ms=300),
            service("api", at_rate(100), "events", threads=2, backlog=3),
            {"kind": "queue", "name": "events", "target": "function", "events": True, "error_pause_s": 0.5, "age_s": 3},
            {"kind": "function", "steps": work, "limit": 4, "timeout_s": 0.25, "start": constant(50)},
            {"kind": "queue", "name": "mails", "target": "mailer", "tries": 2},
            service("mailer", at_rate(100), errors=0.3),
        ]
    }


def routed():
    """Routes to two services that use cache-aside and call back, and a queue with competing consumers."""
    steps = [
        {"do": "call", "part": "store", "cache": "cache", "times": 2},
        {"do": "call", "part": "blue", "endpoint": "back"},
        {"do": "call", "part": "store", "endpoint": "write", "cache": "cache", "share": 0.2},
        {"do": "call", "part": "jobs"},
    ]
    apps = [
        {"kind": "service", "name": name, "instances": 2, "threads": 4, "endpoints": [{"steps": steps}, {"name": "back"}]}
        for name in ("blue", "green")
    ]
    return {
        "parts": [
            clients(40, patience_ms=500, things=50),
            {"kind": "balancer", "routes": [{"target": "blue"}, {"target": "green"}]},
            *apps,
            {"kind": "cache", "instances": 2},
            {"kind": "store", "instances": 2, "reads": "any", "failover_s": 1},
            {"kind": "queue", "name": "jobs", "routes": [{"target": "fast"}, {"target": "flaky"}], "tries": 2},
            service("fast", at_rate(200)),
            service("flaky", at_rate(100), errors=0.5),
        ],
        "links": [{"source": "balancer", "target": name, "tries": 2, "timeout_ms": 200} for name in ("blue", "green")],
    }


DIAGRAMS = {"routed": routed, "shop": shop, "fortress": fortress, "serverless": serverless, "pooled": pooled}


def finished(name, seed):
    """(the summary, all calls as rows, the samples, the levels, requests sent) of a run under the nemesis."""
    run = built(DIAGRAMS[name]() | {"nemesis": ROUGH | {"until_share": 1.0}}, seed, 5 * SECONDS)
    blocks = watch_calls(run)
    go(run, SECONDS).recording.drain()
    columns = run.columns("calls", np.concatenate([*blocks, run.unfinished("calls")]))
    rows = [dict(zip(columns, values, strict=True)) for values in zip(*columns.values(), strict=True)]
    tables = run.tables()
    return run.summary(), rows, tables["samples"], tables["levels"], int(run.state.clients["sent"].sum())


def is_request(row, summary):
    senders = {part["name"] for part in summary["parts"] if part["kind"] == "clients"}
    part, _dot, endpoint = row["endpoint"].partition(".")
    return part in senders and endpoint.isdecimal()


def recount_requests(summary, rows, sent):
    requests = [row for row in rows if is_request(row, summary)]
    assert len({row["request"] for row in requests}) == len(requests) == sent
    outcomes, operations = Counter(row["outcome"] for row in requests), summary["operations"]
    assert (outcomes.pop("ok", 0), outcomes.pop("open", 0)) == (operations["ok"], operations["open"])
    assert outcomes == summary["outcomes"] and outcomes.total() == operations["fail"] == sum(row["failed"] for row in summary["requests"])
    latencies = sorted((row["done_ns"] - row["sent_ns"]) / 1e6 for row in requests if row["outcome"] == "ok")
    assert summary["throughput_per_s"] == len(latencies) / SECONDS
    assert (summary["latency_ms"]["mean"], summary["latency_ms"]["max"]) == pytest.approx((np.mean(latencies), latencies[-1]))
    for name, share in (("p50", 0.5), ("p99", 0.99)):
        rank = int(share * len(latencies))
        assert 0.99 * latencies[rank - 1] <= summary["latency_ms"][name] <= 1.01 * latencies[min(rank + 1, len(latencies) - 1)]
    retries = next(row["value"] for row in summary["metrics"] if row["key"] == "retries")
    assert retries == sum(row["attempt"] > 1 for row in rows)


def recount_components(summary, rows):
    for part in summary["parts"]:
        if part["kind"] != "clients":
            answers = Counter(
                row["outcome"] == "ok"
                for row in rows
                if row["caller"] and row["left_ns"] is not None and row["endpoint"].startswith(part["name"] + ".")
            )
            assert (part["answered"], part["failed"]) == (answers[True], answers[False]), part["name"]


def recount_messages(summary, rows, samples):
    """A message counts as processed if its queue got a successful response in time, that is, if the delivery ended at the time of the
    response.
    """
    for queue in summary["queues"]:
        deliveries = [row for row in rows if row["endpoint"] == queue["name"] + ".(hands on)"]
        responses = {(row["request"], row["done_ns"]) for row in rows if row["caller"] == queue["name"] + "-0" and row["outcome"] == "ok"}
        fates = Counter(
            "pending" if row["outcome"] == "open" else "processed" if (row["request"], row["left_ns"]) in responses else "other"
            for row in deliveries
        )
        assert queue["accepted"] == len(deliveries) == sum(queue[name] for name in ("processed", "dead_letters", "lost", "pending"))
        assert (queue["pending"], queue["lost"]) == (fates["pending"], 0)
        assert fates["processed"] <= queue["processed"] <= fates["processed"] + resumed(rows, queue["name"], deliveries)
    for gauge, name in (("dead_letters", "dead_letters"), ("pending_messages", "pending")):
        expected = sum(queue[name] for queue in summary["queues"]) if summary["queues"] else np.nan
        assert samples[gauge][-1] == pytest.approx(expected, nan_ok=True)


def resumed(rows, queue, deliveries):
    """Deliveries that ended after a successful response had come: their queue was paused in between."""
    responses = {row["request"]: row["done_ns"] for row in rows if row["caller"] == queue + "-0" and row["outcome"] == "ok"}
    return sum(0 < (responses.get(row["request"]) or 0) < (row["left_ns"] or 0) for row in deliveries)


@pytest.mark.parametrize("some", [*proof_seeds(1), *soak_seeds(12)])
@pytest.mark.parametrize("name", DIAGRAMS)
def test_summary_matches_calls_under_faults(name, some):
    parts = Config.model_validate(DIAGRAMS[name]()).parts
    for seed in some:
        summary, rows, samples, levels, sent = finished(name, seed)
        recount_requests(summary, rows, sent)
        recount_components(summary, rows)
        recount_messages(summary, rows, samples)
        assert (samples["ok"].sum(), samples["failed"].sum()) == (summary["operations"]["ok"], summary["operations"]["fail"])
        is_server = np.repeat([part.kind != "clients" for part in parts], list(map(instance_count, parts)))
        queued = (levels["waiting"] + levels["outside"]).reshape(len(samples["t_ns"]), -1)[:, is_server].sum(axis=1)
        assert queued.tolist() == samples["waiting"].tolist()


@pytest.mark.proof
def test_sampled_queue_lengths_and_utilisation_match_the_calls():
    """A call waits for a thread of app from its arrival until it begins. db is busy while it has any call, because it has one core."""
    store = {"kind": "store", "name": "db", "cores": 1, "read": at_rate(90)}
    run = built({"parts": [clients(100), service("app", None, "db", threads=3), store]}, seconds=SECONDS)
    blocks = watch_calls(run)
    go(run, SECONDS).recording.drain()
    columns = run.columns("calls", np.concatenate([*blocks, run.unfinished("calls")]))
    arrived, began, left = (
        np.array([np.inf if ns is None else ns for ns in columns[f"{name}_ns"]]) for name in ("arrived", "began", "left")
    )
    at_app, at_db = (np.array(columns["instance"]) == name for name in ("app-0", "db-0"))
    tables, summary = run.tables(), run.summary()
    times, levels = tables["samples"]["t_ns"], tables["levels"]

    def between(start, end, where, moments):
        return np.searchsorted(np.sort(start[where]), moments, "right") - np.searchsorted(np.sort(end[where]), moments, "right")

    for_thread, in_db = between(arrived, began, at_app, times), between(arrived, left, at_db, times)
    assert tables["samples"]["waiting"].tolist() == (for_thread + np.maximum(0, in_db - 1)).tolist()
    assert (levels["queued"] == for_thread)[levels["queued_at"] == 1].all() and (levels["queued_at"] == 1).mean() > 0.5
    assert summary["parts"][1]["longest_queue"] == between(arrived, began, at_app, arrived[at_app]).max()
    is_busy = between(arrived, left, at_db, np.arange(0, SECONDS * S, S // 10_000)) > 0
    assert summary["parts"][2]["utilisation"] == pytest.approx(is_busy.mean(), abs=0.002)
    for sample in range(500, len(times), 100):
        end = int(times[sample]) // (S // 10_000)
        assert tables["samples"]["busiest"][sample] == pytest.approx(100 * is_busy[end - 20_000 : end].mean(), abs=0.5)
