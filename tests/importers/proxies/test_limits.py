"""Large configurations are read in seconds. Larger ones, and templates, are refused with their cause."""

import time

import pytest

from simulator.importers.proxies import routing
from simulator.importers.proxies.routing import Request
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.patching import fix_config, import_file, patch_file
from tests.importers.proxies.reading import read

HEADERS = "".join(f"    proxy_set_header X-Header-{number} $remote_addr;\n" for number in range(5))


def write_site(pools, routes):
    upstreams = [f"upstream p{number} {{\n  server a{number}:80;\n  server b{number}:80;\n}}\n" for number in range(pools)]
    locations = [f"  location /r{number}/ {{\n{HEADERS}    proxy_pass http://p{number % pools};\n  }}\n" for number in range(routes)]
    return f"{''.join(upstreams)}server {{\n{''.join(locations)}}}\n"


@pytest.mark.soak
def test_500_pools_and_5000_routes_of_nginx_take_seconds():
    start = time.process_time()
    setup = read(write_site(500, 5000))
    pools = [setup.configuration.choose_route(Request("shop.test", f"/r{number}/x")).routes[0].pool for number in range(5000)]
    assert (len(setup.list_pools()), pools) == (500, [f"p{number % 500}" for number in range(5000)])
    assert time.process_time() - start < 15


@pytest.mark.slow
def test_a_patch_reaches_the_routes_of_one_pool_in_a_large_server(tmp_path):
    document, setup = import_file(write_site(250, 500), "p7")
    patched = patch_file(document, fix_config(document, "connect timeout"), setup, tmp_path).decode()
    changed = [block.split()[0] for block in patched.split("location") if "proxy_connect_timeout" in block]
    assert changed == ["/r7/", "/r257/"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("start", "route", "end"),
    [
        ("server {\n", "location /{} {{ proxy_pass http://a:80; }}\n", "}"),
        ("backend a\nserver a a:80\nfrontend f\n", "use_backend a if {{ path /{} }}\n", ""),
        ("a.test {\n", "reverse_proxy /{} a:80\n", "}"),
    ],
    ids=["nginx", "haproxy", "caddy"],
)
def test_more_routes_than_the_limit_are_refused(start, route, end, monkeypatch):
    monkeypatch.setattr(routing, "MAX_ROUTES", 50)
    with pytest.raises(Mistake, match="50 routes") as error:
        read(start + "".join(map(route.format, range(51))) + end)
    assert error.value.status == 413


@pytest.mark.parametrize("tag", ["<%= @host %>", "<% @hosts.each do |host| %>", "{% for host in hosts %}"])
@pytest.mark.parametrize(
    "text",
    [
        "upstream a {\n  server TAG;\n}",
        "backend a\n  timeout server TAG\n  server a a:80\n",
        "a.test {\n  reverse_proxy TAG\n}",
        "http:\n  services: {a: {loadBalancer: {servers: [{url: 'TAG'}]}}}\n",
        "lb_policy: RANDOM\nname: TAG\n",
    ],
    ids=["nginx", "haproxy", "caddy", "traefik", "envoy"],
)
def test_a_template_is_refused_at_its_line(text, tag):
    with pytest.raises(Mistake, match="Line 2: this is a template"):
        read(text.replace("TAG", tag))


def test_a_tag_in_a_comment_is_no_template():
    assert read("upstream a { server b; } # was <%= @host %>\n").upstream == "a"
