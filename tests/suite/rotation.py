"""Selects the proofs that a commit runs. Any 40 consecutive commits run every case; cheap proofs run more often."""

import subprocess
from pathlib import Path

from tests.suite.cases import PROOF
from tests.suite.table import Cost, Table

SHARES = 40

PERIODS = (4, 8, 20, SHARES)
"""The possible numbers of commits between runs of a proof's case. Each divides SHARES."""

ALLOWANCE_S = 0.85
"""A proof gets the shortest period at which its cost per commit is at most this."""


def share_of_commit(root: Path) -> int:
    """The number of commits up to HEAD, modulo SHARES. A shallow clone cannot count them and uses the hash; without git it is 0."""

    def git(*arguments: str) -> str:
        return subprocess.run(["git", *arguments], cwd=root, capture_output=True, text=True, check=True).stdout.strip()

    try:
        shallow = git("rev-parse", "--is-shallow-repository") == "true"
        return (int(git("rev-parse", "HEAD"), 16) if shallow else int(git("rev-list", "--count", "HEAD"))) % SHARES
    except (OSError, subprocess.CalledProcessError):
        return 0


def period_of(cost: Cost) -> int:
    """The number of commits between runs of each case of a proof."""
    return next((period for period in PERIODS if cost.seconds / period <= ALLOWANCE_S), SHARES)


def due(cost: Cost, share: int) -> range:
    """The cases of a proof that are in a share, by their position."""
    period = period_of(cost)
    return range((share - cost.slot) % period, cost.cases, period)


def share_totals(table: Table) -> list[float]:
    """The cost of each share."""
    proofs = [cost for group, cost in table.items() if group.tier == PROOF]
    return [sum(_in_share(cost, share) for cost in proofs) for share in range(SHARES)]


def placed(table: Table, new: Table) -> Table:
    """Merge `new` into `table`. New proofs get the slots that balance the shares; existing ones keep theirs, so none is skipped."""
    result = table | {group: cost for group, cost in new.items() if group.tier != PROOF}
    totals = share_totals(table)
    for group, cost in sorted(new.items(), key=lambda row: (-row[1].seconds / row[1].cases, row[0])):
        if group.tier == PROOF:
            loads = {
                slot: [total + _in_share(cost._replace(slot=slot), share) for share, total in enumerate(totals)]
                for slot in range(period_of(cost))
            }
            slot, totals = min(loads.items(), key=lambda choice: sum(total * total for total in choice[1]))
            result[group] = cost._replace(slot=slot)
    return result


def _in_share(cost: Cost, share: int) -> float:
    return len(due(cost, share)) * cost.seconds / cost.cases
