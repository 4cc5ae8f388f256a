"""A class list without a header: addresses, with or without names, as a mail program copies them."""

import re
from collections.abc import Iterator

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.web.accounts.class_list.records import SEPARATORS, Row

NO_COLUMN = N_("The list needs a column called username or email.")
_MAX_ENTRY_LENGTH = 700
_ENTRY = re.compile(f'(?>"[^"]*+"|[^{SEPARATORS}])++')
_BRACKETED = re.compile(r"([^<>]*+)<([^<>\s]++)>")


def mailbox(text: str) -> tuple[str, str]:
    """(name, address) of "Ada Lovelace <ada@example.org>" or a bare address; the address is empty for any other text."""
    if "@" not in text or len(text) > _MAX_ENTRY_LENGTH:
        return "", ""
    name, address = match.groups() if (match := _BRACKETED.fullmatch(text.strip())) else ("", text.strip())
    address = re.sub("(?i)^mailto:", "", _unquoted(address))
    if len(address.split()) != 1 or "@" not in address[1:]:
        return "", ""
    return "" if "@" in name else _unquoted(name), address


def rows_of(lines: list[str], notes: list[Phrase]) -> Iterator[Row]:
    """A row for each address. Raises Mistake for a table whose columns could be read in several ways."""
    first = next((index for index, line in enumerate(lines) if "@" in line), None)
    if first is None:
        raise Mistake("file", NO_COLUMN)
    if any(line.strip() for line in lines[:first]):
        notes.append(Phrase(N_("No header was recognised. The text above line {line} was skipped."), line=first + 1))
    counts = {line.count("@") for line in lines[first:] if "@" in line}
    if len(counts) == 1 and counts != {1} and sum(bool(line.strip()) for line in lines) > 1 and "<" not in lines[first]:
        raise _ambiguous(first + 1)  # the second address of each line may be an advisor's
    for number, line in enumerate(lines[first:], first + 1):
        yield from _rows_of_line(number, line)


def _rows_of_line(number: int, line: str) -> Iterator[Row]:
    if "@" not in line:
        if text := line.strip(f" \n{SEPARATORS}"):
            yield Row(number, {"email": text})
        return
    entries = [entry for match in _ENTRY.finditer(line) if (entry := _unquoted(match[0])) and not entry.rstrip(".").isdigit()]
    others = [entry for entry in entries if "@" not in entry]
    if len(entries) == 2 and len(others) == 1 and " " in others[0] and "<" not in line:
        entries.remove(others[0])
        yield Row(number, {"email": entries[0], "full_name": others[0]})
        return
    last_name = ""
    for entry in entries:
        if "@" not in entry and not last_name:
            last_name = entry  # as Outlook copies it: Lovelace, Ada <ada@example.org>
            continue
        name, address = mailbox(entry)
        if address and (name or not last_name):
            yield Row(number, {"email": address, "full_name": f"{last_name}, {name}" if last_name else name})
        elif not last_name and all("@" in word for word in entry.split()):
            yield from (Row(number, {"email": word}) for word in entry.split())
        else:
            raise _ambiguous(number)
        last_name = ""
    if last_name:
        raise _ambiguous(number)


def _unquoted(text: str) -> str:
    text = text.strip()
    return text[1:-1].strip() if len(text) > 1 and text[0] == text[-1] and text[0] in "\"'" else text


def _ambiguous(line: int) -> Mistake:
    sentence = N_(
        "No header was recognised, so the values in line {line} are ambiguous. "
        "Add a first line that names the columns, such as: first name, last name, email."
    )
    return Mistake("file", Phrase(sentence, line=line))
