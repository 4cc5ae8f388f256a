"""CSV records with their line numbers. An unclosed quote is an error, because it would swallow the rows after it."""

import csv
from collections.abc import Iterator
from itertools import chain
from typing import NamedTuple

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase

SEPARATORS = ",;\t|，；"


class Row(NamedTuple):
    """The cells of one person by field. `overlong`: the row has more cells than the header, so they may be shifted.

    `label` is its first cell that is not blank, whichever column that is in.
    """

    line: int
    cells: dict[str, str]
    overlong: bool = False
    label: str = ""


def records(lines: list[str], separator: str, start: int = 0) -> Iterator[tuple[int, list[str]]]:
    """(line number, cells) of each record from `lines[start]` on that is not blank."""
    reader = csv.reader(chain(lines[start:], ["\n"]), delimiter=separator, skipinitialspace=True)
    line = start + 1
    try:
        for cells in reader:
            end = start + reader.line_num
            if end > line:
                next(csv.reader(lines[line - 1 : end], delimiter=separator, skipinitialspace=True, strict=True))
            if "".join(cells).strip():
                yield line, cells
            line = end + 1
    except csv.Error:
        raise unclosed_quote(line) from None


def unclosed_quote(line: int) -> Mistake:
    """The error for a quoted cell that starts in `line` and runs on into other rows."""
    return Mistake("file", Phrase(N_("Unclosed quotation mark on line {line}."), line=line))
