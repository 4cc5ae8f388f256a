"""Edge computing: devices publish over MQTT to sites near them, which work on by themselves and forward to a region and the cloud.

MQTT 3.1.1 and 5.0 (OASIS); Eclipse Mosquitto; AWS IoT Greengrass.

mqtt        the protocol, the same on every hop           station     the handlers that all four roles share
device, site, region, cloud   the tiers                   payloads    what they publish
register    one value that is changed in several places   rollout     updates in waves
placement   where a task runs                             books       what the judges and measures know, and no node does
outcomes    what became of each reading                   losses      what crashes and links took
"""

from simulator.engine.actor import Node
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.systems.edge.actions import ACTIONS, PERFORMS
from simulator.systems.edge.cloud import Cloud
from simulator.systems.edge.config import TWINS, Config
from simulator.systems.edge.costs import costs, estimate
from simulator.systems.edge.device import Device
from simulator.systems.edge.measures import GAUGES, MEASURES, STUDIED, metrics
from simulator.systems.edge.messages import MESSAGES
from simulator.systems.edge.mqtt.quiet import disturbed
from simulator.systems.edge.properties import PROPERTIES
from simulator.systems.edge.region import Region
from simulator.systems.edge.site import Site
from simulator.systems.edge.story import STORY


@actors(
    title=N_("Edge and IoT"),
    summary=N_("Devices publish over MQTT to sites near them. See how old their data gets when an uplink fails, what is dropped, and what "
               "goes on working."),
    config=Config,
    actions=ACTIONS,
    performs=PERFORMS,
    estimate=estimate,
    costs=costs,
    roles={"cloud": N_("Cloud"), "region": N_("Region"), "site": N_("Edge site"), "device": N_("Device")},
    sources=(
        "OASIS, MQTT Version 3.1.1, 2014, and MQTT Version 5.0, 2019",
        "Eclipse Mosquitto, mosquitto.conf",
        "AWS IoT Greengrass, the nucleus component",
        "D. S. Parker et al., Detection of mutual inconsistency in distributed systems, IEEE TSE 9(3), 1983",
    ),
    modelled=(
        N_("Four tiers, and links with delay, bandwidth, loss and outages. A message takes as long as its bytes need."),
        N_("MQTT on every hop: sessions and their expiry, QoS 0 to 2, subscriptions, retained messages, keep-alive and wills."),
        N_("Queues at devices and brokers, and a spool at each site with a choice of what to drop and what to send first."),
        N_("Brokers that accept connections at a limited rate, and clients that give up and try again."),
        N_("Raw readings or means, and alarms that a site answers by itself."),
        N_("Tasks on the device, at the site or in the cloud: always, by a rule, or by what was measured."),
        N_("Devices that move between sites, and leave their session and their will behind."),
        N_("One value that sites and the cloud change while they are apart: the later time wins, or the cloud, or both versions are kept."),
        N_("Updates in waves, which wait for reports and are taken back if too many devices break."),
    ),
    left_out=(
        N_("TCP's own repeats: a lost packet breaks its connection, unless MQTT 3.1.1 sends it again by a timer. There is no TLS."),
        N_("A crash closes no connection: the other side finds out by its next packet, or by the keep-alive."),
        N_("A packet id is never used again. A client keeps its unanswered messages even if the broker has lost the session."),
        N_("Topics have two levels, and # is the only wildcard. Shared subscriptions, topic aliases and message expiry are left out."),
        N_("The devices of a batch share one link, and fail and move together. Their pings are computed while nothing is wrong."),
        N_("Computed pings use no bandwidth and draw no random delays."),
        N_("There is one region, and its store of readings never fails. The download of an update does not load any link."),
        N_("A site that loses its disk keeps its name, so its next change of the shared value replaces its earlier ones."),
        N_("Sessions on a disk are written with every change, and no write is lost. Mosquitto writes them only now and then."),
        N_("By default a full spool drops its oldest message, QoS 0 waits for the in-flight window, and a session takeover publishes the "
           "will. Greengrass and Mosquitto differ; each of the three has an option."),
    ),
    messages=MESSAGES,
    story=STORY,
    timers=("connect", "connack", "subscribe", "keep_alive", "resend", "accept", "silence", "will", "expiry", "writable", "reading",
            "summary", "move", "change", "install", "installed", "wave", "task", "done", "computed", "overdue"),
    properties=PROPERTIES,
    twins=TWINS,
    times=("heard",),
    status=("uplink",),
    committed=(),
    cards={"cloud": ("offline", "rollout", "versions"), "region": ("clients", "queued", "dropped"),
           "site": ("clients", "queued", "dropped"),
           "device": ("site", "connected", "queued")},
    gauges=GAUGES,
    metrics=metrics,
    measures=MEASURES,
    experiment_metrics=STUDIED,
    default_axes={"readings.qos": (0, 1, 2), "network.local.loss": (0.0, 0.01, 0.05)},
    disturbed=disturbed,
    sample=2000,
    unjudged=N_("Devices publish readings and ask for tasks, not for values of keys: consistency models do not apply."),
    check_nodes=False,
)
def cast(config: Config) -> dict[str, type[Node]]:
    """From the top down."""
    roles = ((Cloud, 1), (Region, 1), (Site, config.sites.count), (Device, config.batches))
    return {f"{role.role}-{number}": role for role, count in roles for number in range(count)}
