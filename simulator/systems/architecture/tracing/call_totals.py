"""Running totals of the call log at each sample, by link, component and request type. All finished calls count, not a sample of them."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import NEVER, S
from simulator.parts.jit.tables import Bools, Floats, Ints
from simulator.systems.architecture.estimates.call_graph import mean_s
from simulator.systems.architecture.kernel.enums import OUTCOME_SLOTS, Opcode, Outcome, RetryMode
from simulator.systems.architecture.kernel.layout import LogColumn
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.options.steps import Step
from simulator.systems.architecture.run import Run

_OK, _LATE, _REJECTED, _LIMITED = Outcome.OK.value, Outcome.LATE.value, Outcome.REJECTED.value, Outcome.LIMITED.value
_USED = (
    "request",
    "request_type",
    "endpoint",
    "attempt",
    "outcome",
    "link",
    "sent",
    "arrived",
    "began",
    "left",
    "done",
    "call_message",
    "response_cause",
)


class Latencies(NamedTuple):
    """Successful calls, in order. sample: the first one after it. group: its component, or one more for the requests of all users."""

    sample: Ints
    group: Ints
    ns: Ints


class CallTotals:
    """Unless their name says "attack" or "all", totals count the calls of non-hostile clients only."""

    def __init__(self, run: Run) -> None:
        state, program = run.state, run.program
        self._components, self._links, self._types = len(state.components), len(state.links), len(state.request_types)
        self._component_of = state.endpoints["component"].copy()
        self._cpu_ns = np.array([S * _cpu_s(program.components[part], name) for part, name in program.endpoints])
        self._has_deadline = np.ones(len(state.endpoints), bool)
        is_unbounded = (state.ops["code"] == Opcode.CALL.value) & (state.ops["retry"] != RetryMode.LINK_POLICY.value)
        self._has_deadline[state.ops["endpoint"][is_unbounded]] = False
        self._link_timeout = np.append(np.where(state.links["timeout"] < 0, NEVER, state.links["timeout"]), NEVER)
        self._is_hostile, self._client_timeout = state.clients["hostile"] > 0, state.clients["timeout"].tolist()
        self._drops_deadline = np.append(state.links["drops_deadline"] > 0, False)
        self._propagates = [part.propagates_deadline for part in run.config.clients]
        self._last_expired = [-1] * len(state.clients)  # the latest request of each client that has reached its timeout
        self._warm_ns = run.warm_ns
        self._totals: dict[str, Floats] = {}

    def add(self, calls: Ints, sample: Ints, samples: int) -> tuple[dict[str, Floats], Latencies]:
        """([sample, column] totals since time 0, the latencies). sample: for each new call the first sample after it, from 1 on."""
        log = {name: np.ascontiguousarray(calls[:, LogColumn[name.upper()].value]) for name in _USED}
        client = log["request"] % max(1, len(self._is_hostile))
        is_attack, is_ok, is_call = self._is_hostile[client], log["outcome"] == _OK, log["link"] >= 0
        is_request, component = ~is_call & (log["request_type"] >= 0), self._component_of[log["endpoint"]]
        inside_ns, is_user = log["left"] - log["arrived"], ~is_attack
        has_run = (is_call | is_request) & (log["arrived"] >= 0) & (log["left"] >= 0)

        def by(column: Ints, width: int) -> _Tally:
            return _Tally(sample * width + column, (samples, width))

        links, components = by(log["link"], self._links), by(component, self._components)
        is_user_call, is_attack_call = is_call & is_user, is_call & is_attack
        is_refused = ((log["outcome"] == _REJECTED) | (log["outcome"] == _LIMITED)) & (log["response_cause"] == log["call_message"])
        is_timed = has_run & is_user & (is_ok | ((inside_ns > 0) & ~is_refused))
        is_served, is_user_request = has_run & is_ok & is_user, is_request & is_user
        types, groups = by(log["request_type"], self._types), component[is_served]
        increase = {
            "logged": links.count(is_user_call),
            "rejected": links.count(is_user_call & is_refused),
            "in_time": links.count(is_user_call & is_ok & self._is_awaited(log, client, is_request)),
            "attack": links.count(is_attack_call),
            "attack_retries": links.count(is_attack_call & (log["attempt"] > 0)),
            "served": components.count(is_served),
            "begun": components.count(has_run & is_user & (log["began"] >= 0) & ~is_refused),
            "timed": components.count(is_timed),
            "inside_ns": components.sum(is_timed, inside_ns),
            "entry_ns": components.sum(is_timed, np.where(log["began"] >= 0, log["began"] - log["arrived"], inside_ns)),
            "all_admitted": components.count(is_admitted := has_run & (is_ok | (inside_ns > 0)) & ~is_refused),
            "all_late": components.count(is_admitted & (log["outcome"] == _LATE)),
            "all_cpu_ns": components.sum(is_admitted, self._cpu_ns[log["endpoint"]]),
            "type_ok": types.count(is_user_request & is_ok),
            "type_failed": types.count(is_user_request & ~is_ok),
            "warm_up_outcomes": by(log["outcome"], OUTCOME_SLOTS).count(is_user_request & ~is_ok & (log["sent"] < self._warm_ns)),
        }
        totals = {name: counts.cumsum(axis=0, dtype=float) + self._totals.get(name, 0.0) for name, counts in increase.items()}
        self._totals = {name: total[-1] for name, total in totals.items()}
        repeats = 1 + is_request[is_served]  # a request also counts for all users together
        groups = groups.repeat(repeats)
        groups[(repeats.cumsum() - 1)[repeats > 1]] = self._components
        return totals, Latencies(sample[is_served].repeat(repeats), groups, inside_ns[is_served].repeat(repeats))

    def _is_awaited(self, log: dict[str, Ints], client: Ints, is_request: Bools) -> Bools:
        """Whether each response arrived before its link's timeout and its request's deadline.

        The log has no deadlines. But those of a client pass in order, so one has passed if that request or a later one has timed out.
        A deadline that is not propagated applies only to the client's own calls.
        """
        waited_ns = log["done"] - log["sent"]
        is_awaited: Bools = (log["done"] >= 0) & (waited_ns < self._link_timeout[log["link"]])
        for number, timeout_ns in enumerate(self._client_timeout):
            if timeout_ns >= 0:
                is_own = (client == number) & (log["request_type"] >= 0)
                expired = np.where(is_own & is_request & (waited_ns >= timeout_ns), log["request"], self._last_expired[number])
                expired = np.maximum(np.maximum.accumulate(expired), self._last_expired[number])
                has_deadline = self._has_deadline[log["endpoint"]] if self._propagates[number] else self._drops_deadline[log["link"]]
                is_awaited &= ~(is_own & (log["request"] <= expired) & has_deadline)
                self._last_expired[number] = int(expired.max(initial=self._last_expired[number]))
        return is_awaited


@dataclass(frozen=True, slots=True)
class _Tally:
    """The cell of a [sample, column] array for each call."""

    cells: Ints
    shape: tuple[int, int]

    def count(self, mask: Bools) -> Ints:
        return np.bincount(self.cells[mask], minlength=self.shape[0] * self.shape[1]).reshape(self.shape)

    def sum(self, mask: Bools, values: Ints | Floats) -> Floats:
        return np.bincount(self.cells, values * mask, self.shape[0] * self.shape[1]).astype(float).reshape(self.shape)


def _cpu_s(part: Drawn, endpoint: str) -> float:
    """The configured mean CPU time of a call; 0 if it is not known."""
    if part.kind == "service":
        return sum(_work_s(own.steps) for own in part.endpoints if own.name == endpoint)
    if part.kind == "store":
        return mean_s(part.read if endpoint == "read" else part.write)
    return 0.0 if part.kind == "clients" or part.kind == "function" else mean_s(part.work)


def _work_s(steps: Sequence[Step]) -> float:
    return sum(
        mean_s(step.time) if step.do == "work" else sum(map(_work_s, step.branches)) if step.do == "together" else 0.0 for step in steps
    )
