"""Parameters for a test over many seeds: a few of them for `make test`, all of them for `make proof`."""

from itertools import pairwise

import pytest


def seeds(few: int, many: int, first: int = 1, pieces: int = 1) -> list:
    """Parameter values: `many` seeds starting at `first` for `make proof`, and the first `few` of them for `make test`.

    pieces: the number of cases that the proof is split into; different commits run different cases. Only for tests that check each seed
    independently.
    """
    bounds = [first + many * piece // pieces for piece in range(pieces + 1)]
    proofs = [range(start, stop) for start, stop in pairwise(bounds)]
    return [
        pytest.param(range(first, first + few), id=f"{few} seeds"),
        *(pytest.param(part, id=f"seeds {part[0]}-{part[-1]}", marks=pytest.mark.proof) for part in proofs),
    ]
