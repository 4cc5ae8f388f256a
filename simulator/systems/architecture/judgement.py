"""What the judges say of the load of an architecture: whether it is stable, whether it is served, and whether it meets its objective.

What becomes of the requests of hostile clients does not count. A queue that keeps growing does, whoever fills it.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

import numpy as np

from simulator.engine.clock import MS
from simulator.judges import objective as objectives
from simulator.judges import service, stability
from simulator.judges.messages import Queues, held_with_messages, with_messages
from simulator.judges.objective import Account, Objective
from simulator.judges.service import Service, Users
from simulator.judges.stability import Stability
from simulator.judges.tail import NOTHING, Tail, counted
from simulator.systems.architecture import queues
from simulator.systems.architecture.diagnosis import bottleneck, described, last_quarter, reported
from simulator.systems.architecture.failure_origins import failure_origins
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.kernel.layout import Array
from simulator.systems.architecture.link_use import unused_link
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.usage import busy_ns
from simulator.systems.architecture.waiting import Unfinished, Waiting, open_requests, unfinished

# Whether it is stable


class Verdict(NamedTuple):
    """Whether a queue keeps growing, and the components at which one does."""

    stability: Stability
    growing: list[int]
    unfinished: Unfinished


def verdict(run: Run, since_ns: int) -> Stability:
    """Whether a queue has kept growing since then."""
    return assess(run, since_ns).stability


def assess(run: Run, since_ns: int) -> Verdict:
    """Of those who have waited since then. Each component is checked by itself; the sentence names the bottleneck behind its queue."""
    (times, levels), left = run.evidence.queues(since_ns), unfinished(run.state)
    if len(times) <= stability.BATCHES_AT_LEAST:
        return Verdict(stability.judge(times, levels.reshape(len(times), len(run.state.nodes)), 1.0), [], left)
    departures, unstable = _departure_ns(run, left.waiting), {}
    for number, (part, drawn) in enumerate(zip(run.state.parts, run.config.parts, strict=True)):
        mine = slice(int(part["first"]), int(part["first"] + part["count"]))
        if drawn.kind != "clients" and levels[-1, mine].any():
            said = stability.judge(times, levels[:, mine], departures[mine], [node.id for node in run.cluster.ordered[mine]])
            if not said.stable:
                unstable[number] = said
    growing = [*unstable] or _stalling(run, left)
    if not growing:
        return Verdict(stability.served(), [], left)
    found = last_quarter(run, left.waiting).bottleneck(growing, only_growing=True)
    assert found, "a queue that grows has a cause"
    if found.resource == "cores" and found.component in unstable and unstable[found.component].code != "overload":
        return Verdict(unstable[found.component], growing, left)  # it names the instances that fall behind
    template, values = described(run, found)
    return Verdict(Stability(False, template.format(**values), None, "overload", template, values), growing, left)


def _stalling(run: Run, left: Unfinished) -> list[int]:
    """Components for which requests of an open loop hang, if the backlog has grown steadily since the last action, however recent."""
    _times, levels = run.evidence.queues((int(run.cells["healthy"]) + run.now_ns) // 2)
    if len(left.hanging) == hanging_users(run, left).hanging or not len(levels):
        return []
    is_stalled = left.waiting.paused + left.waiting.unreachable > 0
    places = is_stalled | (left.waiting.threads > 0)
    backlog, earlier = left.waiting.total[places].sum(), levels[0, places].sum()
    found: list[int] = np.unique(run.state.nodes["part"][is_stalled]).tolist()
    return found if 3 * (backlog - earlier) >= backlog >= 2 * service.HANGING_AT_LEAST else []


def _departure_ns(run: Run, there: Waiting) -> Array:
    """float64[n]: the mean time between two answers of each instance while it has all that it can do.

    Where anything but cores makes calls wait, cores may idle, and the pace so far is all that is known.
    """
    nodes, now_ns = run.state.nodes, max(run.now_ns, 1)
    done = np.maximum(np.where(nodes["accepted"] > 0, nodes["processed"] + nodes["refused"], nodes["done"]), 1).astype(float)
    busy = busy_ns(run.state) / nodes["cores"]
    by_cores = (nodes["threads"] < 0) & (nodes["pool"] < 0) & (busy > 0) & (there.total == there.cores) & (there.paused == 0)
    found: Array = np.where(by_cores, busy, now_ns) / np.where(by_cores, done, np.maximum(done, _arrived(run)))
    return found


def _arrived(run: Run) -> Array:
    """float64[n]: what has come to each instance so far, about. One that has hardly ever answered is measured by this."""
    state = run.state
    calls = np.bincount(state.links["target"], state.links["calls"], len(state.parts)) / state.parts["count"]
    found: Array = calls[state.nodes["part"]]
    return found


# What became of the requests


def honest(run: Run) -> Array:
    """bool[asks]: the kinds of requests that count."""
    hostile = np.array([part.hostile for part in run.config.parts if part.kind == "clients"], bool)
    found: Array = ~hostile[run.state.asks["client"]]
    return found


def ended(run: Run) -> Array:
    """int64[16]: requests that count and are over, by outcome."""
    found: Array = run.state.outcomes[honest(run)].sum(axis=0)
    return found


def older(run: Run, than_ns: int, rows: Array | None = None) -> int:
    """How many open requests have waited for their answer for longer than that. rows: open_requests(), where it is known."""
    rows = open_requests(run.state) if rows is None else rows
    return int((run.state.tasks["sent"][rows] < run.now_ns - than_ns).sum())


def tail(run: Run) -> Tail:
    """The latencies of the requests that count."""
    asks = run.state.asks[honest(run)]
    answered = asks[asks["latency_max"] > 0]
    if not len(answered):
        return Tail(NOTHING)
    shortest, longest = int(answered["latency_min"].min()), int(answered["latency_max"].max())
    return counted(run.state.histogram[honest(run)].sum(axis=0), shortest, longest)


@dataclass(frozen=True, slots=True)
class Kind:
    """What became of the requests of one kind that are over."""

    name: str
    ok: int
    failed: int
    latencies: Tail


def kinds(run: Run) -> list[Kind]:
    """Each kind of request that counts; two populations of clients may ask for the same."""
    found = []
    for ask in np.flatnonzero(honest(run)).tolist():
        over, row = run.state.outcomes[ask], run.state.asks[ask]
        ok = int(over[at.OK])
        latencies = counted(run.state.histogram[ask], int(row["latency_min"]), int(row["latency_max"])) if ok else Tail(NOTHING)
        found.append(Kind(run.program.asked[ask], ok, int(over.sum()) - ok, latencies))
    return found


def unanswered(run: Run, left: Unfinished | None = None) -> int:
    """How many requests that count stayed without an answer. left: unfinished(), where it is known."""
    left = left or unfinished(run.state)
    over, asks = ended(run), run.state.asks[honest(run)]
    longest = int(asks["latency_max"].max()) if len(asks) else 0
    ok = int(over[at.OK])
    failed = int(over.sum()) - ok
    backlog = _backlog(run, left)
    return max(service.unanswered(ok, failed, older(run, service.PATIENCE * longest, left.open)), failed + max(backlog, len(left.hanging)))


def _backlog(run: Run, left: Unfinished) -> int:
    """Queued requests that count as unanswered: those of all kinds together, or of a kind that a busier one would hide."""
    queued, over = int(left.waiting.total.sum()), run.state.outcomes.sum(axis=1) * honest(run)
    still_open = np.bincount(run.state.tasks["ask"][left.open], minlength=len(over))
    together, *each = (queues.left_over(min(int(count), queued), int(count + done))
                       for count, done in [(still_open.sum(), over.sum()), *zip(still_open, over, strict=True)])
    return max(together, min(queued, sum(each)))


def messages(run: Run, found: Verdict) -> dict[str, list[int]]:
    """What became of the messages that count, by queue."""
    return queues.counted(run, found.unfinished.waiting, found.growing)


def hanging_users(run: Run, left: Unfinished) -> Users:
    """Of the non-hostile clients with a closed loop."""
    clients = run.state.clients
    senders = run.state.asks["client"][run.state.tasks["ask"][left.hanging]]
    return Users(int((clients["closed"][senders] > 0).sum()), int(clients["closed"][clients["hostile"] == 0].sum()))


def served(run: Run, found: Stability) -> Service:
    """Whether enough of the requests and messages were processed, given that verdict on the queues."""
    whole = assess(run, run.warm_ns)._replace(stability=found)
    return _served(run, whole, unanswered(run, whole.unfinished), messages(run, whole))


def _served(run: Run, found: Verdict, missed: int, queued: Queues) -> Service:
    most = run.objective.failure_share if run.objective else service.FAILURES_AT_MOST
    over, stable = ended(run), found.stability.stable
    ok = int(over[at.OK])
    in_flight = int(over.sum()) + len(found.unfinished.open) - ok - missed
    said = service.judge(stable, ok, missed, most, found.stability.code == "too_short", in_flight)
    return with_messages(service.with_users(said, hanging_users(run, found.unfinished), most), queued, most, stable)


# The objective


def account(run: Run, objective: Objective, missed: int, latencies: Tail | None = None) -> Account:
    """What became of the requests so far, `missed` of them having no answer. One that is late counts, though an answer may still come.

    latencies: what tail() says, where it is known.
    """
    over = ended(run)
    ok = int(over[at.OK])
    if objective.below_ms is None:
        return Account(ok + missed, ok, missed)
    limit_ns = round(objective.below_ms * MS)
    late = int(over.sum()) - ok + older(run, limit_ns)
    return Account(ok + max(missed, late), (latencies or tail(run)).within(limit_ns), missed)


def take_account(run: Run) -> None:
    """Note what became of the requests up to now, where somebody will want to know how the error budget was used."""
    if run.objective is not None:
        over = ended(run)
        run.evidence.accounts.append((run.now_ns, account(run, run.objective, int(over.sum() - over[at.OK]))))


def judged(run: Run) -> dict[str, Any]:
    """The verdicts, as the summary has them."""
    found = assess(run, run.warm_ns)
    missed, queued = unanswered(run, found.unfinished), messages(run, found)
    said, held, steady = _served(run, found, missed, queued), None, found.stability
    if run.objective is not None:
        requests, most = account(run, run.objective, missed), run.objective.failure_share
        whole = held_with_messages(objectives.judge(run.objective, steady.stable, requests), queued, most)
        whole = objectives.unless(whole, service.stuck(hanging_users(run, found.unfinished), most))
        held = objectives.report(run.objective, whole, requests, run.evidence.accounts)
    limit = bottleneck(run, found.unfinished.waiting, found.growing)
    return {"stable": steady.stable, "stability": steady.sentence, "stability_template": steady.template, "stability_values": steady.params,
            "served": said.served, "service": said.sentence, "service_template": said.template, "service_values": said.params,
            "overdue": missed - int(ended(run)[at.OK + 1:].sum()), "objective": held, **reported(run, limit),
            **failure_origins(run, limit, said.served), **unused_link(run.program)}
