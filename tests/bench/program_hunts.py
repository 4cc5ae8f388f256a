"""The default hunt of programs against `--strategy uniform`, on planted bugs.

`python -m tests.bench.program_hunts commands` times the whole command for each bug, and `correct` hunts the correct programs.
"""

import json
import os
import subprocess
import sys
import time
from collections import Counter
from dataclasses import replace

from tests.maelstrom.hunting import SOLUTIONS, planted_words, prepared, seed_results, solution_words
from tests.maelstrom.planted.catalogue import ADAPTER_FOLDER, BUGS

SEEDS, MANY_SEEDS = range(1, 201), range(1, 1001)


def first_failing(trial, space) -> int | None:
    return next((result.trial.seed for result in seed_results(trial, space, SEEDS) if result.fails("workload")), None)


def main() -> None:
    found = Counter()
    for bug in BUGS:
        trial, space = prepared(planted_words(bug))
        seeds = {"guided": first_failing(trial, space), "uniform": first_failing(replace(trial, config=space.plain(trial.config)), None)}
        found.update(strategy for strategy, seed in seeds.items() if seed)
        print(f"{bug.name}: first failing seed {seeds}", flush=True)
    print(f"Found of {len(BUGS)}: {dict(found)}; ratio {found['guided'] / found['uniform']:.1f}")


def commands() -> None:
    for bug in BUGS:
        command = [
            sys.executable,
            "-m",
            "distviz",
            "maelstrom",
            "hunt",
            "--no-store",
            "--json",
            "--empty-dir",
            "--bin",
            sys.executable,
            *planted_words(bug),
        ]
        began = time.perf_counter()
        output = json.loads(
            subprocess.run(command, capture_output=True, check=False, env=os.environ | {"PYTHONPATH": str(ADAPTER_FOLDER)}).stdout
        )
        seconds, hunt = time.perf_counter() - began, output["hunt"]
        print(
            f"{bug.name}: valid {output['valid']}, {hunt['seeds']} seeds, {len(hunt.get('faults', ()))} actions, {seconds:.0f} s",
            flush=True,
        )


def correct() -> None:
    cases = {f"{bug.file} on {bug.node_count} nodes": (planted_words(bug, correct=True), SEEDS) for bug in BUGS}
    cases |= {workload: (solution_words(workload), MANY_SEEDS) for workload in SOLUTIONS}
    for name, (words, seeds) in cases.items():
        outcomes = {}
        for result in seed_results(*prepared(words), seeds):
            for outcome in (result.results.valid, *(warning.model for warning in result.results.anomalies)):
                outcomes.setdefault(outcome, []).append(result.trial.seed)
        print(f"{name}:", ", ".join(f"{outcome} {len(found)} (first: seed {found[0]})" for outcome, found in outcomes.items()), flush=True)


if __name__ == "__main__":
    {"commands": commands, "correct": correct}[sys.argv[1]]()
