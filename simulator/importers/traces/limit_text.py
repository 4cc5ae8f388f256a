"""The sentences of an imported scenario that say which limits were given, inferred or are unknown, and how its caches behave."""

from collections.abc import Iterator, Mapping

from simulator.importers.diagram.common import Sentence, name_list
from simulator.importers.traces.diagram import Diagram
from simulator.importers.traces.queueing.holds import Link
from simulator.importers.traces.queueing.limits import Limit


def limit_text(diagram: Diagram) -> Iterator[Sentence]:
    """The keys are those of scenario.json."""
    limits, names, traffic = diagram.model.limits, diagram.targets.components, diagram.traffic

    def named(subject: str | Link) -> str:
        return names[subject] if isinstance(subject, str) else " → ".join(names[end] for end in subject)

    def listed(known: Mapping[str, Limit] | Mapping[Link, Limit], is_given: bool) -> list[str]:
        return [
            f"{named(subject)} ({limits.per_instance(subject if isinstance(subject, str) else subject[0], limit):,})"
            for subject, limit in known.items()
            if limit.is_given == is_given
        ]

    yield from _lists({"instances": [f"{names[name]} ({found.running})" for name, found in limits.instances.items() if found.running > 1]})
    yield from _lists({"given threads": listed(limits.threads, True), "given pools": listed(limits.pools, True)})
    yield from _lists({f"inferred {option}": listed(getattr(limits, option), False) for option in ("threads", "cores", "pools")})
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


def _cache_text(diagram: Diagram) -> Iterator[Sentence]:
    caches, names = diagram.caches, diagram.targets.components
    if caches.patterns:
        yield from _lists({"cache-aside": [f"{names[name]} ({100 * (1 - caches.miss_share(name)):.3g} %)" for name in caches.patterns]})
        yield "guessed keys" if caches.keys.is_guessed else "fitted keys", {"count": f"{caches.keys.size:,}", "skew": caches.keys.skew}
    others = [names[name] for name, kind in diagram.model.graph.kinds.items() if kind == "cache" and name not in caches.patterns]
    yield from _lists({"always hits": others})


def _lists(by_key: Mapping[str, list[str]]) -> Iterator[Sentence]:
    return ((key, {"names": name_list(dict.fromkeys(names))}) for key, names in by_key.items() if names)
