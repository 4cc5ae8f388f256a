"""The built-in challenges: one JSON file each in the folder `builtin`."""

from functools import cache
from pathlib import Path

from simulator.scenarios.challenges.document import ChallengeDocument, parse
from simulator.scenarios.mistake import Mistake

FOLDER = Path(__file__).parent / "builtin"


@cache
def challenges() -> dict[str, ChallengeDocument]:
    """All built-in challenges by key (the file name), easiest first."""
    documents = {file.stem: _parsed(file) for file in sorted(FOLDER.glob("*.json"))}
    return dict(sorted(documents.items(), key=lambda item: (item[1].level, item[1].order, item[0])))


def _parsed(file: Path) -> ChallengeDocument:
    try:
        return parse(file.read_bytes())
    except Mistake as mistake:
        raise AssertionError(f"built-in challenge {file.name}: {mistake.field}: {mistake.sentence}") from None
