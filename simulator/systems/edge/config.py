"""Options of the edge system, with the source of each default."""

from dataclasses import replace
from typing import Literal

from simulator.engine.clock import ns_from_ms
from simulator.engine.network import Network, constant
from simulator.engine.words import N_
from simulator.parts.options import ActorConfig, ConstantDelay, Delay, NetworkOptions, Option, option_group, quantity
from simulator.systems.edge.messages import size_of
from simulator.systems.edge.mqtt.options import DAY_S, Mqtt, Reconnect

GREENGRASS = "AWS IoT Greengrass, nucleus, mqtt.spooler."

PLANTED_BUGS = {
    "forgets_packet_ids": N_("The receiver of a QoS 2 message does not store its packet ID, so it forwards every duplicate."),
    "forgets_when_sent": N_("A queue discards a message as soon as it is sent, instead of waiting for the acknowledgement."),
    "drops_silently": N_("A full queue drops messages without counting them."),
    "control_needs_uplink": N_("A site handles alarms only while it is connected to the region."),
    "vectors_are_summed": N_(
        "Version vectors are compared by the sum of their counters, so one of two concurrent writes wrongly appears to be newer."
    ),
    "silence_is_health": N_(
        "A rollout advances to the next wave as long as no failure has been reported, even when no device has sent a health report yet."
    ),
}

DROPS = {
    "oldest": N_("the oldest message"),
    "newest": N_("the newest message"),
    "lowest_priority": N_("the oldest non-urgent message"),
    "qos_0_then_newest": N_("the oldest QoS 0 message, or the newest message if there is none (Greengrass)"),
}


class Devices(Option, title=N_("Devices")):
    __doc__ = N_("Each device is an MQTT client of its site's broker.")

    count: int = quantity(12, N_("Devices"), ge=1, le=100_000, advertised=20_000)
    nodes: int = quantity(
        60,
        N_("Simulated device nodes"),
        ge=1,
        le=200,
        about=N_(
            "If there are more devices than nodes, each node represents a batch of devices. "
            "The devices in a batch share one link, and they fail and roam together."
        ),
    )
    join_within_s: float = quantity(
        0.0,
        N_("Initial connection window"),
        "s",
        ge=0,
        le=DAY_S,
        about=N_("Each device connects at a random time within this window at the start of the run."),
    )
    queue: int = quantity(
        100, N_("Device queue limit"), ge=0, le=1_000_000, about=N_("When the queue is full, the oldest message is dropped.")
    )
    on_disk: bool = quantity(False, N_("Persist device sessions to disk"))
    move_every_s: float | None = quantity(
        None,
        N_("Roaming interval"),
        "s",
        ge=0.01,
        le=90 * DAY_S,
        about=N_("The mean time a device node stays at one site before it moves to another. Empty: no automatic roaming."),
    )
    says_goodbye: bool = quantity(
        False,
        N_("Disconnect before roaming"),
        about=N_(
            "When off, a device leaves without disconnecting, so its previous site treats it as failed and publishes its will message."
        ),
    )


class Readings(Option, title=N_("Readings")):
    __doc__ = N_("The telemetry that devices publish.")

    every_s: float = quantity(10.0, N_("Sampling interval"), "s", ge=0.001, le=90 * DAY_S)
    size_bytes: int = quantity(200, N_("Reading size"), "B", ge=1, le=100_000_000, about=N_("Including all headers."))
    qos: int = quantity(1, N_("QoS of readings"), ge=0, le=2, about=N_("0: at most once. 1: at least once. 2: exactly once."))
    alarm_share: float = quantity(
        0.0,
        N_("Fraction of readings that are alarms"),
        ge=0,
        le=1,
        about=N_("An alarm is an urgent reading. The site responds by sending a command to the device."),
    )
    at_most: int | None = quantity(None, N_("Max readings per device"), ge=0, le=1_000_000_000, about=N_("Leave empty for no limit."))


class SpoolOptions(Option, title=N_("Spool")):
    __doc__ = N_("The store-and-forward buffer in which a site keeps messages until the region has received them.")

    size_bytes: int = quantity(2_621_440, N_("Spool size"), "B", ge=1, le=10**12, source=GREENGRASS + "maxSizeInBytes: 2621440")
    drop: Literal["oldest", "newest", "lowest_priority", "qos_0_then_newest"] = quantity(
        "oldest", N_("When the spool is full, drop"), labels=DROPS, about=N_("Alarms, device status and the shared value count as urgent.")
    )
    newest_first: bool = quantity(
        False, N_("Send newest first (LIFO)"), about=N_("Urgent messages still go first, in their original order.")
    )
    on_disk: bool = quantity(False, N_("Persist the spool to disk"), source=GREENGRASS + "storageType: Memory")


class Sites(Option, title=N_("Edge sites")):
    __doc__ = N_("Each site runs a broker for its devices and a bridge to the regional broker.")

    count: int = quantity(3, N_("Edge sites"), ge=1, le=50)
    qos: int = quantity(2, N_("Max QoS on the uplink"), ge=0, le=2)
    summary_s: float | None = quantity(
        None,
        N_("Aggregation window"),
        "s",
        ge=0.001,
        le=DAY_S,
        about=N_(
            "In each window, the site sends one average per device instead of the raw readings. Alarms are still sent immediately. Empty: "
            "no aggregation."
        ),
    )
    spool: SpoolOptions = option_group(SpoolOptions())


class CloudOptions(Option, title=N_("Cloud")):
    __doc__ = N_("The cloud subscribes to device status and the shared value on the regional broker.")

    readings: bool = quantity(False, N_("Also subscribe to readings"))
    qos: int = quantity(2, N_("Subscription QoS"), ge=0, le=2)


class LocalLink(Option, title=N_("Device to site")):
    __doc__ = N_("Applies to both directions.")

    delay_ms: float = quantity(5.0, N_("Delay"), "ms", ge=0, le=3_600_000)
    rate_kb_s: float | None = quantity(2500.0, N_("Link bandwidth"), "kB/s", ge=0.001, le=1e9, about=N_("Leave empty for no limit."))
    loss: float = quantity(0.0, N_("Message loss"), ge=0, le=1, about=N_("Fraction of messages lost in transit."))


class Uplink(LocalLink, title=N_("Site to region (uplink)")):
    __doc__ = N_("Applies to both directions.")

    delay_ms: float = quantity(20.0, N_("Delay"), "ms", ge=0, le=3_600_000)
    rate_kb_s: float | None = quantity(1250.0, N_("Link bandwidth"), "kB/s", ge=0.001, le=1e9, about=N_("Leave empty for no limit."))


class Backbone(LocalLink, title=N_("Region to cloud")):
    __doc__ = N_("Applies to both directions.")

    delay_ms: float = quantity(10.0, N_("Delay"), "ms", ge=0, le=3_600_000)
    rate_kb_s: float | None = quantity(None, N_("Link bandwidth"), "kB/s", ge=0.001, le=1e9, about=N_("Leave empty for no limit."))


class Tiers(NetworkOptions, title=N_("Network")):
    __doc__ = N_("The links between the tiers, and settings that apply to all of them.")

    delay: Delay = quantity(ConstantDelay(delay_ms=0.0), N_("Network delay"), about=N_("Added to each link's own delay."))
    fifo: bool = quantity(True, N_("In order"), about=N_("Whether messages between two nodes are delivered in order, as with TCP."))
    message_bytes: int = quantity(
        100, N_("Message size"), "B", ge=1, le=1_000_000_000, about=N_("Applies to messages other than readings.")
    )
    local: LocalLink = option_group(LocalLink())
    uplink: Uplink = option_group(Uplink())
    backbone: Backbone = option_group(Backbone())

    def law(self) -> Network:
        """Build the engine's network model, with separate parameters for each hop."""
        base = replace(super().law(), sized=size_of)
        hops = {("device", "site"): self.local, ("site", "region"): self.uplink, ("region", "cloud"): self.backbone}
        networks = {ends: self._for_hop(hop, base) for ends, hop in hops.items()}
        return replace(base, between={way: network for ends, network in networks.items() for way in (ends, (ends[1], ends[0]))})

    def _for_hop(self, hop: LocalLink, base: Network) -> Network:
        delay_ns, extra = ns_from_ms(hop.delay_ms), base.delay
        delay = constant(delay_ns + extra(None)) if isinstance(self.delay, ConstantDelay) else lambda random: delay_ns + extra(random)
        rates = [rate for rate in (base.bandwidth, hop.rate_kb_s and hop.rate_kb_s * 1000) if rate]
        return replace(base, delay=delay, bandwidth=min(rates, default=None), loss=base.loss + hop.loss - base.loss * hop.loss)


class Tasks(Option, title=N_("Tasks")):
    __doc__ = N_("Work that a device runs locally or offloads, such as image recognition.")

    every_s: float | None = quantity(None, N_("Task interval per device"), "s", ge=0.001, le=90 * DAY_S, about=N_("Empty: no tasks."))
    mcycles: float = quantity(500.0, N_("CPU work per task"), "Mcycles", when="every_s", ge=0, le=1e9)
    data_kb: float = quantity(100.0, N_("Input size per task"), "kB", when="every_s & place!=device", ge=0, le=1e7)
    place: Literal["device", "edge", "cloud", "rule", "measured"] = quantity(
        "rule",
        N_("Run tasks"),
        when="every_s",
        labels={
            "device": N_("on the device"),
            "edge": N_("at the edge site"),
            "cloud": N_("in the cloud"),
            "rule": N_("where estimated latency is lowest"),
            "measured": N_("where measured latency is lowest"),
        },
    )
    device_mcycles_s: float = quantity(1000.0, N_("Device CPU speed"), "Mcycles/s", when="every_s & place!=edge,cloud", ge=0.001, le=1e9)
    edge_mcycles_s: float = quantity(
        8000.0,
        N_("Edge site CPU speed"),
        "Mcycles/s",
        when="every_s & place!=device,cloud",
        ge=0.001,
        le=1e9,
        about=N_("A site runs one task at a time."),
    )
    cloud_mcycles_s: float = quantity(
        40_000.0,
        N_("Cloud CPU speed"),
        "Mcycles/s",
        ge=0.001,
        le=1e9,
        about=N_("The cloud runs any number of tasks in parallel."),
        when="every_s & place!=device,edge",
    )
    give_up_s: float = quantity(10.0, N_("Timeout for offloaded tasks"), "s", when="every_s & place!=device", ge=0.001, le=DAY_S)
    probe_every: int = quantity(
        10,
        N_("Probe interval, in tasks"),
        when="every_s & place=measured",
        ge=2,
        le=1_000_000,
        about=N_(
            "When tasks are placed by measured latency, a device occasionally sends a task to another "
            "location to measure it. This sets how often."
        ),
    )


class Value(Option, title=N_("Shared value")):
    __doc__ = N_("A single value, such as a target temperature, that every site and the cloud can write, even while partitioned.")

    winner: Literal["later_time", "version_vector", "cloud"] = quantity(
        "later_time",
        N_("Conflict resolution"),
        labels={
            "later_time": N_("last write wins, by the writers' clocks"),
            "version_vector": N_("version vectors: keep both"),
            "cloud": N_("cloud wins, then the lowest-numbered site"),
        },
    )
    change_every_s: float | None = quantity(
        None,
        N_("Write interval per node"),
        "s",
        ge=0.01,
        le=90 * DAY_S,
        about=N_("The mean time between writes. Empty: the value changes only through actions."),
    )


class Updates(Option, title=N_("Updates")):
    __doc__ = N_("How the cloud rolls out new firmware.")

    first_share: float = quantity(0.05, N_("Fraction of devices in the first wave"), ge=0.0001, le=1)
    growth: float = quantity(4.0, N_("Growth factor per wave"), ge=1.1, le=10_000)
    install_s: float = quantity(
        20.0,
        N_("Download and install time"),
        "s",
        ge=0,
        le=DAY_S,
        about=N_("The mean time; actual times range from 0.5 to 1.5 times the mean. The device is offline during installation."),
    )
    watch_s: float = quantity(60.0, N_("Bake time per wave"), "s", ge=0.01, le=90 * DAY_S)
    heard_share: float = quantity(
        0.9,
        N_("Fraction of a wave's devices that must report"),
        ge=0,
        le=1,
        about=N_("The next wave does not start until this fraction of the current wave's devices has sent a health report."),
    )
    broken_share: float = quantity(
        0.1, N_("Max fraction of broken devices"), ge=0, le=1, about=N_("Above this threshold the rollout is halted and rolled back.")
    )


class Config(ActorConfig, title=N_("Edge and IoT")):
    __doc__ = N_("Devices, edge sites, a region and the cloud.")

    devices: Devices = option_group(Devices())
    readings: Readings = option_group(Readings())
    sites: Sites = option_group(Sites())
    mqtt: Mqtt = option_group(Mqtt())
    reconnect: Reconnect = option_group(Reconnect())
    cloud: CloudOptions = option_group(CloudOptions())
    tasks: Tasks = option_group(Tasks())
    value: Value = option_group(Value())
    updates: Updates = option_group(Updates())
    network: Tiers = option_group(Tiers())
    faulty: Literal["none", *PLANTED_BUGS] = quantity(  # type: ignore[valid-type]
        "none", N_("Planted bug"), about=N_("Introduces a bug by removing one rule from the implementation.")
    )

    @property
    def batches(self) -> int:
        """The number of simulated device nodes."""
        return min(self.devices.count, self.devices.nodes)

    def batch(self, number: int) -> range:
        """The numbers of the devices that this node represents."""
        return range(number, self.devices.count, self.batches)
