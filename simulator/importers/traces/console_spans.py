"""Converts a span as the console exporter of Python, Node.js or Go prints it to the document that otlp.py reads."""

import re
from collections.abc import Callable

from simulator.importers.traces.fields import dictionaries, dictionary, nanoseconds, scalar, timestamp_ns
from simulator.importers.traces.unread import Inventory

Record = dict[str, object]

_PYTHON_STATE = re.compile(r"\{key=([^,]*+), value=([^}]*+)\}")
_NODE_KINDS = {"1": "server", "2": "client", "3": "producer", "4": "consumer"}
"""The API's numbers, which are one less than OTLP's."""

_ERROR = {"code": 2}


def convert_span(record: Record, inventory: Inventory) -> Record | None:
    """A ResourceSpans document with this span, or None if the record is not a complete span."""
    convert = next((convert for keys, convert in _FORMATS if keys <= record.keys()), None)
    if convert is None:
        return None
    resource, span = convert(record)
    for holder in (span, *dictionaries(span["links"])):
        holder["attributes"] = _keep(holder["attributes"], inventory)
    inventory.add_span(span)
    span.pop("events")
    return {"resource": {"attributes": _keep(resource, inventory)}, "scopeSpans": [{"spans": [span]}]}


def _keep(attributes: object, inventory: Inventory) -> Record:
    """Integers become text, as in OTLP JSON. Node.js prints attributes that are undefined, but does not export them."""
    pairs = dictionary(attributes).items()
    return inventory.kept({key: str(value) if type(value) is int else value for key, value in pairs if value is not None})


def _convert_python(record: Record) -> tuple[object, Record]:
    context, resource = dictionary(record["context"]), dictionary(record["resource"])
    state = _PYTHON_STATE.findall(scalar(context.get("trace_state")))
    return resource.get("attributes", resource), {  # older releases print the attributes alone
        "traceId": context.get("trace_id"),
        "spanId": context.get("span_id"),
        "parentSpanId": record["parent_id"],
        "traceState": ",".join(f"{key}={value}" for key, value in state),
        "name": record["name"],
        "kind": scalar(record["kind"]).removeprefix("SpanKind."),
        "startTimeUnixNano": timestamp_ns(scalar(record["start_time"])),
        "endTimeUnixNano": timestamp_ns(scalar(record["end_time"])),
        "attributes": record["attributes"],
        "status": _ERROR if dictionary(record.get("status")).get("status_code") == "ERROR" else None,
        "events": record.get("events"),
        "links": _convert_links(record.get("links"), "context", "trace_id", "span_id", lambda link: link.get("attributes")),
    }


def _convert_node(record: Record) -> tuple[object, Record]:
    start, duration = nanoseconds(record["timestamp"], 1000), nanoseconds(record["duration"], 1000)
    return dictionary(record.get("resource")).get("attributes"), {
        "traceId": record["traceId"],
        "spanId": record["id"],
        "parentSpanId": dictionary(record.get("parentSpanContext")).get("spanId") or record.get("parentId"),  # SDK 2 and SDK 1
        "traceState": record.get("traceState"),
        "name": record["name"],
        "kind": _NODE_KINDS.get(scalar(record["kind"])),
        "startTimeUnixNano": start,
        "endTimeUnixNano": (start or 0) + (duration or 0),
        "attributes": record["attributes"],
        "status": record.get("status"),
        "events": record.get("events"),
        "links": _convert_links(record.get("links"), "context", "traceId", "spanId", lambda link: link.get("attributes")),
    }


def _convert_go(record: Record) -> tuple[object, Record]:
    context = dictionary(record["SpanContext"])
    return _go_attributes(record.get("Resource")), {
        "traceId": context.get("TraceID"),
        "spanId": context.get("SpanID"),
        "parentSpanId": dictionary(record["Parent"]).get("SpanID"),
        "traceState": context.get("TraceState"),
        "name": record["Name"],
        "kind": record["SpanKind"],
        "startTimeUnixNano": timestamp_ns(scalar(record["StartTime"])),
        "endTimeUnixNano": timestamp_ns(scalar(record["EndTime"])),
        "attributes": _go_attributes(record.get("Attributes")),
        "status": _ERROR if dictionary(record.get("Status")).get("Code") == "Error" else None,
        "events": record.get("Events"),
        "links": _convert_links(
            record.get("Links"), "SpanContext", "TraceID", "SpanID", lambda link: _go_attributes(link.get("Attributes"))
        ),
        "droppedAttributesCount": record.get("DroppedAttributes"),
        "droppedEventsCount": record.get("DroppedEvents"),
        "droppedLinksCount": record.get("DroppedLinks"),
    }


def _go_attributes(pairs: object) -> Record:
    return {scalar(pair.get("Key")): dictionary(pair.get("Value")).get("Value") for pair in dictionaries(pairs)}


def _convert_links(links: object, context_key: str, trace_key: str, span_key: str, attributes: Callable[[Record], object]) -> list[Record]:
    contexts = [(link, dictionary(link.get(context_key))) for link in dictionaries(links)]
    return [
        {"traceId": context.get(trace_key), "spanId": context.get(span_key), "attributes": attributes(link)} for link, context in contexts
    ]


_FORMATS = (
    ({"name", "context", "kind", "parent_id", "start_time", "end_time", "attributes", "resource"}, _convert_python),
    ({"traceId", "name", "id", "kind", "timestamp", "duration", "attributes"}, _convert_node),
    ({"Name", "SpanContext", "Parent", "SpanKind", "StartTime", "EndTime"}, _convert_go),
)
"""The keys that each exporter always prints."""
