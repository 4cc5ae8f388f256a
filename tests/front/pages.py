"""Pages of the product without its server: a root with [data-page], its data, the real script, and answers made up by the test."""

import json
from functools import cache

from django.conf import settings

from simulator.scenarios.document import parse
from simulator.systems.load_balancer.actions import ACTIONS
from simulator.systems.load_balancer.config import Config
from simulator.stage.system_modules import system_entry
from simulator.web.templatetags.modules import system_parts, thumbnails

GONE = '<!doctype html><html lang="en"><title>There</title><link rel="icon" href="/static/distviz/favicon.svg"><body>there</body></html>'
PLACES = "".join(f'<div id="{name}"></div>' for name in ("form", "import", "recording-list", "recording", "experiment"))
WHO = {"open_mode": True, "may_create": True, "signed_in": False, "name": "", "staff": False}
RECORDING = {"key": "0123456789abcdef", "name": "conversations", "rows": 19366, "span_ns": 3_501_721_937_000, "demand": True,
             "mean_demand_ms": 4223.2, "endpoints": [], "warnings": [], "refused_total": 0, "visibility": "private", "mine": True,
             "created": "2026-01-01T10:00:00+00:00", "url": "/recordings/0123456789abcdef/"}


@cache
def schema() -> dict:
    """The JSON Schema of the Config, which takes long to make."""
    return Config.model_json_schema()


def system() -> dict:
    """SYSTEM as the server gives it, with the real schema and Actions."""
    actions = [{
        "kind": spec.kind, "title": spec.title, "role": spec.role, "states": list(spec.states), "otherwise": spec.otherwise,
        "shortcut": spec.shortcut, "done": spec.done,
        "params": [{name: getattr(param, name) for name in ("name", "title", "default", "minimum", "maximum", "unit", "integer")}
                   for param in spec.params],
    } for spec in ACTIONS]
    return {"key": "load_balancer", "title": "Load balancer", "schema": schema(), "actions": actions}


def document(**changed) -> dict:
    """A whole Scenario document, every default spelled out."""
    raw = {"format": "distviz-scenario/1", "system": "load_balancer", "title": "Round robin with one slow server", "duration_s": 60, "warm_up_s": 5}
    return parse(raw | changed).document()


def data(**more) -> dict:
    """What the server puts beside the set-up form and the new comparison."""
    scenario = {"key": "one-slow", "system": "load_balancer", "title": "Round robin with one slow server", "text": "",
                "compare_url": "/compare/new/?scenario=one-slow", "builtin": True,
                "document": more.get("document") or document()}
    return {"who": WHO, "socket": "/ws/", "scenario": scenario, "system": system(), "recordings": [RECORDING], "document": document(),
            "urls": {"runs": "/api/runs/", "scenarios": "/api/scenarios/", "comparisons": "/api/comparisons/",
                     "recordings": "/api/recordings/", "preview": "/api/recordings/preview/"}} | more


def unversioned(text: str) -> str:
    """`text` with the static URLs of the test server, which have no version in their path."""
    return text.replace(settings.STATIC_URL, "/static/")


def module_of(system: str) -> str | None:
    """The URL of the system's stage module on the test server."""
    name = system_entry(system)
    return name and f"/static/{name}"


def html(panel: str, given: dict, places: str = PLACES) -> str:
    """The page; `places`: what its main part holds."""
    text = json.dumps(given).replace("<", "\\u003c")
    parts = system_parts((given.get("system") or {}).get("key", ""), "thumbnail", "editor") + thumbnails(given.get("scenarios", []))
    return f"""<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Page</title>
        <link rel="icon" href="/static/distviz/favicon.svg">
        <link rel="stylesheet" href="/static/distviz/style/tokens.css"><link rel="stylesheet" href="/static/distviz/style/base.css">
        <link rel="stylesheet" href="/static/distviz/style/pages.css">
        {unversioned(parts)}</head>
        <body><input type="hidden" name="csrfmiddlewaretoken" value="token"><main id="content" data-page="{panel}">{places}</main>
        <script type="application/json" id="page-data">{text}</script>
        <script type="module" src="/static/distviz/main.js"></script></body></html>"""
