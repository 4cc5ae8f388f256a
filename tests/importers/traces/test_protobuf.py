"""OTLP protobuf gives what the same spans give as OTLP JSON, within the same limits."""

import gzip
import subprocess
import sys
import zipfile
from contextlib import suppress
from io import BytesIO

import pytest
from opentelemetry.proto.logs.v1.logs_pb2 import LogsData
from opentelemetry.proto.metrics.v1.metrics_pb2 import MetricsData
from opentelemetry.proto.trace.v1.trace_pb2 import TracesData

from simulator.importers import otlp_wire
from simulator.importers.decoding import Limits
from simulator.importers.detection import kind_of_file, supported_kind
from simulator.importers.traces import read_traces, tally
from simulator.scenarios.mistake import Mistake
from tests.importers.traces.sdk_output import as_json, assert_same_as_json, bodies, framed, printed
from tests.importers.traces.written import read

pytestmark = pytest.mark.slow

BODIES = bodies()
JOINED = b"".join(BODIES)
METRIC = {"name": "requests", "sum": {"data_points": [{"as_int": 1}]}}
METRICS = MetricsData(resource_metrics=[{"scope_metrics": [{"metrics": [METRIC]}]}]).SerializeToString()
LOG = {"time_unix_nano": 1, "body": {"string_value": "started"}, "trace_id": bytes(16)}
LOGS = LogsData(resource_logs=[{"scope_logs": [{"log_records": [LOG]}]}]).SerializeToString()


def field(number, content):
    size, encoded = len(content), bytearray()
    while size > 127:
        encoded.append(size & 127 | 128)
        size >>= 7
    return bytes([number << 3 | 2, *encoded, size]) + content


def request(*spans):
    return field(1, field(2, b"".join(field(2, span) for span in spans)))


SPAN = TracesData.FromString(BODIES[0]).resource_spans[0].scope_spans[0].spans[0].SerializeToString()


def with_scopes_first(body):
    resource = TracesData.FromString(body).resource_spans[0]
    return field(1, field(2, resource.scope_spans[0].SerializeToString()) + field(1, resource.resource.SerializeToString()))


def zipped(files):
    content = BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, data in files.items():
            archive.writestr(name, data)
    return content.getvalue()


LAYOUTS = {
    "bodies": JOINED,
    "collector": framed(BODIES),
    "one long message": framed([JOINED]),
    "grpc": framed(BODIES, b"\0"),
    "gzip": gzip.compress(framed(BODIES)),
    "gzipped bodies": b"".join(map(gzip.compress, BODIES)),
    "other signals": framed([METRICS, b"", LOGS, *BODIES, METRICS]),
    "other field order": b"".join(map(with_scopes_first, BODIES)),
    "archive": zipped({f"{number}.pb": body for number, body in enumerate(BODIES)} | {"notes.txt": "recorded on Monday"}),
    "mixed archive": zipped({"a.json": as_json(1), "b.log": printed(count=2), "c.bin.gz": gzip.compress(JOINED)}),
}


@pytest.mark.parametrize("layout", LAYOUTS)
def test_each_layout_is_recognised_and_reads_like_json(layout):
    assert supported_kind(BytesIO(LAYOUTS[layout]), "export") == "traces"
    assert assert_same_as_json(LAYOUTS[layout]) == ()


@pytest.mark.parametrize("write", [b"".join, framed, lambda messages: framed(messages, b"\0")])
def test_a_last_message_cut_anywhere_is_skipped_and_reported(write):
    size = len(write(BODIES[:1]))
    for length in (*range(1, 12), *range(12, size, 17), size - 1):  # every byte of the frame's header, and some of the message
        remarks = assert_same_as_json(write(BODIES) + write(BODIES[:1])[:length])
        assert remarks == (f"The last message is truncated, so {length} bytes were skipped.",)


def test_a_damaged_file_in_an_archive_is_named():
    remarks = assert_same_as_json(zipped({"a.pb": BODIES[0] + b"\xff" + BODIES[1], "b.pb": JOINED}))
    assert remarks == ("Files in the archive that could not be read as traces were skipped: a.pb.",)


def nested_attribute(depth):
    value = b""
    for _ in range(depth):
        value = field(5, field(1, value))
    return field(9, field(1, b"deep") + field(2, value))


REFUSED = {
    "OpenTelemetry metrics, but no spans": METRICS,
    "OpenTelemetry log records, but no spans": framed([LOGS]),
    "the file is truncated": framed([JOINED])[:-9],
    f"damaged or nested too deeply at byte {len(BODIES[0])}": BODIES[0] + b"junk" + BODIES[1],
    "nested too deeply": request(SPAN + nested_attribute(2000)),
    "compressed separately": framed([b"(\xb5/\xfd" + bytes(20)]),
    "Turn off the exporter's compression": framed([gzip.compress(JOINED)], b"\1"),
    "not a text file, nor OTLP protobuf": b"\x7fELF" + bytes(range(32)) * 9,
}


@pytest.mark.parametrize("cause", REFUSED)
def test_a_refusal_names_its_cause(cause):
    with pytest.raises(Mistake, match=cause):
        read(REFUSED[cause])


def test_metrics_are_no_request_log():
    with pytest.raises(Mistake, match="metrics, but no spans"):
        supported_kind(BytesIO(METRICS), "export.pb")


@pytest.mark.parametrize("text", ["\n\ntime,path\n1,/a\n", "\n{}", "\r\nGET /\r\n"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-le", "utf-16-be", "utf-32-be"])
def test_text_is_not_taken_for_protobuf(text, encoding):
    assert otlp_wire.sniff((text * 500).encode(encoding))[1] == set()


def test_any_changed_byte_is_read_or_refused():
    readable = 0
    for position in range(len(BODIES[0])):
        for byte in (b"\0", b"\xff"):
            changed = BODIES[0][:position] + byte + BODIES[0][position + 1 :]
            kind_of_file(BytesIO(changed), "")
            with suppress(Mistake):
                readable += len(read(changed).spans)
    assert 0 < readable < 2 * len(BODIES[0])


@pytest.mark.parametrize(
    ("content", "options", "limit"),
    [
        (JOINED, {"max_spans": 7}, "more than 7 spans"),
        (zipped({"a.pb": JOINED, "b.pb": JOINED}), {"max_spans": 9}, "more than 9 spans"),
        (gzip.compress(JOINED), {"limits": Limits(max_text_bytes=100)}, "must not exceed 100 bytes"),
        (request(SPAN + field(9, b"") * 600, SPAN + field(9, b"") * 600), {}, "more than 1,000 attributes"),
        (framed([JOINED] + [b""] * 1000), {}, "more than 1,000 messages"),
        (request(SPAN + field(5, bytes(4 << 20))), {}, "A span is larger than"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_limits_apply(content, options, limit, monkeypatch):
    monkeypatch.setattr(tally, "MAX_ATTRIBUTES", 1000)
    monkeypatch.setattr(tally, "MAX_DOCUMENTS", 1000)
    with pytest.raises(Mistake, match=limit) as refused:
        read_traces(BytesIO(content), **options)
    assert refused.value.status == 413


def test_a_missing_package_is_named(monkeypatch):
    monkeypatch.delitem(sys.modules, "simulator.importers.traces.otlp_protobuf", raising=False)
    monkeypatch.setitem(sys.modules, "opentelemetry.proto.trace.v1.trace_pb2", None)
    with pytest.raises(Mistake, match="needs the Python package opentelemetry-proto"):
        read(JOINED)


def test_protobuf_is_loaded_only_when_needed():
    code = "import sys, simulator.importers.uploads; sys.exit('google.protobuf' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], check=False).returncode == 0
