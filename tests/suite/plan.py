"""Chooses the proofs of `make proof`: one share, and as many of the affected ones as fit the time limit."""

from collections import Counter
from collections.abc import Container, Sequence
from itertools import accumulate
from typing import NamedTuple

from tests.suite.rotation import SHARES, share_of_case

ROTATION_ONLY = ("tests/in_browser/test_every_scenario.py",)
"""Files that no change selects: nearly every change affects them, and they would use up the time limit."""


class Proof(NamedTuple):
    """A case. position: among the cases of its function. subjects: its own, and the system that it is about."""

    function: str
    position: int
    subjects: tuple[str, ...]
    seconds: float


def matches(test: str, subjects: Sequence[str], targets: Container[str]) -> bool:
    """Whether one of the targets is one of the subjects, the test's file or a folder above it, or both as `subject@path`."""
    paths = list(accumulate(test.partition("::")[0].split("/"), "{}/{}".format))
    return any(name in targets for name in (*subjects, *paths, *(f"{subject}@{path}" for subject in subjects for path in paths)))


def plan(proofs: Sequence[Proof], share: int | None, ranks: Sequence[Sequence[str]], budget_s: float) -> tuple[set[Proof], set[Proof]]:
    """The proofs to run, and the affected ones that do not fit. The share always runs; `ranks` are lists of targets, served in order."""
    chosen = {proof for proof in proofs if share_of_case(proof.function, proof.position) == share}
    left_out: set[Proof] = set()
    spent_s = sum(proof.seconds for proof in chosen)
    candidates = [proof for proof in proofs if not proof.function.startswith(ROTATION_ONLY)]
    for targets in map(set, ranks):
        wanted = [proof for proof in candidates if proof not in chosen and matches(proof.function, proof.subjects, targets)]
        for proof in _broadest_first(wanted, share or 0):
            if spent_s + proof.seconds <= budget_s:
                chosen.add(proof)
                spent_s += proof.seconds
            else:
                left_out.add(proof)
    return chosen, left_out


def _broadest_first(proofs: list[Proof], share: int) -> list[Proof]:
    """The nth case of a function counts n times its cost: another function finds more than another seed. Commits take turns at the rows."""
    seen: Counter[str] = Counter()
    price = {}
    for proof in sorted(proofs, key=lambda proof: ((proof.position - share) % SHARES, proof)):
        seen[proof.function] += 1
        price[proof] = proof.seconds * seen[proof.function]
    return sorted(proofs, key=lambda proof: (price[proof], proof))
