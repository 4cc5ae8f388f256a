"""The kernel's initial records for the connection pools of links."""

from simulator.engine.clock import MS
from simulator.parts.jit.tables import Table, table_of
from simulator.parts.load import laws
from simulator.systems.architecture.kernel.feature_records import ConnectionPool
from simulator.systems.architecture.kernel.records import Component, Link, Node
from simulator.systems.architecture.translation.program import Program


def connection_pools(program: Program, links: Table[Link], components: Table[Component], nodes: Table[Node]) -> Table[ConnectionPool]:
    """A pool for each calling instance of each link that has one. Enters them in `links`, and in the `nodes` of their databases."""
    by_ends = {(link.source, link.target): link for link in program.config.links}
    pools: list[ConnectionPool] = []
    for link_id, ends in enumerate(program.links):
        if (options := by_ends.get(ends)) and options.pool_size:
            caller, target = components[links["source"][link_id]], program.components[ends[1]]
            links["first_pool"][link_id] = len(pools)
            timeout = -1 if options.pool_timeout_ms is None else laws.whole(options.pool_timeout_ms * MS)
            pools += [
                ConnectionPool(link=link_id, node=node_id, limit=options.pool_size, timeout=timeout, is_lazy=options.pool_lazy)
                for node_id in range(caller.first_node, caller.first_node + caller.node_count)
            ]
            if target.kind == "store" and target.connections is not None:
                nodes["counts_pooled"][nodes["component"] == links["target"][link_id]] = True
    return table_of(ConnectionPool, pools)
