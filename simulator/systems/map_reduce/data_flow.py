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

Most values are logged as functions, so a run whose segments nobody builds does not compute them.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import partial
from heapq import nsmallest
from math import inf

from simulator.engine.cluster import Cluster
from simulator.engine.tracing.display_log import Source, Value
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.jobs import Pair
from simulator.systems.map_reduce.messages import Fetch
from simulator.systems.map_reduce.output import describe, short_key, short_value, weight
from simulator.systems.map_reduce.plan import Partition, Plan, plan
from simulator.systems.map_reduce.task_attempt import PartitionKey, TaskAttempt
from simulator.systems.map_reduce.worker_state import WorkerState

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
        return [
            {
                "key": short_key(key),
                "values": [short_value(value) for value in self.values[key][:SAMPLED_VALUES]],
                "records": len(self.values[key]),
            }
            for key in self.top
        ]


def begin_job(cluster: Cluster[Config], job: int) -> None:
    """Replace the samples of the previous job with the input."""
    config = cluster.options
    if cluster.telling.trace is None or config.input.name == "sizes" or config.splits > MAX_SPLITS or config.reducers > MAX_REDUCERS:
        return
    if cluster.ghost.get("sampled_job") == job:
        return
    cluster.ghost["sampled_job"], cluster.ghost["key_samples"], cluster.ghost["shown_fetches"] = job, {}, {}
    cluster.telling.display.clear(cluster.now_ns)
    _put(cluster, "job", {"job": config.job, "combiner": config.combiner, "splits": config.splits, "reducers": config.reducers})
    for split in range(config.splits):
        _put(cluster, f"input/{split}", partial(_input_sample, plan(cluster), split))


def record_map(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Sample the output of a completed map attempt, or the record on which it crashed."""
    if not _is_sampled(worker) or attempt.mapped is None or attempt.crash == 0:
        return
    if attempt.crash > 0:
        text = next(record.text for record in plan(worker.cluster).records(attempt.number) if record.number == attempt.crash)
        _put(worker.cluster, f"crash/{attempt.number}", {"record": attempt.crash, "text": short_key(text)})
        return
    partitions = attempt.mapped.partitions or ()
    _put(worker.cluster, f"map/{attempt.number}", partial(_map_sample, plan(worker.cluster), attempt.number, partitions))


def record_transfer(worker: WorkerState, request: Fetch, from_ns: int, until_ns: int) -> None:
    """Record that `worker` is sending the requested partitions, each with its most frequent key."""
    for split in request.maps if _is_sampled(worker) else ():
        stored = worker.stored_output(split)
        partition: Partition = stored.partitions[request.part] if stored is not None and stored.partitions is not None else ()
        if partition:
            transfer = {"source": worker.id, "from_ns": from_ns, "until_ns": until_ns}
            _put_until_fetched(worker, "fetch", request.attempt, split, partial(_transfer_sample, worker.options, transfer, partition))


def record_fetch_failure(worker: WorkerState, attempt: TaskAttempt, splits: Iterable[int]) -> None:
    """Record that a reduce attempt has failed to fetch these partitions. The failure is shown until they arrive."""
    for split in splits if _is_sampled(worker) else ():
        _put_until_fetched(worker, "failure", attempt.id, split, {"source": attempt.shuffle.locations[split].worker})


def record_fetched(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Sample the input that a reduce attempt has fetched so far."""
    if not _is_sampled(worker):
        return
    samples: dict[str, KeySample] = worker.cluster.ghost["key_samples"]
    if attempt.id not in samples:
        samples[attempt.id] = KeySample(worker.options)
    shown: dict[int, None] = worker.cluster.ghost["shown_fetches"].get(attempt.id, {})
    shuffle = attempt.shuffle
    for split in sorted(shown):
        if shuffle.fetched >> split & 1:
            del shown[split]
            for kind in ("fetch", "failure"):
                _put(worker.cluster, f"{kind}/{attempt.id}/{split}", None)
    _put(worker.cluster, f"reduce/{attempt.id}", partial(_reduce_sample, samples[attempt.id], shuffle.partitions.copy(), shuffle.fetched))


def record_output(cluster: Cluster[Config], part: int, pairs: tuple[Pair, ...]) -> None:
    """Sample an output file."""
    if "sampled_job" in cluster.ghost:
        _put(cluster, f"output/{part}", partial(describe, plan(cluster), {part: pairs}, SAMPLED_KEYS))


def _input_sample(job_plan: Plan, split: int) -> Value:
    records = job_plan.records(split)
    return {"text": short_key(" ".join(record.text for record in records[:SAMPLED_RECORDS])), "records": len(records)}


def _map_sample(job_plan: Plan, split: int, partitions: tuple[Partition, ...]) -> Value:
    groups = KeySample(job_plan.config, _first_keys(job_plan, split)).add(pair for partition in partitions for pair in partition)
    reducers = {key: part for part, partition in enumerate(partitions) for key, _value in partition}
    return {
        "sizes": [len(partition) for partition in partitions],
        "keys": len(groups.values),
        "groups": [{**group, "reducer": reducers[key]} for key, group in zip(groups.top, groups.groups(), strict=True)],
    }


def _transfer_sample(config: Config, transfer: Value, partition: Partition) -> Value:
    return {**transfer, **KeySample(config).add(partition).groups()[0]}


def _reduce_sample(sample: KeySample, partitions: dict[PartitionKey, Partition], fetched: int) -> Value:
    """The calls for one attempt share `sample`. They come in order of time, so it only has to grow."""
    for source, partition in partitions.items():
        if source not in sample.added:
            sample.add(partition).added[source] = None
    return {
        "splits": [split for split in range(sample.config.splits) if fetched >> split & 1],
        "records": sum(map(len, partitions.values())),
        "keys": len(sample.values),
        "groups": sample.groups(),
    }


def _first_keys(job_plan: Plan, split: int) -> dict[str, int]:
    """The keys at the start of a split, numbered in order, so that a reader can find them in its text."""
    keys = (key for record in job_plan.records(split)[:SAMPLED_RECORDS] for key, _value in job_plan.job.map(record, job_plan.config.key))
    return {key: nth for nth, key in enumerate(dict.fromkeys(keys))}


def _put_until_fetched(worker: WorkerState, kind: str, attempt: str, split: int, value: Source) -> None:
    worker.cluster.ghost["shown_fetches"].setdefault(attempt, {})[split] = None
    _put(worker.cluster, f"{kind}/{attempt}/{split}", value)


def _is_sampled(worker: WorkerState) -> bool:
    """Whether the worker's tasks belong to the job that the picture shows."""
    return worker.cluster.telling.display.wanted and worker.cluster.ghost.get("sampled_job") == worker.job


def _put(cluster: Cluster[Config], key: str, value: Source | None) -> None:
    cluster.telling.display.put(cluster.now_ns, key, value)
