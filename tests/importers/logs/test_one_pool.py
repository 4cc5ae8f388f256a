"""A replay has the requests of one pool: no cache hits, and no verdict if the log may mix several pools."""

import json
from io import BytesIO

import pytest

import distviz
from simulator.importers import logs, proxies

pytestmark = pytest.mark.slow

ONE_SITE = "a.example, b.example {\n\treverse_proxy 10.0.0.1:80 10.0.0.2:80\n}\n"
TWO_SITES = "a.example {\n\treverse_proxy 10.0.0.1:80 10.0.0.2:80\n}\nb.example {\n\treverse_proxy 10.0.1.1:80\n}\n"
HOSTS = [{"host": "a.example"}, {"host": "b.example:443"}]
BACKENDS = '1.1.1.1:5 [01/Mar/2026:10:00:{second:02}.100] web {server} 0/0/0/9/9 200 5 - - ---- 1/1/1/1/0 0/0 "GET / HTTP/1.1"\n'
QUICK = {"tests": ["none"], "seeds": 2, "jobs": 1}


def write(kinds):
    """120 rows, which have the fields of `kinds` in turn."""
    rows = ({"time": 1_800_000_000 + at / 4, "duration_ms": 10 + at % 7, "status": 200} | kinds[at % len(kinds)] for at in range(120))
    return "".join(json.dumps(row) + "\n" for row in rows)


def read(text, only=None, config=None, upstream=None):
    current = config and proxies.read(BytesIO(config.encode()), "file", upstream).current()
    return logs.read(BytesIO(text.encode()), "log", only and {"only": only}, current=current)


@pytest.mark.parametrize(
    ("column", "hit", "other"),
    [
        ("upstream_cache_status", "HIT", "MISS"),
        ("upstream_cache_status", "STALE", "REVALIDATED"),
        ("x-edge-result-type", "Hit", "RefreshHit"),
        ("httpRequest.cacheHit", True, False),
    ],
)
def test_cache_hits_are_left_out(column, hit, other):
    log = read(write([{column: other}, {column: hit}, {column: hit}]))
    assert log.rows == 40
    assert [(entry.reason, entry.values) for entry in log.reading.import_report if entry.field == column] == [
        ("log_cache_hits", {"count": 80})
    ]


@pytest.mark.parametrize(
    "hit",
    [
        {"cache": "HIT", "upstream_addr": "10.0.0.1:80"},
        {"cache": "HIT", "upstream_response_time": 0.01},
        {"cache": "HIT", "level": "info"},
        {"upstream_http_x_cache": "HIT"},
    ],
)
def test_a_hit_in_or_behind_a_server_stays(hit):
    assert read(write([hit])).rows == 120


def test_a_log_of_hits_alone_is_that_of_the_caches():
    assert read(write([{"cache": "HIT"}])).rows == 120


@pytest.mark.parametrize("column", ["host", "http_host", "request.host", "authority", "url"])
def test_several_hosts_are_mixed_until_a_condition_lists_those_of_the_pool(column):
    text = write([{column: f"https://{row['host']}/" if column == "url" else row["host"]} for row in HOSTS])
    assert read(text).is_mixed and logs.Recording.from_bytes(read(text).to_bytes()).is_mixed
    selected, whole = read(text, ["host=b.example"]), read(text, ["host=*"])
    assert (selected.rows, selected.is_mixed, whole.rows, whole.is_mixed) == (60, False, 120, False)
    assert read(text, ["host!=c.example"]).is_mixed


@pytest.mark.parametrize(
    ("kinds", "is_mixed"),
    [
        ([{"host": "a.example"}, {"host": "www.a.example"}, {"host": "203.0.113.7"}], False),
        ([{"host": "a.example"}] * 20 + [{"host": "scanner.example"}], False),
        ([row | {"level": "info"} for row in HOSTS], True),
        ([row | {"http_host": "a.example"} for row in HOSTS], False),
        ([{"host": "web1", "url": f"https://{row['host']}/"} for row in HOSTS], True),
        ([row | {"upstream_addr": f"10.0.0.{server}:80"} for row in HOSTS for server in (1, 2)], False),
        ([row | {"upstream_addr": f"10.0.0.{server}:80"} for server, row in enumerate(HOSTS)], True),
    ],
    ids=["aliases", "a rare host", "sites or machines", "machines beside one site", "one machine", "shared servers", "separate servers"],
)
def test_the_log_may_show_that_its_hosts_share_a_pool(kinds, is_mixed):
    assert read(write(kinds)).is_mixed == is_mixed


def write_csv():
    return "time,host,status,duration_ms\n" + "".join(
        ",".join(str(row[name]) for name in ("time", "host", "status", "duration_ms")) + "\n"
        for row in map(json.loads, write(HOSTS).splitlines())
    )


def test_the_host_column_of_a_table_counts_unless_it_is_mapped_to_something_else():
    assert read(write_csv()).is_mixed and read(write_csv(), ["host=b.example"]).rows == 60
    assert not logs.read(BytesIO(write_csv().encode()), "log", {"client": "host"}).is_mixed


def test_the_configuration_may_show_it_too():
    assert not read(write(HOSTS), config=ONE_SITE).is_mixed
    assert read(write(HOSTS), config=TWO_SITES, upstream="10.0.0.1:80").is_mixed


def test_the_configured_servers_show_which_backend_is_meant():
    config = "http: {services: {app: {loadBalancer: {servers: [{url: 'http://10.0.0.1:80'}, {url: 'http://10.0.0.2:80'}]}}}}"
    routes = [("app@file", "10.0.0.1:80"), ("app@file", "10.0.0.7:80"), ("admin@file", "10.0.1.1:80")] * 20
    common = {"Duration": 9_000_000, "DownstreamStatus": 200, "RequestMethod": "GET", "RequestPath": "/", "RouterName": "web"}
    rows = (
        common | {"StartUTC": f"2026-03-01T10:00:{second:02}.1Z", "ServiceName": backend, "ServiceAddr": server}
        for second, (backend, server) in enumerate(routes)
    )
    text = "".join(json.dumps(row) + "\n" for row in rows)
    log = read(text, config=config)
    assert (log.rows, log.is_mixed, read(text).is_mixed) == (40, False, True)


@pytest.mark.parametrize(("other", "is_mixed"), [("img/s1", True), ("web/<NOSRV>", False)])
def test_only_backends_with_servers_are_pools(other, is_mixed):
    text = "".join(BACKENDS.format(second=second, server=server) for second in range(30) for server in ("api/s1", other))
    assert read(text).is_mixed == is_mixed and not read(text, ["backend=api"]).is_mixed


@pytest.mark.parametrize(("kinds", "wrong_load"), [(HOSTS, "mixed"), ([{"sample_rate": 10}], "sampled")])
def test_the_wrong_load_gets_no_verdict_anywhere(kinds, wrong_load, tmp_path):
    (tmp_path / "access.log").write_text(write(kinds))
    scenario = distviz.load_scenario(distviz.read_log(tmp_path / "access.log"))
    assert distviz.stress(scenario, **QUICK).passed is None and distviz.fix(scenario, **QUICK).passed is None
    run = distviz.simulate(scenario)
    assert run.summary["prediction"]["wrong_load"] == wrong_load
    assert [finding.kind for finding in run.report.findings] == ["no_prediction"]


@pytest.mark.parametrize("strategy", [None, "power_of_two"])
def test_a_stress_test_names_a_guessed_strategy(strategy, tmp_path):
    (tmp_path / "log.jsonl").write_text(write([{}]))
    report = distviz.stress(distviz.load_scenario(distviz.read_log(tmp_path / "log.jsonl", strategy=strategy)), **QUICK).report
    assert ("guessed" in report.headline) == any("your strategy" in text for text in report.assumptions) == (strategy is None)
