"""Samples of the records at each step of a job, for the picture. They go to the `display` table, which is not part of the digest.

| Key | Value |
|---|---|
| job | the kind and size of the job |
| input/SPLIT | the start of the split, and its number of records |
| crash/SPLIT | the record on which the map function crashed |
| map/SPLIT | the most frequent keys of the map output, and the size of each partition |
| fetch/ATTEMPT/SPLIT | a partition that is in transit to a reduce attempt |
| failure/ATTEMPT/SPLIT | the worker from which a reduce attempt has failed to fetch a partition |
| reduce/ATTEMPT | the map tasks fetched so far, and the values of the most frequent keys |
| output/FILE | the first records of an output file; see output.py |
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from heapq import nsmallest
from math import inf
from typing import TYPE_CHECKING

from simulator.engine.cluster import Cluster
from simulator.engine.display_log import Value
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.jobs import Pair
from simulator.systems.map_reduce.messages import Fetch
from simulator.systems.map_reduce.output import describe, short_key, short_value, weight
from simulator.systems.map_reduce.plan import Partition, plan
from simulator.systems.map_reduce.task_attempt import PartitionKey, TaskAttempt

if TYPE_CHECKING:
    from simulator.systems.map_reduce.worker import Worker

MAX_SPLITS, MAX_REDUCERS = 128, 64
"""Larger jobs are not sampled: their tasks do not fit into the picture."""
SAMPLED_KEYS = 8
SAMPLED_VALUES = 8
SAMPLED_RECORDS = 40


@dataclass(slots=True)
class KeySample:
    """The most frequent keys of the partitions added so far. Each partition is read once."""

    config: Config
    preferred: dict[str, int] = field(default_factory=dict)
    """Among equally frequent keys, those with the lowest number here come first."""
    added: dict[PartitionKey, None] = field(default_factory=dict)
    values: dict[str, list[object]] = field(default_factory=dict)
    weights: dict[str, float] = field(default_factory=dict)
    top: list[str] = field(default_factory=list)

    def add(self, pairs: Iterable[Pair]) -> KeySample:
        """Include these pairs. Weights only grow, so no other key can enter the top."""
        candidates = dict.fromkeys(self.top)
        for key, value in pairs:
            self.values.setdefault(key, []).append(value)
            self.weights[key] = self.weights.get(key, 0) + weight(self.config, value)
            candidates[key] = None
        self.top = nsmallest(SAMPLED_KEYS, candidates, key=lambda key: (-self.weights[key], self.preferred.get(key, inf), key))
        return self

    def groups(self) -> list[Value]:
        """The top keys, each with its first values and its number of records."""
        return [{"key": short_key(key), "values": [short_value(value) for value in self.values[key][:SAMPLED_VALUES]],
                 "records": len(self.values[key])} for key in self.top]


def begin_job(cluster: Cluster[Config], job: int) -> None:
    """Replace the samples of the previous job with the input."""
    config = cluster.options
    if cluster.telling.trace is None or config.input.name == "sizes" or config.splits > MAX_SPLITS or config.reducers > MAX_REDUCERS:
        return
    if cluster.ghost.get("sampled_job") == job:
        return
    cluster.ghost["sampled_job"], cluster.ghost["key_samples"] = job, {}
    cluster.telling.display.clear(cluster.now_ns)
    _put(cluster, "job", {"job": config.job, "combiner": config.combiner, "splits": config.splits, "reducers": config.reducers})
    for split in range(config.splits):
        records = plan(cluster).records(split)
        text = short_key(" ".join(record.text for record in records[:SAMPLED_RECORDS]))
        _put(cluster, f"input/{split}", {"text": text, "records": len(records)})


def record_map(worker: Worker, attempt: TaskAttempt) -> None:
    """Sample the output of a completed map attempt, or the record on which it crashed."""
    if not _is_sampled(worker) or attempt.mapped is None or attempt.crash == 0:
        return
    if attempt.crash > 0:
        text = next(record.text for record in plan(worker.cluster).records(attempt.number) if record.number == attempt.crash)
        _put(worker.cluster, f"crash/{attempt.number}", {"record": attempt.crash, "text": short_key(text)})
        return
    partitions = attempt.mapped.partitions or ()
    groups = KeySample(worker.options, _first_keys(worker, attempt.number)).add(pair for partition in partitions for pair in partition)
    reducers = {key: part for part, partition in enumerate(partitions) for key, _value in partition}
    _put(worker.cluster, f"map/{attempt.number}", {
        "sizes": [len(partition) for partition in partitions], "keys": len(groups.values),
        "groups": [{**group, "reducer": reducers[key]} for key, group in zip(groups.top, groups.groups(), strict=True)]})


def record_transfer(worker: Worker, request: Fetch, from_ns: int, until_ns: int) -> None:
    """Record that `worker` is sending the requested partitions, each with its most frequent key."""
    for split in request.maps if _is_sampled(worker) else ():
        stored = worker.stored_output(split)
        partition: Partition = stored.partitions[request.part] if stored is not None and stored.partitions is not None else ()
        if partition:
            _put(worker.cluster, f"fetch/{request.attempt}/{split}", {
                "source": worker.id, "from_ns": from_ns, "until_ns": until_ns, **KeySample(worker.options).add(partition).groups()[0]})


def record_fetch_failure(worker: Worker, attempt: TaskAttempt, splits: Iterable[int]) -> None:
    """Record that a reduce attempt has failed to fetch these partitions. The failure is shown until they arrive."""
    for split in splits if _is_sampled(worker) else ():
        _put(worker.cluster, f"failure/{attempt.id}/{split}", {"source": attempt.shuffle.locations[split].worker})


def record_fetched(worker: Worker, attempt: TaskAttempt) -> None:
    """Sample the input that a reduce attempt has fetched so far."""
    if not _is_sampled(worker):
        return
    samples: dict[str, KeySample] = worker.cluster.ghost["key_samples"]
    sample, shuffle = samples.setdefault(attempt.id, KeySample(worker.options)), attempt.shuffle
    for source, partition in shuffle.partitions.items():
        if source not in sample.added:
            sample.add(partition).added[source] = None
    splits = [split for split in range(worker.options.splits) if shuffle.fetched >> split & 1]
    for split in splits:
        for kind in ("fetch", "failure"):
            _put(worker.cluster, f"{kind}/{attempt.id}/{split}", None)
    _put(worker.cluster, f"reduce/{attempt.id}", {
        "splits": splits, "records": sum(map(len, shuffle.partitions.values())), "keys": len(sample.values), "groups": sample.groups()})


def record_output(cluster: Cluster[Config], part: int, pairs: tuple[Pair, ...]) -> None:
    """Sample an output file."""
    if "sampled_job" in cluster.ghost:
        _put(cluster, f"output/{part}", describe(plan(cluster), {part: pairs}, SAMPLED_KEYS))


def _first_keys(worker: Worker, split: int) -> dict[str, int]:
    """The keys at the start of a split, numbered in order, so that a reader can find them in its text."""
    job_plan = plan(worker.cluster)
    keys = (key for record in job_plan.records(split)[:SAMPLED_RECORDS] for key, _value in job_plan.job.map(record, worker.options.key))
    return {key: nth for nth, key in enumerate(dict.fromkeys(keys))}


def _is_sampled(worker: Worker) -> bool:
    """Whether the worker's tasks belong to the job that the picture shows."""
    return worker.cluster.ghost.get("sampled_job") == worker.job


def _put(cluster: Cluster[Config], key: str, value: Value | None) -> None:
    cluster.telling.display.put(cluster.now_ns, key, value)
