"""The verdicts on a load balancer's load: whether it is stable, whether it is served, and whether it meets its SLO."""

from typing import Protocol

import numpy as np

from simulator.judges import load, stability
from simulator.judges import objective as objectives
from simulator.judges.objective import Objective, RequestCounts
from simulator.judges.service import LoadVerdict
from simulator.judges.stability import Stability
from simulator.judges.tail import NOTHING, Tail, counted
from simulator.systems.load_balancer import queues
from simulator.systems.load_balancer.layout import COUNTED, OK, State
from simulator.systems.load_balancer.offered import impossible
from simulator.systems.load_balancer.recorder import Recorder, sent


class Judged(Protocol):
    """The attributes of a LoadBalancer that the verdicts need."""

    state: State
    recorder: Recorder
    now_ns: int
    overrun_ns: int
    warm_ns: int
    mean_demand_ns: float
    objective: Objective | None
    accounts: list[tuple[int, RequestCounts]]


def verdict(run: Judged, since_ns: int) -> Stability:
    """Unstable if the offered load exceeds the capacity, whatever the seed; otherwise decided by the queue lengths from since_ns on."""
    overload = impossible(run)
    if overload is not None:
        return overload
    recorder = run.recorder
    first = next((i for i, at_ns in enumerate(recorder.times) if at_ns >= since_ns), len(recorder.times))
    servers = stability.judge(recorder.times[first:], recorder.waiting(first, len(run.state.nodes)), departure_ns(run))
    return servers if not servers.stable else _unstable_balancer(run.state, recorder, first) or servers


def departure_ns(run: Judged) -> np.ndarray:
    """float64[n]: the mean time between two departures of each server while it is busy."""
    nodes = run.state.nodes
    intervals: np.ndarray = np.maximum(run.mean_demand_ns, 1.0) * nodes["slow"] / (nodes["speed"] * nodes["slots"])
    return intervals


def _unstable_balancer(state: State, recorder: Recorder, first: int) -> Stability | None:
    """The verdict on the first balancer whose own queue grows, from sample `first` on; None if there is none."""
    if not state.cores.shape[1]:
        return None
    worked, requests = float(state.fronts["worked"].sum()), sent(state) - recorder.sent_before
    if not worked or not requests:
        return None
    each_ns = worked / requests / state.cores.shape[1]
    for number, waiting in enumerate(np.array(recorder.inside[first:]).T):
        if not stability.judge(recorder.times[first:], waiting[:, None], each_ns).stable:
            return stability.overrun(f"balancer-{number}")
    return None


class Requests:
    """The measured requests of a run at this moment: a judges.load.Load."""

    __slots__ = ("_run", "failed", "ok")

    def __init__(self, run: Judged) -> None:
        outcomes = run.state.outcomes[COUNTED].tolist()
        self._run = run
        self.ok: int = outcomes[OK]
        self.failed: int = sum(outcomes) - self.ok

    def longest_latency_ns(self) -> int:
        """The highest latency of a successful request; 0 if there is none."""
        return int(self._run.state.cells["latency_max"][0])

    def latencies(self) -> Tail:
        """The latency histogram of the successful requests."""
        return tail(self._run.state)

    def open_longer_than(self, ns: int) -> int:
        """The number of open requests that have waited for a response for longer than this."""
        return queues.count_older_than(self._run.state, self._run.now_ns + self._run.overrun_ns, self._run.warm_ns, ns)


def tail(state: State) -> Tail:
    """The latency histogram of the measured requests."""
    if not state.outcomes[COUNTED, OK]:
        return Tail(NOTHING)
    shortest, longest = int(state.cells["latency_min"][0]), int(state.cells["latency_max"][0])
    return counted(state.histogram, shortest, longest)


def unanswered(run: Judged) -> int:
    """The number of measured requests that have failed or that hang."""
    return load.unanswered(Requests(run))


def overdue(run: Judged, late_ns: int | None) -> int | None:
    """The number of measured open requests that are older than `late_ns`; None without that limit."""
    return None if late_ns is None else Requests(run).open_longer_than(late_ns)


def served(run: Judged, stability: Stability) -> LoadVerdict:
    """Whether enough of the requests succeeded."""
    requests = Requests(run)
    measured = sent(run.state) - run.recorder.sent_before if run.now_ns >= run.warm_ns else 0
    return load.served(requests, run.objective, stability, load.unanswered(requests), measured)


def account(run: Judged, objective: Objective, missed: int, latencies: Tail | None = None) -> RequestCounts:
    """The SLO account so far: see judges.load.account."""
    return load.account(Requests(run), objective, missed, latencies)


def held(run: Judged, stable: bool) -> dict[str, object] | None:
    """The run's objective with its result, as JSON; None if it has none."""
    objective = run.objective
    if objective is None:
        return None
    return objectives.evaluate_as_json(objective, stable, account(run, objective, unanswered(run)), run.accounts)


def take_account(run: Judged) -> None:
    """Record the SLO account so far, if the run has an objective."""
    if run.objective is not None:
        run.accounts.append((run.now_ns, load.interim_account(Requests(run), run.objective)))
