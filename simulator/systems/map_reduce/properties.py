"""Invariants and coverage checks of MapReduce."""

from simulator.engine.properties import Breach, always, list_properties, sometimes
from simulator.engine.words import N_
from simulator.engine.world import World, node_as
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.file_system import FileSystem
from simulator.systems.map_reduce.jobs import Pair
from simulator.systems.map_reduce.master import Master
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.rules import needs_map_output
from simulator.systems.map_reduce.worker import Worker


@always(N_("Correct output: every output file matches the result of a sequential run."), watch=("changed",))
def output_as_in_sequence(world: World[Config]) -> Breach | None:
    file_system = node_as(world, FileSystem)
    if file_system.changed is None:
        return None
    part, attempt, _count = file_system.changed
    actual, expected = file_system.store.output.get(part, ()), plan(world).result[part]
    for pair, other in zip((*actual, None), (*expected, None), strict=False):
        if pair != other:
            return Breach(
                N_("Output file {part}, written by {attempt}, contains {found} instead of {wanted}."),
                part=part,
                attempt=attempt,
                found=_format_pair(pair),
                wanted=_format_pair(other),
            )
    return None


def _format_pair(pair: Pair | None) -> str:
    """Format a pair for display; "-" for None."""
    return "-" if pair is None else f"{pair[0]}: {', '.join(map(str, pair[1])) if isinstance(pair[1], tuple) else pair[1]}"


@always(N_("Single commit: each output file is written only once."), watch=("changed",))
def each_part_once(world: World[Config]) -> Breach | None:
    file_system = node_as(world, FileSystem)
    if file_system.changed is None:
        return None
    part, attempt, _count = file_system.changed
    first = world.ghost.setdefault("written", {}).setdefault((file_system.store.job, part), attempt)
    if first == attempt:
        return None
    return Breach(N_("{second} writes output file {part}, which {first} has already written."), first=first, second=attempt, part=part)


@always(
    N_(
        "Re-execution: once the master declares a worker lost, its map tasks whose output a reducer still needs no longer count "
        "as complete."
    ),
    watch=("lost", "maps_done"),
)
def lost_output_is_made_again(world: World[Config]) -> Breach | None:
    master = node_as(world, Master)
    if not master.active or not master.lost:
        return None
    gone = [task.output for id in master.lost for task in master.job.hosts[id].maps.values() if task.output is not None]
    if gone and any(needs_map_output(task) for task in master.job.reduces):
        return Breach(
            N_("{master} is waiting for the output of map task {map}, which was lost with {worker}."),
            master=master.id,
            map=gone[0].map,
            worker=gone[0].worker,
        )
    return None


@always(N_("No duplicate input: a reducer merges one partition from each map task."), watch=("_merged",))
def one_piece_of_each_map(world: World[Config]) -> Breach | None:
    merged = node_as(world, Worker)._merged
    if merged is None:
        return None
    attempt, partitions = merged
    duplicate = next((partition for partition in partitions if isinstance(partition, tuple)), None)
    return (
        None if duplicate is None else Breach(N_("{attempt} merges two partitions from map task {map}."), attempt=attempt, map=duplicate[0])
    )


@sometimes(N_("The job completes."), watch=("phase",))
def job_is_done(world: World[Config]) -> bool:
    return isinstance(world.node, Master) and world.node.phase == "done"


@sometimes(N_("A speculative attempt finishes before the original."), watch=("_tally",))
def a_copy_wins(world: World[Config]) -> bool:
    return "won" in node_as(world, Master)._tally


@sometimes(N_("A completed map task is rescheduled."), watch=("_tally",))
def a_map_runs_again(world: World[Config]) -> bool:
    return "again" in node_as(world, Master)._tally


@sometimes(N_("A reducer fetches input while map tasks are still running."), watch=("copied_mb",))
def copies_while_maps_run(world: World[Config]) -> bool:
    return any(master.active and master.phase == "map" for master in world.of(Master))


@sometimes(N_("A map task reads its split from another worker."), watch=("_tally",))
def a_split_travels(world: World[Config]) -> bool:
    return "rack" in node_as(world, Master)._tally or "remote" in node_as(world, Master)._tally


@sometimes(N_("A second master takes over the job."), watch=("epoch",))
def a_second_master(world: World[Config]) -> bool:
    return isinstance(world.node, Master) and world.node.active and world.node.epoch > world.node.number


PROPERTIES = list_properties(globals())
