"""A run before and after a fix, as the two lanes of a comparison."""

from typing import cast

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.rendering.told import said
from simulator.scenarios.mistake import Phrase
from simulator.studies.stress.watched import Watched, WatchedLane

Json = dict[str, JsonValue]


def compare_runs(before: Watched, after: Watched, is_fix: bool) -> Watched:
    """Lanes share their actions. Where those differ, as in a deploy to more servers, only the run after the change is shown."""
    if before.document["actions"] != after.document["actions"]:
        return after
    old, new = (cast(Json, watched.document["config"]) for watched in (before, after))
    # A lane is merged into the scenario's options, so it could not reset one that its own JSON omits as a default.
    shared = {name: value for name, value in old.items() if value == new.get(name) or isinstance(value, list)}
    titles = N_("Your setup"), N_("With the fix") if is_fix else N_("Rejected")
    lanes: list[WatchedLane] = [
        {"title": said(Phrase(title)), "config": {name: value for name, value in config.items() if value != shared.get(name)}}
        for title, config in zip(titles, (old, new), strict=True)
    ]
    return Watched({**before.document, "config": shared}, lanes, before.at_ns)
