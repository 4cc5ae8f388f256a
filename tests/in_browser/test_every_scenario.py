"""Every built-in scenario gives the native replies in Pyodide, also after actions.

No change selects these proofs (ROTATION_ONLY in tests/suite/plan.py). They run in their shares, or with `make proof ONLY=parity`.
"""

import pytest

from tests.builtin import builtin
from tests.in_browser.parity import SMALL, mismatches, visit_builtin
from tests.in_browser.pyodide import Worker


@pytest.fixture(scope="module")
def worker():
    with Worker() as started:
        yield started


@pytest.mark.proof
@pytest.mark.parametrize("key", [key for key in builtin() if key not in SMALL])
def test_a_scenario_and_its_branch_give_the_native_replies(worker, key):
    assert mismatches(visit_builtin(key), worker) == []
