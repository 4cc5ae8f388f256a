"""The release of a proxy that a patch needs."""

import pytest

from simulator.importers.proxies.listing import list_notes
from simulator.importers.proxies.read_back import find_needed_version, read_back
from simulator.importers.proxies.scenario import config_of
from simulator.scenarios.document import merged
from tests.importers.proxies.patching import fix_config, import_file
from tests.importers.proxies.reading import SAMPLES
from tests.importers.proxies.sites import haproxy

pytestmark = pytest.mark.slow

RETRY = {"retries": {"retries": 1, "retry_on": ["refused", "crashed", "timeout"]}}
EJECT = {"outliers": {"on": True}}
LEAST = {"strategy": {"name": "least_connections"}}
POSTS = {"non_idempotent_share": 0.3}
TRAEFIK = """http:
  routers:
    app: {rule: "PathPrefix(`/`)", service: app}
  services:
    app:
      loadBalancer:
        servers: [{url: "http://a:80"}, {url: "http://b:80"}]
"""


@pytest.mark.parametrize(
    ("line", "change", "version"),
    [
        ("", RETRY, ""),
        ("", RETRY | POSTS, "2.11.2"),
        ("", EJECT | POSTS, ""),
        ("", RETRY | EJECT, "2.11.2"),
        ("fail_duration 2s", RETRY, "2.11.2"),
        ("lb_try_duration 2s", EJECT, "2.11.2"),
        ("lb_retries 2\nfail_duration 2s", RETRY | POSTS, ""),
        ("lb_try_duration 2s", LEAST, ""),
        ("lb_try_duration 2s", LEAST | POSTS, "2.11.2"),
        ("lb_try_duration 2s\nfail_duration 30s", LEAST | POSTS, ""),
        ("lb_try_duration 2s\nfail_duration 30s", {"outliers": {"consecutive": 20}} | POSTS, "2.11.2"),
        ("health_uri /up\nhealth_passes 2", RETRY | POSTS, "2.11.2"),
        ("lb_retries 1\nlb_retry_match expression `{rp.status_code} == 502`", EJECT, ""),
    ],
)
def test_caddy_must_keep_the_body_of_a_retried_request(line, change, version):
    document, _setup = import_file(f":80 {{\nreverse_proxy a:80 b:80 {{\n{line}\n}}\n}}\n")
    config = read_back(document, merged(document.config, change))
    assert find_needed_version(document, config_of(config)) == version
    assert any("2.11.2" in note for note in list_notes(document, config)) == bool(version)


@pytest.mark.parametrize(
    ("old", "new", "remedy", "version"),
    [
        ("", "", "statuses", ""),
        ("timeout connect 5s", "contimeout 5000", "statuses", "2.0"),
        ("frontend web", "frontend web :8080", "two choices", "2.0"),
        ("frontend web", "frontend web :8080", "least connections", ""),
    ],
)
def test_an_old_haproxy_file_needs_no_newer_release_unnoticed(old, new, remedy, version):
    document, _setup = import_file(haproxy().replace(old, new))
    assert find_needed_version(document, config_of(fix_config(document, remedy))) == version


@pytest.mark.parametrize(
    ("line", "remedy", "version"),
    [
        ("", "retries", ""),
        ("", "two choices", "3.4"),
        ("", "ejection", "3.6"),
        ("", "statuses", "3.7"),
        ("passiveHealthCheck: {}", "two choices", ""),
        ("strategy: wrr", "ejection", "3.6"),
    ],
)
def test_traefik_rejects_a_file_with_a_newer_key(line, remedy, version):
    document, _setup = import_file(f"{TRAEFIK}        {line}\n")
    assert find_needed_version(document, config_of(fix_config(document, remedy))) == version


@pytest.mark.parametrize("product", ["nginx", "haproxy", "envoy"])
def test_common_releases_of_the_others_will_do(product):
    document, _setup = import_file(SAMPLES[product])
    assert find_needed_version(document, config_of(fix_config(document, "least connections", "connect timeout"))) == ""
