"""The scenarios of the pools of a proxy's configuration, which the document of the busiest one holds."""

import json
import re
from collections.abc import Sequence
from hashlib import sha256
from typing import cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument, bare, parse
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.pools import Pools, Skipped

Json = dict[str, JsonValue]
_PLACES = ("names", "title", "directive", "file", "line", "lines")


def has_several_pools(document: ScenarioDocument) -> bool:
    """Whether a stress test has a row for each pool."""
    return bool(document.pools and document.pools.others)


def list_pools(document: ScenarioDocument) -> list[Json]:
    """The scenario of each pool as JSON, most traffic first. Any other scenario is its own only pool."""
    return [document.first_pool().document(), *(document.pools.others if document.pools else ())]


def list_recordings(document: ScenarioDocument) -> list[str]:
    """The keys of those that any of its pools replays."""
    return sorted({*document.recordings(), *find_recordings(document.pools.others if document.pools else ())})


def find_recordings(pools: Sequence[Json]) -> list[str]:
    """The same for pools that have not been checked."""
    configs = (pool.get("config") for pool in pools)
    arrivals = (config.get("arrivals") for config in configs if isinstance(config, dict))
    return [str(each["recording"]) for each in arrivals if isinstance(each, dict) and "recording" in each]


def read_pool(pool: Json) -> ScenarioDocument:
    """One of `list_pools`. Raises Mistake."""
    document = parse(pool)
    if document.proxy is None or document.pools or document.system != "load_balancer":
        raise Mistake("pools", N_("Each pool must be the scenario of one upstream of a proxy."))
    return document


def join_pools(pools: Sequence[Json], requests: Sequence[int], skipped: Sequence[Skipped]) -> Json:
    """The document of the first pool, with the others in it. requests: see Pools."""
    first, *others = pools
    if not (others or skipped):
        return first
    rest = Pools(others=[bare(pool) for pool in others], requests=list(requests), skipped=list(skipped))
    return first | {"pools": rest.model_dump(mode="json", exclude_none=True)}


def format_key(index: int) -> str:
    """Stands for a pool in links and requests, which must not show its name."""
    return f"pool-{index + 1}"


def name_pool(pool: Json, index: int) -> str:
    """The user's name for it, or its key for a viewer who may not see that."""
    names = cast(Json, cast(Json, pool.get("proxy") or {}).get("names") or {})
    return str(names.get("pool") or format_key(index))


def select_pool(document: ScenarioDocument, wanted: str) -> ScenarioDocument:
    """The scenario of the pool with this name or key alone. Raises Mistake."""
    pools = list_pools(document)
    by_key = {format_key(index): pool for index, pool in enumerate(pools)}
    by_name = {name_pool(pool, index): pool for index, pool in enumerate(pools)}
    pool = by_name.get(wanted) or by_key.get(wanted)
    if pool is None:
        raise Mistake("upstream", Phrase(N_("The scenario has no pool “{name}”."), name=wanted[:100]), status=404)
    return read_pool(pool)


def hash_behaviour(pool: Json) -> str:
    """Equal for pools that differ only in their names and in where they are in the file, and so get the same results."""
    origin = cast(Json, pool.get("proxy") or {})
    findings = sorted({json.dumps(_drop_places(found)) for found in cast(list[JsonValue], origin.get("report") or [])})
    text = json.dumps([_drop_places(pool | {"proxy": origin | {"report": None}}), findings], sort_keys=True)
    label = re.escape(str(origin.get("upstream")))
    return sha256(re.sub(rf'("|//){label}"', '"', text).encode()).hexdigest()


def _drop_places(value: JsonValue) -> JsonValue:
    if isinstance(value, list):
        return [_drop_places(item) for item in value]
    if isinstance(value, dict):
        return {name: _drop_places(item) for name, item in value.items() if name not in _PLACES}
    return value
