"""Recipes for the guides that start from the reader's own logs, configurations, traces, diagrams and histories."""

import lzma
import re

from simulator.terminal.example_files import CONFIG, LOG, read_example
from tests.browser.conftest import run_id
from tests.browser.forms import choose, import_configuration
from tests.stack import ROOT
from tests.tools.doc_pictures.visit import Visit

TRACES = ROOT / "tests/validation/services/recorded/shop-traces.jsonl.xz"
PROGRAM_RUN = ROOT / "tests/maelstrom/recorded/lost_element.json"
COMPOSE_FILE = b"""
services:
  proxy: {image: nginx, ports: ["80:80"], depends_on: [web]}
  web: {image: shop/web, deploy: {replicas: 3}, depends_on: [catalogue, orders]}
  catalogue: {image: shop/catalogue, deploy: {replicas: 2}, depends_on: [cache, products]}
  orders: {image: shop/orders, deploy: {replicas: 2}, depends_on: [ledger]}
  cache: {image: redis}
  products: {image: postgres}
  ledger: {image: postgres}
"""
STALE_READ = b"""
{:type :invoke :f :write :value 1 :process 0 :time 1000000}
{:type :ok :f :write :value 1 :process 0 :time 2000000}
{:type :invoke :f :write :value 2 :process 0 :time 3000000}
{:type :ok :f :write :value 2 :process 0 :time 4000000}
{:type :invoke :f :read :value nil :process 1 :time 5000000}
{:type :ok :f :read :value 1 :process 1 :time 6000000}
{:type :invoke :f :read :value nil :process 1 :time 8000000}
{:type :ok :f :read :value 2 :process 1 :time 9000000}
"""
STAGE = re.compile("/(runs|compare)/[0-9a-f-]{36}/")


def import_traces(visit: Visit) -> bytes:
    return _run_architecture(visit, "shop.jsonl", lzma.decompress(TRACES.read_bytes()))


def import_compose_file(visit: Visit) -> bytes:
    return _run_architecture(visit, "compose.yaml", COMPOSE_FILE)


def map_recovery(visit: Visit) -> bytes:
    question = visit.compute("questions", scenario="architecture-retry-storm", question="recovery")
    visit.page.goto(question["url"])
    visit.page.locator(".recovery-mitigated .recovery-tally").wait_for()
    return visit.photograph(height=1020)


def preview_log(visit: Visit) -> bytes:
    visit.page.goto("/recordings/")
    choose(visit.page, LOG, read_example()[LOG])
    visit.page.locator(".calibration").wait_for()
    visit.scroll_to(visit.page.get_by_text("Add a proxy configuration", exact=True), margin=36)
    return visit.photograph()


def predict_change(visit: Visit) -> bytes:
    _import_example(visit)
    visit.press("Compare…")
    visit.press("Start the comparison")
    visit.page.wait_for_url(STAGE)
    visit.wait_until_done(f"comparisons/{run_id(visit.page)}")
    visit.page.get_by_role("tab", name="Results").click()
    prediction = visit.page.get_by_role("region", name="Prediction for the real system")
    prediction.evaluate("(region) => region.scrollIntoView({block: 'start', behavior: 'instant'})")  # the tab scrolls, not the window
    return visit.photograph(height=770)


def run_stress_test(visit: Visit) -> bytes:
    test = visit.compute("stress-tests", scenario=_import_example(visit))
    visit.page.goto(test["url"])
    visit.page.locator(".stress-chart svg").wait_for()
    return visit.photograph()


def find_fix(visit: Visit) -> bytes:
    search = visit.compute("fixes", scenario=_import_example(visit))
    visit.page.goto(search["url"])
    visit.page.locator(".fix-diff").first.wait_for()
    return visit.photograph(height=990)


def check_history(visit: Visit) -> bytes:
    visit.page.goto("/judge/")
    visit.page.get_by_label("Choose a file").set_input_files({"name": "history.edn", "mimeType": "text/plain", "buffer": STALE_READ})
    visit.page.get_by_role("button", name="Linearizable: Counterexample").click()
    return visit.photograph()


def import_program_run(visit: Visit) -> bytes:
    visit.page.get_by_label("Import a run").set_input_files(PROGRAM_RUN)
    _open_finished_run(visit, at_s=3)
    return visit.photograph()


def _import_example(visit: Visit) -> str:
    """Import the files of `distviz fix --example`, and return the key of their scenario, whose page is then open."""
    visit.page.emulate_media(reduced_motion="reduce")  # no playback while the server computes
    key = import_configuration(visit.page, read_example()[CONFIG], read_example()[LOG])
    visit.page.goto(f"/scenarios/{key}/")
    return key


def _run_architecture(visit: Visit, name: str, content: bytes) -> bytes:
    visit.page.goto("/recordings/")
    choose(visit.page, name, content)
    visit.page.wait_for_url(re.compile("/scenarios/"))
    visit.press("Run")
    _open_finished_run(visit, at_s=10)
    return visit.photograph()


def _open_finished_run(visit: Visit, at_s: float) -> None:
    visit.page.wait_for_url(STAGE)
    run = run_id(visit.page)
    visit.page.goto("/runs/")  # playback would take a core from the worker
    visit.wait_until_done(f"runs/{run}")
    visit.open_stage(f"/runs/{run}/", at_s)
