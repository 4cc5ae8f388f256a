"""What the report of a run says about a file system: missing blocks, and a missing metadata server."""

from collections.abc import Iterator

from simulator.engine.findings import Count, Findings, FinishedRun, Observation, State, Text
from simulator.engine.words import N_
from simulator.systems.sharded_files.config import Config
from simulator.systems.sharded_files.mechanisms import GAUGES, observe_mechanisms

COUNTED_BY = N_("The metadata server counts these, and notices a crash only after a timeout.")
COUNTS = (
    Count("unavailable", "failure", (N_("{count} unavailable block at the end"), N_("{count} unavailable blocks at the end"))),
    Count("twice", "warning", (N_("{count} record appended twice"), N_("{count} records appended twice"))),
)
STATES = (
    State("lost", "failure", (N_("{count} block reported missing"), N_("{count} blocks reported missing")), detail=COUNTED_BY),
    State(
        "under_replicated",
        "warning",
        (N_("{count} block reported under-replicated"), N_("{count} blocks reported under-replicated")),
        detail=COUNTED_BY,
        passed="note",  # it is how every repair and decommission begins
    ),
)


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """A missing metadata server, and the mechanisms that were at work."""
    yield from observe_metadata_server(run)
    yield from observe_mechanisms(run)


def observe_metadata_server(run: FinishedRun[Config]) -> Iterator[Observation]:
    """Idle clients do not notice that none is running, so there may be no outage to report."""
    design = run.options.model_dump(include={"design"})["design"]
    down = [from_ns for node, from_ns in run.stopped_nodes.items() if node.startswith(("name_node-", "master-"))]
    if len(down) < (2 if design.get("standby") else 1):
        return
    server = Text(N_("master")) if design["name"] == "gfs" else "NameNode"
    yield Observation(
        "no_metadata",
        "failure",
        Text(N_("the run ended without a running {server}"), server=server),
        [Text(N_("Without one, clients cannot create files or look up where their data is."))],
        Text(N_("no running {server} at the end"), server=server),
        window=(max(down), run.end_ns),
    )


FINDINGS = Findings(counts=COUNTS, states=STATES, observe=observe, gauges=GAUGES, operations="long")
