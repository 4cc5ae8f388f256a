"""The base fixes the conditions, and both versions get the same requests."""

from math import exp

import pytest

import distviz
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.variants import Variant
from simulator.studies.edit.verdict.result import describe_comparison
from tests.importers.proxies.reading import SAMPLES
from tests.studies import pool_files
from tests.studies.edit.comparing import QUICK, SHOP, compare, find_cell, list_lines, make_version, read_base, run_comparison, write_log

pytestmark = pytest.mark.slow

PRODUCTS = {**SAMPLES, "pools": pool_files.NGINX, "caddy": pool_files.CADDY, "traefik": pool_files.TRAEFIK}
AMPLE = {"workers": 50}


def add_search(directives):
    return SHOP.replace("listen 80;", f"listen 80;\n    location /search {{\n        proxy_pass http://shop;\n        {directives}\n    }}")


@pytest.mark.parametrize("name", PRODUCTS)
def test_the_base_as_an_edit_of_itself_has_the_options_of_its_import(name):
    baseline = read_base(PRODUCTS[name])
    variant = Variant(baseline, make_version(PRODUCTS[name] + "\n# a comment\n"))
    assert {key: pool.document.config for key, pool in variant.pools.items()} == {pool.key: pool.document.config for pool in baseline.pools}


def test_the_old_values_are_those_of_the_bases_own_stress_test(tmp_path):
    (tmp_path / "nginx.conf").write_text(pool_files.NGINX)
    (tmp_path / "access.csv").write_bytes(pool_files.write_log())
    proxy = distviz.read_proxy_config(tmp_path / "nginx.conf")
    scenario = distviz.load_scenario(distviz.read_log(tmp_path / "access.csv", proxy_config=proxy), proxy_config=proxy)
    expected = distviz.stress(scenario, ["hang", "errors"], jobs=1, **QUICK).result
    edited = pool_files.NGINX.replace("upstream shop {", "upstream shop { least_conn;")
    result = compare(pool_files.NGINX, edited, pool_files.write_log(), tests=["hang", "errors"])
    shares = [[cell.values["failed_or_late"].value for cell in row.cells] for row in expected.rows]
    assert [[cell.before.value for cell in row.cells] for row in result.rows] == shares
    assert all(map(all, shares))


def test_a_timeout_cuts_off_the_tail_that_theory_gives():
    edited = SHOP.replace("proxy_read_timeout 10s;", "proxy_read_timeout 200ms; proxy_next_upstream off;")
    result = compare(SHOP, edited, tests=["none"], traffic={"rate_per_s": 200, "service_ms": 100, "workers": 100})
    assert find_cell(result, "none").share.value == pytest.approx(exp(-2), abs=0.01)


def test_a_timeout_below_the_logged_durations_fails_those_requests():
    result = compare(SHOP, SHOP.replace("10s", "300ms"), write_log(), tests=["none"], traffic=AMPLE)
    assert find_cell(result, "none").share.value == pytest.approx(0.1, abs=0.02)
    assert result.is_regression


@pytest.mark.parametrize(("location", "share"), [("/search", 0.1), ("/cart", 0), ("/other", 0)])
def test_a_new_route_gets_the_logged_requests_that_match_it(location, share):
    edited = add_search("proxy_read_timeout 300ms;").replace("/search", location)
    result = compare(SHOP, edited, write_log(), tests=["none"], traffic=AMPLE)
    assert find_cell(result, "none").share.value == pytest.approx(share, abs=0.02)


@pytest.mark.parametrize(
    "log", [None, write_log(), write_log().replace(b"GET,/cart,0.02", b"POST,/cart,0.02")], ids=["example", "log", "kinds"]
)
def test_dividing_a_class_changes_no_request(log):
    """The new route differs only in a timeout that no request of this test reaches."""
    comparison = run_comparison(read_base(SHOP, log, tests=["slow"]), add_search("proxy_connect_timeout 4s; proxy_read_timeout 10s;"))
    base, edited = comparison.get_outcomes(comparison.tests[0])
    assert comparison.edited.pools["pool-1"].config.routes
    assert (edited.result["counted"], edited.result["harmed"]) == (base.result["counted"], base.result["harmed"])


@pytest.mark.parametrize(("clients", "is_regression"), [(1, True), (200, False)])
def test_a_new_hash_gets_the_clients_of_the_log(clients, is_regression):
    edited = SHOP.replace("upstream shop {", "upstream shop {\n    ip_hash;")
    result = compare(SHOP, edited, write_log(clients=clients), tests=["none"], traffic={"workers": 2})
    assert (find_cell(result, "none").change == "worse") is is_regression


def test_the_faulty_server_is_the_same_wherever_it_is_listed():
    base = SHOP.replace("10.0.1.1:80", "10.0.1.1:80 weight=3")
    first, *others = base.splitlines()[1:4]
    edited = base.replace("\n".join([first, *others]), "\n".join([*others, first]))
    comparison = run_comparison(read_base(base, tests=["errors"]), edited)
    assert [variant.pools["pool-1"].victims[0] for variant in (comparison.base, comparison.edited)] == [0, 2]
    assert comparison.list_changes() == []


def test_disabling_the_faulty_server_does_not_pass_for_a_fix():
    result = compare(SHOP, SHOP.replace("10.0.1.1:80", "10.0.1.1:80 down"), tests=["errors"])
    assert find_cell(result, "errors").share.value == pytest.approx(1 / 4, abs=0.02)


def test_disabling_every_server_fails_every_request():
    result = compare(SHOP, SHOP.replace(" max_fails=0", " down"))
    assert {cell.share.value for cell in result.rows[0].cells} == {1}


def test_a_renamed_pool_keeps_its_requests():
    result = compare(pool_files.NGINX, pool_files.NGINX.replace("shop", "web"), tests=["errors"])
    assert [(row.title, row.cells[0].share == row.cells[0].before) for row in result.rows] == [("web", True), ("admin", True)]


def test_a_route_that_is_switched_to_another_pool_takes_its_requests_along():
    result = compare(pool_files.NGINX, pool_files.NGINX.replace("http://shop", "http://old"), tests=["crash"])
    assert (result.rows[0].title, find_cell(result, "crash").change) == ("old", "worse")


def test_a_log_without_durations_is_refused():
    log = b"\n".join(b",".join(row.split(b",")[:4]) for row in write_log().splitlines())
    with pytest.raises(Mistake) as refusal:
        read_base(SHOP, log)
    assert refusal.value.field == "log"


def test_requests_that_move_to_another_pool_are_simulated_there():
    """Of 20 requests a second, the 2 searches fail on their new route."""
    log = write_log().replace(b"/cart,0.02", b"/admin/,0.02").replace(b"/search", b"/admin/search")
    route = "location /admin/search { proxy_pass http://shop; proxy_read_timeout 300ms; proxy_next_upstream off; }"
    base = pool_files.NGINX.replace(":8000;", ":8000 max_fails=0;")
    comparison = run_comparison(read_base(base, log, tests=["none"], traffic=AMPLE), base.replace("listen 80;", f"listen 80; {route}"))
    rows = {pool.planned.name: sum(log.rows for log in pool.edited.inputs.values()) for pool in comparison.edited.pools.values()}
    assert rows == {"shop": log.count(b"/cart") + log.count(b"/search"), "admin": log.count(b"/admin/,")}
    result = describe_comparison(comparison)
    assert find_cell(result, "none").share.value == pytest.approx(log.count(b"/search") / rows["shop"], abs=0.02)
    assert (result.is_regression, result.unsimulated, list_lines(result)) == (True, (), [("main.conf", 15)])


def test_a_pool_whose_logged_requests_all_move_away_is_not_simulated():
    baseline = read_base(pool_files.NGINX, write_log(300).replace(b"/search", b"/admin/search"), tests=["none"])
    edited = pool_files.NGINX.replace("listen 80;", "listen 80; location /admin/search { proxy_pass http://shop; }")
    assert [pool.name for pool in baseline.pools] == ["shop", "admin"]
    assert [pool.planned.name for pool in Variant(baseline, make_version(edited)).pools.values()] == ["shop"]


def test_a_pool_that_is_merged_into_another_brings_its_requests():
    edited = pool_files.NGINX.replace("http://admin", "http://shop")
    comparison = run_comparison(read_base(pool_files.NGINX, pool_files.write_log(), tests=["none"]), edited)
    (pool,) = comparison.edited.pools.values()
    assert (pool.planned.name, [log.rows for log in pool.edited.inputs.values()]) == ("shop", [600])
    assert describe_comparison(comparison).unsimulated == ()
