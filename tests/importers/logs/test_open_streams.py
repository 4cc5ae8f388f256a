"""WebSockets and event streams are counted, but are not replayed as work."""

import json
from dataclasses import replace
from io import BytesIO

import pytest

from simulator.engine.clock import S
from simulator.importers import logs
from simulator.importers.logs import Recording
from simulator.importers.report.log_reasons import WEBSOCKETS
from simulator.scenarios.import_report import ImportEntry
from simulator.scenarios.mistake import Mistake, Phrase

pytestmark = pytest.mark.slow

REQUESTS = "time,duration_ms,status\n" + "".join(f"{at}.5,{10 + at},200\n" for at in range(1, 30))


def imported(text: str) -> Recording:
    return logs.read(BytesIO(text.encode()), "log")


def caddy_line(at: int, duration_s: float, method: str, content_type: str | None) -> str:
    line = {"ts": 1797240600.5 + at, "request": {"method": method, "uri": "/a"}, "duration": duration_s, "status": 200}
    return json.dumps(line | {"resp_headers": {"Content-Type": [content_type]} if content_type else {}}) + "\n"


def test_websockets_change_neither_arrivals_nor_work():
    recording = imported(REQUESTS + "0.1,25000,101\n3.1,20000,101\n")
    assert recording.digest == imported(REQUESTS).digest
    assert recording.upgrades == Recording.from_bytes(recording.to_bytes()).upgrades == 2
    assert [entry.values for entry in recording.reading.import_report if entry.reason == "log_websockets"] == [{"count": 2}]
    assert Phrase(WEBSOCKETS, count=2) in recording.warnings


def test_traefik_logs_a_websocket_with_status_0():
    rows = [("GET", 200), ("GET", 0), ("POST", 0)]
    lines = (
        {"StartUTC": f"2026-12-14T09:30:0{at}Z", "Duration": 10**7, "DownstreamStatus": status, "RequestMethod": method}
        for at, (method, status) in enumerate(rows)
    )
    recording = imported("\n".join(map(json.dumps, lines)))
    assert (recording.upgrades, recording.failures.tolist()) == (1, [False, True])


def test_subscription_is_left_out_but_a_streamed_response_to_a_post_is_work():
    usual = "".join(caddy_line(at, 0.01, "GET", None) for at in range(1200))
    streams = caddy_line(1200, 600, "GET", "text/event-stream; charset=utf-8") + caddy_line(1201, 4, "POST", "text/event-stream")
    recording = imported(usual + streams)
    assert (recording.rows, recording.event_streams, recording.upgrades, recording.duration_ns.max()) == (1201, 1, 0, 4 * S)


def test_content_type_in_a_table():
    recording = imported("time,duration_ms,method,sent_http_content_type\n0,5,GET,text/html\n1,9000,GET,text/event-stream\n")
    assert (recording.rows, recording.event_streams) == (1, 1)


def test_log_of_websockets_alone_is_rejected():
    with pytest.raises(Mistake) as error:
        imported("time,duration_ms,status\n0,5000,101\n1,5000,101\n")
    assert error.value.field == "file"


def test_recording_of_an_earlier_version_has_the_count_in_its_import_report():
    recording = imported(REQUESTS)
    entry = ImportEntry(field="status", status="approximated", reason="log_upgrades", values={"count": 3})
    earlier = replace(recording, reading=replace(recording.reading, import_report=[entry]))
    assert Recording.from_bytes(earlier.to_bytes()).upgrades == 3
