"""Proxy importer: reads the configuration of NGINX, HAProxy, Envoy, Caddy or Traefik into load balancer options, and writes changes back.

setup.py has source.py read the file, and products.py maps its product (../proxy_signs.py) to a subpackage such as nginx/. That subpackage
parses the file, selects and redacts the directives of one upstream (selection.py, redaction.py), and derives options from those alone
(derivation.py). scenario.py applies the options to a scenario, and report.py lists each directive as used, approximated or ignored.
pool_routes.py chooses the routes to simulate, and route_settings.py derives the timeouts and retries of each.
Kubernetes manifests are one more product, whose pools are Deployments.
Envoy and Traefik share the tree of tree.py. NGINX and Caddy reach the disk only through included_files.py.
folders.py finds the top-level files of a folder or an upload, which are then read and patched as one text (joined_files.py).

In the other direction, changes.py turns different options into edits of the user's file (plan.py). It reads the result back and reports
any remaining difference (comparison.py). For the search for a fix, read_back.py gives the options that such edits would result in,
following.py extends them to the other routes, listing.py shows them, and patching/ writes them as a diff.

A ProxySetup holds the user's own lines and addresses, so only its redacted `origin` may be stored.
"""

from simulator.importers.proxies.changes import lines_to_change
from simulator.importers.proxies.example_names import enter_names
from simulator.importers.proxies.folders import read_folder, unpack_uploads
from simulator.importers.proxies.logged_routes import check_routes
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.report import report_of, report_text, warnings_of
from simulator.importers.proxies.scenario import apply
from simulator.importers.proxies.setup import ProxySetup, parse_files, read, read_files, upstreams
from simulator.importers.proxies.source import MAIN, MAX_BYTES
from simulator.importers.proxy_signs import product_of
from simulator.importers.report.proxy_report import Report

__all__ = [
    "MAIN",
    "MAX_BYTES",
    "PRODUCTS",
    "ProxySetup",
    "Report",
    "apply",
    "check_routes",
    "enter_names",
    "lines_to_change",
    "parse_files",
    "product_of",
    "read",
    "read_files",
    "read_folder",
    "report_of",
    "report_text",
    "unpack_uploads",
    "upstreams",
    "warnings_of",
]
