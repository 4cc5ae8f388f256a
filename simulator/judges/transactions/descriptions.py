"""Describes a cycle: one sentence for the anomaly and one for each edge."""

from itertools import pairwise

from simulator.engine.words import N_
from simulator.judges.transactions.anomaly import PROCESS, RT, RW, WR, WW, Anomaly, Link
from simulator.judges.transactions.cycles import Cycle
from simulator.judges.transactions.dependencies import Edge
from simulator.judges.transactions.observed import Observed
from simulator.judges.transactions.transaction import READ, Name, named

LONG = 40
ELEMENTS = 6
"""The number of trailing list elements that are shown."""
MEANINGS = {
    "G0": N_("The write dependencies of these transactions form a cycle, so none of them can come first."),
    "G1c": N_("Each of these transactions read or overwrote another's write, forming a cycle, so none can have committed first."),
    "lost-update": N_("These transactions read the same version of a key and then both updated it, so one update ignores the other."),
    "G-single-item": N_(
        "One of these transactions missed another's write, although other dependencies show that it must come after the writer."
    ),
    "G-nonadjacent-item": N_("At least two of these transactions each missed another's write, and their dependencies form a cycle."),
    "G2-item": N_(
        "At least two consecutive transactions in this cycle each missed a write by the next transaction, so no serial order exists."
    ),
    "G0-realtime": N_("These writes took effect in an order that contradicts their real-time order."),
    "G1c-realtime": N_("The reads and writes of these transactions contradict their real-time order."),
    "G-single-item-realtime": N_("One of these transactions missed a write that had been committed before it began."),
    "G-nonadjacent-item-realtime": N_(
        "At least two of these transactions each missed another's write, and no serial order respects real time."
    ),
    "G2-item-realtime": N_(
        "At least two consecutive transactions in this cycle each missed a write by the next transaction, so no serial order respects "
        "real time."
    ),
}
REAL_TIME_SKEW = N_(
    "One of these transactions missed another's write, although other dependencies and real-time order show that it must come after the "
    "writer."
)
"""For G-single-item-realtime if the write was not known to be committed when the reader began, so that the read is not stale."""


def anomaly(observed: Observed, cycle: Cycle, inferred: dict[tuple[int, int], bool]) -> Anomaly:
    """Describe a cycle. `inferred` holds the writer pairs whose order no read shows."""
    links = tuple(link(observed, edge, _is_inferred(observed, edge, inferred)) for edge in cycle.edges)
    concerned = tuple(dependency.source for dependency in links)
    if cycle.name.endswith(PROCESS):
        template = N_("The reads and writes of these transactions contradict the order in which their clients ran them.")
        return Anomaly(cycle.name, template, {}, concerned, links, len(links) == 2, N_("Session order violation"))
    if cycle.name == "G-single-item-realtime" and not _stale(observed, cycle):
        return Anomaly(cycle.name, REAL_TIME_SKEW, {}, concerned, links, cycle.smallest, N_("Real-time read skew"))
    return Anomaly(cycle.name, MEANINGS[cycle.name], {}, concerned, links, cycle.smallest)


def _is_inferred(observed: Observed, edge: Edge, inferred: dict[tuple[int, int], bool]) -> bool:
    """Whether an edge depends on a write order that no read shows."""
    if edge.key is None or edge.kind not in (WW, RW) or not inferred:
        return False
    versions = observed.versions[edge.key]
    earlier = [edge.source] if edge.kind == WW else [writer for writer, readers in versions.readers.items() if edge.source in readers]
    return all(writer in versions.unordered for writer in earlier) and any((writer, edge.target) in inferred for writer in earlier)


def _stale(observed: Observed, cycle: Cycle) -> bool:
    """Whether the transaction whose write was missed completed before the reader began."""
    missed = next(edge for edge in cycle.edges if edge.kind == RW)
    return observed.transactions[missed.target].precedes(observed.transactions[missed.source])


def link(observed: Observed, edge: Edge, inferred: bool = False) -> Link:
    """Describe an edge."""
    source, target, kind, key = edge
    values: dict[str, object] = {"one": observed.name_of(source), "other": observed.name_of(target)}
    if kind == PROCESS and values["one"] == values["other"]:
        return Link(source, target, RT, None, N_("{one} ran these two micro-operations in this order."), values)
    if kind == PROCESS:
        return Link(source, target, RT, None, N_("{one} completed before the same client began {other}."), values)
    if kind == RT or key is None:
        return Link(source, target, RT, None, N_("{one} completed before {other} began."), values)
    values["key"] = key
    if kind == WR:
        values["value"] = _formatted(_seen(observed, source, target, key))
        return Link(source, target, kind, key, N_("{other} read {value} from {key}, written by {one}."), values)
    if kind == RW:
        written = _written(observed, target, key)
        values |= {"old": _read(observed, source, key, written), "value": _formatted(written[-1])}
        template = N_("{one} read {old} from {key} and did not see {value}, which {other} wrote.")
        if inferred and not _overwrote(observed, target, key, str(values["old"])):
            template = N_(
                "{one} read {old} from {key} and did not see {value}, which {other} wrote. No read shows directly that "
                "{value} is the later version, but the reverse order would also cause an anomaly."
            )
        return Link(source, target, kind, key, template, values, inferred)
    before, after = _neighbours(observed, source, target, key)
    values |= {"old": _formatted(before), "value": _formatted(after)}
    if inferred:
        template = N_(
            "In {key}, {value} (written by {other}) follows {old} (written by {one}). No read shows this order directly, but "
            "reversing it would also cause an anomaly."
        )
        return Link(source, target, kind, key, template, values, True)
    if before not in observed.versions[key].shown:
        template = N_(
            "{one} read {key} without seeing {value} (written by {other}) and then wrote {old}. So {old} must be the earlier "
            "version; otherwise an update was lost."
        )
        return Link(source, target, kind, key, template, values)
    return Link(source, target, kind, key, N_("In {key}, {value} (written by {other}) follows {old} (written by {one})."), values)


def _overwrote(observed: Observed, index: int, key: str, old: str) -> bool:
    """Whether a transaction read this value before it wrote the key, which shows the order of the two versions."""
    first = next(step for step in observed.transactions[index].steps if step.key == key)
    return first.f == READ and not isinstance(first.value, list) and _formatted(named(first.value)) == old


def _written(observed: Observed, index: int, key: str) -> list[Name]:
    """The values that a transaction wrote to a key."""
    return [named(step.value) for step in observed.transactions[index].steps if step.key == key and step.f != READ]


def _seen(observed: Observed, source: int, target: int, key: str) -> Name:
    """The last value written by `source` that `target` read."""
    read = [step.value for step in observed.transactions[target].steps if step.key == key and step.f == READ]
    inner = {named(element): True for value in read for element in (value if isinstance(value, list) else [value])}
    written = _written(observed, source, key)
    return next((element for element in reversed(written) if element in inner), written[-1])


def _neighbours(observed: Observed, source: int, target: int, key: str) -> tuple[Name, Name]:
    """The adjacent writes of two transactions."""
    versions = observed.versions[key]
    for before, after in pairwise(value for value in versions.shown if versions.writers.get(value) in (source, target)):
        if versions.writers.get(before) == source and versions.writers.get(after) == target:
            return before, after
    earlier, later = _written(observed, source, key), _written(observed, target, key)
    shown = dict.fromkeys(versions.shown)
    return next((element for element in reversed(earlier) if element in shown), earlier[-1]), next(
        (element for element in later if element not in shown), later[0]
    )


def _read(observed: Observed, index: int, key: str, unseen: list[Name]) -> str:
    """Format the read in which a transaction missed another's write."""
    text = "null"
    for step in reversed(observed.transactions[index].steps):
        if step.f == READ and step.key == key:
            inner = [named(element) for element in step.value] if isinstance(step.value, list) else [named(step.value)]
            if unseen[-1] not in inner:
                listed = ", ".join(map(_formatted, inner[-ELEMENTS:]))
                text = f"[{'…, ' if len(inner) > ELEMENTS else ''}{listed}]" if isinstance(step.value, list) else _formatted(inner[0])
    return text


def _formatted(value: Name) -> str:
    text = str(value)
    return text if len(text) <= LONG else text[:LONG] + "…"
