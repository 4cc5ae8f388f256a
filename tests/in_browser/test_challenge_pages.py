"""A reader solves challenges on an interactive site, and downloads the files of a run."""

import pytest
from playwright.sync_api import expect

from simulator.scenarios.challenges.library import challenges
from tests.in_browser.attempts import attempted
from tests.in_browser.exports import file_of
from tests.in_browser.native import Worker

pytestmark = [pytest.mark.proof, pytest.mark.usefixtures("either_engine")]


def downloaded(page, label):
    with page.expect_download() as download:
        page.get_by_role("button", name=label).click()
    return download.value.path().read_bytes()


def test_a_chapters_challenge_is_solved_with_its_options_and_counts_in_the_course(reader):
    reader.goto("index.html")
    step, panel = reader.locator("[data-challenge=store-quorums]"), reader.get_by_role("region", name="Challenge")
    reader.goto(step.get_attribute("href"))
    start, takeaway = reader.get_by_role("button", name="Start"), reader.get_by_role("heading", name="Takeaway")
    reads, writes = (reader.locator(f"[name='replication.{name}']") for name in "rw")
    expect(start).to_be_enabled()
    expect(takeaway).to_be_hidden()
    assert [url for url in reader.requests if "/lab/engine/" in url] == []
    reads.fill("1.5")
    start.click()
    expect(reader.locator("form").get_by_role("alert")).to_contain_text("replication.r")
    reads.fill("2")
    start.click()
    panel.get_by_role("link", name="Change the options").click()
    expect(reads).to_have_value("2")
    writes.fill("2")
    start.click()
    expect(panel).to_contain_text("Solved!")
    expect(panel.get_by_role("link", name="Next chapter")).to_have_attribute("href", "./lesson-cap.html")
    panel.get_by_role("link", name="More challenges").click()
    expect(reader.get_by_text(f"1 of {len(challenges())} solved")).to_be_visible()
    reader.locator(".card.solved a").click()
    expect(takeaway).to_be_visible()
    reader.goto("challenges.html?system=paxos")
    expect(reader.locator(".card:visible")).to_have_count(sum(item.facts.key == "paxos" for item in challenges().values()))
    reader.goto("index.html")
    expect(step).to_contain_class("done")


def test_a_run_with_a_hidden_bug_is_exported_only_once_it_is_solved(reader):
    worker, solution = Worker(), challenges()["commit-bug"].solution
    run = attempted(worker, "commit-bug", solution)
    reader.goto(f"run.html?t=3#run={run}")
    panel = reader.get_by_role("region", name="Challenge")
    expect(panel).to_contain_text("1 of 2 met")
    reader.get_by_role("tab", name="Results").click()
    expect(reader.get_by_text("Repeating with more seeds needs an installed distviz.")).to_be_visible()
    reader.get_by_role("button", name="everything (JSON)").click()
    expect(reader.locator(".results-files").get_by_role("alert")).to_contain_text("Solve the challenge first.")
    reader.get_by_role("tab", name="Topology").click()
    panel.get_by_label("Which rule is missing?").select_option(solution.answer)
    expect(panel).to_contain_text("Solved!")
    reader.get_by_role("tab", name="Results").click()
    assert downloaded(reader, "everything (JSON)").splitlines() == file_of(worker, run, "document.json?solved=yes").splitlines()
    assert [url for url in reader.requests if "numpy" in url] == []
