"""Rendezvous hashing: a key belongs to the node with the highest score for it. No table, and nothing else moves.

D. Thaler, C. Ravishankar, Using name-based mappings to increase hit rates, IEEE/ACM ToN 6(1), 1998; weights: C.
Schindelhauer, G. Schomaker, Weighted distributed hash tables, SPAA 2005.
"""

from simulator.engine.chance import log, uniform

NODES_AT_MOST = 4096
SAFETY = 1.0 - 1e-9
"""A margin for rounding errors."""


def score(key, item, node, weight):
    """Of a node for an item (a number below 2**50): the highest of several is a node's in proportion to its weight."""
    return -weight / log(uniform(key, item * NODES_AT_MOST + node))


def beats(key, item, node, weight, highest):
    """Whether a node's score is above `highest`. Most nodes need no logarithm, because -log(u) is at least 1 - u."""
    draw = uniform(key, item * NODES_AT_MOST + node)
    return weight >= highest * (1.0 - draw) * SAFETY and -weight / log(draw) > highest
