"""What the report of a run says about a replicated store: wrong results, its leader, and the guarantees that it does not give."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from simulator.engine.clock import MS
from simulator.engine.findings import LEADERS, Count, Findings, FinishedRun, Observation, Text, plural
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.judges.leadership import is_overdue, observe_elections, observe_missing_leader
from simulator.systems.replicated_store.config import Config
from simulator.systems.replicated_store.designs import design_of
from simulator.systems.replicated_store.mechanisms import observe_mechanisms, read_oldest_prepared

COUNTS = (  # a transaction is counted for one anomaly, even if it is part of several
    Count("lost", "failure", (N_("{count} lost write"), N_("{count} lost writes"))),
    Count("lost_updates", "failure", (N_("at least {count} lost update"), N_("at least {count} lost updates"))),
    Count("write_skews", "failure", (N_("at least {count} write skew"), N_("at least {count} write skews"))),
    Count("stale", "warning", (N_("{count} stale read"), N_("{count} stale reads")), "stale"),
    Count("missed", "warning", (N_("{count} read that violates causality"), N_("{count} reads that violate causality"))),
)


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """For the designs that have a leader: it is missing at the end, or was replaced. Then the mechanisms that were at work."""
    design, readings = run.options.model_dump(include={"replication"})["replication"], run.gauge("leaderless")
    since_ns = max((at_ns for at_ns, is_leaderless in readings if not is_leaderless), default=0)
    if readings and is_overdue(run, since_ns, MS * (design.get("failure_timeout_ms") or design["election_timeout_max_ms"])):
        yield _blame_master(run, observe_missing_leader(run, since_ns))
    yield from (seen for seen in observe_elections(run) if seen.kind != "leader")  # the first leader is no achievement here
    yield from observe_mechanisms(run)


def read_leaderless(world: World[Config]) -> float:
    """1 if a replica has been the leader, and no running one is now."""
    return LEADERS in world.ghost and not any(vars(node)["leading"] and world.up(node.id) for node in world.of("replica"))


def _blame_master(run: FinishedRun[Config], missing: Observation) -> Observation:
    running = run.options.replicas - sum(node.startswith("replica-") for node in run.stopped_nodes)
    if not running or "master-0" not in run.stopped_nodes:
        return missing
    forms = (
        N_("without the master there is no primary, so {count} running replica serves nothing"),
        N_("without the master there is no primary, so {count} running replicas serve nothing"),
    )
    claim = plural(running, forms) if run.timeline and run.timeline["ok"][-1] == run.timeline["ok"][-2] else missing.claim
    detail = Text(N_("Only the master can renew a primary's lease or appoint another."))
    return replace(missing, claim=claim, details=[*missing.details, detail])


def find_unchecked(config: Config, metrics: Mapping[str, object]) -> set[str]:
    """The invariants that only other designs guarantee."""
    design = design_of(config)
    guaranteed = {
        "reads_are_fresh": design.fresh(config) and not metrics.get("stale"),  # clock skew voids a strict quorum's guarantee
        "causes_are_seen": design.causal(config),
        "leaders_have_acknowledged_writes": design.complete(config),
    }
    return {key for key, is_guaranteed in guaranteed.items() if not is_guaranteed}


GAUGES = {"leaderless": read_leaderless, "oldest_prepared": read_oldest_prepared}
FINDINGS = Findings(counts=COUNTS, observe=observe, gauges=GAUGES, unchecked=find_unchecked)
