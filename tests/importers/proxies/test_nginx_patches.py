"""An NGINX patch gives every route and every worker what was simulated, or is withheld."""

import pytest

from simulator.importers.proxies.listing import list_lines
from simulator.importers.proxies.patching.patch import make_patch
from simulator.importers.proxies.patching.record import record_patch
from simulator.importers.proxies.read_back import read_back
from simulator.scenarios.document import merged, parse
from simulator.scenarios.withheld import Withheld
from tests.importers.proxies.patching import fix_config, import_file, patch_file, run_patch, side, write_files
from tests.importers.proxies.reading import read, scenario

pytestmark = pytest.mark.slow

POOLS = "upstream shop {\n  server a:80;\n  server b:80;\n}\nupstream blog {\n  server c:80;\n}\n"
SITES = {
    "one line serves a whole server": """
         server {
           listen 80;
        +  proxy_next_upstream error timeout http_500 http_502 http_503 http_504;
        +  proxy_next_upstream_tries 2;
        +  proxy_connect_timeout 250ms;
           location / {
             proxy_pass http://shop;
           }
           location /ws/ {
             proxy_pass http://shop;
             proxy_read_timeout 1h;
           }
           location /export/ {
             proxy_pass http://shop;
             proxy_next_upstream_tries 3;
        -    proxy_next_upstream error timeout http_429;
        +    proxy_next_upstream error timeout http_429 http_500 http_502 http_503 http_504;
             proxy_connect_timeout 100ms;
           }
         }
         server {
           location / {
             fastcgi_pass shop;
        +    fastcgi_next_upstream error timeout http_500 http_503;
        +    fastcgi_next_upstream_tries 2;
        +    fastcgi_connect_timeout 250ms;
           }
         }
        """,
    "another pool inherits nothing": """
         server {
           proxy_connect_timeout 3s;
           location / {
             proxy_pass http://shop;
        +    proxy_next_upstream error timeout http_500 http_502 http_503 http_504;
        +    proxy_next_upstream_tries 2;
        +    proxy_connect_timeout 250ms;
             location /blog/ {
               proxy_pass http://blog;
        +      proxy_next_upstream error timeout;
        +      proxy_next_upstream_tries 0;
        +      proxy_connect_timeout 3s;
             }
           }
         }
        """,
    "a route's own retries stay": """
         server {
           location / {
             proxy_pass http://shop;
        +    proxy_next_upstream error timeout http_500 http_502 http_503 http_504;
        +    proxy_next_upstream_tries 2;
        +    proxy_connect_timeout 250ms;
           }
           location /pay/ {
             proxy_pass http://shop;
             proxy_next_upstream off;
           }
           location /graphql {
             proxy_pass http://shop;
             proxy_next_upstream error non_idempotent;
        +    proxy_next_upstream_tries 2;
           }
         }
        """,
}


def import_site(main="", other="", server="", base=None):
    locations = f"location / {{ proxy_pass http://shop; {main} }}\nlocation /b {{ proxy_pass http://shop; {other} }}"
    return import_file(f"{POOLS}server {{\n{server}\n{locations}\n}}\n", "shop", base=base)


def with_balancers(document, count):
    return parse(document.document() | {"config": merged(document.config, {"balancers": {"count": count}})})


def list_added(document, config):
    return [line.text.strip() for line in list_lines(document, config) if line.kind == "add"]


@pytest.mark.parametrize("name", SITES)
def test_retries_reach_every_route_and_are_shown(name, tmp_path):
    document, setup = import_file(POOLS + side(SITES[name], "-"), "shop")
    config = fix_config(document, "statuses", "connect timeout")
    assert patch_file(document, config, setup, tmp_path).decode() == POOLS + side(SITES[name], "+")
    added = [line.strip()[1:].strip() for line in SITES[name].splitlines() if line.strip().startswith("+")]
    assert sorted(list_added(document, config)) == sorted(added)


@pytest.mark.parametrize(("last", "lines"), [("proxy_connect_timeout 1s;", 1), ("", 2), ("proxy_connect_timeout 1s; include a.conf;", 2)])
def test_a_line_serves_the_whole_server_unless_any_of_many_other_locations_may_inherit_it(last, lines, tmp_path):
    def import_beside(count):
        settings = [*["proxy_connect_timeout 1s;"] * count, last]
        return import_site(server="\n".join(f"location /{n} {{ proxy_pass http://blog; {own} }}" for n, own in enumerate(settings)))

    document, setup = import_beside(300)
    assert patch_file(document, fix_config(document, "connect timeout"), setup, tmp_path).count(b"250ms") == lines
    assert len(document.proxy.directives) == len(import_beside(1)[0].proxy.directives)


@pytest.mark.parametrize(("remedy", "is_copied"), [("connect timeout", False), ("attempt timeout", True)])
def test_a_file_that_routes_share_changes_only_if_all_need_that(remedy, is_copied, tmp_path):
    site = "".join(f"location {path} {{\n  include shared.conf;\n  proxy_pass http://shop;\n}}\n" for path in ("/", "/b"))
    files = {"nginx.conf": POOLS + site, "shared.conf": "proxy_connect_timeout 5s;\nproxy_read_timeout 9s;\n"}
    write_files(tmp_path, files)
    document, setup = import_file(files["nginx.conf"], "shop", tmp_path)
    run_patch(make_patch(document, fix_config(document, remedy), setup, "nginx.conf").diff, tmp_path)
    assert [(tmp_path / name).read_text() != text for name, text in files.items()] == [is_copied, not is_copied]
    other = read((tmp_path / "nginx.conf").read_text(), "shop", tmp_path).follow_route(1).derive().options
    assert (other["retries.connect_timeout_ms"], other["retries.try_timeout_ms"]) == (5000 if is_copied else 250, 9000)


@pytest.mark.parametrize(
    ("lines", "remedies"),
    [
        ({"other": "proxy_next_upstream off;"}, ["max_fails"]),
        ({"other": "proxy_next_upstream_tries 1;"}, ["no max_fails"]),
        ({"other": "proxy_next_upstream error timeout non_idempotent;"}, ["statuses", "least connections"]),
        ({"main": "proxy_next_upstream off;"}, ["statuses"]),
        ({"main": "proxy_next_upstream error timeout non_idempotent;"}, ["statuses"]),
        ({"other": "if ($beta) { proxy_pass http://blog; }"}, ["statuses", "max_fails"]),
        ({"main": "if ($beta) { proxy_pass http://blog; }"}, ["statuses"]),
        ({"other": "include unread.conf;"}, ["connect timeout"]),
        ({"server": "include unread.conf;"}, ["max_fails"]),
        ({"server": "location /c { proxy_pass http://shop; }" * 400}, ["statuses"]),
    ],
    ids=range(10),
)
def test_changes_that_a_route_cannot_follow_are_withheld(lines, remedies):
    document, _setup = import_site(**lines, base=scenario(classes=[{"demand": 2}]))  # its classes keep all requests on the main route
    with pytest.raises(Withheld):
        fix_config(document, *remedies)
    assert "least_conn;" in list_added(document, fix_config(document, "least connections"))


def test_a_simulated_route_without_retries_withholds_nothing():
    config = fix_config(import_site(other="proxy_next_upstream off;")[0], "max_fails")
    assert (config["passive"]["max_fails"], config["routes"][0]["retries"]["retries"]) == (3, 0)


def test_a_server_that_stays_in_rotation_needs_the_simulated_settings_in_all_routes():
    document, _setup = import_site(main="proxy_connect_timeout 1s;")
    assert "proxy_connect_timeout 1s;" in list_added(document, fix_config(document, "no max_fails"))


def test_a_second_round_starts_from_the_patched_routes(tmp_path):
    document, setup = import_site(other="proxy_connect_timeout 9s;")
    config = fix_config(document, "statuses", "least connections")
    patched = read(patch_file(document, config, setup, tmp_path), "shop")
    second = parse(document.document() | {"config": config, "proxy": record_patch(document, config).model_dump()})
    routes = read(patch_file(second, fix_config(second, "connect timeout"), patched, tmp_path), "shop").derive().routes
    assert [(route["*_next_upstream_tries"], route["*_connect_timeout"]) for route in routes] == [(("2",), ("250ms",))] * 2


def test_a_scenario_of_an_earlier_release_gets_the_patch_for_all_routes(tmp_path):
    document, setup = import_site()
    stored = document.document()
    stored["proxy"]["directives"] = [each for each in stored["proxy"]["directives"] if each["scope"] != "outline"]
    patched = patch_file(parse(stored), fix_config(parse(stored), "connect timeout"), setup, tmp_path)
    assert [route["*_connect_timeout"] for route in read(patched, "shop").derive().routes] == [("250ms",)] * 2


def test_an_address_needs_no_upstream_block_for_the_settings_of_its_routes():
    document, _setup = import_file("server {\nlocation / { proxy_pass http://a:80; }\nlocation /b { proxy_pass http://a:80; }\n}")
    assert list_added(document, fix_config(document, "connect timeout")) == ["proxy_connect_timeout 250ms;"]


@pytest.mark.parametrize("head", ["", "worker_processes auto;\n"])
@pytest.mark.parametrize("remedy", ["least connections", "two choices", "max_fails", "connection limit", "shared state", "statuses"])
def test_the_number_of_workers_is_a_fact_and_a_zone_joins_them(head, remedy, tmp_path):
    document, setup = import_file(f"{head}{POOLS}location / {{\n  proxy_pass http://shop;\n}}\n", "shop")
    document = with_balancers(document, 8)
    config = fix_config(document, remedy)
    patched = patch_file(document, config, setup, tmp_path).decode()
    first = "server a:80;" if remedy == "statuses" else "zone shop_state 256k;"
    assert patched.startswith(f"{head}upstream shop {{\n  {first}\n")
    assert config["balancers"]["count"] == (8 if remedy == "statuses" else 1)
    assert read_back(document, config) == config


def test_a_zone_leaves_the_rate_limit_as_it_is():
    limit = "worker_processes 4; limit_req_zone $host zone=all:1m rate=100r/s;\n"
    document, _setup = import_file(f"{limit}{POOLS}location / {{ limit_req zone=all burst=9; proxy_pass http://shop; }}", "shop")
    assert list_added(document, fix_config(document, "least connections")) == ["zone shop_state 256k;", "least_conn;"]
