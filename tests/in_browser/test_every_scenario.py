"""Every built-in scenario gives the native replies in Pyodide, also after actions. test_parity.py has the proofs."""

import pytest

from tests.builtin import builtin
from tests.in_browser.parity import SMALL, mismatches, visit_builtin
from tests.in_browser.pyodide import Worker

LIFETIME_S = 4 * 3600
"""One worker serves all scenarios, also on a busy machine."""


@pytest.fixture(scope="module")
def worker():
    with Worker(timeout_s=LIFETIME_S) as started:
        yield started


@pytest.mark.soak
@pytest.mark.parametrize("key", [key for key in builtin() if key not in SMALL])
def test_a_scenario_and_its_branch_give_the_native_replies(worker, key):
    assert mismatches(visit_builtin(key), worker) == []
