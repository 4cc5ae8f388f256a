"""Cores and the sampling rate: given, stated in the traces, or guessed and marked as such. And no invented components."""

import json
import tarfile
import zipfile
from io import BytesIO

import pytest

from simulator.importers.traces import call_graph
from simulator.importers.traces.options import parse_cores, parse_sampling_rate
from simulator.importers.uploads import scenario_of_file
from simulator.scenarios.mistake import Mistake
from tests.importers.traces.documents import edited, numbers, parts, rate
from tests.importers.traces.uncalibrated import scenario_of_traces
from tests.importers.traces.workloads import call, root, steady
from tests.importers.traces.written import Piece, graph, jaeger, numbered, otlp, read, zipkin

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("load", [(14_000, 148), (80_000, 200), (10_000, 10)])
def test_a_system_without_queueing_does_not_tip_over_at_twice_the_service_time(load):
    document = scenario_of_traces(graph(*steady(*load)), "shop")
    before, after = (numbers(variant, 1500 / load[1]) for variant in (document, edited(document, "orders", speed=0.5)))
    assert after["served"] and after["latency_ms"]["mean"] == pytest.approx(2 * before["latency_ms"]["mean"], rel=0.05)


def test_guesses_are_marked_until_the_values_are_given():
    found = graph(*steady())
    known = {"cores": "2, ORDERS=64", "sampling_rate": "10 %", "threads": 200, "pools": "shop->orders=200"}
    guessed, given = (scenario_of_traces(found, "shop", **options) for options in ({}, known))
    assert [part["guessed"] for part in parts(guessed).values()] == [["arrivals"], ["cores", "speed"], ["cores"]]
    assert [(part.get("cores"), part["guessed"]) for part in parts(given).values()] == [(None, []), (2, ["speed"]), (64, [])]
    assert rate(given) == pytest.approx(10 * rate(guessed), rel=1e-4) and "guess_note" not in numbers(given, 1)


def test_self_time_that_the_given_cores_cannot_account_for_is_waiting():
    found = graph(*steady())
    document = scenario_of_traces(found, "shop", cores=1, sampling_rate=1)
    summary = numbers(document, 10)
    assert summary["served"] and parts(document)["orders"]["guessed"] == ["endpoints"]
    assert summary["latency_ms"]["mean"] == pytest.approx(found.endpoints["shop", "GET /"].latency_ns.mean() / 1e6, rel=0.1)


@pytest.mark.proof
def test_a_verdict_names_the_guesses_that_it_rests_on():
    document = scenario_of_traces(graph(*steady()), "shop") | {"objective": {"percentile": 0.99, "below_ms": 500}}
    document = edited(document, "orders", min_cores=6)  # so that the healthy run stays within the bound
    note = "This rests on guessed values: the cores of orders; the load from clients."
    healthy, overloaded = (numbers(variant, 10) for variant in (document, edited(document, "orders", speed=0.05)))
    assert healthy["bottleneck_sentence"].endswith(note) and note not in healthy["service"] + healthy["objective"]["sentence"]
    assert not overloaded["stable"]
    assert all(text.endswith(note) for text in (overloaded["stability"], overloaded["service"], overloaded["objective"]["sentence"]))
    assert "guess_note" not in numbers(document | {"actions": [{"at_ns": 0, "kind": "crash", "target": "orders-0"}]}, 2)


def with_sampler(kind, value):
    export = json.loads(jaeger(numbered(*steady(count=50))))
    for span in (span for trace in export["data"] for span in trace["spans"] if not span.get("references")):
        span["tags"] += [{"key": "sampler.type", "value": kind}, {"key": "sampler.param", "value": value}]
    return json.dumps(export)


def with_trace_state(state):
    return otlp(numbered(*steady(count=50))).replace('"spanId"', f'"traceState": "{state}", "spanId"')


@pytest.mark.parametrize(
    ("write", "stated", "factor"),
    [
        (with_sampler, ("probabilistic", 0.01), 100),
        (with_sampler, ("const", True), 1),
        (with_sampler, ("ratelimiting", 0.5), None),
        (with_sampler, ("probabilistic", "nan"), None),
        (with_trace_state, ("ot=th:c",), 4),
        (with_trace_state, ("ot=th:0",), 1),
        (with_trace_state, ("a=b,ot=rv:00000000000000;th:e666",), 10),
        (with_trace_state, ("ot=p:3",), 8),
        (with_trace_state, ("x=th:c",), None),
    ],
)
def test_a_sampling_rate_is_read_from_the_traces(write, stated, factor):
    found = call_graph(read(write(*stated)).spans)
    document, unsampled = scenario_of_traces(found, "shop"), scenario_of_traces(found, "shop", sampling_rate=1)
    assert rate(document) == pytest.approx((factor or 1) * rate(unsampled), rel=1e-3)
    assert parts(document)["clients"]["guessed"] == ([] if factor else ["arrivals"])


def test_the_options_are_read_as_people_write_them():
    assert [parse_sampling_rate(text) for text in (0.1, "0,1", " 10％", "1/10", "1e-1", "")] == [0.1] * 5 + [None]
    assert parse_sampling_rate("1/1,000") == 0.001
    assert parse_cores("4") == parse_cores(4) == {"": 4}
    assert parse_cores('{"订单": 2, "db": 8}') == parse_cores("订单=2， db = 8") == {"订单": 2, "db": 8}


@pytest.mark.parametrize(
    ("field", "value"),
    [
        *(("sampling_rate", text) for text in ("0", 0.0, "10", "101%", "-0.1", "nan", "1/0", "half")),
        *(("cores", text) for text in ("0", 0, "1.5", "1,5", "orders=", "nobody=2", "{", '{"orders": true}', "1000000")),
    ],
)
def test_invalid_options_are_refused_by_name(field, value):
    with pytest.raises(Mistake) as refusal:
        scenario_of_traces(graph(*steady(count=12)), "shop", **{field: value})
    assert refusal.value.field == field


def test_work_after_the_response_needs_no_further_components():
    later = [*(Piece("商店 API", f"flush {name}", 1500, 9000) for name in "abcdef"), call("mail", 2000, 50_000)]
    document = scenario_of_traces(graph(Piece("商店 API", "GET /", 0, 1000, "server", children=later)), "shop")
    summary = numbers(document)
    answered, sent = {part["name"]: part["answered"] for part in summary["parts"]}, summary["operations"]["ok"]
    assert answered == pytest.approx({"clients": sent, "商店 API": 7 * sent, "mail": sent}, rel=0.03)
    assert summary["latency_ms"]["max"] == pytest.approx(1)


def test_a_broker_without_consumers_and_a_cache_without_a_database_get_no_companions():
    export = json.loads(zipkin(numbered(root(0, [Piece("shop", "GET", 50, 100, "client"), Piece("shop", "send", 200, 700, "producer")]))))
    for span in export[0]:
        span["tags"] = {"GET": {"db.system": "redis"}, "send": {"messaging.system": "kafka"}}.get(span["name"], {})
    document = scenario_of_traces(call_graph(read(json.dumps(export)).spans), "shop")
    assert {name: part["kind"] for name, part in parts(document).items()} == {
        "clients": "clients",
        "shop": "service",
        "redis": "cache",
        "kafka": "store",
    }
    assert "only store messages: kafka" in document["text"]["en"] and numbers(document)["latency_ms"]["max"] == pytest.approx(1)


def zipped(files):
    with zipfile.ZipFile(content := BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data in files.items():
            archive.writestr(name, data)
    return BytesIO(content.getvalue())


def tarred(files):
    with tarfile.open(fileobj=(content := BytesIO()), mode="w:gz") as archive:
        for name, data in files.items():
            member = tarfile.TarInfo(f"./{name}")
            member.size = len(data)
            archive.addfile(member, BytesIO(data))
    return BytesIO(content.getvalue())


@pytest.mark.parametrize(("pack", "name"), [(zipped, "shop.zip"), (tarred, "shop.tar.gz")])
def test_an_archive_with_a_file_for_each_trace_equals_one_export(pack, name):
    export = jaeger(numbered(*steady(count=20)))
    files = {"traces/cut.json": export[:200].encode(), "__MACOSX/._0.json": b"\0\5", "README.md": b"# Traces"}
    files |= {
        f"traces/{number}.JSON": json.dumps({"data": [trace]}).encode(("utf-8", "utf-8-sig", "utf-16")[number % 3])
        for number, trace in enumerate(json.loads(export)["data"])
    }
    document, (remark,) = scenario_of_file(pack(files), name)
    assert document == scenario_of_file(BytesIO(export.encode()), "shop.json")[0] and "traces/cut.json" in remark


@pytest.mark.proof
def test_the_limits_apply_to_all_files_of_an_archive_together():
    with pytest.raises(Mistake, match="more than 100,000 spans"):
        scenario_of_file(zipped({f"{number}.json": json.dumps([{"traceId": "1"}] * 60_000) for number in range(2)}), "shop.zip")
