"""Recognises the clusters that lead back into Envoy instead of to servers."""

from collections.abc import Sequence

from simulator.engine.words import N_
from simulator.importers.proxies.tree import Value

_OWN_HOSTS = ("127.0.0.1", "::1", "localhost", "0.0.0.0", "::")


def explain_loopback(assignment: Value, admins: Sequence[Value]) -> str:
    """Empty unless all endpoints are Envoy's own. admins: the addresses of its admin interface."""
    entries = [entry for locality in assignment.at("endpoints").listed() for entry in locality.at("lb_endpoints").listed()]
    addresses = [entry.at("endpoint", "address") for entry in entries]
    if not addresses:
        return ""
    if all(address.get("envoy_internal_address") for address in addresses):
        return N_("The cluster leads to an internal listener of Envoy, not to servers.")
    if all(any(_reaches(address, admin) for admin in admins) for address in addresses):
        return N_("The cluster leads to Envoy's own admin interface, not to servers.")
    return ""


def _reaches(address: Value, admin: Value) -> bool:
    if path := address.at("pipe", "path").text:
        return path == admin.at("pipe", "path").text
    host, own_host = (each.at("socket_address", "address").text for each in (address, admin))
    port, own_port = (each.at("socket_address", "port_value").text for each in (address, admin))
    return bool(port) and port == own_port and (host == own_host or (host in _OWN_HOSTS and own_host in _OWN_HOSTS))
