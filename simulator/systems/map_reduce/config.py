"""Options of a MapReduce cluster and its job, with the source of each default."""

from typing import Annotated, Literal

from pydantic import Field, model_validator

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.parts.options import (
    ActorConfig,
    ConstantDelay,
    ExponentialDelay,
    MixedDelay,
    Option,
    UniformDelay,
    option_group,
    quantity,
)

PAPER = "Dean, Ghemawat, MapReduce, OSDI 2004"
XML = "mapred-default.xml, "
SPECULATOR = "Hadoop, DefaultSpeculator"
DAY_MS = 86_400_000
REPORT_SHARE = 0.01
"""The progress report interval as a share of the task timeout (Hadoop, MRJobConfUtil)."""

PLANTED_BUGS = {
    "map_output_survives": N_("Completed map tasks of a lost worker are not re-executed, although their output was on that worker's disk."),
    "output_is_not_renamed": N_(
        "A reducer writes directly to the final output file instead of a temporary file that is renamed on commit."
    ),
    "takes_both_attempts": N_("A reducer does not deduplicate its input by map task: if a map task ran twice, it merges both outputs."),
    "averages_averages": N_(
        "In the job that computes a mean, the combiner emits a partial mean without the count of values, so the "
        "reducer cannot weight it correctly."
    ),
    "hash_differs_by_worker": N_("Each worker hashes keys differently, as happens in languages with randomised hash seeds."),
}


class ConstantWork(ConstantDelay, title=N_("Constant")):
    __doc__ = N_("Every task takes the same time.")

    delay_ms: float = quantity(4000.0, N_("Time"), "ms", ge=0, le=DAY_MS)


class UniformWork(UniformDelay, title=N_("Uniform")):
    __doc__ = N_("Uniformly distributed between a minimum and a maximum.")

    minimum_ms: float = quantity(2000.0, N_("Minimum"), "ms", ge=0, le=DAY_MS)
    maximum_ms: float = quantity(6000.0, N_("Maximum"), "ms", ge=0, le=DAY_MS)


class ExponentialWork(ExponentialDelay, title=N_("Exponential")):
    __doc__ = N_(
        "Each task takes a fixed minimum time plus an exponentially distributed extra time, so a few tasks are slow. The mean "
        "you set includes both parts."
    )

    minimum_ms: float = quantity(2000.0, N_("Minimum"), "ms", ge=0, le=DAY_MS)
    mean_ms: float = quantity(4000.0, N_("Mean"), "ms", ge=0, le=DAY_MS)


class MixedWork(MixedDelay, title=N_("Pareto or exponential")):
    __doc__ = N_("Most task times follow a Pareto distribution; the rest follow an exponential distribution.")

    share: float = quantity(0.9, N_("Pareto mixture weight"), ge=0, le=1)
    minimum_ms: float = quantity(3000.0, N_("Pareto scale (minimum)"), "ms", ge=0, le=DAY_MS)
    shape: float = quantity(3.0, N_("Pareto shape"), ge=0.01, le=1000)
    rate_per_ms: float = quantity(0.0002, N_("Exponential rate"), "1/ms", ge=1e-9, le=1e6)


Work = Annotated[ConstantWork | UniformWork | ExponentialWork | MixedWork, Field(discriminator="law")]


class GettysburgAddress(Option, title=N_("The Gettysburg Address")):
    __doc__ = N_("Abraham Lincoln's speech of 1863, line by line.")

    name: Literal["gettysburg"] = "gettysburg"


class OwnText(Option, title=N_("Custom text")):
    __doc__ = N_("Each line is a record.")

    name: Literal["own"] = "own"
    text: str = quantity("1 2 3\n10", N_("Text"), max_length=20_000)


class DrawnKeys(Option, title=N_("Random numbers")):
    __doc__ = N_("Each record is a positive integer from a Zipf distribution, so small numbers are the most frequent.")

    name: Literal["drawn"] = "drawn"
    keys: int = quantity(1000, N_("Largest number"), ge=1, le=100_000)
    exponent: float = quantity(
        1.0,
        N_("Exponent"),
        ge=0,
        le=5,
        about=N_("The probability of the number i is proportional to 1 / i^s, where s is this exponent. 0: uniform distribution."),
    )
    records: int = quantity(1000, N_("Records per split"), ge=1, le=100_000)


class DrawnWords(Option, title=N_("Random words")):
    __doc__ = N_("Each record is one of 100 common English words, from a Zipf distribution. “the” is the most frequent.")

    name: Literal["words"] = "words"
    exponent: float = quantity(
        1.0,
        N_("Exponent"),
        ge=0,
        le=5,
        about=N_("The probability of the word of rank i is proportional to 1 / i^s, where s is this exponent. 0: uniform distribution."),
    )
    records: int = quantity(1000, N_("Records per split"), ge=1, le=100_000)


class NoRecords(Option, title=N_("Sizes only")):
    __doc__ = N_("Simulates task times and data transfers without actual records. Use it for large clusters.")

    name: Literal["sizes"] = "sizes"


Drawn = DrawnKeys | DrawnWords
Input = Annotated[GettysburgAddress | OwnText | DrawnWords | DrawnKeys | NoRecords, Field(discriminator="name")]


class Backups(Option, title=N_("Speculative attempts")):
    __doc__ = N_("Speculative execution: a straggler gets a second attempt on another worker, and the first attempt to finish wins.")

    on: bool = quantity(True, N_("Enable speculative execution"), source=XML + "mapreduce.map.speculative: true")
    report_s: float | None = quantity(
        3.0,
        N_("Progress report interval"),
        "s",
        ge=0,
        le=3600,
        source=N_("Older versions of Hadoop, Task: every 3 s"),
        about=N_(
            "A task's duration cannot be estimated until its first progress report. Empty: the interval is 1 % of the task timeout "
            "(6 s with the default timeout), as in current Hadoop."
        ),
    )
    every_s: float = quantity(
        1.0,
        N_("Straggler check interval"),
        "s",
        when="on",
        ge=0,
        le=3600,
        source=SPECULATOR + ": 1 s",
        about=N_("0: check whenever the job's state changes."),
    )
    pause_s: float = quantity(15.0, N_("Cooldown after speculating"), "s", when="on", ge=0, le=3600, source=SPECULATOR + ": 15 s")
    at_least: int = quantity(10, N_("Limit on speculative attempts"), when="on", ge=0, le=100_000, source=SPECULATOR + ": 10")
    share_of_all: float = quantity(
        0.01, N_("Or, if higher, this fraction of all tasks"), ge=0, le=1, source=SPECULATOR + ": 0.01", when="on"
    )
    share_of_running: float = quantity(
        0.1, N_("Or, if higher, this fraction of running tasks"), ge=0, le=1, source=SPECULATOR + ": 0.1", when="on"
    )


class Shuffle(Option, title=N_("Shuffle")):
    __doc__ = N_("How map output is transferred to the reducers.")

    slow_start: float = quantity(
        0.05,
        N_("Reducer slow start"),
        ge=0,
        le=1,
        source=XML + "mapreduce.job.reduce.slowstart.completedmaps: 0.05",
        about=N_("The fraction of map tasks that must complete before reducers start."),
    )
    parallel_copies: int = quantity(
        5, N_("Parallel fetches per reducer"), ge=1, le=1000, source=XML + "mapreduce.reduce.shuffle.parallelcopies: 5"
    )
    buffer_mb: float = quantity(100.0, N_("Sort buffer"), "MB", ge=0.001, le=1_000_000, source=XML + "mapreduce.task.io.sort.mb: 100")
    spill_share: float = quantity(
        0.8,
        N_("Spill threshold"),
        gt=0,
        le=1,
        source=XML + "mapreduce.map.sort.spill.percent: 0.80",
        about=N_(
            "A map task whose output exceeds this fraction of the buffer spills to disk, then reads the spill files back and merges them."
        ),
    )


class Failures(Option, title=N_("Failure handling")):
    __doc__ = N_("Timeouts and retry limits.")

    attempts: int = quantity(
        4,
        N_("Max attempts per task"),
        ge=1,
        le=100,
        source=XML + "mapreduce.map.maxattempts: 4",
        about=N_("The job fails when this many attempts of a task have failed. Killed and lost attempts do not count."),
    )
    on_a_worker: int = quantity(
        3,
        N_("Worker blacklist threshold"),
        ge=1,
        le=1000,
        source=XML + "mapreduce.job.maxtaskfailures.per.tracker: 3",
        about=N_("A worker is blacklisted after this many task failures in a job."),
    )
    skip_records: bool = quantity(
        False,
        N_("Skip bad records"),
        when="/crashing_record",
        source=PAPER + ", 4.6",
        about=N_("After two attempts crash on the same record, the next attempt skips it."),
    )
    silent_task_s: float = quantity(
        600.0, N_("Task inactivity timeout"), "s", ge=0.001, le=DAY_MS, source=XML + "mapreduce.task.timeout: 600 s"
    )
    lost_worker_s: float = quantity(
        600.0,
        N_("Worker heartbeat timeout"),
        "s",
        ge=0.001,
        le=DAY_MS,
        source="YarnConfiguration, yarn.nm.liveness-monitor.expiry-interval-ms: 600 s",
    )
    heartbeat_s: float = quantity(
        1.0,
        N_("Heartbeat interval"),
        "s",
        ge=0.001,
        le=3600,
        source="yarn-default.xml, yarn.resourcemanager.nodemanagers.heartbeat-interval-ms: 1 s",
    )
    heartbeats: Literal["single", "aggregated"] = quantity(
        "aggregated",
        N_("Heartbeat simulation"),
        labels={"single": N_("Individual messages"), "aggregated": N_("Computed when nothing has changed")},
        about=N_(
            "With computed heartbeats, a worker that has nothing to report sends no message, and the master calculates when each "
            "heartbeat would have arrived. This gives the same result with fewer simulated messages."
        ),
    )
    answer_s: float = quantity(
        180.0, N_("Read timeout"), "s", ge=0.001, le=DAY_MS, source=XML + "mapreduce.reduce.shuffle.read.timeout: 180 s"
    )
    fetches: int = quantity(
        3,
        N_("Fetch failures needed to re-execute a map task"),
        ge=1,
        le=1000,
        source=N_("Hadoop, JobImpl: 3"),
        about=N_("How many times reducers must report that they cannot fetch a map task's output before the task is re-executed."),
    )
    fetching_share: float = quantity(
        0.5, N_("Min fraction of reducers reporting a fetch failure"), ge=0, le=1, source=N_("Hadoop, JobImpl: 0.5")
    )
    fetching_counts: Literal["reducers", "reports"] = quantity(
        "reducers",
        N_("Count fetch failures by"),
        labels={"reducers": N_("Distinct reducers"), "reports": N_("Reports, as in Hadoop")},
        about=N_(
            "Hadoop's JobImpl divides the number of fetch failure reports by the number of reducers that are shuffling, so "
            "repeated reports from one reducer can be enough. Counting distinct reducers delays the re-execution."
        ),
    )
    masters: int = quantity(
        2,
        N_("Max master attempts"),
        ge=1,
        le=5,
        source=XML + "mapreduce.am.max-attempts: 2",
        about=N_("1: the job is aborted if the master crashes, as in the MapReduce paper."),
    )
    lost_master_s: float = quantity(
        600.0,
        N_("Master heartbeat timeout"),
        "s",
        ge=0.001,
        le=DAY_MS,
        source="yarn-default.xml, yarn.am.liveness-monitor.expiry-interval-ms: 600 s",
    )


class Config(ActorConfig, title=N_("MapReduce")):
    __doc__ = N_("A job of map and reduce tasks on a cluster of workers, each of which also stores part of the input.")

    job: Literal["word_count", "inverted_index", "sort", "grep", "mean"] = quantity(
        "word_count",
        N_("Job"),
        labels={
            "word_count": N_("Word count"),
            "inverted_index": N_("Inverted index"),
            "sort": N_("Sort"),
            "grep": N_("Search"),
            "mean": N_("Mean"),
        },
        about=N_(
            "Word count: how often each word occurs. Inverted index: the lines in which each word occurs. Sort: all lines in "
            "alphabetical order. Search: the lines that contain the tracked key. Mean: the mean of all numbers, or of word "
            "lengths."
        ),
    )
    input: Input = quantity(GettysburgAddress(), N_("Input"), about=N_("The data that the job reads."))
    splits: int = quantity(12, N_("Splits"), ge=1, le=100_000, about=N_("One map task runs per split."))
    reducers: int = quantity(4, N_("Reducers"), ge=1, le=10_000, about=N_("Each reducer writes one output file."))
    combiner: bool = quantity(
        True, N_("Combiner"), about=N_("Whether a map task aggregates its output by key before the shuffle."), source=PAPER + ", 4.3"
    )
    key: str = quantity("the", N_("Tracked key"), max_length=100, about=N_("The results show this key's hash, reducer and output value."))
    crashing_record: int = quantity(
        0, N_("Bad record"), ge=0, le=1_000_000_000, about=N_("The map function crashes on this record (numbered from 1). 0: none.")
    )
    workers: int = quantity(6, N_("Workers"), ge=1, le=10_000)
    racks: int = quantity(2, N_("Racks"), ge=1, le=1000)
    map_slots: int = quantity(1, N_("Map slots per worker"), ge=1, le=100)
    reduce_slots: int = quantity(1, N_("Reduce slots per worker"), ge=1, le=100)
    slow_workers: int = quantity(0, N_("Slow workers"), ge=0, le=10_000, about=N_("The nodes with the lowest numbers are chosen."))
    slowness: float = quantity(5.0, N_("Straggler slowdown factor"), when="slow_workers", ge=1, le=1000)
    map_work: Work = quantity(ConstantWork(), N_("Map compute time"), about=N_("Excludes reading the split and writing the output."))
    reduce_work: Work = quantity(
        ConstantWork(delay_ms=1500.0),
        N_("Reduce compute time"),
        about=N_(
            "The time a reducer takes to process as many records as an average map task outputs. The "
            "time grows in proportion to the number of records."
        ),
    )
    split_mb: float = quantity(64.0, N_("Split size"), "MB", ge=0, le=100_000, source=PAPER + ", 3.1: 16 to 64 MB")
    output_share: float = quantity(
        0.5, N_("Map output ratio"), ge=0, le=100, about=N_("A map task's output size divided by its input size, before the combiner runs.")
    )
    replication: int = quantity(3, N_("Replicas per split"), ge=1, le=10, source="hdfs-default.xml, dfs.replication: 3")
    disk_mb_s: float = quantity(30.0, N_("Worker disk bandwidth"), "MB/s", ge=0.001, le=1_000_000, source=PAPER + ", 3.6: 30 MB/s")
    network_mb_s: float = quantity(125.0, N_("Worker network bandwidth"), "MB/s", ge=0.001, le=1_000_000, source=PAPER + ", 5.1: 1 Gbit/s")
    rack_mb_s: float = quantity(50.0, N_("Cross-rack bandwidth"), "MB/s", ge=0.001, le=1_000_000)
    shuffle: Shuffle = option_group(Shuffle())
    backups: Backups = option_group(Backups())
    failures: Failures = option_group(Failures())
    jobs: int = quantity(1, N_("Jobs"), ge=1, le=1000, about=N_("How many times the client runs the job, one run after another."))
    pause: Work = quantity(
        ExponentialWork(),
        N_("Time between jobs"),
        about=N_("How long the client waits after a job before it submits the next one."),
        when="jobs>1",
    )
    faulty: Literal["none", *PLANTED_BUGS] = quantity(  # type: ignore[valid-type]
        "none", N_("Planted bug"), about=N_("Introduces a bug by removing one rule from the implementation.")
    )

    @property
    def report_ns(self) -> int:
        """The interval between a task's progress reports."""
        return ns_from_s(self.failures.silent_task_s * REPORT_SHARE if self.backups.report_s is None else self.backups.report_s)

    @model_validator(mode="after")
    def _check_slow_workers(self) -> "Config":
        if self.slow_workers > self.workers:
            raise ValueError(N_("The number of slow workers cannot exceed the number of workers."))
        return self
