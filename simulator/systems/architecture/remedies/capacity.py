"""The remedies that add instances, or a function's provisioned concurrency."""

from collections.abc import Iterator
from math import ceil

from simulator.engine.remedy import SERVERS, Remedy
from simulator.engine.round_numbers import round_count
from simulator.engine.words import N_
from simulator.systems.architecture.estimates.busiest import find_busiest_service
from simulator.systems.architecture.options.common_options import MAX_INSTANCES
from simulator.systems.architecture.options.diagram import Drawn, FunctionPart, instance_count
from simulator.systems.architecture.remedies.draft import Draft
from simulator.systems.architecture.remedies.observed import ComponentLoad, Observed

MAX_LADDERS = 4
HEADROOM = 2
"""The top rung of a ladder has this multiple of what the heaviest test keeps busy."""


def list_estimated_instances(draft: Draft) -> Iterator[Remedy]:
    """Without a measurement. More instances ease almost any problem, so they are listed only if the mean load needs them."""
    busiest = find_busiest_service(draft.config)
    part = draft.config.parts[busiest.part] if busiest and busiest.utilisation >= 1 else None
    if busiest and part and part.kind == "service" and not part.autoscaling:
        yield from _offer_instances(draft, "more_instances", part, part.instances, (int(busiest.utilisation) + 1) * part.instances)


def list_ladders(draft: Draft, observed: Observed) -> Iterator[Remedy]:
    """One for each of the most troubled components. They share the room that the diagram has left for instances."""
    troubled = [draft.parts[name] for name in observed["troubled"]]
    for part in [part for part in troubled if part.kind != "queue"][:MAX_LADDERS]:
        load, key = observed["components"][part.name], f"instances_{draft.config.parts.index(part)}"
        if part.kind == "function":
            yield from _list_provisioned(draft, key, part, load)
        elif part.kind != "clients" and part.kind != "queue":
            needed = ceil(HEADROOM * load["busy_cores"] * load["surge"] / part.cores)
            top = min(
                max(2 * part.instances, part.instances + 2, needed), part.instances + observed["spare_instances"] // (2 * MAX_LADDERS)
            )
            for count in _list_rungs(part.instances, top):
                yield from _offer_instances(draft, f"{key}_{count}", part, part.instances, count, key)


def count_spare_instances(parts: list[Drawn]) -> int:
    """How many more a diagram may have."""
    return MAX_INSTANCES - sum(map(instance_count, parts))


def _list_rungs(now: int, top: int) -> list[int]:
    """Every count at first, and then steps of about a fifth."""
    rungs = [now]
    while rungs[-1] < top:
        rungs.append(min(top, rungs[-1] + max(1, rungs[-1] // 5)))
    return rungs[1:]


def _offer_instances(draft: Draft, key: str, part: Drawn, now: int, count: int, setting: str = "") -> Iterator[Remedy]:
    """An autoscaler must not remove them again."""
    options: dict[str, object] = {"instances": count}
    title = N_("{count} instances of {name} instead of {now}")
    if part.kind == "service" and part.autoscaling:
        fewest = max(count, part.autoscaling.min_instances)
        options["autoscaling"] = {"min_instances": fewest, "max_instances": max(count, part.autoscaling.max_instances)}
        title = N_("At least {count} instances of {name} instead of {now}")
    if part.kind == "service" and part.manual_scaling:
        options["manual_scaling"] = {"max_instances": part.manual_scaling.max_instances + count - now}
    phrase = N_("With {count} instances of {name} instead of {now}")
    values = {"count": str(count), "name": part.name, "now": str(now)}
    return draft.offer(key, SERVERS, title, {part.name: options}, phrase=phrase, setting=setting or key, values=values, added=count - now)


def _list_provisioned(draft: Draft, key: str, part: FunctionPart, load: ComponentLoad) -> Iterator[Remedy]:
    needed = round_count(HEADROOM * load["present"] * load["surge"] / (part.concurrency or 1) + 3)
    top = min(needed, part.reserved or part.limit, part.limit, draft.config.functions_at_work or part.limit)
    title = N_("Provisioned concurrency of {count} for {where}")
    for count in sorted({min(top, round_count(rung)) for rung in _list_rungs(part.provisioned, top)}):
        edits, added = {part.name: {"provisioned": count}}, count - part.provisioned
        yield from draft.offer(f"{key}_{count}", SERVERS, title, edits, setting=key, values={"count": str(count)}, added=added)
