"""A small table as a CSV file for a spreadsheet."""

import csv
from collections.abc import Iterable

from django.http import HttpResponse

from simulator.rendering.spreadsheet import cell


def csv_download(filename: str, rows: Iterable[Iterable[object]]) -> HttpResponse:
    """The rows as an attachment that is not cached. Texts are guarded against formula injection."""
    headers = {"Content-Disposition": f'attachment; filename="{filename}"', "Cache-Control": "no-store"}
    response = HttpResponse("\ufeff", content_type="text/csv; charset=utf-8", headers=headers)  # without the BOM, Excel misreads UTF-8
    # Unquoted, "a;=1" would become a formula in locales where Excel splits lines at semicolons.
    csv.writer(response, quoting=csv.QUOTE_NONNUMERIC).writerows(map(cell, row) for row in rows)
    return response
