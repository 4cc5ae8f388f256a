"""Predicts a system's cases from its baseline traces, through the documented Python API."""

import lzma
import math
import tempfile
from dataclasses import dataclass, replace
from pathlib import Path

import distviz
from tests.validation.services import store
from tests.validation.services.cases import BASELINE, Case, System
from tests.validation.services.edits import Action, Edited, Json
from tests.validation.services.figures import MEETS, SLO_ERRORS, Figures, figures, slo_verdict

LOAD_STEP, MAX_LOAD = 2.5, 40


@dataclass(frozen=True)
class Effort:
    steady_requests: int
    seeds: int  # for a case that is not steady, which is simulated for as long as it was measured
    load_precision: float


FULL, QUICK = Effort(40_000, 3, 1.02), Effort(10_000, 1, 1.07)


@dataclass(frozen=True)
class Prediction:
    figures: Figures
    is_qualified: bool  # a positive verdict says that it depends on a guess or an unknown limit


@dataclass(frozen=True)
class Capacity:
    """The highest load that meets the SLO, and the bottleneck just above it."""

    rate_per_s: float
    component: str | None
    resource: str | None


def import_traces(system: System, folder: Path = store.FOLDER) -> Json:
    with tempfile.TemporaryDirectory() as scratch:
        file = Path(scratch) / "traces.jsonl"
        file.write_bytes(lzma.decompress(store.traces_file(system, folder).read_bytes()))
        return distviz.read_traces(file, sampling_rate=1).to_dict()


def predict(imported: Json, system: System, case: Case, effort: Effort = FULL) -> Prediction:
    if case.is_steady:
        found, summary = _steady(imported, system, case, effort)
        return Prediction(found, _is_qualified(summary))
    edited, warm_up_s = Edited(imported, system, case), _warm_up_s(imported, system)
    end_s = warm_up_s + case.seconds
    # As in the real run, the load ends and the last requests get time to finish.
    actions = [*edited.actions(warm_up_s, end_s), (end_s, "rate", "", {"factor": 0.01})]
    seeds = range(1, effort.seeds + 1)
    runs = [_simulate(edited, system, warm_up_s, end_s + case.client_timeout_s + 1, actions, seed) for seed in seeds]
    requests = [_requests(run, system, case, warm_up_s) for run in runs]
    return Prediction(figures(system, case, requests), all(_is_qualified(run.summary) for run in runs))


def capacity(imported: Json, system: System, effort: Effort = FULL) -> Capacity:
    """Raises the load in steps until it misses the SLO, then bisects. A result below the traced load is reported as that load."""
    low, high, limit = 1.0, math.inf, Capacity(math.inf, None, None)
    while high / low > effort.load_precision and low < MAX_LOAD:
        load = LOAD_STEP * low if math.isinf(high) else math.sqrt(low * high)
        if found := find_limit(imported, system, load, effort):
            high, limit = load, found
        else:
            low = load
    load = low if math.isinf(high) else math.sqrt(low * high)
    return replace(limit, rate_per_s=load * system.rate_per_s)


def find_limit(imported: Json, system: System, load: float, effort: Effort) -> Capacity | None:
    """The bottleneck at this multiple of the traced load, or None if the SLO is met."""
    found, summary = _steady(imported, system, replace(system.case(BASELINE), load=load), effort)
    if found.verdict == MEETS:
        return None
    return Capacity(load * system.rate_per_s, summary.get("bottleneck"), (summary.get("bottleneck_details") or {}).get("resource"))


def _is_qualified(summary: Json) -> bool:
    """A note only on the bottleneck, or on a negative verdict, does not warn against trusting a positive one."""
    noted = summary.get("guess_note_on", ())
    return (summary["stable"] and "stability" in noted) or (summary["served"] and "service" in noted)


def _warm_up_s(imported: Json, system: System) -> int:
    return max(system.warm_up_s, math.ceil(imported.get("warm_up_s") or 0))


def _simulate(edited: Edited, system: System, warm_up_s: float, duration_s: float, actions: list[Action], seed: int = 1) -> "distviz.Run":
    objective = f"p99 ≤ {system.slo_ms} ms, at most {100 * SLO_ERRORS:g} % errors"
    options = {"warm_up_s": warm_up_s, "duration_s": duration_s}
    return distviz.simulate(edited.document, options, seed=seed, actions=actions, objective=objective)


def _steady(imported: Json, system: System, case: Case, effort: Effort) -> tuple[Figures, Json]:
    edited, warm_up_s = Edited(imported, system, case), _warm_up_s(imported, system)
    seconds = math.ceil(effort.steady_requests / system.rate_per_s / case.load)
    summary = _simulate(edited, system, warm_up_s, warm_up_s + seconds, edited.actions(warm_up_s, warm_up_s + seconds)).summary
    (requests,) = (requests for requests in summary["requests"] if system.endpoint(case) in requests["name"])
    latency_ms = requests["latency_ms"] if summary["stable"] and requests["ok"] else None
    p50_ms, p99_ms = (latency_ms["p50"], latency_ms["p99"]) if latency_ms else (math.inf, math.inf)
    errors = requests["failed"] / max(1, requests["ok"] + requests["failed"])
    return Figures(requests["ok"] / seconds, errors, slo_verdict(system, p99_ms, errors), p50_ms, p99_ms), summary


def _requests(run: "distviz.Run", system: System, case: Case, warm_up_s: int) -> list[store.Request]:
    """On the real run's clock. A response that comes after the real client's timeout is a failure."""
    table, found = run.requests, []
    clients = {f"{part['name']}-0" for part in run.scenario.to_dict()["config"]["parts"] if part["kind"] == "clients"}
    columns = (table[name] for name in ("caller", "endpoint", "outcome", "sent_ns", "latency_ms"))
    for caller, endpoint, outcome, sent_ns, latency_ms in zip(*columns, strict=True):
        at_s = sent_ns / 1e9 - warm_up_s
        if caller in clients and system.endpoint(case) in endpoint and 0 <= at_s < case.seconds:
            ok = outcome == "ok" and latency_ms <= 1000 * case.client_timeout_s
            found.append(store.Request(int(1000 * (at_s + system.warm_up_s)), latency_ms if ok else None))
    return found
