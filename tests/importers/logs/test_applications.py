"""Each request counts once, with its own arrival and duration, whatever else the log holds."""

import gzip
import json
from collections import Counter

import numpy as np
import pytest

from simulator.importers import decoding
from simulator.scenarios.mistake import Mistake
from tests.importers.logs.applications import MISLEADING, SEVERAL_LINES, js, quoted
from tests.importers.logs.reading import read, read_case
from tests.importers.logs.written import KINDS, Asked, alb, asked, at, combined, envoy, iso

pytestmark = pytest.mark.slow

MS = 1_000_000
SHAPES = SEVERAL_LINES | MISLEADING


def left_out(found):
    return sum(warning.values["count"] for warning in found.reading.warnings if "left out" in warning)


@pytest.mark.parametrize("name", SHAPES)
def test_requests_are_read_as_they_were_written(name):
    shape, requests = SHAPES[name], asked(7)
    found = read(shape.text(requests))
    assert (len(found.start_ns), found.reading.refused_total) == (60, 0)
    assert sorted((found.duration_ns // MS).tolist()) == sorted(request.took for request in requests)
    assert np.abs((found.start_ns + found.offset_ns) / MS - [request.start for request in requests]).max() <= shape.tick_ms
    if found.upstream_ns is not None:
        assert np.abs(found.duration_ns - found.upstream_ns).max() <= MS
    if shape.statuses:
        assert Counter(found.status.tolist()) == Counter(request.status for request in requests)
    if shape.paths:
        paths = [found.endpoints[number].split(" ")[-1] for number in found.endpoint]
        assert Counter(zip(paths, (found.duration_ns // MS).tolist(), strict=True)) == Counter(
            (request.path.partition("?")[0].replace("4711", "{id}"), request.took) for request in requests
        )
    written = sum(len(shape.lines(request, 0)) for request in requests)
    assert left_out(found) == written - 60 + (300 if name == "a long start" else 0)


@pytest.mark.soak_except(*list(SHAPES)[::12])
@pytest.mark.parametrize("name", SHAPES)
def test_mapping_chunks_and_line_ends_do_not_change_the_result(name, monkeypatch):
    text = SHAPES[name].text(asked(8, 1500))
    found = read(text)
    monkeypatch.setattr(decoding, "CHUNK", 40_000)
    for again in (read(text, json.loads(json.dumps(found.reading.mapping))), read(("\ufeff" + text).replace("\n", "\r\n"))):
        assert again.start_ns.tolist() == found.start_ns.tolist() and len(found.start_ns) == 1500
        assert (again.endpoints, again.reading.warnings) == (found.endpoints, found.reading.warnings)


@pytest.mark.parametrize(
    "name",
    [
        "app-mixed.jsonl",
        "fastify-pino.jsonl",
        "lambda-json.jsonl",
        "lambda-cloudwatch-export.csv",
        "istio-sidecar.log",
        "kong.jsonl",
        "gcp-load-balancer.jsonl",
        "heroku-router.log",
        "azure-app-gateway.jsonl",
        "tomcat9-ms.log",
        "lograge-fast.jsonl",
        "rails.log",
        "traefik-no-server.log",
        "caddy-compose-prefix.log",
        "nginx-ltsv.log",
        "lambda-report.log",
    ],
)
def test_reported_files_hold_sixty_requests(name):
    found = read_case(f"imports/{name}")
    assert (len(found.start_ns), found.reading.refused_total) == (60, 0)
    assert found.duration_ns.mean() / MS == pytest.approx(7.65 if "lograge" in name else 76.4, rel=0.003)
    assert found.start_ns[-1] / 1e9 == pytest.approx(12.4, abs=1 if found.reading.tick_ns else 0.1)


@pytest.mark.proof_rows("9000")
@pytest.mark.parametrize("count", [60, 9000])
def test_jmeter_sub_results_replace_their_parent(count):
    rows = []
    for number, request in enumerate(asked(1, count)):
        parts = [(request.start, request.took + 5, "home"), (request.start, 5, "home-0"), (request.start + 5, request.took, "home-1")]
        rows += [(number // 2, place, quoted(*part, 200, "OK", f"Users 1-{number % 2}")) for place, part in enumerate(parts)]
    found = read("timeStamp,elapsed,label,responseCode,responseMessage,threadName\n" + "".join(f"{row[2]}\n" for row in sorted(rows)))
    assert (len(found.start_ns), left_out(found), sorted(found.endpoints)) == (2 * count, count, ["home-0", "home-1"])


def test_repeated_request_ids_without_a_distinguishing_column_are_reported():
    found = read(
        "".join(js(time=iso(r.end), request_id=f"r{n // 2}", status=200, duration_ms=r.took) + "\n" for n, r in enumerate(asked(1)))
    )
    assert any("30 of the first 60 requests repeat" in warning for warning in found.reading.warnings)


def test_an_occasional_request_without_a_duration_is_kept_and_reported():
    found = read(
        "".join(
            js(time=iso(r.end), msg="request", status=r.status, duration_ms=r.took if n % 20 else None) + "\n"
            for n, r in enumerate(asked(1))
        )
    )
    assert len(found.start_ns) == 60 and "Requests without a duration: 3." in found.reading.warnings


def test_a_header_in_a_gzip_member_of_its_own():
    header, rows = KINDS["CSV"].text(asked(1)).encode().split(b"\n", 1)
    assert len(read(gzip.compress(header + b"\n") + gzip.compress(rows)).start_ns) == 60


def test_alb_timeouts_arrive_when_they_were_created():
    timeout = Asked(asked(1)[0].start - 1000, 60_000, 504, "GET", "/slow")
    found = read(KINDS["AWS ALB"].text(asked(1)) + alb(timeout).replace("0.000 60.000 0.000 504 504", "-1 -1 -1 504 -") + "\n")
    assert (found.offset_ns, found.duration_ns[0], found.upstream_ns[0]) == (timeout.start * MS, 60_000 * MS, 60_000 * MS)


@pytest.mark.parametrize(
    ("variable", "written"), [("%{end:msec}t", str), ("%{end:%Y-%m-%dT%H:%M:%S}t.%{end:msec_frac}t", lambda ms: iso(ms)[:-1])]
)
def test_apache_end_timestamps_are_ends(variable, written):
    found = read("".join(f"{written(r.end)} {r.took}\n" for r in asked(1)), {"format": "pattern", "pattern": f"{variable} %{{ms}}T"})
    assert ((found.start_ns + found.offset_ns) // MS).tolist() == [request.start for request in asked(1)]


def test_envoy_header_names_are_case_insensitive():
    pattern = (
        '[%START_TIME%] "%REQ(:method)% %REQ(x-envoy-original-path?:path)% %PROTOCOL%" %RESPONSE_CODE% %RESPONSE_FLAGS% '
        "%BYTES_RECEIVED% %BYTES_SENT% %DURATION% %RESP(x-envoy-upstream-service-time)%"
    )
    found = read("".join(envoy(request) + "\n" for request in asked(1)), {"format": "pattern", "pattern": pattern})
    assert "GET /checkout" in found.endpoints and (found.duration_ns - found.upstream_ns == MS).all()


def test_dated_lines_without_requests_are_refused_for_that_reason_or_doubted():
    alike = read("".join(f"{iso(request.start)} INFO job done\n" for request in asked(1)))
    assert any("every line counts as a request" in warning for warning in alike.reading.warnings)
    with pytest.raises(Mistake, match="have timestamps, but"):
        read("".join(f"{at(r.start, '%b %d %H:%M:%S')} host cron[7]: {'again ' * (n % 7)}done\n" for n, r in enumerate(asked(1))))


@pytest.mark.parametrize(
    ("conditions", "kept"),
    [
        (["status=2*"], lambda r: r.status == 200),
        (["request=*page=2*"], lambda r: "page=2" in r.path),
        (["Request != * /checkout *", "status!=404"], lambda r: r.path != "/checkout" and r.status != 404),
    ],
)
def test_conditions_select_rows(conditions, kept):
    found = read("".join(combined(r.end, r) + "\n" for r in asked(1)), {"format": "combined", "time": "time", "only": conditions})
    assert len(found.start_ns) == sum(map(kept, asked(1))) == 60 - left_out(found)


@pytest.mark.parametrize(("condition", "message"), [("host=a", "file's columns"), ("status", "must be"), ("status=9", "none of")])
def test_a_wrong_condition_is_named(condition, message):
    with pytest.raises(Mistake, match=message) as error:
        read("".join(combined(r.end, r) + "\n" for r in asked(1)), {"format": "combined", "time": "time", "only": [condition]})
    assert error.value.field == "mapping.only"
