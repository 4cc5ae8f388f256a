"""Reading trace exports in their various encodings and layouts, and the errors for unreadable files."""

import base64
import gzip
import json
from io import BytesIO

import pytest

from simulator.importers.decoding import Limits
from simulator.importers.traces import call_graph, read_traces
from simulator.scenarios.mistake import Mistake
from tests.importers.traces.mutated import mutated
from tests.importers.traces.written import FORMATS, Piece, jaeger, numbered, otlp, read, told, zipkin, zipkin_1

PIECES = numbered(
    Piece(
        "shop",
        "GET /orders/7",
        0,
        900,
        "server",
        children=[
            Piece("shop", "ask stock", 100, 500, "client", children=[Piece("stock", "ask", 200, 400, "server", failed=True)]),
            Piece("shop", "paint ÄÖ 图", 600, 700),
        ],
    )
)

SAVED = {
    "utf-16": lambda text: text.encode("utf-16"),
    "utf-32": lambda text: text.encode("utf-32"),
    "utf-16 without a mark": lambda text: text.encode("utf-16-le"),
    "a byte-order mark": lambda text: text.encode("utf-8-sig"),
    "gzip": lambda text: gzip.compress(text.encode()),
    "gzip in two parts": lambda text: gzip.compress(text[:500].encode()) + gzip.compress(text[500:].encode()),
    "a list around it": lambda text: f"[{','.join(text.splitlines())}]".encode(),
    "Windows line ends and empty lines": lambda text: b"\r\n\r\n" + text.replace("\n", "\r\n\r\n").encode() + b"\r\n",
    "indented": lambda text: "\n".join(json.dumps(json.loads(line), indent=2) for line in text.splitlines()).encode(),
    "twice": lambda text: (text + "\n" + text).encode(),
    "escaped letters": lambda text: text.encode("ascii", "backslashreplace") if text.isascii() else text.encode(),
    "in an answer": lambda text: json.dumps({"status": "ok", "result": [json.loads(line) for line in text.splitlines()]}).encode(),
    "in a fence": lambda text: f"```json\n{text}\n```\n".encode(),
}


@pytest.mark.slow
@pytest.mark.parametrize("write", FORMATS)
@pytest.mark.parametrize("saved", SAVED)
def test_encoding_and_formatting_do_not_matter(write, saved):
    text = write(PIECES)
    assert read(SAVED[saved](text)) == read(text)


def test_the_form_of_ids_and_times_does_not_matter():
    wanted = read(otlp(PIECES))

    def other(found):
        for name in ("traceId", "spanId", "parentSpanId"):
            found[name] = base64.b64encode(bytes.fromhex(found[name])).decode()
        for name in ("startTimeUnixNano", "endTimeUnixNano"):
            found[name] = int(found[name])
        found["kind"] = ["", "SPAN_KIND_INTERNAL", "SPAN_KIND_SERVER", "SPAN_KIND_CLIENT"][found["kind"]]
        return found

    documents = [json.loads(line) for line in otlp(PIECES).splitlines()]
    for document in documents:
        for resource in document["resourceSpans"]:
            scopes = resource.pop("scopeSpans")
            resource["instrumentationLibrarySpans"] = [{"spans": [other(span) for span in scope["spans"]]} for scope in scopes]
    assert read("".join(map(json.dumps, documents))) == wanted
    assert read(json.dumps({"batches": [resource for document in documents for resource in document["resourceSpans"]]})) == wanted


def test_jaeger_trace_needs_no_envelope():
    trace = json.loads(jaeger(PIECES))["data"][0]
    assert read(json.dumps(trace)) == read(jaeger(PIECES))
    for span in trace["spans"]:  # as Jaeger's storage backends keep it, one span per line
        span["process"] = trace["processes"][span.pop("processID")]
    assert read("\n".join(map(json.dumps, trace["spans"]))) == read(jaeger(PIECES))


def test_zipkin_record_can_hold_client_and_server_spans():
    shop, stock = ({"serviceName": name, "ipv4": "10.0.0.1"} for name in ("shop", "stock"))
    times = {"cs": (1000, shop), "sr": (1100, stock), "ss": (1300, stock), "cr": (1500, shop)}
    annotations = [{"timestamp": time, "value": mark, "endpoint": endpoint} for mark, (time, endpoint) in times.items()]
    found = read(json.dumps([{"traceId": "a", "id": "b", "name": "ask", "timestamp": 1000, "duration": 500, "annotations": annotations}]))
    assert [(span.service, span.kind, span.start_ns, span.end_ns) for span in found.spans] == [
        ("shop", "client", 1_000_000, 1_500_000),
        ("stock", "server", 1_100_000, 1_300_000),
    ]


def test_truncated_last_line_is_skipped_and_reported():
    lines = otlp(PIECES)
    found = read(lines + lines[:200])
    assert found.spans == read(lines).spans
    assert found.remarks == ("The last line is truncated and was skipped.",)


def test_untimed_span_is_skipped_and_reported():
    spans = json.loads(zipkin(PIECES))[0]
    del spans[3]["timestamp"]
    spans[2]["timestamp"] = float("nan")
    found = read(json.dumps(spans))
    assert len(found.spans) == 2 and found.remarks == ("Spans skipped because they have no timestamp: 2.",)
    addition = {name: value for name, value in spans[0].items() if name not in ("timestamp", "duration", "kind")}
    assert read(json.dumps([*spans[:2], addition])) == read(json.dumps(spans[:2]))


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (b"", "The file is empty."),
        (b" \n ", "contains no spans"),
        (b"[]", "contains no spans"),
        (b'{"data": [], "errors": [{"code": 404, "msg": "trace not found"}]}', "contains no spans"),
        (b'{"resourceMetrics": [{"scopeMetrics": []}]}', "contains no spans"),
        (b"services:\n  web:\n    image: nginx\n", "is not JSON"),
        (zipkin_1(PIECES)[:-300].encode(), "Unexpected end of JSON"),
        (otlp(PIECES).replace("}\n{", "}\n{,").encode(), "Invalid JSON at line 2"),
        (b"[" * 100_000, "nested too deeply"),
        (b'{"traceId": "1", "id": "2", "timestamp": ' + b"9" * 5000 + b"}", "a number with too many digits"),
        (bytes(range(32)) * 9, "is not a text file"),
        (b"PK\3\4", "truncated, corrupt"),
    ],
    ids=lambda value: str(value[:20]),
)
def test_invalid_export_is_rejected_with_a_message(text, said):
    with pytest.raises(Mistake, match=said):
        read(text)


def test_file_over_limits_is_rejected():
    text = zipkin(PIECES).encode()
    with pytest.raises(Mistake, match="more than 3 spans") as refused:
        read_traces(BytesIO(text), max_spans=3)
    assert refused.value.status == 413
    with pytest.raises(Mistake, match="must not exceed 100 bytes") as refused:
        read_traces(BytesIO(gzip.compress(text)), Limits(max_text_bytes=100))
    assert refused.value.status == 413


@pytest.mark.slow
@pytest.mark.proof_rows("jaeger", "zipkin_1")
@pytest.mark.parametrize("write", FORMATS)
def test_unexpected_value_is_ignored_or_rejected(write):
    read_at_all = 0
    for document in mutated([json.loads(line) for line in write(PIECES[:2]).splitlines()]):
        try:
            read_at_all += bool(told(call_graph(read(json.dumps(document)).spans)))
        except Mistake as refused:
            assert "contains no spans" in refused.sentence
    assert read_at_all > 100


@pytest.mark.parametrize("write", FORMATS)
def test_error_status_is_read(write):
    assert "stock" in {span.service for span in read(write(PIECES)).spans if span.failed}
