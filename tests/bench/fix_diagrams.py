"""The search for a fix on the built-in architectures that fail under load: its CPU time, and its fix against the remedy that each teaches.

`python -m tests.bench.fix_diagrams [NAME ...]` prints a line for each. Both are compared in the scenario's own run, on fresh seeds.
The scenarios about wrong results (lost events, forged messages, stolen tokens, planted bugs) are left out: they do not fail under load.
"""

import json
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

import simulator.scenarios
from simulator.engine.client_measure import UNPROCESSED_MESSAGES
from simulator.engine.replication import Order
from simulator.judges.objective import Objective
from simulator.judges.ordering import Verdict
from simulator.judges.shares import relate_shares
from simulator.scenarios.document import ScenarioDocument, bare, parse, with_config
from simulator.studies.fix.study import FixStudy
from simulator.studies.fix.verdict.model import FixResult
from simulator.systems.architecture.replicate import replicate
from tests.bench._meter import Yardstick
from tests.studies.computing import compute_all, plan_study

FOLDER = Path(simulator.scenarios.__file__).with_name("builtin") / "architecture"
FRESH_SEEDS = range(5001, 5011)
TARGET_CPU_S = 100
"""60 s on two cores, with stages that do not keep both busy."""


class Case(NamedTuple):
    """taught, failing: titles of lanes in the scenario's beats; "" is the scenario itself. taught is None if it teaches no remedy."""

    name: str
    taught: str | None
    failing: str = ""


CASES = (
    Case("account-limit", "Reserved concurrency of 30"),
    Case("autoscaling", "Target 50 %, starting with 3 instances"),
    Case("cache-flushed", None),
    Case("circuit-breaker", "", failing="Timeout only"),
    Case("cold-starts", "Provisioned concurrency of 60"),
    Case("functions-or-servers", "5 servers"),
    Case("half-open", "SYN cookies"),
    Case("hidden-outage", "Two mailers"),
    Case("hotel-search", None),
    Case("max-connections", "Pool size 10"),
    Case("out-or-up", "8 small servers, least connections"),
    Case("payment-failover", "0.5 s failover"),
    Case("pool-deadlock", "Separate pool for callbacks"),
    Case("retry-storm", "Retry budget of 10 tokens"),
    Case("rolling-deploy", "preStop sleep of 5 s"),
    Case("shop-checkout", None),
    Case("slow-headers", "5 s header timeout"),
    Case("social-post", None),
    Case("stampede", "Single-flight"),
    Case("stolen-passwords", "Per-IP limit of 2/s"),
    Case("three-layers", "Retries in the lowest layer only"),
    Case("zone", "2 servers per zone"),
)


class Outcome(NamedTuple):
    """changes: of the first fix, or else of the alternative.

    before, fixed, taught: the share that failed, was late or was left unprocessed.
    is_as_good: the fix is not clearly worse than the taught remedy, or stays within the SLO's errors. None without a taught one.
    """

    name: str
    cpu_s: float
    changes: list[str]
    before: float
    fixed: float
    taught: float | None
    is_as_good: bool | None


def measure_diagrams(names: Sequence[str] = ()) -> Iterator[Outcome]:
    """Of the cases with these names, or of all. The tasks run in this process."""
    for case in (case for case in CASES if case.name in names or not names):
        document, began = _load_lane(case.name, case.failing), time.process_time()
        result = search_fix(document, {})
        cpu_s, slo = time.process_time() - began, Objective.model_validate(result.slo.objective)
        fix = next((fix for fix in result.fixes if fix.key == result.best), result.alternative)
        before = _measure_harm(document, slo)
        fixed = _measure_harm(parse(bare(document.document()) | {"config": fix.config}), slo) if fix else before
        changes = [str(change.title) for change in fix.changes] if fix else []
        if case.taught is None:
            yield Outcome(case.name, cpu_s, changes, fmean(before), fmean(fixed), None, None)
            continue
        taught = _measure_harm(_load_lane(case.name, case.taught), slo)
        is_as_good = relate_shares(fixed, taught) is not Verdict.WORSE or fmean(fixed) <= slo.failure_share
        yield Outcome(case.name, cpu_s, changes, fmean(before), fmean(fixed), fmean(taught), is_as_good)


def search_fix(document: ScenarioDocument, request: Mapping[str, object]) -> FixResult:
    """The whole search, in this process."""
    study = plan_study(FixStudy, document, request)
    return study.conclude(compute_all(study))


def main(names: Sequence[str] = ()) -> None:
    """Print a line for each case, and the two shares that have targets."""
    outcomes, yardstick = [], Yardstick()
    for unscaled in measure_diagrams(names):
        outcome = unscaled._replace(cpu_s=unscaled.cpu_s * yardstick.speed())
        outcomes.append(outcome)
        taught = "" if outcome.taught is None else f", taught {outcome.taught:.2%}{'' if outcome.is_as_good else ' (better)'}"
        shares = f"{outcome.before:.2%} before, {outcome.fixed:.2%} fixed{taught}"
        print(f"{outcome.name:<22}{outcome.cpu_s:6.1f} CPU-s  {shares}: {'; '.join(outcome.changes) or 'no fix'}", flush=True)
    compared = [outcome.is_as_good for outcome in outcomes if outcome.taught is not None]
    quick = sum(outcome.cpu_s <= TARGET_CPU_S for outcome in outcomes)
    print(f"Within {TARGET_CPU_S} CPU-s, scaled: {quick} of {len(outcomes)} (target: 80 %)")
    print(f"At least as good as the taught remedy: {sum(compared)} of {len(compared)} (target: 90 %)")


def _load_lane(name: str, title: str) -> ScenarioDocument:
    raw = json.loads((FOLDER / f"architecture-{name}.json").read_bytes())
    lanes = {lane["title"]["en"]: lane["config"] for beat in raw["beats"] for lane in beat.get("turn", {}).get("compare", [])}
    return with_config(parse(raw), lanes[title]) if title else parse(raw)


def _measure_harm(document: ScenarioDocument, slo: Objective) -> list[float]:
    """By seed, from the replications of an experiment, which share no code with the search above the simulation."""
    actions = tuple(sorted(document.deeds(), key=lambda action: action.at_ns))
    order, shares = Order(document.duration_ns, document.warm_up_ns, 64, actions, {}, lambda: None, slo), []
    for seed in FRESH_SEEDS:
        run = replicate(document.facts, document.options, seed, order)
        harmed = run.scalars["asked"] - run.scalars["timely"] + run.extras.get(UNPROCESSED_MESSAGES.at, 0)
        shares.append(harmed / run.scalars["asked"])
    return shares


if __name__ == "__main__":
    main(sys.argv[1:])
