"""Running totals of finished calls at each sample, by link, component and request type. All calls count, not a sample of them."""

from simulator.parts.jit.tables import Floats
from simulator.systems.architecture.kernel.enums import Outcome
from simulator.systems.architecture.kernel.layout import State

_OK = Outcome.OK.value
_OF_LINKS = ("logged", "rejected", "in_time", "attack", "attack_retries")
_OF_COMPONENTS = ("served", "begun", "timed", "inside_ns", "entry_ns", "all_admitted", "all_late", "all_cpu_ns")


class KernelTotals:
    """Reads what kernel/call_log.py counts. Unless their name says "attack" or "all", totals are of non-hostile clients only."""

    def __init__(self, state: State) -> None:
        self._is_users_type = state.clients["hostile"][state.request_types["client"]] == 0

    def totals(self, state: State) -> dict[str, Floats]:
        """[sample, column] totals since time 0, from a state that is stacked by sample."""
        warm_up = state.warm_up_outcomes * self._is_users_type[:, None]
        outcomes = state.outcomes * self._is_users_type[:, None] + warm_up
        warm_up[:, :, _OK] = 0
        totals = {
            **{name: state.links[name] for name in _OF_LINKS},
            **{name: state.components[name] for name in _OF_COMPONENTS},
            "type_ok": outcomes[:, :, _OK],
            "type_failed": outcomes.sum(axis=2) - outcomes[:, :, _OK],
            "warm_up_outcomes": warm_up.sum(axis=1),
        }
        return {name: total.astype(float) for name, total in totals.items()}
