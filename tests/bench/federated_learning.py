"""50 rounds of FedAvg with 20 clients, everything told for a viewer, against the same training as a plain numpy loop with BLAS.

CPU-seconds from the Config to the last Segment, and the longest wait for a Segment, by which a viewer sees progress.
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
    """Print what both cost."""
    peer_s, peer_accuracy = plain_loop()
    moments, playing = [time.process_time()], prepare(document({"rounds": ROUNDS, "clients": CLIENTS}, 60))
    moments += [time.process_time() for _segment in playing.segments()]
    metrics = {metric["key"]: metric["value"] for metric in playing.summary()["metrics"]}
    assert metrics["rounds"] == ROUNDS
    spent_s, longest_s = moments[-1] - moments[0], max(after - before for before, after in pairwise(moments))
    print(f"plain numpy loop {peer_s:5.1f} CPU-s  accuracy {peer_accuracy:.3f}")
    print(f"distviz          {spent_s:5.1f} CPU-s  accuracy {metrics['accuracy']:.3f}  {spent_s / peer_s:.1f} times as long  "
          f"(at most {AT_MOST_S:.0f} s: {'holds' if spent_s < AT_MOST_S else 'MISSED'})")
    print(f"  {len(moments) - 1} segments, the slowest in {longest_s:.2f} CPU-s")


def plain_loop() -> tuple[float, float]:
    """(CPU-seconds, accuracy) without a network, a trace, or bits that are the same everywhere."""
    began, rng, weights = time.process_time(), np.random.default_rng(1), np.zeros(650)
    hands, held_out = np.array_split(textbook.training(1), CLIENTS), textbook.held_out(1)
    for _ in range(ROUNDS):
        trained = np.tile(weights, (CLIENTS, 1))
        for local, hand in zip(trained, hands, strict=True):
            for order in (rng.permutation(hand) for _ in range(EPOCHS)):
                for first in range(0, len(order), BATCH):
                    local[:] -= RATE * textbook.gradient(local, order[first:first + BATCH])
        weights = np.average(trained, 0, [*map(len, hands)])
    accuracy = (textbook.probabilities(weights, held_out).argmax(axis=1) == textbook.Y[held_out]).mean()
    return time.process_time() - began, float(accuracy)
