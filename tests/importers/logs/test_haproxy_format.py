"""HAProxy's log-format. haproxy_formats.json holds the same eight keep-alive requests as HAProxy 2.6.12 logged them in each format."""

import json
from io import BytesIO
from pathlib import Path

import numpy as np
import pytest

from simulator.importers import logs
from simulator.importers.logs.haproxy_format import is_haproxy
from simulator.importers.logs.log import read_requests
from simulator.importers.logs.proposal import agreed
from simulator.importers.logs.source import Source
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings.requests import Requests
from tests.importers.logs.proxy_logs import Setup, haproxy_log, nginx_log, serve, traffic

pytestmark = pytest.mark.slow

REAL = json.loads(Path(__file__).with_name("haproxy_formats.json").read_text())
HTTP = REAL["http"]["format"]
SYSLOG = "Dec 27 10:38:28 lb1 haproxy[7]: "
PREFIXES = [
    "",
    SYSLOG,
    "<134>Dec 27 10:38:28 haproxy[7]: ",
    "<134>1 2026-12-27T10:38:28.1+00:00 lb1 haproxy 7 - - ",
    "<6>",
    "2026-12-27T10:38:28.123456+00:00 lb1 haproxy[7]: ",
]
APACHE = '10.0.0.1 [27/Dec/2026:10:38:28 +0000] "GET / HTTP/1.1" 200 5 1\n'


def text(name: str, prefix: str = "") -> str:
    return "".join(f"{prefix}{line}\n" for line in REAL[name]["lines"])


def read(log: str, **mapping: object) -> Requests:
    source = Source(BytesIO(log.encode()), logs.Limits())
    return read_requests(source, agreed(mapping, source.head))


def facts(log: Requests) -> list[object]:
    columns = (log.start_ns, log.duration_ns, log.upstream_ns, log.queued_ns, log.attempts, log.status, log.key)
    servers = [log.server.tolist().index(number) for number in log.server]
    return [log.offset_ns, log.endpoints, log.reading.refused_total, servers, *(np.asarray(column).tolist() for column in columns)]


@pytest.mark.parametrize(
    ("name", "prefix"), [*((name, SYSLOG) for name in REAL if name not in ("clf", "http")), *(("http", prefix) for prefix in PREFIXES)]
)
def test_a_custom_format_gives_the_same_requests_as_the_default(name, prefix):
    found = read(text(name, prefix), pattern=REAL[name]["format"])
    assert facts(found) == facts(read(text("http")))
    assert not found.reading.warnings


@pytest.mark.parametrize(
    "pattern",
    [
        f'log-format "{HTTP}"  # default',
        f"  log-format '{HTTP}'\n",
        f'"{HTTP}"',
        "log-format " + HTTP.replace(" ", "\\ "),
        HTTP.replace(" ", "\\ "),
        HTTP.replace("%{+Q}r", '"%r"'),
        'log-format "' + HTTP.replace("%{+Q}r", '\\"%r\\"') + '"',
        'log-format "${HAPROXY_HTTP_LOG_FMT} %[fc_err]/%[var(txn.a),regsub([ab],c)]"',
        "$HAPROXY_HTTPS_LOG_FMT",
        REAL["https"]["format"].replace("%ft", "${NAME}"),
    ],
)
def test_the_syntax_of_the_configuration_file(pattern):
    assert facts(read(text("https"), pattern=pattern)) == facts(read(text("http")))


def test_the_fit_equals_that_of_the_default_format():
    log, current = haproxy_log(serve(traffic(600, 15, 1, "lognormal"), Setup(3))), logs.CurrentSetup(workers=1)
    default, custom = (logs.read(BytesIO(log), "a.log", mapping, current=current) for mapping in (None, {"pattern": HTTP}))
    assert custom.work_is == "reconstructed" and custom.fitted == default.fitted and custom.key == default.key


@pytest.mark.parametrize("name", ["http", "bare"])
@pytest.mark.parametrize("client", ["10.1.2.3", "2001:db8::1:2"])
def test_the_source_hash_uses_only_the_client_address(name, client):
    mapping = {"pattern": REAL[name]["format"]} if name != "http" else {}
    found = read(text(name, SYSLOG).replace("127.0.0.1", client), hash="haproxy_source", **mapping)
    assert set(found.hashed & 0xFFFFFFFF) == {0x0A010203 if "." in client else 0x20010DB8 ^ 0x00010002}


def test_one_backend_can_be_selected():
    assert len(read(text("kv").replace("pool", "api", 3), pattern=REAL["kv"]["format"], only=["%b/%s=api/*"]).start_ns) == 3


@pytest.mark.parametrize(
    "pattern",
    [
        '%h %l %u %t "%r" %>s %b %Dus %Ts',
        '%t "%r" %s %b %Ts',
        "%{%d/%b/%Y:%H:%M:%S}t %{ms}Tms",
        'LogFormat "%t %ms"',
        "[%START_TIME%] %DURATION%ms",
        "$time_local ${request_time}s 100%",
    ],
)
def test_other_formats_are_not_haproxy(pattern):
    assert not is_haproxy(pattern)


def test_variables_that_both_have_are_apache_if_the_lines_are():
    assert read(APACHE.partition(" ")[2], pattern='%t "%r" %s %b %T').status.tolist() == [200]
    log = "27/Dec/2026:10:38:28.077 pool s0 GET / HTTP/1.1\n"
    with pytest.raises(Mistake, match="both Apache and HAProxy"):
        read(log, pattern="%t %b %s %r")
    assert read(log, pattern='log-format "%t %b %s %r"').servers == ["pool/s0"]


@pytest.mark.parametrize(
    ("pattern", "message"),
    [
        ('%h [%tr] "%r" %ST', "HAProxy's %tr, but also %h"),
        ('log-format "%tr %Tx"', "%Tx, which is not"),
        ('log-format "%{+json}o %(time)tr"', "json}o, which is not"),
        ('%ci [%tr] "%r" %ST %B %Ta', "none of the first lines"),
        ('%ci [%[date]] "%r" %ST %B %Ta', "no timestamp"),
    ],
)
def test_errors_name_their_cause(pattern, message):
    with pytest.raises(Mistake, match=message):
        read(APACHE, pattern=pattern)


@pytest.mark.parametrize(
    ("name", "prefix"),
    [
        *((name, prefix) for name in ("seven", "swapped", "quoted", "kv", "parts", "bare", "json") for prefix in ("", SYSLOG)),
        ("epoch", SYSLOG),
        ("gmt", SYSLOG),
    ],
)
def test_a_custom_log_without_a_pattern_is_rejected(name, prefix):
    with pytest.raises(Mistake, match="Pass the log-format") as caught:
        read(text(name, prefix))
    assert caught.value.field == "mapping.pattern"


def test_the_clf_format_is_detected():
    found, default = read(text("clf", SYSLOG)), read(text("http"))
    assert sorted(found.duration_ns) == sorted(default.duration_ns) and found.servers == default.servers


def test_idle_time_that_cannot_be_removed_gets_a_warning():
    assert "%Tq" in read(text("old")).reading.warnings[0]
    assert "keep-alive" in read(text("old"), pattern=REAL["old"]["format"].replace("%Tq", "%pid")).reading.warnings[0]


def test_whole_seconds_are_spread_with_a_pasted_format():
    log = nginx_log(serve(traffic(300, 15, 1, "lognormal"), Setup(3))).decode()
    pattern = '$remote_addr - - [$time_local] "$request" $status $size "$referer" "$agent" rt=$request_time'
    assert np.array_equal(read(log, pattern=pattern).start_ns, read(log).start_ns)
    assert not read(log, pattern=pattern, spread=False).reading.tick_ns


@pytest.mark.parametrize(("zeros", "warned"), [(2, False), (10, True)])
def test_zero_service_times_get_a_warning_only_if_they_are_common(zeros, warned):
    log = "time,service_ms\n" + "".join(f"{at}.5,{0 if at < zeros else at}\n" for at in range(100))
    recording = logs.read(BytesIO(log.encode()), "a.csv", {"format": "csv", "time": "time", "demand": "service_ms"})
    assert any("zero service time" in warning for warning in recording.warnings) == warned
