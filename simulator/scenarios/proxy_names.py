"""The user's names for pools, servers and routes in a scenario, and the scenario without them.

`drop_names` gives what results are computed from, so that no host name or path is stored beside the scenario. `anonymise` gives what
others than the owner get, which also lacks the user's words in the directives (proxy_words.py).
"""

from collections.abc import Callable, Mapping
from typing import TypeVar, cast

from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.pool_documents import has_several_pools
from simulator.scenarios.proxy_words import Aliases, find_aliases, hide_origin

Json = TypeVar("Json")


def has_names(raw: Mapping[str, object]) -> bool:
    """Whether a scenario as JSON has anything that `anonymise` removes."""
    return drop_names(raw) != raw or anonymise(raw) != raw


def anonymise(raw: Json) -> Json:
    """A scenario as JSON, as others than its owner get it."""
    return _map_origins(raw, lambda origin: hide_origin(_drop_fields(origin, "names")))


def drop_names(raw: Json) -> Json:
    """A scenario as JSON, without `proxy.names` and the names of skipped pools."""
    return _map_origins(raw, lambda origin: _drop_fields(origin, "names"))


def hide_names(document: ScenarioDocument) -> ScenarioDocument:
    """`drop_names` for a checked scenario. Whatever is stored or cached for all viewers is computed from this."""
    if not (document.proxy or document.pools):
        return document
    return parse(drop_names(document.document()))


def name_only_pool(document: ScenarioDocument) -> str:
    """Empty if the scenario has several pools, or no names."""
    names = document.proxy.names if document.proxy else None
    return names.pool if names and not has_several_pools(document) else ""


def list_aliases(raw: Mapping[str, object]) -> Aliases:
    """What others see in the stored texts about a scenario, in place of the user's words."""
    pools = raw.get("pools")
    others = pools.get("others") if isinstance(pools, dict) else None
    scenarios = [*others, raw] if isinstance(others, list) else [raw]
    origins = (scenario.get("proxy") for scenario in scenarios if isinstance(scenario, dict))
    return tuple({phrase: alias for origin in origins for phrase, alias in find_aliases(origin).items()}.items())


def _map_origins(raw: Json, change: Callable[[object], object]) -> Json:
    """Further pools are not checked yet, so they may have any shape. Skipped ones lose their names."""
    if not isinstance(raw, dict):
        return raw
    kept = dict(raw)
    if "proxy" in raw:
        kept["proxy"] = change(raw["proxy"])
    if isinstance(pools := raw.get("pools"), dict):
        kept["pools"] = pools = dict(pools)
        if isinstance(pools.get("others"), list):
            pools["others"] = [_map_origins(pool, change) for pool in pools["others"]]
        if isinstance(pools.get("skipped"), list):
            pools["skipped"] = [_drop_fields(pool, "name", "cause") for pool in pools["skipped"]]
    return cast(Json, kept)


def _drop_fields(value: object, *fields: str) -> object:
    return {name: inner for name, inner in value.items() if name not in fields} if isinstance(value, dict) else value
