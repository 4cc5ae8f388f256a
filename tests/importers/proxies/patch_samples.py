"""An ordinary file of each proxy, with a line for each server."""

from textwrap import dedent

_INDENTED = {
    "nginx": """
        upstream shop {
            server 10.0.0.1:8000;
            server 10.0.0.2:8000;
            keepalive 8;
        }
        server {
            location / {
                proxy_pass http://shop;
                proxy_read_timeout 30s;
                proxy_set_header Host $host;
            }
        }
        """,
    "haproxy": """
        defaults
            mode http
            timeout connect 5s
        frontend web
            bind :80
            default_backend shop
        backend shop
            balance roundrobin
            timeout server 30s
            server a 10.0.0.1:8000 check
            server b 10.0.0.2:8000 check
        """,
    "caddy": """
        :80 {
            reverse_proxy {
                to 10.0.0.1:8000
                to 10.0.0.2:8000
                lb_policy round_robin
            }
        }
        """,
    "traefik": """
        entryPoints: {web: {address: ":80"}}
        http:
          routers:
            shop:
              service: shop
          services:
            shop:
              loadBalancer:
                servers:
                  - url: http://10.0.0.1:8000
                  - url: http://10.0.0.2:8000
                passHostHeader: true
        """,
    "traefik, TOML": """
        entryPoints.web.address = ":80"
        [http.routers.shop]
        service = "shop"
        [http.services.shop.loadBalancer]
        passHostHeader = true
        [[http.services.shop.loadBalancer.servers]]
        url = "http://10.0.0.1:8000"
        """,
    "envoy": """
        virtual_hosts:
        - name: all
          routes:
          - route:
              cluster: shop
        clusters:
        - name: shop
          lb_policy: ROUND_ROBIN
          load_assignment:
            endpoints:
            - lb_endpoints:
              - endpoint:
                  address:
                    socket_address: {address: 10.0.0.1, port_value: 8000}
          connect_timeout: 5s
        """,
}
SAMPLES = {name: dedent(text).lstrip() for name, text in _INDENTED.items()}
