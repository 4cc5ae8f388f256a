"""Configurations with one server, or for TCP."""

import io

from simulator.importers import proxies
from simulator.scenarios.document import parse

ONE_SERVER = {
    "nginx": "server {\n  listen LISTEN;\n  location / {\n    proxy_pass http://SERVER;\n  }\n}\n",
    "haproxy": (
        "defaults\n  mode http\n  retries 1\n  timeout connect 1s\n  timeout client 30s\n  timeout server 30s\n"
        "listen shop\n  bind LISTEN\n  server only SERVER\n"
    ),
    "caddy": "{\n\tadmin off\n}\nhttp://LISTEN {\n\tbind 127.0.0.1\n\treverse_proxy SERVER\n}\n",
    "traefik": (
        "http:\n  routers:\n    shop:\n      rule: PathPrefix(`/`)\n      service: shop\n"
        "  services:\n    shop:\n      loadBalancer:\n        servers:\n          - url: http://SERVER\n"
    ),
    "envoy": """static_resources:
  listeners:
  - filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          route_config:
            virtual_hosts:
            - name: all
              domains: ["*"]
              routes:
              - match: {prefix: "/"}
                route:
                  cluster: shop
  clusters:
  - name: shop
    load_assignment:
      endpoints:
      - lb_endpoints:
        - endpoint: {address: {socket_address: {address: HOST, port_value: PORT}}}
""",
}
TCP = {
    "nginx": "stream {\n  upstream db {\n    server 192.0.2.1:5432;\n    server 192.0.2.2:5432;\n  }\n"
    "  server {\n    listen 5432;\n    proxy_pass db;\n  }\n}\n",
    "haproxy": "defaults\n  timeout connect 5s\n  timeout server 1h\nlisten db\n  bind :5432\n  balance roundrobin\n"
    "  server a 192.0.2.1:5432\n  server b 192.0.2.2:5432\n",
    "traefik": "tcp:\n  routers:\n    db:\n      rule: HostSNI(`*`)\n      service: db\n  services:\n    db:\n      loadBalancer:\n"
    "        servers:\n          - address: 192.0.2.1:5432\n          - address: 192.0.2.2:5432\n",
    "envoy": """static_resources:
  listeners:
  - filter_chains:
    - filters:
      - name: envoy.filters.network.tcp_proxy
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy
          cluster: db
  clusters:
  - name: db
    load_assignment:
      endpoints:
      - lb_endpoints:
        - endpoint: {address: {socket_address: {address: 192.0.2.1, port_value: 5432}}}
        - endpoint: {address: {socket_address: {address: 192.0.2.2, port_value: 5432}}}
""",
}


def write_one_server(product, server="192.0.2.1:80", listen="127.0.0.1:8080"):
    host, _, port = server.rpartition(":")
    return ONE_SERVER[product].replace("SERVER", server).replace("LISTEN", listen).replace("HOST", host).replace("PORT", port)


def read_setup(text):
    return proxies.read(io.BytesIO(text.encode()), "proxy.conf")


def import_text(text, base=None):
    return parse(proxies.apply(read_setup(text), base and base.document()))
