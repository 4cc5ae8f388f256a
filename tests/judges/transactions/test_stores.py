"""A correct store shows no anomalies; a store that omits a rule shows the anomaly that the rule prevents."""

import pytest

from simulator.judges.transactions.anomaly import MODELS
from simulator.judges.transactions.judging import judge
from tests.judges.transactions import stores
from tests.proof import seeds

pytestmark = pytest.mark.slow

LEVELS = {
    "strict-serializable": stores.Store,
    "serializable": stores.Stale,
    "snapshot-isolation": stores.Snapshots,
    "read-committed": stores.ReadCommitted,
}
TWINS = {
    "G0": stores.Dirty,
    "G1a": stores.Dirty,
    "G1b": stores.Torn,
    "G1c": stores.Dirty,
    "lost-update": stores.NoFirstCommitter,
    "G-single-item": stores.ReadCommitted,
    "G-nonadjacent-item": stores.Sites,
    "G2-item": stores.Snapshots,
    "internal": stores.Forgetful,
    "duplicate-elements": stores.Twice,
    "incompatible-order": stores.Reordered,
    "G-single-item-realtime": stores.Stale,
    "thin-air-read": stores.Inventive,
    "future-read": stores.Hasty,
}


@pytest.mark.parametrize("tried", seeds(30, 80, soak=1000))
@pytest.mark.parametrize("level", LEVELS)
def test_store_satisfies_its_isolation_level(level, tried):
    for seed in tried:
        made = stores.history(seed, LEVELS[level], seed % 2 == 0, transactions=30, processes=5, keys=3)
        found = {verdict.model: verdict.verdict for verdict in judge(made).verdicts}
        assert found[level] == found["read-committed"] == found["read-uncommitted"] == "yes", seed
        assert level not in MODELS[:1] or set(found.values()) == {"yes"}, seed


@pytest.mark.parametrize("tried", seeds(10, 0, soak=300))
@pytest.mark.parametrize("values", [2, 5, 20])
def test_repeated_values_cause_no_false_positives(values, tried):
    for seed in tried:
        made = stores.history(seed, stores.Store, seed % 2 == 0, transactions=100, processes=8, keys=3, most=100, values=values)
        judged = judge(made, steps=4000)
        assert "no" not in [verdict.verdict for verdict in judged.verdicts] and not judged.anomalies, seed


@pytest.mark.parametrize("name", TWINS)
def test_planted_bug_reports_expected_anomaly(name):
    found = []
    for seed in range(60):
        judged = judge(stores.history(seed, TWINS[name], transactions=20, processes=4, keys=3))
        found += [anomaly for anomaly in judged.anomalies if anomaly.name == name]
    assert found
    for anomaly in found:
        assert anomaly.concerned and all(link.source in anomaly.concerned for link in anomaly.links)
        if len(anomaly.links) > 1:
            assert [link.target for link in anomaly.links] == [*anomaly.concerned[1:], anomaly.concerned[0]], "the links go round"
