"""Monitoring tools get no user traffic, and a load that is split among entry points is reported as a guess."""

from io import BytesIO

import pytest

from simulator.importers.compose import read_compose, scenario_of_compose
from simulator.importers.report.rows import warnings_of
from simulator.scenarios.document import parse


def list_warnings(image):
    text = f"services:\n  web: {{image: shop, ports: ['80:80']}}\n  other: {{image: '{image}', ports: ['3001:3001']}}\n"
    document = scenario_of_compose(read_compose(BytesIO(text.encode())), "compose.yaml")
    return [part["name"] for part in document["config"]["parts"]], warnings_of(parse(document).import_report)


@pytest.mark.parametrize(
    "image",
    [
        "louislam/uptime-kuma:1",
        "netdata/netdata",
        "ghcr.io/twin/gatus:v5",
        "containrrr/watchtower",
        "nicolargo/glances:latest-full",
        "telegraf:1.30",
        "signoz/signoz",
        "henrygd/beszel-agent",
        "gcr.io/datadoghq/agent:7",
    ],
)
def test_a_monitoring_tool_is_omitted_without_a_warning(image):
    assert list_warnings(image) == (["clients", "web"], [])


@pytest.mark.parametrize("image", ["acme/telegraf-bot", "acme/agent"])
def test_several_entry_points_are_named_in_a_warning(image):
    names, (warning,) = list_warnings(image)
    assert "other" in names and "split their load among these entry points" in warning
    assert "web" in warning and "other" in warning
