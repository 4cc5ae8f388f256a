"""`EditStress`, the result of `stress_edit`."""

from simulator.studies.edit.model import EditResult


class EditStress:
    """A finished comparison of an edit with its base. `summary` is its JSON."""

    def __init__(self, result: EditResult) -> None:
        self.result = result
        self.summary = result.document()

    @property
    def ok(self) -> bool:
        """Whether nothing got worse."""
        return not self.result.is_regression
