"""The Results view renders the report: its texts, its links, the repeats and the exports."""

import csv
import io
import re
import struct
import xml.etree.ElementTree as xml
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.front import pages
from tests.front.fake_cluster import FakeCluster
from tests.front.sandbox.visitor import shortened
from tests.front.saved_images import SVG, saved_svg, texts
from tests.front.site import Answer, told
from tests.front.status_line import S
from tests.front.study_feed import StudyFeed

pytestmark = pytest.mark.slow

STRATEGIES = ("round_robin", "peak_ewma", "least_connections", "random")
CRASH = {"at_ns": 8 * S, "kind": "crash", "target": "server-2", "params": {}}
OVERFLOWING = """() => [...document.querySelectorAll(".results, .report-card, .report-chart text")].filter((element) => {
  const [own, card] = [element, element.closest(".report-card") ?? element].map((one) => one.getBoundingClientRect());
  return own.left < card.left || own.right > Math.min(card.right, innerWidth);
}).map((element) => element.textContent)"""


def strategies(*titles: str) -> FakeCluster:
    lanes = [(title, {"strategy": {"name": name}}) for title, name in zip(titles, STRATEGIES, strict=False)]
    return FakeCluster(shortened("one-slow-server", 20), lanes, journal=[CRASH])


def open_results(page, site, fake: FakeCluster, **more) -> dict:
    """Returns the report."""
    page.set_viewport_size({"width": 1440, "height": 900})
    fake.open(page, site, **{"t_ns": 0} | more)
    fake.wait_until_loaded(page)
    page.get_by_role("tab", name="Results").click()
    return fake.report((fake.comparison or fake.first[0])["id"])


def assert_shows(page, report: dict) -> None:
    expect(page.locator(".report-verdict h2")).to_have_text(report["headline"])
    expect(page.locator(".report-finding h3")).to_have_text([finding["title"] for finding in report["findings"]])


def test_results_and_the_last_status_line_are_the_report(page, site):
    report = open_results(page, site, strategies("Round robin", "Peak EWMA"))
    assert_shows(page, report)
    expect(page.locator(".report-verdict h2 span")).to_have_text(["Peak EWMA", "Round robin"])
    expect(page.locator(".verdict-strip, .transport, .story, .inspector")).to_have_count(0)
    page.get_by_role("button", name="Show me at 20 s").first.click()
    expect(page.locator(".transport-now")).to_have_text("20.00 s")
    expect(page.locator(".verdict-strip.unknown p")).to_have_text(f"{report['headline']} {report['conditions']}")


@pytest.mark.proof
def test_charts_and_results_are_saved_as_images_that_need_no_stylesheet(page, site):
    titles = ("Round <robin> & a title that is far too long to be written out in full at the end of its curve in a chart", "Peak EWMA")
    report = open_results(page, site, strategies(*titles))
    finding = next(finding for finding in report["findings"] if finding["chart"] and finding["chart"]["kind"] == "line")
    card = page.locator(".report-finding").nth(report["findings"].index(finding))
    with page.expect_download() as download:
        card.get_by_role("button", name="Save this chart as SVG").click()
    source = Path(download.value.path()).read_text(encoding="utf-8")
    chart = xml.fromstring(source)
    assert all(text in " ".join(texts(chart)) for text in (finding["title"], finding["chart"]["title"], *titles))
    shown = card.locator(".curve").evaluate_all("curves => curves.map((curve) => getComputedStyle(curve).stroke)")
    assert [path.get("stroke") for path in chart.iter(f"{SVG}path") if path.get("stroke-width") == "2.2px"] == shown
    assert "var(" not in source and "class=" not in source

    with page.expect_download() as download:
        card.get_by_role("button", name="Save this chart as PNG").click()
    png = Path(download.value.path()).read_bytes()
    assert png[1:4] == b"PNG" and struct.unpack(">II", png[16:24]) == (3 * int(chart.get("width")), 3 * int(chart.get("height")))

    written = " ".join(texts(saved_svg(page)))
    assert all(text in written for text in (report["headline"], *(finding["title"] for finding in report["findings"])))


@pytest.mark.proof
def test_a_count_without_a_time_series_is_shown_as_a_figure(page, site):
    report = open_results(page, site, FakeCluster("store-failover"))
    assert_shows(page, report)
    expect(page.locator(".report-figure")).to_have_text(str(report["findings"][0]["evidence"]["count"]))


@pytest.mark.proof
def test_a_link_keeps_its_tab_and_a_violation_opens_with_its_causes(page, site):
    fake = FakeCluster("raft-figure-8-broken", why={"event": 1, "at_ns": 0, "node": None, "slice": []})
    report = open_results(page, site, fake)
    page.wait_for_url(re.compile("tab=results$"))
    page.reload()
    assert_shows(page, report)
    for text in report["assumptions"]:
        expect(page.locator(".report-verdict")).to_contain_text(text, ignore_case=True)
    page.get_by_role("button", name="Show me at").first.click()
    expect(page.get_by_role("region", name="Why?")).to_be_visible()
    page.wait_for_url(lambda url: "tab=" not in url)
    expect(page.locator(".transport-now")).to_contain_text(f"{report['findings'][0]['at_ns'] / S:.3f}")


@pytest.mark.proof
def test_tables_unfold_sort_and_fit_and_their_csv_has_its_released_keys_and_no_formula(page, site):
    formula = "=1+1, with a title that is far too long for a chart"
    report = open_results(page, site, fake := strategies(formula, 'a,"b', "-1.5", " ＝1"))
    totals, _measures = report["tables"]
    rows = page.get_by_role("region", name=totals["title"]).get_by_role("rowheader")
    expect(rows).to_have_count(totals["main"])
    page.get_by_role("button", name="more metrics").click()
    expect(rows).to_have_text([column["title"] for column in totals["columns"]])
    servers = page.get_by_role("region", name="By server")
    servers.get_by_role("button", name="Longest queue").click()
    expect(servers.get_by_role("rowheader").first).to_have_text("server-9")
    for width in (1440, 800, 390):
        page.set_viewport_size({"width": width, "height": 844})
        page.wait_for_function(f"() => ({OVERFLOWING})().length === 0")

    with page.expect_download() as download:
        page.get_by_role("button", name="Table (CSV)").click()
    exported = {name: cells for name, *cells in csv.reader(io.StringIO(Path(download.value.path()).read_text(encoding="utf-8")))}
    latencies = [f"{name}_ms" for name in ("mean", "p50", "p90", "p99", "p99_9", "max")]
    assert [*exported] == ["measure", "served", "failed", *latencies, "throughput_per_s", "utilisation", "fairness", "digest"]
    assert exported["measure"] == [f"'{formula}", 'a,"b', "-1.5", "' ＝1"]
    assert exported["p99_ms"][0] == "unstable" and float(exported["p99_ms"][1]) == fake.first[1]["summary"]["latency_ms"]["p99"]


@pytest.mark.proof
def test_the_csv_of_a_protocol_has_its_released_keys(page, site):
    open_results(page, site, fake := FakeCluster("paxos-duel", [("One", {"proposers": 1}), ("Two", {})]))
    with page.expect_download() as download:
        page.get_by_role("button", name="Table (CSV)").click()
    keys = [line.partition(",")[0] for line in Path(download.value.path()).read_text(encoding="utf-8").splitlines()]
    usual = "measure breaches ok fail info open mean_ms p50_ms p99_ms throughput_per_s messages_sent messages_lost"
    assert keys == [*usual.split(), *(metric["key"] for metric in fake.first[0]["summary"]["metrics"]), "digest"]


@pytest.mark.proof
def test_a_read_only_stage_uses_its_page_data_and_offers_no_repeats(page, site):
    fake = FakeCluster("paxos-duel")
    report = fake.report(fake.first[0]["id"]) | {"headline": "From the page's data."}
    open_results(page, site, fake, read_only=True, reports={fake.first[0]["id"]: report})
    assert_shows(page, report)
    expect(page.get_by_role("region", name="Does it hold with other seeds?")).to_have_count(0)


@pytest.mark.proof
def test_repeats_start_in_place_and_are_found_again(page, site):
    fake, posted = strategies("Round robin", "Peak EWMA"), []
    series = [{"lane": 0, "t_ns": [], "values": [455, 437, 473]}, {"lane": 1, "t_ns": [], "values": [1, 0, 2]}]
    chart = {"kind": "intervals", "title": "Queue", "unit": "", "series": series}
    finding = {"severity": "note", "title": "Queue", "detail": "clear difference", "evidence": {"clear": True}, "steps": [], "chart": chart}
    report = fake.report(fake.comparison["id"]) | {"headline": "The verdict holds in 10 of 10 seeds.", "findings": [finding]}
    repeats = {"id": "made", "state": "running", "done": 4, "total": 20, "url": "/experiments/made/", "report": None}

    def answer(asked):
        if asked.method == "POST":
            posted.append(asked.json())
        return told({"results": [repeats] if posted else []} if "?" in asked.path else repeats)

    fake.repeats, feed = answer, StudyFeed(page, site, repeats)
    open_results(page, site, fake)
    card = page.get_by_role("region", name="Does it hold with other seeds?")
    card.get_by_role("button", name="Repeat with 10 seeds").click()
    expect(card).to_contain_text("20 % simulated")
    repeats |= {"state": "done", "report": report}
    feed.update(repeats)
    expect(card).to_contain_text(re.compile("holds in 10 of 10.*455 ± 18.*1.0 ± 1.0.*clear difference", re.DOTALL))
    open_results(page, site, fake)
    expect(card.get_by_role("link", name="Open the experiment")).to_have_attribute("href", repeats["url"])
    assert posted == [{"comparison": fake.comparison["id"]}]
    site.answer("/experiments/", lambda _asked: Answer(pages.html("repeats", {"repeats": repeats}, '<div id="repeats"></div>')))
    card.get_by_role("link").click()
    assert_shows(page, report)
