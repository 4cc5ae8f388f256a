"""Proxy configurations with a planted secret, and an access log of their servers."""

from tests.importers.logs.proxy_logs import Setup, nginx_log, serve, traffic

SECRET = "hunter2planted"

NGINX = f"""# the staging password is {SECRET}
events {{}}
http {{
    upstream shop {{
        server 10.0.0.1:80;
        server 10.0.0.2:80;
        server 10.0.0.3:80;
        server 10.0.0.4:80;
        keepalive 16;
    }}
    server {{
        listen 8080;
        location / {{
            proxy_pass http://shop;
            proxy_read_timeout 7s;
            proxy_set_header Authorization "Bearer {SECRET}";
        }}
    }}
}}
"""

TWO_UPSTREAMS = NGINX.replace(
    "    server {",
    """    upstream search {
        least_conn;
        server 10.0.1.1:80;
        server 10.0.1.2:80;
    }
    server {""",
).replace("listen 8080;", "listen 8080;\n        location /search { proxy_pass http://search; }")

NGINX_DUMP = f"""nginx: the configuration file /etc/nginx/nginx.conf syntax is ok
nginx: configuration file /etc/nginx/nginx.conf test is successful
# configuration file /etc/nginx/nginx.conf:
events {{}}
http {{ include /etc/nginx/conf.d/*.conf; }}

# configuration file /etc/nginx/conf.d/shop.conf:
{NGINX.partition("http {")[2].rpartition("}")[0]}
"""

HAPROXY = f"""defaults
    mode http
    timeout connect 5s
    timeout client 30s
    timeout server 7s
frontend web
    bind :8080
    stats auth admin:{SECRET}
    default_backend shop
backend shop
    balance roundrobin
    option httpchk GET /health?token={SECRET}
    cookie {SECRET} insert
""" + "".join(f"    server s{number} 10.0.0.{number + 1}:80 check\n" for number in range(4))

ENVOY = f"""static_resources:
  clusters:
  - name: shop
    lb_policy: LEAST_REQUEST
    transport_socket:
      name: envoy.transport_sockets.tls
      typed_config:
        common_tls_context:
          tls_certificates:
          - private_key: {{inline_string: {SECRET}}}
    load_assignment:
      cluster_name: shop
      endpoints:
      - lb_endpoints:
""" + "".join(f"        - endpoint: {{address: {{socket_address: {{address: 10.0.0.{host}, port_value: 80}}}}}}\n" for host in range(1, 5))


def access_log(requests: int = 2000, workers: int = 1) -> bytes:
    """The log of NGINX with round robin over four servers at a load of 75 %."""
    return nginx_log(serve(traffic(requests, 30 * workers, seed=3), Setup(4, workers)))
