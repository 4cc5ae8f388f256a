"""The user's names for pools, servers and routes in a scenario, and the scenario without them."""

from collections.abc import Mapping
from typing import TypeVar, cast

from simulator.scenarios.document import ScenarioDocument, parse

Json = TypeVar("Json")


def has_names(raw: Mapping[str, object]) -> bool:
    """Whether a scenario as JSON has any."""
    return drop_names(raw) != raw


def drop_names(raw: Json) -> Json:
    """A scenario as JSON, as others than its owner get it. Its further pools are not checked yet, so they may have any shape."""
    if not isinstance(raw, dict):
        return raw
    kept = dict(raw)
    if "proxy" in raw:
        kept["proxy"] = _drop_fields(raw["proxy"], "names")
    if isinstance(pools := raw.get("pools"), dict):
        kept["pools"] = pools = dict(pools)
        if isinstance(pools.get("others"), list):
            pools["others"] = [drop_names(pool) for pool in pools["others"]]
        if isinstance(pools.get("skipped"), list):
            pools["skipped"] = [_drop_fields(pool, "name", "cause") for pool in pools["skipped"]]
    return cast(Json, kept)


def hide_names(document: ScenarioDocument) -> ScenarioDocument:
    """`drop_names` for a checked scenario. Whatever is stored or cached for all viewers is computed from this."""
    if not (document.proxy or document.pools):
        return document
    return parse(drop_names(document.document()))


def _drop_fields(value: object, *fields: str) -> object:
    return {name: inner for name, inner in value.items() if name not in fields} if isinstance(value, dict) else value
