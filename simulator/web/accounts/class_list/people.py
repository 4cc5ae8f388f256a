"""The people in a class list. Every row is either listed, with a reason if it is invalid, or mentioned in a note."""

import re
import unicodedata
from collections.abc import Callable, Iterable
from typing import NamedTuple

from django.contrib.auth.validators import UnicodeUsernameValidator
from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.utils.translation import gettext_noop as N_

from simulator.rendering.spreadsheet import unguarded
from simulator.runs import Mistake, Phrase
from simulator.web.accounts.class_list.addresses import mailbox
from simulator.web.accounts.class_list.names import first_and_last
from simulator.web.accounts.class_list.records import Row
from simulator.web.accounts.class_list.table import rows_of
from simulator.web.accounts.class_list.text import MAX_LINES, lines_of

MAX_PEOPLE = 5_000
MAX_NAME_LENGTH = 150
MAX_EMAIL_LENGTH = 254

_MAX_CELL_LENGTH = 700
_LINES_SHOWN = 20
_MISSING = frozenset({"-", "--", "–", "—", "?", "n/a", "N/A", "#N/A", "#NV", "NULL", "NaN", "\\N"})
_MISSING_ID = frozenset({"NA", "null", "nan", "None"})
_SUMMARY_ROWS = frozenset(
    {
        "points possible",
        "points",
        "date",
        "class average",
        "average",
        "overall average",
        "total",
        "sum",
        "summe",
        "gesamt",
        "mögliche punkte",
        "points possibles",
        "puntos posibles",
        "合计",
        "总计",
        "满分",
    }
)
_USERNAME = UnicodeUsernameValidator()


class Person(NamedTuple):
    """One row. `known` is the user name of their existing account; `wrong` says why the row cannot be imported."""

    username: str
    email: str
    first_name: str
    last_name: str
    known: str = ""
    wrong: str = ""
    line: int = 0


class ClassList(list[Person]):
    """The people in the order of the file. `notes` say how the file was read and what was skipped."""

    def __init__(self, people: Iterable[Person], notes: list[Phrase]) -> None:
        super().__init__(people)
        self.notes = notes


def parse(content: bytes) -> ClassList:
    """Parse the file without accessing the database. Raises Mistake, and nothing else, for a file that cannot be read."""
    lines, notes = lines_of(content)
    people: list[Person] = []
    indices: dict[tuple[str, str], int] = {}
    skipped: list[int] = []
    repeated: list[int] = []
    for row in rows_of(lines, notes):
        person = _person(row)
        if person is None:
            skipped.append(row.line)
        elif not _add(person, people, indices):
            repeated.append(row.line)
        if len(people) > MAX_PEOPLE or len(repeated) + len(skipped) > MAX_LINES:
            raise Mistake("file", Phrase(N_("A list can contain at most {most:,} users."), most=MAX_PEOPLE), status=413)
    if not people:
        raise Mistake("file", N_("The list contains no users."))
    if skipped:
        notes.append(Phrase(N_("Lines skipped because they contain no student: {lines}."), lines=line_numbers(skipped)))
    if repeated:
        notes.append(Phrase(N_("Duplicate lines: {lines}."), lines=line_numbers(repeated)))
    return ClassList(people, notes)


def line_numbers(lines: list[int]) -> str:
    """The first few line numbers for a note, and the count of the rest."""
    shown = ", ".join(map(str, lines[:_LINES_SHOWN]))
    return f"{shown}, … (+{len(lines) - _LINES_SHOWN})" if len(lines) > _LINES_SHOWN else shown


def _add(person: Person, people: list[Person], indices: dict[tuple[str, str], int]) -> bool:
    """Appends the person, marked if in conflict with an earlier row. False if the row only repeats or completes an earlier one."""
    if person.wrong:
        people.append(person)
        return True
    by_name, by_address = indices.get(("username", person.username)), indices.get(("email", person.email.lower()))
    if by_address not in (None, by_name):
        sentence = N_("Conflict: line {line} has the same e-mail address but a different username.")
        people.append(person._replace(wrong=Phrase(sentence, line=people[by_address or 0].line)))
        return True
    if by_name is None:
        index = len(people)
        people.append(person)
    else:
        index, earlier = by_name, people[by_name]
        if any(old and new and old.casefold() != new.casefold() for old, new in zip(earlier[1:4], person[1:4], strict=True)):
            sentence = N_("Conflict: line {line} has the same username but a different e-mail address or name.")
            people.append(person._replace(wrong=Phrase(sentence, line=earlier.line)))
            return True
        people[index] = earlier._replace(
            email=earlier.email or person.email,
            first_name=earlier.first_name or person.first_name,
            last_name=earlier.last_name or person.last_name,
        )
    indices["username", person.username] = index
    if person.email:
        indices["email", person.email.lower()] = index
    return by_name is None


def _person(row: Row) -> Person | None:
    """The person in a row; None for rows such as points possible, a total or a platform's test student."""
    cells = {field: _cleaned(text) for field, text in row.cells.items()}
    login, email = ("" if (text := cells.get(field, "")) in _MISSING_ID else text for field in ("username", "email"))
    if (found := mailbox(email))[1]:
        email = found[1]
        cells["full_name"] = cells.get("full_name") or found[0]
    first, last = first_and_last(cells)
    username = _username(login or email)
    if _is_placeholder(username, email, f"{first} {last}".strip(), row):
        return None
    wrong = _problem(login, username, email, first, last)
    if row.overlong:
        wrong = N_("This row has more cells than the header. Put quotes around values that contain the separator.")
    elif any(len(text) > _MAX_CELL_LENGTH for text in cells.values()):
        wrong = wrong or N_("A first or last name may have at most 150 characters.")
    return Person(username, email, first, last, wrong=Phrase(wrong) if wrong else "", line=row.line)


def _cleaned(cell: str) -> str:
    """The cell without padding and without spreadsheet escape marks."""
    text = " ".join(unguarded(cell.strip()).split())[: _MAX_CELL_LENGTH + 1]
    if text.startswith('="') and text.endswith('"'):
        text = text[2:-1].strip()
    return "" if text in _MISSING else unicodedata.normalize("NFC", text)


def _username(text: str) -> str:
    name = unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", text).lower())
    if "@" in name and _valid(validate_email, name):
        return re.sub(r"[^\w.@+-]", "_", name.removeprefix("#"))  # an address may hold characters that a user name may not, as in o'brien@
    name = name.removeprefix("#")  # Brightspace prefixes every ID with it
    return match[1] if (match := re.fullmatch(r"'?(\d++)(?:[.,]00?)?", name)) else name


def _is_placeholder(username: str, email: str, name: str, row: Row) -> bool:
    if username.endswith("_previewuser"):  # Blackboard
        return True
    if email:
        return False
    if not name and row.label not in row.cells.values() and row.label.strip(" :：").casefold() in _SUMMARY_ROWS:
        return True  # a total whose count is in the column of the user names
    if name == "Test Student":  # Canvas
        return not username or bool(re.fullmatch("[0-9a-f]{32,40}", username))
    if username:
        return len(row.cells) > 1 and not name and username in _SUMMARY_ROWS
    return not name or name.casefold() in _SUMMARY_ROWS


def _problem(login: str, username: str, email: str, first: str, last: str) -> str:
    if not username:
        return N_("A username or an e-mail address is required.")
    if email and (len(email) > MAX_EMAIL_LENGTH or not _valid(validate_email, email)):
        return N_("This is not a valid e-mail address.")
    if re.fullmatch(r"\d[.,]\d+[eE]\+\d+", login):
        return N_("A spreadsheet has rounded this number. Format the column as text and export the list again.")
    if not _valid(_USERNAME, username):
        return N_("A username may contain only letters, digits and @ . + - _ characters.")
    if len(username) > MAX_NAME_LENGTH:
        return N_("A username may have at most 150 characters.")
    if max(len(first), len(last)) > MAX_NAME_LENGTH:
        return N_("A first or last name may have at most 150 characters.")
    return ""


def _valid(check: Callable[[str], None], value: str) -> bool:
    try:
        check(value)
    except ValidationError:
        return False
    return True
