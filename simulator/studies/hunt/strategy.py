"""The nemesis options that a hunt chooses where the user has not."""

import json
from collections.abc import Collection, Iterable, Iterator

from simulator.parts.options import VARIED, NemesisOptions
from simulator.scenarios.document import ScenarioDocument

MORE_FAULTS = ("crash_at", "slow_disk")
"""Added to the default fault types. A protocol that tolerates crashes and pauses must tolerate these too, which is not true of
duplicated messages, clock jumps or wiped disks."""


def guided_options(scenario: ScenarioDocument, hunted: ScenarioDocument, chosen: Collection[str]) -> dict[str, object]:
    """The nemesis options that make `hunted` a guided hunt; none if it asks for the uniform strategy or has no nemesis.

    `hunted` is `scenario` with the user's overrides and the nemesis on. chosen: the nemesis options that those overrides name.
    Only what neither the scenario nor the user has set is varied or extended.
    """
    before, now = scenario.config["nemesis"], hunted.config["nemesis"]
    if now.get("strategy") == "uniform" or not now["rate_per_s"]:
        return {}
    defaults = NemesisOptions.model_validate({}).model_dump(mode="json")
    hunted_before = before.get("strategy") == "guided" and before["rate_per_s"] > 0
    unset = [name for name, option in VARIED.items() if before[option] == defaults[option] and not hunted_before]
    changes: dict[str, object] = {"strategy": "guided"}
    if "vary" not in chosen:
        changes["vary"] = [name for name in before.get("vary", unset) if VARIED[name] not in chosen]
    if "faults" not in chosen and before["faults"] == defaults["faults"] and not before["rate_per_s"]:
        kinds = {spec.kind for spec in hunted.facts.actions} - set(hunted.facts.actors.refuses)
        changes["faults"] = [*before["faults"], *(kind for kind in MORE_FAULTS if kind in kinds)]
    return changes


def nemesis_options_in(pairs: Iterable[str]) -> Iterator[str]:
    """The nemesis options that these valid KEY=VALUE settings name."""
    for pair in pairs:
        key, _equals, value = pair.partition("=")
        group, *path = key.removeprefix("config.").split(".")
        if group == "nemesis":
            yield from path[:1] or json.loads(value)
