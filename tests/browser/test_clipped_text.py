"""No text on the main pages is clipped, collapsed or covered by other text, at three window sizes and in both languages."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import wait_until_done
from tests.browser.layout import DETECTOR, SIZES, faults
from tests.browser.page_api import posted
from tests.conftest import PATIENCE_MS

pytestmark = pytest.mark.slow

S = 1_000_000_000
LANGUAGES = ["en", "zh-CN"]

PAGES = {
    "home": ("/?all=load_balancer", ".player canvas"),
    "configure": ("/scenarios/one-slow-server/", "main select"),
    "configure-protocol": ("/scenarios/raft-first-election/", "main select"),
    "course": ("/learn/", "main h1"),
    "concept": ("/learn/raft/", ".live-lanes:not(:has(.live-waiting)) canvas"),
}
"""Name -> (path, an element that is there once the page has been built)."""

STAGES = {
    "load-balancer": ("one-slow-server", "server-2", 19, 36),
    "comparison": ("one-slow-server", "server-2", 19, 36),
    "comparison-of-three": ("one-slow-server", "server-2", 19, 19.1),
    "protocol": ("raft-first-election", "server-2", 1, 2),
    "workbench": ("architecture-cache-flushed", "cache-0", 5, 15),
}
"""Name -> (scenario, the node that crashes, when it does in s, the moment shown in s)."""

STRATEGIES = {"round_robin": "Round robin", "peak_ewma": "Peak EWMA"}


def crashed(page: Page, name: str) -> str:
    """The path of a finished branch of the stage `name`, in which its node has crashed."""
    scenario, node, crash_s, shown_s = STAGES[name]
    lanes = [{"title": title, "config": {"strategy": {"name": key}}} for key, title in STRATEGIES.items()]
    lanes += [{"title": "Random", "config": {"strategy": {"name": "random"}}}] * (name == "comparison-of-three")
    api, path, more = ("comparisons", "compare", {"lanes": lanes}) if name.startswith("comparison") else ("runs", "runs", {})
    parent = posted(page, f"/api/{api}/", {"scenario": scenario, **more})["id"]
    wait_until_done(page, f"/api/{api}/{parent}/")
    branch = posted(page, f"/api/{api}/{parent}/branch/", {"at_ns": crash_s * S, "action": {"kind": "crash", "target": node}})["id"]
    wait_until_done(page, f"/api/{api}/{branch}/")
    return f"/{path}/{branch}/?t={shown_s}"


def experiment(page: Page) -> str:
    """The path of a finished experiment."""
    axes = [{"path": "strategy", "values": [{"name": key} for key in STRATEGIES]}, {"path": "arrivals.rate_per_s", "values": [60, 110]}]
    made = posted(page, "/api/experiments/", {"scenario": "one-slow-server", "seeds": 3, "duration_s": 10, "axes": axes})["id"]
    wait_until_done(page, f"/api/experiments/{made}/")
    return f"/experiments/{made}/"


def visit(page: Page, path: str, ready: str) -> None:
    page.goto(path, wait_until="networkidle")
    expect(page.locator(ready).first).to_be_attached()


def select(page: Page, name: str) -> None:
    """Select the crashed node, without a label that depends on the language."""
    if name == "workbench":
        return page.locator('[data-part="cache"]').click()
    node, heading = STAGES[name][1], page.locator(".inspector h2").first
    for _ in range(20):
        before = heading.inner_text()
        page.get_by_role("application").first.press("n")
        expect(heading).not_to_have_text(before)
        if node in heading.inner_text():
            return None
    raise AssertionError(f"N never selected {node}")


@pytest.fixture(scope="module")
def contexts(browser, stack):
    """A visitor for each language. The tests share them, since a new browser context loads and compiles every module again."""
    size = dict(zip(("width", "height"), SIZES[0], strict=True))
    options = {"base_url": stack.url, "reduced_motion": "reduce", "viewport": size}
    made = {language: browser.new_context(locale=language, **options) for language in LANGUAGES}
    for context in made.values():
        context.add_init_script(DETECTOR)
        context.set_default_timeout(PATIENCE_MS)
        context.request.get("/accounts/login/")  # for its CSRF cookie
    yield made
    for context in made.values():
        context.close()


@pytest.fixture
def reader(request, contexts):
    """A page with the detector, in the language of the parameter. Reduced motion keeps every picture still."""
    with contexts[request.param].new_page() as page:
        yield page


@pytest.mark.proof
@pytest.mark.soak_except("en-home", "zh-CN-configure")
@pytest.mark.parametrize("name", PAGES)
@pytest.mark.parametrize("reader", LANGUAGES, indirect=True)
def test_page_has_no_clipped_text(reader, name):
    visit(reader, *PAGES[name])
    found = list(faults(reader))
    assert not found, "\n".join(found)


@pytest.mark.soak
@pytest.mark.parametrize("reader", LANGUAGES, indirect=True)
def test_experiment_and_my_work_have_no_clipped_text(reader):
    visit(reader, experiment(reader), "main table")
    found = list(faults(reader, "experiment"))
    visit(reader, "/runs/", "main h1")
    found += faults(reader, "my work")
    assert not found, "\n".join(found)


@pytest.mark.proof
@pytest.mark.soak_except("en-comparison-of-three")
@pytest.mark.parametrize("name", STAGES)
@pytest.mark.parametrize("reader", LANGUAGES, indirect=True)
def test_stage_has_no_clipped_text_after_a_fault(reader, name):
    visit(reader, crashed(reader, name), ".inspector h2")
    reader.wait_for_function("() => performance.getEntriesByName('first picture').length > 0")
    found = list(faults(reader, "nothing selected"))
    select(reader, name)
    found += faults(reader, "crashed node selected")
    reader.locator("#tab-results").click()
    expect(reader.locator("#view-results table").first).to_be_attached()
    found += faults(reader, "Results")
    assert not found, "\n".join(found)


@pytest.mark.soak
@pytest.mark.parametrize("reader", LANGUAGES, indirect=True)
def test_expanded_row_with_deep_shared_branches_has_no_clipped_text(reader):
    visit(reader, "/runs/", "main h1")
    run = posted(reader, "/api/runs/", {"scenario": "raft-first-election", "seed": 9})["id"]
    for server in range(4):
        wait_until_done(reader, f"/api/runs/{run}/")
        action = {"kind": "crash", "target": f"server-{server}"}
        run = posted(reader, f"/api/runs/{run}/branch/", {"at_ns": S + server, "action": action})["id"]
    wait_until_done(reader, f"/api/runs/{run}/")
    visit(reader, "/runs/", ".work-toggle")
    reader.locator(".work-toggle").first.click()
    reader.locator("#share-row").click()
    reader.locator("dialog[open] [value=unlisted]").check()
    reader.locator("dialog[open] .primary").click()
    expect(reader.locator(".work-entry.is-last .tag")).to_be_visible()
    found = list(faults(reader))
    assert not found, "\n".join(found)


@pytest.mark.soak
@pytest.mark.parametrize("reader", LANGUAGES, indirect=True)
def test_challenge_has_no_clipped_text(reader):
    visit(reader, "/challenges/raft-two-leaders/", "main form")
    found = list(faults(reader, "before the start"))
    reader.locator("main form .primary").click()
    expect(reader.locator(".challenge-panel summary small").first).to_contain_text("0")
    reader.wait_for_function("() => performance.getEntriesByName('first picture').length > 0")
    found += faults(reader, "on the stage")
    assert not found, "\n".join(found)


# The detector itself

LONG = "Requests that failed with the action"
TABLE = f"<table style='white-space: nowrap'><tr><td>Failed<td>{LONG}</table>"
CANVAS = """<canvas width=400 height=100 style="width: 200px"></canvas><script>{{
  const canvas = document.querySelector("canvas"), pen = canvas.getContext("2d");
  const begin = () => {{ pen.scale(2, 2); pen.font = "12px serif"; }};
  begin(); {} }}</script>"""
PLANTED = {
    "hidden overflow": ("cut", f"<div style='width: 80px; overflow: hidden'><p><b style='white-space: nowrap'>{LONG}</b></div>"),
    "low box": ("cut", f"<p style='width: 120px; height: 24px; overflow: hidden'>{LONG}"),
    "narrow select": ("cut", f"<select style='width: 80px'><option>{LONG}</select>"),
    "column in a side panel": ("scrolled", f"<aside style='width: 150px; overflow: auto'>{TABLE}</aside>"),
    "column below the fold": ("scrolled", f"<aside style='width: 150px; height: 50px; overflow: auto'><p style='height: 99px'></p>{TABLE}"),
    "text-overflow": ("ellipsis", f"<p style='width: 80px; overflow: hidden; white-space: nowrap; text-overflow: ellipsis'>{LONG}"),
    "line clamp": (
        "ellipsis",
        f"<p style='width: 99px; overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 1'>{LONG}",
    ),
    "narrow title": ("collapsed", "<h1 style='width: 1em; overflow-wrap: anywhere'>My system</h1>"),
    "narrow Chinese title": ("collapsed", "<h1 style='width: 1em'>我的系统</h1>"),
    "beyond the right side": ("offscreen", f"<p style='margin-left: 300px; white-space: nowrap'>{LONG}"),
    "beyond the left side": ("offscreen", "<p style='margin-left: -30px'>Failed"),
    "two texts": ("overlap", "<p style='margin: 0'>Failed<p style='margin: -14px 0 0'>Queued"),
    "shortened SVG label": ("ellipsis", "<svg><text y=20>server-…</text></svg>"),
    "outside the SVG": ("cut", "<svg width=30><text y=20>server-2</text></svg>"),
    "shortened canvas label": ("ellipsis", CANVAS.format("pen.fillText('server-…', 10, 20)")),
    "outside the canvas": ("cut", CANVAS.format("pen.fillText('server-2', 180, 20)")),
    "two canvas labels": ("overlap", CANVAS.format("pen.fillText('server-2', 10, 20); pen.fillText('slow', 30, 22)")),
    "text on a canvas label": ("overlap", CANVAS.format("pen.fillText('server-2', 10, 20)") + "<p style='margin: -46px 10px'>slow"),
}
CLEAN = f"""<header style="position: fixed; top: 8px; background: white">Sticky bar</header><h1 style="margin: 0">Title</h1>
<p style="width: 120px; line-height: 1.1">{LONG} <b>and</b> more</p><button>Actions…</button><select><option>{LONG}</select>
<div style="height: 30px; overflow: auto"><p>First<p>Second<p>Third</div><p>Below the panel</p>
<div style="width: 20px; overflow: hidden"><span style="position: absolute; right: 0">Escapes</span></div>
<span style="position: absolute; width: 1px; overflow: hidden; clip-path: inset(50%)">{LONG}</span>
<details style="width: 60px; overflow: hidden"><summary>All</summary>{TABLE}</details>""" + CANVAS.format(
    """pen.fillText("resized…", 10, 20); canvas.width = 400; begin(); pen.fillText("erased…", 10, 20); pen.clearRect(0, 0, 99, 30);
    pen.fillText("server-2", 10, 20); pen.fillText("server-2", 10, 20); pen.fillText("1, 2, …", 10, 34)"""
)


@pytest.fixture(scope="module")
def detect(browser):
    """detect(html, exceptions) -> the kinds of fault on a page with that body."""
    with browser.new_context(viewport={"width": 390, "height": 844}) as context:
        page = context.new_page()
        page.evaluate(f"() => {{ {DETECTOR} }}")

        def kinds(html: str, exceptions: tuple[dict, ...] = ()) -> set[str]:
            page.set_content(f"<!doctype html><body>{html}")
            return {fault["kind"] for fault in page.evaluate("(exceptions) => clippedText(exceptions)", list(exceptions))}

        yield kinds


@pytest.mark.parametrize("name", PLANTED)
def test_detector_finds_a_planted_fault(detect, name):
    kind, html = PLANTED[name]
    assert detect(html) == {kind}


def test_detector_is_silent_on_a_clean_page(detect):
    assert detect(CLEAN) == set()


def test_an_exception_covers_only_its_element_and_kind(detect):
    html = PLANTED["column in a side panel"][1]
    assert detect(html, ({"selector": "aside", "kinds": ["scrolled"]},)) == set()
    assert detect(html, ({"selector": "aside", "kinds": ["cut"]}, {"selector": "nav", "kinds": ["scrolled"]})) == {"scrolled"}
