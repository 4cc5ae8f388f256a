"""Loads a run into the load balancer's picture, for questions through fan_probe.js."""

import base64

import pytest

from tests.front.blank_page import open_blank
from tests.front.fake_cluster import FakeCluster
from tests.front.module_calls import evaluate_json

PROBE = "async ([name, ...given]) => (await import('/tests/front/fan_probe.js'))[name](...given)"


SIZES = ((1076, 470), (530, 400), (660, 300), (326, 290), (392, 210), (262, 370), (182, 260))
"""One and two lanes on a laptop, one and two in the course, two in an embed, four on a laptop, two on a phone."""


@pytest.fixture
def probe(page, site):
    """probe(scenario) -> (call(name, *arguments) into fan_probe.js, the run's payloads)."""
    open_blank(page, site, themed=True)
    page.evaluate(PROBE, ["forgetOtherLanes"])

    def load(scenario):
        runs = FakeCluster(scenario)
        run = runs.first[0]
        evaluate_json(page, PROBE, ["load", run, [base64.b64encode(payload).decode() for payload in runs.payloads[run["id"]]]])
        return lambda *call: evaluate_json(page, PROBE, list(call)), runs.payloads[run["id"]]

    return load
