"""The REST paths that the worker answers. Their modules are imported on first use, to keep the engine's start short."""

from importlib import import_module
from urllib.parse import parse_qsl

from simulator.browser_engine.calls import Call
from simulator.browser_engine.laboratory import Laboratory
from simulator.engine.words import N_
from simulator.scenarios.mistake import Mistake
from simulator.stage.data import JsonObject

ROUTES = {
    "GET stages/*/": "run_routes.stage",
    "POST scenarios/check/": "run_routes.check",
    "POST programs/": "program_routes.replay",
    "POST programs/flags/": "program_routes.check_flags",
    "POST programs/export/": "program_routes.export",
    "POST runs/": "run_routes.create_run",
    "GET runs/*/": "run_routes.show",
    "POST runs/*/branch/": "run_routes.branch",
    "POST runs/*/cancel/": "run_routes.cancel",
    "GET runs/*/report/": "result_routes.report",
    "GET runs/*/causes/": "cause_routes.causes",
    "POST runs/*/causes/compare/": "cause_routes.compare",
    "GET runs/*/verdicts/": "result_routes.verdicts",
    "GET runs/*/why/": "result_routes.why",
    "GET runs/*/requests.csv": "export_routes.requests_csv",
    "GET runs/*/requests.json": "export_routes.requests_json",
    "GET runs/*/messages.csv": "export_routes.messages_csv",
    "GET runs/*/messages.json": "export_routes.messages_json",
    "GET runs/*/series.csv": "export_routes.series_csv",
    "GET runs/*/series.json": "export_routes.series_json",
    "GET runs/*/history.json": "export_routes.history_json",
    "GET runs/*/history.edn": "export_routes.history_edn",
    "GET runs/*/shiviz.log": "export_routes.shiviz",
    "GET runs/*/chrome-trace.json": "export_routes.chrome_trace",
    "GET runs/*/document.json": "export_routes.document",
    "POST challenges/*/runs/": "challenge_routes.start",
    "POST challenges/*/judge/": "challenge_routes.judge",
    "POST runs/*/needed-files/": "file_routes.needed_files",
    "POST runs/*/file.html": "file_routes.file",
    "PATCH runs/*/layout/": "workbench_routes.layout",
    "POST runs/*/rename/": "workbench_routes.rename",
    "GET runs/*/budget/": "workbench_routes.budget",
    "POST comparisons/": "run_routes.create_comparison",
    "GET comparisons/*/": "run_routes.show",
    "POST comparisons/*/branch/": "run_routes.branch",
    "POST comparisons/*/lanes/": "run_routes.change_lanes",
    "GET comparisons/*/report/": "result_routes.report",
    "GET comparisons/*/causes/": "cause_routes.causes",
    "POST stress-tests/": "stress.routes.create",
    "GET stress-tests/*/": "stress.routes.show",
    "POST stress-tests/*/advance/": "stress.routes.advance",
    "POST stress-tests/*/cancel/": "stress.routes.cancel",
    "GET stress-tests/*/tasks/": "stress.routes.list_results",
    "PUT stress-tests/*/tasks/": "stress.routes.restore_results",
    "POST stress-tests/*/watch/": "stress.routes.watch",
    "GET stress-tests/*/results.json": "stress.routes.export_json",
    "GET stress-tests/*/results.csv": "stress.routes.export_csv",
    "GET stress-tests/*/report.html": "stress.routes.export_html",
}
"""Paths are below /api/. A server has no `stages`, because it puts that data into the page."""


def answer(laboratory: Laboratory, method: str, url: str, body: JsonObject) -> object:
    """JSON, a Download or a generator that returns JSON, in the active language. Raises Mistake, also for what only a server does."""
    path, _mark, query = url.removeprefix("/api/").partition("?")
    noun, _slash, rest = path.partition("/")
    key, _slash, rest = rest.partition("/")
    target = ROUTES.get(f"{method} {path}") or ROUTES.get(f"{method} {noun}/*/{rest}")
    if target is None:
        raise Mistake("", N_("This is not available in the browser. It needs an installed distviz."), status=501)
    module, function = target.rsplit(".", 1)
    return getattr(import_module(f"{__package__}.{module}"), function)(Call(laboratory, key, dict(parse_qsl(query)), body))
