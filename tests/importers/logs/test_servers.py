"""The upstream server, attempts, queueing time and hash of each request, and logs that mix backends."""

import gzip
import re
import zlib
from collections import Counter

import numpy as np
import pytest

from simulator.importers.logs.hashes import CRC32, HAPROXY, IP_HASH, hashes
from simulator.scenarios.mistake import Mistake
from tests.importers.logs.applications import MISLEADING, js, quoted, server
from tests.importers.logs.reading import read, shared
from tests.importers.logs.written import KINDS, alb, asked, combined, elb, envoy, haproxy, iso, s, text_of

pytestmark = pytest.mark.slow

MS = 1_000_000
WRITERS = {
    "NGINX": lambda r, n: f'{combined(r.end, r)} rt={s(r.took)} ua="{server(n)}" urt="{s(r.took)}"',
    "NGINX without keys": lambda r, n: f"{combined(r.end, r)} {s(r.took)} {server(n)} 200",
    "NGINX JSON": lambda r, n: js(time_iso8601=iso(r.end), server_addr="10.0.0.1", request_time=s(r.took), upstream_addr=server(n)),
    "ingress-nginx": lambda r, n: f"{combined(r.end, r)} 301 {s(r.took)} [web] [] {server(n)} 512 {s(r.took)} 200 8f3c",
    "Envoy": lambda r, n: envoy(r).replace("10.0.0.7:8080", server(n)),
    "Envoy JSON": lambda r, n: js(start_time=iso(r.start), duration=r.took, response_code=200, upstream_host=server(n)),
    "ALB": lambda r, n: alb(r).replace("10.1.0.2:80", server(n)),
    "ELB": lambda r, n: elb(r).replace("10.1.0.2:80", server(n)),
    "Traefik": lambda r, n: f'{combined(r.start, r)} 2 "Host(`a`) && Path(`/`)" "http://{server(n)}" {r.took}ms',
    "Traefik JSON": lambda r, n: js(StartUTC=iso(r.start), Duration=r.took * MS, DownstreamStatus=200, ServiceAddr=server(n)),
    "Kong": lambda r, n: MISLEADING["Kong"].lines(r, n)[0][1],
    "Azure": lambda r, n: MISLEADING["Azure Application Gateway"].lines(r, n)[0][1],
    "application": lambda r, n: js(time=iso(r.end), msg="done", hostname=server(n), status=200, duration_ms=r.took),
    "CSV": lambda r, n: "start,server,duration_ms\n" * (n == 0) + quoted(iso(r.start), server(n), r.took),
}


@pytest.mark.parametrize("name", WRITERS)
def test_each_request_keeps_its_server_and_line(name):
    found, first = read(text_of(WRITERS[name])), 2 if name == "CSV" else 1
    assert found.servers == [server(0), server(1), server(2)] and (found.attempts == 1).all()
    rows = zip(found.line.tolist(), found.server.tolist(), (found.duration_ns // MS).tolist(), strict=True)
    assert sorted(rows) == [(first + number, number % 3, request.took) for number, request in enumerate(asked(1))]


def test_nginx_retries_and_requests_without_a_server():
    logged = ["10.0.0.10:80", "10.0.0.10:80, 10.0.0.2:80", "pool", "-", "10.0.0.2:80, pool", "10.0.0.2:80 : unix:/run/app.sock"]
    found = read(text_of(lambda r, n: f'{combined(r.end, r)} rt={s(r.took)} ua="{logged[n % 6]}"'))
    order = np.argsort(found.line)[:6]
    assert found.servers == ["unix:/run/app.sock", "10.0.0.2:80", "10.0.0.10:80"]
    assert (found.server[order].tolist(), found.attempts[order].tolist()) == ([2, 1, -1, -1, -1, 0], [1, 2, 0, 0, 1, 2])
    ends_ms = (found.start_ns + found.duration_ns + found.offset_ns)[np.argsort(found.line)] // MS
    assert (ends_ms // 1000 * 1000).tolist() == [r.end // 1000 * 1000 for r in asked(1)]


def test_haproxy_retries_and_queueing():
    queues, retries = ["app/b 0/0/", "app/a 0/7/", "app/<NOSRV> 0/-1/", "app/b 0/0/"], ["0", "+1", "0", "3"]
    found = read(text_of(lambda r, n: haproxy(r).replace("app/app1 0/0/", queues[n % 4]).replace("0 0/0 {", f"{retries[n % 4]} 0/0 {{")))
    order = np.argsort(found.line)[:4]
    assert (found.servers, found.server[order].tolist()) == (["app/a", "app/b"], [1, 0, -1, 1])
    assert found.attempts[order].tolist() == [1, 2, 0, 4]
    assert found.queued_ns[order].tolist() == [0, 7 * MS, -1, 0]


def test_a_log_without_servers_has_no_further_columns():
    found = read(KINDS["NGINX with both times"].text(asked(1)))
    assert all(column is None for column in (found.server, found.attempts, found.line, found.queued_ns, found.hashed))


@pytest.mark.parametrize(
    ("write", "condition"),
    [
        (lambda r, n: haproxy(r).replace("app/app1", f"{'api' if n % 4 else 'web'}/s{n % 3}"), "$backend=web/*"),
        (lambda r, n: WRITERS["ingress-nginx"](r, n).replace("[web]", "[api]" if n % 4 else "[web]"), "$proxy_upstream_name=web"),
        (lambda r, n: js(time=iso(r.end), upstream_name="api" if n % 4 else "web", upstream_addr=server(n)), "upstream_name=web"),
        (lambda r, n: f'{combined(r.start, r)} 2 "{"api" if n % 4 else "web"}@docker" "{server(n)}" {r.took}ms', "backend=web@docker"),
    ],
)
def test_mixed_backends_are_reported_and_can_be_selected(write, condition):
    found = read(text_of(write))
    (warning,) = [warning for warning in found.reading.warnings if "mixes 2 backends" in warning]
    assert "75%" in warning and "backend=NAME" in warning and "api" not in warning
    selected = read(text_of(write), found.reading.mapping | {"only": [condition]})
    assert len(selected.start_ns) == 15 and not any("backends" in warning for warning in selected.reading.warnings)


@pytest.mark.parametrize("separate", [False, True])
def test_backends_are_inferred_from_the_servers_of_each_endpoint(separate):
    found = read(text_of(lambda r, n: WRITERS["NGINX"](r, n).replace("10.1.", "10.2." if separate and r.path == "/" else "10.1."), 400))
    assert any("2 separate groups" in warning for warning in found.reading.warnings) == separate


def sdbm(key):
    value = 0
    for byte in key:
        value = (byte + (value << 6) + (value << 16) - value) % 2**32
    return value


@pytest.mark.parametrize(
    ("name", "text", "family", "value"),
    [
        ("nginx_uri", "GET http://shop/a%20b?x=\\x22 HTTP/1.1", CRC32, zlib.crc32(b'/a%20b?x="')),
        ("nginx_path", "GET /a//c/../%62/?x=1 HTTP/2.0", CRC32, zlib.crc32(b"/a/b/")),
        ("nginx_address", "10.1.2.3:80", CRC32, zlib.crc32(b"10.1.2.3")),
        ("nginx_binary_address", "::1", CRC32, zlib.crc32(bytes(15) + b"\1")),
        ("nginx_ip_hash", "10.1.2.3", IP_HASH, (((89 * 113 + 10) * 113 + 1) * 113 + 2) % 6271 + 6271 * 3),
        ("haproxy_uri", "GET /caf#C3#A9/menu?x=1 HTTP/1.1", HAPROXY, sdbm("/café/menu".encode())),
        ("haproxy_uri_whole", "/item/7?x=1", HAPROXY, sdbm(b"/item/7?x=1")),
        ("haproxy_source", "10.1.2.3:4711", HAPROXY, 0x0A010203),
        ("haproxy_source", "2001:db8::1:4711", HAPROXY, 0x20010DB9),
    ],
)
def test_hashes_follow_the_proxies(name, text, family, value):
    assert hashes(name, ["", text, "-", text])[1::2].tolist() == [family << 32 | value] * 2


def test_a_hash_needs_its_column():
    with pytest.raises(Mistake) as error:
        read("t\n1\n2\n", {"format": "csv", "time": "t", "hash": "nginx_ip_hash"})
    assert error.value.field == "mapping.client"


def test_hashes_predict_the_servers_that_nginx_chose():
    text = gzip.decompress(shared("real/data/a8-nginx-hash/access.log.gz")).decode()
    found = read(text, read(text).reading.mapping | {"hash": "nginx_uri"})
    ring = {}
    for address in re.findall(r"server (127\S+)", shared("real/data/a8-nginx-hash/nginx.conf").decode()):
        point = 0
        for _number in range(160):
            point = zlib.crc32(address.replace(":", "\0").encode() + point.to_bytes(4, "little"))
            ring[point] = found.servers.index(address)
    points = sorted(ring)
    chosen = np.array([ring[point] for point in points])[np.searchsorted(points, found.hashed % 2**32) % len(points)]
    missed = Counter(chosen[chosen != found.server].tolist())
    assert len(missed) == 1 and missed.total() < 0.1 * len(chosen)  # only the keys of the server that was down
