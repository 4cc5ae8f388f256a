"""The row ledger in isolation."""

from simulator.engine.ledger import Ledger
from simulator.engine.rows import DELIVERED, IN_FLIGHT, MESSAGE, TIMER, WAITING


def test_standalone_ledger_counts_message_outcomes():
    ledger = Ledger()
    first, timer = ledger.row(5, 0, 1, 0, MESSAGE), ledger.row(9, 0, 0, 0, TIMER)
    assert (ledger.sent, ledger.fate(first), ledger.at_ns(timer)) == (1, IN_FLIGHT, 9)
    ledger.settled(first, WAITING)
    ledger.settled(first, DELIVERED)
    ledger.settled(timer, DELIVERED)
    assert ledger.counts.delivered == 1, "a timer is no message"
