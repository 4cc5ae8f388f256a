"""The checkers' verdicts, sentences, witnesses and counterexamples for seeded histories are as recorded."""

import inspect
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from simulator.histories.verdicts import judgement
from simulator.judges.consistency.reading import Read
from tests.judges.consistency import objects, stores
from tests.judges.delivery import kafka, logs
from tests.judges.transactions import stores as databases
from tests.readable import checksum, outline
from tests.recorded_text import assert_as_recorded

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
SEEDS = range(12)


def classes(module, base=object):
    """The correct model and its variants with planted bugs."""
    return {
        name: kind
        for name, kind in vars(module).items()
        if inspect.isclass(kind) and kind.__module__ == module.__name__ and issubclass(kind, base)
    }


def unordered(seed, kind):
    return replace(objects.history(seed, kind, count=12), kind="unordered-queue")


HISTORIES = {
    "registers": {name: partial(stores.history, count=16, store=kind) for name, kind in classes(stores, stores.Register).items()},
    "registers-with-two-keys": {
        "stale, with repeated values": partial(stores.history, count=20, keys=("x", "y"), store=stores.Stale, repeat=True),
        "lossy, with final reads": partial(stores.history, count=20, keys=("x", "y"), store=stores.Loses, finals=2),
        "stale, without compare-and-set": partial(stores.history, count=20, keys=("x", "y"), store=stores.Stale, cas=0),
        "arbitrary": stores.small,
        "arbitrary, with repeated values": partial(stores.small, repeat=True),
    },
    "replicas": {
        "sequential": partial(stores.sequential, count=20),
        "causal": partial(stores.replicated, count=24),
        "causal, not convergent": partial(stores.replicated, count=24, last_wins=False),
        "eventual": partial(stores.replicated, count=24, causal=False),
        "eventual, any replica": partial(stores.replicated, count=24, causal=False, sticky=False),
    },
    "objects": {name: partial(objects.history, kind=kind, count=12) for name, kind in classes(objects).items()},
    "unordered-queues": {name: partial(unordered, kind=kind) for name, kind in classes(objects, objects.Queue).items()},
    "list-append": {name: partial(databases.history, store=kind) for name, kind in classes(databases).items()},
    "read-write-registers": {
        name: partial(databases.history, store=kind, lists=False)
        for name, kind in classes(databases).items()
        if kind not in (databases.Reordered, databases.Twice)  # these need lists
    },
    "logs": {name: lambda seed, kind=kind: kind(seed).history(40) for name, kind in classes(logs).items()},
}
PLANTS = {
    name: plant
    for name, plant in vars(kafka).items()
    if inspect.isfunction(plant) and list(inspect.signature(plant).parameters)[:1] in (["kafka"], ["arguments"])
}


def checked(history):
    return judgement(Read("", history, transactional=any(operation.f == "txn" for operation in history.operations)))


def answers(result):
    return "".join(row["verdict"][0] for row in result["verdicts"])


def described(result):
    """The strongest model's verdict, the weakest violated one's, and the anomalies."""
    rows = result["verdicts"]
    shown = {row["model"]: row for row in [rows[0], *[row for row in rows if row["verdict"] != "yes"][-1:]]}
    details = {
        model: {key: value for key, value in row.items() if value not in (None, [], {}) and key not in ("model", "title")}
        for model, row in shown.items()
    }
    anomalies = {kind: ids for kind, ids in result["anomalies"].items() if ids}
    return outline(details | anomalies | ({"isolation": result["isolation"]} if result["isolation"] else {}), rows=1)


@pytest.mark.parametrize("family", HISTORIES)
def test_seeded_histories(pytestconfig, family):
    lines = ["For each seed: each model's verdict (yes, no, unknown), strongest first, and a checksum of the whole result."]
    for name, make in HISTORIES[family].items():
        results = [checked(make(seed)) for seed in SEEDS]
        worst = max(SEEDS, key=lambda seed: answers(results[seed]).count("n"))
        lines += [f"\n## {name}", " ".join(f"{answers(result)}:{checksum(result)}" for result in results)]
        lines += [f"Seed {worst}:", described(results[worst])]
    assert_as_recorded(pytestconfig, FOLDER / f"{family}.txt", "\n".join(lines))


def test_anomalies_planted_in_a_transactional_log(pytestconfig):
    results = {name: checked(kafka.planted(1, plant)) for name, plant in PLANTS.items()}
    text = "\n".join(f"## {name}: {answers(result)}:{checksum(result)}\n{described(result)}" for name, result in results.items())
    assert_as_recorded(pytestconfig, FOLDER / "transactional-log.txt", text)
