"""The sentences of an imported scenario that say which limits were given, inferred or are unknown, and how its caches behave."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import cast

from simulator.importers.diagram.common import Json, Sentence, format_duration, name_list
from simulator.importers.traces.diagram import Diagram
from simulator.importers.traces.queueing.holds import Link
from simulator.importers.traces.queueing.limits import Limit


def limit_text(diagram: Diagram) -> Iterator[Sentence]:
    """The keys are those of scenario.json."""
    limits, names, traffic = diagram.model.limits, diagram.targets.components, diagram.traffic
    named = partial(name_subject, diagram)
    yield from _lists({"instances": [f"{names[name]} ({found.running})" for name, found in limits.instances.items() if found.running > 1]})
    for option in ("threads", "pools"):
        yield from _given_text(diagram, option)
    yield from _lists({"async workers": [f"{names[name]} ({count:,})" for name, count in limits.async_workers.items()]})
    yield from _lists({f"inferred {option}": _inferred(diagram, getattr(limits, option)) for option in ("threads", "cores", "pools")})
    if limits.has_any():
        yield "without queueing", {}
    own = [*limits.threads.items(), *limits.cores.items()]
    yield from _lists(
        {
            "ambiguous": [names[name] for name, limit in own if limit.is_ambiguous],
            "outside": [names[name] for name, limit in own if limit.is_outside],
            "guessed transactions": [*map(named, limits.guessed_transactions)],
            "across calls": [*map(named, limits.held_across_calls)],
            "possibly across calls": [*map(named, limits.possibly_across_calls)],
            "merged": [names[name] for name in limits.merged],
            "may share cores": [
                f"{names[name]} ({total:,})" for name, total in limits.min_total_cores.items() if name not in diagram.cores
            ],
            "outside time": [f"{names[name]} ({format_duration(time_ns)})" for name, time_ns in limits.outside_ns.items() if time_ns >= 1],
            "blocked": [f"{names[name]} ({format_duration(time_ns)})" for name, time_ns in limits.blocked_ns.items()],
            "guessed speed": [_cpu_range(part) for part in diagram.components if "min_speed" in part],
            "rounded cores": [names[name] for name, cores in diagram.cores.items() if cores % limits.instance_count(name)],
            "contradicted": [f"{named(subject)} ({peak:,})" for subject, peak in limits.contradicted.items()],
        }
    )
    if limits.traced_share < 1:
        yield "seems sampled", {"share": f"{max(10, round(10 * limits.traced_share) * 10)}"}
    elif traffic.source != "assumed" and not traffic.is_complete:
        yield "sampled", {}
    if limits.min_threads or limits.min_pools:
        yield "unknown limits", {}
    yield from _lists({"possible transactions": [*map(named, limits.possible_transactions)]})
    yield from _cache_text(diagram)


def rejection_text(rejected: Diagram, diagram: Diagram) -> Iterator[Sentence]:
    """See `list_rejected`."""
    return _lists({f"rejected {option}": names for option, names in list_rejected(rejected, diagram).items()})


def list_rejected(rejected: Diagram, diagram: Diagram) -> dict[str, list[str]]:
    """By option: the limits that were inferred for `rejected`, and that `diagram` does without."""
    found = {}
    for option in ("threads", "cores", "pools"):
        before, after = (getattr(model.limits, option) for model in (rejected.model, diagram.model))
        found[option] = _inferred(rejected, {subject: limit for subject, limit in before.items() if subject not in after})
    return found


def name_subject(diagram: Diagram, subject: str | Link) -> str:
    """A component or a link, by its names in the diagram."""
    names = diagram.targets.components
    return names[subject] if isinstance(subject, str) else " → ".join(names[end] for end in subject)


def _per_instance(diagram: Diagram, subject: str | Link, limit: Limit) -> int:
    return diagram.model.limits.per_instance(subject if isinstance(subject, str) else subject[0], limit)


def _inferred(diagram: Diagram, known: Mapping[str, Limit] | Mapping[Link, Limit]) -> list[str]:
    inferred = [(subject, limit) for subject, limit in known.items() if not limit.is_given]
    return [f"{name_subject(diagram, subject)} ({_per_instance(diagram, subject, limit):,})" for subject, limit in inferred]


def _given_text(diagram: Diagram, option: str) -> Iterator[Sentence]:
    """The values as the user gave them, and what they add up to where an instance has several processes."""
    given, totals = [], []
    for subject, limit in getattr(diagram.model.limits, option).items():
        if limit.is_given:
            name, total = name_subject(diagram, subject), _per_instance(diagram, subject, limit)
            given.append(f"{name} ({limit.value:,})")
            totals += [f"{name} ({total:,})"] * (total != limit.value)
    yield from _lists({f"given {option}": given, "per process": totals})


def _cpu_range(part: Json) -> str:
    least, most = (round(100 / cast(float, part[option])) for option in ("max_speed", "min_speed"))
    return f"{part['name']} ({least:,}–{most:,} %)"


def _cache_text(diagram: Diagram) -> Iterator[Sentence]:
    caches, names = diagram.caches, diagram.targets.components
    if caches.patterns:
        yield from _lists({"cache-aside": [f"{names[name]} ({100 * (1 - caches.miss_share(name)):.3g} %)" for name in caches.patterns]})
        yield "guessed keys" if caches.keys.is_guessed else "fitted keys", {"count": f"{caches.keys.size:,}", "skew": caches.keys.skew}
    others = [names[name] for name, kind in diagram.model.graph.kinds.items() if kind == "cache" and name not in caches.patterns]
    yield from _lists({"always hits": others})


def _lists(by_key: Mapping[str, list[str]]) -> Iterator[Sentence]:
    return ((key, {"names": name_list(dict.fromkeys(names))}) for key, names in by_key.items() if names)
