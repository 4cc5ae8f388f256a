"""The checksums that stand for an architecture's calls in its digest."""

from itertools import combinations

import numpy as np

from simulator.engine.chance import bits
from simulator.engine.trace import Trace
from simulator.systems.architecture.kernel.layout import LogColumn
from tests.systems.architecture.diagrams import ROUGH, built, go, shop
from tests.systems.architecture.observed import watch_calls

ROW = np.arange(-2, len(LogColumn) - 2, dtype=np.int64) * 10**12
FACTORS = np.array([bits(0, column) | 1 for column in range(len(LogColumn))], np.uint64)


def checksums(calls):
    """The reference implementation."""
    return calls.view(np.uint64) @ FACTORS


def test_the_kernel_hashes_the_sum_of_products_of_every_row():
    run, reference = built(shop() | {"nemesis": ROUGH}), Trace({})
    blocks = watch_calls(run)
    go(run, 20).recording.drain()
    calls = np.concatenate(blocks)
    reference.block("calls", calls, len(calls), checksums(calls))
    assert len(calls) > 1000
    assert run.trace._hashes["calls"].digest() == reference._hashes["calls"].digest()


def test_every_flipped_bit_and_every_swap_of_columns_changes_it():
    rows = [ROW]
    for column in LogColumn:
        rows += [ROW ^ ((np.arange(len(ROW)) == column) << np.int64(bit)) for bit in range(64)]
    for first, second in combinations(LogColumn, 2):
        rows.append(ROW.copy())
        rows[-1][[first, second]] = ROW[[second, first]]
    original, *changed = checksums(np.array(rows)).tolist()
    assert original not in changed


def test_the_digest_of_engine_7_is_still_that_of_whole_rows():
    then, now, calls = Trace({"engine": "7"}), Trace({"engine": "8"}), np.array([ROW, ROW + 1])
    now.older = {}
    then.block("calls", calls, 2)
    now.block("calls", calls, 2, checksums(calls))
    assert now.digest({"engine": "7"}) == then.digest() != now.digest()
