"""A log that comes with a configuration is split into pools and routes, by the proxy's rules and the log's own facts."""

import re
from collections import Counter

import pytest

from simulator.importers.logs import pool_notes
from simulator.scenarios.mistake import Mistake, Phrase
from tests.importers.logs.shop_logs import CONFIGS, EXPORT, NGINX, ORDER, PAGE, ROWS, STAFF, STATIC, read_setup, split, write_log

pytestmark = pytest.mark.slow

HOST_NAMES = NGINX.replace("10.0.0.1;", "a:81;").replace("10.0.0.2;", "b:81;").replace("10.0.1.1;", "c:82;")


def write_nginx(rows, has_servers=True):
    text = write_log("nginx", rows)
    return text if has_servers else re.sub(r" ua=\S+", "", text)


def count_warned(recording, template):
    return sum(warning.values["count"] for warning in recording.warnings if isinstance(warning, Phrase) and warning.template == template)


@pytest.mark.parametrize("product", CONFIGS)
def test_every_row_gets_its_true_pool_route_and_method(product):
    found, truth = split(CONFIGS[product], write_log(product, ROWS)), Counter(ROWS)
    (app, log), (_, staff) = found.recordings.items()
    assert list(found.requests.values()) == [truth[PAGE] + truth[ORDER] + truth[EXPORT], truth[STAFF]]
    assert (found.answered, found.undecided, found.overruled) == (truth[STATIC], 0, 0)
    names = {route.position: route.name for route in read_setup(CONFIGS[product]).configuration.list_routes() if route.pool == app}
    kinds = [log.kinds[number] for number in log.kind]
    seen = Counter((ns // 10**6, "export" in names[kind.position], kind.method) for ns, kind in zip(log.duration_ns, kinds, strict=True))
    assert seen == {(row.ms, row == EXPORT, row.method): truth[row] for row in (PAGE, ORDER, EXPORT)}
    assert set(staff.duration_ns) == {STAFF.ms * 10**6} and not (log.is_mixed or staff.is_mixed)


def test_the_log_wins_against_the_rules():
    moved = PAGE._replace(server=STAFF.server)
    found = split(CONFIGS["envoy"], write_log("envoy", [PAGE, PAGE, moved._replace(pool="admin")] * 20))
    assert (found.requests, found.overruled) == ({"app": 40, "admin": 20}, 20)
    assert count_warned(found.recordings["admin"], pool_notes.OVERRULED) == 20


def test_ports_tell_pools_of_host_names_apart():
    rows = [PAGE._replace(server="10.9.9.1:81")] * 2 + [STAFF._replace(server="10.9.9.1:82")]
    assert split(HOST_NAMES, write_nginx(rows * 20)).requests == {"app": 40, "admin": 20}


def test_a_resolved_host_name_does_not_count_for_a_pool_that_lists_the_address():
    config = "upstream a { server localhost:81; } upstream b { server 127.0.0.1:81; }"
    config += "server { location / { proxy_pass http://a; } location /cart { proxy_pass http://b; } }"
    rows = [row._replace(server="127.0.0.1:81") for row in (PAGE, PAGE, ORDER)]
    found = split(config, write_nginx(rows * 20))
    assert (found.requests, found.overruled) == ({"a": 40, "b": 20}, 0)


def test_a_few_requests_without_a_pool_are_counted():
    found = split(NGINX, write_nginx([PAGE] * 40 + [PAGE._replace(server="10.7.7.7:80")] * 3))
    assert (found.requests, found.undecided) == ({"app": 40, "admin": 0}, 3)
    assert count_warned(found.recordings["app"], pool_notes.UNDECIDED) == 3


def test_a_log_that_shows_no_pool_is_refused_until_one_is_chosen():
    text = write_nginx([PAGE, EXPORT, STATIC] * 20, has_servers=False)
    with pytest.raises(Mistake) as error:
        split(NGINX, text)
    assert error.value.field == "upstream" and "log_format" in str(error.value) and "$host" in str(error.value)
    log = split(NGINX, text, "app").recordings["app"]
    assert (log.rows, len(log.kinds), count_warned(log, pool_notes.ASSUMED)) == (40, 2, 40)


@pytest.mark.parametrize(("has_servers", "rows", "assumed"), [(True, 20, 0), (False, 40, 40)])
def test_only_the_log_can_settle_try_files(has_servers, rows, assumed):
    config = "upstream app { server 10.0.0.1; } server { location / { try_files $uri @app; } location @app { proxy_pass http://app; } }"
    log = split(config, write_nginx([PAGE, STATIC] * 20, has_servers)).recordings["app"]
    assert (log.rows, count_warned(log, pool_notes.ASSUMED)) == (rows, assumed)


def test_a_pool_with_a_handful_of_requests_is_only_counted():
    found = split(NGINX, write_nginx([PAGE] * 30 + [STAFF]))
    assert (found.requests, list(found.recordings)) == ({"app": 30, "admin": 1}, ["app"])
    assert split(NGINX, write_nginx([PAGE] * 30 + [STAFF]), "admin").recordings["admin"].rows == 1


def test_a_log_of_another_pool_is_refused():
    with pytest.raises(Mistake) as error:
        split(NGINX, write_nginx([PAGE] * 30), "admin")
    assert error.value.field == "upstream"


def test_a_log_that_matches_no_route_is_that_of_the_chosen_pool():
    log = split(CONFIGS["caddy"], write_log("caddy", [PAGE._replace(host="staging.example")] * 30), "10.0.1.1:80").recordings["10.0.1.1:80"]
    assert log.rows == 30 and pool_notes.UNROUTED in log.warnings


def test_websockets_count_for_their_own_pool():
    found = split(NGINX, write_nginx([PAGE, STAFF, STAFF._replace(status=101)] * 20))
    assert {pool: log.upgrades for pool, log in found.recordings.items()} == {"app": 0, "admin": 20}


def test_each_pool_has_its_own_hash():
    config = NGINX.replace("app { server", "app { hash $request_uri; server").replace("admin { server", "admin { ip_hash; server")
    found = split(config, write_nginx([PAGE, ORDER, STAFF, STAFF._replace(target="/a")] * 10))
    assert {pool: len(set(log.hashed)) for pool, log in found.recordings.items()} == {"app": 2, "admin": 1}


def test_rare_routes_are_merged_only_with_those_of_equal_settings():
    locations = "".join(f"location /r{number}/ {{ proxy_pass http://app; proxy_read_timeout {1 + number % 3}s; }}" for number in range(40))
    rows = [PAGE._replace(target=f"/r{number}/", ms=10 + number % 3) for number in range(40)]
    log = split(f"upstream app {{ server 10.0.0.1; }} server {{ {locations} }}", write_nginx(rows + rows[-5:])).recordings["app"]
    assert len(log.kinds) == 32 and [kind.position for kind in log.kinds[:5]] == list(range(35, 40))
    assert [10 + log.kinds[number].position % 3 for number in log.kind] == list(log.duration_ns // 10**6)
