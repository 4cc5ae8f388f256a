"""A new health check asks for a known path, and reaches the servers as requests do."""

import json

import pytest

from simulator.scenarios.withheld import Withheld
from tests.importers.proxies.patching import CHECKS, fix_config, import_file
from tests.importers.proxies.reading import drop_names
from tests.importers.proxies.sites import caddy, envoy, haproxy, patch, traefik

pytestmark = pytest.mark.slow

HOST = "shop.example"
BY_HOST = f"acl shop hdr(host) -i {HOST}\n  use_backend app if shop"
PLAIN = [haproxy(), haproxy(defaults="option httpchk"), haproxy(server="check"), caddy(), traefik(), envoy()]
NAMED = [
    haproxy(frontend=BY_HOST),
    haproxy(frontend=f"use_backend app if {{ req.hdr(host),lower {HOST} }}"),
    haproxy(f"http-request set-header Host {HOST}"),
    caddy(site=f"*.example, {HOST}"),
    caddy(f"header_up Host {HOST}", site="other.example"),
    caddy(site="*.example", before=f"@shop host {HOST}", servers="@shop a:80 b:80"),
    f"{HOST}\nreverse_proxy a:80 b:80\n",
    traefik([{"rule": f"Host(`{HOST}`) && PathPrefix(`/`)"}]),
    envoy(host={"domains": ["*.example", HOST]}),
    envoy({"/": {"host_rewrite_literal": HOST}}),
]
UNNAMED = [
    haproxy(frontend=BY_HOST.replace("if shop", "if !shop")),
    haproxy("http-request set-header Host %[var(txn.host)]", BY_HOST),
    caddy("header_up Host {upstream_hostport}", site=HOST),
    caddy(site=HOST, servers="https://a https://b"),
    traefik([{"rule": f"Host(`{HOST}`)"}], passHostHeader=False),
    envoy({"/": {"auto_host_rewrite": True}}, {"domains": [HOST]}),
]


@pytest.mark.parametrize("text", PLAIN)
def test_a_check_needs_a_path(text, tmp_path):
    assert "/healthz" in patch(text, tmp_path, "health checks")
    with pytest.raises(Withheld, match=r"health\.path"):
        patch(text, tmp_path, health=CHECKS | {"path": ""})


@pytest.mark.parametrize("text", [haproxy(), envoy()])
def test_a_tcp_check_needs_none(text, tmp_path):
    assert "check" in patch(text, tmp_path, health={"on": True, "connect_only": True})


@pytest.mark.parametrize("text", NAMED + UNNAMED)
def test_a_check_sends_the_host_of_requests_which_is_not_stored(text, tmp_path):
    document, _setup = import_file(text)
    assert patch(text, tmp_path, "health checks").count(HOST) - text.count(HOST) == (text in NAMED)
    assert document.proxy.reports("names_host") == (text in NAMED)
    assert HOST not in json.dumps([drop_names(document), fix_config(document, "health checks")])


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (haproxy(server="ssl sni str(inner.example)"), "check-sni inner.example"),
        (haproxy(frontend=BY_HOST, server="ssl sni req.hdr(host)"), f"check-sni {HOST}"),
        (haproxy(server="ssl send-proxy").replace("a:80", "a"), "port 80 check-ssl check-send-proxy"),
        (caddy(site=HOST), "X-Forwarded-Proto https"),
    ],
)
def test_a_check_uses_tls_as_requests_do(text, words, tmp_path):
    assert words in patch(text, tmp_path, "health checks")


@pytest.mark.parametrize(
    "text",
    [
        haproxy(server="ssl sni req.hdr(host)"),
        haproxy(server="check port 9000"),
        "php_fastcgi a:9000 b:9000\n",
        envoy(http2_protocol_options={}),
    ],
)
def test_a_check_that_would_go_another_way_is_withheld(text, tmp_path):
    with pytest.raises(Withheld):
        patch(text, tmp_path, "health checks")


def test_caddy_gets_no_thresholds_and_a_written_one_is_a_warning(tmp_path):
    patched = patch(caddy(), tmp_path, "health checks")
    assert ("health_fails" in patched, "health_passes" in patched) == (False, False)
    assert import_file(caddy("health_uri /up\nhealth_fails 2"))[0].proxy.reports("running_total")


@pytest.mark.parametrize(
    ("reason", "text"),
    [
        ("rewrites_path", haproxy("http-request replace-path /api/(.*) /\\1")),
        ("rewrites_path", haproxy(frontend="http-request set-header Authorization x\n  default_backend app")),
        ("rewrites_path", ":80 {\nhandle_path /api/* {\nreverse_proxy a:80 b:80\n}\n}\n"),
        ("rewrites_path", caddy(before="uri strip_prefix /api")),
        ("rewrites_path", caddy("header_up X-Api-Key x")),
        ("rewrites_path", traefik([{}, {"middlewares": ["strip"]}], {"strip": {"stripPrefix": {"prefixes": ["/api"]}}})),
        ("rewrites_path", envoy({"/": {"prefix_rewrite": "/v1/"}})),
        ("upgrades", haproxy(defaults="timeout tunnel 1h")),
        ("upgrades", haproxy(frontend="acl ws hdr(Upgrade) -i websocket\n  use_backend app if ws")),
        ("upgrades", haproxy(mode="tcp")),
        ("upgrades", caddy("flush_interval -1")),
        ("upgrades", caddy(before="@ws header Connection *Upgrade*\nreverse_proxy @ws a:80 b:80")),
        ("upgrades", 'tcp: {services: {a: {loadBalancer: {servers: [{address: "a:80"}]}}}}'),
        ("upgrades", envoy({"/": {"upgrade_configs": [{"upgrade_type": "websocket"}]}})),
        ("", haproxy(frontend="acl ws hdr(Upgrade) -i websocket\n  use_backend chat if ws\n  default_backend app")),
        ("", caddy(before="handle_path /static/* {\nfile_server\n}")),
        *(("", text) for text in PLAIN),
    ],
)
def test_the_report_shows_rewrites_and_upgrades(reason, text):
    origin = import_file(text)[0].proxy
    assert [each for each in ("rewrites_path", "upgrades") if origin.reports(each)] == reason.split()
