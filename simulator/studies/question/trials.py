"""A trial is one short run of a variant of the user's diagram. The lab runs trials and counts what they cost."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from math import ceil
from typing import TYPE_CHECKING, TypedDict, cast

from pydantic import JsonValue

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import S
from simulator.engine.replication import Order
from simulator.judges.objective import Objective
from simulator.judges.service import MAX_ERROR_RATE
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.replayed import replayed
from simulator.studies.question import edits
from simulator.studies.question.faults import IN_CONFIG, LOADS, ON_INSTANCES, SCALINGS, component_of, in_force
from simulator.studies.question.wording import round_up, significant
from simulator.systems.architecture.config import Config

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement, Probe

REQUESTS, MAX_EVENTS = 20_000, 1_000_000
"""A trial under steady load measures this many requests, or fewer if they cause more events than that."""
MIN_SPAN_S, MAX_SPAN_S = 3, 3600
SAMPLES = 64
AUTOSCALING_WARM_UP_S = 30
STEADY = ("poisson", "deterministic", "closed")
LIGHT_LOADS = (0.1, 0.01, 0.001)
SLO_MARGIN, MIN_SLO_MS = 5, 100
"""The default SLO allows this multiple of the p99 under light load, and at least so many ms."""


class Overrides(TypedDict):
    """The fields in which the scenario document of a trial differs from the user's."""

    config: dict[str, JsonValue]
    actions: list[dict[str, JsonValue]]
    seed: int
    objective: dict[str, JsonValue] | None
    duration_s: float | None  # None until the lab has timed the trial
    warm_up_s: float


@dataclass(frozen=True, slots=True)
class Trial:
    """What is run. Without a `duration_s`, the lab chooses the duration and the warm-up."""

    config: Config
    actions: list[Action]
    seed: int
    slo: Objective | None = None
    duration_s: float | None = None
    warm_up_s: float = 0.0

    def with_config(self, config: Config) -> Trial:
        """The same trial of another diagram."""
        return replace(self, config=config)

    def overrides(self) -> Overrides:
        """What `trial_document` needs of it."""
        return {
            "config": self.config.model_dump(mode="json"),
            "actions": [action.document() for action in self.actions],
            "seed": self.seed,
            "objective": self.slo.model_dump() if self.slo else None,
            "duration_s": self.duration_s,
            "warm_up_s": self.warm_up_s,
        }


def get_diagram(document: ScenarioDocument) -> Config:
    """The options of a scenario whose system is the architecture, which the study's `make_plan` has checked."""
    return cast(Config, document.options)


def trial_document(document: Mapping[str, object], overrides: Mapping[str, object]) -> dict[str, object]:
    """The scenario document of a trial. It leaves out the user's texts, which describe another run."""
    return {**{name: document[name] for name in ("format", "system", "title", "positions") if name in document}, **overrides}


def lasting_faults(document: ScenarioDocument) -> list[Action]:
    """The actions that are still in force at the end, except faults of instances that do not exist at the start."""
    initial = {node for part in get_diagram(document).parts for node in edits.instances(part)}
    return [fault for fault in in_force(document.deeds()) if fault.kind not in ON_INSTANCES or fault.target in initial]


def situation(document: ScenarioDocument, faults: list[Action] | None = None) -> Trial:
    """The user's diagram with `faults` from the start. By default these are the last load and the faults in force at the end."""
    config = get_diagram(document).model_copy(update={"nemesis": Config.model_fields["nemesis"].default})
    faults = lasting_faults(document) if faults is None else faults
    for deploy in (fault for fault in faults if fault.kind == "deploy"):
        config = edits.slowed(config, [], component_of(deploy), deploy.params["factor"], pauses=False)[0]
    for scaling in (fault for fault in faults if fault.kind in SCALINGS):
        config = edits.resized(config, scaling.target, SCALINGS[scaling.kind] * scaling.params.get("count", 1))
    for change in (fault for fault in faults if fault.kind in LOADS):
        for clients in config.clients:
            if clients.hostile == (change.kind == "attack") and clients.arrivals.law != "closed":
                config = edits.edited(config, clients.name, arrivals=edits.scaled(clients.arrivals, change.params["factor"]))
    return Trial(config, [fault for fault in faults if fault.kind not in IN_CONFIG], document.seed, document.objective)


def is_steady(config: Config) -> bool:
    """Whether the rate of all clients is constant."""
    return all(clients.arrivals.law in STEADY for clients in config.clients)


def load_of(config: Config, measured: Measurement) -> tuple[float, str]:
    """(the load of the legitimate clients, "requests" per second or "users" of a closed loop)."""
    arrivals = [clients.arrivals for clients in config.clients if not clients.hostile]
    users, rates = [law.clients for law in arrivals if law.law == "closed"], [getattr(law, "rate_per_s", 0.0) for law in arrivals]
    if users and len(users) == len(arrivals):
        return sum(users), "users"
    return (sum(rates) if all(rates) else significant(measured.requests_per_s)), "requests"


class Lab:
    """Runs trials of one scenario. `beat` is called often and may raise to stop the work."""

    def __init__(self, document: ScenarioDocument, inputs: Mapping[str, Recording], beat: Callable[[], None] = lambda: None) -> None:
        self.document, self._inputs, self.beat = document, inputs, beat
        self._raw = document.document()
        self.events = self.requests = 0

    def events_per_s(self, config: Config) -> float:
        """An estimate of the events in one simulated second."""
        duration_ns = 60 * S if is_steady(config) else self.document.duration_ns
        return max(1e-9, float(self.document.facts.admission.estimate(config, duration_ns, self._inputs)) / duration_ns * S)

    def timed(self, trial: Trial, requests: int = REQUESTS) -> Trial:
        """`trial` with a duration and a warm-up. A load that varies keeps the duration of the scenario."""
        if trial.duration_s is not None:
            return trial
        settled_s = max(self.document.warm_up_s, settling_s(trial))
        if not is_steady(trial.config):
            duration_s = self.document.duration_s
            return replace(trial, duration_s=duration_s, warm_up_s=max(self.document.warm_up_s, min(settled_s, duration_s / 2)))
        arrivals = [clients.arrivals for clients in trial.config.clients if not clients.hostile]
        rate = sum(law.clients * 1000 / (law.think_ms + 10) if law.law == "closed" else getattr(law, "rate_per_s", 0) for law in arrivals)
        span_s = ceil(max(MIN_SPAN_S, min(MAX_SPAN_S, requests / max(rate, 1e-3), MAX_EVENTS / self.events_per_s(trial.config))))
        warm_up_s = ceil(max(settled_s, span_s / 3, AUTOSCALING_WARM_UP_S * edits.autoscales(trial.config)))
        return replace(trial, duration_s=warm_up_s + span_s, warm_up_s=warm_up_s)

    def start(self, trial: Trial) -> Probe:
        """A run of a trial that has a duration. Pass it to `count` afterwards."""
        from simulator.systems.architecture.probe import Probe  # loads Numba

        document = parse(trial_document(self._raw, trial.overrides()))
        actions = tuple(sorted(document.deeds(), key=lambda action: action.at_ns))
        inputs = replayed(document, self._inputs, trial.seed, actions)
        order = Order(document.duration_ns, document.warm_up_ns, SAMPLES, actions, inputs, self.beat, trial.slo)
        return Probe(get_diagram(document), trial.seed, order)

    def replay(self, trial: Trial) -> dict[str, Recording]:
        """The recordings as a trial with a duration replays them. It needs none once their load has been replaced by a steady one."""
        if not self._inputs or is_steady(trial.config):
            return {}
        return replayed(parse(trial_document(self._raw, trial.overrides())), self._inputs, trial.seed, trial.actions)

    def applicable(self, trial: Trial) -> Trial:
        """`trial` without the faults that others make redundant, such as the failure of a zone whose instances are all down."""
        if len(trial.actions) < 2:
            return trial
        probe = self.start(replace(trial, actions=[]))
        return replace(trial, actions=[action for action in trial.actions if probe.accepts(action)])

    def count(self, probe: Probe) -> None:
        """Add a finished run to the totals."""
        self.events, self.requests = self.events + probe.events, self.requests + probe.requests

    def measure(self, trial: Trial) -> Measurement:
        """Run a trial that has a duration to its end."""
        probe = self.start(trial)
        try:
            return probe.measure()
        except ActionRefused as refused:
            said = Phrase(refused.template, **refused.values)
            raise Mistake("actions", Phrase("{field}: {said}", field="actions", said=said)) from None
        finally:
            self.count(probe)

    def busy_cores(self, trial: Trial) -> dict[str, float]:
        """The cores that each autoscaled service keeps busy if it has all the instances that it may have."""
        config, names = trial.config, []
        for part in trial.config.parts:
            if part.kind == "service" and part.autoscaling:
                config = edits.edited(config, part.name, instances=max(part.instances, part.autoscaling.max_instances), autoscaling=None)
                names.append(part.name)
        if not names:
            return {}
        usage = self.measure(self.applicable(self.timed(Trial(config, trial.actions, trial.seed), REQUESTS // 5))).usage
        return {name: usage[name].cores.used for name in names}

    def scaled_out(self, trial: Trial) -> Trial:
        """`trial` after its autoscalers have settled, which under steady load can take longer than any warm-up."""
        if not is_steady(trial.config):
            return trial
        return trial.with_config(edits.at_equilibrium(trial.config, self.busy_cores(trial), trial.actions))

    def default_slo(self, trial: Trial) -> Objective:
        """An SLO that the diagram meets comfortably under light load and without faults."""
        for factor in LIGHT_LOADS:
            config = edits.with_load(edits.with_load(trial.config, factor), factor / 100, hostile=True)
            light = self.measure(self.timed(Trial(config, [], trial.seed), REQUESTS // 5))
            if light.stable and not (light.limiter and light.limiter.saturated):
                break
        failure_share = min(0.5, round_up(max(MAX_ERROR_RATE, 2 * light.errors)))
        return Objective(below_ms=round_up(max(MIN_SLO_MS, SLO_MARGIN * (light.p99_ms or 0))), failure_share=failure_share)


def settling_s(trial: Trial) -> float:
    """The time that callers need to notice the faults, and a database to fail over."""
    if not trial.actions:
        return 0.0
    crashed = {component_of(action) for action in trial.actions if action.kind == "crash"}
    zone_fails = any(action.kind == "zone_fails" for action in trial.actions)
    failovers = [
        part.failover_s
        for part in trial.config.parts
        if part.kind == "store" and part.instances > 1 and (zone_fails or part.name in crashed)
    ]
    return min(MAX_SPAN_S, trial.config.detection_ms / 1000 + max(failovers, default=0.0) + 1)
