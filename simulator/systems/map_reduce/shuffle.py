"""The shuffle, on the reducer's worker: poll for completed map tasks and fetch their partitions from several workers in parallel."""

from __future__ import annotations

from simulator.engine.clock import S, ns_from_s
from simulator.engine.words import N_
from simulator.engine.world import World
from simulator.parts.run_totals import count
from simulator.systems.map_reduce import data_flow, phases
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.messages import Copied, Fetch, FetchFailed, GetMapOutputs, MapOutput, MapOutputs, Pieces, PiecesComing
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.task_attempt import COPY, REDUCING, PendingFetch, StoredOutput, TaskAttempt
from simulator.systems.map_reduce.worker_state import WorkerState

PENALTY_NS = 10 * S
"""The delay before retrying a worker that lacked the requested output (Hadoop, ShuffleSchedulerImpl: initially 10 s)."""


def has_fetched(attempt: TaskAttempt, number: int) -> bool:
    """Whether the reducer has fetched its partition from this map task."""
    return bool(attempt.shuffle.fetched >> number & 1)


def poll_map_outputs(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Poll the master for newly completed map tasks."""
    phases.send_request(worker, attempt, worker.master, GetMapOutputs(attempt.id, attempt.shuffle.seen))


def advance(attempt: TaskAttempt, m: MapOutputs) -> bool:
    """Advance past the outputs in `m` if they directly follow those already seen, and return whether they do."""
    if attempt.phase != COPY or m.first != attempt.shuffle.seen:
        return False
    attempt.shuffle.seen = m.until
    return True


def on_map_outputs(worker: WorkerState, attempt: TaskAttempt, m: MapOutputs) -> None:
    """Start fetching newly completed map outputs, and poll again."""
    if not advance(attempt, m):
        return
    for output in m.outputs:
        queue_fetch(worker, attempt, output)
    poll_map_outputs(worker, attempt)
    fetch(worker, attempt)


def queue_fetch(worker: WorkerState, attempt: TaskAttempt, output: MapOutput) -> None:
    """Queue a map output for fetching. A re-executed map task is fetched once, from its latest location."""
    shuffle, number = attempt.shuffle, output.map
    if has_fetched(attempt, number) and not worker.lacks("takes_both_attempts"):
        return
    before = shuffle.locations.get(number)
    if before is not None and before.worker != output.worker:
        shuffle.queued.get(before.worker, {}).pop(number, None)
        pending = shuffle.fetching.get(before.worker)
        if pending is not None:
            left = tuple(other for other in pending.maps if other != number)
            shuffle.fetching[before.worker] = pending._replace(maps=left)
            if not left:
                del shuffle.fetching[before.worker]
    shuffle.locations[number] = output
    shuffle.queued.setdefault(output.worker, {})[number] = None


def fetch(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Start fetches, up to the limit of parallel copies."""
    shuffle = attempt.shuffle
    for source in list(shuffle.queued):
        if len(shuffle.fetching) >= worker.options.shuffle.parallel_copies:
            return
        if source in shuffle.fetching:
            continue
        maps = tuple(shuffle.queued.pop(source))
        if maps:
            await_fetch(worker, attempt, source, tuple.__new__(PendingFetch, (maps, worker.cluster.now_ns, False)))
            worker.send(source, tuple.__new__(Fetch, (attempt.id, attempt.number, maps)))


def await_fetch(worker: WorkerState, attempt: TaskAttempt, source: str, fetching: PendingFetch) -> None:
    """Record a pending fetch and arm its timeout."""
    attempt.shuffle.fetching[source] = fetching
    worker.check_at(deadline_ns(worker, fetching))


def deadline_ns(worker: WorkerState, fetching: PendingFetch) -> int:
    """The time at which the fetch is retried."""
    answer_ns = ns_from_s(worker.options.failures.answer_s)
    return fetching.at_ns + (min(PENALTY_NS, answer_ns) if fetching.failed else answer_ns)


def on_transfer_started(worker: WorkerState, attempt: TaskAttempt, m: PiecesComing, src: str) -> None:
    """Data is flowing: restart the timeout from the expected end of the transfer."""
    pending = attempt.shuffle.fetching.get(src)
    if pending is not None and not pending.failed:
        await_fetch(worker, attempt, src, pending._replace(at_ns=m.until_ns))


def on_partitions(worker: WorkerState, attempt: TaskAttempt, m: Pieces, src: str) -> None:
    """Store the fetched partitions and report missing ones."""
    shuffle = attempt.shuffle
    if attempt.phase != COPY:
        return
    pending = shuffle.fetching.pop(src, None)
    for number, map_attempt, pairs in m.pieces:
        duplicate = has_fetched(attempt, number)
        if duplicate and not worker.lacks("takes_both_attempts"):
            continue
        if pairs:
            shuffle.partitions[(number, map_attempt) if duplicate else number] = pairs
        mark_fetched(attempt, 1 << number)
    count_shuffled(worker, attempt, m.mb)
    missing = m.missing and tuple(number for number in m.missing if not has_fetched(attempt, number))
    if missing and pending is not None:
        await_fetch(worker, attempt, src, PendingFetch(missing, worker.cluster.now_ns, failed=True))
        report_failures(worker, attempt, missing)
    fetch(worker, attempt)
    reduce_if_complete(worker, attempt)


def mark_fetched(attempt: TaskAttempt, mask: int) -> None:
    """Mark the map tasks in the bit mask as fetched."""
    attempt.shuffle.count += (mask & ~attempt.shuffle.fetched).bit_count()
    attempt.shuffle.fetched |= mask


def count_shuffled(worker: WorkerState, attempt: TaskAttempt, mb: float) -> None:
    """Add to the amount of data shuffled."""
    attempt.shuffle.mb += mb
    worker.copied_mb = round(worker.copied_mb + mb, 3)
    count(worker, "copied_mb", mb)


def report_failures(worker: WorkerState, attempt: TaskAttempt, maps: tuple[int, ...]) -> None:
    """Report fetch failures to the master, which applies rule 6."""
    data_flow.record_fetch_failure(worker, attempt, maps)
    worker.note(
        N_("cannot fetch the input of {attempt} from {worker}"), attempt=attempt.id, worker=attempt.shuffle.locations[maps[0]].worker
    )
    worker.send(worker.master, FetchFailed(attempt.id, tuple(attempt.shuffle.locations[number].attempt for number in maps)))


def check_timeouts(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Report and retry fetches that have timed out."""
    now, shuffle = worker.cluster.now_ns, attempt.shuffle
    for source, pending in list(shuffle.fetching.items()):
        if now < deadline_ns(worker, pending):
            worker.check_at(deadline_ns(worker, pending))
            continue
        await_fetch(worker, attempt, source, PendingFetch(pending.maps, now))
        if not pending.failed:
            report_failures(worker, attempt, pending.maps)
        worker.send(source, Fetch(attempt.id, attempt.number, pending.maps))


def reduce_if_complete(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Rule 3: once the partitions of all map tasks have been fetched, merge them and reduce."""
    shuffle, config = attempt.shuffle, worker.options
    phases.update_view(worker, attempt)
    data_flow.record_fetched(worker, attempt)
    if shuffle.count < config.splits or attempt.phase != COPY:
        return
    attempt.request = None
    shuffle.fetching.clear()
    job_plan = plan(worker.cluster)
    worker.send(worker.master, Copied(attempt.id))
    records = sum(map(len, shuffle.partitions.values()))
    share = records / job_plan.pairs if job_plan.has_records and job_plan.pairs else job_plan.shares[attempt.number]
    phases.start(worker, attempt, REDUCING, shuffle.mb, 0, job_plan.reduce_ns(attempt.number) * share * config.splits)


def partition_mb(world: World[Config], stored: StoredOutput, part: int) -> float:
    """The size of the partition for reducer `part`."""
    if stored.partitions is None:
        return stored.output.mb * plan(world).shares[part]
    return stored.output.mb * len(stored.partitions[part]) / stored.output.records if stored.output.records else 0.0
