"""The system under test, with its scenarios and what the checks learn about it."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import cast

from pydantic import BaseModel

from simulator.conformance.shared_state import SharedState
from simulator.conformance.sources import Source
from simulator.engine.actor import Node
from simulator.engine.custom import script_systems
from simulator.engine.faults import joined
from simulator.engine.system import System
from simulator.parts.options import ActorConfig
from simulator.scenarios.default_scenario import default_scenario
from simulator.scenarios.document import ScenarioDocument, bare, parse, with_config
from simulator.studies.hunt.search import hunted

MAX_NODES = 200
"""Larger scenarios are left out: a partition among them blocks too many links."""


@dataclass(frozen=True)
class Case:
    """A scenario as the command line names it: its key, and the values of `--set`. `repeatable`: whether those describe it fully."""

    key: str
    document: ScenarioDocument
    settings: tuple[str, ...] = ()
    is_hunt: bool = False
    repeatable: bool = True

    @property
    def options(self) -> ActorConfig:
        """The config as the system's own model."""
        return cast("ActorConfig", self.document.options)

    @property
    def faulty(self) -> str:
        """The planted bug that is switched on, or "none"."""
        return str(self.document.config.get("faulty", "none"))

    def with_bug(self, bug: str) -> "Case":
        """The same with this planted bug, or with "none". Raises Mistake if the config does not allow that."""
        if bug == self.faulty:
            return self
        others = tuple(setting for setting in self.settings if not setting.startswith("faulty="))
        return replace(self, document=with_config(self.document, {"faulty": bug}), settings=(*others, f"faulty={bug}"))

    def until(self, duration_s: float) -> "Case":
        """The beginning of the scenario."""
        actions = [action.document() for action in self.document.deeds() if action.at_ns < duration_s * 1e9]
        document = parse(bare(self.document.document()) | {"duration_s": duration_s, "warm_up_s": 0, "actions": actions})
        return replace(
            self,
            document=document,
            settings=(*self.settings, f"duration_s={duration_s:g}"),
            repeatable=len(actions) == len(self.document.actions) and not self.document.warm_up_s,
        )

    def hunted(self) -> "Case":
        """The same with the nemesis on, as `distviz hunt` runs it."""
        return replace(self, document=hunted(self.document, pairs=self.settings), is_hunt=True)

    def command(self, seed: int) -> tuple[str, ...]:
        """The arguments of the `distviz` command that repeats a run."""
        start = ("hunt", self.key, "--seeds", "1", "--first-seed") if self.is_hunt else ("simulate", self.key, "--seed")
        return (*start, str(seed), *(word for setting in self.settings for word in ("--set", setting))) if self.repeatable else ()


class Subject:
    """`seeds` fixes the number of seeds of each hunt; with None it depends on the number of events in a run."""

    def __init__(self, system: System, scenarios: Mapping[str, ScenarioDocument], seeds: int | None = None) -> None:
        self.system, self.scenarios, self.seeds = system, scenarios, seeds
        self.detail = ""
        """How much the current check has covered."""
        self.is_stuck = False
        self.runs = 0
        self.reached: set[str] = set()
        """The coverage checks that some run has reached."""
        self.violating: set[str] = set()
        """The keys of the scenarios that violate an invariant as they are written, without a planted bug."""
        self.horizons_ns: dict[str, int] = {}
        """By a case's key, how far a run gets with the events that the checks allow it."""

    @property
    def is_protocol(self) -> bool:
        """Whether its nodes are `Node` classes, and not rows of a compiled kernel."""
        return self.system.kernel == "actors" and not self.system.compiled

    @property
    def is_built_in(self) -> bool:
        """Whether distviz ships it. A system that was only generated into the package still has the field checks on."""
        is_checked = self.is_protocol and self.system.actors.check_nodes
        return self.system.build.__module__.startswith(script_systems.BUILT_IN) and not is_checked

    @property
    def config(self) -> type[BaseModel]:
        """The config class."""
        return cast("type[BaseModel]", self.system.config)

    @cached_property
    def is_inline(self) -> bool:
        """Whether it is defined in a notebook, script or test, and not in a module of its own."""
        return self.system.key in script_systems.definitions() and self.system.build.__module__.partition(".")[0] != self.system.key

    @cached_property
    def source(self) -> Source:
        """Its code."""
        entry = self.system.actors.cast or self.system.build
        if self.is_inline:
            checks = [declared.check for declared in self.system.actors.properties]
            declared = [*self._cast_roles, *checks, *self.system.actors.messages, self.config, self.system.reporting.metrics]
            return Source.of_objects(entry, declared)
        prefix = script_systems.BUILT_IN if entry.__module__.startswith(script_systems.BUILT_IN) else ""
        return Source.of_module(entry, prefix + self.system.key)

    @cached_property
    def roles(self) -> list[type[Node]]:
        """Every node class, base classes included."""
        defined = (
            []
            if self.is_inline
            else [
                value
                for file in self.source.files
                for value in file.namespace.values()
                if isinstance(value, type) and issubclass(value, Node)
            ]
        )
        every = [base for role in (*self._cast_roles, *defined) for base in role.__mro__ if issubclass(base, Node)]
        return [role for role in dict.fromkeys(every) if not role.__module__.startswith("simulator.engine.")]

    @cached_property
    def shared(self) -> SharedState:
        """The globals and class attributes, as they were at the first use of this property."""
        return SharedState(self.source, self.roles)

    @cached_property
    def cases(self) -> list[Case]:
        """The default scenario, then the others that are small enough."""
        default = Case(
            self.system.key.replace("_", "-"), default_scenario(self.system), repeatable=not (self.is_inline or self.is_built_in)
        )
        others = [
            Case(key, document, repeatable=not self.is_inline)
            for key, document in self.scenarios.items()
            if document.document() != default.document.document()
        ]
        if default.key in [case.key for case in others]:  # a file has taken the name
            default = replace(default, key=self.system.key, repeatable=default.repeatable and self.system.key not in self.scenarios)
        return [default, *(case for case in others if len(self.nodes_of(case)) <= MAX_NODES)]

    @cached_property
    def distinct_configs(self) -> list[Case]:
        """The first case of each config."""
        configs = [case.document.config for case in self.cases]
        return [case for index, case in enumerate(self.cases) if configs[index] not in configs[:index]]

    def nodes_of(self, case: Case) -> dict[str, type[Node]]:
        """The classes of the nodes that a run starts with, by id."""
        return self.system.actors.cast(case.options) if self.system.actors.cast else {}

    @cached_property
    def _cast_roles(self) -> list[type[Node]]:
        roles = [role for case in self.distinct_configs for role in self.nodes_of(case).values()]
        return list(dict.fromkeys(roles + [joined(self.system, self.cases[0].options, role) for role in self.system.actors.joins]))
