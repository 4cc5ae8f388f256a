"""The comment, SARIF and the terminal's report of an edit."""

import json
import re
from dataclasses import replace
from io import StringIO

import jsonschema
import pytest
from markdown_it import MarkdownIt

from simulator.studies.edit.exports.markdown import as_markdown
from simulator.studies.edit.exports.sarif import as_sarif
from simulator.studies.edit.model import Place, Unsimulated
from simulator.terminal.edit_report import MAX_LINES, fit_report
from simulator.terminal.screen import Screen
from tests.studies.edit.comparing import SHOP, compare
from tests.studies.edit.sarif_files import read_results

pytestmark = pytest.mark.slow

SECRET = "s3cr3tT0ken"
EDITED = SHOP.replace("10s;", f'100ms;\n        proxy_set_header Authorization "Bearer {SECRET}";')
URIS = {"main.conf": "deploy/main.conf"}
MARKUP = "a|b `c` *d* _e_ <img src=x> [f](http://g.example) ![h](i) ~~j~~ &amp; \\ $k$\n# l"
LINKS = "@team #12 GH-3 www.example.com https://example.com :smile: me@example.com"


@pytest.fixture(scope="module")
def result():
    return compare(SHOP, EDITED, tests=["none", "crash"])


def enlarge(result):
    """50 pools, of which the last ones have 100 findings, each with a line of its own."""
    rows = tuple(replace(result.rows[0], key=f"p{number}", title=f"pool{number}") for number in range(50))
    findings = tuple(
        replace(result.findings[0], pool=f"p{49 - number % 10}", change=change, lines=(Place("main.conf", number + 1, "retries 2"),) * 30)
        for number, change in enumerate(["worse"] * 60 + ["better"] * 40)
    )
    return replace(result, rows=rows, findings=findings, unsimulated=result.unsimulated * 30, warnings=("A warning.",) * 30)


def test_sarif_is_valid_and_marks_the_lines(result):
    assert read_results(as_sarif(result, URIS)) == [
        ("regression", "error", "deploy/main.conf", 11),
        ("not-simulated", "warning", "deploy/main.conf", 12),
    ]


def test_the_schema_catches_a_wrong_line(result):
    with pytest.raises(jsonschema.ValidationError):
        read_results(as_sarif(result, URIS).replace('"startLine": 11', '"startLine": 0'))


def test_every_result_has_a_location(result):
    about_pool = replace(result, findings=(), unsimulated=(Unsimulated("A pool is gone."),))
    assert read_results(as_sarif(about_pool, URIS))[0][2:] == ("deploy/main.conf", 11)
    assert read_results(as_sarif(replace(about_pool, changed=()), URIS))[0][2:] == ("deploy/main.conf", 1)


def test_sarif_has_all_findings_and_improvements_are_notes(result):
    levels = [level for _rule, level, _uri, _line in read_results(as_sarif(enlarge(result), URIS))]
    assert [levels.count(level) for level in ("error", "warning", "note")] == [60, 30, 40]


def test_only_harmless_lines_are_quoted(result):
    assert SECRET in json.dumps(result.document())
    assert "proxy_read_timeout 100ms;" in as_markdown(result)
    assert SECRET not in as_markdown(result) + as_sarif(result, URIS)


def test_the_comment_has_both_values(result):
    cell = result.rows[0].cells[0]
    row = next(line for line in as_markdown(result).replace("&nbsp;", " ").splitlines() if line.startswith("| shop"))
    assert re.search(rf"{re.escape(cell.before.text)} → \*\*▲ {cell.share.text}", row.replace("\\", ""))


def test_a_large_result_fits_one_screen(result):
    large = enlarge(result)
    comment = as_markdown(large)
    assert len(list(filter(None, comment.splitlines()))) <= 25 and len(comment) < 4000
    assert "pool49" in comment and "pool0 " not in comment and "45 more" in comment and "57 more" in comment
    screen = replace(Screen.of(StringIO()), width=100)
    brief, full = (fit_report(screen, large, is_brief).render() for is_brief in (True, False))
    assert len(brief.splitlines()) <= MAX_LINES and "pool49" in brief
    assert all(f"pool{number} " in full for number in range(50)) and "main.conf:100" in full


def test_names_stay_text(result):
    row, finding = replace(result.rows[0], title=MARKUP[:39]), replace(result.findings[0], title=f"1. {MARKUP}")
    hostile = replace(result, rows=(row,), findings=(finding,), headline=MARKUP, warnings=(f"- {LINKS}", f"> {MARKUP}"))
    parser = MarkdownIt("commonmark").enable(["table", "strikethrough"])

    def list_tags(each):
        return re.findall(r"<\w+", parser.render(as_markdown(each)))

    assert list_tags(hostile) == list_tags(replace(result, findings=result.findings[:1], warnings=("One", "Two")))
    assert not [word for word in LINKS.split() if word in parser.render(as_markdown(hostile))]
    assert LINKS in parser.render(as_markdown(hostile)).replace("\u200b", "")


def test_backticks_stay_inside_a_quoted_line(result):
    line = "rule: Host(`shop.example`)"
    finding = replace(result.findings[0], lines=(Place("main.conf", 1, line),))
    assert f"<code>{line}</code>" in MarkdownIt().render(as_markdown(replace(result, findings=(finding,))))
