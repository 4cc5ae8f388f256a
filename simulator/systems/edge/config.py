"""The options of devices, edge sites, region and cloud, each default with its source."""

from dataclasses import replace
from typing import Any, Literal

from pydantic import Field, model_validator

from simulator.engine.clock import ns_from_ms
from simulator.engine.network import Network, constant
from simulator.engine.words import N_
from simulator.parts.options import CHOSEN, ActorConfig, ConstantDelay, Delay, NetworkOptions, Option, quantity
from simulator.systems.edge.messages import size_of

DAY_S = 86_400
MOSQUITTO = "mosquitto.conf, "
GREENGRASS = "AWS IoT Greengrass, nucleus, mqtt.spooler."

TWINS = {
    "forgets_packet_ids": N_("The receiver of a message with QoS 2 does not remember its packet id, and hands it on as often as it comes."),
    "forgets_when_sent": N_("A queue forgets a message when it is sent, and not when it is answered."),
    "drops_silently": N_("A full queue drops messages without counting them."),
    "control_needs_uplink": N_("A site answers an alarm only while it is connected to the region."),
    "vectors_are_summed": N_("Version vectors are compared by their sums, so that one of two concurrent changes seems to be the later."),
    "silence_is_health": N_("An update goes on to the next wave if nobody complains, even if nobody has been heard at all."),
}

DROPS = {"oldest": N_("the oldest message"), "newest": N_("the newest message"), "lowest_priority": N_("the oldest that is not urgent"),
         "qos_0_then_newest": N_("the oldest with QoS 0, else the newest (Greengrass)")}


def group(default: Option, title: str) -> Any:
    """A group of options that its own sentence describes."""
    return Field(default, title=title, description=default.__doc__)


class Devices(Option, title=N_("Devices")):
    __doc__ = N_("Each is an MQTT client of the broker at its site.")

    count: int = quantity(12, N_("Devices"), ge=1, le=100_000, advertised=20_000)
    nodes: int = quantity(60, N_("Nodes that stand for them"), ge=1, le=200, about=N_(
        "If there are more devices than this, a node is a batch of them: they share one link, and fail and move together."))
    join_within_s: float = quantity(0.0, N_("They first connect within"), "s", ge=0, le=DAY_S,
                                    about=N_("When the run begins, each at a random time."))
    queue: int = quantity(100, N_("Messages that a device holds back"), ge=0, le=1_000_000, about=N_("Beyond that it drops the oldest."))
    on_disk: bool = quantity(False, N_("Its session survives a crash"))
    move_every_s: float | None = quantity(None, N_("A node moves to another site every"), "s", ge=0.01, le=90 * DAY_S,
                                          about=N_("On average. Empty: none moves by itself."))
    says_goodbye: bool = quantity(False, N_("It disconnects before it moves"),
                                  about=N_("Otherwise its old site takes it for dead, and publishes its will."))


class Readings(Option, title=N_("Readings")):
    __doc__ = N_("What devices measure and publish.")

    every_s: float = quantity(10.0, N_("A device takes a reading every"), "s", ge=0.001, le=90 * DAY_S)
    size_bytes: int = quantity(200, N_("Size of a reading"), "B", ge=1, le=100_000_000, about=N_("With all headers."))
    qos: int = quantity(1, N_("QoS of readings"), ge=0, le=2, about=N_("0: at most once. 1: at least once. 2: exactly once."))
    alarm_share: float = quantity(0.0, N_("Share of alarms"), ge=0, le=1,
                                  about=N_("An alarm is an urgent reading. The site answers it with a command to the device."))
    at_most: int | None = quantity(None, N_("Readings of a device"), ge=0, le=1_000_000_000, about=N_("Empty: unlimited."))


class Mqtt(Option, title=N_("MQTT")):
    __doc__ = N_("How all clients and brokers keep connections and sessions.")

    version: Literal["v3_1_1", "v5"] = quantity("v5", N_("Version"), labels={"v3_1_1": N_("version 3.1.1"), "v5": N_("version 5")})
    kept_sessions: bool = quantity(True, N_("Sessions outlive their connection"),
                                   about=N_("Otherwise subscriptions and unfinished messages end with it."))
    session_expiry_s: float = quantity(float(DAY_S), N_("A session expires after"), "s", ge=0.001, le=90 * DAY_S,
                                       about=N_("From the end of its connection on. In version 3.1.1 it never does."))
    keep_alive_s: float = quantity(60.0, N_("Keep-alive"), "s", ge=0, le=65_535, source="Eclipse Paho, keepalive: 60", about=N_(
        "A client pings after so long a silence, and the broker closes it after one and a half times as long. 0: never."))
    wills: bool = quantity(True, N_("Devices leave a will"),
                           about=N_("They say that they are online when they connect; the will says that they are not."))
    will_delay_s: float = quantity(0.0, N_("A will is published after"), "s", ge=0, le=DAY_S, source="MQTT 5.0, Will Delay Interval: 0",
                                   about=N_("Unless the client is back by then. Version 5 only."))
    takeover_cancels_will: bool = quantity(False, N_("Session takeover cancels the will"), only_set=True, about=N_(
        "When a client reconnects to a kept session whose old connection is still open. On: as in Mosquitto. Off: the will is published."))
    resend_s: float | None = quantity(None, N_("An unanswered packet is sent again after"), "s", ge=0.001, le=DAY_S, about=N_(
        "Version 3.1.1 only. Empty: a lost packet breaks the connection, and is sent again on the next one."))
    in_flight: int = quantity(20, N_("Unanswered messages of a session"), ge=1, le=65_535, source=MOSQUITTO + "max_inflight_messages: 20")
    qos_0_skips_window: bool = quantity(False, N_("QoS 0 bypasses the in-flight window"), only_set=True, about=N_(
        "On: as in Mosquitto. Off: a message with QoS 0 waits while the limit of unacknowledged messages is reached."))
    queue: int | None = quantity(1000, N_("Messages that a broker holds for a client"), ge=0, le=10_000_000,
                                 source=MOSQUITTO + "max_queued_messages: 1000", about=N_(
        "Beyond that it drops the new ones. 0: it queues nothing. Empty: unlimited, which Mosquitto writes as 0."))
    queue_qos_0: bool = quantity(False, N_("Messages with QoS 0 wait for a connection"), source=MOSQUITTO + "queue_qos0_messages: false")
    persistence: bool = quantity(False, N_("Sessions and retained messages survive a broker's crash"),
                                 source=MOSQUITTO + "persistence: false")
    connects_per_s: float | None = quantity(None, N_("Connections that a broker accepts"), "1/s", ge=0.001, le=1_000_000,
                                            about=N_("In order, also those that were given up meanwhile. Empty: unlimited."))

    @model_validator(mode="after")
    def _as_its_version_allows(self) -> "Mqtt":
        if self.version == "v5" and self.resend_s is not None:
            raise ValueError(N_("MQTT 5 sends a packet again only on a new connection: leave resend_s empty, or choose version 3.1.1."))
        if self.version == "v3_1_1" and self.will_delay_s:
            raise ValueError(N_("MQTT 3.1.1 cannot delay a will: set will_delay_s to 0, or choose version 5."))
        return self


class Reconnect(Option, title=N_("Reconnecting")):
    __doc__ = N_("What a client does while it has no connection.")

    first_within_s: float = quantity(1.0, N_("First try within"), "s", ge=0, le=DAY_S, about=N_("At a random time. 0: at once."))
    give_up_s: float = quantity(10.0, N_("A try is given up after"), "s", ge=0.01, le=DAY_S)
    pause_s: float = quantity(1.0, N_("Pause before the second try"), "s", ge=0, le=DAY_S,
                              about=N_("It doubles with each try. The client waits a random part of it."))
    longest_pause_s: float = quantity(30.0, N_("Longest pause"), "s", ge=0, le=DAY_S)


class SpoolOptions(Option, title=N_("Spool")):
    __doc__ = N_("Where a site keeps messages until the region has them.")

    size_bytes: int = quantity(2_621_440, N_("Size of the spool"), "B", ge=1, le=10**12, source=GREENGRASS + "maxSizeInBytes: 2621440")
    drop: Literal["oldest", "newest", "lowest_priority", "qos_0_then_newest"] = quantity(
        "oldest", N_("A full spool drops"), labels=DROPS, about=N_("Alarms, the state of devices and the shared value are urgent."))
    newest_first: bool = quantity(False, N_("The newest message is sent first"), about=N_("But urgent ones go before it, in their order."))
    on_disk: bool = quantity(False, N_("The spool survives a crash"), source=GREENGRASS + "storageType: Memory")


class Sites(Option, title=N_("Edge sites")):
    __doc__ = N_("Each has a broker for its devices, and a bridge to the broker of the region.")

    count: int = quantity(3, N_("Edge sites"), ge=1, le=50)
    qos: int = quantity(2, N_("Highest QoS on the uplink"), ge=0, le=2)
    summary_s: float | None = quantity(None, N_("Readings are summarised over"), "s", ge=0.001, le=DAY_S, about=N_(
        "The site sends one mean for each device instead of its readings, and alarms at once. Empty: raw data."))
    spool: SpoolOptions = group(SpoolOptions(), N_("Spool"))


class CloudOptions(Option, title=N_("Cloud")):
    __doc__ = N_("It subscribes at the region to the state of devices and to the shared value.")

    readings: bool = quantity(False, N_("It subscribes to readings, too"))
    qos: int = quantity(2, N_("QoS of its subscriptions"), ge=0, le=2)


class LocalLink(Option, title=N_("From a device to its site")):
    __doc__ = N_("Both directions are alike.")

    delay_ms: float = quantity(5.0, N_("Delay"), "ms", ge=0, le=3_600_000)
    rate_kb_s: float | None = quantity(2500.0, N_("Bandwidth of a link"), "kB/s", ge=0.001, le=1e9, about=N_("Empty: unlimited."))
    loss: float = quantity(0.0, N_("Lost"), ge=0, le=1, about=N_("Share of messages that are lost on the way."))


class Uplink(LocalLink, title=N_("From a site to the region")):
    __doc__ = N_("Both directions are alike.")

    delay_ms: float = quantity(20.0, N_("Delay"), "ms", ge=0, le=3_600_000)
    rate_kb_s: float | None = quantity(1250.0, N_("Bandwidth of a link"), "kB/s", ge=0.001, le=1e9, about=N_("Empty: unlimited."))


class Backbone(LocalLink, title=N_("From the region to the cloud")):
    __doc__ = N_("Both directions are alike.")

    delay_ms: float = quantity(10.0, N_("Delay"), "ms", ge=0, le=3_600_000)
    rate_kb_s: float | None = quantity(None, N_("Bandwidth of a link"), "kB/s", ge=0.001, le=1e9, about=N_("Empty: unlimited."))


class Tiers(NetworkOptions, title=N_("Network")):
    __doc__ = N_("The links between the tiers, and what happens on all of them besides.")

    delay: Delay = Field(default=ConstantDelay(delay_ms=0.0), title=N_("Delay of a message"),
                         description=N_("On top of the delay of its link."), json_schema_extra={"unit": "", "source": CHOSEN})
    fifo: bool = quantity(True, N_("In order"), about=N_("Whether messages between two nodes keep their order, as with TCP."))
    message_bytes: int = quantity(100, N_("Size of a message"), "B", ge=1, le=1_000_000_000, about=N_("Of one that is no reading."))
    local: LocalLink = group(LocalLink(), N_("From a device to its site"))
    uplink: Uplink = group(Uplink(), N_("From a site to the region"))
    backbone: Backbone = group(Backbone(), N_("From the region to the cloud"))

    def law(self) -> Network:
        """The same as the engine takes it."""
        usual = replace(super().law(), sized=size_of)
        hops = {("device", "site"): self.local, ("site", "region"): self.uplink, ("region", "cloud"): self.backbone}
        return replace(usual, between={way: self._of(hop, usual) for ends, hop in hops.items() for way in (ends, (ends[1], ends[0]))})

    def _of(self, hop: LocalLink, usual: Network) -> Network:
        delay_ns, more = ns_from_ms(hop.delay_ms), usual.delay
        delay = constant(delay_ns + more(None)) if isinstance(self.delay, ConstantDelay) else lambda random: delay_ns + more(random)
        rates = [rate for rate in (usual.bandwidth, hop.rate_kb_s and hop.rate_kb_s * 1000) if rate]
        return replace(usual, delay=delay, bandwidth=min(rates, default=None), loss=usual.loss + hop.loss - usual.loss * hop.loss)


class Tasks(Option, title=N_("Tasks")):
    __doc__ = N_("Work that a device does itself or sends away, such as recognising what is in a picture.")

    every_s: float | None = quantity(None, N_("A device has a task every"), "s", ge=0.001, le=90 * DAY_S,
                                     about=N_("Empty: there are none."))
    mcycles: float = quantity(500.0, N_("Work of a task"), "Mcycles", ge=0, le=1e9)
    data_kb: float = quantity(100.0, N_("Data of a task"), "kB", ge=0, le=1e7)
    place: Literal["device", "edge", "cloud", "rule", "measured"] = quantity("rule", N_("A task runs"), labels={
        "device": N_("on the device"), "edge": N_("at its edge site"), "cloud": N_("in the cloud"),
        "rule": N_("where the options say that it is done first"), "measured": N_("where it was done first lately")})
    device_mcycles_s: float = quantity(1000.0, N_("Speed of a device"), "Mcycles/s", ge=0.001, le=1e9)
    edge_mcycles_s: float = quantity(8000.0, N_("Speed of an edge site"), "Mcycles/s", ge=0.001, le=1e9,
                                     about=N_("It does one task after the other."))
    cloud_mcycles_s: float = quantity(40_000.0, N_("Speed of the cloud"), "Mcycles/s", ge=0.001, le=1e9,
                                      about=N_("It does any number of tasks at a time."))
    give_up_s: float = quantity(10.0, N_("A task that was sent away is given up after"), "s", ge=0.001, le=DAY_S)
    probe_every: int = quantity(10, N_("Tasks between two tries of another place"), ge=2, le=1_000_000,
                                about=N_("Where the place is chosen by measuring."))


class Value(Option, title=N_("Shared value")):
    __doc__ = N_("One value, such as a target temperature, that every site and the cloud can change, also while they are apart.")

    winner: Literal["later_time", "version_vector", "cloud"] = quantity("later_time", N_("Of two concurrent changes wins"), labels={
        "later_time": N_("the later one, by the writers' clocks"), "version_vector": N_("neither: version vectors keep both"),
        "cloud": N_("that of the cloud; of two sites, the first by number")})
    change_every_s: float | None = quantity(None, N_("Each of them changes it every"), "s", ge=0.01, le=90 * DAY_S,
                                            about=N_("On average. Empty: only by an action."))


class Updates(Option, title=N_("Updates")):
    __doc__ = N_("How the cloud rolls out new firmware.")

    first_share: float = quantity(0.05, N_("Share of the devices in the first wave"), ge=0.0001, le=1)
    growth: float = quantity(4.0, N_("Each wave reaches so many times as many"), ge=1.1, le=10_000)
    install_s: float = quantity(20.0, N_("Time to download and install"), "s", ge=0, le=DAY_S,
                                about=N_("On average; from half to one and a half times as long. The device is disconnected meanwhile."))
    watch_s: float = quantity(60.0, N_("A wave is watched for"), "s", ge=0.01, le=90 * DAY_S)
    heard_share: float = quantity(0.9, N_("Share of a wave that must have reported"), ge=0, le=1,
                                  about=N_("Until then the next one waits."))
    broken_share: float = quantity(0.1, N_("Share of broken devices that is tolerated"), ge=0, le=1,
                                   about=N_("Beyond that the update is halted and taken back."))


class Config(ActorConfig, title=N_("Edge and IoT")):
    __doc__ = N_("Devices, edge sites, a region and the cloud.")

    devices: Devices = group(Devices(), N_("Devices"))
    readings: Readings = group(Readings(), N_("Readings"))
    sites: Sites = group(Sites(), N_("Edge sites"))
    mqtt: Mqtt = group(Mqtt(), N_("MQTT"))
    reconnect: Reconnect = group(Reconnect(), N_("Reconnecting"))
    cloud: CloudOptions = group(CloudOptions(), N_("Cloud"))
    tasks: Tasks = group(Tasks(), N_("Tasks"))
    value: Value = group(Value(), N_("Shared value"))
    updates: Updates = group(Updates(), N_("Updates"))
    network: Tiers = group(Tiers(), N_("Network"))
    faulty: Literal["none", "forgets_packet_ids", "forgets_when_sent", "drops_silently", "control_needs_uplink", "vectors_are_summed",
                    "silence_is_health"] = quantity("none", N_("Bug to find"), about=N_("One rule that is left out."))

    @property
    def batches(self) -> int:
        """How many nodes stand for the devices."""
        return min(self.devices.count, self.devices.nodes)

    def batch(self, number: int) -> range:
        """The numbers of the devices for which this node stands."""
        return range(number, self.devices.count, self.batches)
