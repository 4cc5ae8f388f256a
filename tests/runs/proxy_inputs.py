"""Proxy configurations and other input files of `simulate`."""

import json

from tests.importers.traces.written import Piece, numbered, otlp

NGINX = """events {}
http {
    upstream shop {
        server 10.0.0.1:80 weight=3;
        server 10.0.0.2:80;
    }
    server { location / { proxy_pass http://shop; proxy_read_timeout 7s; } }
}
"""
HAPROXY = """defaults
    mode http
backend api
    balance leastconn
    server a 10.0.0.1:80 check
backend images
    balance roundrobin
    server a 10.0.0.2:80
    server b 10.0.0.3:80
"""
SCENARIO = {
    "format": "distviz-scenario/1",
    "system": "load_balancer",
    "duration_s": 2,
    "config": {"arrivals": {"law": "poisson", "rate_per_s": 20}, "servers": [{"count": 2, "slots": 3}]},
    "actions": [{"at_ns": 10**9, "kind": "crash", "target": "server-1"}],
}
REQUESTS = "time,work\n" + "".join(f"{number / 10},0.01\n" for number in range(40))
FILES = {
    "nginx.conf": NGINX,
    "haproxy.cfg": HAPROXY,
    "scenario.json": json.dumps(SCENARIO),
    "requests.csv": REQUESTS,
    "compose.yaml": "services: {web: {image: shop}}\n",
    "traces.json": otlp(numbered(Piece("shop", "GET /", 0, 900, "server"))),
    "envoy.yaml": "static_resources:\n  clusters:\n  - name: shop\n    lb_policy: RANDOM\n",
}
