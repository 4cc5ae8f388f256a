"""Finds and calls the function of a REST route. simulator/routes/table.py lists them."""

from importlib import import_module
from urllib.parse import parse_qsl

from simulator.browser_engine.calls import Call
from simulator.browser_engine.failures import refuse_server_feature
from simulator.browser_engine.laboratory import Laboratory
from simulator.browser_engine.links import DAMAGED
from simulator.routes.table import SHARED, SITE_ONLY
from simulator.scenarios.mistake import Mistake
from simulator.stage.data import JsonObject

ROUTES = {(route.method, route.path.format(id="*", key="*")): route for route in (*SHARED, *SITE_ONLY)}


def answer(laboratory: Laboratory, method: str, url: str, body: JsonObject) -> tuple[int, object]:
    """The status, and JSON, a Download or a generator that returns JSON, in the active language. Raises Mistake."""
    path, _mark, query = url.removeprefix("/api/").partition("?")
    noun, _slash, rest = path.partition("/")
    key, _slash, rest = rest.partition("/")
    route = ROUTES.get((method, path)) or ROUTES.get((method, f"{noun}/*/{rest}"))
    if route is None:
        raise refuse_server_feature(501)
    # The module is imported on first use, to keep the engine's start short.
    module, _dot, name = route.browser.rpartition(".")
    function = getattr(import_module(f"{__package__}.{module}"), name)
    call = Call(laboratory, method, key, dict(parse_qsl(query, keep_blank_values=True)), body)
    try:
        return route.status, function(call)
    except Mistake as mistake:
        if _names_nothing(mistake):
            raise Mistake("", mistake.sentence, status=404) from None
        raise


def _names_nothing(mistake: Mistake) -> bool:
    """Whether an id or a key is unknown, which a server reports as 404 without a field. Here an id is a link."""
    is_unknown_key = mistake.status == 404 and mistake.field in ("scenario", "challenge")
    return is_unknown_key or mistake.sentence.template == DAMAGED
