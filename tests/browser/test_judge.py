"""A history of one's own is dropped, judged and read."""

import re

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.proof

STALE = """\
{:type :invoke :f :write :value 1 :key :x :process 0 :time 1000000}
{:type :ok :f :write :value 1 :key :x :process 0 :time 2000000}
{:type :info :f :start-partition :process :nemesis :time 2500000}
{:type :invoke :f :write :value 2 :key :x :process 0 :time 3000000}
{:type :ok :f :write :value 2 :key :x :process 0 :time 4000000}
{:type :invoke :f :read :key :x :process 1 :time 5000000}
{:type :ok :f :read :value 1 :key :x :process 1 :time 6000000}
{:type :info :f :stop-partition :process :nemesis :time 7000000}
{:type :invoke :f :read :key :x :process 1 :time 8000000}
{:type :ok :f :read :value 2 :key :x :process 1 :time 9000000}
"""
MODELS = ["Linearizable", "Sequentially consistent", "Causally consistent", "Read your writes", "Monotonic reads", "Monotonic writes",
          "Writes follow reads", "Converged"]
DROP = """([zone, name, text]) => {
  const transfer = new DataTransfer();
  transfer.items.add(new File([text], name));
  for (const kind of ["dragover", "drop"]) zone.dispatchEvent(new DragEvent(kind, { dataTransfer: transfer, bubbles: true, cancelable: true }));
}"""


def file_of(text, name="history.edn"):
    return {"name": name, "mimeType": "application/octet-stream", "buffer": text.encode()}


def row_of(page, model):
    return page.get_by_role("region", name="Verdict for each consistency model").get_by_role("row").filter(has=page.get_by_role("rowheader", name=re.compile(f"^{model}")))


def test_a_file_is_dropped_its_verdicts_are_read_and_the_smallest_part_is_shown_in_the_history(page):
    page.goto("/judge/")
    page.evaluate(DROP, [page.locator(".drop").element_handle(), "history.edn", STALE])
    expect(page.get_by_role("status").filter(has_text="Checked 4 operations from 2 clients")).to_be_visible()
    assert [one.split("\n")[0] for one in page.get_by_role("region", name="Verdict for each consistency model").get_by_role("rowheader").all_inner_texts()] == MODELS
    expect(row_of(page, "Linearizable")).to_contain_text("violated")
    expect(row_of(page, "Sequentially")).to_contain_text("holds")
    expect(page.get_by_role("listitem").filter(has_text="Stale reads")).to_contain_text("1")
    expect(page.get_by_role("listitem").filter(has_text="Lost writes")).to_contain_text("0")

    button = row_of(page, "Linearizable").get_by_role("button", name="Linearizable: Counterexample (3)")
    button.click()
    expect(button).to_have_attribute("aria-pressed", "true")
    part = page.locator(".verdict-part")
    expect(part.get_by_role("heading")).to_have_text("Linearizable: minimal counterexample")
    assert part.get_by_role("listitem").all_inner_texts() == ["process 0: write x 1, ok, invoked at 0.00000 s", "process 0: write x 2, ok, invoked at 0.00200 s",
                                                              "process 1: read x, returned 1, invoked at 0.00400 s"]
    part.get_by_role("button", name="process 1: read x").click()
    expect(page.locator(".history-rows tr.chosen")).to_contain_text("0.00400 s")
    part.get_by_role("button", name="Close").click()
    expect(part).to_have_count(0)
    page.get_by_role("button", name="Show Stale reads").click()
    assert page.locator(".verdict-part").get_by_role("listitem").count() == 1


def test_a_file_that_is_no_history_gets_one_sentence_with_the_line_and_the_next_one_is_judged(page):
    other = page.context.new_page()  # its console tells of the 400
    other.goto("/judge/")
    other.get_by_label("Choose a file").set_input_files(file_of(STALE.replace(":process 1 :time 5000000", ":time 5000000")))
    expect(other.get_by_role("alert")).to_have_text("Line 6: process is missing.")
    other.get_by_label("Choose another file").set_input_files(file_of("GIF89a", "picture.gif"))
    expect(other.get_by_role("alert")).to_have_text("Line 1: not valid JSON or EDN (column 1).")
    other.get_by_label("Choose another file").set_input_files(file_of(STALE, "better.edn"))
    expect(other.get_by_role("alert")).to_have_count(0)
    expect(row_of(other, "Linearizable")).to_contain_text("violated")


def test_what_a_file_does_not_say_is_said_on_the_page(page):
    page.goto("/judge/")
    page.get_by_label("Choose a file").set_input_files(file_of("0 :invoke :read nil\n0 :ok :read 0\n", "history.txt"))
    expect(page.get_by_role("status").filter(has_text="With an inferred initial value of 0")).to_be_visible()
    expect(row_of(page, "Linearizable")).to_contain_text("holds")
    page.get_by_label("Initial value").fill("1")
    page.get_by_label("Initial value").press("Enter")
    expect(row_of(page, "Linearizable")).to_contain_text("violated")
    queue = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n0 :ok :enqueue 2\n0 :invoke :dequeue nil\n0 :ok :dequeue 2\n"
    page.get_by_label("Choose another file").set_input_files(file_of(queue, "history.txt"))
    expect(row_of(page, "Linearizable")).to_contain_text("1 was enqueued before 2, but only 2 was dequeued.")
    page.get_by_label("Data type").select_option("Unordered queue")
    expect(row_of(page, "Linearizable")).to_contain_text("holds")
