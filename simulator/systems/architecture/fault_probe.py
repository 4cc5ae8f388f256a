"""An untraced run with a fault. It is measured at its end like any run, and can go on beyond that until it has recovered."""

from collections import deque
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from simulator.engine.action import Action
from simulator.engine.clock import MS
from simulator.engine.replication import Order
from simulator.judges import load as loads
from simulator.judges.objective import RequestCounts
from simulator.judges.service import Users
from simulator.systems.architecture.bottlenecks.diagnosis import diagnose
from simulator.systems.architecture.bottlenecks.usage import Snapshot, snapshot
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.invariants import INVARIANTS, violations
from simulator.systems.architecture.probe import Limiter, Probe
from simulator.systems.architecture.results.backlog import current_backlog
from simulator.systems.architecture.results.verdicts import Requests, assess, hanging_users, message_results, unanswered

STATEMENTS = {invariant.key: invariant.sentence for invariant in INVARIANTS.values()}


class Totals(NamedTuple):
    """The measured part of a run. messages: the fields of judges.messages.Messages by queue. violated: statements of invariants.

    attempts: on all links, for each request that was sent, including the warm-up and hostile clients.
    """

    counts: RequestCounts
    stable: bool
    p99_ms: float | None
    messages: dict[str, list[int]]
    violated: list[str]
    users: Users
    attempts: float


class Window(NamedTuple):
    """The requests of a part of the run. unserved: the share that failed, or piled up without a response."""

    unserved: float
    limiter: Limiter | None


class FaultProbe(Probe):
    """Its order needs an SLO. It observes the run `order.samples` times up to `end_ns`, where `totals` are taken.

    timely, queued: at each observation, the requests that have succeeded in time so far, and the queued calls and messages.
    window: the part of the run that is given as `window_ns`. skipped: the actions that did not apply.
    """

    def __init__(self, config: Config, seed: int, order: Order, end_ns: int, window_ns: tuple[int, int]) -> None:
        super().__init__(config, seed, order)
        self.timely: list[int] = []
        self.queued: list[int] = []
        self.skipped: list[Action] = []
        self.totals: Totals | None = None
        self.window = Window(0.0, None)
        self._opened = self._read_counters()
        self._end_ns = end_ns
        self._warm_attempts = self._run.state.links["attempts"].copy()
        observations = [(end_ns * step // order.samples, self._observe) for step in range(1, order.samples + 1)]
        window = [(window_ns[0], self._open_window), (window_ns[1], self._close_window)]
        stops = [(order.warm_ns, self._end_warm_up), *observations, *window, (end_ns, self._take_totals)]
        self._stops = deque(sorted(stops, key=lambda stop: stop[0]))

    def finish(self) -> Totals:
        """Run to the end, unless the run is past it."""
        if self.totals is None:
            self._advance(self._end_ns, self.accepts)
        assert self.totals, "they are taken at the end"
        return self.totals

    def list_idle_components(self) -> list[str]:
        """The components that have received no call since the warm-up, such as one behind a cache that never misses."""
        links = self._run.state.links
        called = set(links["target"][links["attempts"] > self._warm_attempts].tolist())
        return [part.name for number, part in enumerate(self._run.config.parts) if number not in called and part.kind != "clients"]

    def _advance(self, until_ns: int, perform: Callable[[Action], object]) -> None:
        noting = partial(self._perform, perform)
        while self._stops and self._stops[0][0] <= until_ns:
            at_ns, observe = self._stops.popleft()
            super()._advance(at_ns, noting)
            observe()
        super()._advance(until_ns, noting)

    def _perform(self, perform: Callable[[Action], object], action: Action) -> None:
        if not perform(action):
            self.skipped.append(action)

    def _end_warm_up(self) -> None:
        self._warm_attempts = self._run.state.links["attempts"].copy()

    def _observe(self) -> None:
        run, objective = self._run, self._order.objective
        backlog = current_backlog(run.state)
        run.evidence.observe(run.now_ns, run.state, backlog)
        requests = Requests(run)
        self.timely.append(requests.count_within(objective.below_ms * MS) if objective.below_ms else requests.ok)
        self.queued.append(int(backlog.length.sum()))

    def _read_counters(self) -> tuple[Snapshot, int, int, int]:
        """(a snapshot, and the requests that were sent, have succeeded and have failed)."""
        state, requests = self._run.state, Requests(self._run)
        sent = int(state.clients["sent"][state.clients["hostile"] == 0].sum())
        return snapshot(state), sent, requests.ok, requests.failed

    def _open_window(self) -> None:
        self._opened = self._read_counters()

    def _close_window(self) -> None:
        run, (before, *earlier), (now, *later) = self._run, self._opened, self._read_counters()
        sent, ok, failed = (after - first for first, after in zip(earlier, later, strict=True))
        hanging = Requests(run).open_longer_than(now.at_ns - before.at_ns) if not ok else 0  # the users of a closed loop send no more
        piled_up = sent - ok - failed if ok + failed < 0.9 * sent else 0
        unserved = failed + max(piled_up, hanging)
        limiter = self._name_limiter(diagnose(run, before, now)[1])
        self.window = Window(unserved / max(1, ok + unserved), limiter)

    def _take_totals(self) -> None:
        run = self._run
        assessment = assess(run, run.warm_ns)
        requests = Requests(run, assessment.unfinished.open)
        latencies = requests.latencies()
        counts = loads.account(requests, self._order.objective, unanswered(run, requests, assessment.unfinished), latencies)
        p99_ns = latencies.quantile(0.99)
        violated = [STATEMENTS[key] for key in sorted(violations(run))]
        messages, users = message_results(run, assessment), hanging_users(run, assessment.unfinished)
        attempts = int(run.state.links["attempts"].sum()) / max(1, self.requests)
        self.totals = Totals(counts, assessment.stability.stable, p99_ns and p99_ns / MS, messages, violated, users, attempts)
