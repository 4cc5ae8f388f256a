"""The initial value of a register in a history that does not state it: given by the user, or inferred if only one value fits."""

from collections.abc import Iterable
from dataclasses import replace

from simulator.judges.consistency.by_key import keyed
from simulator.judges.consistency.history import History, Operation, named
from simulator.judges.consistency.objects.kind import REGISTER, recognised
from simulator.judges.consistency.relations import observed, written


def with_initial(history: History, value: object) -> History:
    """The history with `value` as its initial value.

    If that is not null and null is never written, a read of null is treated as having an unknown result, as in Knossos.
    """
    operations = history.operations
    if (
        value is not None
        and (history.kind or recognised(operations)) == REGISTER
        and not any(_wrote_null(operation) for operation in operations)
    ):
        operations = tuple(replace(operation, f="nop") if _read_null(operation) else operation for operation in operations)
    return replace(history, operations=operations, initial=value, by_id={})


def _read_null(operation: Operation) -> bool:
    return operation.f == "read" and operation.outcome == "ok" and operation.result is None


def _wrote_null(operation: Operation) -> bool:
    wrote, value = written(operation)
    return wrote and value is None


def inferred_initial(history: History) -> tuple[object] | None:
    """The only possible initial value of all registers, as a 1-tuple; None if there is none or null also fits.

    Such a value was read before any write completed and before any write of it, even a failed one, was invoked.
    """
    if (history.kind or recognised(history.operations)) != REGISTER or any(
        operation.f in ("append", "propose") for operation in history.operations
    ):
        return None
    found: dict[str, object] = {}
    for operations in keyed(history.operations).values():
        found |= _initial_values(operations)
    return (next(iter(found.values())),) if len(found) == 1 and "null" not in found else None


def _initial_values(operations: Iterable[Operation]) -> dict[str, object]:
    """The values read from one key that can only be its initial value, by canonical name."""
    operations = list(operations)
    writers: dict[str, Operation] = {}
    first_end = min((operation.ends for operation in operations if written(operation)[0] and operation.ends is not None), default=None)
    for operation in operations:
        wrote, value = written(replace(operation, outcome="ok"))  # a write reported as failed may still have been observed
        if wrote:
            writers.setdefault(named(value), operation)
    found = {}
    for operation in operations:
        saw, value = observed(operation)
        if saw and operation.ends is not None and (first_end is None or operation.begins < first_end):
            writer = writers.get(named(value), operation)
            if writer is operation or writer.begins > operation.ends:
                found[named(value)] = value
    return found
