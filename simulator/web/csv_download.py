"""A small table as a CSV file for a spreadsheet."""

from collections.abc import Iterable

from django.http import HttpResponse

from simulator.rendering.spreadsheet import write_csv


def csv_download(filename: str, rows: Iterable[Iterable[object]]) -> HttpResponse:
    """The rows as an attachment that is not cached. Texts are guarded against formula injection."""
    headers = {"Content-Disposition": f'attachment; filename="{filename}"', "Cache-Control": "no-store"}
    # Unquoted, "a;=1" would become a formula in locales where Excel splits lines at semicolons.
    text = "\ufeff" + write_csv(rows, quotes_texts=True)  # without the BOM, Excel misreads UTF-8
    return HttpResponse(text, content_type="text/csv; charset=utf-8", headers=headers)
