"""The data: 1,797 handwritten digits of 8 x 8 pixels, and which of them are kept back for the test. digits.md has credit and licence.

The digits are in the order of `rng.permutation(1797)` with numpy 2's `rng = default_rng(seed)`, and shards in that of its next
permutation. So a notebook can train and test on the very same data as a run.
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
"""The value of a pixel that is full. The model sees pixel / INK."""
FEATURES = 65
"""The pixels, and one that is always full: its weights are the biases."""
DIGITS = 1797
TRAINING = 1347
"""So many are dealt to the clients; the other 450 are the test."""


class Examples(NamedTuple):
    """pixels: a row of FEATURES whole numbers for each example. labels: the digit that each shows."""

    pixels: Ints
    labels: Ints


def examples(rows: Ints) -> Examples:
    """The digits in these lines of the file."""
    table = _table()
    return Examples(table.pixels[rows], table.labels[rows])


def training_rows(seed: int) -> Ints:
    """The lines that clients may learn from, in a random order."""
    return _order(seed)[:TRAINING]


def held_out_rows(seed: int) -> Ints:
    """The lines by which a model is tested."""
    return _order(seed)[TRAINING:]


def shard_order(seed: int, shards: int) -> Ints:
    """The order in which so many shards are dealt."""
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
    """numpy promises the bits of PCG64 for all versions, but not how a Generator shuffles with them: that is written out here."""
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
