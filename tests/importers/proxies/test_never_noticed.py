"""A proxy without checks sends a dead server its share of the traffic for as long as it is down."""

import pytest

from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.play import simulate
from tests.importers.proxies.patching import import_file
from tests.importers.proxies.sites import caddy, envoy, haproxy, traefik

pytestmark = pytest.mark.slow

NGINX = "upstream app { server a:80 max_fails=0; server b:80; }\nserver { location / { proxy_pass http://app; proxy_next_upstream off; } }"
FILES = {"nginx": NGINX, "haproxy": haproxy(), "caddy": caddy(), "traefik": traefik(), "envoy": envoy()}
OUTAGE = {
    "format": FORMAT,
    "system": "load_balancer",
    "duration_s": 4 * 3600,
    "config": {"arrivals": {"law": "poisson", "rate_per_s": 0.05}, "servers": [{"count": 2}]},
    "actions": [{"at_ns": 0, "kind": "crash", "target": "server-0"}],
}


def failed_share(document):
    summary = simulate(document)
    return summary["failed"] / summary["sent"]


@pytest.mark.parametrize("text", FILES.values(), ids=FILES)
def test_half_of_the_requests_fail_throughout_a_long_outage(text):
    assert 0.42 < failed_share(import_file(text, base=OUTAGE)[0]) < 0.58


@pytest.mark.parametrize(("detection_ms", "share"), [(None, 0.5), (3_600_000, 0.5), (1_800_000, 0.0625)])
def test_a_stored_scenario_that_says_never_by_the_maximum_means_it(detection_ms, share):
    document = OUTAGE | {"config": OUTAGE["config"] | {"strategy": {"name": "round_robin"}, "detection_ms": detection_ms}}
    assert failed_share(parse(document)) == pytest.approx(share, abs=0.02)
