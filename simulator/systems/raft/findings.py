"""What the report of a run says about Raft: what became of its leader, its logs and its membership."""

from collections.abc import Iterator
from itertools import pairwise

from simulator.engine.clock import MS
from simulator.engine.findings import Findings, FinishedRun, Observation, Text, plural
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.judges.leadership import observe_leadership, observe_snapshots, order_by_interest
from simulator.parts.occurrences import make_gauges, observe_occurrences, read_final
from simulator.systems.raft.config import Config
from simulator.systems.raft.history import history

OVERWRITTEN = (
    N_("log repair overwrote {count} conflicting entry on a follower"),
    N_("log repair overwrote {count} conflicting entries on followers"),
)
ADDED = (N_("a membership change added {count} server"), N_("membership changes added {count} servers"))
REMOVED = (N_("a membership change removed {count} server"), N_("membership changes removed {count} servers"))
ADDED_AND_REMOVED = (
    N_("membership changes added {count} server and removed {removed}"),
    N_("membership changes added {count} servers and removed {removed}"),
)


def observe(run: FinishedRun[Config]) -> Iterator[Observation]:
    """A log is repaired only after a change of leader, so that says more than the change itself."""
    yield from observe_occurrences(run, "log_repair", "ok", OVERWRITTEN)
    leadership = observe_leadership(run, run.options.election_timeout_max_ms * MS)
    yield from order_by_interest(leadership, [*_observe_membership(run), *observe_snapshots(run, "lag")])
    yield from _observe_failed_elections(run)


def _observe_membership(run: FinishedRun[Config]) -> Iterator[Observation]:
    added, removed = read_final(run, "servers_added"), read_final(run, "servers_removed")
    if added or removed:
        claim = plural(added, ADDED_AND_REMOVED if removed else ADDED, removed=removed) if added else plural(removed, REMOVED)
        yield Observation("membership", "ok", claim, evidence={"added": added, "removed": removed})


def _observe_failed_elections(run: FinishedRun[Config]) -> Iterator[Observation]:
    """If more terms had no leader than had one. A single term may simply be unfinished."""
    elections, won = run.metric("elections") or 0, run.metric("leaders") or 0
    if elections - won > max(won, 1):
        claim = Text(N_("{count} of {all} elections produced no leader"), count=elections - won, all=elections)
        evidence = {"elections": elections, "won": won}
        yield Observation("failed_elections", "note", claim, metric="elections", gauge="term", evidence=evidence, extends_headline=True)


def count_added(world: World[Config]) -> int:
    """The servers that committed membership changes have added."""
    return sum(len(after - before) for before, after in _list_changes(world))


def count_removed(world: World[Config]) -> int:
    """Those that they have removed."""
    return sum(len(before - after) for before, after in _list_changes(world))


def _list_changes(world: World[Config]) -> Iterator[tuple[set[str], set[str]]]:
    """The members before and after each committed change."""
    return pairwise(map(set, [world.roster["server"], *history(world).committed.configurations]))


FINDINGS = Findings(
    observe=observe,
    gauges={**make_gauges("log_repair", "snapshot"), "servers_added": count_added, "servers_removed": count_removed},
)
