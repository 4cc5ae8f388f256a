"""Imports an architecture from bytes, and checks what must hold for every input."""

from io import BytesIO

from simulator.importers.uploads import scenario_of_file
from simulator.scenarios.mistake import Mistake


def imported(data: bytes | str, filename: str) -> tuple[dict, tuple[str, ...]]:
    """The validated scenario and the remarks."""
    return scenario_of_file(BytesIO(data.encode() if isinstance(data, str) else data), filename)


def outcome(data: bytes | str, filename: str) -> tuple[dict, tuple[str, ...]] | str:
    """Like `imported`, but returns the error message if the file is rejected. Fails if the importer built a scenario that is invalid for
    any reason other than its size.
    """
    try:
        result = imported(data, filename)
    except Mistake as refusal:
        cause = refusal.__cause__
        if isinstance(cause, Mistake) and cause.status != 413 and "levels deep" not in cause.sentence:
            raise AssertionError(f"invalid scenario: {cause}") from cause
        _check_message(f"{refusal.field} {refusal}")
        return str(refusal)
    for remark in result[1]:
        _check_message(remark)
    return result


def _check_message(text: str) -> None:
    assert len(text.encode()) < 10_000, "a message quotes too much of the file"  # encode() raises for unpaired surrogates
