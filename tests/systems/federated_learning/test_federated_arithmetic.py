"""The data, its splits and the model, and bit-identical arithmetic on any CPU."""

import ast
import os
import subprocess
import sys
from base64 import b64decode
from pathlib import Path

import numpy as np
import pytest
from numpy._core._multiarray_umath import __cpu_dispatch__

from simulator.engine import chance
from simulator.systems import federated_learning
from simulator.systems.federated_learning import arithmetic, digits, model
from simulator.systems.federated_learning.config import Data
from simulator.systems.federated_learning.splits import partition_rows
from tests.systems.federated_learning import textbook
from tests.systems.federated_learning.learning import fingerprints

ROWS = np.arange(200)
SOME = np.random.default_rng(1).normal(size=650)


def counts(hands) -> np.ndarray:
    """Example counts, indexed by client and label."""
    return np.array([np.bincount(textbook.Y[hand], minlength=10) for hand in hands])


def test_digits_match_uci_dataset():
    everything = digits.examples(np.arange(digits.DIGITS))
    assert np.bincount(everything.labels).tolist() == [178, 182, 177, 183, 181, 182, 181, 179, 174, 180]
    assert np.array_equal(everything.pixels / 16, textbook.X)


@pytest.mark.parametrize("seed", [0, 1, 2**31])
def test_split_and_shards_are_reproducible_with_plain_numpy(seed):
    rng = np.random.default_rng(seed)
    assert [*digits.training_rows(seed), *digits.held_out_rows(seed)] == [*rng.permutation(1797)]
    assert [*digits.shard_order(seed, 40)] == [*rng.permutation(40)]


@pytest.mark.parametrize("clients", [1, 20, 200])
@pytest.mark.parametrize(
    "data",
    [Data(), Data(split="shards", shards=6), Data(split="dirichlet", alpha=0.01), Data(split="late_label")],
    ids=lambda data: data.split,
)
def test_training_set_is_partitioned_with_no_empty_client(data, clients):
    hands = partition_rows(3, data, clients, 1)
    assert len(hands) == clients and all(map(len, hands))
    assert sorted(np.concatenate(hands)) == sorted(textbook.training(3))


def test_two_shards_typically_hold_two_labels():
    known = (counts(partition_rows(1, Data(split="shards"), 20, 0)) > 0).sum(axis=1)
    assert np.median(known) == 2 and known.max() <= 4


def test_only_stragglers_hold_the_late_label():
    held = counts(partition_rows(1, Data(split="late_label", digit=4), 20, 3))[:, 4]
    assert not held[:17].any() and held[17:].all()


@pytest.mark.slow
@pytest.mark.parametrize("alpha", [0.1, 0.5, 5.0])
def test_label_share_variance_matches_dirichlet_distribution(alpha):
    held = np.hstack([counts(partition_rows(seed, Data(split="dirichlet", alpha=alpha), 5, 0)) for seed in range(30)])
    assert (held / held.sum(axis=0)).var() == pytest.approx(0.2 * 0.8 / (5 * alpha + 1), rel=0.12)


def test_decay_is_the_exponential_function():
    x = np.linspace(0, 800, 400_001)
    assert np.abs(arithmetic.decay(x) - np.exp(-x)).max() < 3e-12


def test_normal_samples_have_expected_moments():
    drawn = arithmetic.normals(chance.stream(1, "test"), 20_000)
    assert [drawn.mean(), drawn.var(), (drawn**4).mean() / 3] == pytest.approx([0, 1, 1], abs=0.05)


@pytest.mark.parametrize("size", [1.0, 1e6])
def test_sgd_applies_fedprox_proximal_term_and_scaffold_correction(size):
    start, correction, steps = SOME * size, SOME[::-1] / 10, model.batches(200, 32, 2, 7)
    wanted = start
    for batch in steps:
        wanted = wanted - 0.2 * (textbook.gradient(wanted, batch) + 0.5 * (wanted - start) + correction)
    assert np.abs(model.descend(start, digits.examples(ROWS), steps, 0.2, 0.5, correction) - wanted).max() < 1e-11 * size


def test_each_epoch_is_a_different_permutation():
    steps = model.batches(25, 10, 2, 7)
    first, second = np.concatenate(steps).reshape(2, 25).tolist()
    assert [len(batch) for batch in steps] == [10, 10, 5] * 2 and first != second and sorted(first) == sorted(second) == [*range(25)]


def test_model_evaluation_matches_reference():
    weights = textbook.descended(ROWS + 200, 3, 1.0)
    found, chances, labels = model.evaluate(weights, digits.examples(ROWS)), textbook.probabilities(weights, ROWS), textbook.Y[ROWS]
    right = chances.argmax(axis=1) == labels
    assert (found.accuracy, found.by_label) == (right.mean(), tuple(right[labels == label].mean() for label in range(10)))
    assert found.loss == pytest.approx(-np.log(chances[ROWS, labels]).mean(), abs=1e-10)


def test_snapshot_quantization_error_is_within_half_a_step():
    shown = model.snapshot(3, SOME)
    assert np.abs(np.frombuffer(b64decode(shown.weights), np.int8) * shown.scale - SOME).max() <= shown.scale / 2 < 0.02


@pytest.mark.proof
def test_results_are_bit_identical_without_simd():
    plain = {
        "NPY_DISABLE_CPU_FEATURES": " ".join(__cpu_dispatch__),
        "OPENBLAS_CORETYPE": "Nehalem",
        "GLIBC_TUNABLES": "glibc.cpu.hwcaps=-AVX2,-FMA,-AVX512F",
    }
    command = "from tests.systems.federated_learning.learning import fingerprints; print(*fingerprints())"
    there = subprocess.run(
        [sys.executable, "-c", command], cwd=Path(__file__).parents[3], env=os.environ | plain, capture_output=True, text=True, check=True
    )
    assert there.stdout.split() == fingerprints()


def of_the_processor(source: str) -> list[str]:
    """Functions of numpy and math in `source` whose last bit depends on the processor or on numpy's version."""
    loose = {"exp", "log", "power", "pow", "sin", "cos", "tanh", "dot", "matmul", "linalg", "sum", "mean", "average", "default_rng"}
    nodes = list(ast.walk(ast.parse(source)))
    used = [node.attr for node in nodes if isinstance(node, ast.Attribute) and ast.unparse(node.value) in ("np", "np.random", "math")]
    used += [alias.name for node in nodes if isinstance(node, ast.ImportFrom) and node.module in ("math", "numpy") for alias in node.names]
    return [name for name in used if name in loose]


def test_no_cpu_dependent_math_functions_are_used():
    sources = [file.read_text(encoding="utf-8") for file in Path(federated_learning.__file__).parent.glob("*.py")]
    assert len(sources) > 10 and [name for source in sources for name in of_the_processor(source)] == []
    assert sorted(of_the_processor("from math import log\nx = np.exp(np.linalg.norm(y))")) == ["exp", "linalg", "log"]
