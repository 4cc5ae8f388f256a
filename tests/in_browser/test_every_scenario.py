"""Every built-in scenario gives the native replies in Pyodide, also after actions.

A branch and its explanation cost several runs. The branches of the proofs attempt every kind of action; the soak has the others.
"""

import pytest

from tests.builtin import builtin
from tests.in_browser.parity import SMALL, mismatches, turn_of, visit_builtin
from tests.in_browser.pyodide import Worker
from tests.in_browser.varied_actions import COUNT, kinds_in_turn

LIFETIME_S = 4 * 3600
"""One worker serves all scenarios, also on a busy machine."""


def choose_branched() -> list[str]:
    """The shortest scenarios whose turns include every kind of action of each kernel."""
    documents = builtin()
    shortest = {}
    for key in sorted(documents, key=lambda key: (key not in SMALL, documents[key].duration_ns, key)):
        for kind in kinds_in_turn(documents[key], turn_of(key))[:COUNT]:
            shortest.setdefault((documents[key].facts.kernel, kind), key)
    return [key for key in documents if key in shortest.values() and key not in SMALL]


BRANCHED = choose_branched()
OTHERS = [key for key in builtin() if key not in (*SMALL, *BRANCHED)]


@pytest.fixture(scope="module")
def worker():
    with Worker(timeout_s=LIFETIME_S) as started:
        yield started


@pytest.fixture(scope="module")
def soak_worker():
    """A second one, because a worker that remembers a run replies differently."""
    with Worker(timeout_s=LIFETIME_S) as started:
        yield started


@pytest.mark.proof
@pytest.mark.parametrize("key", OTHERS)
def test_a_scenario_gives_the_native_replies(worker, key):
    assert mismatches(visit_builtin(key, with_branch=False), worker) == []


@pytest.mark.parametrize(
    "key",
    [*(pytest.param(key, marks=pytest.mark.proof) for key in BRANCHED), *(pytest.param(key, marks=pytest.mark.soak) for key in OTHERS)],
)
def test_a_scenario_and_its_branch_give_the_native_replies(request, key):
    worker = request.getfixturevalue("worker" if key in BRANCHED else "soak_worker")
    assert mismatches(visit_builtin(key), worker) == []
