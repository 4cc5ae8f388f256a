"""Validates the files, the log and the conditions in an editor's requests."""

from base64 import b64decode
from collections.abc import Mapping
from typing import Annotated

from pydantic import Field, JsonValue

from simulator.engine.words import N_
from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.included_files import MAX_FILES
from simulator.importers.proxies.source import MAX_BYTES
from simulator.scenarios.checked import checked
from simulator.scenarios.content import Part
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.slo_text import parse_slo
from simulator.studies.edit.editor.kept_log import KeptLog
from simulator.studies.edit.request import EditRequest, read_request

MB = 1 << 20
LOG_TOO_LARGE = N_("The log must be at most {most:,} MB. Compress it, or use a part of it.")

Path = Annotated[str, Field(min_length=1, max_length=500, pattern=r"^[^\x00-\x1f]*$")]


class Files(Part):
    """The texts of one version, by path."""

    files: dict[Path, str] = Field(min_length=1, max_length=MAX_FILES)


class Log(Part):
    """content: Base64. It can be left out if the previous `open` had this log."""

    name: Path
    content: str | None = None


class Opening(Part):
    """What `open` has besides its files."""

    log: Log | None = None
    conditions: dict[str, JsonValue] | None = None


def read_version(body: Mapping[str, object]) -> Version:
    """The `files` of a request. Raises Mistake."""
    files = checked(Files, _select(body, "files")).files
    if sum(len(text.encode()) for text in files.values()) > MAX_BYTES:
        raise Mistake("files", Phrase(N_("The files must be at most {most} MB in total."), most=MAX_BYTES // MB), status=413)
    return Version(files)


def read_log(body: Mapping[str, object], most_bytes: int, kept: KeptLog | None) -> KeptLog | None:
    """Returns `kept`, the log of the previous `open`, if this is the same. Raises Mistake with the field "log"."""
    try:
        log = checked(Opening, _select(body, "log")).log
    except Mistake as error:
        raise Mistake("log", error.sentence) from None
    if log is None:
        return None
    if kept and log.content is None:
        return kept
    content = _decode_log(log.content or "", most_bytes)
    if kept and (kept.name, kept.content) == (log.name, content):
        return kept
    return KeptLog(log.name, content)


def read_conditions(body: Mapping[str, object]) -> EditRequest:
    """The `objective` may also be text, such as "p99 <= 400 ms". Raises Mistake."""
    conditions: dict[str, object] = dict(checked(Opening, _select(body, "conditions")).conditions or {})
    if isinstance(text := conditions.get("objective"), str):
        conditions["objective"] = parse_slo(text) if text.strip() else None
    return read_request(conditions)


def _decode_log(text: str, most_bytes: int) -> bytes:
    try:
        content = b64decode(text, validate=True)
    except ValueError:
        raise Mistake("log", N_("The content of the log must be Base64.")) from None
    if len(content) > most_bytes:
        raise Mistake("log", Phrase(LOG_TOO_LARGE, most=most_bytes // MB), status=413)
    return content


def _select(body: Mapping[str, object], name: str) -> dict[str, object]:
    return {name: body[name]} if name in body else {}
