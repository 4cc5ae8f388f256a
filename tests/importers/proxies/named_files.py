"""A file of each product with two pools in use, in which every host, path and pool has MARKER, and every credential SECRET.

The pools have dots in their names. A plain identifier is also a word of the stored directives, which a patch is checked against.
"""

import json

import distviz
from simulator.scenarios.pool_documents import list_pools, read_pool

MARKER, SECRET = "zebra", "hunter2"


def _write_cluster(name, *hosts):
    endpoints = [{"endpoint": {"address": {"socket_address": {"address": host, "port_value": 80}}}} for host in hosts]
    endpoints[1:2] = [endpoint | {"load_balancing_weight": 2} for endpoint in endpoints[1:2]]
    return {"name": name, "load_assignment": {"endpoints": [{"lb_endpoints": endpoints}]}}


def _write_envoy():
    routes = [
        {"match": {"prefix": "/zebra-api/?token=hunter2"}, "route": {"cluster": "zebra.api"}},
        {"match": {"prefix": "/"}, "route": {"cluster": "zebra.shop"}},
    ]
    manager = {"route_config": {"virtual_hosts": [{"name": "zebra", "domains": ["zebra.test"], "routes": routes}]}}
    chain = {"filters": [{"name": "envoy.filters.network.http_connection_manager", "typed_config": manager}]}
    clusters = [
        _write_cluster("zebra.shop", "zebra1.test", "zebra2.test", "zebra3.test"),
        _write_cluster("zebra.api", "zebra4.test", "zebra5.test"),
        _write_cluster("zebra_old", "zebra6.test"),
    ]
    return json.dumps({"static_resources": {"listeners": [{"filter_chains": [chain]}], "clusters": clusters}}, indent=1)


FILES = {
    "nginx": """
upstream zebra.shop { server zebra1.test:80; server zebra2.test:80 weight=2; server zebra3.test:80; }
upstream zebra.api { server zebra4.test:80; server zebra5.test:80; }
upstream zebra_old { server zebra6.test:80; }
server {
    server_name zebra.test;
    location / { proxy_pass http://zebra.shop; }
    location /zebra-export/ { proxy_pass http://zebra.shop; proxy_read_timeout 5s; }
    location /zebra-api/ { proxy_pass http://zebra.api; }
}
""",
    "haproxy": """defaults
    mode http
frontend zebra
    bind :80
    use_backend zebra.api if { hdr(x-token) -m str hunter2 } { url_sub hunter2 }
    default_backend zebra.shop
backend zebra.shop
    server zebra1 zebra1.test:80
    server zebra2 zebra2.test:80 weight 2
    server zebra3 zebra3.test:80
backend zebra.api
    server-template zebra 4-5 zebra.test:80
backend zebra_old
    server zebra6 zebra6.test:80
""",
    "envoy": _write_envoy(),
    "caddy": """zebra.test {
    reverse_proxy /zebra-api/* http://user:hunter2@zebra4.test:80 http://zebra5.test:80
    reverse_proxy zebra1.test:80 zebra2.test:80 zebra3.test:80 {
        lb_policy weighted_round_robin 1 2 1
    }
}
""",
    "traefik": """http:
  routers:
    zebra:
      rule: PathPrefix(`/`)
      service: zebra.shop
    zebra-api:
      rule: PathPrefix(`/zebra-api`) && Header(`X-Token`, `hunter2`) && Query(`token`, `hunter2`)
      service: zebra.api
  services:
    zebra.shop:
      loadBalancer:
        servers:
          - url: http://user:hunter2@zebra1.test:80/?token=hunter2
          - url: http://zebra2.test:80
            weight: 2
          - url: http://zebra3.test:80
    zebra.api:
      loadBalancer:
        servers:
          - url: http://zebra4.test:80
          - url: http://zebra5.test:80
    zebra_old:
      loadBalancer:
        servers:
          - url: http://zebra6.test:80
""",
}


def load(product, folder, pool=None):
    """The scenario of the whole file, or of the pool with this index."""
    (folder / "proxy.conf").write_text(FILES[product])
    document = distviz.load_scenario(distviz.read_proxy_config(folder / "proxy.conf")).document
    return document if pool is None else read_pool(list_pools(document)[pool])
