"""Simulates the measured setups as a user would, from their configuration files, and sets the results against the real ones."""

import json
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from simulator.inputs.overrides import overridden
from simulator.inputs.proxy_terms import resized
from simulator.inputs.simulation_inputs import Inputs, Options, read_inputs
from simulator.scenarios import play
from simulator.scenarios.document import FORMAT, ScenarioDocument
from simulator.scenarios.recordings.prediction import predict
from tests.validation import store
from tests.validation.cases import Family
from tests.validation.rig.proxy import DRAIN_S
from tests.validation.setups import Setup

SEEDS = 15
REPLAY_TOLERANCE = 0.10
PREDICTION_TOLERANCE = 0.15
TRUST_TOLERANCE = 0.25

MAPPING = {
    "format": "csv",
    "header": True,
    "delimiter": ",",
    "time": "arrival_s",
    "time_unit": "s",
    "demand": "work_s",
    "demand_factor": 1,
    "path": "path",
    "client": "client",
}

Measurements = Mapping[str, store.Measurement]


class ObsoleteMeasurementError(Exception):
    """A case has no stored measurement, or was changed after it was measured."""


@dataclass(frozen=True)
class Figure:
    """One figure: its value in each real run, and the simulator's."""

    runs: tuple[float, ...]
    simulated: float
    interval: tuple[float, float] | None = None

    @property
    def real(self) -> float:
        return median(self.runs)

    @property
    def error(self) -> float:
        return self.simulated / self.real - 1 if self.real else float("inf") if self.simulated else 0.0

    @property
    def matches(self) -> bool:
        return abs(self.error) <= REPLAY_TOLERANCE or min(self.runs) <= self.simulated <= max(self.runs)

    @property
    def covered(self) -> bool:
        return self.interval is not None and self.interval[0] <= self.real <= self.interval[1]


@dataclass(frozen=True)
class Replay:
    setup: Setup
    p50: Figure
    p99: Figure
    failed: Figure
    answered_by: tuple[Figure, ...]

    @property
    def matches(self) -> bool:
        return self.p50.matches and self.p99.matches and self.failed.matches


@dataclass(frozen=True)
class Forecast:
    """A prediction from an access log. `changed` is False for the setup that wrote the log."""

    setup: Setup
    changed: bool
    p50: Figure
    p99: Figure
    trusted: bool

    @property
    def largest_error(self) -> float:
        return max(abs(self.p50.error), abs(self.p99.error))

    @property
    def matches(self) -> bool:
        return self.largest_error <= PREDICTION_TOLERANCE

    @property
    def covered(self) -> bool:
        return self.p50.covered and self.p99.covered

    @property
    def wrongly_trusted(self) -> bool:
        return self.trusted and self.largest_error > TRUST_TOLERANCE


def rig_overhead_ms(setup: Setup, measurements: Measurements) -> float:
    """The median time that a request spent outside its server. Where that includes HAProxy's queue, it is taken from all runs.

    Series with Caddy and Traefik are left out, since these proxies have another overhead.
    """
    similar = [found for name, found in measurements.items() if not name.startswith(("caddy-", "traefik-", "f-", "h-"))]
    sources = similar if setup.queues else [_measurement(setup, measurements)]
    return round(median(run["overhead_ms"] for measurement in sources for run in measurement.get("runs", ())), 0 if setup.queues else 1)


def _delays(setup: Setup, measurements: Measurements) -> dict[str, object]:
    """The rig's overhead as delays. The part between HAProxy and its servers counts against `maxconn`, so it is kept apart."""
    held = median(run.get("held_ms", 0.0) for run in _measurement(setup, measurements)["runs"])
    round_trips = {"client_delay": rig_overhead_ms(setup, measurements) - held, "server_delay": held}
    return {name: {"law": "constant", "delay_ms": round_trip / 2} for name, round_trip in round_trips.items() if round_trip > 0}


def replay(setup: Setup, measurements: Measurements, seeds: int = SEEDS, pairs: Sequence[str] = ()) -> Replay:
    """Simulate the true arrivals and work, with the load balancer read from its configuration file. `pairs` are as for --set."""
    runs = _measurement(setup, measurements)["runs"]
    inputs = replay_inputs(setup, measurements, pairs)
    summaries = [play.simulate(inputs.document, seed, (), inputs.recordings) for seed in range(1, seeds + 1)]

    def latency(name: str) -> Figure:
        return Figure(tuple(run[f"{name}_ms"] for run in runs), median(summary["latency_ms"][name] or 0 for summary in summaries))

    failed = Figure(tuple(run["failed"] for run in runs), median(summary["sent"] - summary["ok"] for summary in summaries))
    answered_by = tuple(
        Figure(tuple(run["answered_by"][i] for run in runs), median(summary["servers"][i]["ok"] for summary in summaries))
        for i in range(len(setup.servers))
    )
    return Replay(setup, latency("p50"), latency("p99"), failed, answered_by)


def replay_inputs(setup: Setup, measurements: Measurements, pairs: Sequence[str] = ()) -> Inputs:
    """`simulate SCENARIO --proxy-config FILE --recording REQUESTS`. The scenario says nothing about the load balancer."""
    scenario = {
        "format": FORMAT,
        "system": "load_balancer",
        "duration_s": setup.seconds + DRAIN_S,
        "config": {
            "arrivals": {"law": "recorded", "recording": "0" * 16},
            "service": {"law": "recorded"},
            **_delays(setup, measurements),
            "servers": [{"count": 1, "speed": server.speed, "slots": server.workers} for server in setup.servers],
        },
        "actions": _actions(setup),
    }
    with tempfile.TemporaryDirectory() as folder:
        return read_inputs(
            Options(
                scenario=_file(folder, "scenario.json", json.dumps(scenario).encode()),
                proxy_config=_config(folder, setup, measurements),
                recording=_file(folder, "requests.csv", setup.requests_csv().encode()),
                mapping=json.dumps(MAPPING),
                pairs=[*_facts(setup), *pairs],
            )
        )


def _actions(setup: Setup) -> list[dict[str, object]]:
    def action(at_s: float, kind: str, server: int) -> dict[str, object]:
        return {"at_ns": round(at_s * 1e9), "kind": kind, "target": f"server-{server}"}

    actions = [action(*fault) for fault in setup.faults]
    for at_s, server, share, status, when in setup.errors:
        actions.append(action(at_s, "errors", server) | {"params": {"share": share, "status": status, "when": when}})
    return actions


def _facts(setup: Setup) -> list[str]:
    """The --set pairs for facts about the application and its traffic, which are not in the proxy's configuration."""
    facts = {
        "health.queued": setup.application.checks_queue,
        "health.sees_errors": setup.application.checks_see_errors,
        "non_idempotent_share": setup.post_share,
    }
    return [f"{key}={json.dumps(value)}" for key, value in facts.items() if value]


def forecasts(family: Family, measurements: Measurements) -> Iterator[Forecast]:
    """`simulate --proxy-config FILE --recording LOG --workers N` for today's setup, then with each change."""
    with tempfile.TemporaryDirectory() as folder:
        today = read_inputs(
            Options(
                proxy_config=_config(folder, family.today, measurements),
                workers=family.today.servers[0].workers,
                recording=_file(folder, "access.log", store.access_log(family.today.name)),
            )
        )
    for setup in family.setups:
        runs = _measurement(setup, measurements)["runs"]
        prediction = predict(_changed(family.today, setup, today.document, measurements), today.recordings)
        if prediction is None:
            raise AssertionError(f"{setup.name}: the simulator made no prediction from the log")
        result = prediction.document()
        p50, p99 = (
            Figure(tuple(run[name] for run in runs), result[name]["value"], (result[name]["low"], result[name]["high"]))
            for name in ("p50_ms", "p99_ms")
        )
        yield Forecast(setup, setup is not family.today, p50, p99, result["trusted"])


def _changed(today: Setup, wanted: Setup, document: ScenarioDocument, measurements: Measurements) -> ScenarioDocument:
    """Today's scenario with the --set or --servers that gives the wanted setup."""
    if wanted.balance != today.balance:
        with tempfile.TemporaryDirectory() as folder:
            strategy = read_inputs(Options(proxy_config=_config(folder, wanted, measurements))).document.config["strategy"]
        return overridden(document, [f"strategy={json.dumps(strategy)}"])
    return resized(document, str(len(wanted.servers)))


def _measurement(setup: Setup, measurements: Measurements) -> store.Measurement:
    measurement = measurements.get(setup.name)
    if measurement is None or measurement["fingerprint"] != setup.fingerprint():
        raise ObsoleteMeasurementError(f"{setup.name} was not measured as it is now defined. Run: make validate ONLY={setup.name}")
    return measurement


def _config(folder: str, setup: Setup, measurements: Measurements) -> str:
    return _file(folder, setup.config_name, setup.config(_measurement(setup, measurements)["port"]).encode())


def _file(folder: str, name: str, content: bytes) -> str:
    path = Path(folder) / name
    path.write_bytes(content)
    return str(path)
