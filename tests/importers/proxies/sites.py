"""Small sites with two servers for each proxy other than NGINX, and their patched text."""

import yaml

from simulator.importers.proxies.read_back import read_back
from simulator.scenarios.document import merged
from tests.importers.proxies.patching import fix_config, import_file, patch_file


def haproxy(backend="", frontend="default_backend app", server="", defaults="", mode="http"):
    return (
        f"defaults\n  mode {mode}\n  timeout connect 5s\n  timeout server 30s\n  {defaults}\nfrontend web\n  bind :80\n  {frontend}\n"
        f"backend app\n  {backend}\n  server a a:80 {server}\n  server b b:80 {server}\n"
    )


def caddy(handler="", site=":80", before="", servers="a:80 b:80"):
    return f"{site} {{\n\t{before}\n\treverse_proxy {servers} {{\n\t\t{handler}\n\t}}\n}}\n"


def traefik(routers=({},), middlewares=None, scheme="http", **balancer):
    servers = [{"url": f"{scheme}://{name}:80"} for name in "ab"]
    http = {
        "routers": {f"r{index}": {"service": "app"} | router for index, router in enumerate(routers)},
        "services": {"app": {"loadBalancer": {"servers": servers} | balancer}},
    }
    return yaml.safe_dump({"http": http | ({"middlewares": middlewares} if middlewares else {})})


def envoy(routes=None, host=None, **cluster):
    """routes: the fields of the action, by prefix."""
    entries = [{"match": {"prefix": prefix}, "route": {"cluster": "app"} | own} for prefix, own in (routes or {"/": {}}).items()]
    endpoints = [{"endpoint": {"address": {"socket_address": {"address": name, "port_value": 80}}}} for name in "ab"]
    cluster = {"name": "app", "load_assignment": {"endpoints": [{"lb_endpoints": endpoints}]}} | cluster
    return yaml.safe_dump({"virtual_hosts": [{"domains": ["*"], "routes": entries} | (host or {})], "clusters": [cluster]})


def patch(text, folder, *remedies, upstream=None, **change):
    """The text after a patch for these remedies and options."""
    document, setup = import_file(text, upstream)
    config = read_back(document, merged(fix_config(document, *remedies), change))
    return patch_file(document, config, setup, folder).decode()
