"""Limits that are inferred from queueing, against a SimPy system whose limits are known. And none where there are none."""

import json
from dataclasses import replace
from functools import cache

import numpy as np
import pytest

from simulator.importers.diagram.steps import sequential
from simulator.importers.traces import calibrated_scenario, call_graph
from simulator.importers.traces.diagram import _hold_connection
from simulator.importers.traces.options import parse_pools, pools_by_link
from simulator.importers.traces.span import Origin, Peer, Span
from simulator.scenarios.mistake import Mistake
from tests.importers.traces.documents import edited, numbers, parts
from tests.importers.traces.traced_system import Setup, System
from tests.importers.traces.uncalibrated import scenario_of_traces
from tests.importers.traces.written import Piece, jaeger, numbered, otlp, read, zipkin
from tests.proof import single_seeds

pytestmark = pytest.mark.slow

LIMITED = {
    "threads": (Setup(threads=2), {"api.threads": 2}),
    "threads of each instance": (Setup(rate=40, instances=2, threads=2), {"api.instances": 2, "api.threads": 2}),
    "workers at one socket": (Setup(rate=40, instances=2, workers=2), {"api.instances": 2, "api.threads": 2}),
    "a pool": (Setup(rate=40, pool=4), {"api->db": 4}),
    "a pool in each instance": (Setup(rate=50, instances=2, pool=2), {"api.instances": 2, "api->db": 2}),
    "a pool with a span of its own": (Setup(rate=30, pool=3, pool_wait="span"), {"api->db": 3}),
    "a pool inside the queries": (Setup(rate=50, instances=2, pool=2, pool_wait="inside"), {"api.instances": 2, "api->db": 2}),
    "a pool of transactions": (Setup(rate=22, pool=3, queries=3), {"api->db": 3}),
    "a pool of single queries": (Setup(rate=30, pool=3, queries=3, is_transaction=False), {"api->db": 3}),
    "a pool that is kept for a long commit": (Setup(rate=55, pool=8, queries=3, commit_ms=20, requests=3000), {"api->db": 8}),
    "a pool that is kept across a call": (Setup(rate=20, pool=4, queries=2, call_ms=40), {"api->db": 4}),
    "a pool that is free during a call": (Setup(rate=32, pool=3, queries=2, call_ms=40, is_transaction=False), {"api->db": 3}),
    "a pool of N+1 queries": (Setup(rate=42, pool=4, queries=6, between_ms=0.1, is_transaction=False), {"api->db": 4}),
    "a small pool of N+1 queries": (Setup(rate=20, pool=2, queries=6, between_ms=0.1, is_transaction=False), {"api->db": 2}),
    "a pool of an HTTP client": (Setup(rate=35, instances=3, http_pool=4), {"api.instances": 3, "gateway->api": 4}),
    "a core in FIFO order": (Setup(work_ms=25, cores=1), {"api.cores": 1}),
    "shared cores": (Setup(rate=45, work_ms=25, cores=2, shares_cores=True, requests=3000), {"api.cores": 2}),
    "workers on one core": (Setup(work_ms=25, query_ms=5, workers=4, cores=1, shares_cores=True), {"api.cores": 1, "api.threads": 4}),
    "an event loop": (Setup(rate=50, work_ms=20, instances=2, event_loop=True), {"api.instances": 2, "api.cores": 1}),
    "threads of the entry service": (Setup(threads=2, has_gateway=False), {"api.threads": 2}),
}
UNLIMITED = {
    "random arrivals": Setup(rate=40),
    "regular arrivals": Setup(rate=40, arrivals="regular"),
    "a fixed number of users": Setup(arrivals="closed"),
    "a fixed number of users of the entry service": Setup(arrivals="closed", has_gateway=False),
    "slow spells": Setup(rate=40, slow_spells=True, requests=3000),
    "limits that are never reached": Setup(threads=20, pool=20, cores=8),
}


def imported(setup, **options):
    return scenario_of_traces(call_graph(System(setup).spans), "shop", **({"sampling_rate": 1} | options))


@cache
def import_limited(name):
    return imported(LIMITED[name][0])


def links(document):
    return {f"{link['source']}->{link['target']}": link for link in document["config"]["links"]}


def inferred(document):
    """The inferred limits, and the instances where there are several."""
    found = {name: link["pool_size"] for name, link in links(document).items() if link.get("inferred")}
    for name, part in parts(document).items():
        found |= {f"{name}.{option}": part[option] for option in part.get("inferred", []) if option != "ttl_s"}
        found |= {f"{name}.instances": part["instances"]} if part.get("instances", 1) > 1 else {}
    return found


def at_load(document, factor):
    arrivals = parts(document)["clients"]["arrivals"]
    return edited(document, "clients", arrivals=arrivals | {"rate_per_s": factor * arrivals["rate_per_s"]})


def assert_predicts(document, setup, factor, tolerance=0.15):
    """The mean latency at another load is that of the traced system."""
    real = System(replace(setup, rate=factor * setup.rate, requests=12_000, sampling=0, seed=7)).latencies
    load = factor * setup.rate / parts(document)["clients"]["arrivals"]["rate_per_s"]
    assert numbers(at_load(document, load), 30_000 / factor / setup.rate)["latency_ms"]["mean"] == pytest.approx(
        np.mean(real), rel=tolerance
    )


def test_threads_and_a_pool_are_inferred_and_the_other_limits_are_unknown():
    document = imported(Setup(rate=25, threads=3, pool=2, requests=700))
    assert inferred(document) == {"api.threads": 3, "api->db": 2}
    assert parts(document)["gateway"]["min_threads"] >= 3 and links(document)["gateway->api"]["min_pool_size"] == 3
    assert "min_threads" not in parts(document)["api"] and parts(document)["db"]["min_cores"] == 2
    assert "threads of each instance: api (3)" in document["text"]["en"] and "api → db (2)" in document["text"]["en"]


@pytest.mark.proof
@pytest.mark.soak_except("workers at one socket", "a pool in each instance", "a core in FIFO order", "shared cores")
@pytest.mark.parametrize("name", LIMITED)
def test_a_limit_is_found(name):
    assert inferred(import_limited(name)) == LIMITED[name][1]


@pytest.mark.proof
@pytest.mark.soak_except("a pool in each instance", "a core in FIFO order")
@pytest.mark.parametrize("name", LIMITED)
def test_a_limit_predicts_a_higher_load(name):
    assert_predicts(import_limited(name), LIMITED[name][0], 1.3)


@pytest.mark.proof
@pytest.mark.soak_except("slow spells-1", "a fixed number of users-1")
@pytest.mark.parametrize("seed", single_seeds(1, soak=3))
@pytest.mark.parametrize("name", UNLIMITED)
def test_no_limit_is_invented(name, seed):
    document = imported(replace(UNLIMITED[name], seed=seed))
    assert inferred(document) == {} and "seem to hold" not in document["text"]["en"]


@pytest.mark.proof
@pytest.mark.soak_except("0.3")
@pytest.mark.parametrize("sampling", [0.1, 0.3, 0.5])
def test_sampled_traces_give_lower_bounds_and_no_limit(sampling):
    graph = call_graph(System(Setup(rate=85, pool=6, requests=6000, sampling=sampling)).spans)
    stated, unstated = (scenario_of_traces(graph, "shop", sampling_rate=rate) for rate in (sampling, 1))
    assert inferred(stated) == inferred(unstated) == {} and "Sampled traces hide overlap" in stated["text"]["en"]
    assert 5 <= links(stated)["api->db"]["min_pool_size"] <= 6  # 4.25 connections are busy on average
    if sampling >= 0.3:
        assert "seem to hold only" in unstated["text"]["en"] and parts(unstated)["clients"]["guessed"] == ["arrivals"]


@pytest.mark.proof
@pytest.mark.soak_except("0.2")
@pytest.mark.parametrize("sampling", [1, 0.2])
def test_the_waiting_for_a_given_pool_is_not_counted_twice(sampling):
    setup = Setup(rate=28, pool=2, requests=round(1500 / sampling), sampling=sampling)
    document = imported(setup, pools="api=2", threads=64, sampling_rate=sampling)
    assert inferred(document) == {} and (links(document)["api->db"]["pool_size"], parts(document)["api"]["threads"]) == (2, 64)
    assert_predicts(document, setup, 0.3)


@pytest.mark.proof
def test_the_calibration_leaves_out_the_wait_before_a_root_span():
    document = calibrated_scenario(call_graph(System(LIMITED["threads of the entry service"][0]).spans), "shop", sampling_rate=1)
    (entry,) = document["calibration"]["entries"]
    assert document["calibration"]["limits_examined"]
    assert inferred(document) == {"api.threads": 2} and entry["simulated"] == pytest.approx(entry["measured"], rel=0.1)


def test_a_given_limit_that_the_traces_exceed_is_reported():
    document = imported(Setup(rate=60, requests=200), pools={"API -> db": 1})
    assert links(document)["api->db"]["pool_size"] == 1 and "more at once than the given limit" in document["text"]["en"]


def test_given_cores_are_the_total_of_all_instances():
    setup = Setup(instances=2, requests=60)
    documents = [imported(setup, cores={"api": total}, pools=pools) for total, pools in ((8, None), (3, None), (33, None), (3, 4))]
    shapes = [parts(document)["api"] for document in documents]
    assert [(part["instances"], part["cores"]) for part in shapes] == [(2, 4), (1, 3), (2, 16), (2, 1)]
    assert ["instances" in part["guessed"] for part in shapes] == [False, True, False, False]
    assert ["rounded down" in document["text"]["en"] for document in documents] == [False, False, True, True]


def test_instances_that_replace_each_other_count_once():
    spans = System(Setup(instances=2, requests=200)).spans
    middle = sorted(span.start_ns for span in spans)[len(spans) // 2]
    renamed = [span._replace(origin=span.origin._replace(host=f"{span.origin.host} {span.start_ns > middle}")) for span in spans]
    assert parts(scenario_of_traces(call_graph(renamed), "shop"))["api"]["instances"] == 2


def test_instances_are_read_from_each_format():
    pieces = numbered(*(Piece("shop", "GET /", at * 10_000, at * 10_000 + 500, "server") for at in range(6)))
    for_jaeger, for_zipkin, for_otlp = json.loads(jaeger(pieces)), json.loads(zipkin(pieces)), []
    for number, trace in enumerate(for_jaeger["data"]):
        next(iter(trace["processes"].values()))["tags"] = [{"key": "hostname", "type": "string", "value": f"pod-{number % 3}"}]
        for_zipkin[number][0]["localEndpoint"]["ipv4"] = f"10.0.0.{number % 3}"
        attribute = json.dumps({"key": "service.instance.id", "value": {"stringValue": f"id-{number % 3}"}})
        for_otlp.append(otlp(pieces[number : number + 1]).replace('{"key": "service.name"', attribute + ', {"key": "service.name"'))
    for text in (json.dumps(for_jaeger), json.dumps(for_zipkin), "\n".join(for_otlp)):
        assert parts(scenario_of_traces(call_graph(read(text).spans), "shop"))["shop"]["instances"] == 3


def test_pools_are_named_by_link_by_caller_or_not_at_all():
    known = [("a", "db"), ("a", "b"), ("b", "db"), ("b", "other")]
    found = pools_by_link(parse_pools("B→db=3, a->b=5, b=2, 10"), known, ["db", "other"])
    assert found == {("a", "db"): 10, ("a", "b"): 5, ("b", "db"): 3, ("b", "other"): 2}


@pytest.mark.parametrize(
    ("field", "value"), [("threads", "0"), ("threads", "db=4"), ("pools", "gateway=4"), ("pools", "db->api=4"), ("pools", "api->=4")]
)
def test_invalid_limits_are_refused_by_name(field, value):
    with pytest.raises(Mistake) as refusal:
        imported(Setup(requests=12), **{field: value})
    assert refusal.value.field == field


@pytest.mark.proof
def test_cache_aside_keeps_its_hit_rate_and_refills_after_a_flush():
    setup = Setup(rate=40, keys=200, requests=4000)
    system = System(setup)
    document = scenario_of_traces(call_graph(system.spans), "shop", sampling_rate=1)
    clients, cache = parts(document)["clients"], parts(document)["redis"]
    assert (clients["things"], clients["skew"], cache["ttl_s"]) == pytest.approx((200, 0.8, 30), rel=0.2)
    flushes = [{"at_ns": at * 10**9, "kind": "flush", "target": ""} for at in range(1, 60, 2)]
    warm, flushed = (numbers(variant, 60)["latency_ms"]["mean"] for variant in (document, document | {"actions": flushes}))
    shares = np.arange(1, 201) ** -0.8 / (np.arange(1, 201) ** -0.8).sum()
    misses = (1 - np.exp(-80 * shares)).sum() / 80  # the distinct keys among the lookups of 2 s
    assert warm == pytest.approx(np.mean(system.latencies), rel=0.1) and flushed == pytest.approx(12.2 + 50.6 * misses, rel=0.1)


def test_keys_that_the_traces_do_not_show_are_a_guess():
    document = imported(Setup(rate=40, keys=50, ttl_s=3, requests=300, shows_keys=False))
    assert parts(document)["clients"]["guessed"] == ["things"] and "takes to refill is a guess" in document["text"]["en"]


def test_a_cache_without_misses_says_that_a_flush_has_no_effect():
    document = imported(Setup(keys=5, ttl_s=10**6, requests=40))
    assert parts(document)["redis"]["hit_share"] == 1 and "a flush has no effect" in document["text"]["en"]


def test_a_pause_and_restarts_do_not_hide_a_ceiling():
    spans = System(Setup(threads=2, requests=600)).spans
    traces = {trace: number // 120 for number, trace in enumerate(dict.fromkeys(span.trace for span in spans))}
    restarted = [span._replace(origin=Origin(f"{span.service} {traces[span.trace]}")) for span in spans]
    pause = {trace: 600 * 10**9 * (generation > 2) for trace, generation in traces.items()}
    paused = [span._replace(start_ns=span.start_ns + pause[span.trace], end_ns=span.end_ns + pause[span.trace]) for span in spans]
    for variant in (restarted, paused):
        assert inferred(scenario_of_traces(call_graph(variant), "shop")) == {"api.threads": 2}


def held_ms(document):
    """The caller's work during which it keeps its connection."""
    steps = parts(document)["api"]["endpoints"][0]["steps"]
    held = [step for at, call in enumerate(steps) for step in steps[at + 1 : at + 1 + call.get("held_steps", 0)]]
    return sum(step["time"]["mean_ms"] for step in held if "time" in step)


@pytest.mark.parametrize(("setup", "pools"), [(Setup(rate=1, requests=60), 10), (Setup(rate=22, pool=3, requests=500), None)])
def test_a_transaction_keeps_its_queries_and_the_callers_work_apart(setup, pools):
    document = imported(replace(setup, queries=3), pools=pools)
    assert (parts(document)["db"]["read"]["mean_ms"], held_ms(document)) == pytest.approx((50 / 3, 20), rel=0.15)
    is_guess = "guessed to keep one connection" in document["text"]["en"]
    assert is_guess == ("endpoints" in parts(document)["api"]["guessed"]) == bool(pools)


def test_queries_that_queue_singly_for_a_given_pool_are_no_transaction():
    assert held_ms(imported(Setup(rate=30, pool=3, queries=3, is_transaction=False, requests=500), pools=3)) == 0


def test_a_transaction_does_not_reach_into_nested_steps():
    steps = [{"do": "call", "part": "db"}] * 45 + [{"do": "work"}]
    _hold_connection(steps, "db")
    *outer, nested = sequential(steps)
    assert not any("held_steps" in step for step in outer) and nested["branches"][0][0]["held_steps"] == 6


@pytest.mark.parametrize(("rate", "is_kept"), [(22, True), (1, False)])
def test_a_connection_is_kept_across_a_call_only_if_the_queueing_shows_it(rate, is_kept):
    document = imported(Setup(rate=rate, pool=4, queries=2, call_ms=40, requests=400), pools=4)
    steps = parts(document)["api"]["endpoints"][0]["steps"]
    held = [step.get("part") for at, call in enumerate(steps) for step in steps[at + 1 : at + 1 + call.get("held_steps", 0)]]
    assert ("tax" in held, "taken to be free during other calls" in document["text"]["en"]) == (is_kept, not is_kept)


def test_possible_transactions_of_an_unknown_pool_are_mentioned():
    texts = [imported(Setup(rate=1, queries=queries, requests=120))["text"]["en"] for queries in (3, 1)]
    assert ["may be transactions" in text for text in texts] == [True, False]


@pytest.mark.soak
def test_a_given_pool_without_queueing_has_the_capacity_of_its_transactions():
    setup = Setup(rate=10, pool=8, queries=3)
    assert_predicts(imported(setup, pools=8), setup, 10)


@pytest.mark.soak
def test_given_cores_of_sampled_traces_have_the_capacity_of_the_cpu():
    setup = Setup(rate=50, cores=1, requests=6000, sampling=0.1)
    document = imported(setup, cores={"api": 1}, sampling_rate=0.1)
    assert parts(document)["api"]["guessed"] == ["endpoints"]
    assert_predicts(document, setup, 1.5)


def test_missing_server_spans_add_no_instance():
    spans = [span._replace(peer=Peer("api", "service")) if span.operation == "GET" else span for span in System(Setup(requests=40)).spans]
    kept = [span for span in spans if span.service == "gateway" or int(span.trace, 16) % 2]
    assert parts(scenario_of_traces(call_graph(kept), "shop"))["api"]["instances"] == 1


@pytest.mark.proof
def test_a_pool_of_an_http_client_is_found_despite_clock_skew():
    setup, limits = LIMITED["a pool of an HTTP client"]
    skew = {"gateway": 0, "api": -(10**9)}
    spans = [
        span._replace(start_ns=span.start_ns + skew[span.service], end_ns=span.end_ns + skew[span.service]) for span in System(setup).spans
    ]
    assert inferred(scenario_of_traces(call_graph(spans), "shop")) == limits


def test_cache_aside_behind_cache_aside_keeps_the_load_of_the_database():
    spans, redis = [], Peer("redis", "cache")
    for number in range(60):
        calls = [("a", "", "a", "GET /", "server", 0, 30, None), ("1", "a", "a", "GET", "client", 1, 2, redis)]
        if number % 2:
            calls += [("2", "a", "a", "GET", "client", 3, 27, None), ("3", "a", "a", "SET", "client", 27, 28, redis)]
            calls += [("b", "2", "b", "GET /item", "server", 4, 26, None), ("4", "b", "b", "GET", "client", 5, 6, Peer("local", "cache"))]
        if number % 4 == 1:
            calls += [
                ("5", "b", "b", "SELECT", "client", 7, 20, Peer("db", "store")),
                ("6", "b", "b", "SET", "client", 20, 21, calls[-1][-1]),
            ]
        at = 10**9 * (number + 1)
        spans += [Span(str(number), *call[:5], at + call[5] * 10**6, at + call[6] * 10**6, False, peer=call[7]) for call in calls]
    found = parts(scenario_of_traces(call_graph(spans), "shop"))
    assert found["db"]["read"]["mean_ms"] == pytest.approx(13)
    assert all('"cache": "local"' in json.dumps(endpoint) for endpoint in found["b"]["endpoints"])


def test_given_limits_keep_the_instances_and_invent_no_core():
    spans = System(Setup(rate=150, instances=3, pool=2, work_ms=2, query_ms=20, requests=900)).spans
    graph = call_graph([span._replace(origin=Origin(span.origin.process)) for span in spans])
    document = scenario_of_traces(graph, "shop", threads="api=16", pools=2)
    assert inferred(document) == {"api.instances": 3}
    assert (parts(document)["api"]["threads"], links(document)["api->db"]["pool_size"]) == (16, 2)


@pytest.mark.parametrize(("sampling", "guessed"), [(1, []), (0.8, ["arrivals"])])
def test_queueing_can_show_that_the_traces_are_complete(sampling, guessed):
    document = imported(Setup(rate=28, pool=2, requests=800, sampling=sampling), sampling_rate=None)
    assert parts(document)["clients"]["guessed"] == guessed
