"""The user's scenario with the options of a fix."""

import re
from collections.abc import Mapping, Sequence
from typing import cast

from pydantic import JsonValue

from simulator.scenarios.document import ScenarioDocument, bare, parse


def with_options(document: ScenarioDocument, config: Mapping[str, JsonValue]) -> ScenarioDocument:
    """It has no lanes and no story, which were about the failure. Servers that actions add are numbered last, so their names change."""
    before, after = _count_servers(document.config), _count_servers(config)

    def move(target: str) -> str:
        server = re.fullmatch(r"server-([0-9]+)", target)
        return f"server-{int(server[1]) - before + after}" if server and int(server[1]) >= before else target

    actions = [action.model_dump(mode="json") | {"target": move(action.target)} for action in document.actions]
    return parse(bare(document.document()) | {"config": dict(config), "actions": actions})


def _count_servers(config: Mapping[str, JsonValue]) -> int:
    """0 for a diagram."""
    return sum(group["count"] for group in cast(Sequence[Mapping[str, int]], config.get("servers", ())))
