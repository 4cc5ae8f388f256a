"""Writes the settings of a pool's routes into the blocks of its outline, with few lines."""

from collections.abc import Iterator, Mapping, Sequence

from simulator.engine.words import N_
from simulator.importers.proxies.nginx import outline
from simulator.importers.proxies.nginx.outline import Block, Pass, Value
from simulator.importers.proxies.plan import Plan, Step
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.selection import Original
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Directive

_SHARED = N_("{directive} is not changed, because a route to another upstream would get it too. Give that route its own location.")


def place_settings(plan: Plan, routes: Sequence[Pass], targets: Mapping[int, Mapping[str, Value]]) -> None:
    """Give each route the settings that `targets` has for its position. One that would inherit another's change gets its old value."""
    directives = [step.directive for step in plan.steps]
    root, defaults = outline.read_blocks(directives), outline.find_defaults(directives)
    added: list[tuple[int, Step]] = []
    for module in dict.fromkeys(route.module for route in routes):
        for key, default in defaults.items():
            wanted = {route.position: targets[route.position][key] for route in routes if route.module == module}
            added += _place(plan, root, module + key.removeprefix("*"), default, wanted)
    for header, step in reversed(sorted(added, key=lambda each: each[0])):
        plan.steps.insert(header + 1, step)


def list_changed_blocks(plan: Plan) -> Iterator[tuple[Step | None, list[Step]]]:
    """The header of each block of the outline that has changes, and those changes."""
    for block in outline.read_blocks([step.directive for step in plan.steps]).walk():
        if changed := [plan.steps[position] for position in block.settings.values() if plan.steps[position].is_changed]:
            yield None if block.header is None else plan.steps[block.header], changed


def _place(plan: Plan, block: Block, name: str, inherited: Value, wanted: Mapping[int, Value]) -> Iterator[tuple[int, Step]]:
    """Changes the directives called `name` in and below `block`. Yields the new ones, each with the position of its header."""
    own = plan.steps[block.settings[name]] if name in block.settings else None
    current = tuple(own.directive.words[1:]) if own else inherited
    values = {wanted[position] for position in block.passes if position in wanted} or _find_common(plan, block, name, wanted) or {current}
    value = min(values)
    if len(values) > 1 or (value != current and UNREADABLE in value):
        plan.withheld = Phrase(_SHARED, directive=name)
    elif value != current and own:
        own.change = lambda _: [[name, *value]]
    elif value != current and block.header is None:
        plan.is_incomplete = True
    elif value != current and block.header is not None:
        directive = Directive(scope="outline", words=[name, *value], file=plan.steps[block.header].directive.file)
        yield block.header, Step(directive, Original(directive.words, ""), is_added=True)
    for inner in block.blocks:
        yield from _place(plan, inner, name, value, wanted)


def _find_common(plan: Plan, block: Block, name: str, wanted: Mapping[int, Value]) -> set[Value]:
    """The value that all routes within a block want, if one line there can serve several and reaches no other pool."""
    if block.header is None or any(inner.has_unread for inner in block.walk()):
        return set()
    if name in block.settings and plan.steps[block.settings[name]].original.file != plan.steps[block.header].original.file:
        return set()  # other servers may include that file too
    heirs = [position for position in _list_heirs(block, name) if position in wanted]
    values = {wanted[position] for position in heirs}
    is_one_pool = all(plan.steps[position].directive.words[-1] != outline.OTHER_POOL for position in heirs)
    return values if len(heirs) > 1 and len(values) == 1 and is_one_pool else set()


def _list_heirs(block: Block, name: str) -> Iterator[int]:
    """The routes that take the directive from this block."""
    yield from block.passes
    for inner in block.blocks:
        if name not in inner.settings:
            yield from _list_heirs(inner, name)
