"""Packs the segments of a run into one block, for playback without a server.

The block is a zlib stream of all segments in order. Each is in the format of codec.py, uncompressed, and prefixed with its length in four
bytes (little-endian).
"""

import zlib
from collections.abc import Callable, Iterable
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake
from simulator.stage import codec

STEPS = ((1, 1), (2, 1), (4, 1), (8, 1), (16, 1), (64, 1), (64, 8), (64, 64))
"""Sampling strides for (requests or messages, timers). The first pair that makes the block small enough is used."""

LONGEST = 12_000_000
"""The hard limit in bytes for a block that exceeds the target size at every stride."""

LEVEL = 6
"""zlib's. Level 9 takes three to ten times as long for a block that is 1 % smaller."""

LENGTH = 4


class Bundle(NamedTuple):
    """A block, and the stride at which its requests or messages were sampled."""

    block: bytes
    stride: int


def bundle_payloads(payloads: Callable[[], Iterable[bytes]], bytes_at_most: int, level: int = LEVEL) -> Bundle:
    """Pack the segments that each call of `payloads` returns, sampled to fit `bytes_at_most` if possible. `level` is zlib's."""
    whole = _packed(payloads(), STEPS[0], bytes_at_most, level)
    if whole is not None:
        return Bundle(whole, 1)
    found, first, last = None, 1, len(STEPS) - 1
    while first < last:  # binary search: later steps give smaller blocks
        middle = (first + last) // 2
        block = _packed(payloads(), STEPS[middle], bytes_at_most, level)
        if block is None:
            first = middle + 1
        else:
            found, last = block, middle
    found = found or _packed(payloads(), STEPS[-1], LONGEST, level)
    if found is None:
        sentence = N_(
            "This run is too long to export as a single file, even if only some of its requests or messages are included. "
            "Reduce duration_s."
        )
        raise Mistake("run", sentence, status=413)
    return Bundle(found, STEPS[first][0])


def _packed(payloads: Iterable[bytes], step: tuple[int, int], bytes_at_most: int, level: int) -> bytes | None:
    """The block at one sampling step, or None if it exceeds `bytes_at_most`."""
    every = {"requests": step[0], "messages": step[0], "timers": step[1]}
    compressor, block = zlib.compressobj(level), bytearray()
    for payload in payloads:
        content = codec.thinned(payload, every)
        block += compressor.compress(len(content).to_bytes(LENGTH, "little") + content)
        if len(block) > bytes_at_most:
            return None
    block += compressor.flush()
    return bytes(block) if len(block) <= bytes_at_most else None
