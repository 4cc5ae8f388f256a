"""Proxy importer: reads the configuration of NGINX, HAProxy or Envoy into load balancer options, and writes changes back.

A file is parsed, the directives of one upstream are selected and redacted, and options are derived from those alone.
"""

from simulator.importers.proxies.changes import Changes, lines_to_change
from simulator.importers.proxies.plan import Edit
from simulator.importers.proxies.report import Report, report_of, report_text, warnings_of
from simulator.importers.proxies.scenario import apply
from simulator.importers.proxies.setup import ProxySetup, read, upstreams
from simulator.importers.proxies.source import MAX_BYTES, product_of

__all__ = [
    "MAX_BYTES",
    "Changes",
    "Edit",
    "ProxySetup",
    "Report",
    "apply",
    "lines_to_change",
    "product_of",
    "read",
    "report_of",
    "report_text",
    "upstreams",
    "warnings_of",
]
