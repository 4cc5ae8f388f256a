"""Each isolation level's verdict matches its definition, on histories small enough to try every order and on known histories."""

import gzip
import json
from collections import Counter
from pathlib import Path

import pytest

from simulator.judges.consistency.entries import history as of_entries
from simulator.judges.consistency.history import History
from simulator.judges.consistency.reading import read
from simulator.judges.transactions.anomaly import MODELS
from simulator.judges.transactions.judging import judge
from simulator.judges.transactions.transaction import transactions
from tests.judges.transactions import oracle, stores
from tests.judges.transactions.levels import STORES, YES, levels
from tests.proof import fixed_soak_seeds, proof_seeds, seeds, soak_seeds

KNOWN = Path(__file__).resolve().parents[4] / "shared" / "histories" / "public"
known = pytest.mark.skipif(not KNOWN.exists(), reason="the known histories are not beside the project")


def names(judged):
    return {anomaly.name for anomaly in judged.anomalies}


@pytest.mark.parametrize("tried", [*proof_seeds(50, first=0), *soak_seeds(500)])
@pytest.mark.parametrize("lists", [True, False], ids=["lists", "registers"])
def test_isolation_verdicts_match_brute_force_oracle(lists, tried):
    answers = Counter()
    for seed in tried:
        for store in STORES:
            made = stores.history(seed, store, lists, 5 + seed % 2, processes=2 + seed % 4, keys=1 + seed % 3, longest=2 + seed % 3)
            judged = judge(made)
            found = levels(judged)
            for model, holds in oracle.levels(transactions(made)[0]).items():
                assert found[model] in (("no", "unknown") if holds is None else (YES[holds],)), (seed, store, model)
                answers[model, found[model]] += 1
            assert "no" not in found.values() or judged.anomalies, "what is broken is broken by something"
    assert all(answers[model, verdict] > len(tried) // 50 for model in MODELS[:5] for verdict in YES.values()), "there are all sorts"


@pytest.mark.parametrize("tried", [*seeds(25, 150, first=0), *fixed_soak_seeds(500, first=0)])
@pytest.mark.parametrize("lists", [True, False], ids=["lists", "registers"])
def test_repeated_values_get_sound_verdicts_and_serial_orders(lists, tried):
    answers = Counter()
    for seed in tried:
        for store in (stores.Store, stores.Snapshots, stores.Wild):
            made = stores.history(seed, store, lists, 5, keys=1 + seed % 2, longest=3, values=2)
            found = levels(judge(made))
            truth = oracle.levels(transactions(made)[0])
            assert found["snapshot-isolation"] in (YES[truth["snapshot-isolation"]], "unknown"), seed
            for model in MODELS[:2]:
                assert found[model] == YES[truth[model]], seed
                answers[model, found[model]] += 1
    assert all(answers[model, verdict] for model in MODELS[:2] for verdict in YES.values()), "there are all sorts"


@pytest.mark.proof
@known
def test_known_histories_get_their_verdicts_and_anomalies():
    lines = (KNOWN / "transactions.jsonl").read_text(encoding="utf-8").splitlines()
    assert len(lines) == 630
    for line in lines:
        case = json.loads(line)
        judged = judge(of_entries(list(enumerate(case["ops"]))))
        found = levels(judged)
        assert all(found[model] == YES[holds] for model, holds in case["models"].items()), case["name"]
        assert set(case["anomalies"]) <= names(judged), case["name"]


@known
def test_the_example_of_elles_paper_is_read_skew():
    judged = judge(read((KNOWN / "elle" / "paper-example.edn").read_text(encoding="utf-8"))[0].history)
    assert names(judged) == {"G-single-item"}
    assert levels(judged) == dict.fromkeys(MODELS[:4], "no") | dict.fromkeys(MODELS[4:], "yes")


@known
def test_knossos_multi_register_is_strict_serializable():
    found = read((KNOWN / "knossos" / "multi-register.edn").read_text(encoding="utf-8"))[0].history
    assert levels(judge(History(found.operations, initial=0)))["strict-serializable"] == "yes"


@pytest.mark.soak
@known
def test_huge_strongly_connected_component_is_checked():
    text = gzip.decompress((KNOWN / "elle" / "huge-scc.edn.gz").read_bytes()).decode()
    assert levels(judge(read(text)[0].history))["strict-serializable"] == "no"
