"""MapReduce: a master assigns map and reduce tasks to workers, and re-executes the work lost with a worker.

J. Dean, S. Ghemawat, MapReduce: simplified data processing on large clusters, OSDI 2004; Apache Hadoop, MapReduce.

1. client.py submits a job (jobs.py), whose input plan.py splits.
2. master.py tracks tasks, attempts and workers (state.py). rules.py makes the scheduling decisions without modifying that state, and
   attempts.py applies them.
3. worker.py runs attempts (task_attempt.py), timed by phases.py. Map tasks read their splits (reading.py), and reducers fetch map output
   (shuffle.py, or batched_shuffle.py for large jobs) from other workers' disks (serving.py).
4. file_system.py holds the output and elects the master. output.py checks the output against a sequential run, and data_flow.py samples
   records for display.

These modules are functions of a node's fields (master_state.py, worker_state.py).
Heartbeats (heartbeats.py) without news are computed instead of sent (elision.py), which must not change the history.
"""

from simulator.engine.action import Param, node_action
from simulator.engine.actor import Node
from simulator.engine.clock import S
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.forced_writes import unused_writeback
from simulator.systems.map_reduce.batched_shuffle import MAX_PARTITIONS
from simulator.systems.map_reduce.client import Client
from simulator.systems.map_reduce.comparison import CLIENT_MEASURES
from simulator.systems.map_reduce.config import PLANTED_BUGS, Config
from simulator.systems.map_reduce.costs import costs
from simulator.systems.map_reduce.elision import resume_before_action
from simulator.systems.map_reduce.file_system import FileSystem
from simulator.systems.map_reduce.findings import FINDINGS
from simulator.systems.map_reduce.master import Master
from simulator.systems.map_reduce.measures import GAUGES, MEASURES, job_output, metrics
from simulator.systems.map_reduce.messages import MESSAGES
from simulator.systems.map_reduce.properties import PROPERTIES
from simulator.systems.map_reduce.story import STORY
from simulator.systems.map_reduce.suspects import list_suspects
from simulator.systems.map_reduce.worker import Worker

ACTIONS = (
    node_action(
        "pace",
        N_("Change speed"),
        "worker",
        N_("set the slowdown factor of {target} to {factor}"),
        Param("factor", N_("Slowdown factor"), 5.0, 0.01, 1000.0),
        shortcut="v",
    ),
    node_action(
        "ail",
        N_("Make its tasks fail or hang"),
        "worker",
        N_("set the task behaviour on {target} to: {how}"),
        Param("how", N_("Task behaviour"), "fail", choices=("fail", "hang", "work")),
        shortcut="f",
    ),
    node_action("submit", N_("Run the job again"), "client", N_("{target} submitted job {job}"), shortcut="j"),
)


def estimate(config: Config, duration_ns: int, _inputs: object) -> float:
    """Estimate the number of events in a run without faults."""
    partitions = min(config.splits * config.reducers, 2 * MAX_PARTITIONS)
    beats = config.workers * duration_ns / S / config.failures.heartbeat_s if config.failures.heartbeats == "single" else 0
    return config.jobs * (11 * config.splits + 24 * config.reducers + 5 * config.workers + 4 * partitions) + duration_ns / S + 3 * beats


@actors(
    title=N_("MapReduce"),
    summary=N_(
        "A job is split into many small tasks. See the cost of a slow disk, a lost worker or a skewed key, and why the result "
        "stays correct."
    ),
    config=Config,
    actions=ACTIONS,
    estimate=estimate,
    costs=costs,
    roles={"client": N_("Client"), "master": N_("Master"), "file_system": N_("Shared file system"), "worker": N_("Worker")},
    sources=(
        "J. Dean, S. Ghemawat, MapReduce: simplified data processing on large clusters, OSDI 2004",
        "Apache Hadoop, MapReduce: mapred-default.xml, JobImpl, DefaultSpeculator, ShuffleSchedulerImpl",
        "A. Lincoln, Gettysburg Address, 19 November 1863, Bliss copy (public domain)",
    ),
    modelled=(
        N_(
            "Real jobs on real records: map, combine, partition with Hadoop's hash function, sort and reduce. The output is checked "
            "against a sequential run."
        ),
        N_(
            "Data locality: splits are placed on workers like HDFS blocks. A map task is scheduled node-local if possible, then "
            "rack-local, then anywhere."
        ),
        N_("Sort buffer spills, and reducers that fetch from several workers in parallel while map tasks are still running."),
        N_(
            "Output commit: each reduce attempt writes a temporary file, and the first attempt to finish renames its file to the final "
            "output file."
        ),
        N_(
            "Lost workers, whose completed map tasks are re-executed; fetch failures; tasks that fail, hang or crash on a bad record; "
            "worker blacklisting."
        ),
        N_("Speculative execution of stragglers, as in Hadoop's speculator."),
        N_("Master failure: either the job is aborted, or a new master resumes it from the completed tasks."),
        N_("A slow disk delays every task that reads from it: local map tasks, remote map tasks and reducers."),
    ),
    left_out=(
        N_("Transfers do not contend for network or disk bandwidth, and each task has a dedicated share of its worker's resources."),
        N_(
            "The shared file system is a single node that represents a whole cluster. Input stored on a crashed worker is read from "
            "another replica and is never lost."
        ),
        N_("Hadoop's ResourceManager is not modelled: the masters monitor each other instead, and each has a list of all workers."),
        N_("Map and reduce tasks have separate slots, as in Hadoop 1. Containers and multi-job queues are not modelled."),
        N_(
            "Heartbeats that carry no new information are not simulated as messages; only their timing is calculated. The same applies "
            "to shuffle fetches in jobs with more than 20,000 map output partitions."
        ),
        N_("Heartbeats on a healthy link have no jitter: their delay is sampled once per link."),
        N_(
            "Clock skew and drift affect a node's timers but not its timestamps: progress reports and inactivity are measured on the "
            "simulator's global clock."
        ),
        N_("Delay scheduling, compression, and records that span a split boundary."),
    ),
    messages=MESSAGES,
    story=STORY,
    timers=(
        "again",
        "patience",
        "next",
        "charge",
        "alive",
        "succession",
        "watch",
        "assign",
        "look",
        "heartbeat",
        "mapped",
        "reduced",
        "read",
        "sent",
        "together",
        "report",
        "check",
    ),
    properties=PROPERTIES,
    planted_bugs=PLANTED_BUGS,
    findings=FINDINGS,
    ignored_settings=unused_writeback(),
    status=("phase", "outcome"),
    committed=(),
    cards={
        "client": ("job", "outcome"),
        "master": ("phase", "maps_done", "reduces_done"),
        "file_system": ("parts", "writing", "epoch"),
        "worker": ("running", "outputs", "copied_mb"),
    },
    gauges=GAUGES,
    metrics=metrics,
    output=job_output,
    client_measures=CLIENT_MEASURES,
    suspects=list_suspects,
    measures=MEASURES,
    experiment_metrics=("job_s", "map_s", "copies", "again", "copied_mb"),
    default_axes={"backups.on": (False, True), "slow_workers": (0, 1, 2)},
    joins={"worker": Worker},
    disturbed=resume_before_action,
    unjudged=N_(
        "Clients submit jobs; they do not read or write keys, so consistency models do not apply. The output is checked against "
        "a sequential run."
    ),
    check_nodes=False,
    plain_values=True,
)
def cast(config: Config) -> dict[str, type[Node]]:
    """The client, the active and standby masters, the shared file system and the workers."""
    roles = ((Client, 1), (Master, min(2, config.failures.masters)), (FileSystem, 1), (Worker, config.workers))
    return {f"{role.role}-{number}": role for role, count in roles for number in range(count)}
