"""The lines to change in a proxy configuration to get the best lanes of a comparison."""

from collections.abc import Mapping, Sequence

Choice = dict[str, object]
"""{"title", "lane" or "cell", "suitable": whether it is stable and within the error limit and SLO} and the keys of Changes.document."""


def comparison_changes(lanes: Sequence[tuple[str, Mapping[str, object] | None]]) -> list[Choice]:
    """One choice for each (title, translated summary), best first. Empty without a proxy configuration or before all lanes are done."""
    ranked = []
    for lane, (title, summary) in enumerate(lanes):
        changes = summary and summary.get("changes")
        if not summary or not isinstance(changes, dict):
            return []
        latency, objective = summary.get("latency_ms"), summary.get("objective")
        p99 = latency["p99"] if isinstance(latency, dict) else None
        served = bool(summary.get("stable") and summary.get("served", True))
        suitable = served and p99 is not None and (not isinstance(objective, dict) or bool(objective["met"]))
        ranked.append(((not suitable, not served, p99 or 0.0, lane), {"title": title, "lane": lane, "suitable": suitable, **changes}))
    return applicable_first([choice for _rank, choice in sorted(ranked, key=lambda entry: entry[0])])


def applicable_first(choices: Sequence[Choice]) -> list[Choice]:
    """Exact improvements first, choices without any lines last. Changing nothing does not overtake a better, inexact choice."""
    exact = [bool(choice["suitable"] and choice["exact"]) for choice in choices]
    unchanged = next((place for place, choice in enumerate(choices) if exact[place] and not choice["edits"]), len(choices))
    ranks = [(not (exact[place] and place < unchanged), not (choice["edits"] or choice["exact"])) for place, choice in enumerate(choices)]
    return [choices[place] for place in sorted(range(len(choices)), key=ranks.__getitem__)]
