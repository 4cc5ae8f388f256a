"""Apache Kafka 4: partitioned logs replicated across brokers, with a KRaft controller quorum that elects the partition leaders.

bootstrap.py builds an established cluster from config.py. A producer (clients/) sends batches to a partition's leader (broker/), which
appends them to its log (records.py). Followers and consumers (groups/) both fetch through fetchers.py, and the followers' progress
advances the high watermark. The active controller (controller/) changes leaders and the ISR by the rules in metadata.py.

history.py keeps a global view that no node has, for properties.py and measures.py. deliveries.py compares the producers' responses with
the logs.

The batch is the unit that is stored, sent and traced; records are derived from it. Idle heartbeats and empty fetches are computed instead
of sent (elision.py, `idle_*.py`), and resumption.py restores them before every action.
"""

from simulator.engine.actor import Node
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.costs import unknown
from simulator.parts.forced_writes import unused_writeback
from simulator.systems.replicated_log.actions import ACTIONS, PERFORMS
from simulator.systems.replicated_log.broker.node import Broker
from simulator.systems.replicated_log.clients.producer import Producer
from simulator.systems.replicated_log.comparison import CLIENT_MEASURES
from simulator.systems.replicated_log.config import PLANTED_BUGS, Config
from simulator.systems.replicated_log.controller.node import Controller
from simulator.systems.replicated_log.costs import costs, estimate
from simulator.systems.replicated_log.findings import FINDINGS
from simulator.systems.replicated_log.groups import messages as group_messages
from simulator.systems.replicated_log.groups import properties as group_properties
from simulator.systems.replicated_log.groups import story as group_story
from simulator.systems.replicated_log.groups.consumer.node import Consumer
from simulator.systems.replicated_log.measures import GAUGES, MEASURES, metrics
from simulator.systems.replicated_log.messages import MESSAGES
from simulator.systems.replicated_log.properties import PROPERTIES
from simulator.systems.replicated_log.resumption import resume_all
from simulator.systems.replicated_log.story import STORY
from simulator.systems.replicated_log.suspects import list_suspects


@actors(
    title=N_("Replicated log (Kafka)"),
    summary=N_(
        "A model of Kafka: each partition is replicated from its leader to followers on other brokers. See when a record becomes "
        "durable, when consumers can read it, and what these guarantees cost."
    ),
    config=Config,
    estimate=estimate,
    parse_estimate=unknown,
    costs=costs,
    actions=ACTIONS,
    roles={"controller": N_("Controller"), "broker": N_("Broker"), "producer": N_("Producer"), "consumer": N_("Consumer")},
    sources=(
        "Apache Kafka 4, source code and documentation",
        "J. Kreps, N. Narkhede, J. Rao, Kafka: a Distributed Messaging System for Log Processing, NetDB 2011",
        "KIP-98 (transactions), KIP-101 (leader epochs), KIP-227 (fetch sessions), KIP-455 (reassignment), KIP-595, KIP-996 (controllers), "
        "KIP-345 (static membership), KIP-890 (late writes), KIP-966 (eligible leader replicas)",
        "K. Kingsbury, Jepsen: Kafka, 2013",
    ),
    modelled=(
        N_("Follower fetching, high watermarks, in-sync replicas (ISR) with a lag limit, and acks=0, 1 or all."),
        N_("KRaft controllers with their own log and elections; a metadata change takes effect only once a majority has stored it."),
        N_("Broker registration, heartbeats and fencing; controlled shutdown; eligible leader replicas (ELR); unclean leader election."),
        N_(
            "Leader epochs: a follower truncates its log at the point where it diverges from the leader's log. If the follower does not "
            "have the epoch that the leader reports, it repeats the check."
        ),
        N_("Producer batching and retries; each partition tracks the last five batches per producer for deduplication."),
        N_("Transactions: a coordinator with its own replicated log, transaction markers, producer fencing and read_committed consumers."),
        N_("Segment-based retention, log compaction, partition reassignment, preferred leaders and quotas."),
        N_(
            "Consumer groups with the classic protocol (eager or cooperative) or the new protocol, and Kafka's assignors; offsets are "
            "stored in a replicated partition."
        ),
        N_("Brokers do not fsync; optionally, a crash loses data that the operating system had not yet flushed."),
    ),
    left_out=(
        N_("Metadata log snapshots and controller quorum changes: a controller that has lost its disk never votes again."),
        N_("Disk I/O time: disk access takes no time here. Record size affects only the size of network messages."),
        N_("Record contents: records are identified only by number, and a batch is simulated as a single unit."),
        N_("Fetching from the nearest replica, tiered storage, share groups, and multiple disks per broker (JBOD)."),
        N_(
            "Bootstrapping: at the start, clients already know the leaders, all replicas are in sync, and controller-0 is the active "
            "controller."
        ),
        N_("The producer itself registers a transaction's partitions with the coordinator, as it did before Kafka 4."),
        N_("Internal topics have only the partitions that are in use."),
        N_(
            "Group members choose their own IDs, and either all or none are static. A consumer whose instance ID is fenced or unreleased "
            "rejoins instead of failing. There is no pattern subscription, and no migration between the two group protocols."
        ),
        N_(
            "Adaptive partitioning: for records without a key, the producer avoids partitions that have no leader, but does not avoid "
            "slow brokers. The sticky partitioner leaves a leaderless partition immediately, whereas Kafka fills the current batch "
            "first."
        ),
        N_(
            "Clock skew and drift affect a node's timers and consumer group sessions. They do not affect record timestamps, retention, "
            "follower lag, broker sessions, request timeouts or transaction timeouts."
        ),
    ),
    messages=(*MESSAGES, *group_messages.MESSAGES),
    story={**STORY, **group_story.STORY},
    timers=(
        "election",
        "resign",
        "waited",
        "sessions",
        "balance",
        "heartbeat",
        "isr",
        "expire",
        "patience",
        "retention",
        "clean",
        "transactions",
        "markers",
        "refresh",
        "record",
        "linger",
        "again",
        "transaction",
        "worked",
        "commit",
        "beat",
        "poll_limit",
        "group",
        "throttle",
        "connection",
        "close",
    ),
    properties=(*PROPERTIES, *group_properties.PROPERTIES),
    planted_bugs=PLANTED_BUGS,
    findings=FINDINGS,
    ignored_settings=unused_writeback(unless=lambda config: config.brokers.power_cut),
    hue=("epoch",),
    status=("standing",),
    committed=("committed",),
    cards={
        "controller": ("epoch", "leader", "committed"),
        "broker": ("leads", "groups", "truncated", "logs"),
        "producer": ("written", "acknowledged", "refused"),
        "consumer": ("read", "positions", "committed"),
    },
    points={"stopped": N_("has completed a controlled shutdown"), "taken": N_("has polled records but not yet processed them")},
    gauges=GAUGES,
    metrics=metrics,
    client_measures=CLIENT_MEASURES,
    suspects=list_suspects,
    measures=MEASURES,
    joins={"producer": Producer, "consumer": Consumer},
    performs=PERFORMS,
    disturbed=resume_all,
    timed=("send",),
    check_nodes=False,
    plain_values=True,
)
def cast(config: Config) -> dict[str, type[Node]]:
    """The initial nodes: controllers, brokers, producers and consumers."""
    roles = ((Controller, config.controllers), (Broker, config.brokers), (Producer, config.producers), (Consumer, config.consumers))
    return {f"{role.role}-{number}": role for role, options in roles for number in range(options.count)}
