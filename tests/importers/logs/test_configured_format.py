"""A log is read with the format string of the configuration that came with it."""

from io import BytesIO

import pytest

from simulator.importers import logs, proxies
from simulator.importers.logs.configured import configured_mapping
from simulator.scenarios.mistake import Mistake

pytestmark = pytest.mark.slow

NGINX = """http { log_format other '$remote_addr $status'; log_format own %s;
upstream shop { server 10.0.0.1:80; server 10.0.0.2:80; } server { location / { proxy_pass http://shop; } } }"""
HAPROXY = "frontend web\n  log-format %s\n  default_backend shop\nbackend shop\n  server s1 10.0.0.1:80\n  server s2 10.0.0.2:80\n"
CASES = {
    "bare": (
        NGINX % """'$upstream_connect_time|$msec|$upstream_addr|' "$request_time|$status" """,
        "0.003|17723592{n:02}.500|10.0.0.{s}:80|0.075|200",
    ),
    "json": (
        NGINX % """escape=json '{"a":"$msec","b":"$upstream_addr","c":$request_time,"latency":$upstream_connect_time}'""",
        '{{"a":"17723592{n:02}.500","b":"10.0.0.{s}:80","c":0.075,"latency":0.003}}',
    ),
    "haproxy": (HAPROXY % '"%ci [%tr] %s %Tc %Ta %ST"', "10.1.1.1 [01/Mar/2026:10:00:{n:02}.500] s{s} 3 75 200"),
    "escaped": (HAPROXY % r"%Ts.%ms\ %Tc\ %Ta\ %s\ %ST", "17723592{n:02}.500 3 75 s{s} 200"),
}


def read(name, mapping=None, configured=True):
    config, line = CASES[name]
    current = proxies.read(BytesIO(config.encode()), "conf").current() if configured else None
    text = "".join(line.format(n=n, s=1 + n % 2) + "\n" for n in range(50))
    return logs.preview(BytesIO(text.encode()), "access.log", mapping, current=current)


@pytest.mark.parametrize("name", CASES)
def test_the_configuration_says_which_field_is_the_duration_and_the_server(name):
    found = read(name)
    assert found.recording.duration_ns.tolist() == [75_000_000] * 50 and found.mapping.server


def test_the_lines_alone_do_not_say_it():
    with pytest.raises(Mistake, match="log-format"):
        read("haproxy", configured=False)


def test_the_users_mapping_takes_precedence():
    assert set(read("haproxy", {"pattern": 'log-format "%ci [%tr] %s %Ta %B %ST"'}).recording.duration_ns.tolist()) == {3_000_000}


def test_a_format_string_that_does_not_match_is_ignored():
    current = proxies.read(BytesIO(CASES["bare"][0].encode()), "conf").current()
    text = "time,duration_ms\n" + "".join(f"{n},40\n" for n in range(50))
    assert set(logs.read(BytesIO(text.encode()), "log.csv", current=current).duration_ns.tolist()) == {40_000_000}


@pytest.mark.parametrize("fields", [("$http_host", "$upstream_addr"), ("$upstream_addr", "$http_host")], ids=["last", "first"])
def test_the_matching_format_string_with_the_most_known_fields_is_used(fields):
    formats = [f"$upstream_connect_time|$msec|{field}|$request_time|$status" for field in fields]
    head = [CASES["bare"][1].format(n=n, s=1 + n % 2) for n in range(10)]
    assert "$upstream_addr" in configured_mapping(None, head, formats).pattern
