"""What the stage shows of unknown limits and of several queues at one service, and when an answer offers its change."""

import pytest

from tests.front.readings import readings
from tests.front.status_line import S, lines, load, recorded
from tests.studies.questions import pooled

pytestmark = pytest.mark.slow

NOTE = "An unknown limit may be exceeded: the threads of orders (at least 2)."
BUTTONS = """async (certain) => {
  const { html, render } = await import("/static/distviz/lib/html.js");
  const { Answer } = await import("/static/distviz/experiment/question_answer.js");
  const report = { severity: "ok", headline: "", basis: "", findings: [], warnings: [], tables: [{ columns: [], rows: [] }] };
  render(html`<${Answer} question=${{ report, answer: { certain, change: { title: "Use 2" } } }} apply=${() => {}} />`, document.body);
  return document.querySelectorAll("[data-apply]").length;
}"""
PARAGRAPHS = """async (findings) => {
  const { html, render } = await import("/static/distviz/lib/html.js");
  const { Answer } = await import("/static/distviz/experiment/question_answer.js");
  const report = { severity: "ok", headline: "", basis: "", findings, warnings: [], tables: [{ columns: [], rows: [] }] };
  render(html`<${Answer} question=${{ report, answer: {} }} />`, document.body);
  return [...document.querySelectorAll("p:not([class])")].map((paragraph) => paragraph.textContent);
}"""


@pytest.mark.proof
def test_a_healthy_status_ends_with_the_note_on_unknown_limits(page, site):
    plain, noted = (recorded(pooled(pool={}) | {"duration_s": 6}) for _ in range(2))
    noted.run["summary"]["limit_note"] = NOTE
    found = []
    for runs in ([plain], [noted], [plain, noted]):
        load(page, site, *runs)
        found += lines(page, [5 * S])
    assert [(line["tone"], NOTE in line["words"]) for line in found] == [("ok", False), ("unknown", True), ("unknown", True)]
    assert found[1]["words"] == f"{found[0]['words']} {NOTE}"


@pytest.mark.proof
def test_calls_that_wait_for_a_connection_count_beside_a_limited_thread_queue(page, site):
    load(page, site, recorded(pooled(80, orders={"threads": 10, "backlog": 500}) | {"duration_s": 6}))
    (now,) = readings(page, [5 * S])
    orders, in_database = now["components"]["orders"], 4
    assert orders["queued_for_connection"] >= 5
    assert orders["queued"] == pytest.approx(now["components"]["users"]["pending"] - in_database, abs=2)


@pytest.mark.proof
def test_guessed_cores_do_not_qualify_a_full_pool(page, site):
    load(page, site, recorded(pooled(80, orders={"guessed": ["cores"]}) | {"duration_s": 6}))
    (line,) = lines(page, [5 * S])
    text = f"{line['words']} {line['more']}"
    assert "the connection pool from orders to db" in text and "guessed" not in text


def test_the_findings_of_an_answer_are_sentences(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    findings = [{"kind": "note", "title": "It is idle"}, {"kind": "settle", "title": "Enter the load"}]
    assert page.evaluate(PARAGRAPHS, findings) == ["Enter the load.", "It is idle."]


def test_only_a_certain_answer_offers_its_change(page, site):
    page.goto(f"{site}/tests/front/charts/blank.html")
    assert [page.evaluate(BUTTONS, certain) for certain in (True, False)] == [1, 0]
