"""A stress test's CSV and HTML files: they hold its numbers, and users' text stays text."""

import csv
import io
from dataclasses import replace
from html.parser import HTMLParser

import pytest

from simulator.rendering import spreadsheet
from simulator.studies.stress.exports.files import as_csv
from simulator.studies.stress.exports.page import as_html
from simulator.studies.stress.verdict.model import StressCell
from tests.reports.stress_tables import build_result


class Parsed(HTMLParser):
    """The elements of a page with the names of their attributes, and its text."""

    def __init__(self, page: str) -> None:
        super().__init__()
        self.elements, self.text = [], ""
        self.feed(page)

    def handle_starttag(self, tag, attrs):
        self.elements.append((tag, [name for name, _value in attrs]))

    def handle_data(self, data):
        self.text += data


def read_csv(text: str) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(text, newline="")))


def test_the_csv_file_has_a_line_for_each_cell():
    lines = read_csv(as_csv(build_result("a")))
    columns = ("row", "test", "passed", "failed_or_late_share", "failed_or_late_share_half", "p99_ms", "recovery_s")
    assert [[line[name] for name in columns] for line in lines] == [
        ["own", "none", "True", "0.1", "0.01", "1", ""],
        ["own", "a", "False", "0.2", "0.01", "2", ""],
        ["a", "none", "False", "0.3", "0.01", "3", ""],
        ["a", "a", "False", "0.4", "0.01", "4", ""],
    ]


@pytest.mark.parametrize("text", ["=1+1", "@SUM(A1)", "-x", ' +"a",\r\nb'])
def test_a_spreadsheet_shows_users_text_instead_of_evaluating_it(text):
    lines = read_csv(as_csv(build_result(text)))
    assert [cell for line in lines for cell in line.values() if cell.lstrip().startswith(("=", "+", "-", "@"))] == []
    assert [spreadsheet.unguarded(line["row_title"]) for line in lines] == [text] * 4


@pytest.mark.parametrize("text", ["</title></style></pre><b>bold</b>", "\" title='x' a=\"", "{0} {name} (.* \\1 &amp;"])
def test_users_text_adds_no_markup_to_the_page(text):
    plain, marked = Parsed(as_html(build_result("PLAIN"))), Parsed(as_html(build_result(text)))
    assert marked.elements == plain.elements
    assert marked.text.count(text) >= plain.text.count("PLAIN") - 1  # the request is JSON, which has its own escapes


def test_the_page_loads_nothing_and_runs_no_script():
    page = as_html(build_result("a"))
    assert [tag for tag, names in Parsed(page).elements if tag == "script" or {"src", "href"} & set(names)] == []
    assert "url(" not in page and "@import" not in page


def test_an_incomplete_result_has_no_verdict_and_only_its_finished_cells():
    result = build_result("a")
    pending = replace(result.rows[1], cells=(StressCell("pending"),) * 2)
    incomplete = replace(result, rows=(result.rows[0], pending), report=None, focus=None)
    assert [line["row"] for line in read_csv(as_csv(incomplete))] == ["own", "own"]
    assert "no verdict yet" in Parsed(as_html(incomplete)).text
