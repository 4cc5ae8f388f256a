"""What can be done to devices, sites, region and cloud, beside the faults of every system."""

from typing import Any

from simulator.engine.action import ActionRefused, ActionSpec, Param
from simulator.engine.faults import PRESENT, cut_between, mend_between
from simulator.engine.words import N_
from simulator.systems.edge.station import REGION

_UP = ("up",)
_NOT_UP = N_("{target} is {state}: it can do nothing.")
_GONE = N_("{target} has been removed.")

ACTIONS = (
    ActionSpec("cut_uplink", N_("Cut its uplink"), "site", PRESENT, _GONE, (), "", N_("cut the uplink of {target}")),
    ActionSpec("mend_uplink", N_("Repair its uplink"), "site", PRESENT, _GONE, (), "", N_("repaired the uplink of {target}")),
    ActionSpec("throttle", N_("Change the bandwidth of its uplink"), "site", _UP, _NOT_UP,
               (Param("rate_kb_s", N_("Bandwidth of a link"), 1.0, 0.001, 1e9, "kB/s"),), "",
               N_("the uplink of {target} now carries {rate_kb_s} kB/s")),
    ActionSpec("reset", N_("Close all its connections"), "site|region", _UP, _NOT_UP, (), "", N_("{target} closed {count} connections")),
    ActionSpec("move", N_("Move to another site"), "device", _UP, _NOT_UP,
               (Param("site", N_("Number of the site (-1: the next)"), -1, -1, 49, integer=True),), "", N_("{target} moved to {site}")),
    ActionSpec("set_value", N_("Change the shared value"), "site|cloud", _UP, _NOT_UP, (Param("value", N_("New value"), 21.0, -1e6, 1e6),),
               "v", N_("{target} set the shared value to {value}")),
    ActionSpec("roll_out", N_("Roll out an update"), "cloud", _UP, _NOT_UP,
               (Param("breaks", N_("Share of devices that it breaks"), 0.0, 0.0, 1.0),), "", N_("{target} rolls out firmware {version}")),
)


def cut_uplink(cluster: Any, site: Any) -> None:
    """Both directions between `site` and the region are cut."""
    if (site.id, REGION) in cluster.cut and (REGION, site.id) in cluster.cut:
        raise ActionRefused("target", N_("The uplink of {target} is already cut."), target=site.id)
    cut_between(cluster, site.id, REGION)


def mend_uplink(cluster: Any, site: Any) -> None:
    """Both are whole again."""
    links = cluster.link(site, REGION), cluster.link(cluster.nodes[REGION], site.id)
    if not any(link.cut or link.altered for link in links):
        raise ActionRefused("target", N_("The uplink of {target} is whole."), target=site.id)
    mend_between(cluster, site.id, REGION)


PERFORMS = {"cut_uplink": cut_uplink, "mend_uplink": mend_uplink}
