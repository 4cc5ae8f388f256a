"""Compares the product's tables with the stored runs of real NGINX and HAProxy. Neither has to be installed."""

from dataclasses import replace

import pytest

from simulator.studies.stress.balancer import rows
from tests.validation.services.report import PAGE
from tests.validation.services.store import ObsoleteRunError
from tests.validation.stress import report, store
from tests.validation.stress.cases import TABLES
from tests.validation.stress.compare import compare_table
from tests.validation.stress.simulated import simulate_table

pytestmark = pytest.mark.proof

MEASUREMENTS = store.load()
NGINX, HAPROXY = TABLES["stress-nginx"], TABLES["stress-haproxy"]


@pytest.fixture(scope="module")
def simulated():
    return {name: simulate_table(table) for name, table in TABLES.items()}


@pytest.mark.parametrize("name", TABLES)
def test_the_table_agrees_with_the_real_proxy(simulated, name):
    comparison = compare_table(TABLES[name], simulated[name], MEASUREMENTS)
    assert len(comparison.real) == 40
    assert comparison.meets_targets, report.format_table(comparison)


def test_the_published_section_is_current(simulated):
    comparisons = [compare_table(table, simulated[name], MEASUREMENTS) for name, table in TABLES.items()]
    published = report.cut_section(PAGE.read_text(encoding="utf-8"))
    assert report.write_section(comparisons, MEASUREMENTS) == published, "Run: python -m tests.validation.stress"


def test_a_model_without_passive_checks_disagrees_with_nginx():
    comparison = compare_table(NGINX, simulate_table(NGINX, pairs=["passive.on=false"]), MEASUREMENTS)
    assert len(comparison.disagreeing) > 4
    assert report.format_score(comparison, MEASUREMENTS).endswith("| **no** |")


def test_a_wrong_model_of_leastconn_reverses_orders(monkeypatch):
    """The planted bug: its row hashes the client, and so ignores the number of connections."""
    monkeypatch.setitem(rows.OFFERS["haproxy"], "least_connections", ("balance leastconn", {"name": "haproxy_hash", "consistent": False}))
    comparison = compare_table(HAPROXY, simulate_table(HAPROXY), MEASUREMENTS)
    reversed_pairs = [pair for pair in comparison.pairs if pair.is_reversed]
    assert reversed_pairs and all("least_connections" in (pair.first, pair.second) for pair in reversed_pairs)
    assert not comparison.meets_targets


def test_a_changed_test_must_be_measured_again(simulated):
    table = simulated[NGINX.name]
    longer = table.trials | {"hang": table.trials["hang"]._replace(duration_s=90.0)}
    with pytest.raises(ObsoleteRunError, match=r"stress-nginx/own/hang .* ONLY=stress-nginx"):
        compare_table(NGINX, replace(table, trials=longer), MEASUREMENTS)
