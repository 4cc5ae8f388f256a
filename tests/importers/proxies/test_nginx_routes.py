"""Which of NGINX's pools and routes is simulated, and what is reported about them."""

import io

import pytest

from simulator.importers import logs, proxies
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.studies.fix.study import FixStudy
from tests.importers.proxies.patching import fix_config, patch_file
from tests.importers.proxies.reading import applied, read
from tests.studies.computing import plan_study

POOL = "upstream shop {\n  server 10.0.0.1:80;\n  server 10.0.0.2:80;\n}\n"
LOCATIONS = ["= /healthz", "/ping", "/api/", "^~ /static/", r"~* \.PHP$", r"~ ^/users/(?<id>\d+)$", "/api/v2/", "=/api/login", "~ ^/(a+)+$"]


def write_site(*locations):
    """A location's read timeout, in seconds, is its number."""
    blocks = [
        f"  location {location} {{\n    proxy_pass http://shop;\n    proxy_read_timeout {number}s;\n  }}\n"
        for number, location in enumerate(locations, 1)
    ]
    return f"server {{\n{''.join(blocks)}}}\n"


def find_timeout_s(setup):
    return setup.derive().options["retries.try_timeout_ms"] / 1000


def import_with_log(text, paths):
    rows = "".join(f"{index},0.01,GET {paths[index % len(paths)]}\n" for index in range(60))
    recording = logs.read(io.BytesIO(f"time,duration,request\n{rows}".encode()), "log.csv", None)
    return parse(proxies.apply(read(text), logs.scenario(recording), recording))


def follow_log_s(text, paths):
    return import_with_log(text, paths).options.retries.try_timeout_ms / 1000


@pytest.mark.parametrize(
    ("path", "location"),
    [
        ("/healthz", "= /healthz"),
        ("/api/v2/x", "/api/v2/"),
        ("/api/login", "=/api/login"),
        ("/api/a.php", r"~* \.PHP$"),
        ("/static/a.php", "^~ /static/"),
        ("/users/1", r"~ ^/users/(?<id>\d+)$"),
        (f"/{'a' * 100}z", "/api/"),
    ],
)
def test_paths_are_matched_by_the_rules_of_nginx(path, location):
    assert follow_log_s(POOL + write_site(*LOCATIONS), [path]) == LOCATIONS.index(location) + 1


def test_without_a_log_the_catch_all_or_an_ordinary_prefix_is_simulated():
    assert find_timeout_s(read(POOL + write_site(*LOCATIONS))) == 3
    assert find_timeout_s(read(POOL + write_site("/api/", "/"))) == 2
    assert find_timeout_s(read(POOL + write_site("/api/", "~ ^/.*"))) == 2


@pytest.mark.parametrize(("fallback", "number"), [("@app", 2), ("/index.php?$args", 3)])
def test_try_files_hands_a_request_on(fallback, number):
    site = write_site("/api/", "@app", r"~ \.php$").replace("server {", f"server {{ location / {{ try_files $uri {fallback}; }}")
    assert follow_log_s(POOL + site, ["/a", "/a", "/api/a"]) == number


def test_the_route_of_the_log_is_found_again_for_the_patch(tmp_path):
    text = POOL + write_site("/", "/api/").replace("2s", "1s")
    document = import_with_log(text, ["/api/7", "/api/8"])
    config = fix_config(document, "attempt timeout")
    before, _, after = text.rpartition(" 1s")
    assert patch_file(document, config, read("# moved\n" + text), tmp_path).decode() == f"# moved\n{before} 1500ms{after}"
    assert [edit.line for edit in proxies.lines_to_change(document, config, read(text)).edits] == [12]


@pytest.mark.parametrize("side_route", ["", "location /admin/ { proxy_pass http://shop; }"])
def test_an_upstream_block_does_not_win_against_the_address_with_the_traffic(side_route):
    text = f"{POOL}server {{ {side_route} location / {{ proxy_pass http://10.0.0.9:80; }} }}"
    assert [pool.upstream for pool in read(text).list_pools()] == ["10.0.0.9:80", *["shop"] * bool(side_route)]
    assert applied(text, upstream="shop").proxy.reports("unused_upstream") == (not side_route)


@pytest.mark.parametrize(
    ("text", "is_refused"),
    [
        ("http { include a.conf; server { location / { proxy_pass http://orders; } } }", True),
        ("http { include a.conf; server { location / { proxy_pass http://orders.internal; } } }", True),
        ("server { location / { proxy_pass http://orders/; } }", True),
        ("upstream a { include a.conf; } server { location / { proxy_pass http://a; } }", True),
        ("http { server { include a.conf; location / { proxy_pass http://orders; } } }", False),
        ("http { include a.conf; server { location / { proxy_pass http://orders:8000; } } }", False),
        ("http { include a.conf; server { location / { proxy_pass http://10.0.0.1; } } }", False),
        ("server { include a.conf; location / { proxy_pass http://orders.internal; } }", False),
        ("server { location / { proxy_pass http://localhost; } }", False),
        ("http { include a.conf; server { location / { proxy_pass https://orders; } } }", True),
        ("http { include a.conf; server { location / { proxy_pass https://orders.example; } } }", False),
        ("http { include a.conf; server { location / { proxy_pass http://example.com; } } }", False),
    ],
)
def test_a_pool_that_was_not_read_gets_no_verdict(text, is_refused):
    document = applied(text)
    assert document.proxy.reports("pool_not_read") == is_refused
    if is_refused:
        with pytest.raises(Mistake, match=r"\(Line 1\).*nginx -T" if "include" in text else "nginx -T"):
            plan_study(FixStudy, document)


def test_an_empty_folder_hides_nothing(tmp_path):
    (tmp_path / "conf.d").mkdir()
    setup = read("http { include conf.d/*.conf; server { location / { proxy_pass http://orders; } } }", include_root=tmp_path)
    assert not {found.reason for found in setup.selection.findings} & {"pool_not_read", "not_included"}


@pytest.mark.parametrize(
    ("outer", "inner", "is_reported"),
    [
        ("", "proxy_pass http://shop; proxy_set_header Upgrade $http_upgrade;", True),
        ("proxy_buffering off;", "proxy_pass http://shop;", True),
        ("", "grpc_pass shop;", True),
        ("", "proxy_pass http://10.0.0.9:80; proxy_buffering off;", False),
        ("", 'proxy_pass http://shop; proxy_set_header Upgrade "";', False),
    ],
)
def test_routes_with_long_lived_connections_are_reported(outer, inner, is_reported):
    text = f"{POOL}server {{ location / {{ proxy_pass http://shop; }} }} server {{ {outer} location /b {{ {inner} }} }}"
    assert applied(text).proxy.reports("upgrades") == is_reported
