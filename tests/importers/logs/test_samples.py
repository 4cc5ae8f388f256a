"""Sample logs: regression cases, and real exports that are stored next to the repository."""

import json
from datetime import datetime

import numpy as np
import pytest

from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings.requests import Requests
from tests.importers.logs.reading import read, read_case, shared

pytestmark = pytest.mark.slow

SAMPLES = {
    "apache-combined.log": "combined",
    "apache-fullcombined-microseconds.log": "apache",
    "aws-alb.log": "aws_alb",
    "aws-classic-elb.log": "aws_elb",
    "aws-cloudfront.tsv": "aws_cloudfront",
    "aws-nlb-tls.log": "aws_nlb",
    "caddy-json.log": "caddy",
    "envoy-default.log": "envoy",
    "envoy-istio-waypoint-kubectl-timestamps.log": "envoy",
    "envoy-json.log": "envoy_json",
    "gatling-3.14-binary-simulation.log": "gatling",
    "gatling-3.3-text-simulation.log": "gatling",
    "gatling-3.5-text-simulation.log": "gatling",
    "haproxy-http-syslog.log": "haproxy",
    "iis-w3c-repeated-headers.log": "iis",
    "ingress-nginx.log": "ingress_nginx",
    "jmeter.jtl.csv": "jmeter_csv",
    "jmeter.jtl.xml": "jmeter_xml",
    "k6.csv": "k6_csv",
    "llm-azure-2023-code.csv": "csv",
    "llm-mooncake-conversation.jsonl": "mooncake",
    "nginx-combined-forwardedfor.log": "nginx",
    "nginx-combined-upstream-time.log": "nginx",
    "nginx-json.log": "nginx_json",
    "traefik-common.log": "traefik",
    "vegeta.jsonl": "vegeta",
}
UNITS = {None: 1e9, "s": 1e9, "ms": 1e6, "µs": 1e3, "ns": 1}
SIXTY = [
    "ingress-nginx.log",
    "traefik-clf.log",
    "nginx-rt-urt.log",
    "nginx-main-request-time.log",
    "nginx-json-upstream-time.log",
    "aws-alb.log",
    "iis-w3c.log",
    "k6.csv",
]


def mean_ms(found: Requests) -> float:
    """The mean of the durations that are present."""
    assert found.duration_ns is not None
    return float(found.duration_ns[found.duration_ns >= 0].mean()) / 1e6


@pytest.mark.parametrize("name", SAMPLES)
def test_samples_match_expected_values(name):
    wanted = json.loads(shared("samples/readings.json"))[f"logs/{name}"]
    found = read(shared(f"samples/logs/{name}").replace(b" 101 101 ", b" 200 200 "))  # the expected values count ALB's WebSockets
    assert (found.reading.format, len(found.start_ns)) == (SAMPLES[name], wanted["requests"])
    if wanted["mean"] is not None:
        assert np.count_nonzero(found.duration_ns >= 0) == wanted["requests_with_duration"]
        assert mean_ms(found) * 1e6 == pytest.approx(wanted["mean"] * UNITS[wanted["unit"]], rel=2e-3)
        assert found.reading.time_is == wanted["time_of"]
    logged = found.start_ns + found.offset_ns
    if found.reading.time_is == "end" and found.duration_ns is not None:
        logged = logged + np.maximum(found.duration_ns, 0)
    for moment, said in ((logged.min(), wanted["first"]), (logged.max(), wanted["last"])):
        zoned = said if "+" in said else f"{said}+00:00"
        there = int(said) / 1e3 if said.isdigit() else datetime.fromisoformat(zoned).timestamp()
        assert 0 <= moment / 1e9 - there + 1e-6 <= found.reading.tick_ns / 1e9 + 1e-5


@pytest.mark.parametrize("name", SIXTY)
def test_same_sixty_requests_from_every_format(name):
    found = read_case(name)
    assert len(found.start_ns) == 60 and mean_ms(found) == pytest.approx(141.2)
    assert found.start_ns[-1] / 1e9 == pytest.approx(6.93, abs=1)


@pytest.mark.parametrize(
    ("name", "span_s", "mean"),
    [
        ("envoy-default.log", 21.487, 166.733),
        ("iso-time-in-brackets.log", 21, 166.733),
        ("two-blanks.log", 21, 166.733),
        ("nginx-time-is-the-end.log", 0, 50_500),
        ("us-dates.csv", 19, 29.5),
        ("cr-line-ends.csv", 0.113, 57.25),
    ],
)
def test_odd_logs_are_read(name, span_s, mean):
    found = read_case(name)
    assert found.start_ns[-1] / 1e9 == pytest.approx(span_s, abs=0.5 if found.reading.tick_ns else 1e-6)
    assert mean_ms(found) == pytest.approx(mean, rel=1e-5)


def test_offsets_without_unit_produce_a_warning():
    found = read_case("offsets-in-ms.jsonl")
    assert found.start_ns[-1] == 84_128_000_000
    assert any("84.1 s" in warning and "23.4 h" in warning for warning in found.reading.warnings)


def test_aggregated_logs_are_rejected():
    with pytest.raises(Mistake, match="contains aggregates rather than individual requests"):
        read_case("locust-history.csv")


def test_a_coarse_clock_gives_nearly_the_same_arrivals_as_a_fine_one():
    fine, coarse = read_case("web-ms-clock.csv.gz"), read_case("web-nginx-1s-clock.log.gz")
    assert (fine.reading.tick_ns, coarse.reading.tick_ns) == (0, 1_000_000_000)
    apart = np.abs((fine.start_ns + fine.offset_ns) - (coarse.start_ns + coarse.offset_ns)) / 1e9
    assert apart.max() < 1 and apart.mean() < 0.1
    for width in (0.1, 0.01):  # the counts per interval are equally bursty
        counts = [np.bincount((found.start_ns / 1e9 / width).astype(int)) for found in (fine, coarse)]
        assert counts[1].var() / counts[1].mean() == pytest.approx(counts[0].var() / counts[0].mean(), rel=0.15)
