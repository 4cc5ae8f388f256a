"""Under every fault the correct version violates no invariant."""

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.replicated_log.logs import RESTLESS, TRANSACTIONS, changed, metrics, played
from tests.systems.replicated_log.recounting import assert_conserved

pytestmark = pytest.mark.proof


@pytest.mark.parametrize("tried", [*proof_seeds(2), *fixed_soak_seeds(8)])
@pytest.mark.parametrize(
    "more",
    [{}, TRANSACTIONS, {"brokers": {"power_cut": True}}, {"producers": {"acks": "1"}}],
    ids=["plain", "transactions", "power cuts", "acks=1"],
)
def test_invariants_hold_under_faults(more, tried):
    for seed in tried:
        ended = played(changed(RESTLESS, more), 5, seed=seed)
        assert ended.breaches == {}, seed
        assert_conserved(metrics(ended))
