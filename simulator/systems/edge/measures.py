"""What is measured: the age of data, what became of readings, what they cost, and how connections, updates and tasks fared."""

from collections import Counter
from collections.abc import Callable
from typing import Any

from simulator.engine.clock import S
from simulator.engine.measure import Measure
from simulator.engine.totals import latency_ms
from simulator.engine.words import N_
from simulator.systems.edge.books import books_of
from simulator.systems.edge.station import REGION

Row = tuple[str, str, Any, str]


def summed(role: str, name: str) -> Callable[[Any], int]:
    """A field of all nodes of a role that have not crashed, together."""
    return lambda world: sum(getattr(node, name) for node in world.playing[role] if node.state in ("up", "paused"))


def counted(name: str) -> Callable[[Any], int]:
    """How often something has happened so far."""
    return lambda world: books_of(world).counts[name]


def oldest_s(world: Any) -> float:
    """Of a batch, as the region has last told it: a look at every device would cost more than their readings do."""
    return (world.now_ns - min(times[0] for times in world.nodes[REGION].heard.values())) / S


def metrics(world: Any) -> list[Row]:
    """What the summary tells beside the usual; most of it only where the run has such things."""
    return [*_of_readings(world), *_of_connections(world), *(_of_tasks(world) if world.options.tasks.every_s else ()),
            *_of_value(world), *_of_updates(world)]


def _of_readings(world: Any) -> list[Row]:
    books, now_ns = books_of(world), world.now_ns
    counts, delays = books.counts, latency_ms(books.delays_ns)
    held = _held(world)
    dropped, options = counts["dropped"] + held["dropped"], world.options
    lost = counts["made"] - counts["arrived"] - dropped - held["queued"]
    full_ns, drained_ns = books.times_ns.get("full"), books.times_ns.get("drained")
    return [
        ("age_s", N_("Mean age of data"), books.ages.lasting_mean_ns(now_ns) / S, "s"),
        ("made", N_("Readings taken"), counts["made"], ""),
        ("arrived", N_("Readings at the region"), counts["arrived"], ""),
        ("arrived_share", N_("Share of readings at the region"), _ratio(counts["arrived"], counts["made"]), "share"),
        ("twice", N_("Readings that came again"), counts["twice"], ""),
        ("dropped", N_("Dropped readings"), dropped, ""),
        *([("lost", N_("Readings with QoS 0 that were lost on a link, or are on one"), max(0, lost), "")]
          if 0 in (options.readings.qos, options.sites.qos) else ()),
        *([("alarms_dropped", N_("Dropped alarms"), counts["alarms_dropped"] + held["alarms_dropped"], ""),
           ("commands", N_("Commands that reached their device"), counts["commands"], "")] if options.readings.alarm_share else ()),
        *([("at_cloud", N_("Readings in the cloud"), counts["at_cloud"], "")] if options.cloud.readings else ()),
        ("queued", N_("Readings still in a queue"), held["queued"], ""),
        ("delay_ms", N_("Mean time from device to region"), delays["mean"], "ms"),
        ("delay_p99_ms", N_("Time from device to region, p99"), delays["p99"], "ms"),
        ("deliveries", N_("Deliveries of a reading at its site"), _ratio(counts["delivered"], counts["published"]), ""),
        ("packets", N_("Packets for a reading between device and site"), _ratio(books.packets, counts["published"]), ""),
        ("uplink_b_s", N_("Readings on all uplinks"), _ratio(counts["uplink_bytes"] * S, now_ns), "B/s"),
        ("spool_most", N_("Most messages in a spool"), counts["spool_most"], ""),
        ("full_s", N_("Time until a spool was full"), None if full_ns is None else full_ns / S, "s"),
        ("drained_s", N_("Longest time to send a backlog"), None if drained_ns is None else drained_ns / S, "s"),
    ]


def _held(world: Any) -> Counter[str]:
    """Readings that nodes hold: "queued", or "dropped" with the memory of a node that is down, and "alarms_dropped" of those."""
    books, found = books_of(world), Counter[str]()
    for node in world.ordered:
        down = node.state in ("down", "removed")
        found["dropped" if down else "queued"] += sum(map(len, node.window.values())) if node.role == "site" else 0
        for session in node.sessions.values():
            gone = node.state == "removed" or (down and not node.keeps(session))
            for copy in (*session.spool, *session.flying.values()):
                readings = books.at_stake(copy)
                found["dropped" if gone else "queued"] += readings
                found["alarms_dropped"] += readings * (gone and copy.message.urgent)
    return found


def _of_connections(world: Any) -> list[Row]:
    counts = books_of(world).counts
    return [
        ("connected", N_("Connected devices"), summed("device", "connected")(world), ""),
        ("connects", N_("Tries to connect"), counts["connects"], ""),
        ("wills", N_("Published wills"), counts["wills"], ""),
        ("false_wills", N_("Wills of living devices"), counts["false_wills"], ""),
    ]


def _of_tasks(world: Any) -> list[Row]:
    counts = books_of(world).counts
    return [
        ("task_ms", N_("Mean time of a task"), latency_ms(world.telling.latencies_ns)["mean"], "ms"),
        ("tasks_device", N_("Tasks on devices"), counts["tasks_device"], ""),
        ("tasks_edge", N_("Tasks at edge sites"), counts["tasks_edge"], ""),
        ("tasks_cloud", N_("Tasks in the cloud"), counts["tasks_cloud"], ""),
    ]


def _of_value(world: Any) -> list[Row]:
    kept = [node.versions for node in (*world.of("site"), *world.of("cloud")) if node.state != "removed"]
    return [
        ("changes_lost", N_("Lost changes of the shared value"), len(books_of(world).lost_changes), ""),
        *([("views", N_("Different views of the shared value"), len(dict.fromkeys(kept)), ""),
           ("versions", N_("Most versions of it at one node"), max(map(len, kept)), "")] if any(kept) else ()),
    ]


def _of_updates(world: Any) -> list[Row]:
    counts = books_of(world).counts
    return [
        ("ever_broken", N_("Devices that an update broke"), counts["ever_broken"], ""),
        *([("updated", N_("Updated devices"), summed("device", "updated")(world), "")] if counts["firmwares"] else ()),
    ]


def _ratio(part: int, whole: int) -> float | None:
    return part / whole if whole else None


MEASURES = (
    Measure("metrics.age_s", better=-1), Measure("metrics.arrived", better=1, grows=True), Measure("metrics.arrived_share", better=1),
    Measure("metrics.dropped", better=-1, grows=True), Measure("metrics.alarms_dropped", better=-1, grows=True),
    Measure("metrics.twice", better=-1, grows=True), Measure("metrics.queued", better=-1), Measure("metrics.delay_ms", better=-1),
    Measure("metrics.delay_p99_ms", better=-1), Measure("metrics.packets", better=-1), Measure("metrics.uplink_b_s", better=-1),
    Measure("metrics.connected", better=1), Measure("metrics.connects", better=-1, grows=True),
    Measure("metrics.false_wills", better=-1, grows=True), Measure("metrics.changes_lost", better=-1, grows=True),
    Measure("metrics.task_ms", better=-1), Measure("metrics.ever_broken", better=-1, grows=True),
)

STUDIED = ("age_s", "arrived_share", "twice", "dropped", "delay_ms", "packets", "uplink_b_s", "connected", "false_wills", "task_ms",
           "changes_lost", "ever_broken")

GAUGES = {
    "age": (N_("Age of data"), "s", lambda world: books_of(world).ages.mean_ns(world.now_ns) / S),
    "oldest": (N_("Age of the oldest data"), "s", oldest_s),
    "connected": (N_("Connected devices"), "", summed("device", "connected")),
    "queued": (N_("Messages that wait"), "", lambda world: sum(summed(role, "queued")(world) for role in world.playing)),
    "dropped": (N_("Dropped readings"), "", counted("dropped")),
    "twice": (N_("Readings that came again"), "", counted("twice")),
    "broken": (N_("Broken devices"), "", summed("device", "broken")),
}
