"""Chooses the disturbance, the axes and the horizon of a recovery map, and builds the trial of each cell."""

from dataclasses import replace
from math import ceil
from typing import TYPE_CHECKING, NamedTuple, NotRequired, TypedDict

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.parts.load.options import Poisson
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake
from simulator.studies.question import edits, faults, mitigations
from simulator.studies.question.answers import Tested, tested
from simulator.studies.question.capacity import find_capacity
from simulator.studies.question.margins import NEARLY_FULL
from simulator.studies.question.trials import (
    AUTOSCALING_WARM_UP_S,
    SLO_MARGIN,
    STEADY,
    Lab,
    Trial,
    get_diagram,
    lasting_faults,
    load_of,
    settling_s,
)
from simulator.studies.question.wording import round_up, significant
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.links import unbudgeted
from simulator.systems.architecture.remedies.shedding import Limits, timeouts_s

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Measurement

TOP = 0.92
"""The highest load of a map, as a share of the capacity. Closer to it, a backlog drains too slowly to be told from one that stays."""
LOAD_STEPS = (1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10)
LENGTHS = {8: (0.5, 1, 2, 4, 6, 10, 15, 20), 6: (0.5, 1, 2, 5, 10, 20), 4: (1, 3, 10, 20)}
"""The lengths of the disturbance in time units, by the number of columns. The time unit is about one timeout."""
TYPICAL_LENGTH, MAX_LENGTH = 10, 100
GRIDS = ((10, 8, 3), (10, 8, 1), (7, 6, 1), (4, 4, 1))
"""(loads, lengths, seeds), from the most expensive."""
MAX_EVENTS, CELL_UNITS = 150_000_000, 40
"""The events of a whole map, if the run of a cell lasts this many time units on average."""
MIN_SLOWDOWN, MAX_SLOWDOWN = 4, 50
TREND_REQUESTS = 8000
"""Over this many requests, the drain of a backlog at the load TOP is five standard deviations of its random walk."""


class Setup(TypedDict):
    """Everything that the cells of a map share. Loads are in `unit`, ascending, and include the diagram's own `load`.

    disturbance: "slower" by the factor `slowdown`, "pause", "crash", or the kind of `fault`.
    capacity: None if no tested load saturated the system.
    rates: the mean rate of each client whose load varies. requests_per_load: requests per second for each unit of load.
    error_share: of the requests that fail at a load that is sustained. busy_cores_per_load: of each autoscaled service.

    Earlier releases left the scenario's faults out, and stored none of the last five. fault, lasting: see OnScreen. own_length_s: that
    of the fault, if the scenario ends it. saturates: `capacity` is where a component saturates, rather than where the SLO is missed.
    is_sensitive: the load is near that capacity, or would be with all its retries.
    """

    component: str
    disturbance: str
    slowdown: float
    mitigation: str
    limits: Limits
    load: float
    unit: str
    capacity: float | None
    loads: list[float]
    lengths_s: list[float]
    time_unit_s: float
    start_s: float
    horizon_s: float
    seeds: int
    rates: dict[str, float]
    requests_per_load: float
    error_share: float
    busy_cores_per_load: dict[str, float]
    fault: NotRequired[list[dict[str, object]]]
    lasting: NotRequired[list[dict[str, object]]]
    own_length_s: NotRequired[float | None]
    saturates: NotRequired[bool]
    is_sensitive: NotRequired[bool]


class OnScreen(NamedTuple):
    """fault: the scenario's actions that are the map's disturbance, if any. lasting: its other faults that stay in force."""

    fault: list[Action]
    lasting: list[Action]


def on_screen(document: ScenarioDocument, component: str = "") -> OnScreen:
    """The fault that the scenario lists last, of `component` if one is given, with those of its kind and time."""
    config = get_diagram(document)
    disturbances = [action for action in document.deeds() if faults.is_disturbance(action) and _has_target(config, action)]
    if component:
        disturbances = [action for action in disturbances if _component(action) == component]
    fault = []
    if disturbances:
        # A fault of several instances is one action for each of them.
        last = disturbances[-1]
        fault = [action for action in disturbances if action.at_ns == last.at_ns and action.kind == last.kind]
    others = [other for other in lasting_faults(document) if not any(faults.is_same(other, action) for action in fault)]
    return OnScreen(fault, faults.in_force(others))


def _has_target(config: Config, action: Action) -> bool:
    """Whether the instances that it hits are drawn, or are among those that an autoscaler can add."""
    for part in config.parts:
        autoscaling = getattr(part, "autoscaling", None)
        most_instances = max(len(edits.instances(part)), autoscaling.max_instances if autoscaling else 0)
        if edits.fewest_instances(part.name, [action]) > most_instances:
            return False
    return True


def _component(action: Action) -> str:
    return faults.component_of(action) if action.kind in faults.ON_INSTANCES else ""


def fault_of(setup: Setup) -> list[Action]:
    """The scenario's fault that is the disturbance. Empty if that is hypothetical."""
    return [Action(**action) for action in setup.get("fault", ())]  # type: ignore[arg-type]


def lasting_of(document: ScenarioDocument, setup: Setup) -> list[Action]:
    """What is in force throughout every cell."""
    if "lasting" in setup:
        return [Action(**action) for action in setup["lasting"]]  # type: ignore[arg-type]
    return [fault for fault in lasting_faults(document) if fault.kind in faults.IN_CONFIG]


def steady(config: Config, rates: dict[str, float]) -> Config:
    """`config` with Poisson arrivals at `rates`."""
    for name, rate in rates.items():
        config = edits.edited(config, name, arrivals=Poisson(rate_per_s=rate))
    return config


def measure_mean_rates(lab: Lab, trial: Trial) -> dict[str, float]:
    """The mean rate of each client whose load varies, from a run in which it is alone."""
    rates = {}
    for clients in (clients for clients in trial.config.clients if clients.arrivals.law not in STEADY):
        if clients.arrivals.law == "recorded" and uses_recorded_work(trial.config):
            raise Mistake("question", N_("A recovery map needs a steady load, but this diagram takes its service times from a recording."))
        alone = steady(trial.config, {other.name: 0.001 for other in trial.config.clients if other is not clients})
        probe = lab.start(replace(trial, config=alone, duration_s=lab.document.duration_s))
        probe.sample(lab.document.duration_s)
        lab.count(probe)
        rates[clients.name] = max(0.001, significant(probe.requests / lab.document.duration_s, 2))
    return rates


def uses_recorded_work(config: Config) -> bool:
    """Whether a service time comes from a recording, which ties the diagram to the recorded load."""
    return any('"law":"recorded"' in part.model_dump_json() for part in config.parts if part.kind != "clients")


def set_up(lab: Lab, trial: Trial, component: str, mitigation: str, shown: OnScreen | None = None) -> Setup:
    """The setup for a diagram with its lasting faults. `component` and `mitigation` are chosen here if they are empty."""
    fault, lasting = shown or ([], [])
    rates = measure_mean_rates(lab, trial)
    trial = trial.with_config(steady(trial.config, rates))
    trial = replace(trial, slo=lab.default_slo(trial))
    now = tested(lab, trial)
    (load, unit), found = load_of(trial.config, now.measured), find_capacity(lab, trial, now)
    if found.passed is None or not found.limiter:
        if trial.actions:
            raise Mistake("question", N_("The other faults last, and the system misses the SLO at any load with them. Repair them first."))
        raise Mistake("question", N_("A recovery map needs a load that the system sustains, but none was found."))
    busy, component = found.passed.measured, component or found.limiter.target or found.limiter.component
    utilisation = busy.limiter.utilisation if busy.limiter and unit == "requests" else 1.0
    capacity = load * found.factor / (utilisation if utilisation > 0.5 else 1.0)
    time_unit_s, attempts = choose_time_unit_s(trial), max((link.tries for link in trial.config.links), default=1)
    events_per_load = lab.events_per_s(found.passed.trial.config) / (load * found.factor)
    loads, lengths, seeds = _grid(load, TOP * capacity, unit, events_per_load * time_unit_s * CELL_UNITS)
    requests_per_load = busy.requests_per_s / (load * found.factor)
    disturbance, slowdown = _disturbance(found.passed, component, min(1.0, 1 / found.factor))
    lengths_s, own_length_s = [length * time_unit_s for length in LENGTHS[lengths]], None
    if fault:
        component, disturbance, slowdown = _component(fault[-1]), fault[-1].kind, fault[-1].params.get("factor", 1.0)
        lengths_s, own_length_s = _with_own_length(lengths_s, fault[-1], lab.document, time_unit_s)
    start_s = max(10 * time_unit_s, lab.document.warm_up_s, settling_s(trial), AUTOSCALING_WARM_UP_S * edits.autoscales(trial.config))
    return Setup(
        component=component,
        disturbance=disturbance,
        slowdown=slowdown,
        limits=mitigations.queue_limits(trial.config, busy),
        mitigation=mitigation or (mitigations.RETRY_BUDGET if unbudgeted(trial.config) else mitigations.LOAD_SHEDDING),
        load=load,
        unit=unit,
        capacity=significant(capacity, 2) if found.failed else None,
        loads=loads,
        lengths_s=lengths_s,
        time_unit_s=time_unit_s,
        start_s=ceil(start_s),
        seeds=seeds,
        horizon_s=round_up(min(3600, max(200 * time_unit_s, 2 * TREND_REQUESTS / (TOP * capacity * requests_per_load))), LOAD_STEPS),
        rates=rates,
        requests_per_load=requests_per_load,
        error_share=busy.errors,
        busy_cores_per_load={name: cores / (load * found.factor) for name, cores in lab.busy_cores(found.passed.trial).items()},
        fault=[action.document() for action in fault],
        lasting=[action.document() for action in lasting],
        own_length_s=own_length_s,
        saturates=unit == "requests" and utilisation > 0.5,
        is_sensitive=bool(found.failed) and unit == "requests" and load * attempts > NEARLY_FULL * capacity,
    )


def choose_time_unit_s(trial: Trial) -> float:
    """About one timeout. Where links have none, it is at least the p99 under light load, or a disturbance would end within a request."""
    assert trial.slo and trial.slo.below_ms, "it is the default SLO"
    has_none = bool(trial.config.links) and not any(link.timeout_ms for link in trial.config.links)
    return min(10.0, round_up(max(0.5, *timeouts_s(trial.config), has_none * trial.slo.below_ms / SLO_MARGIN / 1000)))


def _with_own_length(lengths_s: list[float], fault: Action, document: ScenarioDocument, unit_s: float) -> tuple[list[float], float | None]:
    """(the lengths, of which the fault's own replaces the nearest; that length). A flush has none, and a lasting fault any."""
    if fault.kind == "flush":
        return [0.0], 0.0
    if (length_ns := faults.length_ns(fault, document.deeds())) is None:
        return lengths_s, None
    own_s = significant(min(length_ns / S, MAX_LENGTH * unit_s))
    nearest = min(lengths_s, key=lambda length_s: abs(length_s - own_s))
    return [own_s if length_s == nearest else length_s for length_s in lengths_s], own_s


def _disturbance(busy: Tested, component: str, own_load: float) -> tuple[str, float]:
    """A cache crashes. Anything else slows down until it serves at most half of its usual calls, or stalls if it hardly uses its CPU.

    own_load: the diagram's load as a share of that in `busy`.
    """
    kind, utilisation = edits.component(busy.trial.config, component).kind, _slowed_share(busy.measured, component) * own_load
    if kind == "cache":
        return "crash", 1.0
    if kind in ("function", "queue") or utilisation < 2 / MAX_SLOWDOWN:
        return "pause", 1.0
    return "slower", MIN_SLOWDOWN if utilisation >= 2 / MIN_SLOWDOWN else round_up(2 / utilisation)


def _slowed_share(busy: "Measurement", component: str) -> float:
    """The utilisation that grows with a slowdown: of its cores, or the part of its threads or its callers' pools that its work holds."""
    usage = busy.usage[component]
    pools = [pool.utilisation for (_source, target), pool in busy.pools.items() if target == component]
    threads = usage.pool.utilisation * usage.cores.used / usage.pool.used if usage.kind == "service" and usage.pool.used > 0 else 0.0
    working = min(1.0, usage.cores.used / usage.present) if usage.present else 0.0
    return max(usage.cores.utilisation, threads, *(working * share for share in pools))


def _grid(load: float, top: float, unit: str, cell_events_per_load: float) -> tuple[list[float], int, int]:
    """(loads, number of lengths, seeds) of the finest grid that is affordable. A capacity far above the load may be out of reach."""
    affordable = MAX_EVENTS / (cell_events_per_load * GRIDS[-2][0] * GRIDS[-2][1] * 1.2)
    top = min(top, max(3 * load, affordable))
    for rows, lengths, seeds in GRIDS:
        step = round_up(top / (rows + 2), LOAD_STEPS)
        step = ceil(step) if unit == "users" else step
        loads = [significant(step * row, 4) for row in range(1, int(top / step) + 1)]
        loads = sorted([*[other for other in loads if abs(other - load) > 0.4 * step][1 - rows :], load])
        if 2 * lengths * seeds * sum(loads) * cell_events_per_load <= MAX_EVENTS / seeds:  # further seeds only where they are cheap
            break
    return loads, lengths, seeds


def cell_trial(trial: Trial, setup: Setup, load: float, length_s: float | None, is_mitigated: bool) -> Trial:
    """The trial of one cell, up to the horizon. Without a length there is no disturbance."""
    config = edits.with_load(steady(trial.config, setup["rates"]), load / setup["load"])
    config = edits.at_equilibrium(config, {name: cores * load for name, cores in setup["busy_cores_per_load"].items()})
    if is_mitigated:
        config = mitigations.mitigated(config, setup["mitigation"], setup["limits"])
    config, start_ns = edits.with_targets(config, [*trial.actions, *fault_of(setup)]), round(setup["start_s"] * S)
    params = {"factor": setup["slowdown"]} if setup["disturbance"] == "slower" else {}
    targets = [node for node, role in config.instance_roles.items() if role == setup["component"]]
    fault = fault_of(setup) or [Action(0, setup["disturbance"], node, params) for node in targets]
    actions = [] if length_s is None else faults.episode(fault, trial.actions, start_ns, start_ns + round(length_s * S))
    return Trial(config, [*trial.actions, *actions], trial.seed, trial.slo, setup["start_s"] + (length_s or 0) + setup["horizon_s"])
