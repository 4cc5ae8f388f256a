"""Latencies of one or many runs together, as a log-linear histogram that adds up exactly, in any order.

Bucket b lies between 2^(b // 512) (1 + b % 512 / 512) ns and the next; each has a count and a sum. A percentile is
the mean of its bucket: exact where the mass sits in points, within 0.2 % elsewhere.
"""

import zlib
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache, cached_property
from math import ceil

import numpy as np

from simulator.parts.load.histogram import buckets_of

NOTHING = np.zeros((0, 3), np.int64)
HEAD = np.dtype("<i8")


@dataclass(frozen=True)
class Tail:
    """rows: int64[n, 3], rising by bucket: bucket, count above 0, sum of the latencies in ns. shortest, longest: in ns."""

    rows: np.ndarray
    shortest: int = 0
    longest: int = 0

    @cached_property
    def count(self) -> int:
        """How many latencies."""
        return int(self._so_far[-1]) if len(self.rows) else 0

    @property
    def mean(self) -> float:
        """In ns; 0 where there are none."""
        return int(self.rows[:, 2].sum()) / self.count if len(self.rows) else 0.0

    def quantile(self, q: float, missing: int = 0) -> float | None:
        """The latency (ns) that a share q of all does not exceed, `missing` more being infinitely slow; None where it is infinite."""
        return self.quantiles([q], missing)[0]

    def quantiles(self, shares: Iterable[float], missing: int = 0) -> list[float | None]:
        """quantile() of each share."""
        ranks = [ceil(q * (self.count + missing) - 1e-9) for q in shares]
        if not len(self.rows):
            return [None] * len(ranks)
        places = self._so_far.searchsorted([min(max(1, rank), self.count) for rank in ranks])
        means = (self.rows[places, 2] / self.rows[places, 1]).tolist()
        shortest, longest = float(self.shortest), float(self.longest)
        return [None if rank > self.count else min(max(mean, shortest), longest) for rank, mean in zip(ranks, means, strict=True)]

    def within(self, ns: float) -> int:
        """How many did not exceed `ns`: quantile(q) <= ns where, and only where, so many are a share q or more."""
        if not len(self.rows) or ns < self.shortest:
            return 0
        return self.count if ns >= self.longest else int(self.rows[self._means <= ns, 1].sum())

    def beyond(self, points: int = 200) -> tuple[list[float], list[float]]:
        """The complementary distribution: (latencies in ns, share of all that is slower), at most `points` of them, evenly
        spaced in the logarithm of the latency, from the quickest hundredth on. The share never rises, and the last is above 0."""
        if not len(self.rows):
            return [], []
        slower = self.count - self._so_far
        means = self._means
        first = means[int(np.searchsorted(-slower, -0.99 * self.count))]
        grid = np.geomspace(max(first, 1.0), max(means[-1], 1.0), points)
        places = np.unique(np.searchsorted(means, grid).clip(0, len(means) - 1))
        places = places[slower[places] > 0]
        return means[places].tolist(), (slower[places] / self.count).tolist()

    def pack(self, compress: bool = True) -> bytes:
        """As bytes for `unpacked`. compress: False for what is soon packed anew: quicker by far, and three times as many bytes."""
        if not len(self.rows):
            return b""
        buckets, counts, sums = self.rows.T
        columns = np.stack([np.diff(buckets, prepend=0), counts, sums - counts * _lower_edges()[buckets]])
        head, planes = np.array([self.shortest, self.longest], HEAD).tobytes(), _planes(columns)
        if not compress:
            return b"".join([bytes([len(planes)]), head, *planes])
        return zlib.compress(b"".join([head, *planes, bytes((HEAD.itemsize - len(planes)) * columns.size)]), 1)

    @cached_property
    def _so_far(self) -> np.ndarray:
        """How many latencies are in each bucket and those below."""
        return np.cumsum(self.rows[:, 1])

    @cached_property
    def _means(self) -> np.ndarray:
        return self.rows[:, 2] / self.rows[:, 1]


def counted(cells: np.ndarray, shortest: int, longest: int) -> Tail:
    """The latencies that a histogram, int64[buckets, 2], has counted and summed; the shortest and the longest of them are known."""
    first, last = buckets_of([shortest, longest])
    cells = cells[first:last + 1]
    used = (cells[:, 0] != 0).nonzero()[0]  # Numpy finds truths three times as fast as numbers
    rows = np.empty((3, len(used)), np.int64).T  # each column in one piece
    rows[:, 0], rows[:, 1:] = first + used, cells.take(used, 0)
    return Tail(rows, shortest, longest)


def together(tails: Iterable[Tail]) -> Tail:
    """All of them as one."""
    some = [tail for tail in tails if len(tail.rows)]
    if len(some) < 2:
        return some[0] if some else Tail(NOTHING)
    first = min(int(tail.rows[0, 0]) for tail in some)
    counts, sums = np.zeros((2, max(int(tail.rows[-1, 0]) for tail in some) - first + 1), np.int64)
    for tail in some:
        places = tail.rows[:, 0] - first
        np.add.at(counts, places, tail.rows[:, 1])
        np.add.at(sums, places, tail.rows[:, 2])
    used = (counts != 0).nonzero()[0]  # Numpy finds truths faster than numbers
    rows = np.empty((3, len(used)), np.int64).T  # each column in one piece
    rows[:, 0], rows[:, 1], rows[:, 2] = first + used, counts[used], sums[used]
    return Tail(rows, min(tail.shortest for tail in some), max(tail.longest for tail in some))


def unpacked(packed: bytes) -> Tail:
    """The Tail that `pack` packed."""
    if not packed:
        return Tail(NOTHING)
    compressed = packed[0] > HEAD.itemsize  # else that is how many planes there are: zlib never begins with so small a number
    raw = zlib.decompress(packed) if compressed else packed[1:]
    head = np.frombuffer(raw, HEAD, 2)
    planes = np.frombuffer(raw, np.uint8, offset=head.nbytes).reshape(HEAD.itemsize if compressed else packed[0], 3, -1)
    columns = planes[0].astype(np.int64)
    for place, plane in enumerate(planes[1:], 1):
        if plane.any():
            columns += plane.astype(np.int64) << 8 * place
    buckets, counts, sums = columns
    buckets.cumsum(out=buckets)
    sums += counts * _lower_edges()[buckets]
    return Tail(columns.T, int(head[0]), int(head[1]))


def _planes(columns: np.ndarray) -> list[np.ndarray]:
    """The lowest byte of each number, then the next of each, as far as there are any: most numbers are small."""
    planes: list[np.ndarray] = []
    while columns.any() and len(planes) < HEAD.itemsize:
        planes.append(columns.astype(np.uint8))
        columns = columns >> 8
    return planes


@cache
def _lower_edges() -> np.ndarray:
    """The lower edge of each bucket in whole ns, rounded down."""
    octave, part = np.divmod(np.arange(63 * 512), 512)
    return np.floor(np.ldexp(1.0 + part / 512, octave)).astype(np.int64)
