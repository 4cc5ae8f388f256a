"""Metrics and gauges: data age, the outcomes and cost of readings, connections, rollouts and tasks."""

from collections.abc import Callable
from math import nan

from simulator.engine.clock import S
from simulator.engine.cluster import Cluster
from simulator.engine.measure import Measure, MetricRow
from simulator.engine.totals import latency_ms
from simulator.engine.words import N_
from simulator.systems.edge.cloud import Cloud
from simulator.systems.edge.config import Config
from simulator.systems.edge.device import Device
from simulator.systems.edge.endpoint import MqttEndpoint, endpoints
from simulator.systems.edge.losses import has_crashed, outcomes_of
from simulator.systems.edge.observer import observer_of
from simulator.systems.edge.outcomes import CRASH, DROP_CAUSES, FULL, LOST, OFFLINE, ON_LINK, QUEUED, SESSION, UNSUBSCRIBED
from simulator.systems.edge.rollout import FIRST_FIRMWARE
from simulator.systems.edge.site import Site

LOSSES = {
    FULL["device"]: N_("Readings dropped by a full device queue"),
    FULL["site"]: N_("Readings dropped by a full spool"),
    FULL["region"]: N_("Readings dropped by a full regional queue"),
    CRASH: N_("Readings dropped in a crash"),
    SESSION: N_("Readings dropped when a session ended"),
    OFFLINE: N_("QoS 0 readings dropped while disconnected"),
    UNSUBSCRIBED: N_("Readings dropped for lack of a subscriber"),
    LOST: N_("Readings lost in transit"),
}
"""The title of each kind of loss. All but the last add up to the dropped readings."""


def _connected(world: Cluster[Config]) -> int:
    """Connected devices on nodes that have not crashed."""
    return sum(node.connected for node in world.of(Device) if node.engine_state in ("up", "paused"))


def oldest_s(world: Cluster[Config]) -> float:
    """The maximum data age over all devices; NaN until the region has a reading."""
    observer = observer_of(world)
    return observer.ages.oldest_ns(world.now_ns) / S if observer.counts["arrived"] else nan


def _age_s(world: Cluster[Config]) -> float:
    observer = observer_of(world)
    return observer.ages.mean_ns(world.now_ns) / S if observer.counts["arrived"] else nan


def _can_happen(options: Config, loss: str) -> bool:
    """Whether this kind of loss is possible with these options."""
    if loss in (OFFLINE, LOST):
        qos_0 = 0 in (options.readings.qos, options.sites.qos) or (options.cloud.readings and not options.cloud.qos)
        return qos_0 or (loss == LOST and options.faulty == "forgets_when_sent")
    return loss not in (FULL["region"], UNSUBSCRIBED) or options.cloud.readings


def _loss_gauge(loss: str) -> Callable[[Cluster[Config]], float]:
    return lambda world: outcomes_of(world).readings(loss) if _can_happen(world.options, loss) else nan


def _queued_messages(world: Cluster[Config]) -> int:
    """Unsent messages of any kind. A crashed node counts only those on its disk."""
    return sum([_on_disk(node) if node.hindered and has_crashed(node) else node.queued for node in endpoints(world)])


def _on_disk(node: MqttEndpoint) -> int:
    if node.engine_state == "removed":
        return 0
    return sum(session.spool.count for session in node.sessions.values() if node.is_persistent(session))


def _broken(world: Cluster[Config]) -> int:
    """Broken devices, including crashed ones: a crash does not repair the firmware."""
    return sum(node.broken for node in world.of(Device))


def _down(world: Cluster[Config]) -> int:
    return sum(node.devices for node in world.of(Device) if node.engine_state in ("down", "removed"))


def metrics(world: Cluster[Config]) -> list[MetricRow]:
    """The system's rows of the summary. Most appear only if the run uses the feature."""
    return [
        *_reading_rows(world),
        *_connection_rows(world),
        *(_task_rows(world) if world.options.tasks.every_s else ()),
        *_value_rows(world),
        *_rollout_rows(world),
    ]


def _reading_rows(world: Cluster[Config]) -> list[MetricRow]:
    observer, now_ns = observer_of(world), world.now_ns
    counts, delays = observer.counts, latency_ms(observer.delays_ns)
    outcomes, options = outcomes_of(world), world.options
    delivered = counts["at_cloud" if options.cloud.readings else "arrived"]
    full_ns, drained_ns = observer.times_ns.get("full"), observer.times_ns.get("drained")
    return [
        ("age_s", N_("Mean data age"), observer.ages.time_average_ns(now_ns) / S if counts["arrived"] else None, "s"),
        ("made", N_("Readings taken"), counts["made"], ""),
        ("delivered_share", N_("Fraction of readings delivered"), _ratio(delivered, counts["made"]), "share"),
        ("arrived", N_("Readings received by the region"), counts["arrived"], ""),
        ("arrived_share", N_("Fraction of readings received by the region"), _ratio(counts["arrived"], counts["made"]), "share"),
        ("twice", N_("Duplicate readings"), counts["twice"], ""),
        ("dropped", N_("Dropped readings"), outcomes.readings(*DROP_CAUSES), ""),
        *((loss, title, outcomes.readings(loss), "") for loss, title in LOSSES.items() if _can_happen(options, loss)),
        *(
            [
                ("alarms_dropped", N_("Dropped alarms"), outcomes.alarms(*DROP_CAUSES), ""),
                *[("alarms_lost", N_("Alarms lost in transit"), outcomes.alarms(LOST), "")] * _can_happen(options, LOST),
                ("commands", N_("Commands delivered to devices"), len(observer.commanded), ""),
            ]
            if options.readings.alarm_share
            else ()
        ),
        *([("at_cloud", N_("Readings received by the cloud"), counts["at_cloud"], "")] if options.cloud.readings else ()),
        ("queued", N_("Readings queued or awaiting an ack"), outcomes.readings(QUEUED), ""),
        ("on_link", N_("Readings in flight, not held in any queue"), outcomes.readings(ON_LINK), ""),
        ("delay_ms", N_("Mean device-to-region latency"), delays["mean"], "ms"),
        ("delay_p99_ms", N_("p99 device-to-region latency"), delays["p99"], "ms"),
        ("deliveries", N_("Times each reading reached the site (mean)"), _ratio(counts["delivered"], counts["published"]), ""),
        ("packets", N_("Packets between device and site, per reading"), _ratio(observer.packets, counts["published"]), ""),
        ("uplink_b_s", N_("Uplink traffic from readings"), _ratio(counts["uplink_bytes"] * S, now_ns), "B/s"),
        ("spool_most", N_("Peak messages in a spool"), counts["spool_most"], ""),
        ("full_s", N_("Time until a spool filled up"), None if full_ns is None else full_ns / S, "s"),
        ("drained_s", N_("Longest backlog drain time"), None if drained_ns is None else drained_ns / S, "s"),
    ]


def _connection_rows(world: Cluster[Config]) -> list[MetricRow]:
    counts = observer_of(world).counts
    return [
        ("connected", N_("Connected devices"), _connected(world), ""),
        ("connects", N_("Connection attempts"), counts["connects"], ""),
        ("wills", N_("Will messages published"), counts["wills"], ""),
        ("false_wills", N_("Will messages for devices that were still up"), counts["false_wills"], ""),
    ]


def _task_rows(world: Cluster[Config]) -> list[MetricRow]:
    counts = observer_of(world).counts
    return [
        ("task_ms", N_("Mean task latency"), latency_ms(world.telling.latencies_ns)["mean"], "ms"),
        ("tasks_device", N_("Tasks run on devices"), counts["tasks_device"], ""),
        ("tasks_edge", N_("Tasks run at edge sites"), counts["tasks_edge"], ""),
        ("tasks_cloud", N_("Tasks run in the cloud"), counts["tasks_cloud"], ""),
    ]


def _value_rows(world: Cluster[Config]) -> list[MetricRow]:
    replicas: list[Site | Cloud] = [*world.of(Site), *world.of(Cloud)]
    states = [node.versions for node in replicas if node.engine_state != "removed"]
    return [
        ("changes_lost", N_("Lost writes to the shared value"), len(observer_of(world).lost_changes), ""),
        *(
            [
                ("views", N_("Number of different states among the shared value's replicas"), len(dict.fromkeys(states)), ""),
                ("versions", N_("Max concurrent versions on one node"), max(map(len, states)), ""),
            ]
            if any(states)
            else ()
        ),
    ]


def _rollout_rows(world: Cluster[Config]) -> list[MetricRow]:
    """Rollout metrics. Each device runs the newest firmware, is installing, or runs an older version."""
    observer = observer_of(world)
    rows: list[MetricRow] = [("ever_broken", N_("Total devices broken by updates"), len(observer.broken), "")]
    if not observer.counts["firmwares"]:
        return rows
    settled = [unit.firmware for node in world.of(Device) for unit in node.batch if unit.pending is None or has_crashed(node)]
    updated = settled.count(FIRST_FIRMWARE + observer.counts["firmwares"])
    return [
        *rows,
        ("updated", N_("Updated devices"), updated, ""),
        ("installing", N_("Devices installing firmware"), world.options.devices.count - len(settled), ""),
        ("not_updated", N_("Devices on older firmware"), len(settled) - updated, ""),
        ("broken", N_("Devices currently broken by an update"), _broken(world), ""),
    ]


def _ratio(part: int, whole: int) -> float | None:
    return part / whole if whole else None


MEASURES = (
    Measure("metrics.age_s", better=-1),
    Measure("metrics.arrived", better=1, grows=True),
    Measure("metrics.arrived_share", better=1),
    Measure("metrics.dropped", better=-1, grows=True),
    Measure("metrics.alarms_dropped", better=-1, grows=True),
    Measure("metrics.twice", better=-1, grows=True),
    Measure("metrics.queued", better=-1),
    Measure("metrics.delay_ms", better=-1),
    Measure("metrics.delay_p99_ms", better=-1),
    Measure("metrics.packets", better=-1),
    Measure("metrics.uplink_b_s", better=-1),
    Measure("metrics.connected", better=1),
    Measure("metrics.connects", better=-1, grows=True),
    Measure("metrics.false_wills", better=-1, grows=True),
    Measure("metrics.changes_lost", better=-1, grows=True),
    Measure("metrics.task_ms", better=-1),
    Measure("metrics.ever_broken", better=-1, grows=True),
    Measure("metrics.delivered_share", better=1),
    Measure("metrics.lost", better=-1, grows=True),
)

EXPERIMENT_METRICS = (
    "age_s",
    "arrived_share",
    "twice",
    "dropped",
    "delay_ms",
    "packets",
    "uplink_b_s",
    "connected",
    "false_wills",
    "task_ms",
    "changes_lost",
    "ever_broken",
    "delivered_share",
)

GAUGES = {
    "age": (N_("Data age"), "s", _age_s),
    "oldest": (N_("Max data age"), "s", oldest_s),
    "connected": (N_("Connected devices"), "", _connected),
    "queued": (N_("Messages queued, not yet sent"), "", _queued_messages),
    "dropped": (N_("Dropped readings"), "", lambda world: outcomes_of(world).readings(*DROP_CAUSES)),
    "twice": (N_("Duplicate readings"), "", lambda world: observer_of(world).counts["twice"]),
    "broken": (N_("Devices currently broken by an update"), "", _broken),
    "down": (N_("Devices down"), "", _down),
    "readings_queued": (N_("Readings queued or awaiting an ack"), "", lambda world: outcomes_of(world).readings(QUEUED)),
    **{loss: (title, "", _loss_gauge(loss)) for loss, title in LOSSES.items()},
}
