"""Estimates the share of one-line faults that the quick and slow tests catch, from a random draw. Needs Python 3.12.

python -m tests.tools.mutation_draw record        runs those tests, and records the lines that each executes
python -m tests.tools.mutation_draw SEED COUNT    mutates that many of those lines; prints one entry for tests/mutations.json each

Only the tests that execute a line are run against its mutation, so the result is a lower bound.
"""

import json
import os
import random
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import accumulate, islice

from tests.tools import executed_lines
from tests.tools.executed_lines import Executed
from tests.tools.mutation_sites import mutations
from tests.tools.mutations import QUICK, ROOT, Mutation, first_failure, mutant, mutated

ALL_CORES = ("--numprocesses=logical", "--maxprocesses=4")
FIRST_BATCH_S = 4.0
STARTUP_S = 400
"""Enough to compile a mutated kernel."""


def drawn(executed: Executed, seed: int) -> Iterator[tuple[Mutation, dict[str, float]]]:
    """Mutations of executed lines in random order, each line equally likely, with the durations of the tests that execute the line."""
    draw = random.Random(seed)
    places = sorted({(file, number) for _seconds, lines in executed.values() for file in lines for number in lines[file]})
    for file, number in draw.sample(places, len(places)):
        source = (ROOT / file).read_text(encoding="utf-8") if (ROOT / file).is_file() else ""
        if 0 < number <= source.count("\n") and (forms := mutations(file, source, number)):
            mutation = Mutation(file, source.split("\n")[number - 1], draw.choice(forms))
            if mutated(mutation):
                yield mutation, {test: seconds for test, (seconds, lines) in executed.items() if number in lines.get(file, ())}


def batches(tests: dict[str, float]) -> list[list[str]]:
    """A few cheap tests from many files, which catch most mutations, then ten times as many, and then the rest."""
    seen: Counter[str] = Counter()
    price = {}
    for test in sorted(tests, key=lambda test: (tests[test], test)):
        seen[file := test.partition("::")[0]] += 1
        price[test] = (tests[test] + 0.05) * seen[file]
    order = sorted(tests, key=price.__getitem__)
    sums = list(accumulate(tests[test] + 0.05 for test in order))
    first, second = (sum(total <= limit_s for total in sums) for limit_s in (FIRST_BATCH_S, 10 * FIRST_BATCH_S))
    return [batch for batch in (order[:first], order[first:second], order[second:]) if batch]


def tried(mutation: Mutation, tests: dict[str, float]) -> Mutation:
    """The mutation with the first test that catches it, if one does."""
    with mutant(mutation) as copy:
        for batch in batches(tests):
            (copy.parent / "cases").write_text("\n".join(batch), encoding="utf-8")
            arguments = [
                *sorted({test.partition("::")[0] for test in batch}),
                "-p",
                "tests.tools.listed_cases",
                f"--cases={copy.parent / 'cases'}",
            ]
            if test := first_failure(copy, arguments, STARTUP_S + 3 * sum(tests[test] for test in batch)):
                return mutation._replace(caught_by=test)
    return mutation


def main(arguments: list[str]) -> int:
    """Record, or draw and try mutations on all cores."""
    if arguments == ["record"]:
        return subprocess.call([sys.executable, "-m", "pytest", "-p", executed_lines.__name__, *ALL_CORES, *QUICK], cwd=ROOT)
    executed = executed_lines.read()
    if len(arguments) != 2 or not executed:
        sys.exit(__doc__)
    seed, count = map(int, arguments)
    caught = 0
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for mutation in pool.map(lambda pair: tried(*pair), islice(drawn(executed, seed), count)):
            caught += mutation.caught_by is not None
            print(json.dumps(mutation._asdict(), ensure_ascii=False), flush=True)
    print(f"{caught} of {count} caught", file=sys.stderr)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
