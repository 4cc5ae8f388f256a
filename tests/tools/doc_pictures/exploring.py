"""Recipes for the README, Getting started, and the guides to running and sharing built-in scenarios."""

from tests.front.hands import choose_from
from tests.tools.doc_pictures.visit import SECOND_NS, Created, Visit

STRATEGIES = {
    "round_robin": "Round robin",
    "power_of_two": "Power of two choices",
    "least_connections": "Least connections",
    "peak_ewma": "Peak EWMA",
}


def film_crash(visit: Visit) -> bytes:
    """The product's own GIF export. In this scenario, a server crashes at 20 s and is out of rotation from 25 s."""
    comparison = _compare(visit, "black-hole", "round_robin", "least_connections")
    visit.open_stage(comparison["url"], 18)
    choose_from(visit.page, "Share", "ave as a file")
    visit.page.get_by_role("button", name="clip").click()
    dialog = visit.page.get_by_role("dialog", name="Export a clip")
    dialog.get_by_label("From (s)").fill("18.5")
    dialog.get_by_label("To (s)").fill("24.5")
    dialog.get_by_label("Speed").select_option("1")
    dialog.get_by_label("Width").select_option("960")
    with visit.page.expect_download() as download:
        visit.press("Save as GIF")
    return download.value.path().read_bytes()


def show_home_page(visit: Visit) -> bytes:
    visit.page.emulate_media(reduced_motion="reduce")  # the comparison stands still
    visit.page.goto("/")
    visit.page.locator(".player canvas").first.wait_for()
    return visit.photograph()


def crash_slow_server(visit: Visit) -> bytes:
    run = visit.compute("runs", scenario="one-slow-server")
    branch = _crash(visit, f"runs/{run['id']}", "server-9", at_s=30)
    visit.open_stage(branch["url"], 33)
    return visit.photograph()


def explain_violation(visit: Visit) -> bytes:
    run = visit.compute("runs", scenario="raft-figure-8-broken")
    visit.open_stage(run["url"], 4.12)
    visit.press("Why?")
    visit.page.locator(".why-step.rule").wait_for()
    return visit.photograph()


def compare_strategies(visit: Visit) -> bytes:
    comparison = _compare(visit, "one-slow-server", *STRATEGIES)
    visit.open_stage(comparison["url"], 30)
    return visit.photograph()


def sweep_load(visit: Visit) -> bytes:
    experiment = _sweep(visit)
    visit.page.goto(experiment["url"])
    visit.page.locator(".experiment-answer.done").wait_for()
    return visit.photograph(height=706)


def hunt_planted_bug(visit: Visit) -> bytes:
    hunt = visit.compute("hunts", scenario="paxos-bug", seeds=100)
    visit.page.goto(f"/hunts/{hunt['id']}/")
    return visit.photograph()


def open_export_dialog(visit: Visit) -> bytes:
    run = visit.compute("runs", scenario="raft-log-repair")
    visit.open_stage(run["url"], 2.02)
    choose_from(visit.page, "Share", "ave as a file")
    visit.page.get_by_role("button", name="Save as a single HTML file").wait_for()
    return visit.photograph()


def list_work(visit: Visit) -> bytes:
    for scenario in ("raft-figure-8-broken", "paxos-duel"):
        visit.compute("runs", scenario=scenario)
    run = visit.compute("runs", scenario="one-slow-server")
    _crash(visit, f"runs/{run['id']}", "server-9", at_s=30)
    _compare(visit, "one-slow-server", "round_robin", "peak_ewma")
    _sweep(visit)
    visit.page.goto("/runs/")
    visit.page.locator("main summary, main [aria-expanded=false]").first.click()
    return visit.photograph(height=712)


def _compare(visit: Visit, scenario: str, *strategies: str) -> Created:
    lanes = [{"title": STRATEGIES[name], "config": {"strategy": {"name": name}}} for name in strategies]
    return visit.compute("comparisons", scenario=scenario, lanes=lanes)


def _crash(visit: Visit, path: str, server: str, at_s: int) -> Created:
    return visit.compute(f"{path}/branch", at_ns=at_s * SECOND_NS, action={"kind": "crash", "target": server})


def _sweep(visit: Visit) -> Created:
    axes = [
        {"path": "strategy", "values": [{"name": name} for name in STRATEGIES]},
        {"path": "arrivals.rate_per_s", "values": [20, 50, 80, 110, 140, 160]},
    ]
    return visit.compute("experiments", scenario="one-slow-server", seeds=5, axes=axes)
