"""Where a planted bug is searched for, the correct version satisfies both the invariants and the history checker.

That each bug violates them is shown by tests/systems/test_witnesses.py.
"""

import pytest

from simulator.engine.clock import S
from tests.systems.replicated_store.store_bugs import CAUGHT, SEEDS, config, duration_s
from tests.systems.replicated_store.stores import breaches, ran, verdicts


@pytest.mark.proof
@pytest.mark.parametrize(("design", "more", "model"), [
    pytest.param(design, more, model, id=f"{bug}-{design}") for bug, design, more, _invariant, model in CAUGHT])
def test_the_correct_version_violates_nothing_under_all_searched_seeds(design, more, model):
    for seed in SEEDS:
        run = ran(config(design, more, seed), seed, round(duration_s(more) * S))
        assert not breaches(run), (seed, breaches(run))
        assert model is None or verdicts(run, model) == {model: "yes"}, seed
