"""Fills HAProxy's static map and the cycle of its roundrobin, both as [n, n servers]. Compiled by Numba.

Source: HAProxy 2.6, lb_map.c and lb_fwrr.c.
"""

from simulator.parts.balancing.planned_tables import WIDTH, Plan, find_records

MAX_WEIGHT = 256
TURNS = 16
"""Turns in a cycle of roundrobin per unit of weight."""
SHARE, SCORE = 1, 2
"""Fields of a record of a map."""
DUE, REMAINDER, HEAP = 2, 3, 4
"""Further fields of a record of a cycle, whose SHARE is its turns. HEAP: not of this server, but a place in the heap of scheduled ones."""
TIME_BITS = 24
"""The heap holds a server's priority, followed by the time of its last turn. The entry of that time names its record."""


def fill_map(table: Plan) -> None:
    """Each server once per unit of its share, interleaved."""
    total = -table[0]
    first, count = find_records(table)
    for entry in range(total):
        best, to_beat = first, total
        for i in range(count):
            record = first + WIDTH * i
            score = table[record + SCORE] = table[record + SCORE] + table[record + SHARE]
            if score + total >= to_beat:  # scores are compared in whole multiples of the total
                best, to_beat = record, (score // total + 2) * total
        table[best + SCORE] -= total
        table[1 + entry] = table[best]
    table[0] = total


def fill_cycle(table: Plan) -> None:
    """A server that is due goes first; otherwise the next one that has not had a turn. The records have the heaviest first."""
    total = -table[0]
    first, count = find_records(table)
    heap, scheduled, started, now = first + HEAP, 0, 0, 0
    while scheduled > 0 or started < count:
        record = table[1 + (table[heap] & ((1 << TIME_BITS) - 1))] if scheduled > 0 else -1
        if record >= 0 and (table[record + DUE] <= now or started == count):
            scheduled -= 1
            drop_first(table, heap, scheduled)
        else:
            record = first + WIDTH * started
            started += 1
            table[record + DUE] = now
        table[1 + now] = record
        turns, distance = table[record + SHARE], total + table[record + REMAINDER]
        due, remainder = table[record + DUE] + distance // turns, distance % turns
        table[record + DUE], table[record + REMAINDER] = due, remainder
        if due < total:
            priority = MAX_WEIGHT * due + (remainder - turns) // TURNS
            push(table, heap, scheduled, (priority << TIME_BITS) + now)
            scheduled += 1
        now += 1
    for entry in range(1, now + 1):
        table[entry] = table[table[entry]]
    table[0] = now


def push(table: Plan, heap: int, place: int, value: int) -> None:
    """Put a value into a binary heap, at a free place or above it."""
    while place > 0 and table[heap + WIDTH * ((place - 1) >> 1)] > value:
        table[heap + WIDTH * place] = table[heap + WIDTH * ((place - 1) >> 1)]
        place = (place - 1) >> 1
    table[heap + WIDTH * place] = value


def drop_first(table: Plan, heap: int, size: int) -> None:
    """Remove the lowest value of a binary heap, which then has `size` values."""
    place = 0
    while 2 * place + 1 < size:
        child = 2 * place + 1
        child += int(table[heap + WIDTH * (child + 1)] < table[heap + WIDTH * child]) if child + 1 < size else 0
        table[heap + WIDTH * place] = table[heap + WIDTH * child]
        place = child
    push(table, heap, place, table[heap + WIDTH * size])
