"""The import report accounts for every attribute and field of a span, and what it calls ignored has no effect."""

import json
from collections.abc import Callable, Iterator

import pytest

from simulator.importers.report.reasons import REASONS
from simulator.importers.traces import call_graph
from simulator.importers.traces.attributes import READ
from simulator.importers.traces.import_report import import_report
from simulator.importers.traces.unread import HARMLESS, SPAN_FIELDS
from tests.importers.traces.uncalibrated import scenario_of_traces
from tests.importers.traces.written import FORMATS, Piece, jaeger, numbered, otlp, read, zipkin

pytestmark = pytest.mark.slow

Json = dict[str, object]
EXTRA = {"app.tenant": "a", "http.method": "GET", "telemetry.sdk.name": "x", "http.route": "/cart", "peer.service": "stock"}


def spans_in(value: object) -> Iterator[Json]:
    if isinstance(value, dict) and value.keys() & {"startTime", "startTimeUnixNano", "id"}:
        yield value
    elif isinstance(value, (dict, list)):
        for inner in value.values() if isinstance(value, dict) else value:
            yield from spans_in(inner)


def tag(span: Json, key: str, value: object) -> None:
    if "startTimeUnixNano" in span:
        span["attributes"] = [*span.get("attributes", ()), {"key": key, "value": {"stringValue": str(value)}}]
    elif "id" in span and "binaryAnnotations" not in span:
        span["tags"] = span.get("tags", {}) | {key: str(value)}
    else:
        name = "binaryAnnotations" if "id" in span else "tags"
        span[name] = [*span.get(name, ()), {"key": key, "value": value}]


def export(write: Callable[[list[Piece]], str], tags: Json, change: Callable[[Json], object] = len, failed: bool = False) -> str:
    def request(at: int) -> Piece:
        return Piece("shop", "GET", at, at + 9000, "server", failed, [Piece("shop", "query", at + 1000, at + 5000, "client")])

    text, documents = write(numbered(*(request(number * 50_000) for number in range(12)))).strip(), []
    while text:
        document, end = json.JSONDecoder().raw_decode(text)
        documents.append(document)
        text = text[end:].strip()
    for span in spans_in(documents):
        for key, value in tags.items():
            tag(span, key, value)
        change(span)
    return json.dumps(documents)


def imported(text: str, sampling_rate: float | None = None) -> tuple[object, dict[str, Json]]:
    traces = read(text)
    graph = call_graph(traces.spans)
    document = scenario_of_traces(graph, "shop", sampling_rate=sampling_rate)
    return document, {entry["field"] or entry["places"][0]: entry for entry in import_report(traces, graph, document, sampling_rate)}


@pytest.mark.parametrize("write", FORMATS)
def test_removing_an_attribute_changes_the_scenario_or_the_report_says_why_not(write):
    document, entries = imported(export(write, EXTRA))
    assert not any(REASONS[entry["reason"]].warns for entry in entries.values())
    for key in EXTRA:
        is_same = imported(export(write, {name: value for name, value in EXTRA.items() if name != key}))[0] == document
        assert (key not in entries) == bool(HARMLESS.fullmatch(key))
        assert is_same == (key not in entries or entries[key]["status"] == "ignored"), key


@pytest.mark.parametrize("write", FORMATS)
def test_every_field_of_a_span_is_read_or_listed_and_a_listed_one_has_no_effect(write):
    def add(span: Json) -> None:
        span["vendorField"] = "x"

    text = export(write, {}, add)
    document, entries = imported(text)
    for field in {name for span in spans_in(json.loads(text)) for name, value in span.items() if value} - SPAN_FIELDS:
        is_same = read(export(write, {}, lambda span, field=field: span.pop(field, None))).spans == read(text).spans
        assert is_same == (field in entries or bool(HARMLESS.fullmatch(field))), field
    assert entries["vendorField"]["status"] == "ignored" and imported(export(write, {}))[0] == document


def test_every_attribute_that_is_read_has_a_reason():
    entries = imported(export(zipkin, dict.fromkeys(sorted(READ), "1")))[1]
    assert entries.keys() >= READ


@pytest.mark.parametrize("write", FORMATS)
@pytest.mark.parametrize(
    ("key", "harmless", "important", "reason"),
    [
        ("SampleRate", 1, 20, "trace_sampling_unread"),
        ("http.request.resend_count", 0, 2, "trace_retries"),
        ("rpc.grpc.status_code", 0, 14, "trace_error_unread"),
    ],
)
def test_an_unread_attribute_warns_only_if_its_value_matters(write, key, harmless, important, reason):
    assert [imported(export(write, {key: value}))[1][key]["reason"] for value in (harmless, important)] == ["trace_unused", reason]


def test_sampling_is_reported_as_used_overridden_or_unread():
    stated, limited = ({"sampler.type": kind, "sampler.param": "0.1"} for kind in ("probabilistic", "ratelimiting"))
    cases = ((stated, None), (stated, 0.5), (limited, None))
    reasons = [imported(export(jaeger, tags), rate)[1]["sampler.param"]["reason"] for tags, rate in cases]
    assert reasons == ["trace_sampling", "overridden", "trace_sampling_unread"]
    assert imported(export(otlp, {}, lambda span: span.update(traceState="ot=th:8")))[1]["traceState"]["status"] == "used"


def test_errors_links_and_lost_data_are_important():
    def change(span: Json) -> None:
        span.update(links=[{"traceId": "ab", "spanId": "cd"}], droppedAttributesCount=3, parentSpanId=span.get("parentSpanId") or "ef")

    entries = imported(export(otlp, {}, change, failed=True))[1]
    important = {field: entry["values"].get("count") for field, entry in entries.items() if REASONS[entry["reason"]].warns}
    assert important == {"error status": 12, "links": 24, "parent span": 12, "droppedAttributesCount": None}


def test_the_guessed_backend_of_a_cache_is_reported():
    def change(span: Json) -> None:
        if span["name"] == "query":
            tag(span, "db.system", "redis" if int(span["id"], 16) % 4 else "postgresql")

    assert imported(export(zipkin, {}, change))[1]["redis → postgresql"]["reason"] == "trace_cache_link"


def test_any_number_of_attributes_gives_a_bounded_report():
    assert len(imported(export(zipkin, {f"key{number}": 1 for number in range(1200)}))[1]) <= 300


@pytest.mark.parametrize("write", FORMATS)
@pytest.mark.parametrize("is_answered", [False, True])
def test_a_call_that_is_a_trace_of_its_own_warns(write, is_answered):
    answer = [Piece("db", "GET", 1, 8, "server")] * is_answered
    entries = imported(write(numbered(Piece("shop", "GET", 0, 9, "client", False, answer))))[1]
    assert any(entry["reason"] == "trace_lone_calls" for entry in entries.values()) != is_answered


@pytest.mark.parametrize("call_us", [20_000, 2_000_000])
def test_a_delay_that_no_network_has_warns(call_us):
    call = Piece("shop", "ask", 0, call_us, "client", False, [Piece("cart", "GET", 1000, 9000, "server")])
    entries = imported(otlp(numbered(Piece("shop", "GET", 0, call_us, "server", False, [call]))))[1]
    assert ("shop → cart" in entries) == (call_us > 1_000_000)
