"""The scenario that a request for a stress test names, as on a server (runs/experiments/stress_creation.py)."""

from collections.abc import Callable, Mapping
from typing import NamedTuple, cast

from pydantic import JsonValue

from simulator.answers.causes import IN_CHALLENGE
from simulator.answers.stress.pool import PRODUCT_NAMES, Pool, describe_pool
from simulator.browser_engine.laboratory import linked_run
from simulator.browser_engine.links import Link, builtin, link_to, parsed, with_lane
from simulator.browser_engine.stress.links import decode_id
from simulator.browser_engine.stress.proxy_defaults import OPTIONS
from simulator.engine.words import N_
from simulator.presentation.series_colours import strategy_of
from simulator.scenarios.checked import checked, loaded
from simulator.scenarios.content import Part
from simulator.scenarios.mistake import Mistake
from simulator.stage.data import JsonObject


class Source(NamedTuple):
    """What is tested. request: the fields that apply unless the user has chosen them."""

    link: Link
    request: Mapping[str, object]


class _Sources(Part):
    scenario: str | None = None
    document: dict[str, JsonValue] | None = None
    run: str | None = None
    comparison: str | None = None
    stress_test: str | None = None
    pool: dict[str, JsonValue] | None = None


def read_body(body: JsonObject) -> Source:
    """The scenario and the request in a body for POST /api/stress-tests/. Raises Mistake."""
    named = {name: value for name, value in body.items() if name in _Sources.model_fields}
    sources = checked(_Sources, loaded(named)).model_dump(exclude_none=True)
    if len(sources) != 1:
        raise Mistake("scenario", N_("Give exactly one of scenario, document, run, comparison, stress_test and pool."))
    readers: dict[str, Callable[..., Source]] = {
        "scenario": lambda key: Source(link_to(builtin(key), scenario=key), {}),
        "document": lambda raw: Source(link_to(parsed(raw)), {}),
        "run": _read_stage,
        "comparison": _read_stage,
        "stress_test": lambda stress_id: Source(decode_id(stress_id)[0], {}),
        "pool": _read_pool,
    }
    ((kind, value),) = sources.items()
    source = readers[kind](value)
    return Source(source.link, {**source.request, **{name: value for name, value in body.items() if name not in named}})


def _read_stage(link_id: str) -> Source:
    """Of a comparison, the first lane is the user's setup, and the strategies of the others are rows."""
    link, lane = with_lane(link_id)
    if link.challenge:
        raise Mistake("run", IN_CHALLENGE, status=409)
    lanes = [f"{link_id}.{number}" for number in range(len(link.lanes))] if link.lanes and lane is None else [link_id]
    first, *others = (linked_run(run_id, {}).inputs.document for run_id in lanes)
    names = dict.fromkeys(strategy_of(other.config) for other in others)
    strategies = [name for name in names if name and name != strategy_of(first.config)]
    raw = first.document()
    if link.actions:  # its story might not be true with them
        actions = sorted([*raw["actions"], *link.journal()], key=lambda action: action["at_ns"])
        raw = {name: value for name, value in raw.items() if name not in ("beats", "keep_beats")} | {"actions": actions}
    return Source(link_to(parsed(raw | {"seed": link.seed}), scenario=link.scenario), {"strategies": strategies} if strategies else {})


def _read_pool(raw: JsonObject) -> Source:
    product = checked(Pool, loaded(raw, "pool"), "pool").proxy
    document = describe_pool(raw | {"proxy": None})
    if product is None:
        return Source(link_to(parsed({**document})), {})
    titles = cast(dict[str, str], document["title"])
    title = {"en": f"{PRODUCT_NAMES[product]}, {titles['en']}", "zh-hans": f"{PRODUCT_NAMES[product]}，{titles['zh-hans']}"}
    config = cast(dict[str, JsonValue], document["config"]) | OPTIONS[product]
    return Source(link_to(parsed({**document, "title": title, "config": config})), {"proxy": product})
