"""The built-in challenges: one JSON file each in the folder `builtin`."""

import json
from functools import cache
from pathlib import Path

from simulator.engine.words import N_
from simulator.scenarios.challenges.document import ChallengeDocument, parse
from simulator.scenarios.content import Lines, Proses
from simulator.scenarios.mistake import Mistake, Phrase

FOLDER = Path(__file__).parent / "builtin"


@cache
def challenges() -> dict[str, ChallengeDocument]:
    """All built-in challenges by key (the file name), easiest first."""
    documents = {file.stem: builtin_challenge(file.stem) for file in sorted(FOLDER.glob("*.json"))}
    return dict(sorted(documents.items(), key=lambda item: (item[1].level, item[1].order, item[0])))


@cache
def builtin_challenge(key: str) -> ChallengeDocument:
    """One built-in challenge. No other is parsed. Raises Mistake (404) if there is none with this key."""
    file = next((file for file in FOLDER.glob("*.json") if file.stem == key), None)
    if file is None:
        raise Mistake("challenge", Phrase(N_("There is no built-in challenge {key} in this version of distviz."), key=key), status=404)
    try:
        return parse(file.read_bytes())
    except Mistake as mistake:
        raise AssertionError(f"built-in challenge {file.name}: {mistake.field}: {mistake.sentence}") from None


@cache
def read_heading(key: str) -> tuple[Lines, Proses]:
    """A built-in challenge's title and task. Parsing all of it would import its system."""
    document = json.loads((FOLDER / f"{key}.json").read_bytes())
    return Lines.model_validate(document["title"]), Proses.model_validate(document["text"])


def challenge_titled(title: str) -> ChallengeDocument | None:
    """The built-in challenge with this English title. No other is parsed."""
    file = _files_by_title().get(title)
    return builtin_challenge(file.stem) if file else None


@cache
def _files_by_title() -> dict[str, Path]:
    return {json.loads(file.read_bytes())["title"]["en"]: file for file in sorted(FOLDER.glob("*.json"))}
