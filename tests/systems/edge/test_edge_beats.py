"""Each beat's claim holds at the time of the beat."""

import pytest

from simulator.engine.clock import S
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare


class Moment(dict):
    """The gauges of a run at a beat, and its nodes by attribute: `site_0` is site-0."""

    def __init__(self, world):
        super().__init__({name: gauge(world) for name, (_title, _unit, gauge) in world.facts.reporting.gauges.items()})
        self.world, self.devices = world, world.of("device")

    def __getattr__(self, name):
        return self.world.nodes[name.replace("_", "-")]

    def age_s(self, copy):
        return (self.world.now_ns - copy.message.payload.made_ns) / S

    def values(self):
        return [node.versions[-1].value for node in (self.site_0, self.site_1, self.cloud_0)]

    def installing(self):
        return [unit.number for node in self.devices for unit in node.batch if unit.pending]

    def packet_ids(self):
        return len(self.site_0.sessions["d0"].received) if self.site_0.sessions.get("d0") else 0


CLAIMS = {
    "everyday": [
        lambda m: m["connected"] == 12,
        lambda m: (m.device_4.state, m.cloud_0.offline) == ("down", 0),
        lambda m: (m.site_1.wills, m.cloud_0.offline, round(m["oldest"])) == (1, 1, 30),
        lambda m: (m["connected"], m.cloud_0.offline) == (12, 0),
    ],
    "uplink-hour": [
        lambda m: m["readings_queued"] >= 15 and m["oldest"] > 30,
        lambda m: (m.site_0.queued, len(m.site_0.bridge.in_flight)) == (242, 20) and m["dropped_at_site"] > 0,
        lambda m: (
            (
                m.site_0.uplink,
                round(m.age_s(next(iter(m.site_0.bridge.in_flight.values()))) / 3600),
                round(m.age_s(m.site_0.bridge.spool.normal[0]) / 60),
            )
            == ("up", 1, 8)
        ),
        lambda m: (m["readings_queued"], m["dropped"]) == (0, 1544) and m["oldest"] < 11,
    ],
    "everybody-reconnects": [
        lambda m: m["connected"] == 1000,
        lambda m: m["connected"] <= 1 and round(m.site_0.knocking / 20) == 50,
        lambda m: m["connected"] == 200 and m.site_0.knocking == pytest.approx(2 * 800, abs=5),
        lambda m: m["connected"] == 200 and m.site_0.knocking > 4000,
    ],
    "qos-2-forgot": [
        lambda m: m.packet_ids() == 1,
        lambda m: (m.world.sent_kinds()["Pubrec"], m.site_0.observer.counts["delivered"], m.packet_ids()) == (5, 2, 1),
        lambda m: (m.site_0.starts, m.packet_ids(), m.site_0.observer.counts["arrived"], m["twice"]) == (2, 0, 3, 0),
        lambda m: m["twice"] == 1,
    ],
    "raw-or-means": [
        lambda m: m.site_0.uplink_kb_s == 2 and m["readings_queued"] == pytest.approx(2 * 20 / 2, abs=2),
        lambda m: round(m.site_0.observer.delays_ns[-1] / S) == 25,
        lambda m: m.site_0.spool >= 0.99 and m["dropped_at_site"] > 0,
    ],
    "where-tasks-run": [
        lambda m: all([round(cost.ms) for cost in node.costs.values()] == [5000, 675, 315] for node in m.devices),
        lambda m: [node.place for node in m.devices] == ["edge", "cloud", "edge", "cloud"] and m.site_0.uplink_kb_s == 100 / 2.5,
        lambda m: m.device_0.place == "cloud" and m.device_0.costs["cloud"].ms > m.device_0.costs["edge"].ms,
    ],
    "roaming": [
        lambda m: (m.device_0.site, m.device_0.connected, m.site_0.clients) == ("site-1", 1, 3),
        lambda m: (m.site_0.wills, m.cloud_0.offline, m.device_0.connected) == (1, 1, 1),
    ],
    "two-sites-one-value": [
        lambda m: m.values() == [20, 20, 20] and ("site-0", "region-0") in m.world.cut and m.site_0.skew_ns == 300 * S,
        lambda m: m.values() == [18, 20, 20] and m.device_0.setpoint == 18 and m.site_0.queued > 0,
        lambda m: m.values() == [18, 24, 24],
        lambda m: m.values() == [18, 18, 18] and {node.setpoint for node in m.devices} == {18},
    ],
    "update-in-waves": [
        lambda m: (sorted(m.installing()), m["connected"]) == ([*range(10)], 190),
        lambda m: (m.cloud_0.rollout.phase, m.cloud_0.rollout.broken, m["broken"]) == ("halted", 5, 5),
        lambda m: (sorted(m.installing()), m.cloud_0.rollout.version) == ([*range(10)], 3),
        lambda m: (m.cloud_0.rollout.phase, m.cloud_0.rollout.healthy) == ("done", 200),
    ],
    "ten-thousand": [
        lambda m: m["connected"] == 10_000,
        lambda m: m["connected"] == 10_000 and m.site_3.bridge.held_bytes > 0,
        lambda m: m.site_3.bridge.held_bytes == 0 and m["oldest"] <= 3601,
    ],
    "bug-to-find": [
        lambda m: (m.site_0.uplink, m.site_0.bridge.held_bytes) == ("up", 0) and ("site-0", "region-0") in m.world.cut,
        lambda m: (m.site_0.uplink, m["lost"], [*m.world.telling.breaches]) == ("up", 10, ["at_least_once"]),
    ],
}
"""One claim for each beat, in order; a final beat that only asks a question has none."""


SCENARIOS = [key for key, scenario in builtin().items() if scenario.system == "edge"]


@pytest.mark.quick_rows("edge-everyday", "edge-qos-2-forgot", "edge-roaming", "edge-two-sites-one-value", "edge-bug-to-find")
@pytest.mark.parametrize("key", [pytest.param(key, marks=pytest.mark.soak) if key == "edge-ten-thousand" else key for key in SCENARIOS])
def test_beat_claim_holds_at_its_time(key):
    beats, claims = builtin()[key].story("en"), CLAIMS[key.removeprefix("edge-")]
    assert len(claims) >= len(beats) - 1
    playing, false = prepare(builtin()[key], keep=False), []
    for beat, claim in zip(beats, claims, strict=False):
        playing.live(beat["at_ns"] + 1)  # includes the actions at that instant
        false += [] if claim(Moment(playing._simulation.cluster)) else [beat["title"]]
    assert false == []
