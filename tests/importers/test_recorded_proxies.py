"""Reports on proxy configurations, the options derived from them and the lines to change are as recorded."""

from dataclasses import replace
from pathlib import Path

import pytest

from simulator.importers import proxies
from simulator.scenarios.document import parse
from tests.importers.proxies.reading import applied, read, scenario
from tests.importers.proxies.realistic_configs import CASES
from tests.importers.proxies.wanted_changes import CLIENTS, FILES, WISHES, strategy, wanted_by
from tests.readable import checksum, sections
from tests.recorded_text import assert_as_recorded

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
INEXPRESSIBLE = [strategy("peak_ewma"), strategy("least_connections"), {"hedging": {"after_ms": 50}, "slow_start": {"window_ms": 3000}}]


def report(setup):
    return "\n".join(proxies.report_text(setup.report(str)))


def changes(text, wishes):
    document, setup = applied(text, CLIENTS), read(text)
    for number, wish in enumerate(wishes):
        wanted = wanted_by(document, wish)
        found = proxies.lines_to_change(wanted, wanted.config, setup)
        yield f"change {number}: {'exact' if found.exact else 'inexact'}, checksum {checksum(found.document(str))}", found.text().rstrip()


@pytest.mark.parametrize("name", FILES)
def test_report_and_scenario(pytestconfig, name):
    setup = read(FILES[name])
    document, defaults = proxies.apply(setup, None), parse(scenario()).config
    options = {name: value for name, value in document["config"].items() if value != defaults.get(name)}
    shown = document | {"config": options, "proxy": checksum(document["proxy"])}
    parts = {"report": report(setup), "current setup": replace(setup.current(), routing=None), "scenario, without defaults": shown}
    assert_as_recorded(pytestconfig, FOLDER / f"proxy-{name}.txt", sections(parts, rows=4))


@pytest.mark.parametrize("name", FILES)
def test_lines_to_change(pytestconfig, name):
    assert_as_recorded(pytestconfig, FOLDER / f"proxy-{name}-changes.txt", sections(changes(FILES[name], WISHES[name] + INEXPRESSIBLE)))


def test_unusual_configurations(pytestconfig):
    setups = {name: read(text) for name, (text, _options) in CASES.items()}
    parts = {
        f"{name}, checksum of the scenario {checksum(proxies.apply(setup, scenario()))}": report(setup) for name, setup in setups.items()
    }
    assert_as_recorded(pytestconfig, FOLDER / "proxy-unusual.txt", sections(parts))
