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
from simulator.web.accounts.class_list.table import Row, read_rows
from simulator.web.accounts.name_order import is_family_name_first, order_name

MAX_PEOPLE = 5_000
MAX_NAME_LENGTH = 150
MAX_EMAIL_LENGTH = 254

_MAX_CELL_LENGTH = 700
_LINES_SHOWN = 20
_MISSING = frozenset({"-", "--", "–", "—", "?", "n/a", "N/A", "#N/A", "#NV", "NULL", "NaN", "\\N"})
_MISSING_ID = frozenset({"NA", "null", "nan", "None"})
_SUMMARY = re.compile(
    "points(?: possibles?)?|mögliche punkte|puntos posibles|满分|date|(?:class |overall )?average|平均分?"
    "|(?:grand |sub)?totals?(?: [a-z ]+)?|sum|count|summe|(?:ins)?gesamt|anzahl|[合总共小]计|总?人数",
    re.I,
)
_LAST_NAME_FIRST = re.compile(r"(?P<last>.+), ?(?! |(?:[JS]r|I+|IV)\.?$)(?P<first>[^,]+)")
_CAPITALS_FIRST = re.compile("(?P<last>[A-ZÀ-Þ][A-ZÀ-Þ' -]+[A-ZÀ-Þ]) (?P<first>.[a-zß-ÿ].*)")  # the French "DUPONT Marie"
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
    notes: list[Phrase] = []
    people: list[Person] = []
    earlier: dict[tuple[str, str], Person] = {}
    skipped: list[int] = []
    repeated: list[int] = []
    for row in read_rows(content, notes):
        person = _person(row)
        if person is None:
            skipped.append(row.line)
        elif not person.wrong and _repeats(person, earlier.get(("username", person.username))):
            repeated.append(row.line)
        else:
            people.append(person if person.wrong else _check_unique(person, earlier))
        if len(people) > MAX_PEOPLE:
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


def _repeats(person: Person, first: Person | None) -> bool:
    return first is not None and all(new.casefold() in ("", old.casefold()) for old, new in zip(first[1:4], person[1:4], strict=True))


def _check_unique(person: Person, earlier: dict[tuple[str, str], Person]) -> Person:
    """The person, marked if an earlier one has their user name or address, and otherwise added to `earlier`."""
    name, address = ("username", person.username), ("email", person.email.lower())
    if name in earlier:
        sentence = N_("Conflict: line {line} has the same username but a different e-mail address or name.")
        return person._replace(wrong=Phrase(sentence, line=earlier[name].line))
    if person.email and address in earlier:
        sentence = N_("Conflict: line {line} has the same e-mail address but a different username.")
        return person._replace(wrong=Phrase(sentence, line=earlier[address].line))
    earlier[name] = earlier[address] = person
    return person


def _person(row: Row) -> Person | None:
    """The person in a row; None for rows such as points possible, a total or a platform's test student."""
    cells = {field: _cleaned(text) for field, text in row.cells.items()}
    login, email = ("" if (text := cells.get(field, "")) in _MISSING_ID else text for field in ("username", "email"))
    first, last = order_name(*_names(cells))
    username = _username(login or email)
    if _is_placeholder(username, email, f"{first} {last}".strip(), row):
        return None
    wrong = _problem(login, username, email, first, last)
    if row.overlong:
        wrong = N_("This row has more cells than the header. Put quotes around values that contain the separator.")
    return Person(username, email, first, last, wrong=Phrase(wrong) if wrong else "", line=row.line)


def _names(cells: dict[str, str]) -> tuple[str, str]:
    """The first and last name. A column "name" holds the part that no other column does. No word of a name is dropped."""
    first = cells.get("first_name", "")
    last = f"{cells.get('last_name', '')} {cells.get('second_last_name', '')}".strip()
    whole = cells.get("name") or cells.get("full_name") or cells.get("reversed_name", "")
    if first:
        return first, last or whole.removeprefix(f"{first} ").removesuffix(f", {first}")
    if last:
        return whole.removesuffix(f" {last}").removeprefix(f"{last}, "), last
    if reversed_name := _LAST_NAME_FIRST.fullmatch(whole):
        return reversed_name["first"], reversed_name["last"]
    if is_family_name_first(whole):
        return "", whole
    words = whole.split()
    if whole == cells.get("reversed_name"):
        return (words[1], words[0]) if len(words) == 2 else ("", whole)
    if capitals := _CAPITALS_FIRST.fullmatch(whole):
        return capitals["first"], capitals["last"]
    start = next((index for index, word in enumerate(words[1:], 1) if word.islower() or word.endswith(",")), len(words) - 1)  # "von Test"
    return " ".join(words[:start]), " ".join(words[start:])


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
    if name == "Test Student":  # Canvas
        return not username or bool(re.fullmatch("[0-9a-f]{32,40}", username))
    if len(row.cells) > 1 and _SUMMARY.fullmatch(row.label.strip(" :：")):
        is_named = name not in ("", _cleaned(row.label))
        return not (username and is_named)  # a total may have its count in the column of the user names
    return not (username or name)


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
