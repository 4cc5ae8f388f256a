"""Where a planted bug is searched for, the correct version satisfies both the invariants and the history checker.

That each bug violates them is shown by tests/systems/test_witnesses.py.
"""

import pytest

from tests.quick import played
from tests.systems.planted_bugs import setups
from tests.systems.witnesses import history_verdict

OF_STORE = {name: setup for name, setup in setups().items() if setup.system == "replicated_store"}
MODELS = {setup.scenario: setup.invariant for setup in OF_STORE.values() if setup.in_history}


@pytest.mark.soak
@pytest.mark.parametrize("setup", [pytest.param(setup, id=name) for name, setup in OF_STORE.items() if not setup.in_history])
def test_the_correct_version_violates_nothing_under_the_searched_seeds(setup):
    model = MODELS.get(setup.scenario)
    for seed in setup.seeds:
        playing = played(setup.scenario("none", seed), seed)
        assert playing.breaches == {}, seed
        assert model is None or history_verdict(playing, model) == "yes", seed
