"""A second worker, which computes the cells of each edit from the last to the first while the page's own begins with the first.

Each skips the cells that it has got from the other, so neither ever waits, and the page works without this one.
"""

import pickle
from base64 import b64decode, b64encode
from typing import cast

from simulator.studies.edit.cells import Outcome
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.editor.bodies import read_version
from simulator.studies.edit.editor.session import Body, Replies, Session


class Assistant(Session):
    """Nobody reads its replies."""

    def answer(self, kind: str, body: Body) -> Replies:
        """Of an edit, it only computes the cells."""
        return self._compute_backwards(body) if kind == "edit" else super().answer(kind, body)

    def _compute_backwards(self, body: Body) -> Replies:
        if self.baseline is None:
            return
        self.drop_old_cells()
        for cells in Comparison(self.baseline, read_version(body), self.outcomes, self.base).list_stages():
            yield None
            yield from self.compute(reversed(cells))


def pack_outcomes(outcomes: list[tuple[str, Outcome]]) -> str:
    """With their keys, as text for a message."""
    return b64encode(pickle.dumps(outcomes)).decode()


def unpack_outcomes(text: str) -> list[tuple[str, Outcome]]:
    """Only for what the page's other worker has packed."""
    return cast(list[tuple[str, Outcome]], pickle.loads(b64decode(text)))
