"""What Caddy and Traefik share: Go's durations, health checks that behave alike, and how their servers' addresses are reported."""

import re

from simulator.importers.durations import duration_ms
from simulator.importers.proxies.derivation import DAY_MS, Json, Range, Reader
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import ADDRESS
from simulator.importers.proxies.selection import Selection, may_hide_servers
from simulator.systems.load_balancer.config import Config

CHECK_INTERVAL_MS, CHECK_TIMEOUT_MS = 30_000, 5000
MAX_WAIT_MS = 3_600_000
EJECTION_PRECISION_MS = 50
"""Both return a server by a timer, whereas outlier ejection looks for expired ejections periodically."""

DURATIONS = Range(duration_ms, 0, DAY_MS)


def active_checks(interval_ms: float | None, timeout_ms: float | None, rise: float | None = None, fall: float | None = None) -> Json:
    """The options for active health checks. Zero means the default, as a missing value does.

    With `after_result`, the timeout may exceed the interval, and the checks have a random phase.
    """
    return {
        "health.on": True,
        "health.fail_on_refusal": True,
        "health.after_result": True,
        "health.interval_ms": max(interval_ms or CHECK_INTERVAL_MS, 1),
        "health.timeout_ms": max(timeout_ms or CHECK_TIMEOUT_MS, 1),
        "health.rise": int(rise or 1),
        "health.fall": int(fall or 1),
    }


def passive_checks(failures: float, duration_ms: float, check_unejects: bool = False) -> Json:
    """Outlier ejection for a fixed time. NGINX's passive checks do not fit, because they let only one request probe a failed server."""
    return {
        "outliers.on": True,
        "outliers.consecutive": int(failures),
        "outliers.base_ejection_ms": max(duration_ms, 1),
        "outliers.max_ejection_ms": max(duration_ms, 1),
        "outliers.interval_ms": EJECTION_PRECISION_MS,
        "outliers.max_ejection_share": 1,
        "outliers.success_rate": False,
        "outliers.check_unejects": check_unejects,
    }


def pool_connections(reader: Reader, idle_timeout_ms: float, pool_size: float) -> None:
    """The connection pool of Go's HTTP client."""
    reader.reuse_connections(max(idle_timeout_ms, 1) if idle_timeout_ms else None, int(pool_size), "lifo")
    reader.assume("keep-alive", "resends")


def ejection_ms(config: Config) -> float:
    """How long a server's first ejection lasts."""
    return min(config.outliers.base_ejection_ms, config.outliers.max_ejection_ms)


def find_scheme(address: str) -> str:
    """Such as `https://`, also within quotes or a variable's default; empty if there is none."""
    found = re.search(r"\b(?:https?|h2c)://", address)
    return found[0] if found else ""


def add_address(selection: Selection, address: str, keyword: str, place: tuple[str, int]) -> None:
    """Count a server, and report an address that may stand for several."""
    scheme, _, authority = address.rpartition("://")
    is_socket = authority.startswith(("unix/", "unix+"))
    authority = authority if is_socket else authority.partition("/")[0]
    has_port = is_socket or re.search(r":[^:\]]+$", authority)
    selection.add_server(address, authority if has_port else f"{authority}:{443 if scheme == 'https' else 80}")
    host = selection.logged_as[-1].rpartition(":")[0].strip("[]")
    if authority.startswith(("{", "$")):
        selection.findings.append(finding(f"{keyword} {ADDRESS}", "variable_address", *place))
    elif not is_socket and may_hide_servers(host):
        selection.findings.append(finding(f"{keyword} {ADDRESS}", "host_name", *place))
