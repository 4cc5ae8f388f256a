"""The consistency models beyond the six isolation levels: planted anomalies, a brute-force oracle and the models' hierarchy."""

from collections import Counter

import pytest

from simulator.histories.isolation import anomaly_row
from simulator.judges.transactions.judging import STEPS
from simulator.judges.transactions.model_checks import judge_models, violations
from simulator.judges.transactions.models import FURTHER_MODELS
from simulator.judges.transactions.transaction import transactions
from simulator.maelstrom.workloads.consistency_models import TITLES
from simulator.maelstrom.workloads.histories import history_of
from simulator.scenarios.mistake import restored
from tests.judges.transactions import oracle, stores
from tests.judges.transactions.levels import STORES, YES
from tests.maelstrom.workload_driver import answers, records, workload

IMPLIES = {
    "strict-serializable": " ".join(FURTHER_MODELS),
    "serializable": "update-serializable",
    "strong-session-serializable": "serializable sequential strong-session-snapshot-isolation",
    "strong-snapshot-isolation": "strong-session-snapshot-isolation strong-read-committed",
    "strong-session-snapshot-isolation": "snapshot-isolation strong-session-read-committed causal",
    "strong-read-committed": "strong-session-read-committed strong-read-uncommitted",
    "strong-session-read-committed": "read-committed strong-session-read-uncommitted",
    "snapshot-isolation": " ".join(name for name, model in FURTHER_MODELS.items() if model.level and model.forbids).replace(
        "update-serializable", ""
    ),
    "repeatable-read": "cursor-stability monotonic-atomic-view",
    "linearizable": "sequential",
    "sequential": "causal",
}
PLANTED = [
    ("0 x+1; 0 y=; 0 x=", "strong-session-serializable strong-session-snapshot-isolation sequential read-your-writes", "serializable"),
    ("0 x+1; 1 x=", "strong-snapshot-isolation linearizable", "strong-session-serializable strong-read-committed sequential causal"),
    ("0 x+1; 0 x+2; 1 x=21", "strong-session-read-uncommitted monotonic-writes pram", "serializable writes-follow-reads"),
    ("0 x+1; 1 x+2; 2 x=21", "strong-read-uncommitted", "strong-session-serializable"),
    ("0 x=1; 0 x+1", "strong-session-read-committed", "strong-read-uncommitted"),
    ("0 x=1; 1 x+1", "strong-read-committed", "strong-session-read-committed"),
    ("0 x= y+1; 1 y= x+1", "update-serializable", "strong-session-snapshot-isolation consistent-view"),
    ("0 x= x+1; 1 x= x+2", "cursor-stability update-atomic parallel-snapshot-isolation", "prefix read-atomic"),
    ("0 x+1 y+1; 1 x= y=1", "read-atomic consistent-view forward-consistent-view", "monotonic-atomic-view sequential"),
    ("0 x+1 y+1; 1 y=1 x=", "monotonic-atomic-view monotonic-view monotonic-snapshot-read", "cursor-stability"),
    ("0 x+1; 1 x=1 y+1; 2 y=1 x=", "causal-cerone prefix", "update-atomic"),
    ("0 x+1; 1 x=1; 1 x=", "monotonic-reads", "read-your-writes"),
    ("0 x+1; 1 x=1; 1 x+2; 2 x=2", "writes-follow-reads causal", "pram"),
    ("0 x+1; 1 x=11", "strong-read-uncommitted", "monotonic-reads"),
]
"""A history, models that it violates, and models that allow it."""


def history(text):
    """Transactions one after another, each with its client: x+1 appends 1 to x, and x=12 reads [1, 2]."""
    rows = []
    for index, (client, *words) in enumerate(map(str.split, text.split(";"))):
        steps = [["append", word[0], int(word[2:])] if word[1] == "+" else ["r", word[0], [*map(int, word[2:])]] for word in words]
        rows.append((int(client), "txn", None, steps, steps, 2 * index, 2 * index + 1))
    return records(*rows)


def verdicts(made):
    result = judge_models(made, [*TITLES], STEPS)
    assert all(anomaly_row(found, 1)["title"] for found in violations(result))
    found = {verdict.model: verdict.verdict for verdict in result.verdicts}
    assert not [(model, weak) for model in IMPLIES for weak in IMPLIES[model].split() if (found[model], found[weak]) == ("yes", "no")]
    return found


@pytest.mark.parametrize(("text", "violated", "allowing"), PLANTED)
def test_planted_anomaly_violates_only_the_models_that_forbid_it(text, violated, allowing):
    expected = dict.fromkeys(violated.split(), "no") | dict.fromkeys(allowing.split(), "yes")
    checked = workload("txn-list-append", consistency_models=tuple(expected)).check(history(text))
    assert answers(checked) == expected
    assert all(verdict.conflict for verdict in checked.verdicts if verdict.verdict == "no")


def test_every_model_has_a_planted_anomaly():
    assert {name for _text, violated, _allowing in PLANTED for name in violated.split()} == set(FURTHER_MODELS)


def test_an_indeterminate_transaction_may_take_effect_after_its_clients_next():
    made = history("0 x+1; 0 x=; 0 x=1")
    made[0].outcome = "info"
    assert set(verdicts(history_of(made)).values()) == {"yes"}


def test_a_session_violation_says_that_one_client_ran_both():
    (verdict,) = (
        workload("txn-list-append", consistency_models=("strong-session-serializable",)).check(history("0 x+1; 0 x=; 1 x=1")).verdicts
    )
    assert "the same client ran T0 and then T1" in restored(verdict.row())


def test_a_partial_check_says_so():
    exact, partial = workload("txn-list-append", consistency_models=("strong-PL-2", "PL-2+")).check(history("0 x+1; 0 x=1")).verdicts
    assert "only in part" in partial.template and "only in part" not in exact.template


@pytest.mark.proof
@pytest.mark.parametrize("lists", [True, False], ids=["lists", "registers"])
def test_verdicts_match_the_oracle_and_the_hierarchy(lists):
    seen = Counter()
    for seed in range(25):
        for store in STORES:
            made = stores.history(seed, store, lists, 5 + seed % 2, processes=2 + seed % 3, keys=1 + seed % 3, longest=2 + seed % 3)
            found = verdicts(made)
            for model, holds in oracle.ordered_levels(transactions(made)[0]).items():
                assert found[model] == YES[holds], (seed, store, model)
                seen[model, holds] += 1
    assert len(seen) == 6
