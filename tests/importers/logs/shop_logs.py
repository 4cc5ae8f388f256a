"""One shop behind each of the five proxies, and logs of it in which every request's true pool and route are known."""

import json
from collections.abc import Sequence
from io import BytesIO
from random import Random
from typing import NamedTuple

from simulator.importers import logs, proxies

NGINX = """upstream app { server 10.0.0.1; server 10.0.0.2; } upstream admin { server 10.0.1.1; }
server { server_name shop.example;
  location /static/ { root /srv; }
  location / { proxy_pass http://app; proxy_read_timeout 2s; }
  location /export/ { proxy_pass http://app; proxy_read_timeout 9s; } }
server { server_name admin.example; location / { proxy_pass http://admin; } }"""
HAPROXY = """defaults
  mode http
frontend web
  bind :80
  http-request return status 200 if { path_beg /static/ }
  use_backend admin if { hdr(host) -i admin.example }
  use_backend app if { path_beg /export/ }
  default_backend app
backend app
  server s1 10.0.0.1:80
  server s2 10.0.0.2:80
backend admin
  server s1 10.0.1.1:80
"""
CADDY = """shop.example {
  handle /static/* {
    file_server
  }
  handle /export/* {
    reverse_proxy 10.0.0.1:80 10.0.0.2:80
  }
  handle {
    reverse_proxy 10.0.0.1:80 10.0.0.2:80
  }
}
admin.example {
  reverse_proxy 10.0.1.1:80
}
"""
TRAEFIK = """http:
  routers:
    shop: {rule: 'Host(`shop.example`) && !PathPrefix(`/static/`)', service: app, priority: 1}
    export: {rule: 'Host(`shop.example`) && PathPrefix(`/export/`)', service: app, priority: 2}
    staff: {rule: 'Host(`admin.example`)', service: admin}
  services:
    app: {loadBalancer: {servers: [{url: 'http://10.0.0.1:80'}, {url: 'http://10.0.0.2:80'}]}}
    admin: {loadBalancer: {servers: [{url: 'http://10.0.1.1:80'}]}}
"""
ENVOY = """static_resources:
  listeners:
  - filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          route_config:
            virtual_hosts:
            - domains: [shop.example]
              routes:
              - {match: {prefix: /static/}, direct_response: {status: 200}}
              - {match: {prefix: /export/}, route: {cluster: app, timeout: 9s}}
              - {match: {prefix: /}, route: {cluster: app}}
            - domains: [admin.example]
              routes:
              - {match: {prefix: /}, route: {cluster: admin}}
  clusters:
  - name: app
    load_assignment:
      endpoints:
      - lb_endpoints:
        - endpoint: {address: {socket_address: {address: 10.0.0.1, port_value: 80}}}
        - endpoint: {address: {socket_address: {address: 10.0.0.2, port_value: 80}}}
  - name: admin
    load_assignment:
      endpoints:
      - lb_endpoints:
        - endpoint: {address: {socket_address: {address: 10.0.1.1, port_value: 80}}}
"""
CONFIGS = {"nginx": NGINX, "haproxy": HAPROXY, "caddy": CADDY, "traefik": TRAEFIK, "envoy": ENVOY}


class Row(NamedTuple):
    """pool, server: empty if the proxy answered. Each kind of row has its own duration, by which it is recognised afterwards."""

    method: str
    host: str
    target: str
    pool: str
    server: str
    ms: int
    status: int = 200


PAGE = Row("GET", "shop.example", "/item/7?from=/export/", "app", "10.0.0.1:80", 11)
ORDER = Row("POST", "shop.example", "/cart", "app", "10.0.0.2:80", 12)
EXPORT = Row("GET", "shop.example", "/export/orders.csv", "app", "10.0.0.2:80", 13)
STATIC = Row("GET", "shop.example", "/static/app.css", "", "", 1)
STAFF = Row("GET", "admin.example", "/export/staff.csv", "admin", "10.0.1.1:80", 14)
ROWS = Random(1).choices([PAGE, ORDER, EXPORT, STATIC, STAFF], [4, 2, 1, 3, 3], k=150)


def write_line(product: str, second: int, row: Row) -> str:
    """NGINX's and HAProxy's have no host, and Caddy's no server."""
    clock, request = f"10:{second // 60:02}:{second % 60:02}", f'"{row.method} {row.target} HTTP/1.1" '
    if product == "nginx":
        times = f'rt={row.ms / 1000:.3f} ua="{row.server or "-"}"'
        return f'1.1.1.1 - - [01/Mar/2026:{clock} +0000] {request}{row.status} 5 "-" "-" {times}'
    if product == "haproxy":
        server = f"{row.pool}/s{row.server[-4]}" if row.pool else "web/<NOSRV>"
        return f"1.1.1.1:5 [01/Mar/2026:{clock}.100] web {server} 0/0/0/{row.ms}/{row.ms} {row.status} 5 - - ---- 1/1/1/1/0 0/0 {request}"
    time = f"2026-03-01T{clock}.100Z"
    records = {
        "caddy": {"ts": 1_800_000_000.1 + second, "duration": row.ms / 1000, "status": row.status}
        | {"request": {"method": row.method, "host": row.host, "uri": row.target}},
        "traefik": {"StartUTC": time, "Duration": row.ms * 10**6, "DownstreamStatus": row.status, "RequestMethod": row.method}
        | {"RequestHost": row.host, "RequestPath": row.target, "ServiceName": row.pool and f"{row.pool}@file", "ServiceAddr": row.server},
        "envoy": {"start_time": time, "duration": row.ms, "response_code": row.status, "method": row.method, "authority": row.host}
        | {"path": row.target, "upstream_cluster": row.pool or None, "upstream_host": row.server or None},
    }
    return json.dumps(records[product])


def write_log(product: str, rows: Sequence[Row]) -> str:
    return "".join(write_line(product, second, row).strip() + "\n" for second, row in enumerate(rows))


def read_setup(config: str, upstream: str | None = None) -> proxies.ProxySetup:
    return proxies.read(BytesIO(config.encode()), "config", upstream)


def split(config: str, log: str, upstream: str | None = None) -> logs.SplitLog:
    return logs.read_pools(BytesIO(log.encode()), "log", [pool.current() for pool in read_setup(config, upstream).list_pools()])
