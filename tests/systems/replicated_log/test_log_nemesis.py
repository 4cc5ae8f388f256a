"""Under every fault the correct version violates no invariant."""

import pytest

from tests.systems.replicated_log.logs import RESTLESS, TRANSACTIONS, changed, metrics, played
from tests.systems.replicated_log.recounting import assert_conserved

pytestmark = pytest.mark.proof


@pytest.mark.parametrize(
    "more",
    [{}, TRANSACTIONS, {"brokers": {"power_cut": True}}, {"producers": {"acks": "1"}}],
    ids=["plain", "transactions", "power cuts", "acks=1"],
)
def test_invariants_hold_under_faults(more):
    for seed in range(1, 9):
        ended = played(changed(RESTLESS, more), 5, seed=seed)
        assert ended.breaches == {}, seed
        assert_conserved(metrics(ended))
