"""Console exporter output gives what the same spans give as OTLP JSON, and whatever is skipped is reported."""

import gzip
import json
from contextlib import suppress
from functools import partial
from io import BytesIO
from itertools import zip_longest

import pytest

from simulator.importers import logs
from simulator.importers.detection import supported_kind
from simulator.importers.traces import read_traces, tally
from simulator.scenarios.mistake import Mistake
from tests.importers.traces.mutated import mutated
from tests.importers.traces.sdk_output import as_json, assert_same_as_json, bodies, go_span, node_span, printed, python_span, spans
from tests.importers.traces.written import read

pytestmark = pytest.mark.slow

EXPORTERS = {
    "python": python_span,
    "python on one line": partial(python_span, indent=None),
    "node": node_span,
    "go": go_span,
    "go pretty": partial(go_span, indent="\t"),
}
ACCESS = '127.0.0.1 - - [04/Jan/2027:18:26:42 +0000] "GET /items HTTP/1.1" 200 2 "-" "curl/8"\n'
METRICS = json.dumps({"resource_metrics": [{"resource": {"attributes": {"service.name": "shop"}}}]}, indent=4) + "\n"
TIME = "2027-01-04T18:26:42.123456789Z"
SKIPPED = "Lines skipped because they are not part of a span: {:,}."


def prefixed(prefix):
    return lambda text: "".join(f"{prefix}{line}\n" for line in text.splitlines())


CAPTURES = {
    "plain": str,
    "crlf with a bom": lambda text: text.replace("\n", "\r\n").encode("utf-8-sig"),
    "powershell": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
    "gzip": lambda text: gzip.compress(text.encode()),
    "pasted with an indentation": prefixed("    "),
    "compose": prefixed("web-1  | "),
    "compose with colours and times": prefixed(f"\x1b[36mweb-1  | \x1b[0m{TIME} "),
    "kubectl": prefixed(f"[pod/web-5d9c/app] {TIME} "),
    "kubernetes node": prefixed(f"{TIME} stdout F "),
    "journalctl": prefixed("Jan 04 18:26:42 vm gunicorn[7034]: "),
    "heroku": prefixed("2027-01-04T18:26:42.123456+00:00 app[web.1]: "),
    "pm2": prefixed("0|shop  | "),
    "docker log file": lambda text: "".join(
        json.dumps({"log": line + "\n", "stream": "stdout", "time": TIME}, separators=(",", ":")) + "\n" for line in text.splitlines()
    ),
}


@pytest.mark.parametrize("capture", CAPTURES)
@pytest.mark.parametrize("exporter", EXPORTERS)
def test_output_is_recognised_and_reads_like_json(exporter, capture):
    content = CAPTURES[capture](printed(EXPORTERS[exporter]))
    assert supported_kind(BytesIO(content.encode() if isinstance(content, str) else content), "out") == "traces"
    assert assert_same_as_json(content) == ()


@pytest.mark.parametrize("exporter", EXPORTERS)
def test_other_output_is_skipped_and_counted(exporter):
    noise = ACCESS + METRICS + 'Traceback:\n  File "app.py"\n{"level": "info", "traceId": "1"}\nconfig {\n'
    text = "".join(noise + "no line end" + EXPORTERS[exporter](span) for span in spans())
    assert assert_same_as_json(text) == (SKIPPED.format(8 * noise.count("\n")),)


def test_log_lines_within_a_span_are_skipped():
    assert assert_same_as_json(printed().replace('    "kind"', ACCESS + '    "kind"')) == (SKIPPED.format(8),)


def test_a_long_log_may_precede_the_first_span():
    assert assert_same_as_json(ACCESS * 20_000 + printed()) == (SKIPPED.format(20_000),)


def test_an_array_of_printed_spans_is_read():
    records = [json.loads(python_span(span)) for span in spans()]
    assert assert_same_as_json(json.dumps(records)) == ()
    assert assert_same_as_json(json.dumps(records, indent=2)) == (SKIPPED.format(2),)


def test_containers_may_alternate_line_by_line():
    first = prefixed("web-1  | ")("".join(map(python_span, list(spans())[:4])))
    second = prefixed("web-2  | ")("".join(map(node_span, list(spans())[4:])))
    found = read("".join(map("".join, zip_longest(first.splitlines(True), second.splitlines(True), fillvalue=""))))
    assert set(found.spans) == set(read(as_json()).spans) and found.remarks == ()


@pytest.mark.parametrize("write", [python_span, node_span, go_span])
def test_a_span_that_another_worker_interrupts_is_never_misread(write):
    first, second, *rest = map(write, spans(2))
    wanted = set(read(as_json(2)).spans)
    for cut in range(1, len(first) - 1, 3):
        found = read(first[:cut] + second + first[cut:] + "".join(rest))
        assert set(found.spans) <= wanted and found.spans
        assert len(found.spans) == 4 or found.remarks


def test_the_head_of_one_span_is_not_joined_to_the_tail_of_another():
    queries = [python_span(span).partition("FROM") for span in spans() if span["parent"]]
    (head_1, _, tail_1), (head_2, _, tail_2) = queries[:2]
    first_worker, second_worker = (python_span(span) for span in spans(2) if not span["parent"])
    found = read(first_worker + head_1 + second_worker * 3 + head_2 + tail_1 + first_worker + tail_2)
    assert [span.kind for span in found.spans] == ["server", "server"]
    assert "mixed with other output" in str(found.remarks[0])


def test_a_truncated_span_is_reported():
    remarks = assert_same_as_json(printed() + printed()[:500])
    assert remarks[0] == "Spans skipped because they are truncated or mixed with other output: 1."


@pytest.mark.parametrize("write", [python_span, go_span])
def test_an_unexpected_value_is_ignored_or_refused(write):
    readable = 0
    for record in mutated(json.loads(write(next(spans())))):
        with suppress(Mistake):
            readable += len(read(json.dumps(record, indent=4)).spans)
    assert readable


JAVA = (
    "[otel.javaagent 2027-01-04 18:26:42:123 +0000] [main] INFO io.opentelemetry.exporter.logging.LoggingSpanExporter - "
    f"'GET /items' : {'a' * 32} {'b' * 16} SERVER [tracer: io.opentelemetry.tomcat-10.0:2.9.0] AttributesMap{{data={{}}}}\n"
)
UNREADABLE = {
    "neither the times nor the parents of spans. Send the traces as OTLP": JAVA * 5,
    "debug exporter, which distviz does not read. Use its file exporter": f"{TIME}\tinfo\tResourceSpans #0\nResource SchemaURL: \n",
    ".NET console exporter": f"Activity.TraceId:            {'a' * 32}\n",
}


@pytest.mark.parametrize("cause", UNREADABLE)
def test_other_exporters_are_named_with_the_way_out(cause):
    for use in (read_traces, partial(supported_kind, filename="out"), partial(logs.read, filename="out")):
        with pytest.raises(Mistake, match=cause):
            use(BytesIO(UNREADABLE[cause].encode()))


def test_a_request_log_with_a_stray_exporter_line_is_still_one():
    content = (ACCESS * 50 + JAVA).encode()
    assert supported_kind(BytesIO(content), "access.log") is None
    assert logs.read(BytesIO(content), "access.log").rows == 50


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        (METRICS, "metrics, but no spans"),
        (prefixed("<unknown viewer> ")(printed()), "none is complete"),
        (printed().replace("false", "[" * 100_000), "nested too deeply"),
        (printed(node_span).replace("false", "[" * 100_000), "nested too deeply"),
        (printed().replace("postgresql", "x" * (4 << 20), 1), "A span is larger than"),
        (printed(count=6), "more than 10 spans"),
        (printed() + "\n" * 1000, "more than 1,000 lines"),
    ],
    ids=lambda value: value[:20],
)
def test_a_refusal_names_its_cause(text, cause, monkeypatch):
    monkeypatch.setattr(tally, "MAX_LINES", 1000)
    with pytest.raises(Mistake, match=cause):
        read_traces(BytesIO(text.encode()), max_spans=10)


@pytest.mark.parametrize("content", [(ACCESS + printed()).encode(), gzip.compress(b"".join(bodies())), as_json().encode()], ids=len)
def test_the_log_importer_refuses_traces_and_names_the_command(content):
    with pytest.raises(Mistake, match=r"traces, not a request log.*distviz import"):
        logs.read(BytesIO(content), "stdin")
