"""What a result states about its conditions is true of every pool, and stays when only a comment changes."""

import pytest

from simulator.studies.edit.baseline import Baseline
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.exports.digest import describe_conditions
from simulator.studies.edit.request import read_request
from simulator.studies.edit.verdict.result import describe_comparison
from tests.studies.edit.comparing import SHOP, compare, find_cell, make_version

pytestmark = pytest.mark.slow

API = """upstream api { server 10.0.2.1:80; server 10.0.2.2:80; }
server { listen 81; location / { proxy_pass http://api; proxy_read_timeout 120s; } }
"""


def test_each_pool_has_its_own_fault_duration_and_test_sizes():
    baseline = Baseline(make_version(SHOP + API), None, read_request({"tests": ["crash", "spike"]}))
    result = describe_comparison(Comparison(baseline, baseline.version, {}))
    assert len({pool.details["fault_s"] for pool in baseline.pools}) == 2
    for row, pool in enumerate(baseline.pools):
        alone = Baseline(baseline.version, None, read_request({"tests": ["crash", "spike"], "upstream": pool.name}))
        own = describe_comparison(Comparison(alone, alone.version, {}))
        assert f"{own.basis.values['fault']} in {pool.name}" in result.basis
        assert [find_cell(result, test.key, row).size for test in own.tests] == [test.detail for test in own.tests]
    assert {test.key: test.detail for test in result.tests} == {"crash": "1 server", "spike": ""}


def test_the_guesses_of_one_pool_are_not_stated_for_another():
    result = compare(SHOP + API, SHOP + API, tests=["none"])
    rate, service_time, _workers = (each.text for each in result.inputs)
    conditions = describe_conditions(result, result.rows[::-1])
    assert service_time in conditions and rate not in conditions


@pytest.mark.parametrize("edited", [f"# a comment\n{SHOP}", SHOP.replace("listen 80;", "listen 80; gzip on;")])
def test_an_edit_without_effect_keeps_the_mark_of_example_traffic(edited):
    assert "example traffic" in compare(SHOP, edited, tests=["none"]).headline
