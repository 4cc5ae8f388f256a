"""Failed requests are counted and warned about in every format, and their durations are not service time."""

import json
import struct
from io import BytesIO

import numpy as np
import pytest

from simulator.importers import decoding, logs
from simulator.scenarios.mistake import Mistake
from tests.importers.logs.application_lines import js
from tests.importers.logs.failure_logs import FORMATS, JMETER, MS, XML, generic, imported, written
from tests.importers.logs.request_lines import BEGIN_MS, envoy, iso, s
from tests.importers.logs.written import Asked

pytestmark = pytest.mark.slow


def failed(recording: logs.Recording) -> object:
    return logs.provenance(recording)["failed"]


@pytest.mark.parametrize("name", FORMATS)
def test_failures_are_counted_and_are_not_service_time(name):
    recording = imported(written(*FORMATS[name]))
    assert (recording.rows, failed(recording)) == (120, 30)
    assert recording.failures.tolist() == (recording.duration_ns > 8000 * MS).tolist()
    assert recording.demand_ns.max() <= 62 * MS and recording.demand_ns.mean() == pytest.approx(50 * MS, rel=0.1)
    assert any("30 (25 %)" in warning for warning in recording.warnings)
    assert not any("import report" in warning for warning in recording.warnings)
    assert failed(logs.Recording.from_bytes(recording.to_bytes())) == 30


@pytest.mark.parametrize("name", FORMATS)
def test_a_log_without_failures_has_no_warning_about_them(name):
    recording = imported(written(*FORMATS[name], is_bad=lambda _number: False))
    assert not failed(recording) and not any("fail" in warning.lower() or "import report" in warning for warning in recording.warnings)


def test_binary_gatling_log():
    def text(value: str) -> bytes:
        return struct.pack(">i", len(value)) + value.encode() + b"\0" * bool(value)

    data = b"\0" + text("3.13.1") + text("Load") + struct.pack(">q", BEGIN_MS) + text("") + struct.pack(">ii", 0, 0)
    for number, (took, passed) in enumerate([(50, 1), (9000, 0), (50, 1)]):
        data += b"\1" + struct.pack(">ii", 0, 1) + text("home") + struct.pack(">iibi", number, number + took, passed, 2) + text("")
    recording = imported(data)
    assert (recording.failures.tolist(), recording.demand_ns.tolist()) == ([False, True, False], [50 * MS] * 3)


def test_most_or_all_failed_is_the_first_warning():
    most, every = (imported(written(*FORMATS["JMeter, no response"], is_bad=lambda n, least=least: n >= least)) for least in (10, 0))
    assert most.warnings[0].startswith("Most requests in this log failed: 110 of 120.") and most.demand_ns.max() <= 60 * MS
    assert every.warnings[0].startswith("All requests in this log failed (120).") and (every.demand_ns, every.work_is) == (None, "law")


def test_a_failed_request_gets_a_service_time_of_its_own_endpoint():
    def line(r: Asked, bad: bool) -> str:
        slow = r.start % 2
        return js(start=iso(r.start), path="/slow" if slow else "/fast", duration_ms=r.took if bad else 70 if slow else 7, ok=not bad)

    recording = imported(written("", line, count=40))
    times = {(recording.endpoints[number], demand // MS) for number, demand in zip(recording.endpoint, recording.demand_ns, strict=True)}
    assert times == {("/slow", 70), ("/fast", 7)}


def test_a_flag_that_first_appears_late_is_read(monkeypatch):
    monkeypatch.setattr(decoding, "CHUNK", 40_000)
    text = written("", lambda r, bad: js(start=iso(r.start), took_ms=r.took, **{"error": "EOF"} if bad else {}), lambda n: n == 2345, 2400)
    assert np.flatnonzero(imported(text).failures).tolist() == [2345]


def test_status_0_is_no_failure_for_tcp_connections_or_exit_codes():
    tcp = written("", lambda r, _bad: envoy(r).replace('" 200 - ', '" 0 - '))
    assert failed(imported(tcp)) == 0 and not failed(imported(written(*generic("status", 0, 0))))


def test_status_0_of_caddy_is_reported_as_ambiguous():
    text = written("", lambda r, bad: js(ts=r.end / 1000, request={"uri": "/"}, duration=r.took / 1000, status=0 if bad else 200))
    recording = imported(text)
    first = recording.reading.import_report[0]
    assert (failed(recording), first.reason, first.values) == (0, "log_status_0", {"count": 30})


def test_the_mapping_chooses_the_flags():
    text = written(*generic("broken", "", "x"))
    assert (failed(imported(text)), failed(imported(text, {"failed": ["broken"]}))) == (None, 30)
    assert failed(imported(written(*FORMATS["error"]), {"failed": []})) is None
    with pytest.raises(Mistake, match=r"mapping\.failed must be one of"):
        imported(text, {"failed": ["brokn"]})


@pytest.mark.parametrize("labels", [("home-0", "home-1"), ("http://shop/", "http://shop/app.js")])
@pytest.mark.parametrize(("second", "expected"), [("true", [True, False]), ("false", [False, True])])
def test_the_failure_of_a_jmeter_parent_counts_once(labels, second, expected):
    samples = [(0, 90, "home", "false"), (0, 30, labels[0], "true"), (30, 60, labels[1], second)]
    transaction = "Number of samples in transaction : 1"
    rows = [f"{BEGIN_MS + at},{took},{label},200,OK,Users 1-1,text,{ok}\n" for at, took, label, ok in samples]
    table = JMETER + "".join(rows) + f"{BEGIN_MS},95,visit,200,{transaction},Users 1-1,,false\n"
    parent, *inner = (f'<httpSample ts="{BEGIN_MS + at}" t="{took}" lb="{label}" s="{ok}" rm="OK"' for at, took, label, ok in samples)
    xml = f'{XML}{parent}>{"/>".join(inner)}/></httpSample><sample ts="{BEGIN_MS}" t="95" lb="visit" s="false" rm="{transaction}"/>'
    for recording in map(imported, (table, xml)):
        assert (recording.failures.tolist(), recording.duration_ns.tolist()) == (expected, [30 * MS, 60 * MS])
        reasons = {entry.reason: entry.values for entry in recording.reading.import_report}
        assert reasons["log_parents"] == reasons["log_transactions"] == {"count": 1}


def test_a_jmeter_transaction_of_one_request_leaves_that_request():
    rows = "{0},50,home,200,OK,U 1-1,text,true\n{0},50,visit,200,Number of samples in transaction : 1,U 1-1,,true"
    recording = imported(written(JMETER, lambda r, _bad: rows.format(r.start), count=5))
    assert (recording.rows, recording.endpoints) == (5, ("home",))


def test_jmeter_transactions_are_the_requests_if_nothing_else_was_saved():
    recording = imported(written(JMETER, lambda r, _bad: f"{r.start},{r.took},visit,200,Number of samples in transaction : 2,U 1-1,,true"))
    assert (recording.rows, recording.reading.import_report[0].reason) == (120, "log_only_transactions")


def test_jmeter_xml_with_a_binary_response_or_without_samples():
    sample = f'<httpSample ts="{BEGIN_MS}" t="5" lb="logo"><responseData>&#x0;&#x1b;&#xd;</responseData></httpSample>'
    assert imported(XML + sample).rows == 1
    with pytest.raises(Mistake, match="no JMeter samples"):
        imported(f"{XML}</testResults>")


@pytest.mark.parametrize(
    ("rare", "role", "chosen"),
    [({"reqtime": 0.9}, "duration", "apptime"), ({"req": "GET /x"}, "path", "uri"), ({"key": "k"}, "key", None),
     ({"cpu_time": 3}, "demand", None), ({"http_status": 200}, "status", "code")],
)  # fmt: skip
def test_a_field_of_one_line_does_not_displace_a_better_one(rare, role, chosen):
    def line(r: Asked, is_first: bool) -> str:
        return json.dumps((rare if is_first else {}) | {"time": iso(r.start), "uri": "/", "code": 200, "apptime": s(r.start % 50 + 70)})

    recording = imported(written("", line, lambda number: number == 0))
    assert (recording.rows, recording.reading.mapping.get(role)) == (120, chosen)


@pytest.mark.parametrize("more", [{}, {"level": "info"}])
def test_a_duration_of_one_line_is_reported_if_there_is_no_other(more):
    text = written("", lambda r, has: js(time=iso(r.start), status=200, **more, **{"duration_ms": 9} if has else {}), lambda n: n == 3)
    first = logs.provenance(imported(text))["import_report"][0]
    assert (first["field"], first["important"]) == ("duration_ms", True) and "only 1 of 120 requests" in first["note"]


@pytest.mark.parametrize(
    "column", [{"errors": "0.00"}, {"error_code": "0000"}, {"error_code": 200}, {"outcome": "0 errors"}, {"result": "rejected"}], ids=str
)
def test_a_successful_request_is_not_failed_by_a_zero_or_a_business_outcome(column):
    text = "\n".join(js(start=iso(BEGIN_MS + 100 * row), status=200, duration_ms=10 + row % 7, **column) for row in range(50))
    assert logs.provenance(logs.read(BytesIO(text.encode()), "a.log"))["failed"] in (0, None)


def test_the_warning_does_not_quote_a_nested_key():
    text = "\n".join(js(start=iso(BEGIN_MS + 100 * row), duration_ms=10 + row % 7, login_failed={"bob": 2}) for row in range(50))
    warnings = "".join(logs.read(BytesIO(text.encode()), "a.log").warnings)
    assert "login_failed" in warnings and "bob" not in warnings


def summary_of(lines):
    return logs.provenance(logs.read(BytesIO("\n".join(lines).encode()), "a.log"))


def test_a_queue_that_only_grows_is_not_said_to_be_absent():
    found = summary_of(js(start=iso(BEGIN_MS + 50 * row), duration_ms=100 + 60 * row + 7919 * row % 9000) for row in range(500))
    assert found["work_is"] != "response" and found["work"] in found["warnings"]


def test_debug_samples_are_not_requests_and_websockets_are_reported():
    rows = [
        f"{BEGIN_MS + row},5,{label},{status},OK,Users 1-{row},text,true"
        for row, (label, status) in enumerate([("Debug Sampler", 200), ("home", 200), ("chat", 101)])
    ]
    found = summary_of([JMETER.strip(), *rows])
    assert (found["rows"], found["facts"]) == (1, {"upgrades": 1})


def test_ltsv_may_be_separated_by_vertical_bars():
    found = summary_of(f"time:{iso(BEGIN_MS + 100 * row)}|uri:/a|status:200|request_time:0.002" for row in range(9))
    assert (found["format"], found["mean_duration_s"]) == ("ltsv", 0.002)


def test_attempts_that_are_added_up_are_reported():
    times = ("0.007, 0.078" if row == 3 else "0.078" for row in range(9))
    found = summary_of(js(time=iso(BEGIN_MS + 100 * row), status=200, upstream_response_time=text) for row, text in enumerate(times))
    assert found["import_report"][0]["note"].endswith("including the failed ones: 1.")


def test_resources_that_jmeter_fetches_in_parallel_are_all_requests():
    samples = [(0, 900, "home"), (0, 100, "home-0"), (100, 700, "home-1"), (100, 9, "home-2")]
    assert (
        summary_of([JMETER.strip(), *(f"{BEGIN_MS + at},{took},{label},200,OK,U 1-1,text,true" for at, took, label in samples)])["rows"]
        == 3
    )


def test_two_runs_in_one_file_warn():
    found = summary_of(js(start=iso(BEGIN_MS + 100 * row + 10**7 * (row >= 30)), duration_ms=20) for row in range(60))
    assert "One gap takes 99 %" in "".join(found["warnings"])


def test_samples_that_jmeter_wrote_twice_are_reported():
    rows = [f"{BEGIN_MS + 100 * (row // 2)},50,home,200,OK,U 1-1,text,true" for row in range(8)]
    assert "two listeners wrote the file: 4." in summary_of([JMETER.strip(), *rows])["import_report"][0]["note"]


def test_a_saturated_load_test_with_fixed_threads_warns():
    """50 threads, and a server that answers one request every 100 ms."""
    starts = [row if row < 50 else 100 * (row - 49) for row in range(450)]
    found = summary_of(js(start=iso(BEGIN_MS + start), duration_ms=100 * (row + 1) - start) for row, start in enumerate(starts))
    assert found["work_is"] != "response" and found["work"] in found["warnings"]


def test_a_burst_of_slow_requests_in_a_gatling_log_is_read():
    assert summary_of(f"REQUEST\t\thome\t{BEGIN_MS + row}\t{BEGIN_MS + 40_000}\tOK\t " for row in range(100))["rows"] == 100
