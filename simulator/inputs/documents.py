"""Reads an exported run: its document, its journal and its recordings. Needs no database."""

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Required, TypedDict, cast

from simulator.custom_systems.folder import MAX_VERSION_LENGTH
from simulator.engine import ENGINE_VERSION
from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.action_validation import check_action
from simulator.scenarios.checked import checked
from simulator.scenarios.document import ScenarioDocument, ScheduledAction
from simulator.scenarios.mistake import Mistake, Phrase

if TYPE_CHECKING:
    from simulator.scenarios.recordings.recording import Recording

FORMAT = "distviz-run/1"
DIGEST = re.compile("[0-9a-f]{64}")
PARTS = {"format", "engine_version", "scenario", "seed", "journal", "recordings", "state", "digest", "summary", "series"}


class RunDocument(TypedDict, total=False):
    """An exported run, or only the scenario of one. `check_document` checks the kind of each part, but not what is in it."""

    scenario: Required[dict[str, object]]
    engine_version: str
    seed: object  # not checked yet
    journal: list[dict[str, object]]
    recordings: dict[str, object]
    digest: str | None
    summary: dict[str, object]


def check_document(document: object) -> RunDocument:
    """`document` with the parts that make a Run; Mistake names the part that is wrong."""
    if not isinstance(document, dict) or document.get("format") != FORMAT:
        sentence = N_('format must be "{format}". To get a valid file, export a run as a single document.')
        raise Mistake("format", Phrase(sentence, format=FORMAT))
    unknown = sorted(set(document) - PARTS)
    if unknown:
        raise Mistake(unknown[0], Phrase(N_("{field} is not a valid field in a run document."), field=unknown[0]))
    if not _known_engine(document.get("engine_version")):
        sentence = N_("engine_version must be at most {version}: this document was created by a newer version of distviz.")
        raise Mistake("engine_version", Phrase(sentence, version=ENGINE_VERSION), status=409)
    whole: dict[str, object] = {"scenario": None, "seed": None, "journal": [], "recordings": {}, "digest": None, "summary": None}
    whole |= document
    if whole["digest"] is not None and not (isinstance(whole["digest"], str) and DIGEST.fullmatch(whole["digest"])):
        raise Mistake("digest", N_("digest must be 64 hex digits, or null."))
    whole["summary"] = {} if whole["summary"] is None else whole["summary"]
    for name, kind in (("scenario", dict), ("journal", list), ("recordings", dict), ("summary", dict)):
        if not isinstance(whole[name], kind):
            wanted = "a list" if kind is list else "an object"
            raise Mistake(name, Phrase(N_("{field} must be {wanted}."), field=name, wanted=wanted))
    return cast(RunDocument, whole)


def _known_engine(version: object) -> bool:
    """Whether this or an earlier release had this engine version. A hash of custom code may follow it (6+1f0c9a)."""
    if not isinstance(version, str) or len(version) > MAX_VERSION_LENGTH:
        return False
    engine, plus, code = version.partition("+")
    return engine.isascii() and engine.isdecimal() and int(engine) <= int(ENGINE_VERSION) and (not plus or code.isalnum())


def recordings_in(document: Mapping[str, object]) -> dict[str, "Recording"]:
    """The recordings in a run's document, by key."""
    exported = document.get("recordings")
    if not exported or not isinstance(exported, dict):
        return {}
    from simulator.inputs.exported_columns import recording_from, with_key  # imports NumPy and the load balancer

    read = (with_key(key, recording_from(raw, f"recordings.{key}")) for key, raw in exported.items())
    return {recording.key: recording for recording in read}


def checked_journal(document: ScenarioDocument, journal: Iterable[dict[str, object]]) -> list[Action]:
    """Actions as documents, on top of the Scenario's own, as the engine takes them; Mistake names "journal.3.target"."""
    shaped = [checked(ScheduledAction, raw, f"journal.{number}").model_dump() for number, raw in enumerate(journal)]
    others = [*(action.model_dump() for action in document.actions), *shaped]
    return [
        check_action(document.facts, document.options, raw, document.duration_ns, others, f"journal.{number}")
        for number, raw in enumerate(shaped)
    ]
