"""Pairs the caches that a service uses with the databases that they cache."""

import re

from simulator.importers.compose.topology import Topology

_SECONDARY = re.compile(r"minio|azurite|seaweedfs|elasticsearch|opensearch|solr|meilisearch|typesense|etcd|influxdb", re.I)
"""Object stores, search indexes and the like are rarely what an application's cache is for."""


def cached_databases(topology: Topology, service: str) -> dict[str, str]:
    """For each database (or its connection pool) that `service` reads through a cache, that cache."""
    components, targets = topology.components, topology.callees[service]
    databases = [name for name in targets if components[name].kind == "store" or _pools_databases(topology, name)]
    databases = [name for name in databases if not _SECONDARY.search(components[name].image or name)]
    found = {}
    for cache in targets:
        if components[cache].kind == "cache" and databases and "session" not in cache.lower():
            database = max(databases, key=lambda name: (len(_words(name) & _words(cache)), -len(topology.callers(name))))
            found[database] = cache
            databases.remove(database)
    return found


def _pools_databases(topology: Topology, name: str) -> bool:
    return topology.is_database_proxy(name) and all(topology.components[target].kind == "store" for target in topology.callees[name])


def _words(name: str) -> set[str]:
    return set(re.split(r"[-_. ]+", name.lower()))
