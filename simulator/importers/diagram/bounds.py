"""The limits of a diagram, checked while one is made from a file, so that the error describes the file and not the diagram's JSON."""

from collections.abc import Mapping, Sequence

from simulator.engine.words import N_
from simulator.importers.diagram.common import Json
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.systems.architecture.options.common_options import MAX_INSTANCES
from simulator.systems.architecture.options.diagram import MAX_COMPONENTS

MAX_LINKS = 1000
MAX_CALLS = 10_000
"""More call steps than this do not fit into a scenario document."""


def check_components(count: int) -> None:
    """Raise Mistake (413) if `count` exceeds the component limit."""
    check_limit(
        count, MAX_COMPONENTS, N_("The diagram for this file would have more than {most:,} components, including clients and queues.")
    )


def check_calls(count: int) -> None:
    """Raise Mistake (413) if `count` exceeds the limit on call steps."""
    check_limit(count, MAX_CALLS, N_("The diagram for this file would have more than {most:,} calls."))


def check_diagram(parts: Sequence[Mapping[str, object]], links: Sequence[Json] = ()) -> None:
    """Raise Mistake (413) if the finished diagram has too many components, instances or links."""
    check_components(len(parts))
    instances = sum(count for part in parts if isinstance(count := part.get("instances", 1), int))
    check_limit(instances, MAX_INSTANCES, N_("The diagram for this file would have more than {most:,} instances."))
    check_limit(len(links), MAX_LINKS, N_("The diagram for this file would have more than {most:,} links."))


def check_limit(count: int, limit: int, sentence: str) -> None:
    """Raise Mistake (413) with `sentence` if `count` exceeds `limit`, which the sentence calls {most}."""
    if count > limit:
        raise Mistake("file", Phrase(sentence, most=limit), status=413)
