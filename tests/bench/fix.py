"""The search for a fix in the built-in load balancers that fail: its time, and its fix against the remedy that the scenario teaches.

The time is that of the whole command `distviz fix` with the WebAssembly kernels, since few users have Numba's faster ones in their cache.
Fixes and taught remedies are compared in the scenario's own run, on seeds that neither the search nor its confirmation used.
`python -m tests.bench.fix KEY...` runs only some.
"""

import json
import os
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from typing import NamedTuple, cast

import distviz
from simulator.engine.runtime import compiled
from simulator.judges.objective import Objective
from simulator.judges.ordering import Verdict
from simulator.judges.shares import relate_shares
from simulator.scenarios.changed_options import with_options
from simulator.scenarios.document import ScenarioDocument, parse, with_config
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.late_limit import late_limit_ms
from simulator.studies.stress.balancer.cells import Runner
from simulator.studies.stress.verdict.balancer.grid import Judged
from tests.bench._meter import Yardstick

TARGET_S, SEEDS = 15, range(501, 511)
NOT_SETTINGS = ("arrivals", "service", "fan_out", "non_idempotent_share", "sessions.mean_s", "scaling.start_s", "balancers.kind")
"""A lane that changes one of these has other traffic or other machines, so it teaches no remedy."""


class Compared(NamedTuple):
    """taught: None if no lane is better than the scenario."""

    own: Judged
    fix: Judged
    taught: Judged | None
    title: str

    @property
    def is_as_good(self) -> bool:
        """It meets the SLO, or else the taught remedy misses it too and is not clearly better."""
        assert self.taught
        return self.fix.passes or not (self.taught.passes or relate_shares(self.fix.shares, self.taught.shares) is Verdict.WORSE)


def main(keys: Sequence[str] = ()) -> None:
    """Print a line for each scenario, and the two shares."""
    yardstick, times_s, verdicts = Yardstick(), [], []
    with compile_on_demand(), compiled.allow_compiling(lambda: None), compiled.expect_runs(2000):
        for key, document in _list_failing(keys).items():
            began, result = time.monotonic(), _search(key)
            times_s.append((time.monotonic() - began) * yardstick.speed())
            compared = _compare(document, result)
            line = f"{key:<26}{times_s[-1]:5.1f} s  own {compared.own.share:6.1%}  fix {compared.fix.share:6.1%}"
            if compared.taught:
                verdicts.append(compared.is_as_good)
                line += f"  taught {compared.taught.share:6.1%} {'' if verdicts[-1] else 'BETTER '}({compared.title})"
            print(line, flush=True)
    print(f"Answered within {TARGET_S} s, scaled: {sum(time_s <= TARGET_S for time_s in times_s)} of {len(times_s)} (target: 80 %)")
    print(f"At least as good as the taught remedy: {sum(verdicts)} of {len(verdicts)} (target: 90 %)")


def _list_failing(keys: Sequence[str]) -> dict[str, ScenarioDocument]:
    documents = {key: parse(distviz.load_scenario(key).to_dict()) for key in keys or [entry["key"] for entry in distviz.list_scenarios()]}
    return {key: document for key, document in documents.items() if document.system == "load_balancer" and not _run(document).passes}


def _search(key: str) -> dict:
    command = [sys.executable, "-m", "distviz", "fix", key, "--json"]
    done = subprocess.run(command, capture_output=True, text=True, check=False, env=os.environ | {"DISTVIZ_BACKEND": "wasm"})
    assert done.stdout, done.stderr
    return cast(dict, json.loads(done.stdout))


def _compare(document: ScenarioDocument, result: Mapping) -> Compared:
    """A lane with settings only is compared with the fix that has no more servers either."""
    own = _run(document)
    lanes = {lane.title.en: with_config(document, lane.config) for lane in document.compare or () if _is_remedy(lane.config)}
    lanes = {title: lane for title, lane in lanes.items() if _list_machines(lane) == _list_machines(document)}
    runs = {title: _run(lane, document) for title, lane in lanes.items()}
    better = {title: run for title, run in runs.items() if relate_shares(run.shares, own.shares) is Verdict.BETTER}
    title = min(better, key=lambda title: better[title].share, default="")
    may_grow = not title or _count_slots(lanes[title]) > _count_slots(document)
    offered = [*result["fixes"], *filter(None, [result["alternative"]])]  # a taught remedy may be a trade, such as load shedding
    fixed = [_run(with_options(document, fix["config"]), document) for fix in offered if may_grow or fix["key"] != "servers"]
    return Compared(own, min(fixed, key=lambda run: run.share, default=own), better.get(title), title)


def _is_remedy(change: Mapping) -> bool:
    paths = {*change, *(f"{name}.{inner}" for name, value in change.items() if isinstance(value, dict) for inner in value)}
    return not paths & set(NOT_SETTINGS)


def _list_machines(document: ScenarioDocument) -> set[tuple[float, int, float | None]]:
    return {(group.speed, group.slots, group.stops.every_s) for group in document.options.servers}


def _count_slots(document: ScenarioDocument) -> float:
    return sum(group.count * group.slots * group.speed for group in document.options.servers)


def _run(document: ScenarioDocument, original: ScenarioDocument | None = None) -> Judged:
    """By the SLO of a stress test of `original`."""
    original = original or document
    late_ms = late_limit_ms(original, {})
    objective = original.objective or Objective(percentile=0.99, below_ms=late_ms, failure_share=0.01)
    return Judged(Runner(late_ms, {}, lambda: None).measure(document.document(), SEEDS), objective)


if __name__ == "__main__":
    main(sys.argv[1:])
