"""A history with its verdicts and its report, for the terminal and the Python API."""

from collections.abc import Sequence
from typing import cast

from simulator.histories import verdicts
from simulator.histories.uploads import UploadedHistory
from simulator.reports.history import Judged
from simulator.reports.model import Report


class CheckedHistory(Judged):
    """The fields of `verdicts.checked` that typed code reads."""

    name: str  # of its file; empty if it has none
    operations: list[dict[str, object]]
    report: Report


def check_history(history: UploadedHistory, models: Sequence[str]) -> CheckedHistory:
    """Check `history` against `models`, or against all that apply if there are none."""
    return cast(CheckedHistory, verdicts.checked(history, models))


def printed_json(checked: CheckedHistory) -> dict[str, object]:
    """What `distviz judge --json` prints for one history: its report as JSON, and only the number of its operations."""
    return {**checked, "operations": len(checked["operations"]), "report": checked["report"].document(str)}
