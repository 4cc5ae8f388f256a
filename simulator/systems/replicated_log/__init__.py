"""Apache Kafka 4: partitions of records on several brokers, and a quorum of controllers that decides who leads (KRaft).

records      batches, logs, epochs             metadata     how leaders and in-sync sets change
controller/  the quorum and the active one     broker/      leaders, followers, writes, fetches
clients/     producers and consumers           groups/      who of a group reads what
feeds        what is fetched, by whomever      quiet        skipped heartbeats, with idle_* and waking
start        how a run begins                  properties, story, config, messages
"""

from simulator.engine.actor import Node
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.costs import unknown
from simulator.systems.replicated_log.actions import ACTIONS, PERFORMS
from simulator.systems.replicated_log.broker.node import Broker
from simulator.systems.replicated_log.clients.producer import Producer
from simulator.systems.replicated_log.config import TWINS, Config
from simulator.systems.replicated_log.controller.node import Controller
from simulator.systems.replicated_log.costs import costs, estimate
from simulator.systems.replicated_log.groups import messages as group_messages
from simulator.systems.replicated_log.groups import properties as group_properties
from simulator.systems.replicated_log.groups import story as group_story
from simulator.systems.replicated_log.groups.consumer.node import Consumer
from simulator.systems.replicated_log.measures import GAUGES, MEASURES, metrics
from simulator.systems.replicated_log.messages import MESSAGES
from simulator.systems.replicated_log.properties import PROPERTIES
from simulator.systems.replicated_log.story import STORY
from simulator.systems.replicated_log.waking import disturb


@actors(
    title=N_("Replicated log"),
    summary=N_("Brokers keep partitions of records and copy them from their leaders. See when a record is safe, who may read it, and what "
               "that costs."),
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
        "KIP-890 (late writes), KIP-966 (eligible leader replicas)",
        "K. Kingsbury, Jepsen: Kafka, 2013",
    ),
    modelled=(
        N_("Followers that fetch, high watermarks, in-sync sets with a time limit, acknowledgement by none, the leader or all in sync."),
        N_("Controllers with a log and elections of their own; nothing they decide counts before a majority has stored it."),
        N_("Registration, heartbeats and fencing of brokers; shutdown in order; eligible leader replicas; unclean elections."),
        N_("Leader epochs: a follower cuts its log where it parts from the leader's, and asks again where it lacks an epoch."),
        N_("Producers that gather batches and repeat them; partitions remember the last five batches of each."),
        N_("Transactions: a coordinator on a replicated log of its own, markers, fenced producers, readers of committed records only."),
        N_("Retention by segments, compaction, reassignment, preferred leaders, quotas."),
        N_("Groups of consumers by the classic protocol, eager or cooperative, and by the new one, with Kafka's assignors; their offsets "
           "stand in a replicated partition."),
        N_("Brokers force no write: as an option, a crash takes what the operating system had not written."),
    ),
    left_out=(
        N_("Snapshots of the metadata log, changes of the quorum: a controller that has lost its disk never votes again."),
        N_("Bytes take no time on disks, and on the network only as the size of a message: records wait for nothing but messages."),
        N_("Records are told apart by numbers: a batch stands for all that are in it."),
        N_("Fetches from the nearest replica, tiered storage, share groups, several disks in a broker."),
        N_("Clients know at the beginning who leads; at the beginning all replicas are in sync, and controller-0 leads."),
        N_("A producer says itself to its coordinator to which partitions a transaction writes, as before Kafka 4."),
        N_("Of internal topics there are only the partitions that somebody uses."),
        N_("Members of groups name themselves. There are no static members, no subscriptions by pattern, and no change from one protocol "
           "of groups to the other."),
        N_("Adaptive partitioning: records without a key avoid partitions that have no leader, but not slow brokers. The sticky "
           "partitioner leaves such a partition at once; Kafka's first fills its batch."),
        N_("Clock skew and drift move a node's timers and the sessions of consumer groups. Record timestamps, retention, follower lag, "
           "broker sessions and the timeouts of requests and transactions use the true time."),
    ),
    messages=(*MESSAGES, *group_messages.MESSAGES),
    story={**STORY, **group_story.STORY},
    timers=("election", "resign", "waited", "sessions", "balance", "heartbeat", "isr", "expire", "patience", "retention", "clean",
            "transactions", "markers", "refresh", "record", "linger", "again", "transaction", "worked", "commit", "beat",
            "poll_limit", "group", "throttle", "connection"),
    properties=(*PROPERTIES, *group_properties.PROPERTIES),
    twins=TWINS,
    hue=("epoch",),
    status=("standing",),
    committed=("committed",),
    cards={"controller": ("epoch", "leader", "committed"), "broker": ("leads", "groups", "truncated", "logs"),
           "producer": ("written", "acknowledged", "refused"), "consumer": ("read", "positions", "committed")},
    points={"stopped": N_("has shut down in order"), "taken": N_("has taken records and not yet worked on them")},
    gauges=GAUGES,
    metrics=metrics,
    measures=MEASURES,
    joins={"producer": Producer, "consumer": Consumer},
    performs=PERFORMS,
    disturbed=disturb,
    timed=("send",),
    check_nodes=False,
)
def cast(config: Config) -> dict[str, type[Node]]:
    """Controllers, brokers, producers, consumers."""
    roles = ((Controller, config.controllers), (Broker, config.brokers), (Producer, config.producers), (Consumer, config.consumers))
    return {f"{role.role}-{number}": role for role, options in roles for number in range(options.count)}
