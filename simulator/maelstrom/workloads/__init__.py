"""Maelstrom's workloads. Each generates the clients' operations and checks their history."""

from importlib import import_module
from typing import TYPE_CHECKING, cast

from simulator.engine.words import N_

if TYPE_CHECKING:
    from simulator.maelstrom.workloads.base import Workload

_COUNTER = N_("Every final read returns the sum of all acknowledged adds and of some indeterminate ones.")
_TRANSACTIONS = N_("The transactions satisfy the requested isolation levels.")
INVARIANTS = {
    "echo": N_("Every reply repeats the payload of its request."),
    "unique-ids": N_("No ID is generated twice."),
    "broadcast": N_("Every acknowledged message eventually reaches every node."),
    "g-set": N_("Every acknowledged element eventually appears on every node."),
    "g-counter": _COUNTER,
    "pn-counter": _COUNTER,
    "lin-kv": N_("The reads, writes and compare-and-sets of each key are linearizable."),
    "kafka": N_("Every acknowledged record has its own offset, and consumers read all records in order."),
    "txn-list-append": _TRANSACTIONS,
    "txn-rw-register": _TRANSACTIONS,
}
"""What each workload checks. Reading it imports no checker."""

_CLASSES = {
    "echo": ("echo", "Echo"),
    "unique-ids": ("unique_ids", "UniqueIds"),
    "broadcast": ("sets", "Broadcast"),
    "g-set": ("sets", "GSet"),
    "g-counter": ("counters", "GCounter"),
    "pn-counter": ("counters", "PnCounter"),
    "lin-kv": ("lin_kv", "LinKv"),
    "kafka": ("kafka", "Kafka"),
    "txn-list-append": ("transactions", "ListAppend"),
    "txn-rw-register": ("transactions", "RwRegister"),
}


def workload_class(name: str) -> "type[Workload]":
    """The workload called `name`. No other is imported."""
    module, attribute = _CLASSES[name]
    return cast("type[Workload]", getattr(import_module(f"{__name__}.{module}"), attribute))
