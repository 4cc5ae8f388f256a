"""50 rounds of FedAvg with 20 clients, including segments, compared with the same training in a plain NumPy loop with BLAS.

Measures CPU-seconds from the config to the last segment, and the longest gap between segments, which a user sees as progress.
"""

import time
from itertools import pairwise

import numpy as np

import simulator.systems  # noqa: F401 (registers them)
from simulator.scenarios.play import prepare
from tests.systems.federated_learning import textbook
from tests.systems.federated_learning.learning import document

ROUNDS, CLIENTS, EPOCHS, BATCH, RATE = 50, 20, 5, 10, 0.1
AT_MOST_S = 10.0


def main() -> None:
    """Print the CPU time and accuracy of both."""
    baseline_s, baseline_accuracy = plain_loop()
    timestamps, run = [time.process_time()], prepare(document({"rounds": ROUNDS, "clients": CLIENTS}, 60))
    timestamps += [time.process_time() for _segment in run.segments()]
    metrics = {metric["key"]: metric["value"] for metric in run.summary()["metrics"]}
    assert metrics["rounds"] == ROUNDS
    spent_s, longest_s = timestamps[-1] - timestamps[0], max(after - before for before, after in pairwise(timestamps))
    print(f"plain NumPy loop {baseline_s:5.1f} CPU-s  accuracy {baseline_accuracy:.3f}")
    print(
        f"distviz          {spent_s:5.1f} CPU-s  accuracy {metrics['accuracy']:.3f}  {spent_s / baseline_s:.1f} times as long  "
        f"(target {AT_MOST_S:.0f} s: {'met' if spent_s < AT_MOST_S else 'MISSED'})"
    )
    print(f"  {len(timestamps) - 1} segments, slowest {longest_s:.2f} CPU-s")


def plain_loop() -> tuple[float, float]:
    """(CPU-seconds, accuracy) without a network, a trace, or bit-for-bit reproducibility across machines."""
    began, rng, weights = time.process_time(), np.random.default_rng(1), np.zeros(650)
    shards, held_out = np.array_split(textbook.training(1), CLIENTS), textbook.held_out(1)
    for _ in range(ROUNDS):
        trained = np.tile(weights, (CLIENTS, 1))
        for local, shard in zip(trained, shards, strict=True):
            for order in (rng.permutation(shard) for _ in range(EPOCHS)):
                for first in range(0, len(order), BATCH):
                    local[:] -= RATE * textbook.gradient(local, order[first : first + BATCH])
        weights = np.average(trained, 0, [*map(len, shards)])
    accuracy = (textbook.probabilities(weights, held_out).argmax(axis=1) == textbook.Y[held_out]).mean()
    return time.process_time() - began, float(accuracy)
