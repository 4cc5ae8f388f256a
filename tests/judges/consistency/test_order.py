"""The topological sort of bit masks, against the standard library's."""

from graphlib import CycleError, TopologicalSorter
from random import Random

from simulator.judges.consistency.order import bits, sorted_by


def has_cycle(preds):
    try:
        TopologicalSorter(dict(enumerate(map(bits, preds)))).prepare()
    except CycleError:
        return True
    return False


def test_bits_are_listed_lowest_first():
    assert [bits(mask) for mask in (0, 1, 0b10110, 1 << 5000 | 2)] == [[], [0], [1, 2, 4], [1, 5000]]


def test_a_random_graph_gets_a_valid_order_or_a_real_cycle():
    random, cycles = Random(1), 0
    for _ in range(300):
        count = random.randint(1, 80)
        preds = [sum({1 << random.randrange(count) for _ in range(random.choice((0, 0, 1, 2)))}) for _ in range(count)]
        order, cycle = sorted_by(count, preds)
        assert bool(cycle) == has_cycle(preds)
        assert sorted(order) == ([] if cycle else list(range(count)))
        assert all(set(bits(preds[node])) <= set(order[:place]) for place, node in enumerate(order))
        assert all(earlier in bits(preds[later]) for later, earlier in zip(cycle, cycle[1:] + cycle[:1], strict=True))
        cycles += bool(cycle)
    assert 50 < cycles < 250
