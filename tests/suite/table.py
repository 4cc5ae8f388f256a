"""The recorded cost of every test (tests/costs.tsv), and the budgets that the sums must fit.

All costs are CPU-seconds of the reference machine, child processes included.
"""

import csv
from collections import Counter
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from tests.suite.cases import PROOF, QUICK, Group

FILE = "tests/costs.tsv"

REFERENCE_PER_S = 30_000
"""The reference machine has two idle cores, and runs SimPy's documented pattern at this many requests per CPU-second."""

QUICK_BUDGET_S = 920
"""`make test` in 8 minutes: 960 CPU-seconds, less start-up, collection and idle time."""

SHARE_BUDGET_S = 1200
"""The part of the 25 minutes of `.ci/run` left for `make proof` after installing, compiling, lint and `make test`."""

SUBJECT_BUDGET_S = 2200
"""`make proof ONLY=subject` in 20 minutes."""

UNRECORDED_S = 1.0
"""The cost assumed for an unrecorded case. It is far above the average, so that new tests must soon be recorded."""


class Cost(NamedTuple):
    """The total cost of a Group's cases. slot: for a proof, the share in which its first case runs."""

    cases: int
    seconds: float
    slot: int = 0


Table = dict[Group, Cost]


def read(root: Path) -> Table:
    """Read the committed table."""
    with (root / FILE).open(encoding="utf-8", newline="") as lines:
        return {
            Group(row["tier"], row["test"], row["subject"]): Cost(int(row["cases"]), float(row["cpu_s"]), int(row["slot"] or 0))
            for row in csv.DictReader(lines, delimiter="\t")
        }


def write(root: Path, table: Table) -> None:
    """Replace the committed table."""
    rows = [("tier", "cases", "cpu_s", "slot", "subject", "test")]
    for group, cost in sorted(table.items(), key=lambda row: (row[0].tier != QUICK, row[0])):
        slot = str(cost.slot) if group.tier == PROOF else ""
        rows.append((group.tier, str(cost.cases), f"{cost.seconds:.1f}", slot, group.subject, group.test))
    (root / FILE).write_text("".join("\t".join(row) + "\n" for row in rows), encoding="utf-8")


def estimated(table: Table, collected: Mapping[Group, int]) -> Table:
    """The table, plus estimates for the collected cases that are not recorded in it."""
    result = dict(table)
    for group, cases in collected.items():
        known = table.get(group, Cost(0, 0.0))
        if cases > known.cases:
            each_s = max(UNRECORDED_S, known.seconds / max(known.cases, 1))
            result[group] = known._replace(cases=cases, seconds=known.seconds + (cases - known.cases) * each_s)
    return result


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
