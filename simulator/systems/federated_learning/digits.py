"""The data set: 1,797 handwritten digits of 8 x 8 pixels, split into training and test sets. See digits.md for credit and licence.

The examples are ordered by `rng.permutation(1797)` with NumPy 2's `rng = default_rng(seed)`, and shards by the next permutation. A
notebook can therefore train and test on exactly the same data as a run.
"""

import gzip
from collections.abc import Iterator
from functools import cache, lru_cache
from importlib.resources import files
from typing import NamedTuple

import numpy as np

from simulator.systems.federated_learning.arithmetic import Ints

LABELS = 10
INK = 16
"""The maximum pixel value. The model's input is pixel / INK."""
FEATURES = 65
"""64 pixels and one constant feature, whose weights are the biases."""
DIGITS = 1797
TRAINING = 1347
"""The size of the training set; the other 450 examples are the test set."""


class Examples(NamedTuple):
    """Labelled examples. pixels: one row of FEATURES integers per example. labels: the digit of each."""

    pixels: Ints
    labels: Ints


def examples(rows: Ints) -> Examples:
    """The examples in these rows of the file."""
    table = _table()
    return Examples(table.pixels[rows], table.labels[rows])


def training_rows(seed: int) -> Ints:
    """The rows of the training set, in random order."""
    return _order(seed)[:TRAINING]


def held_out_rows(seed: int) -> Ints:
    """The rows of the test set."""
    return _order(seed)[TRAINING:]


def shard_order(seed: int, shards: int) -> Ints:
    """The order in which the shards are assigned to clients."""
    words = _words(seed)
    _permutation(words, DIGITS)
    return _permutation(words, shards)


@cache
def _table() -> Examples:
    lines = gzip.decompress((files(__package__) / "digits.csv.gz").read_bytes()).split()
    table = np.array([[int(value) for value in line.split(b",")] for line in lines], dtype=np.int64)
    labels = table[:, -1].copy()
    table[:, -1] = INK
    return Examples(table, labels)


@lru_cache(maxsize=16)
def _order(seed: int) -> Ints:
    return _permutation(_words(seed), DIGITS)


def _permutation(words: Iterator[int], count: int) -> Ints:
    """NumPy's shuffle, reimplemented: NumPy guarantees the PCG64 bit stream across versions, but not how a Generator uses it."""
    order = list(range(count))
    for last in range(count - 1, 0, -1):
        mask = (1 << last.bit_length()) - 1
        other = next(word & mask for word in words if word & mask <= last)
        order[last], order[other] = order[other], order[last]
    return np.array(order, dtype=np.int64)


def _words(seed: int) -> Iterator[int]:
    generator = np.random.PCG64(seed)
    while True:
        for bits in generator.random_raw(1024).tolist():
            yield from (bits & 0xFFFFFFFF, bits >> 32)
