"""MapReduce: a master hands out map and reduce tasks to workers, and runs again what is lost with them.

J. Dean, S. Ghemawat, MapReduce: simplified data processing on large clusters, OSDI 2004; Apache Hadoop, MapReduce.

rules       what the master decides, a function for each rule        state     what it knows: tasks, attempts, workers
attempts    tasks from being handed out to being done                master    all of it in one node
errand      what a worker knows of an attempt                        copying   how reducers get their pieces
worker      maps, reducers, and the input that lies there            quiet, together   what need not be sent one by one
heartbeats  a worker's periodic messages                             reading, serving   splits and pieces between workers
jobs, plan  real jobs over real records, and what they must give     file_system   the output, and who is in charge
"""

from typing import Any

from simulator.engine.action import ActionSpec, Param
from simulator.engine.actor import Node
from simulator.engine.clock import S
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.systems.map_reduce.client import Client
from simulator.systems.map_reduce.config import TWINS, Config
from simulator.systems.map_reduce.costs import costs
from simulator.systems.map_reduce.file_system import FileSystem
from simulator.systems.map_reduce.master import Master
from simulator.systems.map_reduce.measures import GAUGES, MEASURES, metrics
from simulator.systems.map_reduce.messages import MESSAGES
from simulator.systems.map_reduce.properties import PROPERTIES
from simulator.systems.map_reduce.quiet import wake_all
from simulator.systems.map_reduce.story import STORY
from simulator.systems.map_reduce.together import PIECES
from simulator.systems.map_reduce.worker import Worker

_UP = ("up",)
_NOT_UP = N_("{target} is {state}: it can do nothing.")

ACTIONS = (
    ActionSpec("pace", N_("Change its speed"), "worker", _UP, _NOT_UP, (Param("factor", N_("Times as long as usual"), 5.0, 0.01, 1000.0),),
               "v",
               N_("{target} now needs {factor} times as long")),
    ActionSpec("ail", N_("Have its tasks fail or hang"), "worker", _UP, _NOT_UP,
               (Param("how", N_("They"), "fail", choices=("fail", "hang", "work")),), "f",
               N_("from now on, tasks on {target}: {how}")),
    ActionSpec("submit", N_("Run the job again"), "client", _UP, _NOT_UP, (), "j", N_("{target} wants job {job} run")),
)


def estimate(config: Any, duration_ns: int, _inputs: dict[str, Any]) -> float:
    """Events of a job in which nothing fails."""
    pieces = min(config.splits * config.reducers, 2 * PIECES)
    beats = config.workers * duration_ns / S / config.failures.heartbeat_s if config.failures.heartbeats == "single" else 0
    return config.jobs * (11 * config.splits + 24 * config.reducers + 5 * config.workers + 4 * pieces) + duration_ns / S + 3 * beats


@actors(
    title=N_("MapReduce"),
    summary=N_("A job is cut into many small tasks. See what one slow disk, a lost worker or an uneven key costs, and why the result "
               "stays right."),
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
        N_("Real jobs over real records: map, combiner, partition by Hadoop's hash, sort and reduce; the output is compared with that of "
           "a sequential run."),
        N_("Splits on the workers as HDFS places blocks; a map goes to a worker that holds its split, else to one in the same rack, else "
           "to any."),
        N_("Spills of the sort buffer, reducers that copy from several workers at a time while maps still run."),
        N_("Output under a name of its own, which the first attempt that is done may rename."),
        N_("Lost workers, whose finished maps run again; reducers that cannot fetch; tasks that fail, hang or crash at a record; workers "
           "that are avoided."),
        N_("Backup copies of tasks that would end late, as Hadoop's speculator starts them."),
        N_("A master that dies: the job is given up, or another master goes on with what is finished."),
        N_("A slow disk delays whoever reads from it: its own maps, those of others, and reducers."),
    ),
    left_out=(
        N_("Transfers do not compete for a network or a disk, and each task has its share of its worker to itself."),
        N_("The shared file system is one node that stands for many. Input on a crashed worker is read from another replica, and never "
           "lost."),
        N_("Hadoop's resource manager: here the masters watch each other, and they know all workers."),
        N_("Maps and reducers have slots of their own, as in the first Hadoop; containers and queues of several jobs are left out."),
        N_("Heartbeats that bring no news are computed, and in jobs with more than 20,000 pieces so are the copies of reducers."),
        N_("Heartbeats on a healthy link have no jitter: their delay is drawn once for each link."),
        N_("Clock skew and drift move a node's timers, but not its timestamps: progress reports and silences are measured in true time."),
        N_("Delay scheduling, compression, and records that are cut in two by the end of a split."),
    ),
    messages=MESSAGES,
    story=STORY,
    timers=("again", "patience", "next", "charge", "alive", "succession", "watch", "assign", "look", "heartbeat", "mapped", "reduced",
            "read", "sent", "together", "report", "check"),
    properties=PROPERTIES,
    twins=TWINS,
    status=("phase", "outcome"),
    committed=(),
    cards={"client": ("job", "outcome"), "master": ("phase", "maps_done", "reduces_done"), "file_system": ("parts", "writing", "epoch"),
           "worker": ("running", "outputs", "copied_mb")},
    gauges=GAUGES,
    metrics=metrics,
    measures=MEASURES,
    experiment_metrics=("job_s", "map_s", "copies", "again", "copied_mb"),
    default_axes={"backups.on": (False, True), "slow_workers": (0, 1, 2)},
    joins={"worker": Worker},
    disturbed=wake_all,
    unjudged=N_("Clients ask for jobs, not for values of keys. The output is compared with that of a sequential run; consistency models "
                "do not apply."),
    check_nodes=False,
)
def cast(config: Config) -> dict[str, type[Node]]:
    """The client, the masters of which one is in charge, the shared file system, the workers."""
    roles = ((Client, 1), (Master, min(2, config.failures.masters)), (FileSystem, 1), (Worker, config.workers))
    return {f"{role.role}-{number}": role for role, count in roles for number in range(count)}
