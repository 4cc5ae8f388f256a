"""Parsing of the challenge and assignment forms."""

from datetime import datetime, timedelta
from uuid import UUID

from django.core.files.uploadedfile import UploadedFile
from django.http import HttpRequest, QueryDict
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop as N_
from rest_framework.exceptions import ParseError

from simulator.challenges.types import OptionJson
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.challenges.attempts import option_of
from simulator.runs.challenges.drafts import challenge_of
from simulator.runs.challenges.repository import save_challenge
from simulator.runs.models import Challenge, Run
from simulator.scenarios.typed_numbers import read_field
from simulator.web.api.parsers import parse

MAX_BYTES = 512 * 1024
LANGUAGES = (("en", "en"), ("zh", "zh-hans"))
TEXTS = ("title", "text", "hints", "lesson")
LINES = ("hints",)
LEVELS = ("1", "2", "3")


def chosen(posted: QueryDict, options: list[OptionJson]) -> dict[str, object]:
    """The options that differ from the challenge's initial values, by path."""
    found = {option["path"]: _typed(posted.get(option["path"], ""), option) for option in options}
    return {option["path"]: found[option["path"]] for option in options if found[option["path"]] != option["value"]}


def label_fields() -> dict[str, str]:
    """The labels of the fields of these forms, by the name that an error has for them."""
    return {
        "title": _("Title"),
        "text": _("Task"),
        "hints": _("Hints"),
        "lesson": _("Takeaway"),
        "faults": _("Maximum faults"),
        "due": _("Due date"),
        "challenges": _("Challenges"),
        "duration_s": _("Duration"),
    }


def restore_posted(posted: QueryDict, options: list[OptionJson]) -> None:
    """Fill the options with the posted values, to show the form again."""
    for option in options:
        option["value"] = posted.get(option["path"], option["value"])


def begin_with(run: Run, options: list[OptionJson]) -> None:
    """Fill the options with the values of an existing run."""
    for option in options:
        option["value"] = option_of(run, option["path"], option["value"])


def deadline(posted: QueryDict) -> datetime | None:
    """The deadline of an assignment. The form sends the teacher's local time and its offset behind UTC in minutes."""
    text, behind = posted.get("due", ""), posted.get("behind_min", "0")
    if not text:
        return None
    try:
        local = datetime.fromisoformat(text)
        return local.replace(tzinfo=timezone.get_default_timezone()) + timedelta(minutes=int(behind)) if local.tzinfo is None else local
    except (ValueError, OverflowError):
        raise Mistake("due", N_("due must be a date and time, such as 2026-12-24 18:00.")) from None


def create_challenge(request: HttpRequest, run: Run | None, who: Who) -> Challenge:
    """Create a challenge from the uploaded file, or from `run`."""
    file = request.FILES.get("file")
    if file is not None:
        return save_challenge(_read(file), who)
    if run is None:
        raise Mistake("file", N_("Choose a file."))
    posted = request.POST
    faults = posted.get("faults", "0")
    if not (faults.isascii() and faults.isdecimal() and len(faults) < 4):
        raise Mistake("faults", N_("faults must be a non-negative integer."))
    return challenge_of(run, who, texts(posted), posted.getlist("goal"), posted.getlist("action"), int(faults))


def texts(posted: QueryDict) -> dict[str, object]:
    """The posted texts and level, in the format of a challenge document."""
    level = posted.get("level", "1")
    return {**{name: _text(posted, name) for name in TEXTS}, "level": int(level) if level in LEVELS else 1}


def typed(document: dict[str, object]) -> dict[str, str]:
    """The form fields for `document`. A text in a single language goes into the English field."""
    found = {"level": str(document.get("level", 1))}
    for name in TEXTS:
        value = document.get(name, "")
        for field, language in LANGUAGES:
            rows = [_written(item, language) for item in (value if isinstance(value, list) else [value])]
            found[f"{name}_{field}"] = "\n".join(rows).strip()
    return found


def uuid_of(text: str, field: str) -> UUID:
    """Parse an id from a URL. Raises Mistake (404) if it is malformed."""
    try:
        return UUID(text)
    except ValueError:
        raise Mistake(field, N_("This URL is incomplete. Copy the whole link."), status=404) from None


def _typed(text: str, option: OptionJson) -> object:
    """Convert posted text to the option's type. The layer below validates it."""
    for choice in option["choices"]:
        if str(choice["value"]) == text:
            return choice["value"]
    return read_field(text)


def _written(text: object, language: str) -> str:
    return str(text.get(language, "") if isinstance(text, dict) else text if language == "en" else "")


def _text(posted: QueryDict, name: str) -> str | dict[str, str] | list[str] | list[dict[str, str]]:
    """A text in the languages that were filled in. Hints are one per line."""
    found = {language: posted.get(f"{name}_{field}", "").strip() for field, language in LANGUAGES}
    written = {language: text for language, text in found.items() if text}
    if name not in LINES:
        return written if len(written) == len(LANGUAGES) else next(iter(written.values()), "")
    rows = {language: [line.strip() for line in text.splitlines() if line.strip()] for language, text in written.items()}
    if len(rows) < len(LANGUAGES):
        return next(iter(rows.values()), [])
    if len({len(lines) for lines in rows.values()}) > 1:
        raise Mistake("hints", N_("hints must have the same number of lines in both languages."))
    return [dict(zip(rows, lines, strict=True)) for lines in zip(*rows.values(), strict=True)]


def _read(file: UploadedFile) -> dict[str, object]:
    if file.size > MAX_BYTES:
        raise Mistake("file", N_("A challenge must be at most 512 kB."), status=413)
    try:
        read = parse(file.read())
    except ParseError as error:
        raise Mistake("file", str(error.detail)) from error
    if not isinstance(read, dict):
        raise Mistake("file", N_("The file must contain one challenge as a JSON object."))
    return read
