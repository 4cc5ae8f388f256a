"""The scenario that a request for a stress test names. Where a server has the id of a row, the browser has a link."""

from collections.abc import Callable, Mapping
from typing import NamedTuple

from simulator.browser_engine.failures import refuse_server_feature
from simulator.browser_engine.laboratory import linked_run
from simulator.browser_engine.links import Link, builtin, link_to, parsed, with_lane
from simulator.browser_engine.studies.links import decode_request
from simulator.rendering.series_colours import strategy_of
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.pool_documents import select_pool
from simulator.scenarios.traffic_facts import state_traffic
from simulator.stage.data import JsonObject
from simulator.studies.causes.tasks import IN_CHALLENGE
from simulator.studies.stress.api_requests import StressSource
from simulator.studies.stress.balancer.proxy_defaults import describe_pool_without_importers


class Source(NamedTuple):
    """What is tested. request: the fields that apply unless the user has chosen them."""

    link: Link
    request: Mapping[str, object]


def read_body(wanted: StressSource, body: JsonObject) -> Source:
    """The scenario that `wanted` names, and the request in the other keys of its `body`. Raises Mistake."""
    readers: dict[str, Callable[..., Source]] = {
        "scenario": lambda key: Source(link_to(builtin(key), scenario=key), {}),
        "document": lambda raw: Source(link_to(parsed(raw)), {}),
        "run": _read_stage,
        "comparison": _read_stage,
        "stress_test": lambda stress_id: Source(decode_request(stress_id)[0], {}),
        "pool": _read_pool,
    }
    kind = wanted.kind
    if kind not in readers:
        raise refuse_server_feature(404)
    source = readers[kind](getattr(wanted, kind))
    choices = {name: value for name, value in body.items() if name not in wanted.model_fields_set}
    link = link_to(select_pool(source.link.document(), wanted.upstream)) if wanted.upstream else source.link
    link = _add_traffic(link, wanted.traffic) if wanted.traffic else link
    return Source(link, {**source.request, **choices})


def _add_traffic(link: Link, raw: JsonObject) -> Link:
    return link_to(state_traffic(link.document(), raw), scenario=link.scenario)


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
    link = link_to(parsed(describe_pool_without_importers(raw)))
    return Source(link, {"proxy": raw["proxy"]} if raw.get("proxy") else {})
