"""The verdicts on an architecture's load: whether it is stable, whether it is served, and whether it meets its SLO.

The outcomes of hostile clients' requests do not count. A queue that keeps growing does, whoever fills it.
"""

from typing import NamedTuple

import numpy as np

from simulator.judges import load as loads
from simulator.judges import objective as objectives
from simulator.judges import service, stability
from simulator.judges.messages import Queues, slo_with_messages, with_messages
from simulator.judges.service import LoadVerdict, Users
from simulator.judges.stability import Stability
from simulator.judges.tail import NOTHING, Tail, counted
from simulator.parts.indices import as_indices
from simulator.parts.jit.tables import Bools, Floats, Ints
from simulator.parts.load.histogram import bucket_of
from simulator.systems.architecture.bottlenecks.diagnosis import bottleneck, bottleneck_report, describe, last_quarter
from simulator.systems.architecture.bottlenecks.failure_origins import failure_origins
from simulator.systems.architecture.bottlenecks.link_use import unused_link
from simulator.systems.architecture.bottlenecks.usage import busy_ns
from simulator.systems.architecture.kernel.enums import Outcome, Phase
from simulator.systems.architecture.kernel.layout import State, nodes_of
from simulator.systems.architecture.results import queues
from simulator.systems.architecture.results.backlog import Backlog, Unfinished, open_requests, unfinished
from simulator.systems.architecture.results.exceeded_limit import exceeded_limit
from simulator.systems.architecture.results.guess_note import with_guess_note
from simulator.systems.architecture.results.result_types import Verdicts
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.world import ABSENT

# Stability


class Assessment(NamedTuple):
    """Whether a queue keeps growing, the components at which one does, and the unfinished work."""

    stability: Stability
    growing: list[int]
    unfinished: Unfinished


def assess(run: Run, since_ns: int) -> Assessment:
    """Check each component's queue lengths from since_ns on. The sentence names the bottleneck behind a growing queue."""
    (times, lengths), work = run.evidence.queues(since_ns), unfinished(run.state)
    if len(times) <= stability.BATCHES_AT_LEAST:
        return Assessment(stability.judge(times, lengths.reshape(len(times), len(run.state.nodes)), 1.0), [], work)
    departures, unstable = _departure_ns(run, work.backlog), {}
    for number, part in enumerate(run.config.parts):
        if part.kind != "clients" and lengths[-1, nodes_of(run.state, number)].any():
            present = [node for node in run.cluster.instances(number) if node.state not in ABSENT or lengths[-1, node.index]]
            nodes = [node.index for node in present]
            verdict = stability.judge(times, lengths[:, nodes], departures[nodes], [node.id for node in present])
            if not verdict.stable:
                unstable[number] = verdict
    growing = [*unstable] or _stalling(run, work)
    if not growing:
        return Assessment(stability.served(), [], work)
    cause = last_quarter(run, work.backlog).bottleneck(growing, only_growing=True)
    assert cause, "a queue that grows has a cause"
    if cause.resource == "cores" and cause.component in unstable and unstable[cause.component].code != "overload":
        return Assessment(unstable[cause.component], growing, work)  # that verdict names the instances that fall behind
    template, values = describe(run, cause)
    return Assessment(Stability(False, template.format(**values), None, "overload", template, values), growing, work)


def _stalling(run: Run, work: Unfinished) -> list[int]:
    """The components for which open-loop requests hang, if the backlog has grown steadily since the last action, however recent."""
    _times, lengths = run.evidence.queues((int(run.cells.last_action) + run.now_ns) // 2)
    if len(work.hanging) == hanging_users(run, work).hanging or not len(lengths):
        return []
    is_stalled = work.backlog.paused + work.backlog.unreachable > 0
    is_affected = is_stalled | (work.backlog.threads > 0)
    queued, earlier = work.backlog.total[is_affected].sum(), lengths[0, is_affected].sum()
    components: list[int] = np.unique(run.state.nodes["component"][is_stalled]).tolist()
    return components if 3 * (queued - earlier) >= queued >= 2 * service.MIN_HANGING else []


def _departure_ns(run: Run, backlog: Backlog) -> Floats:
    """[node]: the mean time between two responses at saturation.

    If calls wait for anything but cores, the cores may be idle, and the rate so far is all that is known.
    """
    nodes, now_ns = run.state.nodes, max(run.now_ns, 1)
    done = np.maximum(np.where(nodes["accepted"] > 0, nodes["processed"] + nodes["dead_letters"], nodes["responses"]), 1).astype(float)
    busy = busy_ns(run.state) / nodes["cores"]
    is_cpu_bound = (nodes["threads"] < 0) & (nodes["pool"] < 0) & (busy > 0) & (backlog.total == backlog.cores) & (backlog.paused == 0)
    intervals: Floats = np.where(is_cpu_bound, busy, now_ns) / np.where(is_cpu_bound, done, np.maximum(done, _arrivals(run.state)))
    return intervals


def _arrivals(state: State) -> Floats:
    """[node]: an estimate of the calls received so far. An instance that has hardly ever responded is measured by this."""
    instances = np.add.reduceat((state.nodes["phase"] != Phase.OFF.value).astype(np.int64), as_indices(state.components["first_node"]))
    per_instance: Floats = np.bincount(state.links["target"], state.links["attempts"], len(state.components)) / np.maximum(1, instances)
    return per_instance[state.nodes["component"]]


# Requests


class Requests:
    """The measured requests of a run at this moment: a judges.load.Load. open_rows: open_requests(), if the caller already has it."""

    def __init__(self, run: Run, open_rows: Ints | None = None) -> None:
        self._run, self._open_rows = run, open_rows
        self.is_measured: Bools = run.state.clients["hostile"][run.state.request_types["client"]] == 0  # by request type
        self.outcomes: Ints = run.state.outcomes[self.is_measured].sum(axis=0)  # of the finished ones, by Outcome
        self.ok = int(self.outcomes[Outcome.OK])
        self.failed = int(self.outcomes.sum()) - self.ok

    def longest_latency_ns(self) -> int:
        """The highest latency of a successful request; 0 if there is none."""
        return int(self._run.state.request_types["latency_max"][self.is_measured].max(initial=0))

    def latencies(self) -> Tail:
        """The latency histogram of the successful requests."""
        if not self.ok:
            return Tail(NOTHING)
        shortest = int(self._run.state.request_types["latency_min"][self.is_measured].min())
        return self._read_histogram(shortest, self.longest_latency_ns())

    def count_within(self, ns: float) -> int:
        """`latencies().within(ns)`, from only the buckets that reach beyond the limit."""
        longest = self.longest_latency_ns()
        if longest <= ns:
            return self.ok
        slow = self._read_histogram(int(ns), longest)
        return self.ok - slow.count + slow.within(ns)

    def _read_histogram(self, shortest: int, longest: int) -> Tail:
        """The buckets from that of one latency to that of the other, which are a small part of all."""
        used = slice(bucket_of(shortest), bucket_of(longest) + 1)
        cells = np.zeros((used.stop, 2), np.int64)
        cells[used] = self._run.state.histogram[self.is_measured, used].sum(axis=0)
        return counted(cells, shortest, longest)

    def open_longer_than(self, ns: int) -> int:
        """The number of open requests that have waited for a response for longer than this."""
        rows = open_requests(self._run.state) if self._open_rows is None else self._open_rows
        return int((self._run.state.tasks["sent"][rows] < self._run.now_ns - ns).sum())


def unanswered(run: Run, requests: Requests, work: Unfinished) -> int:
    """The number of measured requests that have failed, that hang, or that are left in a large backlog."""
    return max(loads.unanswered(requests), requests.failed + max(_left_in_queues(run, requests, work), len(work.hanging)))


def _left_in_queues(run: Run, requests: Requests, work: Unfinished) -> int:
    """Queued requests that count as unanswered: those of all types together, or of a type that a busier one would hide."""
    queued, finished = int(work.backlog.total.sum()), run.state.outcomes.sum(axis=1) * requests.is_measured
    still_open = np.bincount(run.state.tasks["request_type"][work.open], minlength=len(finished))
    together, *by_type = (
        queues.left_over(min(int(count), queued), int(count + done))
        for count, done in [(still_open.sum(), finished.sum()), *zip(still_open, finished, strict=True)]
    )
    return max(together, min(queued, sum(by_type)))


def message_results(run: Run, assessment: Assessment) -> dict[str, list[int]]:
    """The outcomes of the measured messages, by queue."""
    return queues.measured_messages(run, assessment.unfinished.backlog, assessment.growing)


def hanging_users(run: Run, work: Unfinished) -> Users:
    """The users of non-hostile closed-loop clients whose request hangs, and all such users."""
    clients = run.state.clients
    senders = run.state.request_types["client"][run.state.tasks["request_type"][work.hanging]]
    return Users(int((clients["closed_users"][senders] > 0).sum()), int(clients["closed_users"][clients["hostile"] == 0].sum()))


def _served(run: Run, requests: Requests, assessment: Assessment, missed: int, messages: Queues) -> LoadVerdict:
    """Whether enough of the requests and messages were processed."""
    allowed, sent = loads.allowed_failure_share(run.objective), requests.ok + requests.failed + len(assessment.unfinished.open)
    verdict = loads.served(requests, run.objective, assessment.stability, missed, sent)
    verdict = service.with_users(verdict, hanging_users(run, assessment.unfinished), allowed)
    return with_messages(verdict, messages, allowed, assessment.stability.stable)


def take_account(run: Run) -> None:
    """Record the SLO account so far, if the run has an objective."""
    if run.objective is not None:
        run.evidence.accounts.append((run.now_ns, loads.interim_account(Requests(run), run.objective)))


def verdicts(run: Run) -> Verdicts:
    """All verdicts, for the summary."""
    assessment = assess(run, run.warm_ns)
    steady, work = assessment.stability, assessment.unfinished
    requests, messages = Requests(run, work.open), message_results(run, assessment)
    missed = unanswered(run, requests, work)
    served, objective = _served(run, requests, assessment, missed, messages), None
    if run.objective is not None:
        account, allowed = loads.account(requests, run.objective, missed), run.objective.failure_share
        met = slo_with_messages(objectives.judge(run.objective, steady.stable, account), messages, allowed)
        met = objectives.unless(met, service.stuck(hanging_users(run, work), allowed))
        objective = objectives.report(run.objective, met, account, run.evidence.accounts)
    limit = bottleneck(run, work.backlog, assessment.growing)
    return with_guess_note(
        {
            "stable": steady.stable,
            "stability": steady.sentence,
            "stability_template": steady.template,
            "stability_values": steady.params,
            "served": served.served,
            "service": served.sentence,
            "service_template": served.template,
            "service_values": served.params,
            "overdue": missed - requests.failed,
            "objective": objective,
            **bottleneck_report(run, limit),
            **failure_origins(run, limit, served.served),
            **unused_link(run.program),
        },
        run.config.parts,
        limit,
        exceeded_limit(run, work.backlog),
    )
