"""Under a nemesis, a consumer group's invariants hold and the group stabilizes."""

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.replicated_log.groups.faults import BUSY, ROUGH, is_at_rest
from tests.systems.replicated_log.groups.running import PROTOCOLS, built, config, go
from tests.systems.replicated_log.recounting import assert_conserved


@pytest.mark.soak_except("classic-long faults-seeds 1-1", "cooperative-short faults-seeds 1-1", "new-long faults-seeds 1-1")
@pytest.mark.parametrize("tried", [*proof_seeds(1), *fixed_soak_seeds(170, pieces=10)])
@pytest.mark.parametrize("rough", ROUGH)
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_group_invariants_hold_under_faults_and_group_stabilizes(protocol, rough, tried):
    for seed in tried:
        run = go(built(config(PROTOCOLS[protocol] | BUSY, **ROUGH[rough]), seed, 64), 34)  # faults end at 24 s, sessions expire 6 s later
        for until_s in (48, 64):
            if not is_at_rest(run):  # a crash at a rarely reached crash point may occur late
                go(run, until_s)
        summary = run.summary()
        figures = {row["key"]: row["value"] for row in summary["metrics"]}
        assert not summary["breaches"], seed
        assert is_at_rest(run), seed
        assert figures["passed_over"] == figures["lost"] == figures["stored_twice"] == 0, seed
        assert_conserved(figures)
