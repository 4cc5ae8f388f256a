"""Parameters for a test over many seeds: a few of them for `make test`, all of them for `make proof`."""

from itertools import pairwise

import pytest


def seeds(few: int, many: int, first: int = 1, pieces: int = 1) -> list:
    """Values of a parameter: so `many` seeds from `first` on, for `make proof`, and of these the first `few`, for `make test`.

    pieces: the proof is split into so many cases, which different commits run. Only for a test that checks each seed by itself.
    """
    bounds = [first + many * piece // pieces for piece in range(pieces + 1)]
    proofs = [range(start, stop) for start, stop in pairwise(bounds)]
    return [pytest.param(range(first, first + few), id=f"{few} seeds"),
            *(pytest.param(part, id=f"seeds {part[0]}-{part[-1]}", marks=pytest.mark.proof) for part in proofs)]
