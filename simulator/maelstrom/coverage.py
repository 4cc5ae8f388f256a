"""What a test exercised, and warnings where that is much less than its options suggest."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import TypedDict

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.maelstrom.client import TIMEOUT, Cause, ClientLog
from simulator.maelstrom.config import FAULTS, Config
from simulator.maelstrom.progress import was_served, without_success
from simulator.maelstrom.workloads.base import Workload

FAULT_OF_ACTION = {
    **dict.fromkeys(("partition", "isolate", "cut"), "partition"),
    "crash": "kill",
    "pause": "pause",
    **dict.fromkeys(("loss", "lose", "drop"), "loss"),
    **dict.fromkeys(("duplication", "duplicate_link", "duplicate"), "duplication"),
    **dict.fromkeys(("extra_delay", "delay_link", "delay"), "delay"),
}
BETWEEN_NODES = ("loss", "duplication", "extra_delay")
NO_LOAD = N_("Only the final reads ran. Raise --rate.")
MIN_REQUESTED = 10
"""Below this, chance alone may halve the number of operations."""


class Exercised(TypedDict):
    """requested, invoked: operations during the load. faults: how often each kind began. peer_messages: from node to node.

    restarts_served: the restarts after which the new process completed an operation.
    """

    requested: int
    invoked: int
    ok: int
    ok_under_faults: int
    load_s: float
    faulty_s: float
    faults: dict[str, int]
    restarts: int
    restarts_served: int
    peer_messages: int


def exercised(config: Config, log: ClientLog, peer_messages: int) -> Exercised:
    """The figures of a test that ran to its end."""
    restarts = _restarts(log).values()
    succeeded = [record for record in log.history if record.outcome == "ok"]
    return {
        "requested": round(config.rate_per_s * config.time_limit_s),
        "invoked": sum(not record.final for record in log.history),
        "ok": len(succeeded),
        "ok_under_faults": sum(map(log.met_fault, succeeded)),
        "load_s": config.time_limit_s,
        "faulty_s": round(log.faulty_ns / S, 3),
        "faults": faults_begun(log.faults, config),
        "restarts": sum(map(len, restarts)),
        "restarts_served": sum(map(sum, restarts)),
        "peer_messages": peer_messages,
    }


def faults_begun(actions: Iterable[Action], config: Config) -> dict[str, int]:
    """How often each kind of fault began, if it did. One that begins on several links at once counts once."""
    starts = dict.fromkeys(
        (FAULT_OF_ACTION.get(action.kind), action.at_ns, "->" in action.target or action.target)
        for action in actions
        if all(action.params.values()) and can_take_effect(action.kind, len(config.nodes))
    )
    counts = Counter(kind for kind, _at_ns, _node in starts)
    return {kind: counts[kind] for kind in FAULTS if counts[kind]}


def can_take_effect(kind: str, node_count: int) -> bool:
    """False for an action on the links between nodes if there are none."""
    return node_count > 1 or kind not in BETWEEN_NODES


def coverage_warnings(figures: Exercised, workload: Workload, log: ClientLog) -> Iterator[Cause]:
    """Why a pass means less than it seems to."""
    if figures["requested"] >= MIN_REQUESTED and 2 * figures["invoked"] < figures["requested"]:
        sentence = N_(
            "Only {count:,} of about {wanted:,} requested operations ran, because each client waits for its reply (timeouts: "
            "{timeouts:,}). Raise --concurrency."
        )
        timeouts = sum(record.error == TIMEOUT for record in log.history)
        yield Cause(sentence, {"count": figures["invoked"], "wanted": figures["requested"], "timeouts": timeouts})
    if not figures["invoked"] and log.history:
        yield Cause(NO_LOAD, {})
    yield from nodes_without_clients(workload.config)
    if idle := [node for node, served in sorted(_restarts(log).items()) if not any(served)]:
        sentence = N_("{nodes} served no client directly after a restart, so recovery may be untested.")
        yield Cause(sentence, {"nodes": ", ".join(idle)})
    for records in without_success(log):
        yield Cause(N_("No {f} succeeded, so its effect was not checked. Raise --rate or --time-limit."), {"f": records[0].f})
    finals = [record for record in log.history if record.final]
    worked = frozenset(record.node for record in log.history if record.outcome == "ok")
    # A node that worked and then timed out has the warning about deadlocks.
    known = frozenset(record.node for record in finals if record.outcome == "ok" or (record.error == TIMEOUT and record.node in worked))
    if unread := dict.fromkeys(record.node for record in finals if record.node not in known):
        yield Cause(N_("No final read succeeded on {nodes}, so the final state there was not checked."), {"nodes": ", ".join(unread)})
    if missing := [kind for kind in workload.config.nemesis.faults if kind not in figures["faults"]]:
        yield Cause(N_("These faults were requested, but never occurred: {kinds}."), {"kinds": ", ".join(missing)})


def nodes_without_clients(config: Config) -> Iterator[Cause]:
    """A warning if there are fewer clients than nodes: each client keeps to one node, also for its final read."""
    if unused := config.nodes[config.clients :]:
        sentence = N_("No client used {nodes}, so nothing was checked there. Raise --concurrency to at least {count}.")
        yield Cause(sentence, {"nodes": ", ".join(unused), "count": len(config.nodes)})


def _restarts(log: ClientLog) -> dict[str, list[bool]]:
    """By node, for each restart, whether an operation that was invoked before the next one was served."""
    events = [(action.at_ns, False, action.target) for action in log.faults if action.kind == "restart"]
    events += [(record.invoked_ns, True, record.node) for record in (log.history if events else ()) if was_served(record)]
    found: dict[str, list[bool]] = {}
    for _at_ns, is_operation, node in sorted(events):
        if not is_operation:
            found.setdefault(node, []).append(False)
        elif node in found:
            found[node][-1] = True
    return found
