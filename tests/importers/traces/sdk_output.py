"""The same spans as OTLP JSON, as OTLP protobuf, and as the console exporters of Python, Node.js and Go print them."""

import json
from base64 import b64encode
from datetime import UTC, datetime

from google.protobuf.json_format import ParseDict
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest

from tests.importers.traces.written import read

START_US = 1_800_000_000_000_000
STATEMENT = "SELECT 'a',\n  \"b\" FROM t WHERE x = `}` \\ é"


def spans(count=4):
    """A server span and a query for each request, from two workers. The second request fails."""
    for number in range(1, count + 1):
        resource = {"service.name": "shop", "host.name": "web", "process.pid": 70 + number % 2, "service.version": "2"}
        common = {"trace": f"{number:032x}", "resource": resource, "failed": number == 2}
        server, start = f"{2 * number:016x}", START_US + number * 100_000
        query = {"db.system": "postgresql", "db.statement": STATEMENT, "retries": 2, "cached": False, "cost": 0.5, "tables": ["t"]}
        yield common | {"id": f"{2 * number + 1:016x}", "parent": server, "kind": 3, "name": "SELECT", "start": start + 7, "tags": query}
        request = {"http.route": "/items", "server.port": 80, "http.status_code": 200}
        yield common | {"id": server, "parent": "", "kind": 2, "name": "GET /items", "start": start, "tags": request}


def end_of(span):
    return span["start"] + (2000 if span["parent"] else 9000)


def typed(value):
    if isinstance(value, list):
        return {"arrayValue": {"values": list(map(typed, value))}}
    name = {str: "stringValue", int: "intValue", bool: "boolValue", float: "doubleValue"}[type(value)]
    return {name: str(value) if name == "intValue" else value}


def request_of(span, write_id=str):
    def pairs(tags):
        return [{"key": key, "value": typed(value)} for key, value in tags.items()]

    ids = {"traceId": write_id(span["trace"]), "spanId": write_id(span["id"])}
    record = ids | {
        "parentSpanId": write_id(span["parent"]),
        "traceState": "ot=th:8",
        "name": span["name"],
        "kind": span["kind"],
        "startTimeUnixNano": f"{span['start']}000",
        "endTimeUnixNano": f"{end_of(span)}000",
        "attributes": pairs(span["tags"]),
        "status": {"code": 2 * span["failed"]},
        "events": [{"timeUnixNano": "1", "name": "exception", "attributes": pairs({"exception.type": "E"})}],
        "links": [ids | {"attributes": pairs({"why": "self"})}],
    }
    return {"resourceSpans": [{"resource": {"attributes": pairs(span["resource"])}, "scopeSpans": [{"spans": [record]}]}]}


def as_json(count=4):
    return "".join(json.dumps(request_of(span)) + "\n" for span in spans(count))


def bodies(count=4):
    """One OTLP/HTTP body for each span, encoded by protobuf itself."""
    requests = (request_of(span, lambda text: b64encode(bytes.fromhex(text)).decode()) for span in spans(count))
    return [ParseDict(request, ExportTraceServiceRequest()).SerializeToString() for request in requests]


def framed(messages, flag=b""):
    return b"".join(flag + len(message).to_bytes(4) + message for message in messages)


def iso(time_us):
    return f"{datetime.fromtimestamp(time_us // 10**6, UTC):%Y-%m-%dT%H:%M:%S}.{time_us % 10**6:06}Z"


def python_span(span, indent=4):
    context = {"trace_id": f"0x{span['trace']}", "span_id": f"0x{span['id']}", "trace_state": "['{key=ot, value=th:8}']"}
    record = {
        "name": span["name"],
        "context": context,
        "kind": "SpanKind.CLIENT" if span["parent"] else "SpanKind.SERVER",
        "parent_id": f"0x{span['parent']}" if span["parent"] else None,
        "start_time": iso(span["start"]),
        "end_time": iso(end_of(span)),
        "status": {"status_code": "ERROR" if span["failed"] else "UNSET"},
        "attributes": span["tags"],
        "events": [{"name": "exception", "timestamp": iso(span["start"]), "attributes": {"exception.type": "E"}}],
        "links": [{"context": context, "attributes": {"why": "self"}}],
        "resource": {"attributes": span["resource"], "schema_url": ""},
    }
    return json.dumps(record, indent=indent) + "\n"


_NODE_QUERY = r"""'db.system': 'postgresql',
    'db.statement': "SELECT 'a',\n" +
      '  "b" FROM t WHERE x = `}` \\ \xE9',
    retries: 2,
    cached: false,
    cost: 0.5,
    unset: undefined,
    tables: [
      't',
      ... 50 more items
    ]"""
_NODE_PARENT = """{{
    traceId: '{trace}',
    spanId: '{parent}',
    traceState: TraceState {{ _internalState: Map(1) {{ 'ot' => 'th:8' }} }}
  }}"""


def node_span(span):
    tags = _NODE_QUERY if span["parent"] else "'http.route': '/items', 'server.port': 80, 'http.status_code': 200"
    return f"""{{
  resource: {{
    attributes: {span["resource"]!r}
  }},
  instrumentationScope: {{ name: 'x', version: undefined, schemaUrl: undefined }},
  traceId: '{span["trace"]}',
  parentSpanContext: {_NODE_PARENT.format(**span) if span["parent"] else "undefined"},
  traceState: 'ot=th:8',
  name: '{span["name"]}',
  id: '{span["id"]}',
  kind: {span["kind"] - 1},
  timestamp: {span["start"]},
  duration: {end_of(span) - span["start"]},
  attributes: {{
    {tags}
  }},
  status: {{ code: {2 * span["failed"]} }},
  events: [ {{ name: 'exception', attributes: {{ 'exception.type': 'E'... 5 more characters }}, time: [ 1, 2 ] }} ],
  links: [
    {{
      context: {{ traceId: '{span["trace"]}', spanId: '{span["id"]}', traceState: [TraceState] }},
      attributes: {{ why: 'self' }}
    }}
  ]
}}
"""


def go_span(span, indent=None):
    def pairs(tags):
        return [{"Key": key, "Value": {"Type": "", "Value": value}} for key, value in tags.items()]

    context = {"TraceID": span["trace"], "SpanID": span["id"], "TraceState": "ot=th:8"}
    record = {
        "Name": span["name"],
        "SpanContext": context,
        "Parent": {"SpanID": span["parent"] or "0" * 16},
        "SpanKind": span["kind"],
        "StartTime": iso(span["start"]),
        "EndTime": iso(end_of(span)),
        "Attributes": pairs(span["tags"]),
        "Events": [{"Name": "exception"}],
        "Links": [{"SpanContext": context, "Attributes": pairs({"why": "self"})}],
        "Status": {"Code": "Error" if span["failed"] else "Unset"},
        "ChildSpanCount": 0,
        "Resource": pairs(span["resource"]),
    }
    return json.dumps(record, indent=indent, separators=(",", ": " if indent else ":")) + "\n"


def printed(write=python_span, count=4):
    return "".join(map(write, spans(count)))


def assert_same_as_json(content):
    """Assert that the spans and the names for the import report are those of OTLP JSON, and return the remarks."""
    found, wanted = read(content), read(as_json())
    assert found.spans == wanted.spans and found.tool == wanted.tool
    assert (found.inventory.read, found.inventory.unread) == (wanted.inventory.read, wanted.inventory.unread)
    return found.remarks
