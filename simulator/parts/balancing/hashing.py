"""How strategies hash: in the part of Python that Numba compiles. The tables are made by simulator.parts."""

from simulator.engine.chance import below

POSITIONS = 2**32
INTERPOLATIONS = 4
"""Points are spread evenly, so each step of an interpolation search leaves about the square root of the distance."""


def hashed(key, source):
    """The number of a source, as good as random and always the same, in 0 .. 2**32 - 1."""
    return below(key, -1 - source, POSITIONS)


def successor(table, position):
    """Where in a ring the first point at `position` or behind it stands.

    table: [n, the positions of n points in ascending order, whose they are in the same order, ...].
    """
    points, low = table[0], 0
    if points == 0:
        return 0
    for _ in range(INTERPOLATIONS):
        low = min(max(low + ((position - table[1 + low]) * points >> 32), 0), points - 1)
    while low > 0 and table[low] >= position:
        low -= 1
    while low < points and table[1 + low] < position:
        low += 1
    return low if low < table[0] else 0
