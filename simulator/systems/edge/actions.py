"""Actions specific to the edge system, in addition to the standard faults."""

from simulator.engine.action import ActionRefused, ActionSpec, Param, node_action
from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.engine.faults import PRESENT, cut_between, mend_between
from simulator.engine.heartbeat_elision import round_trip
from simulator.engine.words import N_
from simulator.systems.edge.endpoint import REGION

_GONE = N_("{target} has been removed.")

ACTIONS = (
    ActionSpec("cut_uplink", N_("Take uplink down"), "site", PRESENT, _GONE, (), "", N_("took down the uplink of {target}")),
    ActionSpec("mend_uplink", N_("Restore uplink"), "site", PRESENT, _GONE, (), "", N_("restored the uplink of {target}")),
    node_action(
        "throttle",
        N_("Change uplink bandwidth"),
        "site",
        N_("set the uplink bandwidth of {target} to {rate_kb_s} kB/s"),
        Param("rate_kb_s", N_("Link bandwidth"), 1.0, 0.001, 1e9, "kB/s"),
    ),
    node_action("reset", N_("Close all connections"), "site|region", N_("{target} closed its connections ({count})")),
    node_action(
        "move",
        N_("Move to another site"),
        "device",
        N_("{target} moved to {site}"),
        Param("site", N_("Site number (-1: next site)"), -1, -1, 49, integer=True),
    ),
    node_action(
        "set_value",
        N_("Change the shared value"),
        "site|cloud",
        N_("{target} set the shared value to {value}"),
        Param("value", N_("New value"), 21.0, -1e6, 1e6),
        shortcut="v",
    ),
    node_action(
        "roll_out",
        N_("Roll out an update"),
        "cloud",
        N_("{target} started rolling out firmware {version}"),
        Param("breaks", N_("Fraction of devices the update breaks"), 0.0, 0.0, 1.0),
    ),
)


def cut_uplink(cluster: Cluster, site: Node) -> None:
    """Take down both directions of the link between `site` and the region."""
    if (site.id, REGION) in cluster.cut and (REGION, site.id) in cluster.cut:
        raise ActionRefused("target", N_("The uplink of {target} is already down."), target=site.id)
    cut_between(cluster, site.id, REGION)


def mend_uplink(cluster: Cluster, site: Node) -> None:
    """Restore both directions of the link between `site` and the region."""
    if not any(link.cut or link.altered for link in round_trip(site, REGION)):
        raise ActionRefused("target", N_("The uplink of {target} is already healthy."), target=site.id)
    mend_between(cluster, site.id, REGION)


PERFORMS = {"cut_uplink": cut_uplink, "mend_uplink": mend_uplink}
