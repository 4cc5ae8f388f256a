"""The options of the HDFS mode; defaults are those of hdfs-default.xml."""

from typing import Annotated, Literal, Union

from pydantic import Field

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.parts.options import Option, quantity

XML = "hdfs-default.xml, "

TWINS = {
    "acknowledges_before_storing": N_("A DataNode acknowledges a packet before it and its downstream nodes have stored it."),
    "rack_rule_forgotten": N_("The NameNode places replicas without rack awareness."),
    "generation_stamp_not_bumped": N_("Pipeline recovery keeps the old generation stamp."),
    "missing_fence": N_("JournalNodes accept edits from any epoch, so a deposed NameNode keeps writing."),
    "copies_corrupt_replicas": N_("Re-replication copies from a replica reported as corrupt, and checksums are not verified."),
}

CIDON = "Cidon et al., Copysets: Reducing the Frequency of Data Loss in Cloud Storage, USENIX ATC 2013"


class DefaultPlacement(Option, title=N_("HDFS default")):
    __doc__ = N_("One replica on the writer's node, and two on different nodes in another rack.")

    name: Literal["default"] = "default"


class RandomPlacement(Option, title=N_("Random")):
    __doc__ = N_("Replicas go to random nodes in at least two racks. With many blocks, nearly every possible group of nodes holds all "
                 "replicas of some block, so losing that group loses data.")

    name: Literal["random"] = "random"


class CopysetPlacement(Option, title=N_("Copysets")):
    __doc__ = N_("Each block is placed on one of a few fixed groups of nodes (copysets). Data is lost less often, because a whole group "
                 "must fail at once, but each such failure loses more blocks.")

    name: Literal["copysets"] = "copysets"
    scatter_width: int = quantity(4, N_("Scatter width"), ge=1, le=1000, source=CIDON, about=N_(
        "The number of other nodes that a node shares blocks with. A larger width speeds up recovery but creates more copysets."))


Placement = Annotated[Union[DefaultPlacement, RandomPlacement, CopysetPlacement], Field(discriminator="name")]


class Hdfs(Option, title=N_("HDFS: NameNode and blocks")):
    __doc__ = N_("A NameNode maps files to blocks and blocks to DataNodes. Clients write data through pipelines of DataNodes.")

    name: Literal["hdfs"] = "hdfs"
    replication: int = quantity(3, N_("Replicas per block"), ge=1, le=10, source=XML + "dfs.replication: 3")
    placement: Placement = Field(DefaultPlacement(), title=N_("Placement"), description=N_("How a block's replicas are assigned to nodes."),
                                 json_schema_extra={"unit": "", "source": XML + "dfs.block.replicator.classname"})
    block_mb: float = quantity(128.0, N_("Block size"), "MB", ge=0.01, le=100_000, source=XML + "dfs.blocksize: 128 MB")
    packets: int = quantity(2, N_("Packets per block"), ge=1, le=64, about=N_(
        "HDFS sends 64 kB packets. Here a block is split into this many packets, and each packet's transfer time is proportional to its "
        "size."))
    heartbeat_s: float = quantity(3.0, N_("Heartbeat interval"), "s", ge=0.001, le=3600, source=XML + "dfs.heartbeat.interval: 3 s")
    recheck_s: float = quantity(300.0, N_("Recheck interval"), "s", ge=0, le=86_400, source=XML + "dfs.namenode.heartbeat.recheck-interval: 300 s",
                                about=N_("A DataNode is declared dead after sending no heartbeat for 2 × this interval + 10 × the "
                                         "heartbeat interval."))
    stale_s: float = quantity(30.0, N_("Stale after"), "s", ge=0.001, le=86_400, source=XML + "dfs.namenode.stale.datanode.interval: 30 s")
    heartbeats: Literal["single", "aggregated"] = quantity(
        "single", N_("Heartbeat simulation"), labels={"single": N_("Individual messages"), "aggregated": N_("Computed when nothing has changed")},
        about=N_("With computed heartbeats, an idle DataNode sends no messages; the NameNode calculates when each heartbeat would have "
                 "arrived. The result is the same as with real heartbeats, but the network delay must be constant and clocks must not "
                 "drift."))
    report_s: float = quantity(21_600.0, N_("Full block report interval"), "s", ge=0.01, le=7_776_000, source=XML + "dfs.blockreport.intervalMsec: 6 h")
    monitor_s: float = quantity(3.0, N_("Re-replication check interval"), "s", ge=0.001, le=3600,
                                source=XML + "dfs.namenode.redundancy.interval.seconds: 3 s")
    work_multiplier: int = quantity(2, N_("Re-replications per check, per live node"), ge=1, le=1000,
                                    source=XML + "dfs.namenode.replication.work.multiplier.per.iteration: 2")
    max_streams: int = quantity(2, N_("Replication streams per node"), ge=1, le=1000, source=XML + "dfs.namenode.replication.max-streams: 2")
    hard_streams: int = quantity(4, N_("Stream limit for blocks with one replica left"), ge=1, le=1000,
                                 source=XML + "dfs.namenode.replication.max-streams-hard-limit: 4")
    pending_s: float = quantity(300.0, N_("Re-replication timeout"), "s", ge=0.01, le=86_400,
                                source=XML + "dfs.namenode.reconstruction.pending.timeout-sec: 300 s")
    safe_share: float = quantity(0.999, N_("Safe mode threshold"), ge=0, le=1, source=XML + "dfs.namenode.safemode.threshold-pct: 0.999",
                                 about=N_("The fraction of blocks that must have at least one reported replica before the NameNode can "
                                          "leave safe mode."))
    safe_extension_s: float = quantity(30.0, N_("Safe mode extension"), "s", ge=0, le=86_400, source=XML + "dfs.namenode.safemode.extension: 30 s")
    balancer_share: float = quantity(0.1, N_("Balancer threshold"), ge=0.001, le=1, source=N_("HDFS commands guide, balancer -threshold: 10 %"),
                                     about=N_("How far a node's disk usage may deviate from the cluster average and still count as "
                                              "balanced."))
    lease_s: float = quantity(60.0, N_("Writer lease duration"), "s", ge=0.01, le=86_400, source=N_("HDFS lease soft limit: 60 s"))
    standby: bool = quantity(False, N_("Standby NameNode"), about=N_("Adds a second NameNode and three JournalNodes that store the "
                                                                      "edit log."))
    failover_s: float = quantity(10.0, N_("Failover timeout"), "s", when="standby", ge=0.01, le=3600,
                                 source="core-default.xml, ha.zookeeper.session-timeout.ms: 10 s")
    tail_s: float = quantity(60.0, N_("Edit log tailing interval"), "s", ge=0.001, le=3600, source=XML + "dfs.ha.tail-edits.period: 60 s",
                             when="standby")
    retry_ms: float = quantity(400.0, N_("Client retry delay"), "ms", ge=0.01, le=3_600_000,
                               source=XML + "dfs.client.block.write.locateFollowingBlock.initial.delay.ms: 400 ms")

    @property
    def heartbeat_ns(self) -> int:
        """Between two heartbeats."""
        return ns_from_s(self.heartbeat_s)

    @property
    def stale_ns(self) -> int:
        """From the last contact."""
        return ns_from_s(self.stale_s)

    @property
    def dead_ns(self) -> int:
        """From the last contact: 2 x 300 s + 10 x 3 s = 630 s."""
        return 2 * ns_from_s(self.recheck_s) + 10 * ns_from_s(self.heartbeat_s)
