"""The recorded cost of the tests (tests/costs.tsv), and the budgets that the sums must fit.

All costs are CPU-seconds of the reference machine, child processes included. The table only orders and limits work: a test that it lacks
runs all the same.
"""

import csv
from collections import Counter, defaultdict
from pathlib import Path
from typing import NamedTuple

from tests.suite.cases import PROOF, QUICK, Group

FILE = "tests/costs.tsv"

CHEAP_ROWS = "tests/cheap_rows.txt"
"""The rows of parametrised proofs that take under CHEAP_S, and therefore run in `make test`. A line that names no case has no effect."""

REFERENCE_PER_S = 30_000
"""The reference machine has two idle cores, and runs SimPy's documented pattern at this many requests per CPU-second."""

CHEAP_S = 0.3
"""A case that takes less belongs in `make test`."""

QUICK_BUDGET_S = 965
"""`make test` in 8.5 minutes: 1,020 CPU-seconds, less start-up, collection and idle time."""

SHARE_BUDGET_S = 1200
"""One share in about 10 minutes, which leaves most of PROOF_BUDGET_S to the affected proofs."""

PROOF_BUDGET_S = 2700
"""The part of the 40 minutes of `.ci/run` left for `make proof` after installing, compiling, lint and `make test`."""

SUBJECT_BUDGET_S = 2640
"""`make proof ONLY=subject` in 24 minutes."""

UNRECORDED_S = 1.0
"""The cost assumed for a case of an unrecorded proof."""


class Cost(NamedTuple):
    """The total cost of a Group's cases."""

    cases: int
    seconds: float


Table = dict[Group, Cost]


def read(root: Path) -> Table:
    """Read the committed table."""
    with (root / FILE).open(encoding="utf-8", newline="") as lines:
        return {
            Group(row["tier"], row["test"], row["subject"]): Cost(int(row["cases"]), float(row["cpu_s"]))
            for row in csv.DictReader(lines, delimiter="\t")
        }


def write(root: Path, table: Table) -> None:
    """Replace the committed table."""
    rows = [("tier", "cases", "cpu_s", "subject", "test")]
    for group, cost in sorted(table.items(), key=lambda row: (row[0].tier != QUICK, row[0])):
        rows.append((group.tier, str(cost.cases), f"{cost.seconds:.2f}", group.subject, group.test))
    (root / FILE).write_text("".join("\t".join(row) + "\n" for row in rows), encoding="utf-8")


def case_s(table: Table, group: Group) -> float:
    """The mean cost of a Group's cases."""
    return table[group].seconds / table[group].cases if group in table else UNRECORDED_S


def cheap_proofs(table: Table) -> list[str]:
    """The functions whose proofs are cheap enough for `make test`, over all subjects: their rows often share a run."""
    excess_s: dict[str, float] = defaultdict(float)
    for group, cost in table.items():
        if group.tier == PROOF:
            excess_s[group.test] += cost.seconds - cost.cases * CHEAP_S
    return [function for function, seconds in excess_s.items() if seconds < 0]


def quick_total(table: Table) -> float:
    """The total cost of `make test`."""
    return sum(cost.seconds for group, cost in table.items() if group.tier == QUICK)


def subject_totals(table: Table) -> dict[str, float]:
    """The total cost of each subject's proofs, most expensive first."""
    totals: Counter[str] = Counter()
    for group, cost in table.items():
        if group.tier == PROOF:
            totals[group.subject] += cost.seconds
    return dict(totals.most_common())
