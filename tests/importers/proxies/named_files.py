"""A file of each product with two pools in use, in which every host, path and pool has MARKER, and every credential SECRET.

The first pool has a plain identifier as its name, which is also a word of the stored directives. The second has a dot in its name.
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
        {"match": {"prefix": "/"}, "route": {"cluster": "zebra_shop"}},
    ]
    manager = {"route_config": {"virtual_hosts": [{"name": "zebra", "domains": ["zebra.test"], "routes": routes}]}}
    chain = {"filters": [{"name": "envoy.filters.network.http_connection_manager", "typed_config": manager}]}
    clusters = [
        _write_cluster("zebra_shop", "zebra1.test", "zebra2.test", "zebra3.test"),
        _write_cluster("zebra.api", "zebra4.test", "zebra5.test"),
        _write_cluster("zebra_old", "zebra6.test"),
    ]
    return json.dumps({"static_resources": {"listeners": [{"filter_chains": [chain]}], "clusters": clusters}}, indent=1)


FILES = {
    "nginx": """
upstream zebra_shop { server zebra1.test:80; server zebra2.test:80 weight=2; server zebra3.test:80; }
upstream zebra.api { server zebra4.test:80; server zebra5.test:80; }
upstream zebra_old { server zebra6.test:80; }
limit_req_zone $binary_remote_addr zone=zebra_limit:1m rate=100r/s;
server {
    server_name zebra.test;
    limit_req zone=zebra_limit;
    location / { proxy_pass http://zebra_shop; }
    location /zebra-export/ { proxy_pass http://zebra_shop; proxy_read_timeout 5s; }
    location /zebra-api/ { proxy_pass http://zebra.api; }
}
""",
    "haproxy": """defaults
    mode http
frontend zebra
    bind :80
    use_backend zebra.api if { hdr(x-token) -m str hunter2 } { url_sub hunter2 }
    default_backend zebra_shop
backend zebra_shop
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
      service: zebra_shop
    zebra-api:
      rule: PathPrefix(`/zebra-api`) && Header(`X-Token`, `hunter2`) && Query(`token`, `hunter2`)
      service: zebra.api
  services:
    zebra_shop:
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

MANIFESTS = "---\n".join(
    f"""# Source: zebra-chart/templates/{name}.yaml
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}, namespace: zebra-prod}}
spec:
  replicas: 3
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      containers:
        - {{name: zebra-app, image: zebra, ports: [{{containerPort: 80}}]}}
---
apiVersion: v1
kind: Service
metadata: {{name: {name}-service, namespace: zebra-prod}}
spec: {{selector: {{app: {name}}}, ports: [{{port: 80}}]}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {{name: {name}-ingress, namespace: zebra-prod}}
spec:
  ingressClassName: nginx
  rules:
    - host: {name}.test
      http:
        paths:
          - {{path: /zebra, pathType: Prefix, backend: {{service: {{name: {name}-service, port: {{number: 80}}}}}}}}
"""
    for name in ("zebra-shop", "zebra-api")
)
PRODUCTS = {**FILES, "kubernetes": MANIFESTS}
"""Pods have no names of the user's, so tests of servers' names take FILES."""


def load(product, folder, pool=None):
    """The scenario of the whole file, or of the pool with this index."""
    (folder / "proxy.conf").write_text(PRODUCTS[product])
    document = distviz.load_scenario(distviz.read_proxy_config(folder / "proxy.conf")).document
    return document if pool is None else read_pool(list_pools(document)[pool])
