"""A distributed file system: files cut into pieces, each on several nodes in several racks, by a design that is chosen.

A design is a subpackage that exports DESIGN: hdfs/ (a NameNode, blocks and pipelines), gfs/ (a master, chunks and leases) or hashed/
(placement computed from the node list). designs.py finds them and merges their declarations into one system. config.py selects the design
that builds a run's nodes, with racks and file sizes from files.py.

workload.py decides which operation a client starts and when. The design's client carries it out and calls `over` when it ends, so all
designs share one workload model. Invariants, gauges and metrics apply only to runs of their own design.
parts/run_totals.py keeps the counts that must survive a node's restart.
"""

from simulator.engine.action import Param, node_action
from simulator.engine.protocol import actors
from simulator.engine.words import N_
from simulator.parts.forced_writes import unused_writeback
from simulator.systems.sharded_files import designs
from simulator.systems.sharded_files.comparison import CLIENT_MEASURES
from simulator.systems.sharded_files.config import Config
from simulator.systems.sharded_files.costs import costs, node_count
from simulator.systems.sharded_files.findings import FINDINGS
from simulator.systems.sharded_files.story import STORY

_FILE = Param("file", N_("File (empty: any)"), "", pattern=r"([a-z][a-z0-9.]{0,19})?")
_MB = Param("mb", N_("Size"), 200.0, 0.001, 1_000_000.0, "MB")

ACTIONS = (
    node_action("create", N_("Create a file"), "client", N_("{target} creates {file}"), _FILE, _MB, shortcut="v"),
    node_action("write", N_("Overwrite a file"), "client", N_("{target} writes {file}"), _FILE, _MB),
    node_action("append", N_("Append to a file"), "client", N_("{target} appends to {file}"), _FILE, _MB),
    node_action("read", N_("Read a file"), "client", N_("{target} reads {file}"), _FILE, shortcut="g"),
    node_action("delete", N_("Delete a file"), "client", N_("{target} deletes {file}"), _FILE),
)


def estimate(config: Config, duration_ns: int, _inputs: dict) -> float:
    """Events to expect, as the design reckons."""
    return designs.design_of(config).estimate(config, duration_ns)


@actors(
    title=N_("Distributed file system"),
    summary=N_("Files are split into blocks and replicated across racks. See the impact of losing a disk, a rack or the NameNode, and "
               "how blocks are re-replicated."),
    config=Config,
    actions=(*ACTIONS, *designs.tupled("actions")),
    estimate=estimate,
    costs=costs,
    node_count=node_count,
    roles={"client": N_("Client"), **designs.mapped("roles")},
    sources=designs.tupled("sources"),
    modelled=designs.tupled("modelled"),
    left_out=designs.tupled("left_out"),
    messages=designs.tupled("messages"),
    story=STORY,
    timers=("think", *designs.tupled("timers")),
    properties=designs.properties(),
    twins=designs.mapped("twins"),
    findings=FINDINGS,
    ignored_settings=unused_writeback(unless=lambda config: config.design.name == "gfs"),
    hue=designs.tupled("hue"),
    status=(),
    committed=("committed",),
    cards={"client": ("doing", "own", "done"), **designs.mapped("cards")},
    points=designs.mapped("points"),
    gauges=designs.gauges(),
    metrics=designs.metrics,
    client_measures=CLIENT_MEASURES,
    measures=designs.tupled("measures"),
    joins=designs.joins(),
    renamed=designs.renamed,
    performs=designs.performs(),
    disturbed=designs.disturbed,
    unjudged=N_("Clients see files and their sizes, not key-value pairs, so the consistency models do not apply. Invariants are checked "
                "during the run instead."),
    refuses={"restart_wiped": N_("Disk loss is not supported: a NameNode would lose the metadata of all files, and a DataNode with a "
                                 "new disk counts as a new node. Remove the DataNode and add another.")},
    check_nodes=False, plain_values=True,
)
def cast(config: Config) -> dict:
    """The nodes of the design, in order."""
    return designs.design_of(config).cast(config)
