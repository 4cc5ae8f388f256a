"""The shuffle, on the reducer's worker: poll for completed map tasks and fetch their partitions from several workers in parallel."""

from typing import Any

from simulator.engine.clock import S, ns_from_s
from simulator.engine.words import N_
from simulator.systems.map_reduce.messages import Copied, Fetch, FetchFailed, GetMapOutputs, MapOutput, MapOutputs, Pieces, PiecesComing
from simulator.systems.map_reduce.plan import plan
from simulator.systems.map_reduce.task_attempt import COPY, REDUCES, Errand, Fetching, Held, Worker

PENALTY_NS = 10 * S
"""The delay before retrying a worker that lacked the requested output (Hadoop, ShuffleSchedulerImpl: initially 10 s)."""


def has(errand: Errand, number: int) -> bool:
    """Whether the reducer has fetched its partition from this map task."""
    return bool(errand.copying.have >> number & 1)


def ask_for_maps(worker: Worker, errand: Errand) -> None:
    """Poll the master for newly completed map tasks."""
    worker.ask(errand, worker.master, GetMapOutputs(errand.id, errand.copying.seen))


def is_news(errand: Errand, m: MapOutputs) -> bool:
    """Advance past the outputs in `m` if they directly follow those already seen, and return whether they do."""
    if errand.phase != COPY or m.first != errand.copying.seen:
        return False
    errand.copying.seen = m.until
    return True


def told(worker: Worker, errand: Errand, m: MapOutputs) -> None:
    """Start fetching newly completed map outputs, and poll again."""
    if not is_news(errand, m):
        return
    for output in m.outputs:
        learn(worker, errand, output)
    ask_for_maps(worker, errand)
    fetch(worker, errand)


def learn(worker: Worker, errand: Errand, output: MapOutput) -> None:
    """Queue a map output for fetching. A re-executed map task is fetched once, from its latest location."""
    copying, number = errand.copying, output.map
    if has(errand, number) and not worker.lacks("takes_both_attempts"):
        return
    before = copying.places.get(number)
    if before is not None and before.worker != output.worker:
        copying.wanted.get(before.worker, {}).pop(number, None)
        under_way = copying.fetching.get(before.worker)
        if under_way is not None:
            left = tuple(other for other in under_way.maps if other != number)
            copying.fetching[before.worker] = under_way._replace(maps=left)
            if not left:
                del copying.fetching[before.worker]
    copying.places[number] = output
    copying.wanted.setdefault(output.worker, {})[number] = None


def fetch(worker: Worker, errand: Errand) -> None:
    """Start fetches, up to the limit of parallel copies."""
    copying = errand.copying
    for source in list(copying.wanted):
        if len(copying.fetching) >= worker.options.shuffle.parallel_copies:
            return
        if source in copying.fetching:
            continue
        maps = tuple(copying.wanted.pop(source))
        if maps:
            await_pieces(worker, errand, source, Fetching(maps, worker.cluster.now_ns))
            worker.send(source, Fetch(errand.id, errand.number, maps))


def await_pieces(worker: Worker, errand: Errand, source: str, fetching: Fetching) -> None:
    """Record a pending fetch and arm its timeout."""
    errand.copying.fetching[source] = fetching
    worker.check_at(deadline_ns(worker, fetching))


def deadline_ns(worker: Worker, fetching: Fetching) -> int:
    """The time at which the fetch is retried."""
    answer_ns = ns_from_s(worker.options.failures.answer_s)
    return fetching.at_ns + (min(PENALTY_NS, answer_ns) if fetching.failed else answer_ns)


def coming(worker: Worker, errand: Errand, m: PiecesComing, src: str) -> None:
    """Data is flowing: restart the timeout from the expected end of the transfer."""
    under_way = errand.copying.fetching.get(src)
    if under_way is not None and not under_way.failed:
        await_pieces(worker, errand, src, under_way._replace(at_ns=m.until_ns))


def arrived(worker: Worker, errand: Errand, m: Pieces, src: str) -> None:
    """Store the fetched partitions and report missing ones."""
    copying = errand.copying
    if errand.phase != COPY:
        return
    under_way = copying.fetching.pop(src, None)
    for number, attempt, pairs in m.pieces:
        again = has(errand, number)
        if again and not worker.lacks("takes_both_attempts"):
            continue
        if pairs:
            copying.pieces[(number, attempt) if again else number] = pairs
        take(errand, 1 << number)
    weigh(worker, errand, m.mb)
    missing = tuple(number for number in m.missing if not has(errand, number))
    if missing and under_way is not None:
        await_pieces(worker, errand, src, Fetching(missing, worker.cluster.now_ns, failed=True))
        report(worker, errand, missing)
    fetch(worker, errand)
    go_on(worker, errand)


def take(errand: Errand, mask: int) -> None:
    """Mark the map tasks in the bit mask as fetched."""
    errand.copying.count += (mask & ~errand.copying.have).bit_count()
    errand.copying.have |= mask


def weigh(worker: Worker, errand: Errand, mb: float) -> None:
    """Add to the amount of data shuffled."""
    errand.copying.mb += mb
    worker.copied_mb = round(worker.copied_mb + mb, 3)
    worker.cluster.ghost["copied_mb"] = worker.cluster.ghost.get("copied_mb", 0.0) + mb


def report(worker: Worker, errand: Errand, maps: tuple[int, ...]) -> None:
    """Report fetch failures to the master, which applies rule 6."""
    worker.note(N_("cannot fetch the input of {attempt} from {worker}"), attempt=errand.id, worker=errand.copying.places[maps[0]].worker)
    worker.send(worker.master, FetchFailed(errand.id, tuple(errand.copying.places[number].attempt for number in maps)))


def look_after(worker: Worker, errand: Errand) -> None:
    """Report and retry fetches that have timed out."""
    now, copying = worker.cluster.now_ns, errand.copying
    for source, under_way in list(copying.fetching.items()):
        if now < deadline_ns(worker, under_way):
            worker.check_at(deadline_ns(worker, under_way))
            continue
        await_pieces(worker, errand, source, Fetching(under_way.maps, now))
        if not under_way.failed:
            report(worker, errand, under_way.maps)
        worker.send(source, Fetch(errand.id, errand.number, under_way.maps))


def go_on(worker: Worker, errand: Errand) -> None:
    """Rule 3: once the partitions of all map tasks have been fetched, merge them and reduce."""
    copying, config = errand.copying, worker.options
    worker.show(errand)
    if copying.count < config.splits or errand.phase != COPY:
        return
    errand.asked = None
    copying.fetching.clear()
    known = plan(worker.cluster)
    worker.send(worker.master, Copied(errand.id))
    share = sum(map(len, copying.pieces.values())) / known.pairs if known.has_records and known.pairs else known.shares[errand.number]
    worker.spend(errand, REDUCES, copying.mb, 0, known.reduce_ns(errand.number) * share * config.splits)


def piece_mb(cluster: Any, held: Held, part: int) -> float:
    """The size of the partition for reducer `part`."""
    if held.pieces is None:
        return held.output.mb * plan(cluster).shares[part]
    return held.output.mb * len(held.pieces[part]) / held.output.records if held.output.records else 0.0
