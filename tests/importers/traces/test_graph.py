"""Call graphs, in small cases that can be computed by hand."""

import json

import numpy as np
import pytest

from simulator.importers.traces import call_graph
from simulator.importers.traces.names import endpoint
from simulator.importers.traces.steps import Call, Parallel, Wait, Work, calls_in
from simulator.importers.traces.trees import trees
from tests.importers.traces.written import Piece, graph, jaeger, numbered, plain, read, told, zipkin

US = 1000


def asked(service: str, name: str, start: int, end: int, *inner: Piece, network: int = 10) -> Piece:
    """The client and server spans of a call. Start and end are those of the client."""
    server = Piece(service, name, start + network, end - network, "server", children=[*inner])
    return Piece("shop", name, start, end, "client", children=[server])


def shop(*inner: Piece, end: int = 1000, name: str = "GET /orders") -> Piece:
    return Piece("shop", name, 0, end, "server", children=[*inner])


def steps(*roots: Piece, of=("shop", "GET /orders"), **how):
    return graph(*roots, **how).endpoints[of].steps


def test_work_is_the_time_between_calls():
    found = steps(shop(asked("stock", "look", 100, 300), asked("payment", "pay", 350, 950)))
    assert plain(found) == (
        ("work", (100 * US,)),
        ("call", "stock", "look", 1, 1, 1, (20 * US,)),
        ("work", (50 * US,)),
        ("call", "payment", "pay", 1, 1, 1, (20 * US,)),
        ("work", (50 * US,)),
    )


def test_optional_call_has_its_probability_and_position():
    hits = [shop(asked("cache", "get", 100, 200)) for _turn in range(3)]
    miss = shop(asked("cache", "get", 100, 200), asked("stock", "look", 300, 900))
    work, cache, between, stock, after = steps(*hits, miss)
    assert (cache.share, stock.share, stock.times) == (1, 0.25, 1)
    assert [step.samples_ns.tolist() for step in (work, between, after)] == [
        [100 * US] * 4,
        [0, 0, 0, 100 * US],
        [800 * US, 800 * US, 800 * US, 100 * US],
    ]
    assert between.samples_ns.mean() == 25 * US


def test_calls_in_a_loop_are_one_step():
    call = steps(shop(*[asked("stock", "look", 100 * at, 100 * at + 80) for at in range(1, 8)]))[1]
    assert (call.times, call.concurrency) == (7, 1)


def test_parallel_calls_to_one_endpoint_are_one_step():
    call = steps(shop(*[asked("stock", "look", 100 + at, 700 + at) for at in range(5)]))[1]
    assert (call.times, call.concurrency) == (5, 5)


def test_server_span_without_client_span_counts_as_a_call():
    call = steps(shop(asked("stock", "look", 100, 700), Piece("stock", "look", 100, 700, "server")))[1]
    assert (call.times, call.concurrency, [sent.network_ns for sent in call.made[0]]) == (2, 2, [-1, 20 * US])


def test_parallel_branches_keep_sequential_calls():
    root = shop(asked("cart", "list", 100, 300), asked("stock", "look", 300, 800), asked("mail", "send", 100, 700))
    before, together, after = steps(root)
    assert isinstance(together, Parallel)
    assert [[step.service for step in branch] for branch in together.branches] == [["cart", "stock"], ["mail"]]
    assert (before.samples_ns.mean(), after.samples_ns.mean()) == (100 * US, 200 * US)


def test_a_branch_that_begins_later_waits():
    together = steps(shop(asked("cart", "list", 100, 900), asked("mail", "send", 300, 700)))[1]
    (cart,), (wait, mail) = together.branches
    assert isinstance(wait, Wait) and wait.samples_ns.mean() == 200 * US and (cart.service, mail.service) == ("cart", "mail")


def test_parallel_threads_each_count_their_work():
    threads = [Piece("shop", name, 100, 900) for name in ("render", "compress")]
    before, together, after = steps(shop(*threads))
    assert [[step.samples_ns.mean() for step in branch] for branch in together.branches] == [[800 * US], [800 * US]]
    assert before.samples_ns.mean() + after.samples_ns.mean() == 200 * US


def test_same_name_threads_are_one_step():
    before, render, after = steps(shop(*[Piece("shop", "render", 100, 900) for _thread in range(4)]))
    assert render.samples_ns.mean() == 800 * US
    assert before.samples_ns.mean() + after.samples_ns.mean() == 200 * US


def test_async_calls_do_not_add_to_response_time():
    late = Piece("shop", "clean up", 900, 5000, children=[asked("stock", "drop", 1000, 2000)])
    message = Piece("shop", "publish", 200, 250, "producer", children=[Piece("mail", "receive", 230, 240, "consumer")])
    found = graph(shop(message, late))
    orders = found.endpoints["shop", "GET /orders"]
    assert plain(orders.steps) == (("work", (1000 * US,)),)
    assert [(call.service, call.endpoint) for call in orders.async_calls] == [("mail", "receive"), ("shop", "clean up")]
    assert found.endpoints["shop", "clean up"].root_requests == found.endpoints["mail", "receive"].root_requests == 0
    assert [step.service for step in found.endpoints["shop", "clean up"].steps if isinstance(step, Call)] == ["stock"]


def test_follows_from_span_is_asynchronous():
    document = json.loads(jaeger(numbered(shop(Piece("mail", "send", 200, 700)))))
    assert [call.service for call in steps_of(document)] == ["mail"]
    document["data"][0]["spans"][1]["references"][0]["refType"] = "FOLLOWS_FROM"
    assert steps_of(document) == []


def steps_of(document) -> list[Call]:
    found = call_graph(read(json.dumps(document)).spans).endpoints["shop", "GET /orders"]
    assert len(found.async_calls) + len(list(calls_in(found.steps))) == 1
    return list(calls_in(found.steps))


def test_server_work_after_client_timeout_does_not_block_caller():
    client = Piece("shop", "look", 100, 300, "client", children=[Piece("stock", "look", 110, 900, "server")])
    found = graph(shop(client))
    assert sum(step.samples_ns.mean() for step in found.endpoints["shop", "GET /orders"].steps if isinstance(step, Work)) == 800 * US
    assert found.endpoints["stock", "look"].latency_ns.tolist() == [790 * US]


def test_clock_skew_does_not_change_graph():
    straight, crooked = (shop(asked("stock", "look", 100, 900, Piece("stock", "sort", 300, 500))) for _turn in range(2))
    server = crooked.children[0].children[0]
    for piece in (server, *server.children):
        piece.start, piece.end = piece.start - 5000, piece.end - 5000
    assert told(graph(crooked)) == told(graph(straight))


def test_server_span_skewed_past_its_client_is_still_a_call():
    root = shop(asked("stock", "look", 100, 900))
    root.children[0].children[0].start, root.children[0].children[0].end = 1500, 2100
    assert plain(steps(root))[1] == ("call", "stock", "look", 1, 1, 1, (200 * US,))


def test_ids_in_names_are_masked():
    found = graph(*[shop(name=f"GET /orders/{number}") for number in (7, 123, 99)])
    assert list(found.endpoints) == [("shop", "GET /orders/{id}")] and found.endpoints["shop", "GET /orders/{id}"].requests == 3


@pytest.mark.parametrize(
    ("written", "route", "name"),
    [
        ("GET", "/api/cart?session=1", "GET /api/cart"),
        ("HTTP GET", "/a/5", "GET /a/{id}"),
        ("HTTP/1.1 POST", "", "POST"),
        ("get user-20150901", "", "get user-{id}"),
        ("order 8812", "", "order {id}"),
        ("C#Handler.Run", "", "C#Handler.Run"),
        ("GET http://shop:80/a/77?b=1", "", "GET /a/{id}"),
        ("job 550e8400-e29b-41d4-a716-446655440000", "", "job {id}"),
        ("oteldemo.CartService/GetCart", "", "oteldemo.CartService/GetCart"),
        ("S3.PutObject", "", "S3.PutObject"),
        ("\n", "", "-"),
    ],
)
def test_endpoint_names_are_normalised(written, route, name):
    assert endpoint(written, route) == name


def test_uninstrumented_databases_and_queues_are_inferred_from_tags():
    text = json.loads(
        zipkin(
            numbered(
                shop(
                    Piece("shop", "SELECT orders", 100, 400, "client"),
                    Piece("shop", "HGET", 500, 600, "client"),
                    Piece("shop", "orders publish", 700, 800, "producer", children=[Piece("mail", "receive", 750, 990, "consumer")]),
                )
            )
        )
    )
    tags = {
        "SELECT orders": {"db.system": "postgresql", "server.address": "10.0.0.7"},
        "orders publish": {"messaging.system": "kafka"},
        "HGET": {"db.system": "redis", "peer.service": "sessions:6379"},
    }
    for span in text[0]:
        span["tags"] = tags.get(span["name"], {})
    spans = read(json.dumps(text)).spans
    found = call_graph(spans)
    assert found.kinds == {"shop": "service", "mail": "service", "postgresql": "store", "sessions": "cache", "kafka": "queue"}
    steps = found.endpoints["shop", "GET /orders"].steps
    assert [step.service for step in steps if isinstance(step, Call)] == ["postgresql", "sessions", "kafka"]
    assert found.endpoints["postgresql", "SELECT orders"].latency_ns.tolist() == [300 * US]
    assert [call.service for call in found.endpoints["kafka", "orders publish"].async_calls] == ["mail"]
    without = call_graph(span._replace(peer=None) for span in spans)
    assert set(without.kinds) == {"shop", "mail"}
    assert sum(step.samples_ns.mean() for step in without.endpoints["shop", "GET /orders"].steps) == 1000 * US


def test_a_batch_follows_the_messages_that_it_links_to():
    roots = [shop(Piece("shop", "publish", 100, 200, "producer")) for _turn in range(3)]
    pieces = numbered(*roots, Piece("mail", "send all", 5000, 6000, "consumer"))
    spans = read(zipkin(pieces)).spans
    messages = tuple((span.trace, span.id) for span in spans if span.operation == "publish")
    found = call_graph([span._replace(links=messages) if span.service == "mail" else span for span in spans])
    assert found.endpoints["mail", "send all"].root_requests == 0
    assert [(call.service, call.share) for call in found.endpoints["shop", "GET /orders"].async_calls] == [("mail", 1)]


def test_requests_are_counted_per_endpoint():
    found = graph(shop(asked("stock", "look", 100, 300), Piece("shop", "x", 400, 500, failed=True)), shop(end=3000))
    orders, stock = found.endpoints["shop", "GET /orders"], found.endpoints["stock", "look"]
    assert (orders.requests, orders.root_requests, stock.requests, stock.root_requests) == (2, 2, 1, 0)
    assert sorted(orders.latency_ns.tolist()) == [1000 * US, 3000 * US]


def test_parent_cycle_is_broken():
    spans = read(zipkin(numbered(shop(Piece("shop", "a", 100, 200, children=[Piece("shop", "b", 120, 150)]))))).spans
    root, first, second = sorted(spans)
    roots = trees([root, first._replace(parent=second.id), second])
    assert [node.span.operation for node in roots] == ["GET /orders", "a"]


@pytest.mark.slow
@pytest.mark.proof_rows("producer")
@pytest.mark.parametrize("kind", ["internal", "client", "producer"])
def test_a_very_deep_tree_is_read_like_any_other(kind):
    root = deepest = Piece("shop", "GET /orders", 0, 10_000)
    for at in range(1, 3000):
        deepest.children = [Piece("shop" if at % 3 else "stock", "deeper", at, 10_000 - at, kind)]
        deepest = deepest.children[0]
    found = graph(root)
    assert sum(endpoint.requests for endpoint in found.endpoints.values()) > 1000


@pytest.mark.proof
def test_request_with_thousands_of_calls_is_read():
    wide = shop(*[asked(f"part {at % 90}", f"x{at % 23}", 1 + at % 900, 950) for at in range(2000)])
    found = graph(wide)
    calls = [step for step in found.endpoints["shop", "GET /orders"].steps if isinstance(step, (Call, Parallel))]
    assert len(calls) > 1 and np.all(found.endpoints["shop", "GET /orders"].latency_ns == 1000 * US)


def test_very_long_spans_are_handled():
    ages = 1 << 51
    found = graph(shop(*[Piece("shop", "wait", at, ages) for at in range(9)], end=ages))
    assert found.endpoints["shop", "GET /orders"].latency_ns.tolist() == [ages * US]
