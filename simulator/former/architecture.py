"""Former ways to compute the live figures of an architecture: from rows of its call log, and for one window at a time."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from simulator.engine.clock import NEVER
from simulator.parts.jit.tables import Bools, Floats, Ints
from simulator.systems.architecture.bottlenecks.usage import Snapshot, UsageSeries
from simulator.systems.architecture.kernel.enums import OUTCOME_SLOTS, Outcome
from simulator.systems.architecture.kernel.layout import ExtractColumn, LogColumn, State
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.call_totals import Latencies
from simulator.systems.architecture.tracing.figures import Columns, FigureTables, LiveFigures
from simulator.systems.architecture.tracing.sample_buffer import Samples
from simulator.systems.architecture.translation.endpoints import endpoint_table

_OK, _LATE, _REJECTED, _LIMITED = Outcome.OK.value, Outcome.LATE.value, Outcome.REJECTED.value, Outcome.LIMITED.value


def calm_utilisations(state: State, parts: Sequence[Drawn], before: Snapshot, now: Snapshot) -> Floats | None:
    """Usage.utilisation of each component if the window is calm; else None."""
    series = UsageSeries(state, parts, [before], [now])
    return series.utilisations()[0] if series.is_calm()[0] else None


class Figures(LiveFigures):
    """LiveFigures for rows of the call log."""

    def add(self, samples: Samples, calls: Ints, sample_of_call: Ints, diagnoses: Columns) -> FigureTables:
        """The tables of a batch. sample_of_call: the first sample after each call. diagnoses: the columns of Recent."""
        state, log = self._run.state, _columns(calls)
        is_user = state.clients["hostile"][log["request"] % max(1, len(state.clients))] == 0
        is_ok, is_request = log["outcome"] == _OK, (log["link"] < 0) & (log["request_type"] >= 0)
        has_run = ((log["link"] >= 0) | is_request) & (log["arrived"] >= 0) & (log["left"] >= 0)
        extract = np.full((len(ExtractColumn), len(calls)), -1, np.int64)
        extract[ExtractColumn.COMPONENT] = state.endpoints["component"][log["endpoint"]]
        extract[ExtractColumn.SERVED_NS] = np.where(has_run & is_ok & is_user, log["left"] - log["arrived"], -1)
        extract[ExtractColumn.REQUEST_NS] = np.where(is_request & is_ok, log["done"] - log["sent"], -1)
        return self.tables(samples, extract, sample_of_call, diagnoses, [slice(0, len(samples.t_ns) - 1)])[0]


class CallTotals:
    """Unless their name says "attack" or "all", totals count the calls of non-hostile clients only."""

    def __init__(self, run: Run) -> None:
        state, program = run.state, run.program
        self._components, self._links, self._types = len(state.components), len(state.links), len(state.request_types)
        self._component_of = state.endpoints["component"].copy()
        endpoints = endpoint_table(program, True)
        self._cpu_ns, self._has_deadline = endpoints["cpu_ns"], endpoints["has_deadline"] > 0
        self._link_timeout = np.append(np.where(state.links["timeout"] < 0, NEVER, state.links["timeout"]), NEVER)
        self._is_hostile, self._client_timeout = state.clients["hostile"] > 0, state.clients["timeout"].tolist()
        self._drops_deadline = np.append(state.links["drops_deadline"] > 0, False)
        self._propagates = [part.propagates_deadline for part in run.config.clients]
        self._last_expired = [-1] * len(state.clients)  # the latest request of each client that has reached its timeout
        self._warm_ns = run.warm_ns
        self._totals: dict[str, Floats] = {}

    def add(self, calls: Ints, sample: Ints, samples: int) -> tuple[dict[str, Floats], Latencies]:
        """([sample, column] totals since time 0, the latencies). sample: for each new call the first sample after it, from 1 on."""
        log = _columns(calls)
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


def _columns(calls: Ints) -> dict[str, Ints]:
    return {column.name.lower(): calls[:, column] for column in LogColumn}
