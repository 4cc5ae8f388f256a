"""The mean number of calls in progress at each component and on each link: the threads and connections that the load needs."""

from typing import NamedTuple

from simulator.systems.architecture.run import Run


class InProgress(NamedTuple):
    """Means for all instances together. A component's include the calls that are queued at it; a link's hold a connection."""

    components: dict[str, float]
    links: dict[tuple[str, str], float]


def calls_in_progress(run: Run) -> InProgress:
    """By Little's law, from the finished calls of non-hostile clients since time 0."""
    state, now_ns = run.state, max(1, run.now_ns)
    components = dict.fromkeys(run.program.names, 0.0)
    for number, residence_ns in zip(state.nodes["component"].tolist(), state.nodes["residence"].tolist(), strict=True):
        components[run.program.names[number]] += residence_ns / now_ns
    return InProgress(components, dict(zip(run.program.links, (state.links["wait_time"] / now_ns).tolist(), strict=True)))
