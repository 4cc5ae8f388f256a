"""Turns a case into an edit of the imported scenario. It uses only what the case's question names, and fits nothing."""

import copy
from collections.abc import Iterator

from tests.validation.services.cases import CLIENT_TIMEOUT_S, Case, Flush, Instances, Kill, Pool, Retries, Slower, System, Workers

Json = dict[str, object]
Action = tuple[float, str, str, Json]
LIMITS = ("threads", "cores", "min_threads", "min_cores")


class Edited:
    """`document` is a copy of the imported scenario with the case's changes, except those that are `actions`."""

    def __init__(self, imported: Json, system: System, case: Case) -> None:
        self.document = copy.deepcopy(imported)
        self._system, self._case = system, case
        self._parts = {part["name"]: part for part in self.document["config"]["parts"]}
        self._links = {(link["source"], link["target"]): link for link in self.document["config"]["links"]}
        for clients in (part for part in self._parts.values() if part["kind"] == "clients"):
            clients["arrivals"]["rate_per_s"] *= case.load
            if case.client_timeout_s != CLIENT_TIMEOUT_S:
                clients["patience_ms"] = 1000 * case.client_timeout_s
        for change in case.of_kind(Instances):
            self._resize(change.service, change.count)
        for kill in case.of_kind(Kill):
            if not self._are_separate(kill.component):
                self._resize(kill.component, system.instances(kill.component) - 1)
        for workers in case.of_kind(Workers):
            self._parts[workers.service]["threads"] = self._for_each_instance(workers.service, workers.count)
        for pool in case.of_kind(Pool):
            self._set_pool(pool)
        for retries in case.of_kind(Retries):
            link = self._links[retries.caller, retries.callee]
            link |= {"timeout_ms": 1000 * retries.timeout_s, "tries": retries.attempts, "budget": retries.budget}

    def actions(self, warm_up_s: float, end_s: float) -> list[Action]:
        """The faults, at the same times after the warm-up as in the real run."""
        return sorted(self._actions(warm_up_s, end_s), key=lambda action: action[:3])

    def _actions(self, warm_up_s: float, end_s: float) -> Iterator[Action]:
        shift_s = warm_up_s - self._system.warm_up_s
        for slower in self._case.of_kind(Slower):
            for node in self._nodes(slower.component):
                yield slower.from_s and slower.from_s + shift_s, "slower", node, {"factor": slower.factor}
                if slower.until_s:
                    yield slower.until_s + shift_s, "slower", node, {"factor": 1}
        for kill in self._case.of_kind(Kill):
            if self._are_separate(kill.component):
                for node in self._nodes(kill.component)[:: self._system.instances(kill.component)]:
                    yield warm_up_s, "crash", node, {}
        for flush in self._case.of_kind(Flush):
            for at_s in range(int(warm_up_s), int(end_s), flush.every_s):
                yield at_s, "flush", "", {}

    def _nodes(self, component: str) -> list[str]:
        return [f"{component}-{number}" for number in range(self._parts[component].get("instances", 1))]

    def _are_separate(self, component: str) -> bool:
        """Whether each real instance is one or more whole instances of the diagram."""
        return len(self._nodes(component)) % self._system.instances(component) == 0

    def _real_instances(self, service: str) -> int:
        changed = (change.count for change in self._case.of_kind(Instances) if change.service == service)
        return next(changed, self._system.instances(service))

    def _for_each_instance(self, service: str, count: int) -> int:
        """Spreads a number for each real instance over the instances of the diagram."""
        return max(1, round(count * self._real_instances(service) / len(self._nodes(service))))

    def _resize(self, service: str, count: int) -> None:
        """Where the import merged instances, their limits change in proportion instead."""
        factor = count / self._system.instances(service)
        if self._are_separate(service):
            self._parts[service]["instances"] = round(factor * len(self._nodes(service)))
            return
        _scale(self._parts[service], LIMITS, factor)
        for link in (link for link in self._links.values() if link["source"] == service):
            _scale(link, ("pool_size", "min_pool_size"), factor)

    def _set_pool(self, pool: Pool) -> None:
        """Traces may not tell a caller's pool from a limit of the callee. If the import chose the latter, that limit is scaled."""
        link, callee = self._links[pool.caller, pool.callee], self._parts[pool.callee]
        inferred = tuple(option for option in LIMITS if option in callee.get("inferred", ()))
        if link.get("pool_size") or not inferred:
            link["pool_size"] = self._for_each_instance(pool.caller, pool.size)
            link.pop("min_pool_size", None)
            return
        before = self._system.pool_size(pool.caller, pool.callee) * self._system.instances(pool.caller)
        _scale(callee, inferred, pool.size * self._real_instances(pool.caller) / before)


def _scale(options: Json, names: tuple[str, ...], factor: float) -> None:
    options |= {name: max(1, round(factor * options[name])) for name in names if options.get(name)}
