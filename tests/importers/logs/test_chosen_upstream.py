"""With a proxy configuration, a log of several upstreams gives only the requests of the chosen one."""

from io import BytesIO

import pytest

from simulator.importers import logs, proxies

pytestmark = pytest.mark.slow

NGINX = """http { upstream api { server 10.0.1.1; server 10.0.1.2:80; } upstream img { server 10.0.2.1; server 10.0.2.9:81 backup; }
server { location / { proxy_pass http://api; } location /img { proxy_pass http://img; } } }"""
HAPROXY = "backend api\n  server s1 10.0.1.1:80\n  server s2 10.0.1.2:80\nbackend img\n  server s1 10.0.2.1:80\n"
LINES = {
    NGINX: '1.1.1.1 - - [01/Mar/2026:10:00:{second:02} +0000] "GET /{name} HTTP/1.1" 200 5 "-" "-" rt=0.0{ms} ua="10.0.{net}.{server}:80"',
    HAPROXY: "1.1.1.1:5 [01/Mar/2026:10:00:{second:02}.100] web {name}/s{server} 0/0/0/{ms}/{ms} 200 5 - - ---- 1/1/1/1/0 0/0 "
    '"GET / HTTP/1.1"',
}
ROWS = [
    {"name": "api", "net": 1, "server": 1, "ms": 70},
    {"name": "img", "net": 2, "server": 1, "ms": 10},
    {"name": "api", "net": 1, "server": 2, "ms": 70},
]


def read(config, upstream, mapping=None, rows=ROWS):
    text = "".join(LINES[config].format(second=second, **row) + "\n" for second in range(50) for row in rows)
    return logs.read(BytesIO(text.encode()), "log", mapping, current=proxies.read(BytesIO(config.encode()), "conf", upstream).current())


@pytest.mark.parametrize("config", [NGINX, HAPROXY], ids=["nginx", "haproxy"])
@pytest.mark.parametrize(("upstream", "count", "ms"), [("api", 100, 70), ("img", 50, 10)])
def test_other_upstreams_are_left_out_and_counted(config, upstream, count, ms):
    recording = read(config, upstream)
    assert recording.duration_ns.tolist() == [ms * 10**6] * count
    assert f"Requests that were left out because they did not go to the chosen upstream: {150 - count}." in recording.warnings
    assert "10.0.2.9" not in repr(logs.Recording.from_bytes(recording.to_bytes()))


def test_the_users_own_choice_of_servers_takes_precedence():
    assert read(HAPROXY, "api", {"only": ["backend=img"]}).rows == 50
    assert read(NGINX, "api", {"only": ["status=200"]}).rows == 100


def test_a_server_that_is_in_no_upstream_stays():
    assert read(NGINX, "api", rows=[*ROWS, {"name": "api", "net": 1, "server": 7, "ms": 70}]).rows == 150


def test_msec_is_preferred_to_whole_seconds():
    line = LINES[NGINX] + " ut=0.050 {epoch}.{ms}7\n"
    for offset, column in ((0, "$msec"), (5, "$time_local")):  # a time in other seconds is not the end of the request
        text = "".join(line.format(second=second, epoch=1772359200 + second + offset, **ROWS[0]) for second in range(50))
        mapping = logs.preview(BytesIO(text.encode()), "log").mapping
        assert (mapping.time, mapping.upstream) == (column, "$upstream_response_time")


def test_what_the_proxy_answered_itself_is_left_out_but_its_refusals_stay():
    own = LINES[NGINX].replace("10.0.{net}.{server}:80", "-")
    lines = [own, LINES[NGINX], own.replace(" 200 ", " 404 "), own.replace(" 200 ", " 503 ")]
    text = "".join(line.format(second=second, **ROWS[0]) + "\n" for second in range(50) for line in lines).encode()
    recording = logs.read(BytesIO(text), "log", current=proxies.read(BytesIO(NGINX.encode()), "conf", "api").current())
    assert sorted(recording.status.tolist()) == [200] * 50 + [503] * 50 and recording.arrival_ns[0] == 0
    assert "Requests that were left out because the proxy answered them itself: 100." in recording.warnings
    assert logs.read(BytesIO(text), "log").rows == 100
