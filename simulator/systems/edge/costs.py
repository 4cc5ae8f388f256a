"""Estimates of the events and memory that a run of the edge system needs."""

from collections.abc import Iterator

from simulator.engine.clock import S
from simulator.engine.cost import Cost
from simulator.engine.simulation import plan
from simulator.engine.words import N_
from simulator.systems.edge.config import Config

CONNECTING_EVENTS = 14
IDLE_DEVICE_BYTES, CONNECTED_DEVICE_BYTES = 2_500, 6_500
EVENT_BYTES, TABLE_ROW_BYTES = 200, 250
"""Memory per retained event, and the extra memory per event while the tables of its segment are built."""

FEWER_EVENTS = N_("lower {field} or duration_s, or reduce device activity")


def estimate(config: Config, duration_ns: int, _inputs: object) -> float:
    """Estimate the number of events in a run without faults."""
    span_s, devices, sites = duration_ns / S, config.devices.count, config.sites.count
    each = span_s / config.readings.every_s
    readings = devices * (each if config.readings.at_most is None else min(each, config.readings.at_most))
    pinging = sites + 1 + (devices if config.batches == devices or config.network.loss or config.network.local.loss else 0)
    rates = (
        (config.mqtt.keep_alive_s, 4 * pinging),
        (config.tasks.every_s, 6 * devices),
        (config.devices.move_every_s, 20 * devices),
        (config.value.change_every_s, 2 * (sites + 1) * (sites + devices)),
        (config.sites.summary_s, sites),
    )
    hops = 2 + config.cloud.readings
    periodic = sum(span_s / every_s * events for every_s, events in rates if every_s)
    return CONNECTING_EVENTS * devices + readings * (1 + hops * 2**config.readings.qos) + periodic


def costs(config: Config, duration_ns: int, inputs: object) -> Iterator[Cost]:
    """Memory for device sessions and retained events: those of one segment, and all since the oldest pending keep-alive timer."""
    devices = config.devices.count
    connected = devices * _connected(config, duration_ns)
    yield Cost("devices.count", devices * IDLE_DEVICE_BYTES + connected * CONNECTED_DEVICE_BYTES)
    window_ns = plan(duration_ns).window_ns
    held_ns = min(duration_ns, max(window_ns, round(config.mqtt.keep_alive_s * S)))
    events = (estimate(config, held_ns, inputs) - CONNECTING_EVENTS * devices) * connected / devices
    rows = estimate(config, window_ns, inputs) * _connected(config, window_ns)
    yield Cost("devices.count", events * EVENT_BYTES + rows * TABLE_ROW_BYTES, advice=FEWER_EVENTS)


def _connected(config: Config, by_ns: int) -> float:
    """The fraction of devices that have connected by this time."""
    return float(min(1.0, by_ns / S / (1 + config.devices.join_within_s + config.reconnect.first_within_s)))
