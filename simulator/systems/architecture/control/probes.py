"""Sends the readiness and liveness probes of an instance and acts on their results, as the kubelet does."""

from collections.abc import Callable
from functools import partial

from simulator.engine.clock import MS, S
from simulator.systems.architecture.kernel.enums import PROBE_KINDS, Command, Outcome, ProbeKind
from simulator.systems.architecture.options.health import ProbeOptions, ReadinessProbe
from simulator.systems.architecture.run import Run

Schedule = Callable[[int, Callable[[], None]], None]
"""Calls a function after a delay in ns, unless the instance has stopped running by then."""
POLL_NS = 100 * MS
"""How often an unfinished probe is checked, because the kernel cannot call Python. The last check is exactly at the timeout."""


class Prober:
    """One probe of an instance, from a start until it stops running. on_result: called with True or False when a threshold is reached."""

    def __init__(
        self, run: Run, index: int, while_running: Schedule, kind: ProbeKind, options: ProbeOptions, on_result: Callable[[bool], None]
    ) -> None:
        self._run, self._while_running = run, while_running
        self._options, self._on_result = options, on_result
        self._probe_id = index * PROBE_KINDS + kind.value
        self._successes = self._failures = 0  # consecutive

    def send(self) -> None:
        """Send a probe now, and one in every period from then on."""
        self._run.command(Command.PROBE, self._probe_id)
        self._check(self._run.now_ns)

    def _check(self, sent_ns: int) -> None:
        outcome = self._run.state.probes["outcome"][self._probe_id]
        left_ns = sent_ns + round(self._options.timeout_s * S) - self._run.now_ns
        if outcome == Outcome.OPEN.value and left_ns > 0:
            self._while_running(min(POLL_NS, left_ns), partial(self._check, sent_ns))
            return
        self._while_running(max(0, sent_ns + round(self._options.period_s * S) - self._run.now_ns), self.send)
        self._count(outcome == Outcome.OK.value)

    def _count(self, has_passed: bool) -> None:
        options = self._options
        self._successes = self._successes + 1 if has_passed else 0
        self._failures = 0 if has_passed else self._failures + 1
        if self._failures >= options.failure_threshold:
            self._on_result(False)
        elif self._successes >= (options.success_threshold if isinstance(options, ReadinessProbe) else 1):
            self._on_result(True)
