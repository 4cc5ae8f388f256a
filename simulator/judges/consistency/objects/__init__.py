"""Checkers for objects other than registers: locks, sets, counters, queues and appendable strings.

kind.py detects the object type and judging.py dispatches to its checker. Sets, and queues with distinct elements, are checked by ordering
constraints; the others by a search over integer states.
"""
