"""Edge computing: devices publish over MQTT to nearby sites, which operate autonomously and forward data to a region and the cloud.

MQTT 3.1.1 and 5.0 (OASIS); Eclipse Mosquitto; AWS IoT Greengrass.

A reading (payloads.py) goes from device.py to the broker in site.py, whose store-and-forward bridge sends it to region.py for storage.
cloud.py is a client of the region: it monitors devices and stages firmware updates (rollout.py). register.py resolves conflicting writes
to a replicated value, and placement.py decides where a task runs. All four roles extend endpoint.py, so the protocol (mqtt/) is identical
on every hop.

observer.py keeps global state for properties.py and measures.py. Nodes read from it only unique numbers and whether a reading has been
seen before. Every reading is accounted for: outcomes.py tracks its outcome, and losses.py adds the losses that no handler sees, in crashes
and on links.
"""

from simulator.engine.actor import Node
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.forced_writes import unused_writeback
from simulator.systems.edge.actions import ACTIONS, PERFORMS
from simulator.systems.edge.cloud import Cloud
from simulator.systems.edge.comparison import CLIENT_MEASURES
from simulator.systems.edge.config import PLANTED_BUGS, Config
from simulator.systems.edge.costs import costs, estimate
from simulator.systems.edge.device import Device
from simulator.systems.edge.findings import FINDINGS
from simulator.systems.edge.measures import EXPERIMENT_METRICS, GAUGES, MEASURES, metrics
from simulator.systems.edge.messages import MESSAGES
from simulator.systems.edge.mqtt.elision import resume_after_action
from simulator.systems.edge.properties import PROPERTIES
from simulator.systems.edge.region import Region
from simulator.systems.edge.site import Site
from simulator.systems.edge.story import STORY


@actors(
    title=N_("Edge and IoT"),
    summary=N_(
        "Devices publish over MQTT to nearby edge sites. When an uplink fails, see how stale the data gets, which messages are "
        "dropped and what keeps working."
    ),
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
        N_("Four tiers, connected by links with delay, bandwidth, packet loss and outages. Transmission time depends on message size."),
        N_("MQTT on every hop: sessions and session expiry, QoS 0 to 2, subscriptions, retained messages, keep-alive and will messages."),
        N_(
            "Queues on devices and brokers, and a spool (store-and-forward buffer) at each site with a configurable drop policy and send "
            "order."
        ),
        N_("Brokers that accept connections at a limited rate, and clients that time out and retry."),
        N_("Raw or averaged readings, and alarms that a site handles locally."),
        N_(
            "Task offloading: tasks run on the device, at the site or in the cloud. Placement is fixed, rule-based or based on measured "
            "latency."
        ),
        N_("Devices that roam between sites. A device's session and will message stay at the site it has left."),
        N_(
            "A shared value that the sites and the cloud can write while partitioned. Conflict resolution: last write wins, cloud wins, "
            "or keep both versions."
        ),
        N_("Staged firmware rollouts: each wave waits for health reports, and the update is rolled back if too many devices fail."),
    ),
    left_out=(
        N_(
            "TCP retransmission is not modelled: a lost packet breaks the connection, unless an MQTT 3.1.1 retransmission timeout is "
            "set. TLS is not modelled either."
        ),
        N_(
            "A crash does not close the node's connections: the peer detects the crash only when it next sends a packet or when the "
            "keep-alive times out."
        ),
        N_("Packet IDs are never reused. A client keeps its unacknowledged messages even if the broker has lost the session."),
        N_("Topics have two levels, and # is the only wildcard. Shared subscriptions, topic aliases and message expiry are not modelled."),
        N_(
            "Devices simulated as one batch share a link, and they fail and roam together. While they are healthy, their keep-alive "
            "pings are not simulated as messages; only the timing is calculated."
        ),
        N_("Keep-alive pings that are calculated rather than simulated as messages use no bandwidth and have no random delay."),
        N_("There is a single region, and its storage for readings never fails. Firmware downloads use no link bandwidth."),
        N_("A site that loses its disk keeps its ID, so its next write to the shared value supersedes its earlier writes."),
        N_(
            "Persistent session state is written to disk on every change, and no write is lost. Mosquitto, by contrast, saves it only "
            "periodically."
        ),
        N_(
            "Three defaults differ from Greengrass or Mosquitto, and each is configurable: a full spool drops its oldest message, QoS 0 "
            "messages wait while the in-flight window is full, and a session takeover triggers the will message."
        ),
    ),
    messages=MESSAGES,
    story=STORY,
    timers=(
        "connect",
        "connack",
        "subscribe",
        "keep_alive",
        "resend",
        "accept",
        "silence",
        "will",
        "expiry",
        "writable",
        "reading",
        "summary",
        "move",
        "change",
        "install",
        "installed",
        "wave",
        "task",
        "done",
        "computed",
        "overdue",
    ),
    properties=PROPERTIES,
    planted_bugs=PLANTED_BUGS,
    findings=FINDINGS,
    ignored_settings=unused_writeback(),
    times=("heard",),
    status=("uplink",),
    committed=(),
    cards={
        "cloud": ("offline", "rollout", "versions"),
        "region": ("clients", "queued", "dropped"),
        "site": ("clients", "queued", "dropped"),
        "device": ("site", "connected", "queued"),
    },
    gauges=GAUGES,
    metrics=metrics,
    client_measures=CLIENT_MEASURES,
    measures=MEASURES,
    experiment_metrics=EXPERIMENT_METRICS,
    default_axes={"readings.qos": (0, 1, 2), "network.local.loss": (0.0, 0.01, 0.05)},
    disturbed=resume_after_action,
    sample=2000,
    unjudged=N_("Devices publish readings and submit tasks; they do not read or write keys, so consistency models do not apply."),
    check_nodes=False,
    plain_values=True,
)
def cast(config: Config) -> dict[str, type[Node]]:
    """The nodes of a run, from the cloud down to the devices."""
    roles = ((Cloud, 1), (Region, 1), (Site, config.sites.count), (Device, config.batches))
    return {f"{role.role}-{number}": role for role, count in roles for number in range(count)}
