"""Invariants and coverage checks of MapReduce."""

from typing import Any

from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.rules import lacks_pieces


@always(N_("Correct output: every output file matches the result of a sequential run."), watch=("changed",))
def output_as_in_sequence(world: Any) -> Breach | None:
    if world.node.changed is None:
        return None
    part, attempt, _count = world.node.changed
    found, wanted = world.node.kept.output.get(part, ()), plan(world).result[part]
    if found == wanted:
        return None
    for pair, other in zip((*found, None), (*wanted, None), strict=False):
        if pair != other:
            return Breach(N_("Output file {part}, written by {attempt}, contains {found} instead of {wanted}."), part=part, attempt=attempt,
                          found=_told(pair), wanted=_told(other))
    return None


def _told(pair: tuple[Any, Any] | None) -> str:
    """Format a pair for display; "-" for None."""
    return "-" if pair is None else f"{pair[0]}: {', '.join(map(str, pair[1])) if isinstance(pair[1], tuple) else pair[1]}"


@always(N_("Single commit: each output file is written only once."), watch=("changed",))
def each_part_once(world: Any) -> Breach | None:
    if world.node.changed is None:
        return None
    part, attempt, _count = world.node.changed
    first = world.ghost.setdefault("written", {}).setdefault((world.node.kept.job, part), attempt)
    if first == attempt:
        return None
    return Breach(N_("{second} writes output file {part}, which {first} has already written."), first=first, second=attempt, part=part)


@always(N_("Re-execution: a map task whose output is on a lost worker does not count as complete while a reducer still needs it."),
        watch=("lost", "maps_done"))
def lost_output_is_made_again(world: Any) -> Breach | None:
    master = world.node
    if not master.active or not master.lost:
        return None
    gone = [task for id in master.lost for task in master.job.hosts[id].maps.values()]
    if gone and any(lacks_pieces(task) for task in master.job.reduces):
        return Breach(N_("{master} is waiting for the output of map task {map}, which was lost with {worker}."), master=master.id,
                      map=gone[0].number,
                      worker=gone[0].output.worker)
    return None


@always(N_("No duplicate input: a reducer merges one partition from each map task."), watch=("_merged",))
def one_piece_of_each_map(world: Any) -> Breach | None:
    if world.node._merged is None:
        return None
    attempt, pieces = world.node._merged
    twice = next((piece for piece in pieces if isinstance(piece, tuple)), None)
    return None if twice is None else Breach(N_("{attempt} merges two partitions from map task {map}."), attempt=attempt, map=twice[0])


@sometimes(N_("The job completes."), watch=("phase",))
def job_is_done(world: Any) -> bool:
    return world.node.role == "master" and world.node.phase == "done"


@sometimes(N_("A speculative attempt finishes before the original."), watch=("_tally",))
def a_copy_wins(world: Any) -> bool:
    return "won" in world.node._tally


@sometimes(N_("A completed map task is rescheduled."), watch=("_tally",))
def a_map_runs_again(world: Any) -> bool:
    return "again" in world.node._tally


@sometimes(N_("A reducer fetches input while map tasks are still running."), watch=("copied_mb",))
def copies_while_maps_run(world: Any) -> bool:
    return any(master.active and master.phase == "map" for master in world.of("master"))


@sometimes(N_("A map task reads its split from another worker."), watch=("_tally",))
def a_split_travels(world: Any) -> bool:
    return "rack" in world.node._tally or "remote" in world.node._tally


@sometimes(N_("A second master takes over the job."), watch=("epoch",))
def a_second_master(world: Any) -> bool:
    return world.node.role == "master" and world.node.active and world.node.epoch > world.node.number


PROPERTIES = (output_as_in_sequence, each_part_once, lost_output_is_made_again, one_piece_of_each_map, job_is_done, a_copy_wins,
              a_map_runs_again, copies_while_maps_run, a_split_travels, a_second_master)
