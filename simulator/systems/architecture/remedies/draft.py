"""Turns changed options of components and links into a remedy, and applies one."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cached_property
from typing import TypedDict, Unpack

from simulator.engine.remedy import Permission, Remedy
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.assumptions import get_assumed
from simulator.systems.architecture.remedies.calls import Calls, list_links, name_link

Edits = Mapping[str, Mapping[str, object]]
"""New options by the name of a component or a link, or by WHOLE. A dict changes only the options of a group that it names."""
WHOLE = ""
MAX_NAMED = 6


class Traits(TypedDict, total=False):
    """As in a Remedy. The phrase is the title by default."""

    phrase: str
    setting: str
    values: Mapping[str, str]
    companions: tuple[str, ...]
    needs: Permission | None
    added: int


class Draft:
    """A diagram for which remedies are listed. links: including those that it does not list.

    spares_assumed: no remedy changes what an import made up.
    """

    def __init__(self, config: Config, spares_assumed: bool = False) -> None:
        self.config, self.links = config, list_links(config)
        self._assumed = {part.name: get_assumed(part) for part in config.parts if spares_assumed}
        self.parts = {part.name: part for part in config.parts}
        self.services = [part for part in config.parts if part.kind == "service"]

    @cached_property
    def calls(self) -> Calls:
        """What its links carry."""
        return Calls(self.config)

    def offer(self, key: str, kind: str, title: str, edits: Edits, **traits: Unpack[Traits]) -> Iterator[Remedy]:
        """The remedy that makes `edits`, unless there are none. In its title, {where} names their components and links."""
        spared = [name for name, options in edits.items() if self._is_spared(name, options)]
        edits = {name: options for name, options in edits.items() if name not in spared}
        names = [name for name in edits if name != WHOLE]
        if not edits or (spared and not names):
            return
        where = ", ".join(names[:MAX_NAMED]) + (", …" if names[MAX_NAMED:] else "")
        traits["values"] = {"where": where, **traits.get("values", {})}
        yield replace(Remedy(key, title, self._override(edits), kind=kind, setting=key, title=title), **traits)

    def _is_spared(self, name: str, options: Mapping[str, object]) -> bool:
        if self._assumed.get(name) == "instances":
            return "instances" in options
        return self._assumed.get(name) == "component" or name in self._assumed_links

    @cached_property
    def _assumed_links(self) -> set[str]:
        """The calls to assumed components, and those of assumed clients, which may be browsers. Retries are never an import's guess."""
        assumed = [name for name, what in self._assumed.items() if what == "component"]
        clients = [part.name for part in self.config.clients if part.name in assumed]
        return {name_link(link) for link in self.links if link.tries == 1 and (link.target in assumed or link.source in clients)}

    @cached_property
    def _dumped_parts(self) -> dict[str, dict[str, object]]:
        return {name: part.model_dump(mode="json") for name, part in self.parts.items()}

    def _override(self, edits: Edits) -> dict[str, object]:
        """Lists are replaced whole. A link is listed only if it was before, or changes."""
        override = dict(edits.get(WHOLE, {}))
        if any(name in edits for name in self.parts):
            override["parts"] = [_merge(part, edits.get(name, {})) for name, part in self._dumped_parts.items()]
        if any(name_link(link) in edits for link in self.links):
            listed = [link for index, link in enumerate(self.links) if index < len(self.config.links) or name_link(link) in edits]
            override["links"] = [_merge(link.model_dump(mode="json"), edits.get(name_link(link), {})) for link in listed]
        return override


def apply_remedy(config: Config, remedy: Remedy) -> Config:
    """`config` with one of its remedies. Raises ValidationError if that exceeds a limit of the options."""
    return Config.model_validate_json(json.dumps({**config.model_dump(mode="json"), **remedy.config}))


def _merge(options: Mapping[str, object], changes: Mapping[str, object]) -> dict[str, object]:
    """A strategy is replaced, since each has options of its own. So is a group that was off, and is therefore None."""
    merged = dict(options)
    for name, new in changes.items():
        old = options.get(name)
        merged[name] = old | new if isinstance(old, dict) and isinstance(new, dict) and name != "strategy" else new
    return merged
