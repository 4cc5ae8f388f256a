"""Recounts the live figures of an architecture from its exported calls, one call at a time and without the code that records them."""

from collections import defaultdict
from dataclasses import dataclass
from math import ceil, inf
from statistics import fmean

from simulator.engine.clock import MS, S
from simulator.scenarios import library, play
from simulator.scenarios.document import parse

REFUSALS = ("rejected", "limited")


@dataclass
class Call:
    """A row of calls.csv. source: None for a request. A time that was never reached is infinite."""

    request: int
    source: str | None
    target: str
    attempt: int
    outcome: str
    sent: float
    arrived: float
    began: float
    left: float
    done: float


def builtin(key: str, seconds: float, **changes: object) -> dict:
    """The first seconds of a built-in scenario. Its actions move just past their sample, so that the time of a call tells its sample."""
    document = library.builtin()[f"architecture-{key}"].document()
    actions = [action | {"at_ns": action["at_ns"] + 1} for action in document["actions"] if action["at_ns"] + 1 < seconds * S]
    return {name: document[name] for name in ("format", "title", "system", "seed", "config")} | {
        "duration_s": seconds,
        "warm_up_s": 0,
        "actions": actions,
        **changes,
    }


def p99_ms(latencies_ns: list[float]) -> float | None:
    """By nearest rank."""
    return sorted(latencies_ns)[ceil(len(latencies_ns) * 99 / 100) - 1] / MS if latencies_ns else None


class Recount:
    """The calls of a scenario, from a run of its own."""

    def __init__(self, document: dict) -> None:
        scenario = parse(document)
        self.parts = {part["name"]: part for part in scenario.config["parts"]}
        self._timeouts = {(link["source"], link["target"]): link["timeout_ms"] for link in scenario.config["links"]}
        self.calls = [
            Call(
                row["request"],
                row["caller"] and row["caller"].rpartition("-")[0],
                row["endpoint"].partition(".")[0],
                row["attempt"],
                row["outcome"],
                *(inf if row[f"{name}_ns"] is None else row[f"{name}_ns"] for name in ("sent", "arrived", "began", "left", "done")),
            )
            for block in play.prepare(scenario).columns("calls")
            for row in (dict(zip(block, values, strict=True)) for values in zip(*block.values(), strict=True))
            if row["caller"] or row["endpoint"].partition(".")[2].isdecimal()
        ]
        self._requests = {call.request: call for call in self.calls if call.source is None}
        self._by_caller: dict[tuple[int, str | None], list[Call]] = defaultdict(list)
        for call in self.calls:
            self._by_caller[call.request, call.source].append(call)
        self._asynchronous = [name for name, part in self.parts.items() if part["kind"] == "queue"]
        for name in self._asynchronous:
            self._asynchronous += {call.target for call in self.calls if call.source == name} - set(self._asynchronous)

    def _is_attack(self, call: Call) -> bool:
        return self.parts[self._requests[call.request].target]["hostile"]

    def _gives_up(self, call: Call) -> float:
        """When the caller stops waiting."""
        request = self._requests[call.request]
        timeout_ms = self._timeouts.get((call.source, call.target), 1000)
        patience_ms = None if call.source in self._asynchronous else self.parts[request.target]["patience_ms"]
        return min(call.sent + (timeout_ms or inf) * MS, request.sent + (patience_ms or inf) * MS)

    def _is_refused(self, call: Call) -> bool:
        """Whether the target refused the call itself, and did not pass on a refusal."""
        return call.outcome in REFUSALS and not self._by_caller[call.request, call.target]

    def traffic(self, source: str | None, target: str, from_ns: int, until_ns: int) -> dict[str, float | None]:
        """The figures of the calls to `target`: over one link, or over all if `source` is None."""
        calls = [call for call in self.calls if call.target == target and call.source and source in (None, call.source)]
        users, seconds = [call for call in calls if not self._is_attack(call)], (until_ns - from_ns) / S
        sent = [call for call in users if from_ns < call.sent <= until_ns]
        ended = [call for call in users if from_ns < min(call.done, self._gives_up(call)) <= until_ns]
        return {
            "rate": len(sent) / seconds,
            "retries": sum(call.attempt > 1 for call in sent) / seconds,
            "attack_rate": sum(from_ns < call.sent <= until_ns for call in calls if self._is_attack(call)) / seconds,
            "errors": fmean(call.outcome != "ok" or call.done >= self._gives_up(call) for call in ended) if ended else None,
            "rejected": sum(from_ns < call.done <= until_ns and self._is_refused(call) for call in users) / seconds,
        }

    def latency(self, name: str, from_ns: int, until_ns: int) -> dict[str, float | None]:
        """The p99 of a component's successful calls, and the mean of all that it admitted."""
        ended = [
            call
            for call in self.calls
            if call.target == name and from_ns < call.done <= until_ns and call.arrived < inf and not self._is_attack(call)
        ]
        admitted = [
            call.left - call.arrived for call in ended if call.outcome == "ok" or (call.left > call.arrived and not self._is_refused(call))
        ]
        return {
            "p99_ms": p99_ms([call.left - call.arrived for call in ended if call.outcome == "ok"]),
            "mean_ms": fmean(admitted) / MS if admitted else None,
        }

    def goodput(self, from_ns: int, until_ns: int) -> dict[str, float | None]:
        """The outcomes of the requests of real users."""
        requests, seconds = [call for call in self._requests.values() if not self._is_attack(call)], (until_ns - from_ns) / S
        ended = [call for call in requests if from_ns < call.done <= until_ns]
        served = [call.done - call.sent for call in ended if call.outcome == "ok"]
        return {
            "sent": sum(from_ns < call.sent <= until_ns for call in requests) / seconds,
            "offered": len(ended) / seconds,
            "served": len(served) / seconds,
            "failed": (len(ended) - len(served)) / seconds,
            "p99_ms": p99_ms(served),
        }

    def refusals(self, from_ns: int, until_ns: int) -> dict[str, float]:
        """By component, the rate of real users' requests that failed because it refused their last attempt."""
        rates: dict[str, float] = defaultdict(float)
        for call in self._requests.values():
            if from_ns < call.done <= until_ns and call.outcome in REFUSALS and not self._is_attack(call):
                origin = call
                while self._by_caller[origin.request, origin.target]:
                    origin = max(self._by_caller[origin.request, origin.target], key=lambda child: child.sent)
                rates[origin.target] += S / (until_ns - from_ns)
        return dict(rates)

    def holding(self, name: str, at_ns: int, attack: bool) -> int:
        """The calls of attackers, or of users, that a component has begun and not ended."""
        return sum(call.began <= at_ns < call.left for call in self.calls if call.target == name and self._is_attack(call) == attack)

    def invocations(self, name: str, from_ns: int, until_ns: int) -> dict[str, float]:
        """The state of a function whose environments serve one call at a time, and whose calls are never queued."""
        calls = [call for call in self.calls if call.target == name and call.arrived <= until_ns]
        recent, seconds = [call for call in calls if call.arrived > from_ns], (until_ns - from_ns) / S
        return {
            "busy": sum(call.began <= until_ns < call.left for call in calls),
            "starting": sum(until_ns < min(call.began, call.left) for call in calls),
            "cold_starts": sum(call.outcome != "limited" and call.began > call.arrived for call in calls),
            "cold_per_s": sum(call.outcome != "limited" and call.began > call.arrived for call in recent) / seconds,
            "warm_per_s": sum(call.began == call.arrived for call in recent) / seconds,
            "throttled_per_s": sum(call.outcome == "limited" for call in recent) / seconds,
        }
